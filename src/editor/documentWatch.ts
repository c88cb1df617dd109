import * as vscode from 'vscode';

/** Calls back for each matching document that is open now or opens later. */
export class DocumentWatch implements vscode.Disposable {
  private readonly subscription: vscode.Disposable;

  constructor(
    private readonly languages: vscode.DocumentSelector,
    private readonly found: () => void,
  ) {
    // A language change fires close and open.
    this.subscription = vscode.workspace.onDidOpenTextDocument((document) => this.look(document));
    for (const document of vscode.workspace.textDocuments) this.look(document);
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private look(document: vscode.TextDocument): void {
    if (vscode.languages.match(this.languages, document) > 0) this.found();
  }
}

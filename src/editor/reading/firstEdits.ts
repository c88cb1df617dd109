import type * as vscode from 'vscode';

/** Tracks the lowest edited offset in each document. */
export class FirstEdits implements vscode.Disposable {
  private readonly offsets = new WeakMap<vscode.TextDocument, number>();
  private readonly subscription: vscode.Disposable;

  constructor(changes: vscode.Event<vscode.TextDocumentChangeEvent>) {
    this.subscription = changes(({ document, contentChanges }) => {
      const known = this.offsets.get(document) ?? Infinity;
      const first = contentChanges.reduce((least, one) => Math.min(least, one.rangeOffset), known);
      this.offsets.set(document, first);
    });
  }

  /** The lowest offset edited since the last call, in UTF-16 code units; Infinity if none. */
  since(document: vscode.TextDocument): number {
    const first = this.offsets.get(document) ?? Infinity;
    this.offsets.delete(document);
    return first;
  }

  dispose(): void {
    this.subscription.dispose();
  }
}

import * as vscode from 'vscode';
import { waitForWindow } from '../platform/windowTurn';

/**
 * Tells a user's choice of language from VS Code's reset. Any change of `files.associations`, also by a
 * profile or a new extension, resets the languages that extensions have set, and the events look the same.
 */
export class LanguageResets implements vscode.Disposable {
  private begun = 0;
  private ended = 0;
  private readonly subscription: vscode.Disposable;

  constructor(logError: (error: unknown) => void) {
    this.subscription = vscode.workspace.onDidChangeConfiguration((change) => {
      if (!change.affectsConfiguration('files.associations')) return;
      this.begun++;
      waitForWindow()
        .finally(() => this.ended++)
        .catch(logError);
    });
  }

  /** Whether the change of language that is being reported is a reset. The setting's event may come before or after it. */
  async isUnderWay(): Promise<boolean> {
    const { ended } = this;
    await waitForWindow();
    return this.begun > ended;
  }

  dispose(): void {
    this.subscription.dispose();
  }
}

import * as vscode from 'vscode';

/**
 * Whether work ended because the user cancelled it, or closed its tab or window. That is no failure.
 * When a window closes, VS Code rejects every unanswered message with a plain error called `Canceled`.
 */
export function isCancellation(error: unknown): boolean {
  return (
    error instanceof vscode.CancellationError ||
    (error instanceof Error && ['AbortError', 'Canceled'].includes(error.name))
  );
}

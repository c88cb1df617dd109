import * as vscode from 'vscode';

/** Whether work ended because the user cancelled it, or closed its tab. That is no failure. */
export function isCancellation(error: unknown): boolean {
  return (
    error instanceof vscode.CancellationError ||
    (error instanceof Error && error.name === 'AbortError')
  );
}

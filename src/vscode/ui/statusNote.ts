import * as vscode from 'vscode';
import { tellScreenReader } from './screenReader';

const durationMs = 10_000;

/** Shows a note in the status bar, for VS Code lists that have no room for one. */
export function showStatusNote(sentences: readonly string[]): void {
  if (sentences.length === 0) return;
  vscode.window.setStatusBarMessage(`$(info) ${sentences.join(' ')}`, durationMs);
  tellScreenReader(() => sentences.join(' '));
}

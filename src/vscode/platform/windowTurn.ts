import * as vscode from 'vscode';
import { nextTurn } from './lazy';

/**
 * Resolves once the window has handled what is sent in this turn, and what it sent before that has
 * arrived. Messages travel in order.
 */
export async function waitForWindow(): Promise<void> {
  await nextTurn();
  await vscode.commands.executeCommand('noop');
}

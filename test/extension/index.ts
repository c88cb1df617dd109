import * as vscode from 'vscode';
import { mochaRun } from '../host/mochaRun';

/** On a busy machine the window and the extension host may be out of step. Each retry is logged. */
const retries = 1;

/** VS Code calls this inside the extension host. */
export async function run(): Promise<void> {
  // A desktop window has the developer's own clipboard.
  const { clipboard, uiKind } = vscode.env;
  const savedClipboard = uiKind === vscode.UIKind.Desktop ? await clipboard.readText() : undefined;
  try {
    await mochaRun(__dirname, retries);
  } finally {
    if (savedClipboard !== undefined) await clipboard.writeText(savedClipboard);
  }
}

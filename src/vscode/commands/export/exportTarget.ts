import * as vscode from 'vscode';
import { safeFileName } from '../../../log/text/printable';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { originsOf } from '../record/verifiedLogs';

/**
 * The folder to propose for what is written about a tab's logs: the one that holds their file or
 * folder, or else the workspace folder. Inside a folder of logs, it would be read with them.
 */
export function folderOf(shown: vscode.Uri | undefined): vscode.Uri | undefined {
  const source = shown && originsOf(shown).find((origin) => origin instanceof vscode.Uri);
  if (source !== undefined && vscode.workspace.fs.isWritableFileSystem(source.scheme) === true) {
    return vscode.Uri.joinPath(source, '..');
  }
  return vscode.workspace.workspaceFolders?.[0]?.uri;
}

/**
 * Shows a save dialog.
 * @param folder the default folder; undefined leaves it to VS Code
 * @param name sanitised here, so it may contain log and user names
 */
export async function askForTarget(
  title: string,
  folder: vscode.Uri | undefined,
  name: string,
  filters?: Record<string, string[]>,
): Promise<vscode.Uri | undefined> {
  return vscode.window.showSaveDialog({
    title,
    ...(filters && { filters }),
    ...(folder && { defaultUri: vscode.Uri.joinPath(folder, safeFileName(name)) }),
  });
}

/** Shows a message with a button that opens `target`. */
export async function offerToOpen(
  target: vscode.Uri,
  sentence: string,
  open = vscode.l10n.t('Open'),
): Promise<void> {
  const chosen = await vscode.window.showInformationMessage(withoutLinks(sentence), open);
  if (chosen === open) await vscode.commands.executeCommand('vscode.open', target);
}

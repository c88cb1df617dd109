import * as vscode from 'vscode';
import { mostSyncedBytes } from '../editor/largeLogs/largeTabs';
import { HumanError } from '../sources/humanError';
import { activeFile } from './activeFile';

/**
 * The error for a command run without a log. Extensions cannot see files over 50 MB, so for those
 * it offers the explorer instead of asking to open a log that is already open.
 * @param otherwise the message for any other editor
 */
export async function noLog(otherwise: string): Promise<HumanError> {
  const file = vscode.window.activeTextEditor === undefined ? activeFile() : undefined;
  if (file === undefined) return new HumanError(otherwise);
  const size = await vscode.workspace.fs.stat(file).then(
    (found) => found.size,
    () => 0, // deleted
  );
  if (size <= mostSyncedBytes) return new HumanError(otherwise);
  return new HumanError(
    vscode.l10n.t(
      'This file is larger than 50 MB: VS Code lets no extension read its text. The explorer reads any size.',
    ),
    'openLargeLog',
  );
}

import { homedir } from 'node:os';
import * as vscode from 'vscode';
import { safeFileName } from '../../../log/text/printable';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { baseName } from '../../addresses/tabName';
import { isChosenInBrowser, isStoredFile, findUnusedFile } from '../../files/atomicFiles';
import { originsOf } from '../record/logOrigins';
import { withFocus } from '../../ui/prompts';

/**
 * Proposes a folder for an export: the parent of the tab's file or folder, or else the workspace or home folder. A
 * file saved inside a folder of logs would later be read as one of them.
 */
export function proposeFolder(tabUri: vscode.Uri | undefined): vscode.Uri {
  const source = tabUri && originsOf(tabUri).find((origin) => origin instanceof vscode.Uri);
  if (isStoredFile(source)) return vscode.Uri.joinPath(source, '..');
  return vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file(homedir());
}

/**
 * Shows a save dialog that proposes a new file, so that Enter neither fails nor replaces one.
 * @param name sanitised here, so it may contain log and user names
 */
export async function askForTarget(
  title: string,
  folder: vscode.Uri,
  name: string,
  filters?: Record<string, string[]>,
): Promise<vscode.Uri | undefined> {
  const defaultUri = await findUnusedFile(vscode.Uri.joinPath(folder, safeFileName(name)));
  return withFocus(() =>
    vscode.window.showSaveDialog({ title, defaultUri, ...(filters && { filters }) }),
  );
}

/** Adds to the refusal of a save dialog's file that a browser has already created it. */
export function withLeftoverNote(refusal: string, target: vscode.Uri): string {
  const note = vscode.l10n.t('Your browser may have left an empty file, {0}.', baseName(target));
  return isChosenInBrowser(target) ? `${refusal} ${note}` : refusal;
}

/** Says how many events were written, with a button that opens them. */
export function offerToOpenEvents(target: vscode.Uri, count: number): Promise<void> {
  const name = baseName(target);
  return offerToOpen(
    target,
    count === 1
      ? vscode.l10n.t('1 event is in {0}.', name)
      : vscode.l10n.t('{0} events are in {1}.', count.toLocaleString(vscode.env.language), name),
  );
}

/**
 * Shows a message with a button that opens `target`.
 * @param warnings sentences that come first, and make it a warning
 */
export async function offerToOpen(
  target: vscode.Uri,
  sentence: string,
  open = vscode.l10n.t('Open'),
  warnings: readonly string[] = [],
): Promise<void> {
  const message = withoutLinks([...warnings, sentence].join(' '));
  const chosen = await (warnings.length > 0
    ? vscode.window.showWarningMessage(message, open)
    : vscode.window.showInformationMessage(message, open));
  if (chosen === open) await vscode.commands.executeCommand('vscode.open', target);
}

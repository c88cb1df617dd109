import * as vscode from 'vscode';
import { allTabs, openDocument, textUris } from '../openTexts';

/** VS Code hides larger files from extensions. */
export const maxSyncedBytes = 50 * 1024 * 1024;

/** How long VS Code may take to sync a document to extensions. */
const syncDelayMs = 1500;

/** Calls back for each tab that may hold an audit log but is too large for extensions. */
export function watchLargeTabs(
  found: (uri: vscode.Uri) => Promise<unknown>,
  report: (error: unknown) => void,
): vscode.Disposable {
  const seen = new Set<string>();
  const check = async (uri: vscode.Uri): Promise<void> => {
    if (openDocument(uri) !== undefined) return;
    const { size } = await vscode.workspace.fs.stat(uri);
    if (size > maxSyncedBytes) await found(uri);
  };
  const look = (tabs: readonly vscode.Tab[]): void => {
    for (const uri of textUris(tabs)) {
      if (uri.scheme !== 'file' || !/\.(hsmaudit|log|txt)$/i.test(uri.path)) continue;
      if (seen.has(uri.toString())) continue;
      seen.add(uri.toString());
      setTimeout(() => void check(uri).catch(report), syncDelayMs);
    }
  };
  look(allTabs());
  return vscode.window.tabGroups.onDidChangeTabs(({ opened }) => look(opened));
}

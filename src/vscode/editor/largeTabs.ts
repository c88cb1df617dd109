import * as vscode from 'vscode';
import { type FileHead, readFileHead } from '../../sources/files/fileHead';
import { hasEventClue } from '../../sources/files/packedClue';
import { allTabs, findOpenDocument, textTabUris } from '../platform/openTexts';

/** VS Code hides larger files from extensions. */
export const maxSyncedBytes = 50 * 1024 * 1024;

/** How long VS Code may take to sync a document to extensions. */
const syncDelayMs = 1500;

/**
 * Calls back once for each file in view that may hold events, but whose text extensions do not get:
 * it is too large or compressed. Its name says nothing, since logs are rotated and renamed.
 */
export function watchLargeTabs(
  onFound: (uri: vscode.Uri, head: FileHead) => Promise<unknown>,
  logError: (error: unknown) => void,
): vscode.Disposable {
  const found = new Set<string>();
  const check = async (uri: vscode.Uri): Promise<void> => {
    if (findOpenDocument(uri) !== undefined) return;
    // The tab itself says why a file cannot be opened.
    const head = await readFileHead(uri.fsPath).catch(() => undefined);
    if (head === undefined || !hasEventClue(head.text)) return;
    const isHidden = head.isCompressed || head.fileBytes > maxSyncedBytes;
    if (!isHidden || found.has(uri.toString())) return;
    found.add(uri.toString());
    await onFound(uri, head);
  };
  const inspectTabs = (tabs: readonly vscode.Tab[]): void => {
    for (const uri of textTabUris(tabs.filter(({ isActive }) => isActive))) {
      if (uri.scheme === 'file') setTimeout(() => void check(uri).catch(logError), syncDelayMs);
    }
  };
  inspectTabs(allTabs());
  return vscode.window.tabGroups.onDidChangeTabs(({ opened, changed }) =>
    inspectTabs([...opened, ...changed]),
  );
}

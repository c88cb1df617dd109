import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as vscode from 'vscode';
import { safeFileName } from '../../log/text/printable';
import { allTabs, sameUri, textUrisOf } from '../platform/openTexts';
import { scratchPrefix } from '../addresses/schemes';

/**
 * Writes a private temporary file that is deleted when its last tab closes. Unlike an untitled
 * document, it has a name and closes without a prompt.
 * @param logError called if the deletion fails
 */
export async function writeScratchFile(
  name: string,
  text: string,
  logError: (error: Error) => void,
): Promise<vscode.Uri> {
  const folder = await mkdtemp(join(tmpdir(), scratchPrefix)); // only this user can read it
  const uri = vscode.Uri.file(join(folder, safeFileName(name)));
  await writeFile(uri.fsPath, text);
  const shows = (tab: vscode.Tab): boolean => textUrisOf(tab).some((one) => sameUri(one, uri));
  const closing = vscode.window.tabGroups.onDidChangeTabs(({ closed }) => {
    if (!closed.some(shows) || allTabs().some(shows)) return;
    closing.dispose();
    rm(folder, { recursive: true, force: true, maxRetries: 3 }).catch(logError);
  });
  return uri;
}

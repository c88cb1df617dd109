import * as assert from 'node:assert/strict';
import { mkdir, rename, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { decodedViewUri } from '../../src/vscode/addresses/decodedAddress';
import { until } from '../host/until';
import { isPortablePath } from '../host/windowsPaths';

export { until };

/** Activates the extension and returns it. */
export async function activateExtension(): Promise<vscode.Extension<unknown>> {
  const extension = vscode.extensions.getExtension('cloudhsm-log-explorer.cloudhsm-log-explorer');
  assert.ok(extension, 'VS Code does not know the extension');
  await extension.activate();
  return extension;
}

/** Activates the extension and waits for the language features, which the first audit log loads. */
export async function waitForLanguageFeatures(): Promise<void> {
  await activateExtension();
  const { uri } = await createUntitled({
    language: 'cloudhsm-audit',
    content: 'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812\n',
  });
  await until('the hover is offered', async () => {
    const hovers = await vscode.commands.executeCommand<vscode.Hover[]>(
      'vscode.executeHoverProvider',
      uri,
      new vscode.Position(0, 1),
    );
    return hovers.length > 0;
  });
}

/**
 * Creates an untitled document, without a tab. VS Code reuses the name of one that has just closed. Until it
 * has deleted that one's backup, it gives the new document the backup's text instead of `content`.
 */
export async function createUntitled(options: {
  readonly content: string;
  readonly language?: string;
}): Promise<vscode.TextDocument> {
  const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, '\n');
  let document!: vscode.TextDocument;
  await until('an untitled document has the given text', async () => {
    document = await vscode.workspace.openTextDocument(options);
    if (withLineFeeds(document.getText()) === withLineFeeds(options.content)) return true;
    await vscode.window.showTextDocument(document);
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
    return false;
  });
  return document;
}

/** Writes a file into the workspace folder, which is deleted when the run ends. */
export async function writeWorkspaceFile(
  name: string,
  content: string | Uint8Array,
): Promise<vscode.Uri> {
  const folder = vscode.workspace.workspaceFolders?.[0];
  assert.ok(folder, 'no workspace folder is open');
  assert.ok(isPortablePath(name), `Windows does not allow the file name ${name}`);
  const full = path.join(folder.uri.fsPath, name);
  await mkdir(path.dirname(full), { recursive: true });
  // Write, then rename: VS Code could read an open file while it is empty, and not read it again.
  await writeFile(`${full}.new`, content);
  await rename(`${full}.new`, full);
  return vscode.Uri.joinPath(folder.uri, name);
}

/** Writes a file and opens it. */
export async function writeAndOpen(
  name: string,
  content: string | Uint8Array,
): Promise<vscode.TextDocument> {
  return vscode.workspace.openTextDocument(await writeWorkspaceFile(name, content));
}

/** Whether VS Code has the text of a document, in a tab or not. */
export function isOpen(uri: vscode.Uri): boolean {
  return vscode.workspace.textDocuments.some((one) => one.uri.toString() === uri.toString());
}

/** Opens a log and its decoded view, then closes the raw text so that only the decoded view is open. */
export async function openDecodedOnly(name: string, content: string): Promise<vscode.Uri> {
  // Outside the workspace folder: VS Code reports changes in it late, which would make the view open the raw text
  // again.
  const uri = await writeWorkspaceFile(path.join('..', 'decoded-only', name), content);
  // Avoid openTextDocument, which holds a document for minutes.
  await vscode.commands.executeCommand('vscode.open', uri, { preview: false });
  await vscode.commands.executeCommand('vscode.open', decodedUri(uri), { preview: false });
  const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
  const ofText = tabs.filter(
    ({ input }) => input instanceof vscode.TabInputText && input.uri.toString() === uri.toString(),
  );
  await vscode.window.tabGroups.close(ofText);
  await until('the text is closed', () => !isOpen(uri));
  return uri;
}

/** The editor on the screen. */
export function activeEditor(): vscode.TextEditor {
  const editor = vscode.window.activeTextEditor;
  assert.ok(editor, 'no editor is active');
  return editor;
}

/** Shows a document with the cursor at the start of a line (from 0). */
export async function showLine(
  document: vscode.TextDocument,
  line: number,
): Promise<vscode.TextEditor> {
  const editor = await vscode.window.showTextDocument(document, { preview: false });
  const place = new vscode.Position(line, 0);
  editor.selection = new vscode.Selection(place, place);
  await waitForWindow();
  return editor;
}

/**
 * Waits until the window has handled all earlier requests. It echoes every selection change back to the
 * extension host, where a late echo would undo a newer selection.
 */
export async function waitForWindow(): Promise<void> {
  await vscode.commands.executeCommand('setContext', 'cloudhsm.test.settled', true);
}

export async function closeEditors(): Promise<void> {
  await vscode.commands.executeCommand('workbench.action.closeAllEditors');
}

/**
 * Switches large logs to plain text. VS Code holds documents that an extension opened for minutes, and they
 * would be audited again whenever a later test changes a setting or the rules.
 */
export async function forgetLargeLogs(): Promise<void> {
  for (const document of vscode.workspace.textDocuments) {
    if (document.languageId === 'cloudhsm-audit' && document.lineCount > 5000)
      await vscode.languages.setTextDocumentLanguage(document, 'plaintext');
  }
}

/** Changes a user setting until `resetSettings` is called. */
export async function setSetting(key: string, value: unknown): Promise<void> {
  changedSettings.add(key);
  await vscode.workspace.getConfiguration().update(key, value, vscode.ConfigurationTarget.Global);
}

const changedSettings = new Set<string>();

export async function resetSettings(): Promise<void> {
  for (const key of changedSettings) await setSetting(key, undefined);
  changedSettings.clear();
}

/** The address of a log's decoded view, of all its events or of those that a search finds. */
export function decodedUri(source: vscode.Uri, search = ''): vscode.Uri {
  return decodedViewUri({ sources: [source], search });
}

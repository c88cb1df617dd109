import * as vscode from 'vscode';
import { findEnclosingArchive } from '../../../sources/files/archives/archives';
import { HumanError } from '../../../sources/humanError';
import { countLineBreaks, placedEditors, waitForLineCount } from '../../streams/editorPositions';

/**
 * Shows a document at a position, even a file that is too large for extensions (over 50 MB).
 * @param position omit to leave the cursor where it was
 */
export async function showAt(uri: vscode.Uri, position?: vscode.Position): Promise<void> {
  const selection = position && new vscode.Range(position, position);
  let document: vscode.TextDocument;
  try {
    document = await vscode.workspace.openTextDocument(uri);
  } catch {
    if (uri.scheme === 'file' && findEnclosingArchive(uri.fsPath) !== undefined)
      throw new HumanError(
        vscode.l10n.t(
          'This log is inside an archive. The explorer shows each event’s raw text. To open the whole file, unpack the archive.',
        ),
      );
    // VS Code shows its own error if it cannot open the file either.
    await vscode.commands.executeCommand('vscode.openWith', uri, 'default', { selection });
    return;
  }
  const editor = await vscode.window.showTextDocument(document);
  if (position !== undefined) revealPosition(editor, position);
}

/** Moves the cursor and scrolls to it. */
export function revealPosition(editor: vscode.TextEditor, position: vscode.Position): void {
  placedEditors.add(editor);
  editor.selection = new vscode.Selection(position, position);
  editor.revealRange(
    new vscode.Range(position, position),
    vscode.TextEditorRevealType.InCenterIfOutsideViewport,
  );
}

/**
 * Shows a fetched document at an offset (UTF-16 code units) in `text`. Waits for an open document
 * to catch up with `text`, or the cursor would stop at its old end. The command must own a stream meanwhile.
 */
export async function showInText(uri: vscode.Uri, text: string, offset: number): Promise<void> {
  const document = await vscode.workspace.openTextDocument(uri);
  if (!(await waitForLineCount(document, () => countLineBreaks(text)))) throw editorBehindError();
  await showAt(uri, new vscode.Position(countLineBreaks(text.slice(0, offset)), 0));
}

export function editorBehindError(): HumanError {
  return new HumanError(
    vscode.l10n.t(
      'The editor does not show the fetched events yet, so the cursor was not moved. Try again in a moment.',
    ),
  );
}

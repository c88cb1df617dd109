import * as vscode from 'vscode';
import { waitFor } from '../platform/openTexts';

/** How long to wait for an editor to show new text, which may turn out to be the same. */
const changeTimeoutMs = 5000;

/** How long to wait for a text that is known to differ. Megabytes take long on a busy machine. */
const catchUpTimeoutMs = 30_000;

/**
 * Keeps the same lines on screen while text is prepended. Otherwise an editor scrolled to the top
 * would jump to the new text.
 * @param grow announces the new text, which editors show asynchronously
 */
export async function preserveScroll(uris: readonly vscode.Uri[], grow: () => void): Promise<void> {
  const kept = Promise.all(editorsOf(uris).map(restoreScroll));
  grow();
  await kept;
}

async function restoreScroll(editor: vscode.TextEditor): Promise<void> {
  const { document, selection, visibleRanges } = editor;
  const top = visibleRanges[0]?.start.line ?? 0;
  const { lineCount } = document;
  await waitForChange(document);
  const added = document.lineCount - lineCount;
  if (added <= 0) return;
  if (selection.isEmpty && selection.active.isEqual(new vscode.Position(0, 0))) {
    const start = new vscode.Position(added, 0);
    editor.selection = new vscode.Selection(start, start);
  }
  const first = new vscode.Position(top + added, 0);
  editor.revealRange(new vscode.Range(first, first), vscode.TextEditorRevealType.AtTop);
}

/**
 * Keeps cursors in place while text is appended. Otherwise a cursor at the end would move with the
 * new text.
 * @param grow announces the new text, which editors show asynchronously
 */
export async function preserveCursors(
  uris: readonly vscode.Uri[],
  grow: () => void,
): Promise<void> {
  const atEnd = editorsOf(uris).filter(({ document, selections }) =>
    selections.some(({ end }) => end.line === document.lineCount - 1),
  );
  const kept = Promise.all(atEnd.map(restoreCursor));
  grow();
  await kept;
}

async function restoreCursor(editor: vscode.TextEditor): Promise<void> {
  const { selections } = editor;
  await waitForChange(editor.document);
  editor.selections = selections;
}

/**
 * Scrolls back to the text if its replacement ends above the bottom of the screen. Otherwise the
 * editor could look empty.
 * @param countLines counts those of the new text, as `waitForLineCount` does
 */
export async function keepTextInSight(
  uris: readonly vscode.Uri[],
  replace: () => Promise<unknown>,
  countLines: (uri: vscode.Uri) => number,
): Promise<void> {
  const shown = editorsOf(uris).map((editor) => ({
    editor,
    bottom: editor.visibleRanges.at(-1)?.end.line ?? 0,
  }));
  await replace();
  for (const { editor, bottom } of shown) {
    const last = countLines(editor.document.uri);
    if (last >= bottom) continue;
    await waitForLineCount(editor.document, () => countLines(editor.document.uri));
    editor.revealRange(new vscode.Range(last, 0, last, 0), vscode.TextEditorRevealType.InCenter);
  }
}

/**
 * Waits for a document to catch up with its file, so that their line numbers agree.
 * @param countLines those of the file, without the empty line after the final newline
 * @returns whether it has caught up
 */
export async function waitForLineCount(
  document: vscode.TextDocument,
  countLines: () => number,
): Promise<boolean> {
  const isCurrent = (): boolean => document.lineCount === countLines() + 1;
  if (!isCurrent())
    await waitFor(
      vscode.workspace.onDidChangeTextDocument,
      catchUpTimeoutMs,
      (event) => event.document === document && isCurrent(),
    );
  return isCurrent();
}

/** Counts line breaks as the editor does. */
export function countLineBreaks(text = ''): number {
  return text.match(/\r\n?|\n/g)?.length ?? 0;
}

function waitForChange(document: vscode.TextDocument): Promise<void> {
  return waitFor(
    vscode.workspace.onDidChangeTextDocument,
    changeTimeoutMs,
    (event) => event.document === document && event.contentChanges.length > 0,
  );
}

function editorsOf(uris: readonly vscode.Uri[]): vscode.TextEditor[] {
  const keys = new Set(uris.map(String));
  return vscode.window.visibleTextEditors.filter(({ document }) => keys.has(String(document.uri)));
}

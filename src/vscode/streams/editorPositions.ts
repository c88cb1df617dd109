import * as vscode from 'vscode';
import { parseStreamUri } from '../addresses/streamAddress';
import { waitFor } from '../platform/openTexts';

/** How long to wait for a text that is known to differ. Megabytes take long on a busy machine. */
const catchUpTimeoutMs = 30_000;

/** The editors whose cursor a command has placed, perhaps on the line number that it had anyway. */
export const placedEditors = new WeakSet<vscode.TextEditor>();

/** A text that has grown, which editors show asynchronously. */
export interface Growth {
  /** Tells VS Code about the new text. */
  announce(): void;
  /** Resolves once the document has its new text. */
  waitFor(document: vscode.TextDocument): Promise<unknown>;
}

/**
 * Keeps the same lines on screen while lines are inserted above them. Otherwise an editor scrolled
 * to the top would jump to the new text.
 */
export async function preserveScroll(uris: readonly vscode.Uri[], growth: Growth): Promise<void> {
  const kept = Promise.all(editorsOf(uris).map((editor) => restoreScroll(editor, growth)));
  growth.announce();
  await kept;
}

async function restoreScroll(editor: vscode.TextEditor, growth: Growth): Promise<void> {
  const { document, selection, visibleRanges } = editor;
  const top = visibleRanges[0]?.start.line ?? 0;
  const { lineCount } = document;
  await growth.waitFor(document);
  const added = document.lineCount - lineCount;
  // `OlderPages` keeps the place in a raw stream.
  if (added <= 0 || parseStreamUri(document.uri)) return;
  if (selection.isEmpty && selection.active.isEqual(new vscode.Position(0, 0))) {
    const start = new vscode.Position(added, 0);
    editor.selection = new vscode.Selection(start, start);
  }
  scrollTo(editor, top + added);
}

/** Makes a line the first one on screen. */
export function scrollTo(editor: vscode.TextEditor, line: number): void {
  const below = line + countMarginLines(editor);
  editor.revealRange(new vscode.Range(below, 0, below, 0), vscode.TextEditorRevealType.AtTop);
}

/** How many lines VS Code leaves above one that it reveals at the top. */
function countMarginLines({ document, visibleRanges }: vscode.TextEditor): number {
  const settings = vscode.workspace.getConfiguration('editor', document);
  const sticky = settings.get('stickyScroll.enabled')
    ? settings.get('stickyScroll.maxLineCount', 0)
    : 0;
  const onScreen = visibleRanges.reduce((sum, { start, end }) => sum + end.line - start.line, 0);
  return Math.min(
    Math.max(sticky, settings.get('cursorSurroundingLines', 0)),
    Math.ceil(onScreen / 2),
  );
}

/**
 * Keeps cursors in place while text is appended. Otherwise a cursor at the end would move with the
 * new text.
 */
export async function preserveCursors(uris: readonly vscode.Uri[], growth: Growth): Promise<void> {
  const atEnd = editorsOf(uris).filter(({ document, selections }) =>
    selections.some(({ end }) => end.line === document.lineCount - 1),
  );
  const kept = Promise.all(atEnd.map((editor) => restoreCursor(editor, growth)));
  growth.announce();
  await kept;
}

async function restoreCursor(editor: vscode.TextEditor, growth: Growth): Promise<void> {
  const { selections } = editor;
  await growth.waitFor(editor.document);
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

function editorsOf(uris: readonly vscode.Uri[]): vscode.TextEditor[] {
  const keys = new Set(uris.map(String));
  return vscode.window.visibleTextEditors.filter(({ document }) => keys.has(String(document.uri)));
}

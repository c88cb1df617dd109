import type * as vscode from 'vscode';
import type { LogBytes } from '../../../log/scan/logBytes';
import type { EventTable } from '../../../log/table/eventTable';
import { usesCrlf, textLength } from './documentText';

/** A file that is read in place of a document's text. */
export interface SavedBytes extends LogBytes {
  /** In bytes. */
  readonly size: number;
  /** Whether to keep reading: so far each byte was one character and reads were fast. */
  readonly isGood: boolean;
  close(): void;
}

/**
 * Opens a file; undefined if it is unreadable.
 * @param hasCrlf whether the document's text includes `\r`
 */
export type OpenSaved = (path: string, hasCrlf: boolean) => SavedBytes | undefined;

/** Any change raises the version, including an undo or a reload. */
const firstVersion = 1;

/**
 * Opens the file of an unmodified document, if their texts may match. Reading it is 20 times faster
 * than getting the text from VS Code.
 */
export function openSavedBytes(
  document: vscode.TextDocument,
  open: OpenSaved,
): SavedBytes | undefined {
  const { encoding, uri } = document;
  if (!isUntouched(document) || uri.scheme !== 'file' || encoding !== 'utf8') return undefined;
  const saved = open(uri.fsPath, usesCrlf(document));
  // VS Code normalises line endings, so a file with mixed ones is shorter than its text.
  if (saved === undefined || !usesCrlf(document) || saved.size === textLength(document)) {
    return saved;
  }
  saved.close();
  return undefined;
}

function isUntouched({ isDirty, version }: vscode.TextDocument): boolean {
  return version === firstVersion && !isDirty;
}

/**
 * Whether a fully read file matches its document: the last event is on the same line, followed by
 * the same text. The file may have grown, and VS Code marks a document restored by hot exit as
 * dirty only after delivering its text.
 */
export function matchesSavedFile(
  document: vscode.TextDocument,
  saved: SavedBytes,
  table: EventTable,
): boolean {
  const last = table.length - 1;
  if (!saved.isGood || !isUntouched(document)) return false;
  if (last < 0 || table.line(last) >= document.lineCount) return false;
  const { range } = document.lineAt(document.lineCount - 1);
  const behind = range.with(range.end.with(table.line(last), table.column(last)));
  return document.getText(behind) === saved.text(table.start(last), saved.size).text;
}

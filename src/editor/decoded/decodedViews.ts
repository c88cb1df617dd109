import type * as vscode from 'vscode';
import type { AuditLog } from '../../audit/table/auditLog';
import type { DecodedColumn } from '../../audit/decoded/decodedColumns';

export interface ViewedLog {
  readonly uri: vscode.Uri;
  readonly log: AuditLog;
}

/**
 * The logs behind decoded views. Problems, references and symbols need them because such a log may
 * have no document.
 */
export interface ViewedLogs {
  /** The logs of open views whose positions match their source document. */
  logs(): readonly ViewedLog[];
  /** The URIs of the logs in a tab: its own, or the sources of a decoded view. */
  sourcesOf(tab: vscode.Uri): readonly vscode.Uri[];
  /** Fires with a log's URI when it changes in a view, or when a view of it opens or closes. */
  readonly onDidChangeLog: vscode.Event<vscode.Uri>;
}

export interface ShownCell {
  readonly column: DecodedColumn;
  readonly text: string;
  /** The offset within the line. */
  readonly start: number;
}

/** Splits a decoded line at runs of two or more spaces, which no cell contains. */
export function cellsOf(columns: readonly DecodedColumn[], line: string): readonly ShownCell[] {
  const cells: ShownCell[] = [];
  let start = 0;
  for (const [index, text] of line.split(/( {2,})/).entries()) {
    const column = columns[index / 2]; // odd parts are separators
    if (column !== undefined) cells.push({ column, text, start });
    start += text.length;
  }
  return cells;
}

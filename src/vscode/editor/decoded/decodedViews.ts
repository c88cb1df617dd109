import type * as vscode from 'vscode';
import type { AuditLog } from '../../../log/table/auditLog';
import type { DecodedColumn } from '../../../log/export/decodedColumns';
import { cellInLine, type TableCell } from '../../../log/text/tableCells';
import type { DecodedView } from '../../../answers/decoded/decodedView';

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

/** Returns the view behind a decoded document. */
export type DecodedLookup = (uri: vscode.Uri) => DecodedView | undefined;

export type DecodedTextCell = TableCell<DecodedColumn>;

export function cellAt(
  columns: readonly DecodedColumn[],
  document: vscode.TextDocument,
  { line, character }: vscode.Position,
): DecodedTextCell | undefined {
  return cellInLine(columns, document.lineAt(line).text, character);
}

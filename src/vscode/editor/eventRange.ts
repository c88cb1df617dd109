import * as vscode from 'vscode';
import type { TextSpan } from '../../log/syntax/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';

// An outline creates 100,000 of these, and the module lookup costs as much as the construction.
const { Position, Range } = vscode;

export function rangeOfSpan({ line, column, length }: TextSpan): vscode.Range {
  return new Range(line, column, line, column + length);
}

export function eventStart({ table }: AuditLog, row: number): vscode.Position {
  return new Position(table.line(row), table.column(row));
}

/** Where an event's response begins, or else the event. */
export function responseStart(log: AuditLog, row: number): vscode.Position {
  const span = log.event(row).fields.find(({ id }) => id === 'response')?.valueSpan;
  return span === undefined ? eventStart(log, row) : new Position(span.line, span.column);
}

const lineFeed = 0x0a;

/**
 * The zero-based line on which an event ends. Counts back from the next event to avoid scanning
 * this one.
 */
export function lastLine({ content, table }: AuditLog, row: number): number {
  if (row + 1 < table.length) {
    let line = table.line(row + 1);
    for (let at = table.end(row); at < table.start(row + 1); at++) {
      if (content.charCodeAt(at) === lineFeed) line--;
    }
    return line;
  }
  let line = table.line(row);
  for (let at = table.start(row); at < table.end(row); at++) {
    if (content.charCodeAt(at) === lineFeed) line++;
  }
  return line;
}

export function eventRange(log: AuditLog, row: number): vscode.Range {
  return new Range(eventStart(log, row), eventEnd(log, row));
}

/** The position after an event's last character. */
function eventEnd(log: AuditLog, row: number): vscode.Position {
  const { content, table } = log;
  const line = lastLine(log, row);
  const start = table.start(row);
  const end = table.end(row);
  if (line === table.line(row)) return new Position(line, table.column(row) + end - start);
  // The last line is short, so a loop is several times faster than `lastIndexOf`.
  let lineStart = end;
  while (lineStart > start && content.charCodeAt(lineStart - 1) !== lineFeed) lineStart--;
  return new Position(line, end - lineStart);
}

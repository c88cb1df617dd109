import type * as vscode from 'vscode';
import type { DecodedView } from '../../answers/decoded/decodedView';
import type { LogRow } from '../../answers/input/namedLog';
import type { AuditLog } from '../../log/table/auditLog';

/** A cursor at the very start has not been moved, and so has not chosen the first event. */
export function isCursorUnmoved({ selection: { active } }: vscode.TextEditor): boolean {
  return active.line === 0 && active.character === 0;
}

/** The events that the selections of a raw log touch, each once. */
export function* selectedRows(
  log: AuditLog,
  { document, selections }: vscode.TextEditor,
): Generator<LogRow, void, undefined> {
  const { table } = log;
  let next = 0; // two selections may touch one event
  for (const selection of inOrder(selections)) {
    const start = document.offsetAt(selection.start);
    const end = document.offsetAt(selection.end);
    const at = log.rowAtOrBefore(start);
    const from = at === undefined ? 0 : table.end(at) > start ? at : at + 1;
    for (let row = Math.max(from, next); row < log.length && table.start(row) < end; row++) {
      next = row + 1;
      yield { log: 0, row };
    }
  }
}

/** The distinct events that the selections in a decoded view touch. */
export function* selectedLines(
  view: DecodedView,
  { selections }: vscode.TextEditor,
): Generator<LogRow, void, undefined> {
  let next = 0;
  for (const selection of inOrder(selections)) {
    const [first, last] = touchedLines(selection);
    yield* view.events(Math.max(first, next), last);
    next = Math.max(next, last + 1);
  }
}

/** A selection that ends at the start of a line does not touch it. */
function touchedLines({ start, end }: vscode.Selection): [first: number, last: number] {
  return [start.line, end.character === 0 ? end.line - 1 : end.line];
}

function inOrder(selections: readonly vscode.Selection[]): readonly vscode.Selection[] {
  return selections
    .filter(({ isEmpty }) => !isEmpty)
    .sort((one, other) => one.start.compareTo(other.start));
}

import { lastNotAbove } from '../../../log/collections/binarySearch';
import { OutcomeCode } from '../../../log/event/outcome';
import { countClientRows } from '../client/clientSelection';
import type { ExplorerFacts } from '../explorerFacts';
import type { MergedFolds, SideFold } from './mergedFolds';
import type { SearchSelection } from '../selection';

/** The scroll bar is divided into this many parts. */
const parts = 100;
/** Up to this many lines of a part are checked one by one. A longer part is checked by its times. */
const maxChecked = 32;

/**
 * Where in the table lines with failures are, from 0 to 1.
 *
 * @param foldAt undefined for a heading, a gap or a note
 */
export function findFailureMarks(
  { events, clients }: ExplorerFacts,
  { folds, counts, clientFolds, clientRows }: SearchSelection,
  lines: number,
  foldAt: (line: number) => SideFold | undefined,
): readonly number[] {
  const isFailed = ({ side, fold }: SideFold): boolean => {
    if (side === 'client')
      return (
        clients.rows.isFailed[clients.rows.kinds[clientFolds.at(fold).representative] ?? 0] === 1
      );
    const [from, to] = folds.rangeOf(fold);
    // Each action of a fold ends the same way, but starts with the events of its connection.
    return folds.positions
      .subarray(Math.max(from, to - 4), to)
      .some((position) => events.kindAt(position)?.facts.ended === OutcomeCode.failure);
  };
  const failsBetween = (ends: readonly SideFold[]): boolean => {
    const times = ends.map(({ side, fold }) =>
      (side === 'audit' ? folds : clientFolds).usecsOf(fold),
    );
    const [from, to] = [Math.min(...times), Math.max(...times)];
    const timeOf = (at: number): number => events.columns.times[counts.failures[at] ?? -1] ?? NaN;
    return (
      timeOf(lastNotAbove(counts.failures.length, timeOf, to)) >= from ||
      countClientRows(clients.rows, clientRows.found, from, to)[1] > 0
    );
  };
  const size = Math.ceil(lines / parts);
  const marks = [];
  for (let first = 0; first < lines; first += size) {
    const last = Math.min(first + size, lines) - 1;
    const isLong = last - first >= maxChecked;
    const checked = isLong
      ? [first, first + 1, last - 1, last]
      : Array.from({ length: last - first + 1 }, (_, at) => first + at);
    const found = checked.flatMap((line) => foldAt(line) ?? []);
    if (found.some(isFailed) || (isLong && failsBetween(found))) marks.push(first / lines);
  }
  return marks;
}

/**
 * The failures that a search finds, oldest fold first. A client's error of several rows is one.
 * @returns for each, the position of its fold in `merged`, and its index in that fold
 */
export function listFailures(
  { events, clients: { rows } }: ExplorerFacts,
  { folds, clientFolds }: SearchSelection,
  merged: MergedFolds,
): { readonly position: number; readonly inner: number }[] {
  const failures = [];
  for (let event = 0; event < folds.positions.length; event++) {
    if (events.kindAt(folds.positions[event] ?? 0)?.facts.ended !== OutcomeCode.failure) continue;
    const fold = folds.foldOf(event);
    const inner = event - folds.rangeOf(fold)[0];
    failures.push({ position: merged.positionOf({ side: 'audit', fold }), inner });
  }
  const leadsFailure = new Uint8Array(rows.length);
  for (let at = 0; at < rows.length; at++)
    if (rows.isFailed[rows.kinds[at] ?? 0] === 1) leadsFailure[rows.leads[at] ?? 0] = 1;
  for (let fold = 0; fold < clientFolds.length; fold++) {
    const { representative, count } = clientFolds.at(fold);
    if (leadsFailure[representative] === 0) continue;
    const position = merged.positionOf({ side: 'client', fold });
    for (let inner = 0; inner < count; inner++) failures.push({ position, inner });
  }
  return failures.sort((one, other) => one.position - other.position);
}

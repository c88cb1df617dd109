import { maskEventSecrets } from '../../log/event/decodeEvent';
import { isMasked } from '../../log/text/masking';
import type { DayEvents, DayRows } from './dayEvents';
import {
  type ComparedDay,
  splitAtGaps,
  type DayContext,
  type DayRange,
  maxDifferences,
  toDayRange,
  rangeWithEvents,
} from './ranges';

/** Compares a day's events with those that a copy has of that day, event by event. */
export function compareWithCopy(
  copy: DayEvents,
  found: DayEvents,
  isNumbered: boolean,
  { hasher, expiryUsecs, absent }: DayContext,
): ComparedDay {
  const [own, other] = [splitByKeys(copy, found), splitByKeys(found, copy)];
  const isSame = copy.hash(own.shared, hasher) === found.hash(other.shared, hasher);
  const { same, changed, masked, gone, added, replacements } = isSame
    ? { ...newRowsByResult(), same: own.shared }
    : compareTexts(copy, own.shared, found, isNumbered);
  const lost = mergeRows(copy, own.alone, gone);
  const runs = (rows: DayRows, range: (run: DayRows) => DayRange): readonly DayRange[] =>
    splitAtGaps(copy, rows).map(range);
  const ranges = [
    ...runs(same, (run) => toDayRange(copy.extent(run), 'same')),
    ...runs(masked, (run) => toDayRange(copy.extent(run), 'not-compared', 'masked')),
    ...runs(changed, (run) => ({
      ...toDayRange(copy.extent(run), 'changed'),
      differences: run.slice(0, maxDifferences).map((row) => ({
        sequence: isNumbered ? copy.key(row) : undefined,
        timeUsecs: copy.timeUsecs(row),
        reference: maskEventSecrets(copy.text(row)),
        found: maskEventSecrets(found.text(replacements.get(row) ?? 0)),
      })),
    })),
    ...runs(
      lost.filter((row) => copy.timeUsecs(row) < expiryUsecs),
      (run) => toDayRange(copy.extent(run), 'expired'),
    ),
    ...runs(
      lost.filter((row) => copy.timeUsecs(row) >= expiryUsecs),
      (run) =>
        absent.verdict === 'missing'
          ? rangeWithEvents(copy, run, 'missing', 'reference')
          : toDayRange(copy.extent(run), absent.verdict, absent.reason),
    ),
  ];
  return { ranges, rest: mergeRows(found, other.alone, added) };
}

/** Splits the events of one side by whether the other side has their key. */
function splitByKeys(events: DayEvents, other: DayEvents): { shared: DayRows; alone: DayRows } {
  const shared: number[] = [];
  const alone: number[] = [];
  const { rows } = other;
  let at = 0;
  for (const row of events.rows) {
    const key = events.key(row);
    while (at < rows.length && other.key(rows[at] ?? 0) < key) at++;
    (at < rows.length && other.key(rows[at] ?? 0) === key ? shared : alone).push(row);
  }
  return { shared, alone };
}

function mergeRows(events: DayEvents, some: DayRows, more: DayRows): DayRows {
  if (more.length === 0) return some;
  return [...some, ...more].sort((one, other) => events.key(one) - events.key(other));
}

/** Rows by result. `added` has rows of the verified log, and the others have rows of the copy. */
type RowsByResult = Record<'same' | 'changed' | 'masked' | 'gone' | 'added', number[]> & {
  /** For each changed row, the one that was found in its place. */
  readonly replacements: Map<number, number>;
};

function newRowsByResult(): RowsByResult {
  return { same: [], changed: [], masked: [], gone: [], added: [], replacements: new Map() };
}

/** Compares the texts of the events whose keys both sides have. */
function compareTexts(
  copy: DayEvents,
  shared: DayRows,
  found: DayEvents,
  isNumbered: boolean,
): RowsByResult {
  const results = newRowsByResult();
  for (const key of new Set(shared.map((row) => copy.key(row)))) {
    const expected = new Map(copy.between(key, key).map((row) => [copy.text(row), row]));
    const actual = new Map(found.between(key, key).map((row) => [found.text(row), row]));
    const others = [...actual].filter(([text]) => !expected.has(text));
    for (const [text, row] of expected) {
      // Events may share a time, but a second event with the same number contradicts the first.
      const other = isNumbered ? others[0] : actual.has(text) ? undefined : others.pop();
      if (other === undefined) (actual.has(text) ? results.same : results.gone).push(row);
      else if (isMasked(text) !== isMasked(other[0])) results.masked.push(row);
      else {
        results.changed.push(row);
        results.replacements.set(row, other[1]);
      }
    }
    if (!isNumbered) for (const [, row] of others) results.added.push(row);
  }
  return results;
}

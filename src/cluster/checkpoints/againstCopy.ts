import { eventWithoutSecrets } from '../../log/event/decodeEvent';
import { isMasked } from '../../log/text/masking';
import type { DayEvents, Rows } from './dayEvents';
import {
  type ComparedDay,
  consecutive,
  type DayContext,
  type DayRange,
  maxDifferences,
  rangeOf,
  rangeWithEvents,
} from './ranges';

/** Compares a day's events with those that a copy has of that day, event by event. */
export function againstCopy(
  copy: DayEvents,
  found: DayEvents,
  isNumbered: boolean,
  { hasher, expiry, absent }: DayContext,
): ComparedDay {
  const [own, other] = [splitByKeys(copy, found), splitByKeys(found, copy)];
  const isSame = copy.hash(own.shared, hasher) === found.hash(other.shared, hasher);
  const { same, changed, masked, gone, added, replacements } = isSame
    ? { ...newSorting(), same: own.shared }
    : sorted(copy, own.shared, found, isNumbered);
  const lost = inOrder(copy, own.alone, gone);
  const runs = (rows: Rows, range: (run: Rows) => DayRange): readonly DayRange[] =>
    consecutive(copy, rows).map(range);
  const ranges = [
    ...runs(same, (run) => rangeOf(copy.extent(run), 'same')),
    ...runs(masked, (run) => rangeOf(copy.extent(run), 'not-compared', 'masked')),
    ...runs(changed, (run) => ({
      ...rangeOf(copy.extent(run), 'changed'),
      differences: run.slice(0, maxDifferences).map((row) => ({
        sequence: isNumbered ? copy.key(row) : undefined,
        time: copy.time(row),
        reference: eventWithoutSecrets(copy.text(row)),
        found: eventWithoutSecrets(found.text(replacements.get(row) ?? 0)),
      })),
    })),
    ...runs(
      lost.filter((row) => copy.time(row) < expiry),
      (run) => rangeOf(copy.extent(run), 'expired'),
    ),
    ...runs(
      lost.filter((row) => copy.time(row) >= expiry),
      (run) =>
        absent.verdict === 'missing'
          ? rangeWithEvents(copy, run, 'missing', 'reference')
          : rangeOf(copy.extent(run), absent.verdict, absent.reason),
    ),
  ];
  return { ranges, rest: inOrder(found, other.alone, added) };
}

/** Splits the events of one side by whether the other side has their key. */
function splitByKeys(events: DayEvents, other: DayEvents): { shared: Rows; alone: Rows } {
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

function inOrder(events: DayEvents, some: Rows, more: Rows): Rows {
  if (more.length === 0) return some;
  return [...some, ...more].sort((one, other) => events.key(one) - events.key(other));
}

/** Rows by result. `added` has rows of the verified log, and the others have rows of the copy. */
type Sorting = Record<'same' | 'changed' | 'masked' | 'gone' | 'added', number[]> & {
  /** For each changed row, the one that was found in its place. */
  readonly replacements: Map<number, number>;
};

function newSorting(): Sorting {
  return { same: [], changed: [], masked: [], gone: [], added: [], replacements: new Map() };
}

/** Compares the texts of the events whose keys both sides have. */
function sorted(copy: DayEvents, shared: Rows, found: DayEvents, isNumbered: boolean): Sorting {
  const sorting = newSorting();
  for (const key of new Set(shared.map((row) => copy.key(row)))) {
    const expected = new Map(copy.between(key, key).map((row) => [copy.text(row), row]));
    const actual = new Map(found.between(key, key).map((row) => [found.text(row), row]));
    const others = [...actual].filter(([text]) => !expected.has(text));
    for (const [text, row] of expected) {
      // Events may share a time, but a second event with the same number contradicts the first.
      const other = isNumbered ? others[0] : actual.has(text) ? undefined : others.pop();
      if (other === undefined) (actual.has(text) ? sorting.same : sorting.gone).push(row);
      else if (isMasked(text) !== isMasked(other[0])) sorting.masked.push(row);
      else {
        sorting.changed.push(row);
        sorting.replacements.set(row, other[1]);
      }
    }
    if (!isNumbered) for (const [, row] of others) sorting.added.push(row);
  }
  return sorting;
}

import type { Steps } from '../../../log/collections/slices';
import { inBatches } from '../../../log/collections/batches';
import { type Search, hasKind, leavesOf } from '../../../log/search/search';
import { outcomeValues } from '../../../log/search/searchText';
import { clientOutcome } from '../../../log/client/lineRoles';
import { findHsmByAddress } from '../../../log/client/links/hsmAddress';
import type { CountedValues } from '../columns/valueCounts';
import type { FacetField } from '../overview/facets';
import type { ClientTimeline } from './clientTimeline';
import type { ExploredClients } from './exploredClients';

/** The client rows that a search finds. */
export interface FoundClientRows {
  /** 1 or 0 by position. */
  readonly found: Uint8Array;
  /** The same, ignoring the search's time. */
  readonly foundAnyTime: Uint8Array;
  /** By kind: how many rows are found. */
  readonly counts: Uint32Array;
  /** The same, but an error of several rows counts once for each outcome among them. */
  readonly entries: Uint32Array;
  /** By kind: how many of the rows lead their entry, and the position of the first. */
  readonly leads: Uint32Array;
  readonly firsts: Uint32Array;
}

export interface VisibleClientRows extends Pick<FoundClientRows, 'found'> {
  readonly rows: ClientTimeline;
  readonly hsms?: ExploredClients['hsms'];
  readonly count: number;
}

export function* findClientRows(
  { rows, hsms = [] }: ExploredClients,
  { terms, time }: Pick<Search, 'terms' | 'time'>,
): Steps<FoundClientRows> {
  const texts = terms.filter((term) =>
    leavesOf([term]).every((leaf) => hasKind(leaf, 'word', 'text')),
  );
  const fields = terms.filter((term) => !texts.includes(term));
  const byField = yield* rows.match(fields, (address) => findHsmByAddress(address, hsms)?.id);
  const byText = texts.length > 0 && byField.includes(1) ? yield* rows.matchText(texts) : byField;
  const foundAnyTime = new Uint8Array(rows.length);
  const byKind = (): Uint32Array => new Uint32Array(rows.samples.length);
  const counts = byKind();
  const entries = byKind();
  const leads = byKind();
  const firsts = byKind();
  // By lead row: bit 1 is set once a failed row of its entry is counted, and bit 0 once any other is.
  const counted = new Uint8Array(rows.length);
  const start = rows.positionAt(time.from);
  const end = rows.positionAt(time.to);
  yield* inBatches(0, rows.length, (from, to) => {
    for (let position = from; position < to; position++) {
      const row = rows.rows[position] ?? 0;
      if (byField[row] === 0 || byText[row] === 0) continue;
      foundAnyTime[position] = 1;
      if (position < start || position >= end) continue;
      const kind = rows.kinds[position] ?? 0;
      const lead = rows.leads[position] ?? 0;
      const bit = 1 << (rows.isFailed[kind] ?? 0);
      counts[kind] = (counts[kind] ?? 0) + 1;
      if (((counted[lead] ?? 0) & bit) === 0) entries[kind] = (entries[kind] ?? 0) + 1;
      counted[lead] = (counted[lead] ?? 0) | bit;
      if (lead !== position) continue;
      if (leads[kind] === 0) firsts[kind] = position;
      leads[kind] = (leads[kind] ?? 0) + 1;
    }
  });
  const found = foundAnyTime.slice().fill(0, 0, start).fill(0, end);
  return { found, foundAnyTime, counts, entries, leads, firsts };
}

/** How many of the rows have each value of a facet. */
export function countClientValues(
  { rows, hsms = [] }: ExploredClients,
  { counts, entries = counts, found }: Pick<FoundClientRows, 'counts'> & Partial<FoundClientRows>,
  field: FacetField,
  isWanted?: (key: string) => boolean,
): CountedValues {
  if (field === 'by') return { values: [], all: 0 };
  if (field === 'key') return rows.keys.count(counts, found, isWanted);
  if (field === 'hsm') {
    const { values, all } = rows.addresses.count(counts, found);
    return {
      values: values.map(([hsm, count]) => [findHsmByAddress(hsm, hsms)?.id ?? hsm, count]),
      all,
    };
  }
  const values = new Map<string, number>();
  for (const [kind, line] of rows.samples.entries()) {
    const count = (field === 'is' ? entries : counts)[kind] ?? 0;
    const value = field === 'is' ? outcomeValues[clientOutcome(line)] : 'client';
    if (count > 0) values.set(value, (values.get(value) ?? 0) + count);
  }
  return { values: [...values].sort(([, one], [, other]) => other - one), all: values.size };
}

/** Counts the found rows between two times, Unix µs, and the failures among them. */
export function countClientRows(
  rows: ClientTimeline,
  found: Uint8Array,
  fromUsecs: number,
  toUsecs: number,
): readonly [count: number, failed: number] {
  const { isFailed, kinds } = rows;
  let count = 0;
  let failed = 0;
  for (
    let position = rows.positionAt(fromUsecs), end = rows.positionAt(toUsecs);
    position < end;
    position++
  ) {
    count += found[position] ?? 0;
    failed += (found[position] ?? 0) & (isFailed[kinds[position] ?? 0] ?? 0);
  }
  return [count, failed];
}

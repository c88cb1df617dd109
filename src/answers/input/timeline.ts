import {
  DistinctEvents,
  joinRepeats,
  rowsWithout,
  logIdentityOf,
} from '../../log/ordering/distinctEvents';
import { compareTies, orderByTime, tieKeyOf, type TieKey } from '../../log/ordering/orderByTime';
import { findUnnumberedRepeats } from '../../log/ordering/unnumberedRepeats';
import { FormerNames } from '../../log/search/formerNames';
import { findMatchesInSteps } from '../../log/search/matchingRows';
import type { Search } from '../../log/search/search';
import type { Steps } from '../../log/collections/slices';
import type { ClusterRecords } from '../../cluster/record/clusterRecords';
import { toRecordLog, type NamedLog, toSearchedLog } from './namedLog';

/** Events in display order. An index into these parallel arrays is called an entry. */
export interface EventOrder {
  readonly length: number;
  readonly logs: Uint32Array;
  readonly rows: Int32Array;
}

export interface TimelineOptions {
  /** With `keep`, a single log also keeps its own order: it is shown as it is. */
  readonly duplicates: 'drop' | 'keep';
  /** Defaults to all events. */
  readonly search?: Search | undefined;
}

/**
 * The matching rows of each log, ascending.
 * @param senders identify who sent each command; without them only printed names match
 */
export function* findRowsByLog(
  logs: readonly NamedLog[],
  { search, duplicates }: TimelineOptions,
  senders: ClusterRecords | undefined,
): Steps<readonly Uint32Array[]> {
  const distinct =
    duplicates === 'drop' ? new DistinctEvents({ leavesUnnumbered: true }) : undefined;
  const found: Uint32Array[] = [];
  const recordLogs = logs.map(toRecordLog);
  const formerNames = new FormerNames(recordLogs);
  const unnumbered = distinct ? yield* findUnnumberedRepeats(recordLogs) : [];
  for (const [number, named] of logs.entries()) {
    const { log } = named;
    const own = toRecordLog(named, number);
    const numbered = distinct?.add(log, logIdentityOf(own.name, own.isFetched)) ?? [];
    const repeated = joinRepeats(numbered, unnumbered[number]);
    yield;
    if (search === undefined) {
      found.push(rowsWithout(log.length, repeated));
      continue;
    }
    const rows = yield* findMatchesInSteps(search, {
      ...toSearchedLog(named, number, senders?.logAt(number)),
      formerNames,
      by: senders && ((row) => senders.senderAt(number, row).name),
    });
    const dropped = new Set(repeated);
    found.push(dropped.size === 0 ? rows : rows.filter((row) => !dropped.has(row)));
  }
  return found;
}

/**
 * Merges logs by time. An event without a time stays after its predecessor. HSM clocks differ
 * slightly, so the order across logs is approximate.
 *
 * Four other merges share these rules but need their own loop: `mergedEvents.ts` streams without holding its files,
 * `eventColumns.ts` adds live events in place, `streamMerge.ts` takes events that are not decoded yet, and
 * `replay/eventMerge.ts` follows the sequence numbers of each boot, whatever the times say.
 * @param rows the rows to take from each log, in log order
 */
export function* mergeLogsByTime(
  logs: readonly NamedLog[],
  rows: readonly Uint32Array[],
  { duplicates }: TimelineOptions,
): Steps<EventOrder> {
  const length = rows.reduce((sum, own) => sum + own.length, 0);
  const all = { length, logs: new Uint32Array(length), rows: new Int32Array(length) };
  const times = new Float64Array(length);
  let entry = 0;
  for (const [number, { log }] of logs.entries()) {
    let last = -Infinity;
    for (const row of rows[number] ?? []) {
      const time = log.table.timeUsecs(row);
      if (!Number.isNaN(time)) last = time;
      all.logs[entry] = number;
      all.rows[entry] = row;
      times[entry++] = last;
    }
  }
  if (logs.length === 1 && duplicates === 'keep') return all;
  const keyOf = (one: number): TieKey => {
    const named = logs[all.logs[one] ?? 0];
    if (named === undefined) throw new RangeError(`no entry ${one}`);
    return tieKeyOf(named.log.table, all.rows[one] ?? 0, named.name);
  };
  const order = yield* orderByTime(times, (one, other) => compareTies(keyOf(one), keyOf(other)));
  return {
    length: order.length,
    logs: new Uint32Array(order.length).map((_, at) => all.logs[order[at] ?? 0] ?? 0),
    rows: new Int32Array(order.length).map((_, at) => all.rows[order[at] ?? 0] ?? 0),
  };
}

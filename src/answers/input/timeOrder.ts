import { lastAtOrBefore } from '../../log/collections/binarySearch';
import { orderByTime, compareTies, type TieKey } from '../../log/ordering/orderByTime';
import { atOnce } from '../../log/collections/slices';
import type { Batch } from './eventBatch';

/** Rows [from, to) of a batch. */
export interface BatchRun {
  readonly batch: Batch;
  readonly from: number;
  readonly to: number;
}

/** Runs to pass on at a time. Most are short, so awaiting each would take longer than printing it. */
export const maxRuns = 1000;

/** The sort key of an event. */
export interface OrderKey extends TieKey {
  /** Unix µs; -Infinity for events before the first one that has a time. */
  readonly timeUsecs: number;
}

export const beforeAll: OrderKey = { timeUsecs: -Infinity, stream: '', sequence: -1n };

/** @param before the previous event's key, which an event without a time inherits */
export function orderKey(batch: Batch, row: number, before: OrderKey): OrderKey {
  const time = batch.timeUsecs(row);
  if (Number.isNaN(time)) return before;
  return new RowKey(time, batch, row);
}

/** Reads stream and sequence number lazily, since they only break ties. */
class RowKey implements OrderKey {
  constructor(
    readonly timeUsecs: number,
    private readonly batch: Batch,
    private readonly row: number,
  ) {}

  get stream(): string {
    return (this.batch.client ? undefined : this.batch.stream(this.row)) ?? '';
  }

  get sequence(): bigint {
    return (this.batch.client ? undefined : this.batch.sequence(this.row)) ?? -1n;
  }
}

/** Compares by time, then stream, then sequence number. */
export function compareKeys(one: OrderKey, other: OrderKey): number {
  if (one.timeUsecs !== other.timeUsecs) return one.timeUsecs < other.timeUsecs ? -1 : 1;
  return compareTies(one, other);
}

/** The events of a file's batches, stably sorted by key. */
export function* sortIntoRuns(batches: readonly Batch[]): Generator<readonly BatchRun[]> {
  let length = 0;
  const firsts = batches.map((batch) => (length += batch.length) - batch.length);
  const findBatchRow = (event: number): { readonly batch: Batch; readonly from: number } => {
    const index = lastAtOrBefore(firsts, event);
    const batch = batches[index];
    const from = event - (firsts[index] ?? 0);
    if (batch === undefined) throw new RangeError(`no event ${event} of ${length}`);
    return { batch, from };
  };
  const times = new Float64Array(length);
  /** For each event, the nearest one at or before it that has a time. */
  const leaders = new Uint32Array(length);
  let event = 0;
  let time = -Infinity;
  let leader = 0;
  for (const batch of batches) {
    for (let row = 0; row < batch.length; row++, event++) {
      const its = batch.timeUsecs(row);
      if (!Number.isNaN(its)) [time, leader] = [its, event];
      times[event] = time;
      leaders[event] = leader;
    }
  }
  const keyOf = (one: number): OrderKey => {
    const { batch, from } = findBatchRow(leaders[one] ?? 0);
    return orderKey(batch, from, beforeAll);
  };
  const order = atOnce(orderByTime(times, (one, other) => compareKeys(keyOf(one), keyOf(other))));
  for (let at = 0; at < length;) {
    const runs: BatchRun[] = [];
    while (at < length && runs.length < maxRuns) {
      const first = order[at] ?? 0;
      const { batch, from } = findBatchRow(first);
      let to = from + 1;
      while (to < batch.length && order[at + to - from] === first + to - from) to++;
      runs.push({ batch, from, to });
      at += to - from;
    }
    yield runs;
  }
}

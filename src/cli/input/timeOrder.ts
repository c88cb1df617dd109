import { orderByTime } from '../../audit/ordering/orderByTime';
import { atOnce } from '../../audit/slices';
import type { EventBatch } from './eventBatch';

/** The sort key of an event. */
export interface OrderKey {
  /** Unix µs; -Infinity for events before the first one that has a time. */
  readonly time: number;
  readonly stream: string;
  readonly sequence: bigint;
}

export const beforeAll: OrderKey = { time: -Infinity, stream: '', sequence: -1n };

/** @param before the previous event's key, which an event without a time inherits */
export function orderKey(batch: EventBatch, row: number, before: OrderKey): OrderKey {
  const time = batch.time(row);
  if (Number.isNaN(time)) return before;
  return new RowKey(time, batch, row);
}

/** Reads stream and sequence number lazily, since they only break ties. */
class RowKey implements OrderKey {
  constructor(
    readonly time: number,
    private readonly batch: EventBatch,
    private readonly row: number,
  ) {}

  get stream(): string {
    return this.batch.stream(this.row) ?? '';
  }

  get sequence(): bigint {
    return this.batch.sequence(this.row) ?? -1n;
  }
}

/** Compares by time, then stream, then sequence number. */
export function compareKeys(one: OrderKey, other: OrderKey): number {
  if (one.time !== other.time) return one.time < other.time ? -1 : 1;
  if (one.stream !== other.stream) return one.stream < other.stream ? -1 : 1;
  return one.sequence < other.sequence ? -1 : one.sequence > other.sequence ? 1 : 0;
}

/** Returns a batch's rows, stably sorted by key. */
export function rowsByTime(batch: EventBatch): Uint32Array {
  const times = new Float64Array(batch.length);
  /** For each row, the nearest row at or before it that has a time. */
  const leaders = new Uint32Array(batch.length);
  let time = -Infinity;
  let leader = 0;
  for (let row = 0; row < batch.length; row++) {
    const its = batch.time(row);
    if (!Number.isNaN(its)) {
      time = its;
      leader = row;
    }
    times[row] = time;
    leaders[row] = leader;
  }
  const keyOf = (row: number): OrderKey => orderKey(batch, leaders[row] ?? 0, beforeAll);
  return atOnce(orderByTime(times, (one, other) => compareKeys(keyOf(one), keyOf(other))));
}

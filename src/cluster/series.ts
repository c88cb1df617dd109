/** Helpers for lists in time order. Times and durations are in µs. */
import { inBatches } from '../log/collections/batches';
import { groupBy } from '../log/collections/maps';
import { firstAtLeast } from '../log/collections/binarySearch';
import type { Steps } from '../log/collections/slices';
import { dayUsecs } from '../log/time/units';

export interface Timed {
  readonly timeUsecs: number;
  /** The end of something that lasts. */
  readonly lastUsecs?: number | undefined;
}

/** Visits each index, in steps of about a millisecond. */
export function eachInSteps(
  length: number,
  visit: (index: number) => void,
  size = 2048,
): Steps<void> {
  const visitSome = (from: number, to: number): void => {
    for (let index = from; index < to; index++) visit(index);
  };
  return inBatches(0, length, visitSome, size);
}

/** Visits each item, in steps of about a millisecond. */
export function visitInSteps<Item>(
  items: readonly Item[],
  visit: (item: Item, index: number) => void,
  size?: number,
): Steps<void> {
  return eachInSteps(items.length, (index) => visit(items[index] as Item, index), size);
}

/** Like `flatMap`, in steps of about a millisecond. */
export function* flatMapInSteps<Item, Result>(
  items: readonly Item[],
  map: (item: Item) => readonly Result[],
): Steps<Result[]> {
  const results: Result[] = [];
  yield* visitInSteps(items, (item) => map(item).forEach((one) => results.push(one)), 64);
  return results;
}

/** Computes a value the first time it is asked for. */
export function once<Value>(compute: () => Value): () => Value {
  let known: { readonly value: Value } | undefined;
  return () => (known ??= { value: compute() }).value;
}

/** The first item with each key. */
export function firstOfEach<Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): Item[] {
  return [...groupBy(items, keyOf).values()].map(([first]) => first);
}

/** The values that are defined, each once, in order of first appearance. */
export function distinct<Item>(items: Iterable<Item | undefined>): Item[] {
  const all = new Set(items);
  all.delete(undefined);
  return [...all] as Item[];
}

export function byTime(one: Timed, other: Timed): number {
  return one.timeUsecs - other.timeUsecs;
}

export function startUsecsOf(items: readonly Timed[]): number {
  return items[0]?.timeUsecs ?? NaN;
}

export function endUsecsOf(items: readonly Timed[]): number {
  const item = items.at(-1);
  return item?.lastUsecs ?? item?.timeUsecs ?? NaN;
}

export function lengthOf(items: readonly Timed[]): number {
  return endUsecsOf(items) - startUsecsOf(items);
}

/** Splits items into runs at each pause longer than `pause`, and after each `longest`. */
export function splitRuns<Item extends Timed>(
  items: readonly Item[],
  pause: number,
  longest = Infinity,
): Item[][] {
  const runs: Item[][] = [];
  let run: Item[] = [];
  for (const item of items) {
    if (item.timeUsecs - endUsecsOf(run) <= pause && item.timeUsecs - startUsecsOf(run) < longest)
      run.push(item);
    else runs.push((run = [item]));
  }
  return runs;
}

/** The UTC day of a time, counted from 1970. */
export function dayOf(timeUsecs: number): number {
  return Math.floor(timeUsecs / dayUsecs);
}

export function itemTimesUsecs(items: readonly Timed[]): readonly number[] {
  return items.map(({ timeUsecs }) => timeUsecs);
}

/**
 * Counts the days on which something happened. Work that runs past midnight is one day.
 * @param times ascending
 * @param most where to stop counting
 */
export function countDays(times: ArrayLike<number>, most = Infinity): number {
  let days = 0;
  for (let at = 0; at < times.length && days < most; days++) {
    const began = times[at] ?? 0;
    at = Math.max(
      at + 1,
      firstAtLeast(times, Math.max((dayOf(began) + 1) * dayUsecs, began + dayUsecs / 4)),
    );
  }
  return days;
}

/** The longest time between two neighbours. */
export function longestPause(times: ArrayLike<number>): number {
  let longest = 0;
  for (let at = 1; at < times.length; at++)
    longest = Math.max(longest, (times[at] ?? 0) - (times[at - 1] ?? 0));
  return longest;
}

/** The shortest time that `count` consecutive items span. */
export function shortestSpan(times: Float64Array, count: number): number {
  let shortest = Infinity;
  for (let at = count - 1; at < times.length; at++)
    shortest = Math.min(shortest, (times[at] ?? 0) - (times[at - count + 1] ?? 0));
  return shortest;
}

/** Whether a part is more than half of the whole. */
export function isMajority(part: number, whole: number): boolean {
  return 2 * part > whole;
}

/** FNV-1a, as eight hex digits. */
export function hashOf(text: string): string {
  let hash = 0x811c9dc5;
  for (const letter of text) hash = Math.imul(hash ^ (letter.codePointAt(0) ?? 0), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}

/** Whether an anomaly is a property of the whole log: more than four cases, in over one event in ten. */
export function isWidespread(count: number, events: number): boolean {
  return count > 4 && count * 10 > events;
}

/**
 * Finds the events that expired between two runs, so that an audit does not take them for removed.
 *
 * If the last event that an earlier run saw has expired, its successors may have expired too. That is
 * recorded at once, as an empty file named after its time, so no failure or second run can lose it.
 */
import { rebootCounterOf, sequenceOf } from '../model/storedEvents';
import type { StoredEvent } from '../model/logGroup';
import { type CacheFiles, createMarker } from '../cache/cacheFiles';
import type { StreamCache } from '../cache/streamCache';
import { allTime, endOfTime } from '../model/timeRange';
import type { MsRange } from '../../log/time/units';

/** A time in which a stream's events expired before the cache could fetch them. Unix ms. */
export interface Lapse extends MsRange {
  readonly stream: string;
}

const markerName = /^expired-(\d+)$/;

/**
 * Returns the times of the events at which earlier runs ended. There are several if a run failed
 * after it had fetched the newest events.
 */
export async function findLastSeen(cache: StreamCache): Promise<Set<number>> {
  // A time that no segment covers was damaged or deleted, and must not pass for a lapse.
  const outdated = cache
    .rangesToFetch(allTime, () => 0)
    .flatMap((part) => cache.cachedRanges(part));
  const times = new Set<number>();
  for (const { to } of outdated) {
    const time = await cache.lastTime(to);
    if (time !== undefined) times.add(time);
  }
  return times;
}

/** @param time of an expired event that `findLastSeen` returned, in Unix ms */
export function markExpired(files: CacheFiles, cache: StreamCache, time: number): Promise<void> {
  return createMarker(files, cache.folder, `expired-${time}`);
}

/** @param labelled the lapses in the stream's label, where releases up to 0.5.0 recorded them */
export async function findLapses(
  files: CacheFiles,
  cache: StreamCache,
  labelled: readonly MsRange[],
): Promise<readonly MsRange[]> {
  const names = await files.list(cache.folder);
  const marked = names.flatMap((name) => markerName.exec(name)?.[1] ?? []).map(Number);
  const lapses: MsRange[] = [];
  for (const from of new Set([...labelled.map((lapse) => lapse.from), ...marked])) {
    const last = (await cache.collect({ from, to: from + 1 })).at(-1);
    const next = await firstEventAfter(cache, from);
    if (last && next && !isSuccessor(last, next)) lapses.push({ from, to: next.timestamp });
  }
  return lapses;
}

async function firstEventAfter(cache: StreamCache, time: number): Promise<StoredEvent | undefined> {
  for await (const [event] of cache.events({ from: time + 1, to: endOfTime })) return event;
  return undefined;
}

/** Whether two events have consecutive sequence numbers. Each boot starts at 0. */
function isSuccessor(event: StoredEvent, next: StoredEvent): boolean {
  const sequence = sequenceOf(event);
  if (sequence === undefined) return true;
  const reboots = (rebootCounterOf(next) ?? 0) - (rebootCounterOf(event) ?? 0);
  if (sequenceOf(next) === 0n) return reboots <= 1;
  return reboots === 0 && sequenceOf(next) === sequence + 1n;
}

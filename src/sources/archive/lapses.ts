/**
 * A lapse is time that left the retention period before any reading covered it. An audit must not take its events for
 * removed. It is recorded before the stream is fetched, because afterwards the time looks like any other without events.
 */
import * as path from 'node:path';
import { isEndMarker, rebootCounterOf, sequenceOf } from '../model/storedEvents';
import type { StoredEvent } from '../model/logGroup';
import { type CacheFiles, createMarker } from '../cache/cacheFiles';
import { settleMs, type StreamCache } from '../cache/streamCache';
import { allTime, endOfTimeMs, subtractRanges } from '../model/timeRange';
import type { MsRange } from '../../log/time/units';
import type { ArchivedStream } from './eventArchive';
import type { Expiry } from './expiry';

/** A lapse in which a stream has, or may have, events. Unix ms. */
export interface Lapse extends MsRange {
  readonly stream: string;
  /** The times of the events on either side, if their sequence numbers show that others are missing. */
  readonly gap?: MsRange;
  /** The sequence number of the last event before it. */
  readonly lastSequence?: bigint | undefined;
}

const markerName = /^lapse-(\d{1,15})-(\d{1,15})$/;
/** 0.6.0 named its marker after the last event before the lapse. */
const formerMarkerName = /^expired-(\d+)$/;

/** The times that no reading has covered, oldest first. What a tally has counted was read, even if its file is lost. */
export function findUnreadTimes({ cache, countedBeforeMs }: ArchivedStream): readonly MsRange[] {
  const unread = cache.rangesToFetch(allTime, () => 0);
  return unread.flatMap((part) => subtractRanges(part, [{ from: 0, to: countedBeforeMs }]));
}

/** When a stream was last read, Unix ms. 0 if it never was. */
export function lastReadingMs(archived: ArchivedStream): number {
  return findUnreadTimes(archived).at(-1)?.from ?? 0;
}

export async function recordLapses(
  files: CacheFiles,
  archived: ArchivedStream,
  { firstKept, expiredBefore }: Expiry,
): Promise<void> {
  const { cache, stream } = archived;
  // If a failed first run is repeated at once, the log only begins a little later.
  const start = Math.max(firstKept + settleMs, stream.creationTime ?? 0);
  for (const unread of findUnreadTimes(archived)) {
    const isBeginning = (await cache.lastTimeMs(unread.from)) === undefined;
    const from = isBeginning ? Math.max(unread.from, start) : unread.from;
    const to = Math.min(unread.to, expiredBefore);
    if (from >= to) continue;
    const known = parseMarkers(await files.list(cache.folder)).filter((one) => one.from === from);
    if (known.some((one) => one.to >= to)) continue;
    await createMarker(files, cache.folder, `lapse-${from}-${to}`);
    for (const one of known) await files.remove(path.join(cache.folder, `lapse-${from}-${one.to}`));
  }
}

/** Returns the recorded lapses of a stream, except those in which it provably had no events. */
export async function findLapses(
  files: CacheFiles,
  { stream: { name: stream }, cache, labelledLapses }: ArchivedStream,
): Promise<readonly Lapse[]> {
  const names = await files.list(cache.folder);
  /** By the last event before them, because one gap can hold several lapses. */
  const lapses = new Map<number | undefined, Lapse>();
  const marked = names.flatMap((name) => formerMarkerName.exec(name)?.[1] ?? []).map(Number);
  for (const time of [...labelledLapses.map(({ from }) => from), ...marked]) {
    const { last, next } = await findEventsAround(cache, time + 1);
    const gap = findGap(last, next);
    if (gap !== undefined) lapses.set(gap.from, { stream, ...gap, gap });
  }
  for (const { from, to } of parseMarkers(names)) {
    const { last, next } = await findEventsAround(cache, from);
    if (last === undefined ? isFirstEvent(next, from) : isComplete(last, next)) continue;
    const gap = findGap(last, next);
    const earlier = lapses.get(last?.timestamp)?.from ?? from;
    lapses.set(last?.timestamp, {
      stream,
      from: earlier,
      to,
      lastSequence: last && sequenceOf(last),
      ...(gap && { gap }),
    });
  }
  return [...lapses.values()];
}

/** Oldest first. */
function parseMarkers(names: readonly string[]): readonly MsRange[] {
  const ranges = names.flatMap((name) => {
    const [, from, to] = markerName.exec(name) ?? [];
    return from === undefined ? [] : { from: Number(from), to: Number(to) };
  });
  return ranges.sort((one, other) => one.from - other.from || one.to - other.to);
}

/** Events expire oldest first, so only those between these two can have expired unseen. */
async function findEventsAround(
  cache: StreamCache,
  time: number,
): Promise<{ readonly last: StoredEvent | undefined; readonly next?: StoredEvent | undefined }> {
  const from = (await cache.lastTimeMs(time)) ?? time;
  const last = (await cache.collect({ from, to: time })).at(-1);
  for await (const [next] of cache.events({ from: time, to: endOfTimeMs })) return { last, next };
  return { last };
}

/** Whether a stream begins with this event, just as its lapse does. */
function isFirstEvent(event: StoredEvent | undefined, lapsedFrom: number): boolean {
  return event !== undefined && sequenceOf(event) === 0n && event.timestamp < lapsedFrom + settleMs;
}

/** Whether nothing can lie between two events, or after the last. */
function isComplete(last: StoredEvent, next: StoredEvent | undefined): boolean {
  if (next === undefined) return isEndMarker(last);
  const sequence = sequenceOf(last);
  const isSameBoot = rebootCounterOf(last) === rebootCounterOf(next);
  return sequence !== undefined && isSameBoot && sequenceOf(next) === sequence + 1n;
}

/** The times of two events, if others are surely missing between them. Each boot starts at 0. */
function findGap(last?: StoredEvent, next?: StoredEvent): MsRange | undefined {
  if (!last || !next || sequenceOf(last) === undefined || isComplete(last, next)) return undefined;
  const reboots = (rebootCounterOf(next) ?? 0) - (rebootCounterOf(last) ?? 0);
  if (sequenceOf(next) === 0n && reboots <= 1) return undefined;
  return { from: last.timestamp, to: next.timestamp };
}

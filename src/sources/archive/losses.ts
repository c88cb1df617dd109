/** Checks whether the events in an archive's unusable or missing files have been fetched again. */
import { createHash } from 'node:crypto';
import * as path from 'node:path';
import { createKnownEventFilter } from '../model/knownEvents';
import {
  parseIndexFileName,
  readIndex,
  type SegmentName,
  setAsideSuffix,
  textFileName,
} from '../cache/segment';
import {
  abandonedAfterMs,
  type DirectoryOptions,
  inUseMs,
  uncommittedFiles,
} from '../cache/cacheDirectory';
import { ifMissing, readWholeText, type CacheFiles } from '../cache/cacheFiles';
import type { StreamCache } from '../cache/streamCache';
import { allTime } from '../model/timeRange';
import type { MsRange } from '../../log/time/units';
import { countShortfall, withoutStart } from './tallies';

/** Events that only the damaged or missing segments of a stream had. */
export interface ArchiveLoss {
  readonly events: number;
  /** A hash of the segments' IDs and the tallies, so that a review of this loss does not cover the next. */
  readonly sha256: string;
}

/** An audit event's time to the microsecond, by which it can be recognised in a text without an index. */
const printedTime = /usecs?[ \t]*:[ \t]*\d+(?=\D)/g;

/** Call once the stream is up to date. Returns undefined if nothing is lost. */
export async function findLoss(
  files: CacheFiles,
  cache: StreamCache,
): Promise<ArchiveLoss | undefined> {
  const names = (await files.list(cache.folder)).filter((name) => name.endsWith(setAsideSuffix));
  const lostBySegment = new Map<string, number>();
  for (const index of names) {
    const segment = parseIndexFileName(index.split('.', 2).join('.'));
    if (segment === undefined) continue;
    const text = names.find((name) => name.startsWith(textFileName(segment)));
    const lost = await countLost(files, cache, segment, { index, text });
    if (lost > 0) lostBySegment.set(segment.id, lost);
  }
  const ids = [...lostBySegment.keys()];
  let events = [...lostBySegment.values()].reduce((sum, lost) => sum + lost, 0);
  for (const name of names) {
    const shortfall = await countShortfall(cache, name);
    if (shortfall > 0) ids.push(withoutStart(name));
    // A tally has counted the events of damaged segments too.
    events = Math.max(events, shortfall);
  }
  if (events === 0) return undefined;
  return { events, sha256: createHash('sha256').update(ids.sort().join()).digest('hex') };
}

/** Counts a damaged segment's events that the cache lacks. Usually its index or its text still identifies them. */
async function countLost(
  files: CacheFiles,
  cache: StreamCache,
  segment: SegmentName,
  names: { readonly index: string; readonly text: string | undefined },
): Promise<number> {
  const counts: number[] = [];
  const text = names.text && (await readWholeText(files, path.join(cache.folder, names.text)));
  const printed = text?.match(printedTime) ?? [];
  if (printed.length === segment.events) counts.push(await countAbsent(cache, segment, printed));

  const index = await readIndex(files, cache.folder, segment, names.index).catch(() => undefined);
  if (index?.timestamps.every((time) => time >= Math.max(1, segment.from) && time < segment.to)) {
    const timeOnly = (timestamp: number) => ({ timestamp, message: '' });
    const dropIndexed = createKnownEventFilter(Array.from(index.timestamps, timeOnly));
    let lost = segment.events;
    for await (const events of cache.events(segment))
      lost -= events.length - dropIndexed(events.map((one) => timeOnly(one.timestamp))).length;
    counts.push(lost);
  }
  if (counts.length > 0) return Math.min(...counts);
  // Only the name is left, which says how many events the range had when it was read.
  const to = Math.min(segment.to, segment.readAtMs + 1);
  return segment.events - (await cache.count({ from: segment.from, to }));
}

/**
 * Removes the uncommitted files of killed runs, if the cache has all their events.
 * @returns the paths of the texts with other events: they expired after that run, or lost their index
 */
export async function checkLeftovers(
  { files, clock }: Pick<DirectoryOptions, 'files' | 'clock'>,
  cache: StreamCache,
): Promise<readonly string[]> {
  const unique: string[] = [];
  for (const name of uncommittedFiles(await files.list(cache.folder))) {
    const file = path.join(cache.folder, name);
    const ageMs = clock.nowMs() - (await files.touchedMs(file));
    if (ageMs < inUseMs) continue;
    const text = name.endsWith('.text')
      ? await readWholeText(files, file).catch(ifMissing(''))
      : '';
    const printed = text.match(printedTime) ?? [];
    // The lines of a client log cannot be recognised, so they stay.
    if (text !== '' && printed.length === 0) continue;
    if ((await countAbsent(cache, allTime, printed)) > 0) unique.push(file);
    else if (ageMs > abandonedAfterMs) await files.remove(file);
  }
  return unique;
}

/** Counts the printed times that no event in a range has. */
async function countAbsent(
  cache: StreamCache,
  range: MsRange,
  printed: readonly string[],
): Promise<number> {
  const absent = new Set(printed);
  for await (const events of cache.events(range)) {
    if (absent.size === 0) break;
    for (const time of events.flatMap(({ message }) => message.match(printedTime) ?? []))
      absent.delete(time);
  }
  return printed.filter((time) => absent.has(time)).length;
}

/**
 * Finds events whose files have vanished, which no checksum can show.
 *
 * A tally is a marker whose name says how many events a stream's folder held before a time. An archive only
 * grows, so a lower count in a later run is a loss.
 */
import * as path from 'node:path';
import { type CacheFiles, createMarker, ifMissing } from '../cache/cacheFiles';
import { setAsideSuffix } from '../cache/segment';
import type { StreamCache } from '../cache/streamCache';
import { endOfTimeMs } from '../model/timeRange';

const tallyName = /^held-(\d+)-before-(\d+)(?:-from-(\d+))?/;

export interface Tallies {
  /** The names of those that have not shown a loss. */
  readonly tallies: readonly string[];
  /** All events before this time were counted once, Unix ms. 0 without a tally. */
  readonly countedBeforeMs: number;
}

/** Call before the segments are listed, or the tally of a concurrent run could count some that this one has not seen. */
export async function readTallies(files: CacheFiles, folder: string): Promise<Tallies> {
  const names = (await files.list(folder)).filter((name) => tallyName.test(name));
  return {
    tallies: names.filter((name) => !name.endsWith(setAsideSuffix)),
    countedBeforeMs: Math.max(0, ...names.map((name) => Number(tallyName.exec(name)?.[2]))),
  };
}

/** How many of the events that a tally counted are missing. 0 for any other file. */
export async function countShortfall(cache: StreamCache, name: string): Promise<number> {
  const [, events, before, from = 0] = tallyName.exec(name) ?? [];
  if (events === undefined) return 0;
  const counted = { from: Number(from), to: Number(before) };
  return Math.max(0, Number(events) - (await cache.count(counted)));
}

/**
 * Gives tallies a start before their folder is merged, so that the older events of another cannot make up for a loss.
 * @param names the folder's files, listed before its segments
 */
export async function limitTallies(
  files: CacheFiles,
  folder: string,
  names: readonly string[],
  fromMs: number,
): Promise<void> {
  for (const name of names.filter((one) => tallyName.test(one) && one === withoutStart(one))) {
    const limited = name.replace(tallyName, `$&-from-${Math.floor(fromMs)}`);
    await files
      .rename(path.join(folder, name), path.join(folder, limited))
      .catch(ifMissing(undefined));
  }
}

/** The name that a tally had before a merge, by which a review knows its loss. */
export function withoutStart(name: string): string {
  return name.replace(/-from-\d+/, '');
}

/** Replaces the earlier tallies of a stream that is up to date. Those that show a loss are set aside. */
export async function renewTally(
  files: CacheFiles,
  cache: StreamCache,
  earlier: readonly string[],
): Promise<void> {
  const create = (name: string) => createMarker(files, cache.folder, name);
  const last = await cache.lastTimeMs(endOfTimeMs);
  // Counting can come upon later events, which a concurrent run has just added.
  const before = (last ?? 0) + 1;
  const current = `held-${await cache.count({ from: 0, to: before })}-before-${before}`;
  if (last !== undefined && !earlier.includes(current)) await create(current);
  for (const name of earlier.filter((one) => one !== current)) {
    if ((await countShortfall(cache, name)) > 0) await create(`${name}${setAsideSuffix}`);
    await files.remove(path.join(cache.folder, name));
  }
}

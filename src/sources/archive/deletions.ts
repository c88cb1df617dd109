/** Records that a cached stream was deleted. That is judged once, because sooner or later all its events have expired. */
import * as path from 'node:path';
import { type CacheFiles, createMarker } from '../cache/cacheFiles';
import { endOfTimeMs } from '../model/timeRange';
import type { ArchivedStream } from './eventArchive';
import type { Expiry } from './expiry';
import { recordLapses } from './lapses';
import { findLoss } from './losses';

export interface Deletion {
  /** When a run first saw it, Unix ms. */
  readonly seenAtMs: number;
  /** Whether all known events of the stream had expired by then. */
  readonly hasExpired: boolean;
}

const markerName = /^deleted-(\d{1,15})-(expired|unexpired)$/;

const listedName = /^listed-(\d{1,15})$/;

export async function readDeletion(
  files: CacheFiles,
  folder: string,
): Promise<Deletion | undefined> {
  const [first = ''] = (await files.list(folder)).filter((name) => markerName.test(name)).sort();
  const [, seenAt, state] = markerName.exec(first) ?? [];
  return state === undefined
    ? undefined
    : { seenAtMs: Number(seenAt), hasExpired: state === 'expired' };
}

export async function recordDeletion(
  files: CacheFiles,
  archived: ArchivedStream,
  expiry: Expiry,
  nowMs: number,
): Promise<void> {
  const { cache, countedBeforeMs } = archived;
  if ((await readDeletion(files, cache.folder)) !== undefined) return;
  await recordLapses(files, archived, expiry);
  const listed = (await files.list(cache.folder)).map((name) =>
    Number(listedName.exec(name)?.[1] ?? -1),
  );
  const last = listed.reduce(
    (one, other) => Math.max(one, other),
    Math.max((await cache.lastTimeMs(endOfTimeMs)) ?? -1, countedBeforeMs - 1),
  );
  // Without a tally, nothing shows how recent the events of a damaged file were.
  const isKnown = countedBeforeMs > 0 || (await findLoss(files, cache)) === undefined;
  const state = isKnown && last < expiry.expiredBefore ? 'expired' : 'unexpired';
  await createMarker(files, cache.folder, `deleted-${Math.floor(nowMs)}-${state}`);
}

/** For a stream that is listed. Another run may have listed the streams just before this one was created. */
export async function forgetDeletion(files: CacheFiles, folder: string): Promise<void> {
  await removeMarkers(files, folder, markerName);
}

/** Notes the time of a stream's last event before it is fetched. If that fails, a deletion still counts what was lost. */
export async function recordListedEnd(
  files: CacheFiles,
  { stream, cache }: ArchivedStream,
): Promise<void> {
  const { lastEventTime = -1 } = stream;
  if (lastEventTime > ((await cache.lastTimeMs(endOfTimeMs)) ?? -1))
    await createMarker(files, cache.folder, `listed-${Math.floor(lastEventTime)}`);
}

/** For a stream that has been read to its end. */
export async function forgetListedEnd(files: CacheFiles, folder: string): Promise<void> {
  await removeMarkers(files, folder, listedName);
}

async function removeMarkers(files: CacheFiles, folder: string, pattern: RegExp): Promise<void> {
  for (const name of await files.list(folder))
    if (pattern.test(name)) await files.remove(path.join(folder, name));
}

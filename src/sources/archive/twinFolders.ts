/**
 * Up to version 0.17.0, a stream got a folder for each endpoint through which it was read. These twins become one.
 * No event is deleted, the next run finishes the work of one that is killed, and two may do it at once.
 */
import * as path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../log/collections/maps';
import { keptFromMs } from '../../log/retention/periods';
import { dayMs, type MsRange } from '../../log/time/units';
import { CacheDirectory, type DirectoryOptions } from '../cache/cacheDirectory';
import { type CacheFiles, ifMissing } from '../cache/cacheFiles';
import { groupKey, labelFileName, type StreamLabel, writeLabel } from '../cache/streamLabel';
import { findUnreadTimes, readLapseMarkers, replaceLapseMarkers } from '../fetch/lapses';
import { holdsStream, type LabelledFolder } from '../fetch/streamFolders';
import { accountOf } from '../model/arn';
import type { LogStream } from '../model/logGroup';
import { allTime, mergeRanges, subtractRanges } from '../model/timeRange';
import { expiryFile, readExpiry } from './expiry';
import { limitTallies, readTallies } from './tallies';

/** The folders of one stream. The first takes the files of the others. */
export type Twins = readonly [LabelledFolder, ...LabelledFolder[]];

/**
 * Groups folders by the ARN and the creation time of their stream.
 * @param listed identifies the streams of labels that have no creation time
 */
export function groupTwins(
  folders: readonly LabelledFolder[],
  listed: readonly LogStream[] = [],
): readonly Twins[] {
  const dated = folders.flatMap(([, label]) => (label.creationTime === undefined ? [] : label));
  const byName = groupBy([...listed, ...dated], ({ name }) => name);
  const identify = (one: LabelledFolder): unknown => {
    const [, { name, arn }] = one;
    if (arn === '') return one;
    return byName.get(name)?.find((stream) => holdsStream(one, stream)) ?? one;
  };
  // Runs through any endpoint must choose the same folder, or they could move files against each other.
  const rank = ([folder, { creationTime }]: LabelledFolder): string =>
    `${creationTime === undefined} ${folder}`;
  return Array.from(groupBy(folders, identify).values(), (twins) =>
    twins.sort((one, other) => (rank(one) < rank(other) ? -1 : 1)),
  );
}

/**
 * Moves all files into the first folder, where the events are then like those of a restored backup.
 * @returns its label, and the time before which events had expired when the last of the twins was begun, Unix ms
 */
export async function mergeTwins(
  directory: DirectoryOptions,
  twins: Twins,
): Promise<{ readonly label: StreamLabel; readonly expiredBeforeMs: number }> {
  const [first, ...others] = twins;
  const { files } = directory;
  const pathOf = ([name]: LabelledFolder): string => path.join(directory.folder, name);
  const folders = twins.map(pathOf);
  const listFiles = () => Promise.all(folders.map((folder) => files.list(folder)));
  const before = await listFiles();
  const former = await Promise.all(folders.map((folder) => readLapseMarkers(files, folder)));
  const { lapses, expiredBeforeMs } = await compareReadings(directory, twins);
  // Files that another run has moved meanwhile may have been missed in both folders. So compare until none changes.
  if (!isDeepStrictEqual(before, await listFiles())) return mergeTwins(directory, twins);
  // A run that has removed a folder has first marked the same lapses.
  for (const folder of folders)
    await replaceLapseMarkers(files, folder, former.flat(), lapses).catch(ifMissing(undefined));
  const label = { ...first[1], lapses: twins.flatMap(([, one]) => one.lapses) };
  await writeLabel(files, pathOf(first), label);
  for (const other of others) await moveFiles(files, pathOf(other), pathOf(first));
  return { label, expiredBeforeMs };
}

/** Finds the times that had expired before any of the folders was filled with them, Unix ms. Keeps their losses visible. */
async function compareReadings(
  directory: DirectoryOptions,
  twins: Twins,
): Promise<{ readonly lapses: readonly MsRange[]; readonly expiredBeforeMs: number }> {
  const { files, folder } = directory;
  const expiries = await Promise.all(
    twins.map(([, label]) =>
      readExpiry(files, expiryFile(folder, groupKey(label), accountOf(label.arn))),
    ),
  );
  const shortestMs = Math.min(...expiries.map((one) => one?.retentionMs ?? Infinity));
  const marked: MsRange[] = [];
  const seen: MsRange[] = [];
  let latestStartMs = 0;
  let expiredBeforeMs = 0;
  for (const [at, [name]] of twins.entries()) {
    const names = await files.list(path.join(folder, name));
    const cache = await new CacheDirectory(directory).peek(name);
    // A damaged file is reported when the stream is opened.
    const firstEventMs = (await cache.firstTimeMs().catch(() => 0)) ?? Infinity;
    const firstKept = expiries[at]?.firstKept ?? 0;
    await limitTallies(files, cache.folder, names, Math.min(firstEventMs, firstKept));
    const readings = cache.listSegments().map(({ readAtMs }) => readAtMs);
    if (readings.length === 0) continue;
    const firstReadFromMs = Math.floor(keptFromMs(Math.min(...readings), shortestMs / dayMs));
    const startMs = Math.min(firstEventMs, Math.max(firstKept, firstReadFromMs));
    const markers = await readLapseMarkers(files, cache.folder);
    const unread = findUnreadTimes({ cache, ...(await readTallies(files, cache.folder)) });
    marked.push(...markers);
    seen.push(...subtractRanges({ ...allTime, from: startMs }, [...markers, ...unread]));
    latestStartMs = Math.max(latestStartMs, startMs);
    expiredBeforeMs = Math.max(expiredBeforeMs, Math.min(startMs, firstReadFromMs));
  }
  const between = {
    from: Math.min(latestStartMs, ...seen.map(({ from }) => from)),
    to: latestStartMs,
  };
  const lapses = mergeRanges([between, ...marked]).flatMap((one) => subtractRanges(one, seen));
  return { lapses, expiredBeforeMs };
}

async function moveFiles(files: CacheFiles, from: string, to: string): Promise<void> {
  const names = (await files.list(from)).filter((name) => name !== labelFileName).sort();
  // An index without its text would count as damaged. The markers follow the events that they are about.
  const isText = (name: string): boolean => name.endsWith('.text');
  for (const name of [...names.filter(isText), ...names.filter((one) => !isText(one))])
    await files.rename(path.join(from, name), path.join(to, name)).catch(ifMissing(undefined));
  // What another run has written there since is left for the next.
  if ((await files.list(from)).every((name) => name === labelFileName)) await files.remove(from);
}

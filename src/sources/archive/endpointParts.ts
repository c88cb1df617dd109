/**
 * Two endpoints of CloudWatch Logs may serve different logs under one name. They serve the same log if both have had a
 * stream with the same ARN and creation time.
 */
import * as path from 'node:path';
import type { DirectoryOptions } from '../cache/cacheDirectory';
import { writeLabel } from '../cache/streamLabel';
import { holdsStream, type StreamFolders } from '../fetch/streamFolders';
import type { LogStream } from '../model/logGroup';
import { groupTwins, mergeTwins, type Twins } from './twinFolders';

/** What a cache has of a log group, through any endpoint. */
export interface JoinedLog {
  /** The `group` of each endpoint that has served it, as in a label. This run's comes first. */
  readonly groups: readonly string[];
  /** The folders that were merged into others. Another run may have left a file in one. */
  readonly mergedAway: readonly string[];
  /** What the merged folders show to have expired, Unix ms. */
  readonly expiredBeforeMs: number;
  /** Whether the cache also has another endpoint's log, with the same name and account. */
  readonly hasOtherLog: boolean;
}

/** Gives each stream of the log one folder, whose label has all endpoints. `folders` is outdated if there are several. */
export async function joinEndpoints(
  directory: DirectoryOptions,
  folders: StreamFolders,
  listed: readonly LogStream[],
): Promise<JoinedLog> {
  const own = JSON.stringify(folders.group);
  const byName = new Map(listed.map((stream) => [stream.name, stream]));
  const groupsOf = (twins: Twins): readonly string[] =>
    twins.flatMap((one) => {
      const [, { name, arn, group, sameGroups = [] }] = one;
      const stream = byName.get(name);
      const isListed = arn !== '' && stream !== undefined && holdsStream(one, stream);
      return [group, ...sameGroups, ...(isListed ? [own] : [])];
    });
  const streams = groupTwins(folders.listNamesakes(listed), listed);
  const groups = new Set([own]);
  // The loop also visits the groups that it adds.
  for (const group of groups)
    for (const linked of streams.map(groupsOf))
      if (linked.includes(group)) for (const one of linked) groups.add(one);

  const isOfLog = ([[, { group }]]: Twins): boolean => groups.has(group);
  const sameGroups = [...groups];
  const mergedAway: string[] = [];
  let expiredBeforeMs: number | undefined;
  for (const [[name, saved], ...others] of groups.size > 1 ? streams.filter(isOfLog) : []) {
    // The labels keep the link, even when the endpoints no longer list a stream in common.
    const label = { ...saved, sameGroups };
    if (saved.sameGroups?.length !== groups.size)
      await writeLabel(directory.files, path.join(directory.folder, name), label);
    if (others.length === 0) continue;
    const merged = await mergeTwins(directory, [[name, label], ...others]);
    mergedAway.push(...others.map(([folder]) => folder));
    expiredBeforeMs = Math.min(expiredBeforeMs ?? Infinity, merged.expiredBeforeMs);
  }
  return {
    groups: sameGroups,
    mergedAway,
    expiredBeforeMs: expiredBeforeMs ?? 0,
    hasOtherLog: streams.some((twins) => !isOfLog(twins) && !folders.isOfGroup(twins[0][1])),
  };
}

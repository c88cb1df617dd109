import type { EmptyStream, GroupStreams } from '../../cluster/findings/detect/events/emptyStreams';
import { isHsmName } from '../../log/syntax/hsmId';
import { keptFromMs } from '../../log/retention/periods';
import { msToUsecs } from '../../log/time/units';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import type { LogSet } from '../logSet/logSet';

/** Finds the HSMs' streams in which CloudWatch has no event. Undefined unless a log group was read in full. */
export function describeGroupStreams(
  set: LogSet,
  record: ClusterRecord,
  safety: GroupSafety | undefined,
): GroupStreams | undefined {
  const { emptyStreams, readAtMs } = set.logs.find((log) => log.emptyStreams !== undefined) ?? {};
  if (emptyStreams === undefined || readAtMs === undefined) return undefined;
  const listed = new Map(safety?.streams.value.map((stream) => [stream.name, stream]));
  const readAtUsecs = msToUsecs(readAtMs);
  const keptFromUsecs = msToUsecs(keptFromMs(readAtMs, safety?.settings.value?.retentionDays));
  const lapsed = findLapsedHsms(record);
  const streams = [
    ...emptyStreams,
    ...[...lapsed.keys()].flatMap((name) => listed.get(name) ?? []),
  ];
  const empty = streams.flatMap(({ name, creationTime, lastEventTime = 0 }): EmptyStream | [] => {
    if (!isHsmName(name) || creationTime === undefined) return [];
    const createdUsecs = msToUsecs(creationTime);
    const lastUsecs = Math.max(createdUsecs, msToUsecs(lastEventTime));
    const emptyFromUsecs = Math.max(lastUsecs, keptFromUsecs, lapsed.get(name) ?? 0);
    return { hsm: name, createdUsecs, lastUsecs, emptyFromUsecs };
  });
  const read = new Set([...record.hsms, ...emptyStreams].map(({ name }) => name));
  const isWhole =
    safety !== undefined &&
    safety.streams.unread === undefined &&
    safety.streams.value.every(({ kind, name }) => kind !== 'hsm' || read.has(name));
  return { readAtUsecs, empty, names: isWhole ? new Set(listed.keys()) : undefined };
}

/** The HSMs whose cached events are followed only by a time that expired unread, and the end of that time in Unix µs. */
function findLapsedHsms(record: ClusterRecord): ReadonlyMap<string, number> {
  const ends = record.hsms.flatMap(({ name, lastUsecs }) => {
    const unseen = [...record.blind.holesOf(name), ...record.listStreamDeletions(name)];
    const endUsecs = Math.max(...unseen.map(({ to }) => to));
    return endUsecs > lastUsecs ? [[name, endUsecs] as const] : [];
  });
  return new Map(ends);
}

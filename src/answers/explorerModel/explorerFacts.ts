import type { HsmList } from '../../cluster/findings/activity/hsmList';
import { getOrAdd, groupBy } from '../../log/collections/maps';
import { lastNotAbove } from '../../log/collections/binarySearch';
import type { EventColumn } from '../../log/export/decodedColumns';
import type { Verdict, VerdictEnd } from '../../cluster/findings/verdict';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { credibleUntilUsecs } from '../../log/time/timeInput';
import type { UsecsRange } from '../../log/time/units';
import type { ExploredClients } from './client/exploredClients';
import type { TimeFormatter } from './timeFormatter';
import type { EventColumns } from './columns/eventColumns';
import type { ExploredLog } from './exploredLog';
import type { MissingEvents } from './missingEvents';
import type { IncidentMarks } from './overview/incidentMarks';
import type { LocatedIncidents } from './overview/locatedIncidents';
import type { Overview } from './viewModel';
import type { KindCounts } from './columns/valueCounts';
import { isDate } from './zoneDays';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import { type Search, searchedStreams } from '../../log/search/search';
import type { Arrivals } from './table/arrivals';
import type { StreamScope } from './streamScope';

/** Loading progress, supplied by the code that reads the logs. */
export interface LoadProgress {
  readonly isReading: boolean;
  /** `Read up to 03:14:20`, or the progress so far. */
  readonly progressText: string;
  /** Whether missing events can be fetched. */
  readonly canFetch: boolean;
  /** Times that were not read, oldest first. Their events do not count as missing. */
  readonly unread?: readonly UsecsRange[];
}

/** The events of a search's streams and time that have expired in CloudWatch. */
export interface SearchExpiry {
  readonly sentence: string;
  /** Whether that time has no other events. */
  readonly isWhole: boolean;
}

/** State that the tab supplies. */
export interface ExplorerState extends LoadProgress {
  readonly live: Overview['live'];
  readonly arrivals?: Arrivals | undefined;
  /** Whether Live keeps adding rows. It may be another tab's, because the tabs of a cluster share their logs. */
  readonly isGrowing?: boolean;
  /** Whether the rules are resting, so that the newest rows wait to be checked. */
  readonly isCheckDelayed?: boolean;
  /** Whether the user has reloaded, and the verdict does not have CloudTrail's new answer yet. */
  readonly isTrailReloading?: boolean;
  /** The ids of the HSMs that CloudHSM lists for the cluster, once it has answered. */
  readonly currentHsms?: readonly string[] | undefined;
  /** The same for the rules, but only if CloudHSM has the cluster. */
  readonly hsmList?: HsmList | undefined;
  /** Only for a cluster. Undefined if no event of the search is known to have expired. */
  readonly findExpiry?: ((search: Search) => SearchExpiry | undefined) | undefined;
  /** Whether the rows were read so long ago that they say nothing about the present. */
  readonly isOld?: boolean;
  /** Extra columns after the built-in ones. */
  readonly columns?: readonly EventColumn[];
}

/** Everything known about the logs that does not depend on the search. */
export interface ExplorerFacts extends LocatedIncidents {
  readonly logs: readonly ExploredLog[];
  readonly events: EventColumns;
  readonly clients: ExploredClients;
  readonly counts: KindCounts;
  /** Undefined if the tab shows all logs. Senders and findings always come from all of them. */
  readonly scope: StreamScope | undefined;
  /** The part of `counts` that is in the scope. */
  readonly scopeCounts: KindCounts;
  /** Undefined until the replay has finished. */
  readonly record: ClusterRecord | undefined;
  /** The labels as of the last replay, kept while the next one runs. Undefined without listings. */
  readonly names: ClusterNames | undefined;
  readonly missing: readonly MissingEvents[];
  /** The latest verdict; undefined until the rules have been checked. The logs may have grown since, but its record has not. */
  readonly verdict: Verdict | undefined;
  readonly incidentMarks: IncidentMarks;
  readonly state: ExplorerState;
  readonly format: TimeFormatter;
}

/** The first and the last time of all events and client rows, Unix µs; undefined if none has a time. */
export function findTimeEnds({
  events,
  clients,
}: ExplorerFacts): readonly [number, number] | undefined {
  const ends = [events.columns.times.subarray(0, events.length), clients.rows.times]
    .flatMap((times) => {
      const untimed = lastNotAbove(times.length, (position) => times[position] ?? 0, -Infinity);
      return [times[untimed + 1] ?? NaN, times.at(-1) ?? NaN];
    })
    .filter(isDate);
  return ends.length === 0 ? undefined : [Math.min(...ends), Math.max(...ends)];
}

/** `LogTimes.lastCredibleUsecs` of the audit events, or else of the client lines. */
export function findLastCredibleUsecs({
  events,
  clients,
  format,
}: ExplorerFacts): number | undefined {
  const limit = credibleUntilUsecs(format.nowMs());
  return [events.columns.times.subarray(0, events.length), clients.rows.times]
    .map((times) => times[lastNotAbove(times.length, (at) => times[at] ?? 0, limit)] ?? NaN)
    .find(isDate);
}

/** Whether the logs reach up to the present: they come from a log group, and its newest part was read lately. */
export function findLogsEnd(facts: ExplorerFacts): Exclude<VerdictEnd, 'period'> {
  const { canFetch, isOld, unread = [] } = facts.state;
  const [, last = 0] = findTimeEnds(facts) ?? [];
  const isBehind = isOld === true || facts.logs.some(({ missing }) => missing !== undefined);
  return canFetch && !isBehind && !unread.some(({ to }) => to > last) ? 'now' : 'log';
}

/** Each HSM is looked up, and an old cluster has thousands. */
const logsByStream = new WeakMap<object, ReadonlyMap<string | undefined, readonly ExploredLog[]>>();

/** The times that were not read of an HSM. A chosen stream is read further than the others. */
export function unreadTimesOfHsm(
  { logs, state }: ExplorerFacts,
  hsm: string,
): readonly UsecsRange[] {
  const byStream = getOrAdd(logsByStream, logs, () => groupBy(logs, ({ stream }) => stream));
  return byStream.get(hsm)?.[0]?.unread ?? state.unread ?? [];
}

/** The times that were not read of the streams that a search shows. */
export function unreadTimesOfSearch(facts: ExplorerFacts, search: Search): readonly UsecsRange[] {
  const [only, other] = searchedStreams(search);
  const isOneStream = only !== undefined && other === undefined;
  return isOneStream ? unreadTimesOfHsm(facts, only) : (facts.state.unread ?? []);
}

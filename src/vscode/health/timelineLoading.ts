import * as l10n from '@vscode/l10n';
import { AuditLog } from '../../log/table/auditLog';
import { isoTime } from '../../log/time/moments';
import { mayConcern, type TrailEvent } from '../../log/trail/trailEvent';
import { clusterId, type HealthSource } from '../../sources/model/healthSource';
import type { LookedUpCall } from '../../sources/clusterHealth/callResult';
import {
  unreadTrailWarning,
  lookUpTrailEvents,
  type TrailReading,
} from '../../sources/clusterHealth/trailReading';
import { asHumanError, HumanError } from '../../sources/humanError';
import { systemClock } from '../../sources/clock';
import { findActiveStreams } from '../../sources/fetch/activeStreams';
import type { LogSource } from '../../sources/model/logSource';
import { collectPages } from '../../sources/model/listPage';
import { explainIfUnlogged } from '../../sources/noLogs/unloggedCluster';
import type { Cluster } from '../../sources/model/logGroup';
import type { MsRange } from '../../log/time/units';
import { type StartTimeout, yieldWhenReady } from './pageLoading';
import type { StreamLog } from './timelineEvents';
import { settleRequest } from '../../sources/clusterHealth/settled';

/** The limit for the timeline, across all streams. */
const maxEvents = 200_000;
/** Three seconds at CloudTrail's quota of two requests per second. */
const maxTrailPages = 6;
/** Twice the HSM limit of a cluster, to allow for deleted HSMs. */
const maxStreams = 56;

/** The timeline's events, with notes on what could not be read. */
export interface LoadedEvents {
  readonly streams: readonly StreamLog[];
  readonly trail: readonly TrailEvent[];
  /** CloudTrail is incomplete before this time (Unix ms); undefined if complete. */
  readonly trailCutAtMs: number | undefined;
  /** The calls that changed HSMs or backups. An audit also needs those on other clusters. */
  readonly changes: readonly LookedUpCall[];
  /** The ARN of any stream, which shows the account; undefined if none was listed. */
  readonly streamArn: string | undefined;
  /** Whether the cluster has no log group, or no stream in it. */
  readonly hasNoLogs: boolean;
  readonly notes: readonly string[];
  readonly causes: readonly unknown[];
}

/**
 * Loads a range from the HSM streams and from CloudTrail independently. CloudTrail allows two
 * requests per second; if it misses the timeout, yields first without it and then with it.
 */
export async function* loadTimelineEvents(
  source: LogSource,
  health: HealthSource,
  cluster: Cluster,
  range: MsRange,
  signal: AbortSignal,
  timeout: StartTimeout,
): AsyncGenerator<LoadedEvents> {
  const reading = settleRequest(lookUpTrailEvents(health, { range, signal }, maxTrailPages));
  const streams = await settleRequest(fetchStreamLogs(source, cluster, range, signal));
  for await (const read of yieldWhenReady(reading, timeout, signal)) {
    const trail = read?.value;
    const causes = [
      ...(streams.value?.causes ?? streams.causes),
      ...(trail?.cause === undefined ? (read?.causes ?? []) : [trail.cause]),
    ];
    yield {
      streams: streams.value?.logs ?? [],
      trail: (trail?.events ?? []).filter((event) => mayConcern(event, clusterId(cluster))),
      changes: (trail?.events ?? []).filter(({ change }) => change !== undefined),
      streamArn: streams.value?.streamArn,
      trailCutAtMs: read === undefined ? range.to : trail?.cutAtMs,
      hasNoLogs:
        streams.value?.isEmpty ??
        streams.causes.some((one) => asHumanError(one).remedy === 'checkLogs'),
      notes: [
        ...(streams.value?.isEmpty === true ? [l10n.t('This cluster has no logs.')] : []),
        ...new Set(causes.map((cause) => asHumanError(cause).message)),
        ...(streams.value?.isCut === true ? [cutNote()] : []),
        ...(read === undefined ? [l10n.t('CloudTrail is still being read.')] : []),
        ...(trail === undefined ? [] : trailNotes(trail)),
      ],
      causes,
    };
  }
}

interface StreamLogs {
  readonly logs: readonly StreamLog[];
  readonly streamArn: string | undefined;
  readonly isCut: boolean;
  /** Whether the log group has no streams at all. */
  readonly isEmpty: boolean;
  /** The errors of the streams that were only partly read. */
  readonly causes: readonly unknown[];
}

function cutNote(): string {
  return l10n.t(
    'Only the newest events of each HSM are shown, {0} in all. Choose a shorter time to see all.',
    maxEvents.toLocaleString('en-US'),
  );
}

function trailNotes(reading: TrailReading): readonly string[] {
  const { cutAtMs, partNames } = reading;
  if (cutAtMs === undefined) return [];
  const nothing = unreadTrailWarning(reading);
  if (nothing !== undefined) return [nothing];
  return [
    l10n.t(
      'Before {0}, only CloudTrail calls that change more than tags are shown. Mark a time and open its events for the rest.',
      isoTime(cutAtMs),
    ),
    ...(partNames.length === 0
      ? []
      : [l10n.t('These calls were only partly searched: {0}.', partNames.join(', '))]),
  ];
}

async function fetchStreamLogs(
  source: LogSource,
  cluster: Cluster,
  range: MsRange,
  signal: AbortSignal,
): Promise<StreamLogs> {
  const listing = collectPages(source.streams(cluster, signal));
  const listed = await explainIfUnlogged(listing, source, cluster, signal);
  const hsms = listed.filter(({ kind }) => kind === 'hsm');
  const options = { source, clock: systemClock, signal };
  const { active, unknown, unasked } = await findActiveStreams(hsms, range, options);
  const wanted = [...active, ...unknown];
  const streams = wanted.slice(0, maxStreams);
  const logs: StreamLog[] = [];
  const causes: unknown[] = unasked === undefined ? [] : [new HumanError(unasked)];
  let isCut = streams.length < wanted.length;
  let left = maxEvents;
  for (const [index, stream] of streams.entries()) {
    // Split the remaining budget evenly, so a quiet HSM's unused share goes to the rest.
    let share = Math.floor(left / (streams.length - index));
    const texts: string[] = [];
    let oldest = range.to;
    let cutAtMs: number | undefined;
    try {
      for await (const { events } of source.read(stream, { direction: 'older', range, signal })) {
        const taken = events.slice(-share);
        texts.unshift(...taken.map(({ message }) => `${message}\n\n`));
        share -= taken.length;
        left -= taken.length;
        oldest = taken[0]?.timestamp ?? oldest;
        if (share > 0) continue;
        isCut = true;
        cutAtMs = oldest;
        break;
      }
    } catch (error) {
      causes.push(error); // keep what was read and continue with the other streams
      cutAtMs = oldest;
    }
    signal.throwIfAborted();
    if (texts.length === 0 && cutAtMs === undefined && unknown.includes(stream)) continue;
    logs.push({ stream: stream.name, log: AuditLog.of(texts.join('')), cutAtMs });
  }
  // Streams over the limit count as unread.
  const others = wanted.slice(maxStreams).map(({ name }) => ({
    stream: name,
    log: AuditLog.of(''),
    cutAtMs: range.to,
  }));
  logs.push(...others);
  return { logs, causes, isCut, isEmpty: listed.length === 0, streamArn: listed[0]?.arn };
}

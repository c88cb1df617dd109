import * as l10n from '@vscode/l10n';
import { AuditLog } from '../audit/table/auditLog';
import { isoTime } from '../audit/time/moments';
import { mayConcern, type TrailEvent } from '../audit/trail/trailEvent';
import { clusterId, type HealthSource } from '../sources/clusterHealth/healthSource';
import {
  nothingReadBefore,
  readTrail,
  type TrailReading,
} from '../sources/clusterHealth/trailReading';
import { asHumanError } from '../sources/humanError';
import {
  type Cluster,
  type LogSource,
  type LogStream,
  mayHaveEventsSince,
} from '../sources/logSource';
import type { TimeRange } from '../sources/timeRange';
import { type StartTimeout, settled, withTimeout } from './pageLoading';
import type { StreamLog } from './timelineEvents';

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
  readonly trailCutAt: number | undefined;
  readonly notes: readonly string[];
  readonly causes: readonly unknown[];
}

/** The errors of a partial read. */
interface Read {
  readonly causes: readonly unknown[];
}

/**
 * Loads a range from the HSM streams and from CloudTrail independently. CloudTrail allows two
 * requests per second; if it misses the timeout, yields first without it and then with it.
 */
export async function* loadEvents(
  source: LogSource,
  health: HealthSource,
  cluster: Cluster,
  range: TimeRange,
  signal: AbortSignal,
  timeout: StartTimeout,
): AsyncGenerator<LoadedEvents> {
  const reading = settled(trailEvents(health, cluster, range, signal));
  const streams = await settled(streamLogs(source, cluster, range, signal));
  signal.throwIfAborted();
  const early = await withTimeout(reading, timeout);
  signal.throwIfAborted();
  if (early === undefined) {
    const notRead = { events: [], cutAt: range.to, partNames: [], causes: [], isLoading: true };
    yield loadedEvents(streams, { status: 'fulfilled', value: notRead });
  }
  const late = early ?? (await reading);
  signal.throwIfAborted();
  yield loadedEvents(streams, late);
}

type TrailEvents = Read &
  Pick<TrailReading, 'events' | 'cutAt' | 'partNames'> & { readonly isLoading?: boolean };
type StreamLogs = Read & { readonly logs: readonly StreamLog[]; readonly isCut: boolean };

function loadedEvents(
  streams: PromiseSettledResult<StreamLogs>,
  trail: PromiseSettledResult<TrailEvents>,
): LoadedEvents {
  const failed = [streams, trail].flatMap((part) =>
    part.status === 'rejected' ? [part.reason as unknown] : part.value.causes,
  );
  return {
    streams: streams.status === 'fulfilled' ? streams.value.logs : [],
    trail: trail.status === 'fulfilled' ? trail.value.events : [],
    trailCutAt: trail.status === 'fulfilled' ? trail.value.cutAt : undefined,
    notes: [
      ...new Set(failed.map((cause) => asHumanError(cause).message)),
      ...(streams.status === 'fulfilled' && streams.value.isCut
        ? [
            l10n.t(
              'Only the newest events of each HSM are shown, {0} in all. Choose a shorter time to see all.',
              maxEvents.toLocaleString('en-US'),
            ),
          ]
        : []),
      ...(trail.status === 'fulfilled' ? trailNotes(trail.value) : []),
    ],
    causes: failed,
  };
}

function trailNotes(reading: TrailEvents): readonly string[] {
  const { cutAt, partNames, isLoading } = reading;
  if (isLoading === true) return [l10n.t('CloudTrail is still being read.')];
  if (cutAt === undefined) return [];
  const nothing = nothingReadBefore(reading);
  if (nothing !== undefined) return [nothing];
  return [
    l10n.t(
      'Before {0}, only CloudTrail calls that change more than tags are shown. Mark a time and open its events for the rest.',
      isoTime(cutAt),
    ),
    ...(partNames.length === 0
      ? []
      : [l10n.t('These calls were only partly searched: {0}.', partNames.join(', '))]),
  ];
}

async function streamLogs(
  source: LogSource,
  cluster: Cluster,
  range: TimeRange,
  signal: AbortSignal,
): Promise<StreamLogs> {
  const wanted: LogStream[] = [];
  for await (const { items } of source.streams(cluster, signal)) {
    wanted.push(
      ...items.filter((one) => one.kind === 'hsm' && mayHaveEventsSince(one, range.from)),
    );
  }
  const streams = wanted.slice(0, maxStreams);
  const logs: StreamLog[] = [];
  const causes: unknown[] = [];
  let isCut = streams.length < wanted.length;
  let left = maxEvents;
  for (const [index, stream] of streams.entries()) {
    // Split the remaining budget evenly, so a quiet HSM's unused share goes to the rest.
    let share = Math.floor(left / (streams.length - index));
    const texts: string[] = [];
    let oldest = range.to;
    let cutAt: number | undefined;
    try {
      for await (const { events } of source.read(stream, { direction: 'older', range, signal })) {
        const taken = events.slice(-share);
        texts.unshift(...taken.map(({ message }) => `${message}\n\n`));
        share -= taken.length;
        left -= taken.length;
        oldest = taken[0]?.timestamp ?? oldest;
        if (share > 0) continue;
        isCut = true;
        cutAt = oldest;
        break;
      }
    } catch (error) {
      causes.push(error); // keep what was read and continue with the other streams
      cutAt = oldest;
    }
    signal.throwIfAborted();
    logs.push({ stream: stream.name, log: AuditLog.of(texts.join('')), cutAt });
  }
  // Streams over the limit count as unread.
  const others = wanted.slice(maxStreams).map(({ name }) => ({
    stream: name,
    log: AuditLog.of(''),
    cutAt: range.to,
  }));
  logs.push(...others);
  return { logs, causes, isCut };
}

async function trailEvents(
  health: HealthSource,
  cluster: Cluster,
  range: TimeRange,
  signal: AbortSignal,
): Promise<TrailEvents> {
  const { events, cutAt, partNames, cause } = await readTrail(
    health,
    { range, signal },
    maxTrailPages,
  );
  return {
    events: events.filter((event) => mayConcern(event, clusterId(cluster))),
    cutAt,
    partNames,
    causes: cause === undefined ? [] : [cause],
  };
}

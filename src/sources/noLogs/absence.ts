/** Asks AWS why a reading found no events, or none at the start of its range. */
import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';
import type { Cluster, KnownStream } from '../model/logGroup';
import { listAllStreams, type LogSource, lookUpStream, readFirstPage } from '../model/logSource';
import {
  describeExpiry,
  type Expiry,
  isWorthExplaining,
  mayHaveExpired,
  type StreamsRead,
} from './expiry';

export interface AbsenceRequest extends Omit<StreamsRead, 'streams'> {
  readonly source: LogSource;
  readonly cluster: Cluster;
  /** By default all. Those that were not listed are looked up. */
  readonly streams?: readonly KnownStream[] | undefined;
  /** Whether events before `firstMs` may have been skipped, as a search or a time range does. */
  readonly isPartial?: boolean;
  /** Whether to say that a log's beginning has expired, although no start time was asked for. */
  readonly explainsStart?: boolean;
  readonly signal?: AbortSignal | undefined;
}

export interface Absence extends Partial<Expiry> {
  /** Whether there are events before the range. */
  readonly hasEarlier: boolean;
}

/** A command waits no longer for what only explains its answer. */
const timeoutMs = 5000;

/** How many of the most recently active streams are asked for their first event. */
const maxAskedStreams = 4;

/**
 * Undefined if the answer is not needed, or AWS does not give it.
 * @param request whose `nowMs` is by this computer's clock
 */
export async function explainAbsence(request: AbsenceRequest): Promise<Absence | undefined> {
  const { source, cluster, range, firstMs, explainsStart = false } = request;
  const nowMs = request.nowMs + (source.clockAhead ?? 0);
  const isNeeded = (read: StreamsRead): boolean =>
    (explainsStart || isWorthExplaining(read)) && mayHaveExpired(read);
  // If not even a stream of any age could have lost events in this range, no request is needed.
  const oldest = { cluster, name: '', creationTime: 0 };
  if (source.settings === undefined || !isNeeded({ streams: [oldest], range, firstMs, nowMs }))
    return undefined;
  return askBriefly(request.signal, async (signal) => {
    const streams = await listStreams(request, signal);
    if (streams.length === 0 && firstMs === Infinity)
      return { sentence: describeNoStreams(), hasEarlier: false };
    if (streams.some(({ creationTime }) => creationTime === undefined)) return undefined;
    const read = { streams, range, nowMs, firstMs: await findFirstMs(request, streams, signal) };
    const hasEarlier = read.firstMs < range.from;
    if (!isNeeded(read)) return { hasEarlier };
    const days = await readRetentionDays(source, cluster, signal);
    return days === undefined ? undefined : { ...describeExpiry(read, days), hasEarlier };
  });
}

export function describeNoStreams(): string {
  return l10n.t('The log group has no log streams.');
}

/** Infinity if events never expire, and undefined if AWS does not say within seconds. */
export function readRetentionDays(
  source: LogSource,
  cluster: Cluster,
  cancelled: AbortSignal | undefined,
): Promise<number | undefined> {
  return askBriefly(cancelled, async (signal) => {
    const settings = await source.settings?.(cluster, signal, false);
    return settings && (settings.retentionDays ?? Infinity);
  });
}

/** Resolves to undefined if a request fails, is cancelled or takes too long. */
async function askBriefly<Answer>(
  cancelled: AbortSignal | undefined,
  ask: (signal: AbortSignal) => Promise<Answer>,
): Promise<Answer | undefined> {
  const timeout = AbortSignal.timeout(timeoutMs);
  try {
    return await ask(AbortSignal.any([timeout].concat(cancelled ?? [])));
  } catch (error) {
    if (error instanceof HumanError || timeout.aborted || cancelled?.aborted) return undefined;
    throw error;
  }
}

function listStreams(
  { source, cluster, streams }: AbsenceRequest,
  signal: AbortSignal,
): Promise<readonly KnownStream[]> {
  if (streams === undefined) return listAllStreams(source, cluster, signal);
  return Promise.all(
    streams.map(async (one) => ('kind' in one ? one : lookUpStream(source, one, signal))),
  );
}

/** The time of the oldest event, or of any before the range. */
async function findFirstMs(
  { source, range, firstMs, isPartial }: AbsenceRequest,
  streams: readonly KnownStream[],
  signal: AbortSignal,
): Promise<number> {
  if (isPartial !== true) return firstMs;
  const lastOf = (one: KnownStream): number => one.lastEventTime ?? one.creationTime ?? 0;
  const recent = streams.toSorted((one, other) => lastOf(other) - lastOf(one));
  let oldestMs = firstMs;
  for (const stream of recent.slice(0, maxAskedStreams)) {
    if (oldestMs < range.from) break;
    const options = { direction: 'newer', pageEvents: 1 } as const;
    const [first] = await readFirstPage(source, stream, signal, options);
    oldestMs = Math.min(oldestMs, first?.timestamp ?? Infinity);
  }
  return oldestMs;
}

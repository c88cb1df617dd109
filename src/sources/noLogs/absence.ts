/** Asks AWS why a reading found no events, or none at the start of its range. */
import * as l10n from '@vscode/l10n';
import { hourMs } from '../../log/time/units';
import { HumanError } from '../humanError';
import type { Cluster, KnownStream } from '../model/logGroup';
import { surelyKeptFromMs } from '../../log/retention/periods';
import { listAllStreams, type LogSource, lookUpStream, readFirstPage } from '../model/logSource';
import {
  describeExpiry,
  type ExpiryNote,
  isWorthExplaining,
  mayHaveExpired,
  type StreamsRead,
} from './expiry';

export interface AbsenceRequest extends Omit<StreamsRead, 'streams'> {
  readonly source: LogSource;
  readonly cluster: Cluster;
  /** By default all. Those that were not listed are looked up. */
  readonly streams?: readonly KnownStream[] | undefined;
  /** Whether to say that a log's beginning has expired, although no start time was asked for. */
  readonly explainsStart?: boolean;
  readonly signal?: AbortSignal | undefined;
}

export interface Absence {
  /** Undefined if nothing is known to have expired. */
  readonly cause?: ExpiryNote['cause'] | 'no streams';
  readonly sentence?: string;
  /** Whether an earlier start of the range could find more. */
  readonly mayHaveEarlier: boolean;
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
  // No request is needed unless a very old stream, ended or not, could have lost events in this range.
  const isPossible = [0, nowMs].some((lastEventTime) => {
    const oldest = { cluster, name: '', creationTime: 0, lastEventTime };
    return isNeeded({ streams: [oldest], range, firstMs, nowMs });
  });
  if (source.settings === undefined || !isPossible) return undefined;
  return askBriefly(request.signal, async (signal): Promise<Absence | undefined> => {
    const streams = await listStreams(request, signal);
    if (streams.length === 0 && firstMs === Infinity)
      return { cause: 'no streams', sentence: describeNoStreams(), mayHaveEarlier: false };
    if (streams.some(({ creationTime }) => creationTime === undefined)) return undefined;
    const first = await findFirstEvent({ ...request, nowMs }, streams, signal);
    const read = { streams, range, nowMs, ...first };
    const unexpired = { mayHaveEarlier: first.firstMs < range.from || first.isPartial };
    if (!isNeeded(read)) return unexpired;
    const days = await readRetentionDays(source, cluster, signal);
    if (days === undefined) return undefined;
    const expiry = describeExpiry(read, days);
    return expiry === undefined ? unexpired : { ...expiry, mayHaveEarlier: false };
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
  // Only a stream that was listed has a `kind`.
  return Promise.all(
    streams.map(async (one) => ('kind' in one ? one : lookUpStream(source, one, signal))),
  );
}

/** Asks some streams for their first event, until one is before the range. `isPartial` says that older ones may be left. */
async function findFirstEvent(
  { source, range, firstMs: firstReadMs, isPartial, nowMs }: AbsenceRequest,
  streams: readonly KnownStream[],
  signal: AbortSignal,
): Promise<Required<Pick<StreamsRead, 'firstMs' | 'isPartial'>>> {
  let firstMs = firstReadMs;
  if (isPartial !== true) return { firstMs, isPartial: false };
  const lastOf = (one: KnownStream): number => one.lastEventTime ?? one.creationTime ?? 0;
  let asked = 0;
  // If one stream's last event has expired, so have all events of those that ended earlier.
  let isRestExpired = false;
  for (const stream of streams.toSorted((one, other) => lastOf(other) - lastOf(one))) {
    if (firstMs < range.from) break;
    // The HSMs of a cluster often begin together, and one of them then stands for all.
    if (Math.min(stream.creationTime ?? 0, lastOf(stream)) > firstMs - hourMs) continue;
    if (++asked > maxAskedStreams) return { firstMs, isPartial: !isRestExpired };
    const options = { direction: 'newer', pageEvents: 1 } as const;
    const page = await readFirstPage(source, stream, signal, options).catch(ifHumanError);
    // A search needs no permission to read a stream.
    if (page === undefined) return { firstMs, isPartial: true };
    const mayBeExpired = (stream.lastEventTime ?? nowMs) < surelyKeptFromMs(nowMs);
    isRestExpired ||= page.length === 0 && mayBeExpired;
    firstMs = Math.min(firstMs, page[0]?.timestamp ?? Infinity);
  }
  return { firstMs, isPartial: false };
}

function ifHumanError(error: unknown): undefined {
  if (!(error instanceof HumanError)) throw error;
}

/** Tells events that have expired from a cluster that was quiet. */
import * as l10n from '@vscode/l10n';
import { formatUtc } from '../../log/time/moments';
import { dayMs, hourMs, type MsRange, msToUsecs } from '../../log/time/units';
import type { KnownStream } from '../model/logGroup';

/** Some streams, and what was read of them. Times are Unix ms. */
export interface StreamsRead {
  readonly streams: readonly KnownStream[];
  /** The time that was asked for. */
  readonly range: MsRange;
  /** The oldest event that was read, from AWS or a cache and before any filter. Infinity if none was. */
  readonly firstMs: number;
  /** Whether there may be events that were not read, as after a search. */
  readonly isPartial?: boolean;
  readonly nowMs: number;
}

export interface Expiry {
  readonly sentence: string;
  /** What shows it. A last event that is listed but gone may have expired under an earlier, shorter retention. */
  readonly cause: 'retention' | 'last event';
}

/** No retention is shorter. Source: CloudWatch Logs API Reference, PutRetentionPolicy. */
const shortestRetentionDays = 1;

/**
 * A shorter time without events is not worth a note: `--since 30d` begins a moment before a retention of 30 days, and a
 * stream is created a moment before its first event.
 */
const minExpiredMs = hourMs;

/**
 * Says which events of a range have expired; undefined if none is known to have.
 * @param retentionDays Infinity if events never expire
 */
export function describeExpiry(read: StreamsRead, retentionDays: number): Expiry | undefined {
  const { firstMs, nowMs } = read;
  const isEmpty = firstMs === Infinity && read.isPartial !== true;
  // If the streams have no events at all, their expiry also explains a range that lies after them.
  const from = isEmpty ? 0 : read.range.from;
  const streams = read.streams.filter(
    ({ creationTime = Infinity, lastEventTime = Infinity }) =>
      creationTime < read.range.to && lastEventTime >= from,
  );
  const keptFromMs = nowMs - retentionDays * dayMs;
  const lastMs = streams.reduce((most, { lastEventTime = 0 }) => Math.max(most, lastEventTime), 0);
  const isLastGone = isEmpty && lastMs > 0 && lastMs < nowMs - shortestRetentionDays * dayMs;
  if (isLastGone && lastMs >= keptFromMs) {
    const sentence = l10n.t('The last event was at {0}, and has expired.', formatMinute(lastMs));
    return { sentence, cause: 'last event' };
  }
  // A cache has older events, and CloudWatch takes days to delete those that are past the retention.
  const untilMs = Math.min(keptFromMs, firstMs);
  const hasExpired = ({ creationTime = Infinity }: KnownStream): boolean =>
    untilMs - Math.max(creationTime, from) > minExpiredMs;
  if (!isLastGone && !streams.some(hasExpired)) return undefined;
  const sentence =
    retentionDays === 1
      ? 'The log group keeps events for 1 day, so those before {1} have expired.'
      : 'The log group keeps events for {0} days, so those before {1} have expired.';
  return { sentence: l10n.t(sentence, retentionDays, formatMinute(untilMs)), cause: 'retention' };
}

/** Whether any retention would give a sentence, so that it is worth asking AWS for it. */
export function mayHaveExpired(read: StreamsRead): boolean {
  return describeExpiry(read, shortestRetentionDays) !== undefined;
}

/**
 * Whether a reading has no event in its range, or the range has a start. Other readings get no sentence: every log with
 * a retention lacks its beginning, and cron would mail that every night.
 */
export function isWorthExplaining({ range, firstMs, isPartial }: StreamsRead): boolean {
  return range.from > 0 || (firstMs >= range.to && isPartial !== true);
}

function formatMinute(timeMs: number): string {
  return l10n.t('{0} UTC', formatUtc(msToUsecs(timeMs)).slice(0, 16));
}

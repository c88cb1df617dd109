import { dayMs } from '../../log/time/units';
import { systemClock } from '../../sources/clock';
import type { KnownStream } from '../../sources/model/logGroup';
import { lookUpStream } from '../../sources/model/logSource';
import { readRetentionDays } from '../../sources/noLogs/absence';
import type { CommandArgs } from '../command';
import type { FetchedPeriod } from '../io';
import { resolveFetchRange } from '../options/timeOption';
import type { EventRequest } from './eventRequest';

/** Within this time, an end such as `2h`, `03:12` or `yesterday` moves on. */
const slidesWithinMs = 2 * dayMs;

/** @param startedAtMs when the request's range was resolved */
export async function describeFetchedPeriod(
  { source, cluster, range, printer }: EventRequest,
  args: CommandArgs,
  startedAtMs: number,
  streams: readonly KnownStream[] = [],
  signal?: AbortSignal,
): Promise<FetchedPeriod> {
  const isFixed = resolveFetchRange(args, startedAtMs + slidesWithinMs).to === range.to;
  return {
    range: printer.findUncutPart(range),
    hasEnded: isFixed && range.to <= startedAtMs,
    // Only a stream that was listed has a `kind`. The others were named by `--stream`.
    streams: await Promise.all(
      streams.map(async (one) => ('kind' in one ? one : lookUpStream(source, one, signal))),
    ),
    retentionDays: await readRetentionDays(source, cluster, signal),
    nowMs: systemClock.nowMs() + (source.clockAhead ?? 0),
  };
}

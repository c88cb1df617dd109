/**
 * Decides how the streams of a log group are asked for events. Does no I/O.
 *
 * The times in the list of streams can lag without a limit (CloudWatch Logs API Reference,
 * LogStream). So they choose the kind of request, and never whether there is one.
 */
import { groupBy } from '../../log/collections/maps';
import type { KnownStream } from '../model/logGroup';
import { maxStreamNames } from '../model/logSource';
import { enclosingRange } from '../model/timeRange';
import type { MsRange } from '../../log/time/units';

/** Up to this many streams are read one by one, at about two requests each. */
export const fewStreams = 4;

export interface WantedRange {
  readonly stream: KnownStream;
  readonly range: MsRange;
  /** Whether it is cached and probably unchanged. A longer range would fetch its events again. */
  readonly isCached?: boolean;
}

/**
 * Batches the streams that probably have few events, quietest first, so that one request reads many of them. The
 * caller reads the other streams one by one.
 */
export function planBatches<Wanted extends WantedRange>(
  wanted: readonly Wanted[],
): readonly (readonly Wanted[])[] {
  const lastOf = ({ stream }: Wanted): number => stream.lastEventTime ?? 0;
  const sorted = wanted.toSorted((one, other) => lastOf(one) - lastOf(other));
  return [...groupBy(sorted, ({ isCached }) => isCached).values()].flatMap((alike) => {
    const { from } = enclosingRange(alike.map(({ range }) => range));
    const quiet = alike.filter((one) => lastOf(one) < from);
    const others = alike.slice(quiet.length);
    return [quiet, others].filter(({ length }) => length > fewStreams).flatMap(inBatches);
  });
}

function inBatches<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  return Array.from({ length: Math.ceil(items.length / maxStreamNames) }, (_, batch) =>
    items.slice(batch * maxStreamNames, (batch + 1) * maxStreamNames),
  );
}

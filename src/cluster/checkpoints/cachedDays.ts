/** Tells a day that was removed from a cache from one that the cache never had. */
import { groupBy } from '../../log/collections/maps';
import { hsmIdIn } from '../../log/syntax/hsmId';
import { dayMs, hourMs, type MsRange } from '../../log/time/units';
import type { BootName } from './checkpoint';
import { maxLingerMs } from '../../log/retention/periods';

/** What a cache has of the expired time of one log stream. */
export interface CachedStream {
  readonly name: string;
  /** The days with events, in UTC days since 1970. */
  readonly days: ReadonlySet<number>;
  /** The times that expired before they were cached. */
  readonly lapses: readonly MsRange[];
}

/** A cache with one stream may have been filled with only that one. With more, it was filled with all. */
const minWitnesses = 2;

/**
 * Returns a test for whether a cache should have all of an HSM's day. It should from the day after that HSM's first
 * cached event, except in a lapse. Before that, it should if it has that day of other streams. One is enough if the
 * HSM's own stream was being read by then.
 */
export function createCachedDayTest(
  cached: readonly CachedStream[],
): (boot: BootName, day: number) => boolean {
  const streams = cached.map((stream) => ({ ...stream, firstDay: Math.min(...stream.days) }));
  const byHsm = groupBy(streams, ({ name }) => hsmIdIn(name));
  return ({ hsm = '' }, day) => {
    const named = byHsm.get(hsmIdIn(hsm));
    const own = named?.find(({ firstDay }) => firstDay <= day) ?? named?.[0];
    const wasRead = own !== undefined && !hasLapsed(own, day);
    if (own !== undefined && own.firstDay < day) return wasRead;
    // When the cache was first filled, CloudWatch may have had more expired days of one stream than of another.
    const witnesses = streams.filter(
      (one) =>
        one.days.has(day) && (day - one.firstDay) * dayMs > maxLingerMs && !hasLapsed(one, day),
    );
    return witnesses.length >= (wasRead ? 1 : minWitnesses);
  };
}

/** Events that were under way at the last reading are older than the lapse. */
function hasLapsed({ lapses }: CachedStream, day: number): boolean {
  return lapses.some(({ from, to }) => from - hourMs < (day + 1) * dayMs && to > day * dayMs);
}

/** Compares the clocks of all HSMs that were in a cluster together. Times are in µs. */
import { lastAtOrBefore } from '../../../log/ordering/binarySearch';
import type { Steps } from '../../../log/slices';
import type { Place } from '../recordLog';
import { maxOffset, maxPeers } from './hsmClocks';
import { OffsetChanges, type LoginSeries } from './offsetChanges';
import type { StartEvents } from './startEvents';
import type { StartLogins } from './startLogins';

interface HsmLogins extends LoginSeries {
  readonly hsm: string;
  /** The first login of the newest HSM that it was compared with, or else its own. */
  joined: number;
  place(login: number): Place;
}

/** A change of the offset between two clocks, seen from one of them. */
export interface Side {
  readonly own: HsmLogins;
  readonly peer: HsmLogins;
  /** The own logins on either side of it. `before` is -1 if the clocks differ from their first. */
  readonly before: number;
  readonly after: number;
  /** How much the own clock gained. */
  readonly size: number;
  readonly logins: number;
}

/** The newer HSM comes first. */
export type ClockChange = readonly [Side, Side];

/** Where the logins show that two clocks have moved apart or together, in order for each pair. */
export function* clockChanges(starts: Iterable<StartLogins>): Steps<readonly ClockChange[]> {
  const changes: ClockChange[] = [];
  let peers: HsmLogins[] = [];
  for (const own of loginsByHsm(starts)) {
    peers = peers.filter(({ times }) => (times.at(-1) ?? 0) >= (own.times[0] ?? 0));
    for (const peer of peers) {
      peer.joined = own.joined;
      for (const { before, after, size, logins } of yield* new OffsetChanges(own, peer).all()) {
        // `HsmClocks` allows for a small difference that has always been there.
        if (before === undefined && Math.abs(size) <= maxOffset) continue;
        changes.push([
          { own, peer, before: before?.[0] ?? -1, after: after[0], size, logins },
          { own: peer, peer: own, before: before?.[1] ?? -1, after: after[1], size: -size, logins },
        ]);
      }
    }
    peers = [own, ...peers].slice(0, maxPeers);
  }
  return changes;
}

/** In the order of their first logins. */
function loginsByHsm(all: Iterable<StartLogins>): readonly HsmLogins[] {
  const byHsm = new Map<string, StartLogins[]>();
  for (const start of [...all].sort(byReboot))
    if (start.length > 0) byHsm.set(start.hsm, [...(byHsm.get(start.hsm) ?? []), start]);
  const series = [...byHsm].map(([hsm, starts]): HsmLogins => {
    const firsts = [0];
    for (const { length } of starts) firsts.push((firsts.at(-1) ?? 0) + length);
    const times = new Float64Array(firsts.at(-1) ?? 0);
    starts.forEach((start, at) => times.set(start.times.values(), firsts[at]));
    const find = (login: number): [StartLogins | undefined, number] => {
      const at = lastAtOrBefore(firsts, login);
      return [starts[at], login - (firsts[at] ?? 0)];
    };
    return {
      hsm,
      times,
      joined: times[0] ?? 0,
      user(login) {
        const [start, at] = find(login);
        return start?.user(at) ?? '';
      },
      place(login) {
        const [start, at] = find(login);
        return start?.places.at(at) ?? NaN;
      },
    };
  });
  return series.sort((one, other) => (one.times[0] ?? 0) - (other.times[0] ?? 0));
}

export function byReboot(one: Pick<StartEvents, 'rebootCounter'>, other: typeof one): number {
  return Number((one.rebootCounter ?? 0n) - (other.rebootCounter ?? 0n));
}

import { median } from '../../../log/collections/median';
import type { Steps } from '../../../log/collections/slices';
import type { RecordLog } from '../recordLog';
import { copyDelayUsecs } from '../tables/copies';
import { bootId, type BootEvents } from './bootEvents';
import { BootLogins } from './bootLogins';

/* Times are in µs. */

/** The largest difference between two clocks that is looked for. */
const maxOffsetUsecs = 300_000_000;
/** The largest offset that is accepted on the evidence of fewer than `minMatches` logins. */
const maxWeakOffsetUsecs = 5_000_000;
const minMatches = 3;
/** Logins whose differences are this close show the same offset. */
const toleranceUsecs = 200_000;
/** Another HSM usually records a login after `usualDelayUsecs`, and hardly ever after `longDelayUsecs`. */
const usualDelayUsecs = 40_000;
const longDelayUsecs = 500_000;

/** These bound the work for one HSM, however long its log is. */
const maxSamples = 96;
const maxNeighbours = 48;
const maxPeers = 32;

/** A login, and a login of the same user on another HSM that may be the same one. */
interface LoginPair {
  readonly own: number;
  readonly other: number;
  /** This HSM's time minus the other's. */
  readonly difference: number;
}

/**
 * Estimates how far each HSM's clock is ahead, from the logins that several HSMs record. The estimate only helps to
 * pair the copies of a command. It changes no time and no finding reports it, because schedules, short overlaps and
 * slow logins all look like a wrong clock.
 */
export class HsmClocks {
  /** By `bootId`. */
  private readonly logins = new Map<string, BootLogins>();
  private readonly offsets = new Map<string, number>();
  /** The number of logins that the last estimate rests on. */
  private estimatedFrom = 0;
  /** Whether the copies of a login are seconds apart, by an amount that varies too much for an offset. */
  areLoginsSlow = false;

  /** How far a boot's clock is ahead of the first HSM's; 0 if nothing shows a difference. */
  aheadOf(boot: string): number {
    return this.offsets.get(boot) ?? 0;
  }

  /** The largest possible error of the offsets. Slow logins alone could account for all of an offset. */
  get maxError(): number {
    const all = Float64Array.from(this.offsets.values()).sort();
    return this.areLoginsSlow ? copyDelayUsecs : (all.at(-1) ?? 0) - (all[0] ?? 0);
  }

  /**
   * Reads new events, in steps.
   * @returns false if they contradict an earlier estimate
   */
  *read(boots: readonly BootEvents[], logs: readonly RecordLog[]): Steps<boolean> {
    const { size } = this.logins;
    for (const { hsm, rebootCounter, rows, isOneHsm } of boots) {
      if (!isOneHsm) continue;
      const id = bootId(hsm, rebootCounter);
      const logins = this.logins.get(id) ?? new BootLogins(hsm);
      this.logins.set(id, logins);
      yield* logins.read(rows, logs);
    }
    const count = [...this.logins.values()].reduce((sum, { length }) => sum + length, 0);
    const isSettled = this.estimatedFrom > maxSamples && count < 2 * this.estimatedFrom;
    if (size === this.logins.size && (isSettled || count === this.estimatedFrom)) return true;
    this.estimatedFrom = count;
    const { offsets, areSlow } = yield* estimateOffsets([...this.logins.values()]);
    if (areSlow && !this.areLoginsSlow && this.offsets.size > 0) return false;
    this.areLoginsSlow ||= areSlow;
    const ofHsm = new Map<string, number>();
    for (const [id, logins] of this.logins) {
      // Until a login shows otherwise, a restart leaves the clock as it was.
      const offset = offsets.get(logins) ?? ofHsm.get(logins.hsm) ?? 0;
      ofHsm.set(logins.hsm, offset);
      const used = this.offsets.get(id);
      if (used === undefined) this.offsets.set(id, offset);
      else if (Math.abs(offset - used) > usualDelayUsecs) return false;
    }
    return true;
  }
}

/** Compares each boot with the earlier one whose logins go on the longest. */
function* estimateOffsets(
  boots: readonly BootLogins[],
): Steps<{ readonly offsets: ReadonlyMap<BootLogins, number>; readonly areSlow: boolean }> {
  const offsets = new Map<BootLogins, number>();
  let areSlow = false;
  const lastOf = ({ times, length }: BootLogins): number => times.at(length - 1);
  const inOrder = boots
    .filter(({ length }) => length > 0)
    .sort((one, other) => one.times.at(0) - other.times.at(0));
  let peers: BootLogins[] = [];
  for (const own of inOrder) {
    const peer = peers.find(({ hsm }) => hsm !== own.hsm);
    if (peer !== undefined) {
      const samples = samplePairs(own, peer);
      const offset = estimateOffset(own, peer, samples);
      if (offset !== undefined) offsets.set(own, (offsets.get(peer) ?? 0) + offset);
      areSlow ||= samples.filter((pairs) => isSlow(pairs, offset)).length >= minMatches;
    }
    peers = [...peers, own].sort((one, other) => lastOf(other) - lastOf(one)).slice(0, maxPeers);
    yield;
  }
  return { offsets, areSlow };
}

/** Whether a login's nearest copy is late, even with the clocks aligned. */
function isSlow(pairs: readonly LoginPair[], offset = 0): boolean {
  const delay = Math.min(...pairs.map(({ difference }) => Math.abs(difference - offset)));
  return delay > longDelayUsecs && delay <= copyDelayUsecs;
}

/** How far one clock is ahead of another; undefined if the logins do not show it. */
function estimateOffset(
  own: BootLogins,
  other: BootLogins,
  samples: readonly (readonly LoginPair[])[],
): number | undefined {
  const centre = findCommonDifference(samples.flat());
  if (centre === undefined) return undefined;
  const near = samples.map((pairs) =>
    pairs.filter(({ difference }) => Math.abs(difference - centre) <= longDelayUsecs),
  );
  const matches = near.filter((pairs) => pairs.length > 0).length;
  if (2 * matches <= samples.length) return undefined;
  // Running clients all log in to a new HSM at once, each some time after its login to the others.
  const times = near.flat().map((pair) => own.times.at(pair.own));
  const isOneBurst = Math.max(...times) - Math.min(...times) < copyDelayUsecs;
  const isLarge = Math.abs(centre) > maxWeakOffsetUsecs;
  if (isLarge && isOneBurst) return undefined;
  // The HSM that records the logout got the login first, so the delay of the copy has a known sign.
  const certain = near.flatMap((pairs) => (pairs.length === 1 ? pairs : []));
  const ends = certain.map((pair) => ({
    difference: pair.difference,
    isHere: own.endsHere(pair.own),
    isThere: other.endsHere(pair.other),
  }));
  const isWeak = isLarge || ends.some((end) => end.isHere && end.isThere);
  if (matches < minMatches && isWeak) return undefined;
  const typical = (isOwn: boolean): number | undefined => {
    const some = ends.filter(({ isHere, isThere }) => isHere === isOwn && isThere !== isOwn);
    return some.length === 0 ? undefined : median(some.map(({ difference }) => difference));
  };
  return chooseOffset(typical(true), typical(false), centre);
}

/**
 * Clocks count as equal unless the logins contradict that.
 * @param least the difference for logins that this HSM got first
 * @param most the difference for logins that the other HSM got first
 */
function chooseOffset(least: number | undefined, most: number | undefined, centre: number): number {
  if (least !== undefined && most !== undefined)
    return least < 0 && most > 0 ? 0 : Math.round((least + most) / 2);
  if (least !== undefined)
    return least <= 0 && least > -longDelayUsecs ? 0 : least + usualDelayUsecs;
  if (most !== undefined) return most >= 0 && most < longDelayUsecs ? 0 : most - usualDelayUsecs;
  return Math.abs(centre) < longDelayUsecs ? 0 : centre - Math.sign(centre) * usualDelayUsecs;
}

/** Samples logins evenly over the time that both logs cover, and lists the possible copies of each. */
function samplePairs(own: BootLogins, other: BootLogins): readonly (readonly LoginPair[])[] {
  const from = own.indexFrom(other.times.at(0) - maxWeakOffsetUsecs);
  const count = own.indexFrom(other.times.at(other.length - 1) + maxWeakOffsetUsecs) - from;
  const length = Math.min(count, maxSamples);
  return Array.from({ length }, (_, sample) => {
    const login = from + Math.floor((sample * count) / length);
    const [time, user] = [own.times.at(login), own.user(login)];
    const middle = other.indexFrom(time);
    const end = Math.min(other.length, middle + maxNeighbours);
    const pairs: LoginPair[] = [];
    for (let at = Math.max(0, middle - maxNeighbours); at < end; at++) {
      const difference = time - other.times.at(at);
      if (Math.abs(difference) <= maxOffsetUsecs && other.user(at) === user)
        pairs.push({ own: login, other: at, difference });
    }
    return pairs;
  });
}

/** The most frequent difference. Scheduled logins repeat it at their interval: the smallest wins. */
function findCommonDifference(pairs: readonly LoginPair[]): number | undefined {
  const sorted = Float64Array.from(pairs, ({ difference }) => difference).sort();
  let end = 0;
  const spans = Array.from(sorted, (difference, from) => {
    while ((sorted[end] ?? Infinity) <= difference + toleranceUsecs) end++;
    return { count: end - from, middle: sorted[(from + end - 1) >> 1] ?? 0 };
  });
  const most = spans.reduce((high, { count }) => Math.max(high, count), 0);
  return spans
    .filter(({ count }) => count >= 0.8 * most)
    .sort((one, other) => Math.abs(one.middle) - Math.abs(other.middle))[0]?.middle;
}

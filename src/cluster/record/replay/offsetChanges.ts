/** Follows the offset between the clocks of two HSMs through the logins that both record. In µs. */
import { firstAtLeast } from '../../../log/ordering/binarySearch';
import { median } from '../../../log/ordering/median';
import type { Steps } from '../../../log/slices';

/** One login's times on two HSMs are within `usual` of their offset, and nearly always within `most`. */
export const tolerance = { usual: 200_000, most: 1_000_000 } as const;
/** The least number of logins that show an offset. */
export const minMatches = 3;
/** A new offset is believed if unrelated logins would fit it less often than this. */
const maxChance = 1e-5;
/** A login that does not fit counts against it by this factor, up to `hopeless`. */
const missPenalty = 10;
const hopeless = 100;

/** These bound the work, however the logs differ. All but the last count logins. */
const reach = { wide: 1024, narrow: 8, anchors: 4, sample: 64, step: 32_768 } as const;
const maxChanges = 256;

/** The successful logins of one HSM, in the order of its log. */
export interface LoginSeries {
  readonly times: Float64Array;
  user(login: number): string;
}

/** A login's index on each of the two HSMs. */
type Both = readonly [number, number];

export interface OffsetChange {
  /** The last login at the old offset; undefined if the clocks differ from their first. */
  readonly before: Both | undefined;
  readonly after: Both;
  /** How much the first clock gained on the second. */
  readonly size: number;
  /** How many logins are at the new offset. */
  logins: number;
}

/** Walks both series side by side, and looks for a new offset where they stop fitting. */
export class OffsetChanges {
  private readonly changes: OffsetChange[] = [];
  private offset = 0;
  private isOffsetKnown = false;
  private matches = 0;
  /** The differences of the latest logins that fitted, as a ring. */
  private readonly differences = new Float64Array(reach.sample);
  private work = 0;
  private one = 0;
  private other = 0;
  private misses = 0;
  /** The last login that fitted. */
  private last: [number, number] = [-1, -1];
  /** Where the next search begins, if an earlier one has failed since that login. */
  private searched: Both | undefined;

  constructor(
    private readonly ones: LoginSeries,
    private readonly others: LoginSeries,
  ) {}

  *all(): Steps<readonly OffsetChange[]> {
    while (this.changes.length < maxChanges && this.walk()) yield;
    return this.changes;
  }

  /** @returns false at the end of either series */
  private walk(): boolean {
    for (let steps = 0; steps < reach.step; steps++) {
      if (this.one >= this.ones.times.length || this.other >= this.others.times.length)
        return false;
      if (this.step() || ++this.misses % (reach.wide / 2) !== minMatches) continue;
      this.search();
      break;
    }
    return true;
  }

  /** Passes a login on both HSMs if it fits the present offset, and else the earlier one. */
  private step(): boolean {
    const { one, other } = this;
    const [ones, others] = [this.ones.times, this.others.times];
    const time = ones[one] ?? NaN;
    const otherTime = others[other] ?? NaN;
    if (Math.abs(time - otherTime - this.offset) <= tolerance.most) {
      this.differences[this.matches++ % reach.sample] = time - otherTime;
      const change = this.changes.at(-1);
      if (change !== undefined) change.logins++;
      this.last[0] = this.one++;
      this.last[1] = this.other++;
      this.misses = 0;
      this.searched = undefined;
      return true;
    }
    // One timestamp that is too late must not use up the other series.
    const isOneBehind = time - this.offset < otherTime;
    const isStray = isOneBehind
      ? (others[other + 1] ?? NaN) < otherTime
      : (ones[one + 1] ?? NaN) < time;
    if (isOneBehind === isStray) this.other++;
    else this.one++;
    return false;
  }

  /** Tries to pair the next logins that have no partner at the present offset. */
  private search(): void {
    const { ones, others, offset, last } = this;
    const [one, other] = this.searched ?? [last[0] + 1, last[1] + 1];
    this.searched = [this.one, this.other];
    const isAffordable = this.work < reach.wide * reach.sample + one + other;
    const length = isAffordable ? reach.wide : reach.narrow;
    const alone = (own: Float64Array, from: number, rest: Float64Array, by: number): number[] => {
      const found: number[] = [];
      for (let at = from; at < Math.min(own.length, from + length); at++, this.work++)
        if (distance(rest, (own[at] ?? 0) + by) > tolerance.usual) found.push(at);
      return found;
    };
    const here = alone(ones.times, one, others.times, -offset);
    const there = alone(others.times, other, ones.times, offset);
    // An HSM may have been away, but then it has few logins that the other lacks.
    for (let far = 0; far < Math.max(here.length, there.length); far++) {
      for (let near = 0; near <= Math.min(far, reach.anchors); near++) {
        if (this.tries(here[near], there[far])) return;
        if (near < far && this.tries(here[far], there[near])) return;
      }
    }
  }

  /** Takes the offset at which two events are one login, if the logins after them bear it out. */
  private tries(from: number | undefined, otherFrom: number | undefined): boolean {
    if (from === undefined || otherFrom === undefined) return false;
    const [ones, others] = [this.ones.times, this.others.times];
    const offset = (ones[from] ?? 0) - (others[otherFrom] ?? 0);
    const differences: number[] = [];
    // The first pair fits by definition, and is one of many that are tried.
    let chance = (from - this.last[0]) * (otherFrom - this.last[1]);
    const limit = chance * hopeless;
    let isShown = false;
    for (let [one, other] = [from, otherFrom]; chance <= limit && one < from + reach.wide;) {
      const difference = (ones[one] ?? NaN) - (others[other] ?? NaN);
      if (Number.isNaN(difference)) break;
      this.work++;
      const isSame = Math.abs(difference - offset) <= tolerance.usual;
      if (isSame) {
        if (this.ones.user(one) !== this.others.user(other)) {
          if (one === from) break;
        } else if (differences.push(difference) > 1) chance *= this.chanceOf(one, other, offset);
        [one, other] = [one + 1, other + 1];
      } else if (isShown) break;
      else {
        chance *= missPenalty;
        if (difference < offset) one++;
        else other++;
      }
      isShown ||= differences.length >= minMatches && chance < maxChance;
      if (differences.length >= reach.sample && (isShown || chance * hopeless >= limit)) break;
    }
    if (isShown) this.take(median(differences), [from, otherFrom]);
    return isShown;
  }

  /**
   * How likely it is that a pair fits a new offset by chance. It proves little in a burst, near a
   * partner at the old offset, or if a schedule repeats its login after just that time.
   */
  private chanceOf(one: number, other: number, offset: number): number {
    const [ones, others] = [this.ones.times, this.others.times];
    const time = ones[one] ?? 0;
    const room = Math.min(
      Math.abs(time - (ones[one - 1] ?? 0)),
      distance(others, time - this.offset),
      distance(ones, (others[other] ?? 0) + this.offset),
      distance(ones, time - Math.abs(offset - this.offset)),
    );
    return Math.min(1, tolerance.usual / room);
  }

  private take(offset: number, after: Both): void {
    // The search has looked ahead, past logins that still fit.
    while (this.one < after[0] && this.other < after[1]) this.step();
    const { matches, last } = this;
    const old = median(this.differences.subarray(0, matches));
    // The first offset is a guess, which some logins fit by chance.
    const others = this.others.times.subarray(0, after[1]);
    const fitting = (by: number): number =>
      this.ones.times
        .subarray(0, Math.min(last[0] + 1, reach.sample))
        .filter((time) => distance(others, time - by) <= tolerance.usual).length;
    const wasShared =
      this.isOffsetKnown || matches >= reach.sample || fitting(old) > fitting(offset);
    const size = Math.round(wasShared ? offset - old : offset);
    const before = wasShared ? ([...last] as const) : undefined;
    // Anything less is drift.
    if (Math.abs(size) > tolerance.most) this.changes.push({ before, after, size, logins: 0 });
    [this.one, this.other] = after;
    [this.offset, this.matches, this.isOffsetKnown] = [offset, 0, true];
  }
}

/** How far a time is from the nearest of some ascending times. */
export function distance(times: Float64Array, time: number): number {
  const at = firstAtLeast(times, time);
  return Math.min(
    Math.abs((times[at] ?? Infinity) - time),
    Math.abs(time - (times[at - 1] ?? -Infinity)),
  );
}

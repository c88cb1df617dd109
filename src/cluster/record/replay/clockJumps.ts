/** Decides whose clock has jumped, and at which event. Times are in µs. */
import type { Steps } from '../../../log/slices';
import { logOf, rowOf, type Place, type RecordLog } from '../recordLog';
import type { ClockJump } from '../tables/hsms';
import { byReboot, type ClockChange, type Side } from './clockChanges';
import { maxOffset } from './hsmClocks';
import { distance, tolerance } from './offsetChanges';
import type { StartEvents } from './startEvents';

const hour = 3600e6;
/** How many logins show the usual pauses, and the usual times of day. */
const recent = { pauses: 64, hours: 1024 } as const;

/** An HSM's events from the last login before a change to the first login after it. */
interface Stretch {
  readonly places: Float64Array;
  readonly times: Float64Array;
}

/** @returns for each HSM, its jumps in the order of its log */
export function* clockJumps(
  changes: readonly ClockChange[],
  starts: readonly StartEvents[],
  logs: readonly RecordLog[],
): Steps<ReadonlyMap<string, readonly ClockJump[]>> {
  const stretchOf = stretches(starts, logs);
  const sides = changes.flat();
  const isSetBack = (side: Side): boolean =>
    side.size < 0 &&
    stretchOf(side).times.some((time, at, all) => time < (all[at - 1] ?? 0) - tolerance.most);
  const isWitnessed = (side: Side): boolean =>
    sides.some(
      (one) => one.peer !== side.peer && overlap(one, side) && isNil(one.size - side.size),
    );
  const taken: { readonly side: Side; readonly jump: Omit<ClockJump, 'ahead'> }[] = [];
  const gained = (side: Side): number =>
    taken.reduce((sum, one) => sum + (overlap(one.side, side) ? one.jump.size : 0), 0);
  for (const [index, change] of changes.entries()) {
    const [first, second] = change;
    // With three HSMs, two comparisons show the same jump.
    const rest = first.size - gained(first) + gained(second);
    if (first.before < 0 ? Math.abs(rest) <= maxOffset : isNil(rest)) continue;
    const witnessed = only(change, isWitnessed);
    const known = only(change, isSetBack) ?? witnessed;
    const next = changes[index + 1];
    const side =
      (witnessed && known) ??
      only(change, (one) => isNil(gained({ ...one, before: -1 }) + one.size)) ??
      known ??
      only(change, (one) => next?.some((its) => undoes(its, one) && isSetBack(its)) === true) ??
      likelier(change);
    const own = stretchOf(side);
    const at = firstAfterJump(own, stretchOf(side === first ? second : first), side.size);
    taken.push({
      side,
      jump: {
        place: own.places[at] ?? NaN,
        before: own.places[at - 1],
        size: side === first ? rest : -rest,
        peer: side.peer.hsm,
        isCertain: side === known,
        logins: isSetBack(side) ? Infinity : side.logins,
      },
    });
    yield;
  }
  const jumps = new Map<string, ClockJump[]>();
  for (const { side, jump } of taken.sort((one, other) => one.side.after - other.side.after)) {
    const own = jumps.get(side.own.hsm) ?? [];
    const ahead = (own.at(-1)?.ahead ?? 0) + jump.size;
    jumps.set(side.own.hsm, [...own, { ...jump, ahead: isNil(ahead) ? 0 : ahead }]);
  }
  return jumps;
}

function stretches(
  starts: readonly StartEvents[],
  logs: readonly RecordLog[],
): (side: Side) => Stretch {
  const events = new Map<string, Float64Array>();
  const timeOf = (place: Place): number => logs[logOf(place)]?.table.time(rowOf(place)) ?? NaN;
  return ({ own, before, after }) => {
    let all = events.get(own.hsm);
    if (all === undefined) {
      const its = starts.filter(({ hsm }) => hsm === own.hsm).sort(byReboot);
      all = new Float64Array(its.reduce((sum, { rows }) => sum + rows.length, 0));
      let length = 0;
      for (const { rows } of its) all.set(rows.places(), (length += rows.length) - rows.length);
      events.set(own.hsm, all);
    }
    const places = (
      before < 0
        ? all.subarray(0, 1)
        : all.subarray(all.indexOf(own.place(before)), all.indexOf(own.place(after)) + 1)
    ).filter((place) => !Number.isNaN(timeOf(place)));
    return { places, times: places.map(timeOf) };
  };
}

function isNil(difference: number): boolean {
  return Math.abs(difference) <= tolerance.most;
}

function overlap(one: Side, other: Side): boolean {
  return one.own === other.own && one.before < other.after && other.before < one.after;
}

function undoes(later: Side, side: Side): boolean {
  return later.own === side.own && later.peer === side.peer && isNil(later.size + side.size);
}

/** The side that passes a test, unless both do. */
function only([one, other]: ClockChange, test: (side: Side) => boolean): Side | undefined {
  const isOne = test(one);
  if (isOne === test(other)) return undefined;
  return isOne ? one : other;
}

/** A guess, which names nobody. It only decides whose times are kept, so that routine stays routine. */
function likelier(change: ClockChange): Side {
  const [newer, older] = change;
  return (
    // A later HSM agrees with the other one.
    only(change, ({ own, peer }) => peer.joined > own.joined) ??
    (newer.before < 0 ? newer : undefined) ??
    only(change, hasUnusualPause) ??
    (fitOfHours(newer) < fitOfHours(older) ? newer : older)
  );
}

function hasUnusualPause({ own: { times }, before, after }: Side): boolean {
  const pause = (times[after] ?? 0) - (times[before] ?? 0);
  return times
    .subarray(Math.max(0, before - recent.pauses), before + 1)
    .every((time, at, all) => time - (all[at - 1] ?? time) < pause);
}

/** How well the logins after a change fit the hours of those before it, as a log-likelihood. */
function fitOfHours({ own: { times }, before, after, logins }: Side): number {
  const hourOf = (time: number): number => Math.floor(time / hour) % 24;
  const counts = new Array<number>(24).fill(1);
  for (const time of times.subarray(Math.max(0, before - recent.hours), before + 1))
    counts[hourOf(time)] = (counts[hourOf(time)] ?? 0) + 1;
  return times
    .subarray(after, after + Math.min(logins, recent.hours))
    .reduce((sum, time) => sum + Math.log(counts[hourOf(time)] ?? 1), 0);
}

/**
 * The index of the first event after a jump. It must leave the events in order, and as many as
 * possible beside one of the other HSM. Among equals, the longest pause hides it.
 */
function firstAfterJump({ times }: Stretch, peer: Stretch, size: number): number {
  const others = peer.times.toSorted();
  const offset = (times[0] ?? 0) - (peer.times[0] ?? 0);
  const fits = (time: number): number => Number(isNil(distance(others, time - offset)));
  let best = { at: 0, score: -Infinity, pause: 0 };
  for (let at = 1, fitting = 0; at < times.length; at++) {
    const before = times[at - 1] ?? 0;
    const pause = (times[at] ?? 0) - before;
    fitting += fits(before) - fits(before - size);
    const mended = Number(pause < -tolerance.most) - Number(pause - size < -tolerance.most);
    const score = fitting + 2 * times.length * mended;
    if (score > best.score || (score === best.score && pause > best.pause))
      best = { at, score, pause };
  }
  return best.at;
}

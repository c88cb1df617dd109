/** Decides where the logs allow "never" and a total. Elsewhere, views say "not in log" and "at least". */
import { partitionPoint } from '../../../log/collections/binarySearch';
import { dayUsecs, type UsecsRange } from '../../../log/time/units';
import { verbOf } from '../../record/commands';
import { noEvent, type EventRef } from '../../record/recordLog';
import { Unsuccessful } from '../../record/tables/eventLists';
import { copyDelayUsecs } from '../../record/tables/copies';
import type { Hsm } from '../../record/tables/hsms';
import { dayOf } from '../../series';
import { reconnectUsecs, type RecordFacts } from './recordFacts';

/** A user or key: when it was created, in Unix µs, and the HSMs that are known to have it. */
interface Subject {
  readonly made: number | null;
  readonly on: readonly string[];
}

export class Completeness {
  /** From this time on, every HSM was heard: no gap, no fault, no missing HSM and no silent one. Unix µs. */
  readonly heardSinceUsecs: number;
  private readonly members: readonly Hsm[];

  /** @param unseenCopiesUsecs when keys were copied to or from an HSM whose log is absent */
  constructor(
    private readonly facts: RecordFacts,
    unseenCopiesUsecs: readonly number[],
    private readonly atUsecs = facts.endUsecs,
  ) {
    this.members = facts.hsmsAt(atUsecs);
    // Nothing shows when an HSM without a log left the cluster.
    this.heardSinceUsecs =
      unseenCopiesUsecs.length > 0
        ? Infinity
        : Math.max(
            findGaplessSince(facts, atUsecs),
            findFaultlessSince(facts, atUsecs),
            ...facts.record.hsms.map((hsm) => findSilenceEnd(facts, hsm, atUsecs)),
          );
  }

  /** Whether every HSM was heard from the creation on. An HSM that has logged nothing since then was not. */
  isFullyLogged({ made, on }: Subject): boolean {
    return (
      made !== null &&
      made >= this.heardSinceUsecs &&
      this.members.every((hsm) => on.includes(hsm.name) || this.facts.wroteAfter(hsm, made))
    );
  }

  /** Whether `on` has all HSMs of a user. Every HSM logs its logins, so they can stand in for its creation. */
  showsAllHsmsOfUser(user: Subject): boolean {
    const isOnAll = this.members.every(({ name }) => user.on.includes(name));
    return isOnAll ? this.heardSinceUsecs <= this.atUsecs : this.isFullyLogged(user);
  }
}

/** The start of the stretch of log without missing events that ends at a time; Infinity if there is none. */
export function findGaplessSince(facts: RecordFacts, time: number): number {
  const { isMixed, isFromStart } = facts.record;
  if (facts.isPart || isMixed || facts.lacksOtherHsms(time)) return Infinity;
  return Math.max(
    facts.blind.provenSinceUsecs(time, facts.record.hsms),
    facts.gapsBetween(-Infinity, time).at(-1)?.to ?? (isFromStart ? -Infinity : facts.firstUsecs),
  );
}

/** A fault may hide a command on any time of its day, or at any time at all if it has none. */
function findFaultlessSince({ faults }: RecordFacts, at: number): number {
  return faults.reduce((since, { timeUsecs }) => {
    if (timeUsecs === undefined) return Infinity;
    return timeUsecs > at ? since : Math.max(since, (dayOf(timeUsecs) + 1) * dayUsecs);
  }, -Infinity);
}

/**
 * The end of an HSM's last silence in which events could be lost without leaving a gap, which is so before a
 * restart and after its last event. Infinity if it is still silent, and -Infinity without such a silence.
 */
function findSilenceEnd(facts: RecordFacts, hsm: Hsm, at: number): number {
  const pauses = hsm.transitions.flatMap(({ what, before, timeUsecs }) =>
    what === 'restart' && before !== undefined ? { from: before.timeUsecs, to: timeUsecs } : [],
  );
  pauses.push({ from: hsm.lastUsecs, to: facts.endUsecsOf(hsm) });
  // Logs that were read together end some minutes apart.
  const isSilence = ({ from, to }: UsecsRange): boolean => {
    const end = Math.min(to - copyDelayUsecs, at);
    return (
      hasEventForAllHsms(facts, from + reconnectUsecs, end) || hasWork(facts, from + dayUsecs, end)
    );
  };
  return pauses.findLast(isSilence)?.to ?? -Infinity;
}

/** Whether an inclusive time range has a login or the copy of a new key. Without one, an HSM may be idle. */
function hasEventForAllHsms(facts: RecordFacts, from: number, to: number): boolean {
  const { logins } = facts.record;
  const first = partitionPoint(logins.length, (at) => logins.at(at).knownUsecs < from);
  for (let at = first; at < logins.length && logins.at(at).knownUsecs <= to; at++) {
    const { sinceUsecs } = logins.at(at);
    // Running clients log in to an HSM that has just joined, and to no other.
    if (sinceUsecs !== undefined && !facts.isJoinTime(sinceUsecs)) return true;
  }
  return hasEventIn(facts, facts.newKeyExtractions, from, to);
}

/** Whether a range has a command or a refused login. Any HSM may get those, but not all need to. */
function hasWork(facts: RecordFacts, from: number, to: number): boolean {
  const { events } = facts;
  const opcodes = [...events.opcodes.keys()].filter((opcode) => verbOf(opcode) !== undefined);
  return [...opcodes, Unsuccessful.refusedLogin].some((name) =>
    hasEventIn(facts, events.withCopies(name), from, to),
  );
}

function hasEventIn({ record }: RecordFacts, refs: ArrayLike<EventRef>, from: number, to: number) {
  const usecsAt = (at: number): number => record.usecsOf(refs[at] ?? noEvent);
  const first = partitionPoint(refs.length, (at) => usecsAt(at) < from);
  return first < refs.length && usecsAt(first) <= to;
}

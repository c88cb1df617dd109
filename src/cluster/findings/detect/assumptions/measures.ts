/** Counts how often each assumption holds in a log, up to the end of the period. */
import { partitionOf } from '../../../../log/event/sessionHandle';
import { groupBy } from '../../../../log/collections/maps';
import { firstAtLeast } from '../../../../log/collections/binarySearch';
import type { ReplayCommand } from '../../../../log/reference/opcode';
import type { Steps } from '../../../../log/collections/slices';
import { dayUsecs } from '../../../../log/time/units';
import { commandOf, isUnknownOpcode } from '../../../record/commands';
import { logOf, noEvent, type EventRef, rowOf } from '../../../record/recordLog';
import { copyDelayUsecs } from '../../../record/tables/copies';
import { AssumptionTally } from '../../../record/tables/assumptionTally';
import type { AuditContext } from '../../activity/auditContext';
import type { RecordFacts } from '../../activity/recordFacts';
import { ActionRow } from '../../activity/tables/actionTable';
import { dayOf, eachInSteps, startUsecsOf, visitInSteps } from '../../../series';
import { findLapsedGaps } from '../events/lapsedGaps';
import { findHsmSilences } from '../events/silentHsms';

/** Of each opcode, at most this many events are counted, evenly spread. */
const maxSample = 2000;

/** Samples the successful events of some commands, including their copies on other HSMs. */
export function sampleCommands(
  { events }: RecordFacts,
  ...commands: readonly ReplayCommand[]
): readonly EventRef[] {
  return events.opcodesOf(...commands).flatMap((opcode) => {
    const all = events.withCopies(opcode);
    const length = Math.min(all.length, maxSample);
    return Array.from(
      { length },
      (_, at) => all[Math.floor((at * all.length) / length)] ?? noEvent,
    );
  });
}

/** @param test whether the assumption holds for an event; undefined if the event says nothing about it */
function* countOccasions(
  events: readonly EventRef[],
  leastShare: number,
  facts: RecordFacts,
  test: (event: EventRef, time: number) => boolean | undefined,
): Steps<AssumptionTally> {
  const occasions = new AssumptionTally(leastShare);
  const visit = (event: EventRef): void => {
    const time = facts.record.usecsOf(event);
    const isHeld = test(event, time);
    if (isHeld !== undefined) occasions.add(isHeld, time);
  };
  yield* visitInSteps(events, visit, 256);
  return occasions;
}

/** Counts the successful events whose opcode is known. */
export function* countKnownOpcodes({ facts }: AuditContext): Steps<AssumptionTally> {
  const occasions = new AssumptionTally(1);
  for (const opcode of facts.events.opcodes.keys()) {
    const events = facts.events.withCopies(opcode);
    if (!isUnknownOpcode(opcode)) occasions.addHeld(events.length);
    else for (const event of events) occasions.add(false, facts.record.usecsOf(event));
    yield;
  }
  return occasions;
}

/** Counts the logins whose session handle has the same first byte as the previous login of the same boot. */
export function countSamePartition({ facts }: AuditContext): Steps<AssumptionTally> {
  const last = new Map<string, number>();
  return countOccasions(sampleCommands(facts, 'login'), 0.9, facts, (event) => {
    const [table, row] = [facts.record.tableOf(event), rowOf(event)];
    const session = table.exactSession(row);
    if (session === undefined || facts.record.isMixed) return undefined;
    const boot = `${facts.hsmOf(event)} ${table.bootKey(row)}`;
    const [before, own] = [last.get(boot), partitionOf(session)];
    last.set(boot, own);
    return before === undefined ? undefined : before === own;
  });
}

/** Counts the approved changes to other users after a quorum was set. One approval shows that tokens are logged. */
export function countApprovals({ facts }: AuditContext): Steps<AssumptionTally> {
  const changes = sampleCommands(facts, 'create-user', 'delete-user', 'change-password');
  return countOccasions(changes, 0, facts, (event, time) => {
    if (facts.originalOf(event) !== event || !(time > facts.firstQuorumUsecs)) return undefined;
    const row = new ActionRow(facts, event, time);
    const approvals = row.isOwnAccount === false ? row.value('approvals') : undefined;
    return approvals === undefined ? undefined : approvals !== 0;
  });
}

/** Counts the creations and deletions of keys that have a readable handle. */
export function countReadableHandles({ facts }: AuditContext): Steps<AssumptionTally> {
  const events = sampleCommands(
    facts,
    'generate-key',
    'import-key',
    'destroy-key',
    'tombstone-key',
  );
  return countOccasions(events, 0.9, facts, (event) => facts.keysOf(event).length > 0);
}

/** Counts the insertions near an extraction that name the extracted key. */
export function* countEqualHandles(context: AuditContext): Steps<AssumptionTally> {
  const { facts } = context;
  const extractions = yield* context.shared(readExtractionTimes);
  return yield* countOccasions(sampleCommands(facts, 'insert-key'), 0.5, facts, (event, time) =>
    isNear(extractions, time) && facts.keysOf(event).length > 0
      ? facts.record.originalOf(logOf(event), rowOf(event)) !== undefined
      : undefined,
  );
}

/** Counts the copies of new keys that have both an extraction and an insertion, where the logs could show both. */
export function* countLoggedCopies(context: AuditContext): Steps<AssumptionTally> {
  const { facts } = context;
  const extractions = yield* context.shared(readExtractionTimes);
  const insertions = yield* readTimes('insert-key', facts);
  const events = sampleCommands(facts, 'extract-key', 'insert-key');
  return yield* countOccasions(events, 0.5, facts, (event, time) => {
    const row = new ActionRow(facts, event, time);
    const { created } = row.key ?? {};
    if (created === undefined || Math.abs(time - created.timeUsecs) >= copyDelayUsecs)
      return undefined;
    if (!facts.canCompareHsms || facts.hsmsAt(time).length < 2) return undefined;
    if (!facts.isComplete(created.timeUsecs, time + copyDelayUsecs)) return undefined;
    return isNear(commandOf(row) === 'extract-key' ? insertions : extractions, time);
  });
}

/** The times of a command on any HSM, ascending. */
function* readTimes(command: ReplayCommand, facts: RecordFacts): Steps<Float64Array> {
  const events = facts.events.ofCommand(command);
  // Each time overwrites its event, to save memory.
  const times: Float64Array = events;
  const read = (at: number): number => (times[at] = facts.record.usecsOf(events[at] ?? noEvent));
  yield* eachInSteps(times.length, read, 16_384);
  return times.sort();
}

export function readExtractionTimes({ facts }: AuditContext): Steps<Float64Array> {
  return readTimes('extract-key', facts);
}

/** @param times ascending */
export function isNear(times: ArrayLike<number>, timeUsecs: number): boolean {
  return (
    (times[firstAtLeast(times, timeUsecs - copyDelayUsecs)] ?? Infinity) <=
    timeUsecs + copyDelayUsecs
  );
}

/** Counts the HSMs whose logs end with a marker, among those that end while the others go on. */
export function* countEndMarkers(context: AuditContext): Steps<AssumptionTally> {
  const { record, toUsecs, isPart, canCompareHsms } = context.facts;
  const occasions = new AssumptionTally(0.5);
  for (const { endedUsecs = Infinity } of record.hsms)
    if (endedUsecs < toUsecs) occasions.add(true, endedUsecs);
  if (isPart || !canCompareHsms || record.hsms.length < 2) return occasions;
  for (const { rows, isOpen } of yield* context.shared(findHsmSilences))
    if (isOpen) occasions.add(false, startUsecsOf(rows.slice(-1)));
  return occasions;
}

/** Counts each HSM's days without a small gap that no lapse explains. The assumption fails only if such gaps are frequent. */
export function* countGaplessDays(context: AuditContext): Steps<AssumptionTally> {
  const { facts, thresholds } = context;
  const { record, toUsecs, isPart, endUsecs } = facts;
  const lapsed = yield* context.shared(findLapsedGaps);
  const gaps = record.gaps
    .filter((gap) => !gap.isBeginning && !lapsed.has(gap))
    .filter((gap) => gap.to < toUsecs && gap.last - gap.first < thresholds.smallGap);
  const occasions = new AssumptionTally(gaps.length < thresholds.frequentGaps ? 0 : 1);
  if (isPart || !facts.canCompareHsms || facts.provenSinceUsecs() > endUsecs) return occasions;
  const byHsm = groupBy(gaps, ({ hsm }) => hsm);
  for (const { name, firstUsecs, lastUsecs } of record.hsms) {
    const missed = new Set(byHsm.get(name)?.map((gap) => dayOf(gap.to)));
    for (const one of missed) occasions.add(false, one * dayUsecs);
    occasions.addHeld(dayOf(Math.min(lastUsecs, endUsecs)) - dayOf(firstUsecs) + 1 - missed.size);
    yield;
  }
  return occasions;
}

/** Tells the events that expired before they were cached from those that someone may have removed. */
import { inBatches } from '../../../../log/collections/batches';
import { groupBy } from '../../../../log/collections/maps';
import type { Steps } from '../../../../log/collections/slices';
import { dayUsecs } from '../../../../log/time/units';
import { logOf, type RecordLog } from '../../../record/recordLog';
import { hsmOfRow } from '../../../record/replay/bootEvents';
import type { HsmGap } from '../../../record/tables/hsms';
import { UnreadTimes } from '../../../unreadTimes';
import type { AuditContext } from '../../activity/auditContext';
import type { Fault } from '../../activity/faults';
import { countMissedLogins } from '../../activity/missedLogins';

/** One fault for each lapse. */
export function* findLapseFaults(context: AuditContext): Steps<readonly Fault[]> {
  const lapsed = yield* context.shared(findLapsedGaps);
  return context.facts.blind.causedBy('lapse').map(({ hsm, from, to, gap }) => {
    // Nothing shows how many events a boot had after its last cached one.
    const isCounted = gap?.after !== undefined && lapsed.has(gap);
    return {
      kind: 'expired-unseen',
      hsm,
      timeUsecs: from,
      lastUsecs: to,
      gap: isCounted ? gap : undefined,
    };
  });
}

/** The gaps that lapses explain in full, because their HSM may have been idle for the rest of the time. */
export function* findLapsedGaps(context: AuditContext): Steps<ReadonlySet<HsmGap>> {
  const { blind, record } = context.facts;
  const idleTimes = new Map<string, number>();
  const found = new Set<HsmGap>();
  for (const [gap, lapses] of groupBy(blind.causedBy('lapse'), (one) => one.gap)) {
    const log = gap && record.logs[logOf(gap.before)];
    if (gap === undefined || log === undefined) continue;
    const idleUsecs = idleTimes.get(gap.hsm) ?? (yield* measureIdleUsecs(log, gap.hsm, context));
    idleTimes.set(gap.hsm, idleUsecs);
    const rest = new UnreadTimes(lapses).readParts(gap.from, gap.to);
    if (
      rest.every(({ from, to }) => to - from <= idleUsecs && !countMissedLogins(from, to, context))
    )
      found.add(gap);
  }
  return found;
}

/** How long an HSM may go without an event, judged by its pauses between consecutive numbers. Infinity if its log is too short to tell. */
function* measureIdleUsecs(
  log: RecordLog,
  hsm: string,
  { thresholds }: AuditContext,
): Steps<number> {
  const { table } = log;
  const pauses = { longest: 0, second: 0, sum: 0 };
  const previous = { timeUsecs: NaN, sequence: NaN };
  yield* inBatches(0, table.length, (from, to) => {
    for (let row = from; row < to; row++) {
      if (hsmOfRow(log, row) !== hsm) continue;
      const timeUsecs = table.timeUsecs(row);
      const sequence = Number(table.exactSequence(row));
      const pause = timeUsecs - previous.timeUsecs;
      if (sequence === previous.sequence + 1 && pause > 0) {
        pauses.sum += pause;
        pauses.second = Math.max(pauses.second, Math.min(pauses.longest, pause));
        pauses.longest = Math.max(pauses.longest, pause);
      }
      previous.timeUsecs = timeUsecs;
      previous.sequence = sequence;
    }
  });
  if (pauses.sum < thresholds.rhythmDays * dayUsecs) return Infinity;
  // The longest pause may have been an outage, so only one that recurs gets a margin.
  const usual = Math.max(pauses.longest, thresholds.alikeFactor * pauses.second);
  // Events that were still on their way at the last reading have expired too.
  return usual + thresholds.deliveryDelay;
}

/** Tells the events that expired before they were cached from those that someone may have removed. */
import { inBatches } from '../../../../log/collections/batches';
import { groupBy } from '../../../../log/collections/maps';
import type { Steps } from '../../../../log/collections/slices';
import { dayUsecs, type UsecsRange } from '../../../../log/time/units';
import { logOf, type RecordLog } from '../../../record/recordLog';
import { hsmOfRow } from '../../../record/replay/bootEvents';
import { countMissingEvents, type HsmGap } from '../../../record/tables/hsms';
import { UnreadTimes } from '../../../unreadTimes';
import type { AuditContext } from '../../activity/auditContext';
import type { Fault } from '../../activity/faults';
import { countMissedLogins } from '../../activity/missedLogins';

/** The pauses of an HSM between events with consecutive numbers. Lengths are in µs. */
interface Pauses {
  readonly count: number;
  readonly sum: number;
  readonly longest: number;
  readonly second: number;
}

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
  const pausesByHsm = new Map<string, Pauses>();
  const found = new Set<HsmGap>();
  for (const [gap, lapses] of groupBy(blind.causedBy('lapse'), (one) => one.gap)) {
    const log = gap && record.logs[logOf(gap.before)];
    if (gap === undefined || log === undefined) continue;
    const pauses = pausesByHsm.get(gap.hsm) ?? (yield* measurePauses(log, gap.hsm));
    pausesByHsm.set(gap.hsm, pauses);
    const rest = new UnreadTimes(lapses).readParts(gap.from, gap.to);
    const hasLogins = rest.some(({ from, to }) => countMissedLogins(from, to, context));
    if (!hasLogins && mayHaveIdled(gap, rest, pauses, context)) found.add(gap);
  }
  return found;
}

/** @param rest the parts of the gap that lie in no lapse */
function mayHaveIdled(
  gap: HsmGap,
  rest: readonly UsecsRange[],
  { count, sum, longest, second }: Pauses,
  { thresholds: { alikeFactor, deliveryDelay, rhythmDays } }: AuditContext,
): boolean {
  // The longest pause may have been an outage, so only one that recurs gets a margin.
  const usual = Math.max(longest, alikeFactor * second);
  // Events that were still on their way at the last reading have expired too.
  const unusual = rest
    .map(({ from, to }) => to - from)
    .filter((one) => one > usual + deliveryDelay);
  if (unusual.length === 0) return true;
  if (sum >= rhythmDays * dayUsecs) return false;
  // A shorter log may not have shown a weekend yet. If it has a pace, the number of missing events decides:
  // is it nearer to that of an HSM which was idle in those parts, or of one which went on working?
  if (sum <= alikeFactor * usual) return true;
  const midwayUsecs = gap.to - gap.from - unusual.reduce((all, one) => all + one) / 2;
  return Number(countMissingEvents([gap])) <= (midwayUsecs * count) / sum;
}

function* measurePauses(log: RecordLog, hsm: string): Steps<Pauses> {
  const { table } = log;
  const pauses = { count: 0, sum: 0, longest: 0, second: 0 };
  const previous = { timeUsecs: NaN, sequence: NaN };
  yield* inBatches(0, table.length, (from, to) => {
    for (let row = from; row < to; row++) {
      if (hsmOfRow(log, row) !== hsm) continue;
      const timeUsecs = table.timeUsecs(row);
      const sequence = Number(table.exactSequence(row));
      const pause = timeUsecs - previous.timeUsecs;
      if (sequence === previous.sequence + 1 && pause >= 0) {
        pauses.count++;
        pauses.sum += pause;
        pauses.second = Math.max(pauses.second, Math.min(pauses.longest, pause));
        pauses.longest = Math.max(pauses.longest, pause);
      }
      previous.timeUsecs = timeUsecs;
      previous.sequence = sequence;
    }
  });
  return pauses;
}

/** How much of an audited period a checkpoint has verified. */
import * as l10n from '@vscode/l10n';
import { formatEventCount, formatInteger } from '../../log/text/quantities';
import { dayUsecs, msToUsecs, type UsecsRange } from '../../log/time/units';
import type { ComparedRange } from './ranges';

/** An audited period, which is infinite where it is unbounded, and the times of the whole log. Unix µs. */
export interface AuditedTimes extends UsecsRange {
  readonly log: { readonly firstUsecs: number; readonly lastUsecs: number };
}

export interface VerifiedShare {
  /** The verdicts on the UTC days that the period touches. */
  readonly ranges: readonly ComparedRange[];
  /** The verified audit events among them. Certificate events are left out, as in an audit's other counts. */
  readonly same: readonly ComparedRange[];
  readonly verified: number;
  /** The audit events that were read, and those that only the checkpoint still knows of. */
  readonly total: number;
  /** Whether the period cuts a day. A checkpoint has only whole days, so the counts then go beyond the period. */
  readonly isCut: boolean;
}

/** A period without a start begins with the log, and not with the checkpoint's expired events. */
export function measureVerifiedShare(
  test: { readonly ranges: readonly ComparedRange[]; readonly madeAtMs: number },
  { from, to, log }: AuditedTimes,
): VerifiedShare {
  const ranges = test.ranges.filter(({ day, verdict }) => {
    const start = from === -Infinity && verdict === 'expired' ? log.firstUsecs : from;
    return touchesDay({ from: start, to }, day);
  });
  const counted = ranges.filter(({ boot }) => boot.kind !== 'certificates');
  const isOlder = msToUsecs(test.madeAtMs) < from;
  const same = isOlder ? [] : counted.filter(({ verdict }) => verdict === 'same');
  const isCut =
    (from > log.firstUsecs && from % dayUsecs !== 0) ||
    (to <= log.lastUsecs && to % dayUsecs !== 0);
  return { ranges, same, verified: sumEvents(same), total: sumEvents(counted), isCut };
}

/** @param day UTC days since 1970 */
export function touchesDay({ from, to }: UsecsRange, day: number): boolean {
  return (day + 1) * dayUsecs > from && day * dayUsecs < to;
}

/** @param counts by UTC days since 1970. Only the days that the period touches are added. */
export function sumDays(
  counts: ReadonlyMap<number, number> | undefined,
  period: UsecsRange,
): number {
  let sum = 0;
  for (const [day, events] of counts ?? []) if (touchesDay(period, day)) sum += events;
  return sum;
}

export function sumEvents(ranges: readonly ComparedRange[]): number {
  return ranges.reduce((sum, { events }) => sum + events, 0);
}

/** `114 of 2,400 events (4%)`, or `all 2,400 events`. The percentage is rounded down, so that a part is never 100%. */
export function formatVerifiedShare({ verified, total, isCut }: VerifiedShare): string {
  const events = formatEventCount(total);
  const whole = isCut ? l10n.t('{0} on the days of this period', events) : events;
  if (verified === total) return total === 1 ? whole : l10n.t('all {0}', whole);
  const percent = Math.floor((100 * verified) / total);
  return percent === 0
    ? l10n.t('{0} of {1} (less than 1%)', formatInteger(verified), whole)
    : l10n.t('{0} of {1} ({2}%)', formatInteger(verified), whole, percent);
}

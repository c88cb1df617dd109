import { byTime, itemTimesUsecs, startUsecsOf } from '../../series';
import type { AuditContext } from '../activity/auditContext';
import { countLoginsBetween } from '../detect/events/refusalWording';
import { Refusal } from '../detect/events/refusals';
import type { DescribedFinding } from './describedFinding';

/** Whether something that lasts may reach into the time that was not read, before and after its known events. */
export interface UnreadEdges {
  readonly mayBeOlder: boolean;
  readonly mayBeLonger: boolean;
}

/**
 * A series begins or ends only where the read time shows a pause that is unlike its own.
 * @param times ascending, Unix µs
 */
export function findSeriesEdges(
  times: Float64Array,
  { facts: { unread }, thresholds }: AuditContext,
): UnreadEdges {
  const [first = NaN, last = NaN] = [times[0], times.at(-1)];
  const { occasionPause, alikeFactor } = thresholds;
  const pause = Math.max(occasionPause, alikeFactor * unread.longestReadPause(times));
  return {
    mayBeOlder: unread.overlaps(first - pause, first),
    mayBeLonger: unread.overlaps(last, last + pause),
  };
}

/** Whether its time comes from outside the log, as that of a call in CloudTrail. Unread events cannot add to it. */
export function isDatedOutsideLog({ plain }: DescribedFinding): boolean {
  return plain.anchor?.isDated === true;
}

/** Only failures and states last. The times of a command, a call and a lapse are known. */
function isLasting(finding: DescribedFinding): boolean {
  const { plain, isState } = finding;
  if (plain.fault === 'expired-unseen' || isDatedOutsideLog(finding)) return false;
  return isState || plain.question === 'failing';
}

export function findIncidentEdges(
  findings: readonly DescribedFinding[],
  context: AuditContext,
): UnreadEdges {
  const lasting = context.facts.unread.isEmpty ? [] : findings.filter(isLasting);
  if (lasting.length === 0) return { mayBeOlder: false, mayBeLonger: false };
  const rows = lasting.flatMap(({ plain }) => [...(plain.evidence ?? []), ...plain.rows]);
  const all = [...findings, ...rows].sort(byTime);
  const edges = findSeriesEdges(Float64Array.from(itemTimesUsecs(all)), context);
  const refusals = all.filter((row) => row instanceof Refusal);
  return followsLogin(refusals, startUsecsOf(all), context)
    ? { ...edges, mayBeOlder: false }
    : edges;
}

/** Whether the read time shows that a user could log in until an incident, and not during its refusals. */
function followsLogin(
  refusals: readonly Refusal[],
  startUsecs: number,
  context: AuditContext,
): boolean {
  const [user = '', ...others] = new Set(refusals.map((one) => one.user));
  const since = context.facts.unread.readSinceUsecs(startUsecs);
  const before = context.history.logins.get(user)?.countBetween(since, startUsecs) ?? 0;
  return others.length === 0 && before > 0 && countLoginsBetween(refusals, context) === 0;
}

/** The harmless explanations for a silence. */
import { median } from '../../../../log/collections/median';
import type { Steps } from '../../../../log/collections/slices';
import { dayUsecs, hourUsecs, weekUsecs, type UsecsRange } from '../../../../log/time/units';
import type { EventRef } from '../../../record/recordLog';
import { Unsuccessful } from '../../../record/tables/eventLists';
import type { Activity, ActivitySubject } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { ActionRow } from '../../activity/tables/actionTable';
import { dayOf, endUsecsOf, isMajority, startUsecsOf } from '../../../series';
import { findHsmSilences } from '../events/silentHsms';
import { findOverdueLimit, measureUsualWork } from './usualWork';

/** How much time on either side of a handover is compared, and how many acts in it count as work. */
const handover = { span: weekUsecs, acts: 3 };
/** Work winds down within this time of a holiday, to less than its usual pace divided by `factor`. */
const holidayEdge = { length: 4 * hourUsecs, factor: 3 };

/** When the account that had the name at a time was deleted, Unix µs; Infinity if it was not. */
export function deletionUsecs(
  { user }: Activity,
  timeUsecs: number,
  { facts }: AuditContext,
): number {
  const deleted = user === undefined ? undefined : facts.userAt(user, timeUsecs)?.ended?.timeUsecs;
  return deleted !== undefined && deleted <= facts.endUsecs ? deleted : Infinity;
}

/** The times in which some HSM logged nothing while the others did. */
export function* findSilentHsmTimes(context: AuditContext): Steps<readonly UsecsRange[]> {
  const silences =
    context.facts.record.hsms.length < 2 ? [] : yield* context.shared(findHsmSilences);
  return silences.map(({ rows }) => ({ from: startUsecsOf(rows), to: endUsecsOf(rows) }));
}

/**
 * Whether a silence is explained by missing or unreadable events, by commands without a known sender, or by the
 * deletion of the account.
 * @param part the part of the silence that was measured
 */
export function isExplained(
  activity: Activity,
  { from, to }: UsecsRange,
  unseen: readonly UsecsRange[],
  context: AuditContext,
  part: UsecsRange = { from, to },
): boolean {
  const { facts } = context;
  const { isUnnamed, knownBy, subject, verb } = activity;
  const lost = [...facts.gapsBetween(part.from, part.to), ...unseen].reduce(
    (most, gap) => Math.max(most, Math.min(part.to, gap.to) - Math.max(part.from, gap.from)),
    0,
  );
  if (isMajority(lost, part.to - part.from)) return true;
  // If the log is blind during the silence, as in a query's result, the work may have gone on unseen. That is no excuse if
  // the log was just as blind when the work began, because it showed the work then.
  const whose = verb === 'login' ? 'any HSM' : facts.record.hsms;
  const isBlind = (time: number): boolean =>
    facts.blind.whyUnproven(time, time, whose) !== undefined;
  if (isBlind((part.from + part.to) / 2) && !isBlind(activity.firstUsecs)) return true;
  // A retired account is deleted some time after its last work, perhaps after one more login.
  const deleted = deletionUsecs(activity, from, context);
  if (deleted > from + dayUsecs && deleted <= to + context.thresholds.occasionPause) return true;
  if (verb === 'backup') return facts.hsmsAt(from + (to - from) / 2).length === 0;
  const isOwn = (event: EventRef): boolean => {
    const time = facts.record.usecsOf(event);
    if (time < from || time > to) return false;
    const { sender, user } = new ActionRow(facts, event, time);
    return context.subjectOf(verb === 'login' ? user : sender) === subject;
  };
  if (facts.events.withCopies(Unsuccessful.unreadable).some(isOwn)) return true;
  // Another user id is another user, but a connection may be anyone's.
  const mayBeSame = (other: Activity): boolean => {
    if (knownBy === 'id') return other.knownBy !== 'id' && other.firstUsecs > from - dayUsecs;
    return isUnnamed
      ? other.firstUsecs > activity.firstUsecs
      : other.isUnnamed && other.knownBy !== 'id';
  };
  // Those that began last are the likeliest successors.
  const successor = context
    .activitiesLike(activity)
    .findLast((one) => mayBeSame(one) && one.countBetween(from, to) > 0);
  return successor !== undefined;
}

/**
 * Whether another account took over as this one stopped. It was idle until shortly before, and has
 * since done all the work that stopped, at a similar rate.
 */
export function isHandover(
  { subject }: Activity,
  { from, to }: UsecsRange,
  context: AuditContext,
): boolean {
  const { occasionPause, alikeFactor } = context.thresholds;
  const span = Math.min(to - from, handover.span);
  const work = context
    .workOf(subject)
    .filter((one) => one.countBetween(from - span, from) >= handover.acts)
    .filter((one) => one.countBetween(from + occasionPause, to - occasionPause) === 0);
  const takesOver = (successor: ActivitySubject, old: Activity): boolean => {
    const taken = context.activitiesOf(successor).find(({ kind }) => kind === old.kind);
    // The two may overlap for a while.
    if (taken?.countBetween(from - span / 2, from - span / 4) !== 0) return false;
    const before = old.countBetween(from - span, from);
    const after = taken.countBetween(from, from + span);
    const isPrompt = taken.countBetween(from - span / 4, from + occasionPause) > 0;
    return isPrompt && alikeFactor * Math.min(before, after) >= Math.max(before, after);
  };
  const others = span > dayUsecs && work[0] ? context.activitiesLike(work[0]) : [];
  return others.some((other) => work.every((one) => takesOver(other.subject, one)));
}

/**
 * Whether a silence may be a holiday. Work does not stop or resume at full pace around a holiday, and
 * the other accounts that rest on weekends are away too.
 */
export function mayBeHoliday(
  activity: Activity,
  { from, to }: UsecsRange,
  context: AuditContext,
): boolean {
  const { thresholds } = context;
  const { stopCount, stopMargin, stopLength } = thresholds;
  const { length: reach, factor } = holidayEdge;
  const { times } = activity;
  const least = stopCount / stopMargin;
  const comparison = {
    grain: stopLength / stopCount,
    least: 1,
    needed: 1,
    isEarly: true,
    excluded: [],
  };
  const usualIn = (start: number): number =>
    measureUsualWork(times, { from: start, to: start + reach }, comparison, thresholds)?.count ?? 0;
  const isAtPace = (start: number): boolean =>
    factor * activity.countBetween(start, start + reach) >= usualIn(start);
  const before = from + 1 - reach;
  const after = to;
  if (to - from < reach || !hasRestDay(activity, context)) return false;
  const isEdge = (inside: number, outside: number): boolean =>
    usualIn(inside) >= stopCount / 2 && isAtPace(outside);
  if (isEdge(from + 1, before) || isEdge(to - reach, after)) return false;
  const weeks = Math.ceil((to - from) / weekUsecs) * weekUsecs;
  const away = new Set<ActivitySubject>();
  const atWork = new Set<ActivitySubject>();
  for (const other of context.routines.filter((one) => one.subject !== activity.subject)) {
    const [usual = 0, now = 0, later = 0] = [-weeks, 0, weeks].map((shift) =>
      other.countBetween(from + shift, to + shift),
    );
    if (Math.max(usual, later) < least) continue;
    if (thresholds.alikeFactor * now < Math.max(usual, later)) away.add(other.subject);
    // A scheduled job may run on holidays too, so it proves nothing.
    else if (hasRestDay(other, context) && findOverdueLimit(other, thresholds) === Infinity)
      atWork.add(other.subject);
  }
  return (
    away.size >= atWork.size &&
    (away.size > 0 || findOverdueLimit(activity, thresholds) === Infinity)
  );
}

/**
 * Whether a pause in a schedule's first week comes again a week later, as a weekend does.
 * @param slack how early or late a run may be, in µs
 */
export function isFirstRest(activity: Activity, { from, to }: UsecsRange, slack: number): boolean {
  const isComparable =
    from - weekUsecs < activity.firstUsecs &&
    to - from < weekUsecs &&
    to + weekUsecs <= activity.lastUsecs;
  return (
    isComparable && activity.countBetween(from + weekUsecs + slack, to + weekUsecs - slack) === 0
  );
}

/** Whether some day of the week usually has far less than the others. */
function hasRestDay(activity: Activity, { thresholds }: AuditContext): boolean {
  const counts = Array.from({ length: 7 }, () => 0);
  for (const one of activity.perDay)
    counts[dayOf(one.dayStartUsecs) % 7] = (counts[dayOf(one.dayStartUsecs) % 7] ?? 0) + one.count;
  return thresholds.alikeFactor * Math.min(...counts) < median(counts);
}

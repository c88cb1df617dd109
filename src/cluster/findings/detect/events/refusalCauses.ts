/** What explains refused logins, other than someone guessing. */
import { lastNotAbove } from '../../../../log/collections/binarySearch';
import { dayUsecs, weekUsecs } from '../../../../log/time/units';
import type { Change } from '../../../record/tables/presence';
import type { AuditContext } from '../../activity/auditContext';
import type { RuleId } from '../../rules/rule';
import { endOf, startOf } from '../../../series';
import type { FindingAlias, Finding } from '../finding';
import type { Refusal, RefusalSeries } from './refusals';

/** The last change of a user's password before a series, unless its responses show another cause. */
export function findPasswordChange(
  { user, time, rows }: RefusalSeries,
  { facts }: AuditContext,
): Change | undefined {
  if (!rows.some((one) => one.mayBeGuess)) return undefined;
  const { passwords = [], activated } = facts.userAt(user, time) ?? {};
  const change = passwords[lastNotAbove(passwords.length, (at) => passwords[at]?.time ?? 0, time)];
  // No client has a password from before the cluster's activation.
  return change === activated ? undefined : change;
}

/** Lists aliases for old reviews: up to version 0.3.0, a finding began with the first failed login of any cause. */
export function listFormerAliases(
  own: FindingAlias,
  { user, time }: RefusalSeries,
  context: AuditContext,
): FindingAlias[] {
  const all = context.facts.refusedLogins.secondLogins.get(user) ?? [];
  const run =
    context.splitOccasions([...all.filter((one) => one.time < time), { time }]).at(-1) ?? [];
  return [startOf(run), time].flatMap((at) => (at < own.time ? { ...own, time: at } : []));
}

/**
 * Ties refusals to the deletion or the new password that explains them. Admins who are refused one
 * after another have one cause too.
 */
export function linkRefusals(
  rule: RuleId,
  refusals: readonly Refusal[],
  { facts }: AuditContext,
  change?: Change,
): Pick<Finding, 'cause' | 'causedBy' | 'mergeKey'> {
  const [first] = refusals;
  if (first === undefined || rule === 'password-spray') return {};
  const isAdmin = isAdminRefusal(refusals);
  // Do not blame the change of an admin's password: the admin may first log in weeks later.
  const reason = facts.deletionOf(first.user, first.time) ?? (isAdmin ? undefined : change);
  return {
    cause: isAdmin ? { key: 'refused admins', until: endOf(refusals) } : undefined,
    ...(rule === 'refused-logins' && {
      causedBy: reason?.event,
      mergeKey: isAdmin && !reason ? 'refused admins' : `refusals ${first.user}`,
    }),
  };
}

/**
 * Whether refusals kept an account from its work, so that the next login is a repair, not a lucky guess.
 * Either the user had been deleted, or an application did nothing for a long time in which it usually works.
 */
export function isOutage(
  { user, time, last, rows }: RefusalSeries,
  context: AuditContext,
): boolean {
  const { stopLength, refusalsWithoutLogin: least } = context.thresholds;
  if (context.facts.deletionOf(user, time) !== undefined) return true;
  if (last - time < stopLength || rows.length < least || isAdminRefusal(rows)) return false;
  const work = context.workOf(context.subjectOf(user));
  const countAt = (from: number, shift: number): number =>
    work.reduce((sum, one) => sum + one.countBetween(from - shift, last - shift), 0);
  const logins = context.history.logins.get(user);
  const isLoggedIn = (at: number): boolean =>
    logins !== undefined &&
    logins.first < at &&
    (logins.loginOf(logins.indexAt(at) - 1).until ?? Infinity) > at;
  // Connections that were open may finish their work.
  const middle = (time + last) / 2;
  if (countAt(middle, 0) > 0) return false;
  // A server that stays logged in may leave no other trace of its work.
  const wasAtWork = (shift: number): boolean =>
    countAt(time, shift) >= least || (isLoggedIn(middle - shift) && !isLoggedIn(middle));
  return (time - dayUsecs < context.facts.first ? [last - time] : [dayUsecs, weekUsecs]).some(
    wasAtWork,
  );
}

function isAdminRefusal([first]: readonly Refusal[]): boolean {
  return first?.value('role') === 'crypto officer';
}

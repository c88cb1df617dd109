/** What explains refused logins, other than someone guessing. */
import { lastNotAbove } from '../../../../log/collections/binarySearch';
import { dayUsecs, weekUsecs } from '../../../../log/time/units';
import type { Change } from '../../../record/tables/presence';
import type { AuditContext } from '../../activity/auditContext';
import type { RuleId } from '../../rules/rule';
import { endUsecsOf, startUsecsOf } from '../../../series';
import type { FindingAlias, Finding } from '../finding';
import type { Refusal, RefusalSeries } from './refusals';

/** The last change of a user's password before a series, unless its responses show another cause. */
export function findPasswordChange(
  { user, timeUsecs, rows }: RefusalSeries,
  { facts }: AuditContext,
): Change | undefined {
  if (!rows.some((one) => one.mayBeGuess)) return undefined;
  const { passwords = [], activated } = facts.userAt(user, timeUsecs) ?? {};
  const change =
    passwords[lastNotAbove(passwords.length, (at) => passwords[at]?.timeUsecs ?? 0, timeUsecs)];
  // No client has a password from before the cluster's activation.
  return change === activated ? undefined : change;
}

/** Lists aliases for old reviews: up to version 0.3.0, a finding began with the first failed login of any cause. */
export function listFormerAliases(
  own: FindingAlias,
  { user, timeUsecs }: RefusalSeries,
  context: AuditContext,
): FindingAlias[] {
  const all = context.facts.refusedLogins.secondLogins.get(user) ?? [];
  const run =
    context
      .splitOccasions([...all.filter((one) => one.timeUsecs < timeUsecs), { timeUsecs }])
      .at(-1) ?? [];
  return [startUsecsOf(run), timeUsecs].flatMap((at) =>
    at < own.timeUsecs ? { ...own, timeUsecs: at } : [],
  );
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
  const reason = facts.deletionOf(first.user, first.timeUsecs) ?? (isAdmin ? undefined : change);
  return {
    cause: isAdmin ? { key: 'refused admins', untilUsecs: endUsecsOf(refusals) } : undefined,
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
  { user, timeUsecs, lastUsecs, rows }: RefusalSeries,
  context: AuditContext,
): boolean {
  const { stopLength, refusalsWithoutLogin: least } = context.thresholds;
  if (context.facts.deletionOf(user, timeUsecs) !== undefined) return true;
  if (lastUsecs - timeUsecs < stopLength || rows.length < least || isAdminRefusal(rows))
    return false;
  const work = context.workOf(context.subjectOf(user));
  const countAt = (from: number, shift: number): number =>
    work.reduce((sum, one) => sum + one.countBetween(from - shift, lastUsecs - shift), 0);
  const logins = context.history.logins.get(user);
  const isLoggedIn = (at: number): boolean =>
    logins !== undefined &&
    logins.firstUsecs < at &&
    (logins.loginOf(logins.indexAt(at) - 1).untilUsecs ?? Infinity) > at;
  // Connections that were open may finish their work.
  const middle = (timeUsecs + lastUsecs) / 2;
  if (countAt(middle, 0) > 0) return false;
  // A server that stays logged in may leave no other trace of its work.
  const wasAtWork = (shift: number): boolean =>
    countAt(timeUsecs, shift) >= least || (isLoggedIn(middle - shift) && !isLoggedIn(middle));
  return (
    timeUsecs - dayUsecs < context.facts.firstUsecs
      ? [lastUsecs - timeUsecs]
      : [dayUsecs, weekUsecs]
  ).some(wasAtWork);
}

function isAdminRefusal([first]: readonly Refusal[]): boolean {
  return first?.value('role') === 'crypto officer';
}

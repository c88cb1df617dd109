/** Finds logins at a time of day that no earlier day shares. */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/collections/slices';
import { formatUtc } from '../../../../log/time/moments';
import { dayUsecs, hourUsecs, weekUsecs } from '../../../../log/time/units';
import { formatUsers } from '../../activity/actionWording';
import { Activity, type ActRange } from '../../activity/activity';
import { formatSubject } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import type { LoginRow } from '../../activity/tables/loginTable';
import { describeClause, toStep, type Wording } from '../../activity/wording';
import { formatLength } from '../../../phrases';
import type { Thresholds } from '../../rules/rule';
import { dayOf, distinct, eachInSteps, firstOfEach, startUsecsOf } from '../../../series';
import type { Detector } from '../detector';
import type { Reasons } from '../finding';

/** Logins in at most this many hours of the day follow a schedule. */
const scheduledHours = 3;

/** The UTC hour of the day. */
function hourOf(time: number): number {
  return Math.floor((time - dayOf(time) * dayUsecs) / hourUsecs);
}

/** Whether two hours of the day are at most `reach` µs apart. */
function areNear(one: number, other: number, reach: number): boolean {
  const distance = Math.abs(one - other);
  return Math.min(distance, 24 - distance) <= Math.ceil(reach / hourUsecs);
}

/** Whether a time is on a weekend in every time zone: from Saturday 08:00 to Sunday 16:00 UTC. */
function isWeekend(time: number): boolean {
  // 3 January 1970 was a Saturday.
  const sinceSaturday = (time - 2 * dayUsecs) % weekUsecs;
  return sinceSaturday >= 8 * hourUsecs && sinceSaturday < 40 * hourUsecs;
}

/** The hours of the day at which an account has logged in. */
export class UsualHours {
  days = 0;
  private count = 0;
  private today = NaN;
  private hasWeekend = false;
  private readonly hours = new Set<number>();

  constructor(private readonly thresholds: Thresholds) {}

  /** @param timeUsecs not before any that was added */
  add(timeUsecs: number): void {
    if (dayOf(timeUsecs) !== this.today)
      [this.days, this.today] = [this.days + 1, dayOf(timeUsecs)];
    this.count++;
    this.hasWeekend ||= isWeekend(timeUsecs);
    this.hours.add(hourOf(timeUsecs));
  }

  /** @param timeUsecs not before any that was added */
  daysBefore(timeUsecs: number): number {
    return dayOf(timeUsecs) === this.today ? this.days - 1 : this.days;
  }

  /** Whether a time is far from all those hours, and they show a pattern. */
  isUnusual(timeUsecs: number): boolean {
    const own = hourOf(timeUsecs);
    if (this.hours.has(own)) return false;
    const isNear = (other: number): boolean => areNear(own, other, this.thresholds.unusualHours);
    return this.hasPattern && ![...this.hours].some(isNear);
  }

  /** A few logins at any time show no pattern. Many logins do, and so do office days or a schedule. */
  private get hasPattern(): boolean {
    const { hourDays, hourCount } = this.thresholds;
    return (
      this.days >= 2 * hourDays ||
      this.count >= hourCount ||
      !this.hasWeekend ||
      this.hours.size <= scheduledHours
    );
  }
}

/** Finds the runs of logins at unusual hours. An hour stays unusual until it has recurred enough to be a habit. */
function* findUnusualOccasions(
  logins: Activity,
  context: AuditContext,
): Steps<readonly (ActRange & { readonly days: number })[]> {
  const { occasionPause, hourDays, habitOccasions } = context.thresholds;
  const { times } = logins;
  const usual = new UsualHours(context.thresholds);
  const found: { from: number; to: number; days: number }[] = [];
  /** How many unusual occasions each hour of the day has had. */
  const counts = new Uint32Array(24);
  const visit = (at: number): void => {
    const time = times[at] ?? 0;
    // People set up a cluster by hand, at hours that say nothing about its later work.
    if (context.isInSetUp(time)) return;
    const isUnusual = usual.days >= hourDays && usual.isUnusual(time);
    if (isUnusual && isReconnection(logins, at, context)) return;
    const open = found.at(-1);
    const count = counts[hourOf(time)] ?? 0;
    if (isUnusual && open?.to === at && time - (times[at - 1] ?? 0) <= occasionPause) open.to++;
    else if (!isUnusual || count > habitOccasions) usual.add(time);
    else {
      found.push({ from: at, to: at + 1, days: usual.daysBefore(time) });
      counts[hourOf(time)] = count + 1;
    }
  };
  yield* eachInSteps(times.length, visit, 32_768);
  return found;
}

/** Whether a login is that of a running client on an HSM that has just joined or restarted. */
export function isReconnection(logins: Activity, index: number, { facts }: AuditContext): boolean {
  const time = logins.times[index] ?? 0;
  if (!facts.isJoinTime(time)) return false;
  return index === 0
    ? !facts.record.isFromStart
    : (logins.loginOf(index - 1).leftUsecs ?? Infinity) > time;
}

export function isAdmin(logins: Activity): boolean {
  return [0, logins.count - 1].some(
    (at) => logins.loginRowAt(at)?.value('role') === 'crypto officer',
  );
}

/** The logins of each subject except the appliance user, which AWS uses at any hour. */
export function listClientLogins({ activities }: AuditContext): readonly Activity[] {
  return activities.filter(
    (one) => one.verb === 'login' && one.loginOf(0).userType !== 'CN_APPLIANCE_USER',
  );
}

/** The logins of all admins, who log in too seldom to have hours of their own. */
export function* mergeAdminLogins({ activities }: AuditContext): Steps<Activity | undefined> {
  const [first, ...rest] = activities.filter((one) => one.verb === 'login' && isAdmin(one));
  return first && (yield* Activity.merge([first, ...rest], undefined));
}

export const unusualHours: Detector<LoginRow> = {
  rules: ['unusual-login'],
  needs: ['whole log', ({ hourDays }) => hourDays * dayUsecs],
  isCircumstantial: true,
  *find(context) {
    const users = listClientLogins(context).filter((one) => !isAdmin(one));
    for (const activity of distinct([...users, yield* context.shared(mergeAdminLogins)])) {
      for (const { from, to, days } of yield* findUnusualOccasions(activity, context)) {
        const rows = distinct(
          Array.from({ length: to - from }, (_, at) => activity.loginRowAt(from + at)),
        );
        const measure = { unit: 'logins', measured: to - from, usual: 0, days } as const;
        yield {
          rule: 'unusual-login',
          question: 'off-hours',
          activity,
          repeatKey: activity,
          rows,
          measure,
          describe: describeLogins,
          why: (own) => formatUsualHours(activity, startUsecsOf(own), days, context),
        };
      }
    }
  },
};

function formatUsualHours(
  logins: Activity,
  time: number,
  days: number,
  { thresholds }: AuditContext,
): Reasons {
  const { unusualHours: reach } = thresholds;
  const before = logins.times.subarray(0, logins.indexAt(dayOf(time) * dayUsecs));
  return [
    l10n.t(
      'On {0} earlier days, {1} never logged in within {2} of {3} UTC.',
      days,
      logins.subject === undefined ? l10n.t('the admins') : formatSubject(logins),
      formatLength(Math.ceil(reach / hourUsecs) * hourUsecs),
      formatUtc(time).slice(11, 16),
    ),
    before.some((one) => areNear(hourOf(one), hourOf(time), reach)) &&
      l10n.t('That leaves out logins that were unusual too, or part of the cluster’s set-up.'),
  ];
}

function describeLogins(rows: readonly LoginRow[]): Wording {
  const wordingOf = (own: readonly LoginRow[]): Wording =>
    describeClause(
      formatUsers(distinct(own.map(({ user }) => user)), false),
      l10n.t('logged in at an unusual hour'),
    );
  const firsts = firstOfEach(rows, ({ user }) => user);
  if (firsts.length === 1) return wordingOf(rows);
  const steps = firsts.map((one) => ({ ...toStep(one), sentence: wordingOf([one]).sentence }));
  return { ...wordingOf(rows), steps };
}

/** Does it happen at a time of day, or on a weekend, that no earlier day shares? */
import * as l10n from '@vscode/l10n';
import { inBatches } from '../../../../log/batches';
import type { Steps } from '../../../../log/slices';
import { formatUtc } from '../../../../log/time/moments';
import { formatUsers } from '../../activity/actionWords';
import { Activity, type Range } from '../../activity/activity';
import { describeActs, formatActivity, formatSubject } from '../../activity/activityWords';
import type { AuditContext } from '../../activity/auditContext';
import { ruleOf } from '../../activity/stakes';
import type { ActionRow } from '../../activity/tables/actionTable';
import type { FactRow } from '../../activity/tables/factRow';
import type { LoginRow } from '../../activity/tables/loginTable';
import { describeClause, type IncidentStep, type Wording } from '../../activity/wording';
import { formatLength } from '../../phrases';
import { day, dayOf, distinct, firstOfEach, hour, startOf } from '../../series';
import type { Detection, Detector } from '../detector';

interface OddHour<Row extends FactRow> extends Detection<Row> {
  readonly activity: Activity;
  readonly isWeekend: boolean;
}

const hoursAWeek = 168;
/** 1 January 1970 was a Thursday. */
const firstSaturday = 2 * day;

/** The UTC hour of the week, from Saturday on. */
function hourOf(time: number): number {
  return ((Math.floor((time - firstSaturday) / hour) % hoursAWeek) + hoursAWeek) % hoursAWeek;
}

/** The hours at which something has happened, and those near them. */
export class UsualHours {
  days = 0;
  private count = 0;
  private today = NaN;
  private readonly seen = new Uint8Array(hoursAWeek);
  private readonly ofDay = new Uint8Array(24);
  private readonly ofWeek = new Uint8Array(hoursAWeek);

  constructor(private readonly thresholds: AuditContext['thresholds']) {}

  add(time: number): void {
    if (dayOf(time) !== this.today) [this.days, this.today] = [this.days + 1, dayOf(time)];
    this.count++;
    const own = hourOf(time);
    if (this.seen[own] === 1) return;
    this.seen[own] = 1;
    mark(this.ofDay, own, this.thresholds.unusualHours);
    mark(this.ofWeek, own, this.thresholds.weekendHours);
  }

  isOddHour(time: number): boolean {
    return this.ofDay[hourOf(time) % 24] === 0;
  }

  /** A little work at any time says nothing, but many acts do, and so do office days and a schedule. */
  get isTelling(): boolean {
    const { hourDays, hourCount, routineDays, alikeFactor } = this.thresholds;
    const hours = new Set(
      [...this.seen.keys()].filter((own) => this.seen[own] === 1).map((own) => own % 24),
    );
    return (
      this.days >= alikeFactor * hourDays ||
      this.count >= hourCount ||
      !this.hasWeekend ||
      hours.size <= routineDays
    );
  }

  /** Whether it has happened at a time that is a weekend in every time zone. */
  private get hasWeekend(): boolean {
    return this.seen.subarray(8, 40).includes(1);
  }

  /** Someone who logs in now and then may do so on a weekend, so it takes many acts. */
  isOddWeekend(time: number): boolean {
    const own = hourOf(time);
    return own < 48 && this.ofWeek[own] === 0 && this.count >= this.thresholds.hourCount;
  }
}

function mark(hours: Uint8Array, own: number, length: number): void {
  const reach = Math.min(Math.ceil(length / hour), hoursAWeek);
  for (let near = own - reach; near <= own + reach; near++)
    hours[(near + hoursAWeek) % hours.length] = 1;
}

/** An unusual time stays unusual until it has come back often enough to be a habit. */
function* oddOccasions(
  activity: Activity,
  context: AuditContext,
): Steps<
  readonly (Range &
    Pick<OddHour<FactRow>, 'activity' | 'question' | 'isWeekend' | 'measure' | 'repeatKey'>)[]
> {
  const { occasionPause, hourDays, weekendDays, habitOccasions } = context.thresholds;
  const { times } = activity;
  const usual = new UsualHours(context.thresholds);
  // Work on persistent keys is too rare a part of an account's week to speak for it.
  const hasWeekends = activity.object !== 'persistent keys';
  const odd: { from: number; to: number; isWeekend: boolean; days: number }[] = [];
  /** How many unusual occasions each hour of the day has had. */
  const counts = new Uint32Array(24);
  yield* inBatches(
    0,
    times.length,
    (from, to) => {
      for (let at = from; at < to; at++) {
        const time = times[at] ?? 0;
        // People set up a cluster by hand, at hours that say nothing about its later work.
        if (context.isSetUp(time)) continue;
        const isOddHour = usual.days >= hourDays && usual.isOddHour(time) && usual.isTelling;
        const isOdd =
          isOddHour || (usual.days >= weekendDays && hasWeekends && usual.isOddWeekend(time));
        if (isOdd && isReconnection(activity, at, context)) continue;
        const open = odd.at(-1);
        if (isOdd && open?.to === at && time - (times[at - 1] ?? 0) <= occasionPause) open.to++;
        else if (isOdd && (counts[hourOf(time) % 24] ?? 0) <= habitOccasions) {
          odd.push({ from: at, to: at + 1, isWeekend: !isOddHour, days: usual.days });
          counts[hourOf(time) % 24] = (counts[hourOf(time) % 24] ?? 0) + 1;
        } else usual.add(time);
      }
    },
    32_768,
  );
  const unit = activity.verb === 'login' ? 'logins' : 'commands';
  return odd.map(({ from, to, isWeekend, days }) => ({
    ...{ from, to, isWeekend, activity, question: 'off-hours', repeatKey: activity },
    measure: { unit, measured: to - from, usual: 0, days },
  }));
}

/** Whether a login is that of a running client on an HSM that has just joined or restarted. */
export function isReconnection(
  activity: Activity,
  index: number,
  { facts, thresholds }: AuditContext,
): boolean {
  const time = activity.times[index] ?? 0;
  if (activity.verb !== 'login' || !facts.isJoinTime(time, thresholds.graceTime)) return false;
  return index === 0
    ? !facts.record.isFromStart
    : (activity.loginOf(index - 1).left ?? Infinity) > time;
}

function formatOddness(
  { activity, rows, isWeekend, measure }: OddHour<FactRow>,
  { thresholds }: AuditContext,
): string {
  const who =
    activity.verb === 'login' && activity.subject === undefined
      ? l10n.t('the admins')
      : formatSubject(activity);
  const [days, did] = [measure?.days ?? 0, formatActivity(activity, 'past')];
  if (isWeekend)
    return l10n.t('On {0} earlier days, {1} never {2} at this time of the week.', days, who, did);
  const reach = formatLength(Math.ceil(thresholds.unusualHours / hour) * hour);
  const time = formatUtc(startOf(rows)).slice(11, 16);
  return l10n.t(
    'On {0} earlier days, {1} never {2} within {3} of {4} UTC.',
    days,
    who,
    did,
    reach,
    time,
  );
}

export function isAdmin(logins: Activity): boolean {
  return (
    logins.loginAt(0)?.value('role') === 'crypto officer' ||
    logins.loginAt(logins.tally.count - 1)?.value('role') === 'crypto officer'
  );
}

/** The logins of each subject but the appliance user, which comes whenever AWS has work to do. */
export function loginsOfClients({ activities }: AuditContext): readonly Activity[] {
  return activities.filter(
    (one) => one.verb === 'login' && one.loginOf(0).userType !== 'CN_APPLIANCE_USER',
  );
}

/** The logins of all admins, who log in too seldom to have hours of their own. */
export function* adminLogins({ activities }: AuditContext): Steps<Activity | undefined> {
  const [first, ...rest] = activities.filter((one) => one.verb === 'login' && isAdmin(one));
  return first && (yield* Activity.merged(first, rest, undefined));
}

export const oddLogins: Detector<OddHour<LoginRow>> = {
  rules: ['unusual-login'],
  needs: ['whole log', ({ hourDays }) => hourDays * day],
  isCircumstantial: true,
  *find(context) {
    const users = loginsOfClients(context).filter((one) => !isAdmin(one));
    for (const logins of distinct([...users, yield* context.shared(adminLogins)])) {
      for (const { from, to, ...odd } of yield* oddOccasions(logins, context)) {
        const rows = distinct(
          Array.from({ length: to - from }, (_, at) => logins.loginAt(from + at)),
        );
        yield { ...odd, rule: 'unusual-login', rows };
      }
    }
  },
  describe({ isWeekend }, rows) {
    const describe = (own: readonly LoginRow[]): Wording => {
      const who = formatUsers(distinct(own.map(({ user }) => user)), false);
      return describeClause(
        who,
        isWeekend ? l10n.t('logged in on a weekend') : l10n.t('logged in at an unusual hour'),
      );
    };
    const firsts = firstOfEach(rows, ({ user }) => user);
    if (firsts.length === 1) return describe(rows);
    const steps = firsts.map((one): IncidentStep => {
      const { time, events, event, sure } = one;
      return { time, events, event, sure, sentence: describe([one]).sentence };
    });
    return { ...describe(rows), steps };
  },
  why: formatOddness,
};

function commandsAtOddHours(
  isAsked: (activity: Activity) => boolean,
): Omit<Detector<OddHour<ActionRow>>, 'rules' | 'needs'> {
  return {
    isCircumstantial: true,
    *find(context) {
      for (const activity of context.activities) {
        if (!isAsked(activity) || !context.isRoutine(activity)) continue;
        const rule = ruleOf(activity) ?? 'unusual-command';
        for (const { from, to, ...odd } of yield* oddOccasions(activity, context)) {
          const isFew = rule === 'unusual-command' && to - from < context.thresholds.burstKeys;
          yield {
            ...odd,
            rule,
            rows: activity.rows({ from, to }),
            lowered: ['only-the-hour', isFew && 'few'],
          };
        }
      }
    },
    describe: ({ activity }, rows) => describeActs(activity, rows),
    why: formatOddness,
  };
}

/** Routine work on persistent keys. Without a routine, each occasion is a finding anyway. */
export const oddKeyWork: Detector<OddHour<ActionRow>> = {
  rules: ['key-exported', 'key-deleted', 'key-imported', 'key-shared', 'key-modified'],
  needs: ['whole log'],
  ...commandsAtOddHours(({ object, verb }) => object === 'persistent keys' && verb !== 'create'),
};

export const oddCommands: Detector<OddHour<ActionRow>> = {
  rules: ['unusual-command'],
  needs: ['whole log', ({ hourDays }) => hourDays * day],
  ...commandsAtOddHours(
    ({ object, verb, subject }) =>
      subject !== undefined && (object === 'session keys' || verb === 'run'),
  ),
};

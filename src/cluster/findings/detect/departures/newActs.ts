/** Is it new for its subject, or too rare to be routine? */
import * as l10n from '@vscode/l10n';
import { median } from '../../../../log/ordering/median';
import { atOnce, type Steps } from '../../../../log/slices';
import { formatInteger } from '../../../../log/text/quantities';
import { verbOf } from '../../../record/commands';
import { describeActions, sendersOf } from '../../activity/actionWords';
import type { Activity, Range } from '../../activity/activity';
import { describeActs, formatActivity, formatSubject } from '../../activity/activityWords';
import type { AuditContext } from '../../activity/auditContext';
import { formatUsualRate } from '../../activity/rates';
import { isOnOwnNewKeys, keyRules, ruleOf } from '../../activity/stakes';
import type { ActionRow } from '../../activity/tables/actionTable';
import { describeClause } from '../../activity/wording';
import { formatTimes } from '../../phrases';
import { day, daysOf, eachInSteps, endOf, groupedBy, isMost, once, startOf } from '../../series';
import type { Detection, Detector } from '../detector';
import { isAlwaysTold } from '../events/changesOfControl';
import { isStrange } from '../events/strangeCommands';
import { describeFailures, failureGuidance } from './failing';
import { formatRarity } from './rarity';

interface NewAct extends Detection<ActionRow> {
  readonly activity: Activity;
  /** For a routine of exports: whether it keeps reaching for further keys. */
  readonly isDraining?: boolean;
}

const rules = [...Object.values(keyRules), 'user-changed'] as const;

/** The work on persistent keys and users, which needs no past to be a finding. */
function* workOf(context: AuditContext): Generator<Pick<NewAct, 'rule' | 'activity' | 'question'>> {
  for (const activity of context.activities) {
    const rule = ruleOf(activity);
    if (rule !== undefined && !isAlwaysTold(activity, context))
      yield { rule, activity, question: 'new' };
  }
}

function measured(
  activity: Activity,
  range: Range,
  context: AuditContext,
): Pick<NewAct, 'rows' | 'measure'> {
  const rows = activity.rows(range);
  const days = context.pastOf(activity.subject, startOf(rows));
  return { rows, measure: { unit: 'commands', measured: rows.length, usual: 0, days } };
}

/** The first time that a subject does such work. What follows never lowers it, except early in the log. */
export const firstOccasions: Detector<NewAct> = {
  rules,
  needs: ['whole log'],
  *find(context) {
    const { occasionPause } = context.thresholds;
    for (const work of workOf(context)) {
      const { activity } = work;
      const { verb, tally } = activity;
      const isRoutine = context.isRoutine(activity);
      const [first] = activity.runs(occasionPause, undefined, isRoutine ? day : Infinity);
      if (first === undefined) continue;
      const found = { ...work, ...measured(activity, first, context) };
      if (!isRoutine) {
        yield found;
        continue;
      }
      const isDraining = verb === 'export' && (yield* drains(activity, context));
      const isEarly = context.isEarly(tally.first);
      const isOld = isEarly && !isDraining;
      const later = (): readonly ActionRow[] => {
        const usual = context.usualOf(activity);
        const from = usual.tally.indexAt(endOf(found.rows) + 1);
        return usual.rows({ from, to: usual.tally.count });
      };
      yield {
        ...found,
        isDraining,
        occasions: () => [...context.usualOf(activity).runs(occasionPause, undefined, day)].length,
        laterRows: isOld || verb === 'create' ? undefined : once(later),
        lowered: [isEarly && (isOld ? 'from-the-start' : 'early')],
      };
    }
  },
  describe({ occasions, rows: own }, rows) {
    const told = describeActions(rows);
    const since = (occasions?.() ?? 0) - 1;
    if (since < 1 || startOf(rows) > endOf(own)) return told;
    const routine = l10n.t(
      'It has become routine, and has happened {0} since.',
      formatTimes(since),
    );
    return { ...told, sentence: `${told.sentence} ${routine}` };
  },
  why({ activity, occasions, isDraining, rows }, context) {
    if (occasions === undefined) return formatRarity(activity, rows.length, context);
    const why = l10n.t(
      'A routine begins here: {0} {1}, {2}.',
      formatSubject(activity),
      formatActivity(activity),
      formatUsualRate(activity, context),
    );
    if (isDraining !== true) return why;
    const { size } = new Set(atOnce(context.usualOf(activity).keys()));
    return `${why} ${l10n.t('So far it has exported {0} different keys.', formatInteger(size))}`;
  },
};

/** Whether most acts of an activity, its bursts aside, reach a further key that it has not just made. */
function* drains(activity: Activity, context: AuditContext): Steps<boolean> {
  const { occasionPause, burstKeys, burstFactor } = context.thresholds;
  const keys = yield* activity.keys();
  const runs = [...activity.runs(occasionPause)];
  const limit = Math.max(burstKeys, burstFactor * median(runs.map(({ from, to }) => to - from)));
  const seen = new Set<number>();
  let [older, count] = [0, 0];
  for (const { from, to } of runs.filter((run, at) => at === 0 || run.to - run.from < limit)) {
    const visit = (at: number): void => {
      const isNew = seen.size < seen.add(keys[from + at] ?? 0).size;
      if (isNew && !isOnOwnNewKeys([activity.rowAt(from + at)], context)) older++;
    };
    yield* eachInSteps(to - from, visit, 512);
    count += to - from;
  }
  return isMost(older, count);
}

/** The further occasions of such work, as long as it is not routine. */
export const laterOccasions: Detector<NewAct> = {
  rules,
  needs: ['whole log'],
  *find(context) {
    const { occasionPause, routineSpan, toldOccasions, burstKeys } = context.thresholds;
    for (const work of workOf(context)) {
      const { activity } = work;
      const { verb, times } = activity;
      if (context.isRoutine(activity)) continue;
      for (const run of activity.runs(routineSpan)) {
        const occasions = [...activity.runs(occasionPause, run)];
        const rest = occasions.splice(toldOccasions);
        if (rest[0] !== undefined) occasions.push({ from: rest[0].from, to: run.to });
        for (const [at, range] of occasions.entries()) {
          if (range.from === 0) continue;
          const found = { ...work, ...measured(activity, range, context) };
          const before = occasions[at - 1];
          // A migration goes on for days, and is news once.
          const isSequel =
            before !== undefined &&
            !context.isSetUp(times[before.to - 1] ?? 0) &&
            (verb === 'delete'
              ? isOnOwnNewKeys(found.rows, context)
              : verb === 'import' || (verb !== 'export' && before.to - before.from >= burstKeys));
          yield { ...found, lowered: [isSequel && 'repeat'] };
        }
      }
    }
  },
  describe: (_, rows) => describeActions(rows),
  why: ({ activity, rows }, context) => formatRarity(activity, rows.length, context),
};

/** Any other command, or a refused attempt, that a subject with a steady past never sent before. */
export const newCommands: Detector<NewAct> = {
  rules: ['unusual-command'],
  needs: ['whole log', ({ pastDays }) => pastDays * day],
  isCircumstantial: true,
  *find(context) {
    const { occasionPause, pastDays, failedCommands } = context.thresholds;
    const unknown = new Map(
      context.activitiesOf(undefined).map((one) => [one.kind, one.tally.first]),
    );
    for (const activity of context.activities) {
      const { subject, verb, object, tally, times } = activity;
      if (subject === undefined || (unknown.get(activity.kind) ?? Infinity) < tally.first) continue;
      if (verb === 'copy') yield keptKeys(activity, context);
      const [first] = activity.runs(occasionPause, undefined, day);
      if (
        first === undefined ||
        context.pastOf(subject, tally.first - occasionPause, pastDays) < pastDays
      )
        continue;
      const isAsked =
        verb === 'fail'
          ? first.to < failedCommands && isRefusedControl(activity.rowAt(0))
          : (verb === 'run' && !isStrange(activity)) ||
            (object === 'session keys' && (verb === 'export' || verb === 'import'));
      if (!isAsked || (context.isEarly(tally.first) && context.isRegular(times))) continue;
      const alsoExcusedBy = verb === 'fail' ? 'failed-commands' : 'session-keys';
      // People try things on their own keys.
      const isFew = verb === 'fail' && first.to === 1 && activity.rowAt(0).handles.length > 0;
      yield {
        rule: 'unusual-command',
        activity,
        question: 'new',
        alsoExcusedBy,
        lowered: [isFew && 'few'],
        ...measured(activity, first, context),
      };
    }
  },
  describe: ({ activity }, rows, { facts }) =>
    activity.verb === 'fail' ? describeFailures(rows, facts) : describeActs(activity, rows),
  guidance: ({ activity, rows }, { facts }) =>
    activity.verb === 'fail' ? failureGuidance(rows, facts) : undefined,
  why({ activity, measure }) {
    const [days, who] = [measure?.days ?? 0, formatSubject(activity)];
    return activity.verb === 'copy'
      ? l10n.t(
          'On {0} earlier days, the new keys of {1} stayed on one HSM, as session keys do. These remain until they are deleted.',
          days,
          who,
        )
      : l10n.t(
          'On {0} earlier days of work, {1} never {2}.',
          days,
          who,
          formatActivity(activity, 'past'),
        );
  },
};

/** The keys of a subject that has long made only session keys, once they begin to reach the other HSMs. */
function keptKeys(copies: Activity, context: AuditContext): NewAct | undefined {
  const { facts, thresholds } = context;
  const { subject, tally } = copies;
  const making = context
    .activitiesOf(subject)
    .filter(({ verb }) => verb === 'create' || verb === 'import');
  // An application gets its persistent keys on its first day.
  const born = Math.min(...making.map((one) => one.tally.first));
  const from = tally.indexAt(born + thresholds.setUpPeriod);
  const [first] = copies.runs(
    thresholds.spreeWindow,
    { from, to: tally.count },
    thresholds.routineSpan,
  );
  if (first === undefined || first.to - first.from < thresholds.burstKeys) return undefined;
  const rows = copies.rows(first);
  const time = startOf(rows);
  const earlier = making.map((one) =>
    one.times.subarray(0, one.tally.indexAt(time - thresholds.occasionPause)),
  );
  const days = Math.max(...earlier.map((times) => daysOf(times)));
  // A lone HSM copies no key.
  const hadOthers = facts.membersAt(time - thresholds.pastDays * day).length > 1;
  if (days < thresholds.pastDays || !hadOthers || !isOnOwnNewKeys(rows, context)) return undefined;
  if (context.isEarly(time) && context.isRegular(copies.times.subarray(from))) return undefined;
  const measure = {
    unit: 'keys',
    measured: rows.length,
    usual: 0,
    limit: thresholds.burstKeys,
    days,
  } as const;
  return { rule: 'unusual-command', activity: copies, question: 'new', rows, measure };
}

/** Whether a failed command tried to get a key out, or to change who controls something. */
function isRefusedControl({ opcode, handles, key, time }: ActionRow): boolean {
  const verb = verbOf(opcode);
  // A handle that no key has is a typing error.
  if (handles.length > 0 && (key === undefined || (key.ended?.time ?? Infinity) < time))
    return false;
  return verb !== undefined && verb !== 'create' && verb !== 'import' && verb !== 'delete';
}

/** A subject's first work with session keys. */
export const sessionKeys: Detector<Detection<ActionRow>> = {
  rules: ['session-keys'],
  needs: ['whole log'],
  *find(context) {
    const all = context.history.activities.filter(({ object }) => object === 'session keys');
    for (const [first] of groupedBy(all, ({ user }) => context.subjectOf(user)).values())
      yield first && { rule: 'session-keys', question: 'new', rows: [first.rowAt(0)] };
  },
  describe: (_, rows) => describeClause(sendersOf(rows), l10n.t('began to work with session keys')),
};

/** Finds work that is new for its subject, or too rare to be routine. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../../log/collections/maps';
import { pluralise } from '../../../../log/text/quantities';
import { formatUtcDay } from '../../../../log/time/moments';
import { dayUsecs, weekUsecs } from '../../../../log/time/units';
import { nameSenders } from '../../activity/actionWording';
import type { Activity, ActRange } from '../../activity/activity';
import { describeActs, formatActivity, formatSubject } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import { formatUsualRate } from '../../activity/rates';
import { isOnOwnNewKeys, keyRules, ruleForAct } from '../../activity/actRules';
import type { ActionRow } from '../../activity/tables/actionTable';
import { describeClause, type Wording } from '../../activity/wording';
import type { RuleId } from '../../rules/rule';
import { countDays, endUsecsOf, once, startUsecsOf } from '../../../series';
import type { Detection, Detector } from '../detector';
import { isAlwaysReported } from '../events/changesOfControl';
import { isStrange } from '../events/strangeCommands';
import { formatRarity } from './rarity';

/** Occasions of rare work that are closer together than this are one run. */
const runPauseUsecs = weekUsecs;
/** Work on this many keys is done in bulk, by a migration or an application. */
const bulkKeys = 10;
/** Copies of new keys are counted together for `length`, across a `pause` such as a weekend. */
const copyRun = { length: weekUsecs, pause: 3 * dayUsecs };

type NewAct = Detection<ActionRow>;

const rules = [...Object.values(keyRules), 'user-changed'] as const;

/** The work on persistent keys and users, which is a finding even without any history. */
function* listSensitiveWork(context: AuditContext): Generator<readonly [RuleId, Activity]> {
  for (const activity of context.activities) {
    const rule = ruleForAct(activity);
    if (rule !== undefined && !isAlwaysReported(activity, context)) yield [rule, activity];
  }
}

/** Reports one occasion of an activity as rare work. */
function reportNewAct(
  rule: RuleId,
  activity: Activity,
  range: ActRange,
  context: AuditContext,
): NewAct {
  const rows = activity.rows(range);
  const days = context.countPastDays(activity.subject, startUsecsOf(rows));
  return {
    rule,
    activity,
    question: 'new',
    rows,
    measure: { unit: 'commands', measured: rows.length, usual: 0, days },
    describe: (own) => describeActs(activity, own),
    why: (own) => formatRarity(activity, own.length, context),
  };
}

/** Finds the first occasion of work on persistent keys or users. It is low if a routine began early in the log. */
export const firstOccasions: Detector<ActionRow> = {
  rules,
  needs: ['whole log'],
  *find(context) {
    const { occasionPause } = context.thresholds;
    for (const [rule, activity] of listSensitiveWork(context)) {
      const isRoutine = context.isRoutine(activity);
      const [first] = activity.runs(occasionPause, undefined, isRoutine ? dayUsecs : Infinity);
      if (first === undefined) continue;
      const found = reportNewAct(rule, activity, first, context);
      yield isRoutine ? reportRoutineStart(found, activity, context) : found;
    }
  },
};

function reportRoutineStart(found: NewAct, activity: Activity, context: AuditContext): NewAct {
  const { occasionPause } = context.thresholds;
  const isOld = context.isEarly(activity.firstUsecs);
  const end = endUsecsOf(found.rows);
  const occasions = (): number => [...activity.runs(occasionPause, undefined, dayUsecs)].length;
  const later = (): readonly ActionRow[] => {
    const usual = context.withoutIncidents(activity);
    return usual.rows({ from: usual.indexAt(end + 1), to: usual.count });
  };
  return {
    ...found,
    occasions,
    laterRows: isOld || activity.verb === 'create' ? undefined : once(later),
    lowered: [isOld && 'from-the-start'],
    describe(rows) {
      const wording = found.describe(rows);
      const since = occasions() - 1;
      if (since < 1 || startUsecsOf(rows) > end) return wording;
      const commands = activity.countBetween(end + 1, Infinity);
      // Exports can stay an incident however regular they are, so their sentence must not sound like an all-clear.
      const routine = l10n.t(
        found.rule === 'key-exported'
          ? 'The exports went on: {0} followed, on {1}.'
          : 'Such work is routine: {0} followed, on {1}.',
        pluralise(commands, '1 more command', '{0} more commands'),
        pluralise(since, '1 occasion', '{0} occasions'),
      );
      return { ...wording, sentence: `${wording.sentence} ${routine}` };
    },
    why: (rows) =>
      l10n.t(
        mayBeOlder(rows, context)
          ? 'This routine may be older than the log: {0} {1}, {2}.'
          : 'A routine began on {3}: {0} {1}, {2}.',
        formatSubject(activity),
        formatActivity(activity),
        formatUsualRate(activity, context),
        formatUtcDay(activity.firstUsecs),
      ),
  };
}

/** Finds the later occasions of work on persistent keys or users, unless that work is routine. */
export const laterOccasions: Detector<ActionRow> = {
  rules,
  needs: ['whole log'],
  *find(context) {
    const { occasionPause, toldOccasions } = context.thresholds;
    for (const [rule, activity] of listSensitiveWork(context)) {
      const { verb, times } = activity;
      if (context.isRoutine(activity)) continue;
      for (const run of activity.runs(runPauseUsecs)) {
        const occasions = [...activity.runs(occasionPause, run)];
        // The rest of a long run is one finding, because stored reviews and baselines count it as one.
        const [next] = occasions.splice(toldOccasions);
        if (next !== undefined) occasions.push({ from: next.from, to: run.to });
        for (const [at, range] of occasions.entries()) {
          if (range.from === 0) continue;
          const found = reportNewAct(rule, activity, range, context);
          const before = occasions[at - 1];
          // A migration goes on for days, so only its first day keeps its level.
          const isSequel =
            before !== undefined &&
            !context.isInSetUp(times[before.to - 1] ?? 0) &&
            (verb === 'delete'
              ? isOnOwnNewKeys(found.rows, context)
              : verb === 'import' || (verb !== 'export' && before.to - before.from >= bulkKeys));
          yield { ...found, lowered: [isSequel && 'repeat'] };
        }
      }
    }
  },
};

/** Any other command that a subject with a steady past has never sent before. */
export const newCommands: Detector<ActionRow> = {
  rules: ['unusual-command'],
  needs: ['whole log', ({ pastDays }) => pastDays * dayUsecs],
  isCircumstantial: true,
  *find(context) {
    const { occasionPause, pastDays } = context.thresholds;
    const unknown = new Map(
      context.activitiesOf(undefined).map((one) => [one.kind, one.firstUsecs]),
    );
    for (const activity of context.activities) {
      const { subject, verb, object, times } = activity;
      if (subject === undefined || (unknown.get(activity.kind) ?? Infinity) < activity.firstUsecs)
        continue;
      if (verb === 'copy') yield findNewlyPersistentKeys(activity, context);
      const [first] = activity.runs(occasionPause, undefined, dayUsecs);
      if (first === undefined) continue;
      if (context.countPastDays(subject, activity.firstUsecs - occasionPause, pastDays) < pastDays)
        continue;
      const isAsked =
        (verb === 'run' && !isStrange(activity)) ||
        (object === 'session keys' && (verb === 'export' || verb === 'import'));
      if (!isAsked || (context.isEarly(activity.firstUsecs) && context.isRegular(times))) continue;
      const found = reportNewAct('unusual-command', activity, first, context);
      const why = (): string =>
        l10n.t(
          'On {0} earlier days of work, {1} never {2}.',
          found.measure?.days ?? 0,
          formatSubject(activity),
          formatActivity(activity, 'past'),
        );
      yield { ...found, alsoExcusedBy: 'session-keys', why };
    }
  },
};

/**
 * Finds a subject that used to create only session keys, and whose new keys now reach the other HSMs, as
 * only persistent keys do.
 */
function findNewlyPersistentKeys(copies: Activity, context: AuditContext): NewAct | undefined {
  const { facts, thresholds } = context;
  const { subject } = copies;
  const creations = context
    .activitiesOf(subject)
    .filter(({ verb }) => verb === 'create' || verb === 'import');
  // An application gets its persistent keys on its first day.
  const firstSeen = Math.min(...creations.map((one) => one.firstUsecs));
  const from = copies.indexAt(firstSeen + dayUsecs);
  const [first] = copies.runs(copyRun.pause, { from, to: copies.count }, copyRun.length);
  if (first === undefined || first.to - first.from < bulkKeys) return undefined;
  const rows = copies.rows(first);
  const time = startUsecsOf(rows);
  const earlier = creations.map((one) =>
    one.times.subarray(0, one.indexAt(time - thresholds.occasionPause)),
  );
  const days = Math.max(...earlier.map((times) => countDays(times)));
  // A lone HSM copies no key.
  const hadOthers = facts.hsmsAt(time - thresholds.pastDays * dayUsecs).length > 1;
  if (days < thresholds.pastDays || !hadOthers || !isOnOwnNewKeys(rows, context)) return undefined;
  if (context.isEarly(time) && context.isRegular(copies.times.subarray(from))) return undefined;
  return {
    ...reportNewAct('unusual-command', copies, first, context),
    measure: { unit: 'keys', measured: rows.length, usual: 0, limit: bulkKeys, days },
    why: () =>
      l10n.t(
        'On {0} earlier days, the new keys of {1} stayed on one HSM, as session keys do. These remain until they are deleted.',
        days,
        formatSubject(copies),
      ),
  };
}

/** A subject's first work with session keys. */
export const firstSessionKeys: Detector<ActionRow> = {
  rules: ['session-keys'],
  needs: ['whole log'],
  *find(context) {
    const all = context.history.activities.filter(({ object }) => object === 'session keys');
    const subjectOf = ({ knownBy, subject }: Activity): unknown =>
      knownBy === 'connection' || context.subjectOf(subject);
    const describe = (rows: readonly ActionRow[]): Wording =>
      describeClause(
        nameSenders(rows),
        mayBeOlder(rows, context)
          ? l10n.t('worked with session keys')
          : l10n.t('began to work with session keys'),
      );
    for (const [first] of groupBy(all, subjectOf).values())
      yield { rule: 'session-keys', question: 'new', rows: [first.rowAt(0)], describe };
  },
};

/** Whether work that the log first shows in these acts may have begun before the log. */
function mayBeOlder(rows: readonly ActionRow[], context: AuditContext): boolean {
  const { facts } = context;
  const user = context.subjectOf(rows[0]?.by);
  const isNewUser = typeof user === 'string' && facts.usersNamed(user)[0]?.created !== undefined;
  return !facts.record.isFromStart && !isNewUser && context.isEarly(startUsecsOf(rows));
}

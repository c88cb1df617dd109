/** Finds far more acts within a window of time than ever before. */
import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../../../log/collections/maps';
import type { Steps } from '../../../../log/collections/slices';
import { formatInteger } from '../../../../log/text/quantities';
import { dayUsecs, weekUsecs } from '../../../../log/time/units';
import { arePairs } from '../../activity/actionWording';
import type { Activity } from '../../activity/activity';
import { describeActs } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import { isHarmful, mergeKeyOf, ruleForAct } from '../../activity/actRules';
import type { ActionRow } from '../../activity/tables/actionTable';
import { formatLength, joinSentences } from '../../../phrases';
import type { RuleId } from '../../rules/rule';
import { guidanceOf, type Guidance } from '../../rules/ruleWording';
import { lengthOf, startUsecsOf } from '../../../series';
import type { Detection, Detector, DetectorRun } from '../detector';
import type { Measure } from '../finding';
import { formatRarity } from './rarity';
import { surgeMeasure, findSurges, type Surge, type SurgeLimits } from './surges';

/** Bursts that are closer together than this belong to one migration. */
const migrationPauseUsecs = weekUsecs;

type SurgeDetection = Detection<ActionRow>;

/** @param window in µs */
function reportSurge(
  rule: RuleId,
  activity: Activity,
  surge: Surge,
  unit: Measure['unit'],
  window: number,
  context: AuditContext,
): SurgeDetection {
  const rows = activity.rows(surge);
  const days = context.countPastDays(activity.subject, startUsecsOf(rows));
  const { size, peak, laterDays } = surge;
  return {
    rule,
    activity,
    question: 'more',
    rows,
    measure: { ...surgeMeasure(surge, unit), days },
    size,
    describe: (own) => ({
      ...describeActs(activity, own),
      guidance: rule === 'burst' || rule === 'spree' ? guidanceFor(activity, context) : undefined,
    }),
    why(own) {
      const count = formatInteger(size);
      const amounts: Partial<Record<Measure['unit'], string>> = {
        keys: arePairs(own) ? l10n.t('{0} key pairs', count) : l10n.t('{0} keys', count),
        users: l10n.t('{0} users', count),
        occasions: l10n.t('{0} occasions', count),
        logins: l10n.t('{0} logins', count),
        commands: l10n.t('{0} commands', count),
      };
      // The event of a share may name no key, and that of a key pair names two.
      const isOneEach = arePairs(own) || own.every(({ handles }) => handles.length === 1);
      const counted = unit === 'keys' && !isOneEach ? 'commands' : unit;
      const amount = amounts[counted] ?? count;
      const usual = peak > 0 && l10n.t('Its usual peak is {0}.', formatInteger(peak));
      const rarity = peak > 0 ? undefined : formatRarity(activity, own.length, context);
      const scale =
        lengthOf(own) > window
          ? l10n.t('It peaked at {0} within {1}.', amount, formatLength(window))
          : l10n.t('That is {0} within {1}.', amount, formatLength(window));
      const half = formatInteger(Math.ceil(size / context.thresholds.alikeFactor));
      const laterOn = laterDays === 1 ? l10n.t('1 later day') : l10n.t('{0} later days', laterDays);
      const later = laterDays > 0 && l10n.t('It reached {0} or more on {1}.', half, laterOn);
      return [joinSentences(scale, usual, later), rarity].flat();
    },
  };
}

/** A burst or spree has the advice of the rule for its commands. */
function guidanceFor(activity: Activity, context: AuditContext): Guidance | undefined {
  const rule = context.rule(activity.verb === 'create' ? 'surge' : ruleForAct(activity));
  return rule && guidanceOf(rule);
}

/** Many acts on persistent keys or users within an hour. This needs no history. */
export const bursts: Detector<ActionRow> = {
  rules: ['burst'],
  needs: ['whole log'],
  *find(context) {
    for (const activity of context.activities)
      if (isHarmful(activity) || activity.object === 'persistent keys')
        yield* findBursts(activity, context);
  },
};

function* findBursts(activity: Activity, context: AuditContext): DetectorRun<SurgeDetection> {
  const { burstWindow: window, burstKeys, burstUsers, creationFactor } = context.thresholds;
  const { verb, object, times } = activity;
  const isOnKeys = object === 'persistent keys';
  // Creating keys is harmless until it fills an HSM.
  const least = isOnKeys ? burstKeys * (verb === 'create' ? creationFactor : 1) : burstUsers;
  const limits = { window, least, factor: context.thresholds.burstFactor };
  const mayBeMigration = isOnKeys && verb !== 'export' && verb !== 'delete';
  let before = -Infinity;
  for (const surge of yield* findSurges(times, yield* numberTargets(activity), limits, context)) {
    if (!isBurst(surge, activity, context)) continue;
    const found = reportSurge(
      'burst',
      activity,
      surge,
      isOnKeys ? 'keys' : 'users',
      window,
      context,
    );
    // A migration goes on for days, so only its first day keeps its level.
    const isSequel = mayBeMigration && startUsecsOf(found.rows) - before < migrationPauseUsecs;
    before = startUsecsOf(found.rows);
    yield { ...found, lowered: [isSequel && 'repeat', !isHarmful(activity) && 'harmless'] };
  }
}

function isBurst(surge: Surge, activity: Activity, context: AuditContext): boolean {
  const { verb, times } = activity;
  const isMild = !isHarmful(activity);
  const isUsual = surge.laterDays > 0;
  // `firstOccasions` reports the first time, either as the start of a routine or as rare work.
  if (surge.peak === 0 && (isUsual || isMild)) return false;
  if (isUsual && (isMild || context.isEarly(times[surge.from] ?? 0))) return false;
  return verb === 'export' || !context.isInSetUp(times[surge.to - 1] ?? 0);
}

/** Numbers the key or user of each act. */
function* numberTargets(activity: Activity): Steps<Int32Array | undefined> {
  if (activity.verb === 'create') return undefined;
  if (activity.object === 'persistent keys') return yield* activity.readKeys();
  const numbers = new Map<string, number>();
  return Int32Array.from(activity.rows(), ({ user }) =>
    user === undefined ? -1 : getOrAdd(numbers, user, () => numbers.size),
  );
}

/** Many occasions of harmful work within a few days. */
export const sprees: Detector<ActionRow> = {
  rules: ['spree'],
  needs: ['whole log'],
  *find(context) {
    const { occasionPause, spreeWindow: window, spreeOccasions, spreeFactor } = context.thresholds;
    const limits = { window, least: spreeOccasions, factor: spreeFactor };
    for (const activity of context.activities) {
      const { verb, object, times } = activity;
      const changesKeys = verb === 'modify' && object === 'persistent keys';
      if (object === 'admins' || !(isHarmful(activity) || changesKeys)) continue;
      const occasions = [...activity.runs(occasionPause)];
      const starts = Float64Array.from(occasions, ({ from }) => times[from] ?? 0);
      for (const surge of yield* findSurges(starts, undefined, limits, context)) {
        const isUsual = surge.laterDays > 0 || typeof activity.subject === 'object';
        if (isUsual && (surge.peak === 0 || context.isEarly(starts[surge.from] ?? 0))) continue;
        const acts = {
          from: occasions[surge.from]?.from ?? 0,
          to: occasions[surge.to - 1]?.to ?? 0,
        };
        // Rare exports are serious one by one, so a spree that stands for them is too.
        const isRareExport = verb === 'export' && !context.isRoutine(activity);
        yield {
          ...reportSurge('spree', activity, { ...surge, ...acts }, 'occasions', window, context),
          level: isRareExport ? context.rule('key-exported')?.level : undefined,
        };
      }
    }
  },
};

/** Work that is harmless in itself, but far more of it than the subject has ever done. */
export const floods: Detector<ActionRow> = {
  rules: ['flood', 'surge'],
  needs: ['whole log', ({ pastDays }) => pastDays * dayUsecs],
  isCircumstantial: true,
  *find(context) {
    const { burstWindow, floodCount, floodFactor, surgeWindow, surgeCount, surgeFactor } =
      context.thresholds;
    for (const activity of context.activities) {
      const { subject, verb, object } = activity;
      if (subject === undefined || verb === 'fail') continue;
      const canFlood = verb === 'login' || (verb === 'import' && object === 'session keys');
      const flood = { window: burstWindow, least: floodCount, factor: floodFactor };
      if (canFlood) yield* findRecordHighs('flood', activity, flood, context);
      // Where a rules file has tuned the rule for these acts, that rule alone decides.
      const isOnKeysOrUsers = ruleForAct(activity) !== undefined || verb === 'copy';
      const own = canFlood ? 'flood' : isOnKeysOrUsers ? 'burst' : undefined;
      const isTuned = canFlood
        ? context.hasThreshold('floodCount', 'floodFactor')
        : context.hasThreshold('burstKeys', 'burstUsers', 'burstFactor');
      if (own !== undefined && (isTuned || context.rule(own) === undefined)) continue;
      for (const window of [burstWindow, surgeWindow]) {
        // Busy days, such as those of a release, come back too rarely to show as a routine.
        const setsPeak = verb === 'login';
        const limits = { window, least: surgeCount, factor: surgeFactor, setsPeak };
        for (const found of findRecordHighs('surge', activity, limits, context))
          yield found && canFlood ? { ...found, alsoExcusedBy: 'flood' } : found;
      }
    }
  },
};

function* findRecordHighs(
  rule: RuleId,
  activity: Activity,
  limits: SurgeLimits,
  context: AuditContext,
): DetectorRun<SurgeDetection> {
  const { pastDays, learningPeriod } = context.thresholds;
  const { subject, times, verb } = activity;
  const firstSeen = Math.min(...context.activitiesOf(subject).map((one) => one.firstUsecs));
  const pastFromUsecs = firstSeen + pastDays * dayUsecs;
  for (const surge of yield* findSurges(times, undefined, { ...limits, pastFromUsecs }, context)) {
    const time = times[surge.from] ?? 0;
    if (context.isInSetUp(time) || (surge.laterDays > 0 && time - firstSeen < learningPeriod))
      continue;
    // An account that is as old as the log has no history at first, so its first days are compared with later ones.
    const hasPast =
      time < pastFromUsecs
        ? context.isEarly(firstSeen) &&
          surge.peak > 0 &&
          context.countPastDays(subject, Infinity, pastDays + 1) > pastDays
        : rule === 'flood' || context.countPastDays(subject, time, pastDays) >= pastDays;
    if (!hasPast) continue;
    const unit = verb === 'login' ? 'logins' : 'commands';
    yield {
      ...reportSurge(rule, activity, surge, unit, limits.window, context),
      repeatKey: activity,
      mergeKey: mergeKeyOf(activity) ?? JSON.stringify([activity.kind, subject]),
    };
  }
}

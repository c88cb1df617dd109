import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/slices';
import { formatInteger } from '../../../log/text/quantities';
import { actionHeadline, actionSentence, type Verb } from '../actionWords';
import type { Activity } from '../activities';
import { formatActivity, formatPastActivity } from '../activityWords';
import type { Baseline } from '../baseline';
import { formatKeys } from '../keyWords';
import type { Match, Matches, Telling } from '../match';
import { formatLength, formatName, formatTimes } from '../names';
import { formatRate, type Routine } from '../routine';
import { atMost, type Level, type Rule } from '../rule';
import { day, daysOf, endOf, runsOf, startOf, visitInSteps } from '../series';
import type { ActionRow } from '../tables/actionTable';
import { withExposure } from './exposure';
import { identityOf, newWrappingKeys, oddHours, olderKeys, otherKeys } from './patterns';
import type { RefusalsBefore } from './refusedLogins';
import { surgesOf } from './surges';

const keyRules: Partial<Record<Verb, string>> = {
  create: 'key-created',
  import: 'key-imported',
  export: 'key-exported',
  share: 'key-shared',
  modify: 'key-modified',
  delete: 'key-deleted',
};

/** The id of the rule that an activity on persistent keys, users or the quorum falls under. */
export function ruleIdOf({ verb, object }: Pick<Activity, 'verb' | 'object'>): string {
  if (object === 'quorum') return 'quorum-changed';
  return keyRules[verb] ?? (object === 'admins' ? 'admin-changed' : 'user-changed');
}

/** The verbs that take something away or give it to someone else. */
const harmful: ReadonlySet<Verb> = new Set([
  'export',
  'share',
  'delete',
  'deleteUser',
  'resetPassword',
]);

/** Occasions beyond this many in a row are told as one, so that they cannot crowd out other findings. */
const maxOccasions = 5;
/** Creating keys is harmless until it fills an HSM, so a burst of it takes this many times more. */
const creationFactor = 10;

export function tellActions(rows: readonly ActionRow[]): Telling {
  const keys = rows[0]?.labelledKeys.slice(0, 1) ?? [];
  const keyPhrase = keys.length === 0 ? undefined : formatKeys(keys);
  return { headline: actionHeadline(rows), keyPhrase, sentence: actionSentence(rows) };
}

/** Judges one activity. Each command goes to the first finding that claims it, so it is told once. */
export class ActivityJudge {
  private readonly rule: Rule | undefined;
  private readonly isRoutine: boolean;
  private readonly isOnKeys: boolean;
  private readonly claimed = new Set<ActionRow>();

  /** @param usual the routine of the same user, for comparison */
  constructor(
    private readonly activity: Activity,
    private readonly baseline: Baseline,
    private readonly usual: readonly Routine[],
    private readonly refusalsBefore: RefusalsBefore,
  ) {
    this.rule = baseline.rule(ruleIdOf(activity));
    this.isRoutine = baseline.isRoutine(activity.rows);
    this.isOnKeys = activity.object === 'persistent keys';
  }

  *matches(): Matches {
    const { activity, baseline, rule } = this;
    const { isPart } = baseline.facts;
    const bursts = isPart ? [] : yield* this.bursts();
    for (const { rows, ...burst } of bursts) {
      if (burst.level === burst.rule.level) yield this.claim(rows, burst);
    }
    if (activity.verb === 'export') yield* this.afterRefusals();
    // The rest of the log could show that anything else on keys is routine.
    if (isPart && this.isOnKeys) return;
    if (this.isRoutine && this.isOnKeys && rule !== undefined) yield* this.departures(rule);
    for (const { rows, ...burst } of bursts) yield this.claim(rows, burst);
    const isAlways = activity.object === 'admins' || activity.object === 'quorum';
    if (rule !== undefined && (isAlways || (rule.isLevelSet === true && !this.isOnKeys))) {
      for (const rows of baseline.occasionsOf(activity.rows))
        yield this.claim(rows, { rule, why: this.rarity(rows) });
      return;
    }
    if (!isPart) {
      if (rule !== undefined)
        yield this.isRoutine ? this.newRoutine(rule) : this.firstOccasion(rule);
      yield* this.sprees();
      if (rule !== undefined && !this.isRoutine) yield* this.laterOccasions(rule);
    }
    // However often an admin resets passwords, the reset before an export is part of that story.
    if (rule === undefined || this.isOnKeys) return;
    for (const rows of baseline.occasionsOf(activity.rows))
      yield this.claim(rows, { rule, isContext: true });
  }

  private claim(
    all: readonly ActionRow[],
    match: Pick<Match<ActionRow>, 'rule'> & Partial<Match<ActionRow>>,
  ): Match<ActionRow> | undefined {
    const rows = all.filter((row) => !this.claimed.has(row));
    if (rows.length === 0) return undefined;
    for (const row of rows) this.claimed.add(row);
    const found = {
      level: match.rule.level,
      tell: tellActions,
      alsoExcusedBy: ruleIdOf(this.activity),
      ...match,
      rows,
    };
    if (this.activity.verb === 'export') return withExposure(found, this.baseline.facts);
    if (!this.baseline.isSetUp(rows)) return found;
    return {
      ...found,
      level: atMost(found.level, 'low'),
      why: l10n.t('It is part of the cluster’s set-up.'),
    };
  }

  private get who(): string {
    const { user } = this.activity;
    return user === undefined ? l10n.t('an unknown user') : formatName(user);
  }

  /** Whether the sender made each key within a day, so that little can depend on them yet. */
  private isOnOwnNewKeys(rows: readonly ActionRow[]): boolean {
    const { record } = this.baseline.facts;
    return rows.every(({ key, by, time }) => {
      if (key?.made === undefined || by === undefined) return false;
      return time - key.made.time < day && record.actor(key.made.event).name === by;
    });
  }

  private *bursts(): Steps<readonly Pick<Match<ActionRow>, 'rule' | 'level' | 'rows' | 'why'>[]> {
    const { activity, baseline, isOnKeys } = this;
    const { verb, rows } = activity;
    const { burstWindow: window, burstKeys, burstUsers, burstFactor: factor } = baseline.thresholds;
    const rule = baseline.rule('burst');
    const isHarmful = harmful.has(verb);
    if (rule === undefined || !(isHarmful || isOnKeys)) return [];
    const least = isOnKeys ? burstKeys * (verb === 'create' ? creationFactor : 1) : burstUsers;
    const valueOf = (row: ActionRow): unknown => (isOnKeys ? identityOf(row.key) : row.user) ?? row;
    const surges = yield* surgesOf(rows, valueOf, { window, least, factor }, baseline);
    return surges.flatMap(({ items, size, peak, isUsual }) => {
      // The first time is told as what it is: the start of a routine, or not routine.
      if (peak === 0 && (isUsual || !isHarmful)) return [];
      if (isUsual && (baseline.isEarly(startOf(items)) || !isHarmful)) return [];
      if (verb !== 'export' && baseline.isSetUp(items)) return [];
      const [count, length] = [formatInteger(size), formatLength(window)];
      const scale = isOnKeys ? l10n.t('{0} keys', count) : l10n.t('{0} users', count);
      const why =
        peak === 0
          ? `${l10n.t('That is {0} within {1}.', scale, length)} ${this.rarity(items)}`
          : l10n.t(
              'That is {0} within {1}. The most by {2} before was {3}.',
              scale,
              length,
              this.who,
              formatInteger(peak),
            );
      const isMild = isUsual || !isHarmful || (verb === 'share' && this.isOnOwnNewKeys(items));
      return {
        rule,
        level: isMild ? atMost(rule.level, 'medium') : rule.level,
        rows: items,
        why,
      };
    });
  }

  private *afterRefusals(): Matches {
    const { rule, baseline } = this;
    if (rule === undefined) return;
    const least = baseline.thresholds.refusalsBeforeLogin;
    const count = (row: ActionRow | undefined): number => (row ? this.refusalsBefore(row) : 0);
    const suspect: ActionRow[] = [];
    yield* visitInSteps(
      this.activity.rows,
      (row) => {
        if (count(row) >= least) suspect.push(row);
      },
      512,
    );
    for (const rows of baseline.occasionsOf(suspect)) {
      const why = l10n.t('The login came after {0} refused logins.', formatInteger(count(rows[0])));
      yield this.claim(rows, { rule, why });
    }
  }

  private *departures(rule: Rule): Matches {
    const { baseline } = this;
    const { verb, rows } = this.activity;
    if (verb === 'create') return;
    const found = [
      ...(verb === 'export' ? yield* newWrappingKeys(rows, baseline) : []),
      ...(verb === 'import' || verb === 'delete' ? [] : yield* otherKeys(rows, baseline)),
      ...(yield* olderKeys(rows, baseline)),
      yield* oddHours(rows, baseline),
    ];
    for (const one of found) {
      if (one !== undefined)
        yield this.claim(one.rows, {
          rule,
          level: atMost(rule.level, one.atMost ?? 'critical'),
          why: one.why,
        });
    }
  }

  private newRoutine(rule: Rule): Match | undefined {
    const { activity, baseline } = this;
    const { rows, verb, tally } = activity;
    const [first = [], ...later] = runsOf(rows, baseline.thresholds.occasionPause, day);
    const keys = verb === 'export' ? new Set(rows.map(({ key }) => identityOf(key))).size : 0;
    const isDraining = 2 * keys > rows.length;
    const isOld = baseline.isEarly(startOf(rows)) && !isDraining;
    const why = l10n.t(
      'A routine begins here: {0} {1}, {2}.',
      this.who,
      formatActivity(activity),
      formatRate(tally),
    );
    const since = l10n.t('It has happened {0} since.', formatTimes(later.length));
    return this.claim(first, {
      rule,
      level: atMost(rule.level, isOld ? 'low' : 'medium'),
      why: isDraining
        ? `${why} ${l10n.t('So far it has exported {0} different keys.', formatInteger(keys))}`
        : why,
      tell: (own) => ({ ...tellActions(own), sentence: `${actionSentence(own)} ${since}` }),
    });
  }

  private firstOccasion(rule: Rule): Match | undefined {
    const [rows = []] = this.baseline.occasionsOf(this.activity.rows);
    return this.claim(rows, { rule, why: this.rarity(rows) });
  }

  private *laterOccasions(rule: Rule): Matches {
    const { activity, baseline } = this;
    for (const run of runsOf(activity.rows, baseline.thresholds.routineSpan)) {
      const occasions = baseline.occasionsOf(run);
      const told = occasions.slice(0, maxOccasions);
      for (const [at, rows] of [...told, occasions.slice(maxOccasions).flat()].entries()) {
        // A migration goes on for days, and is news once.
        const before = occasions[at - 1];
        const isBulk = (before?.length ?? 0) >= baseline.thresholds.burstKeys;
        const isAlike = isBulk && activity.verb !== 'export' && activity.verb !== 'delete';
        const isCleanup = activity.verb === 'delete' && this.isOnOwnNewKeys(rows);
        const isSequel =
          before !== undefined &&
          (isAlike || activity.verb === 'import' || isCleanup) &&
          !baseline.isSetUp(before);
        const level: Level = isSequel ? atMost(rule.level, 'low') : rule.level;
        yield this.claim(rows, { rule, level, why: this.rarity(rows) });
      }
    }
  }

  private *sprees(): Matches {
    const { activity, baseline, isRoutine } = this;
    const rule = baseline.rule('spree');
    if (rule === undefined || !(harmful.has(activity.verb) || activity.verb === 'modify')) return;
    const {
      occasionPause: pause,
      spreeWindow: window,
      spreeOccasions: least,
      spreeFactor: factor,
    } = baseline.thresholds;
    const occasions = runsOf(activity.rows, pause).map((rows) => ({
      time: startOf(rows),
      last: endOf(rows),
      rows,
    }));
    const surges = yield* surgesOf(occasions, (one) => one, { window, least, factor }, baseline);
    for (const { items, size, peak, isUsual } of surges) {
      if (isUsual && (peak === 0 || baseline.isEarly(startOf(items)))) continue;
      const why = l10n.t(
        'That is {0} occasions within {1}. The most by {2} before was {3}.',
        size,
        formatLength(window),
        this.who,
        peak,
      );
      // Exports that are not routine are no less serious for being many.
      const level = !isRoutine && activity.verb === 'export' ? this.rule?.level : undefined;
      yield this.claim(
        items.flatMap(({ rows }) => rows),
        { rule, level: level ?? rule.level, why },
      );
    }
  }

  /** Says in numbers how rare an occasion is, and what the user does otherwise. */
  private rarity(own: readonly ActionRow[]): string | undefined {
    const { activity, baseline, who } = this;
    if (baseline.facts.isPart || this.isRoutine) return undefined;
    const length = formatLength(baseline.length);
    if (baseline.isTooShort) {
      const needed = formatLength(baseline.thresholds.routineSpan);
      return l10n.t(
        'Nothing shows that this is routine: that takes {0}, and the log covers {1}.',
        needed,
        length,
      );
    }
    const days = daysOf(activity.rows);
    const did = formatPastActivity(activity, who);
    const rarity =
      own.length === activity.rows.length
        ? l10n.t('In {0} of log, this is the only time that {1}.', length, did)
        : days === 1
          ? l10n.t('In {0} of log, this is the only day on which {1}.', length, did)
          : l10n.t('In {0} of log, {1} on only {2} days.', length, did, days);
    const usual = this.usual.find(({ verb }) => verb === activity.verb) ?? this.usual[0];
    if (usual === undefined || !this.isOnKeys) return rarity;
    return `${rarity} ${l10n.t('It normally {0}, {1}.', usual.what, usual.howOften)}`;
  }
}

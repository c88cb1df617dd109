/** Compares findings with what a review or a baseline has seen of them. Anything new reopens their incident. */
import * as l10n from '@vscode/l10n';
import { isHsmName } from '../../../log/syntax/hsmId';
import { pluralise, formatInteger } from '../../../log/text/quantities';
import { secondUsecs, weekUsecs } from '../../../log/time/units';
import { formatUsers } from '../activity/actionWording';
import type { AuditContext } from '../activity/auditContext';
import { formatKeys, handleOfId } from '../activity/keyWording';
import { firstPerKey, manyKeys } from '../activity/actRules';
import { actionsIn } from '../activity/tables/actionTable';
import type { FactRow } from '../activity/tables/factRow';
import { actsOf, laterRowsOf, type Finding } from '../detect/finding';
import { formatNames } from '../../phrases';
import { isRule, type ReviewCounts } from '../rules/rule';
import { byTime, distinct, lengthOf, splitRuns, shortestSpan, itemTimesUsecs } from '../../series';
import {
  amountsOf,
  countCovered,
  Footprint,
  isOfRefusals,
  uncutRowsOf,
  type FootprintKind,
} from './coverage';
import { listRepeatedCommands } from './repeatedCommands';

/** Work follows the week, so a rate is measured over at least this long. */
const rateWindowUsecs = weekUsecs;

export interface SeenExtent {
  /** The end of the time that was seen, Unix µs, exclusive. */
  readonly throughUsecs: number;
  /** The counts at that time. They reveal events that arrived late, and findings without a time. */
  readonly covers?: ReviewCounts | undefined;
  /** Whether `throughUsecs` is only the start of the last occasion, as version 0.1.0 wrote it. */
  readonly isStart?: boolean | undefined;
  readonly isBaseline?: boolean;
  /** For a baseline: the last event that it has of the finding, Unix µs. */
  readonly lastUsecs?: number;
}

/** Lists what is new in some findings since they were seen, in phrases such as `keys 7 and 8`. */
export function listNews(
  seen: SeenExtent,
  findings: readonly Finding[],
  context: AuditContext,
): readonly string[] {
  const growth = new Growth(seen, findings, context);
  const wrappingKeys = growth.newValues('wrappingKeys');
  const news = [
    growth.describeKeys(),
    wrappingKeys.length > 0 && l10n.t('wrapping with {0}', formatKeyIds(wrappingKeys)),
    growth.describeUsers(),
    growth.newValues('roles').length > 0 && l10n.t('the admin role'),
    growth.newValues('quorum').length > 0 && l10n.t('another change of the quorum'),
    growth.describeMissingEvents() || growth.describeHsms(),
    growth.describeRefusals(),
    growth.describeRetention(),
  ].filter((phrase) => phrase !== false);
  const repeated = news.length > 0 ? 0 : growth.countRepeated();
  return repeated > 0 ? [pluralise(repeated, '1 more command', '{0} more commands')] : news;
}

/** Divides the rows of findings into seen and unseen. Each `describe` method returns false if nothing is new. */
class Growth {
  private readonly before: Footprint;
  private readonly after: Footprint;
  private readonly totals = { refusals: 0, missing: 0 };
  private readonly seenTotals = { refusals: 0, missing: 0 };
  private readonly newlyLocked: (string | undefined)[] = [];
  /** The counts that a review would record now; undefined if there are no earlier ones to compare them with. */
  private readonly counts: ReviewCounts | undefined;

  constructor(
    private readonly seen: SeenExtent,
    private readonly findings: readonly Finding[],
    private readonly context: AuditContext,
  ) {
    this.before = new Footprint(context);
    this.after = new Footprint(context);
    for (const finding of findings) {
      const through = this.findSeenEnd(finding);
      const hasRepeats = laterRowsOf(finding).length > 0;
      this.addOwnRows(finding, through, hasRepeats);
      if (hasRepeats) this.addRepeats(finding, through);
    }
    this.counts = seen.covers && countCovered(findings, context);
  }

  private findSeenEnd(finding: Finding): number {
    const { isStart, throughUsecs } = this.seen;
    return isStart === true
      ? findLegacyReviewEnd(finding, throughUsecs, this.context)
      : throughUsecs;
  }

  private addOwnRows(finding: Finding, through: number, hasRepeats: boolean): void {
    for (const row of uncutRowsOf(finding)) {
      const isSeen = isBefore(row, through) && !isWiderGap(row, this.seen, this.context);
      (isSeen ? this.before : this.after).add(finding, row);
      if (isSeen && hasRepeats) this.before.add(finding, row, { isHabit: true });
      if (!isSeen && row.amounts?.lockouts !== undefined)
        this.newlyLocked.push(row.involved.users?.[0]);
      this.addAmount('refusals', finding, row, isSeen);
      this.addAmount('missing', finding, row, isSeen);
    }
  }

  private addRepeats(habit: Finding, throughUsecs: number): void {
    const ignored = listIgnoredKinds(habit, { ...this.seen, throughUsecs }, this.context);
    for (const row of laterRowsOf(habit)) {
      const isSeen = isBefore(row, throughUsecs);
      if (isSeen) this.before.add(habit, row, { isHabit: true });
      else this.after.add(habit, row, { isHabit: true, ignored });
      this.addAmount('missing', habit, row, isSeen);
      if (this.seen.isStart !== true) this.addAmount('refusals', habit, row, isSeen);
    }
  }

  private addAmount(name: 'refusals' | 'missing', finding: Finding, row: FactRow, isSeen: boolean) {
    const amount = amountsOf(finding, row)[name] ?? 0;
    this.totals[name] += amount;
    if (isSeen) this.seenTotals[name] += amount;
  }

  newValues(kind: FootprintKind): readonly string[] {
    return [...this.after[kind]].filter((value) => !this.before[kind].has(value));
  }

  /** Several findings may report the same command. */
  countRepeated(): number {
    const rows = this.findings.flatMap((one) =>
      listRepeatedCommands(one, this.findSeenEnd(one), this.seen.lastUsecs, this.context),
    );
    return distinct(rows.map(({ event }) => event)).length;
  }

  describeKeys(): string | false {
    const ids = this.newValues('keys');
    return ids.length > 0 ? formatKeyIds(ids) : this.describeLate('keys', 'further keys ({0})');
  }

  describeUsers(): string | false {
    const show = (name = ''): string => this.context.facts.record.hiddenNames.show(name);
    if (this.newlyLocked.length > 0)
      return l10n.t(
        'another lockout of {0}',
        formatUsers(distinct(this.newlyLocked).map(show), false),
      );
    if (this.isSlowSpray) return false;
    const names = this.newValues('users').map(show);
    if (names.length === 0) {
      const late = this.describeLate('users', 'further users ({0})');
      return late !== false && !this.hadNoSenders && late;
    }
    return names.length === 1 ? l10n.t('user {0}', formatNames(names)) : formatUsers(names, false);
  }

  /**
   * Earlier versions lost senders, and naming those is no news. Up to 0.5.0, HSMs whose ids were missed could hide
   * them all. Up to 0.15.2, so could the rows of a query that repeated events of the log, and a gap or a second HSM
   * in a file that names none.
   */
  private get hadNoSenders(): boolean {
    const { hsms, formerNames, logs, gaps, hasGuessedHsms } = this.context.facts.record;
    if (logs.some(({ repeats }) => repeats !== undefined)) return true;
    if (gaps.some(({ hsm, isBeginning }) => !isBeginning && !isHsmName(hsm))) return true;
    const wasUnnamed =
      hasGuessedHsms || hsms.some(({ name }) => formerNames.sourcesOf(name).length > 0);
    return wasUnnamed && this.seen.covers?.users === undefined;
  }

  describeHsms(): string | false {
    const names = this.newValues('hsms');
    return names.length > 0 ? formatNames(names) : this.describeLate('hsms', 'further HSMs ({0})');
  }

  /** Counts the values from events that were delivered late. They are dated before the review, so cannot be named. */
  private describeLate(kind: 'keys' | 'users' | 'hsms', message: string): string | false {
    const more = (this.counts?.[kind] ?? 0) - (this.seen.covers?.[kind] ?? 0);
    return more > 0 && l10n.t(message, formatInteger(more));
  }

  describeMissingEvents(): string | false {
    const recorded = this.seen.covers ? (this.seen.covers.missing ?? 0) : Infinity;
    // Take the smaller count, so that gaps that have expired cannot hide new ones.
    const more = this.totals.missing - Math.min(this.seenTotals.missing, recorded);
    if (more <= 0) return false;
    if (this.findings[0]?.fault !== undefined) return l10n.t('more that could not be audited');
    return pluralise(more, '1 more missing event', '{0} more missing events');
  }

  describeRefusals(): string | false {
    const { seen, context, totals } = this;
    const { spreeWindow, reopenFactor } = context.thresholds;
    const before = seen.covers?.refusals ?? this.seenTotals.refusals;
    if (before <= 0 || totals.refusals < reopenFactor * before) return false;
    const isSteady = (spray: Finding): boolean =>
      splitRuns(uncutRowsOf(spray), spreeWindow).length === 1 && keepsItsPace(spray, seen, context);
    if (this.isSlowSpray && this.findings.every(isSteady)) return false;
    return pluralise(totals.refusals - before, '1 more refusal', '{0} more refusals');
  }

  describeRetention(): string | false {
    const days = this.counts?.retentionDays ?? Infinity;
    const before = this.seen.covers?.retentionDays ?? 0;
    return days < before && l10n.t('a retention of {0} days instead of {1}', days, before);
  }

  /** A slow password spray tries new names every night, so a baseline compares only its refusals and their pace. */
  private get isSlowSpray(): boolean {
    const isSpray = (one: Finding) => one.question === 'more' && isRule(one.rule, 'password-spray');
    return this.seen.isBaseline === true && this.findings.every(isSpray);
  }
}

/** A row without an event is a state, which dates from when it began. */
function isBefore({ event, sinceUsecs = -Infinity, timeUsecs }: FactRow, through: number): boolean {
  return (event === undefined ? sinceUsecs : timeUsecs) < through;
}

/** If a habit was routine when it was seen, new HSMs are ignored. So are new keys, unless exports change pace. */
function listIgnoredKinds(
  habit: Finding,
  seen: SeenExtent,
  context: AuditContext,
): FootprintKind[] {
  const rows = [...uncutRowsOf(habit), ...laterRowsOf(habit)];
  const seenTimes = itemTimesUsecs(
    rows.filter((row) => isBefore(row, seen.throughUsecs)).sort(byTime),
  );
  if (seen.isStart !== true && !context.isRegular(seenTimes)) return [];
  const isExport = (habit.rule.amountsTo ?? actsOf(habit)[0]?.verb) === 'export';
  return isExport && !keepsItsPace(habit, seen, context) ? ['hsms'] : ['hsms', 'keys'];
}

function formatKeyIds(ids: readonly string[]): string {
  const handles = ids.map(handleOfId).filter((value) => /^\d+$/.test(value));
  if (handles.length === 0) return l10n.t('further keys');
  return formatKeys(handles.map((handle) => ({ handle, label: undefined })));
}

/** Whether a habit's exports or refusals were seen to have a rate, and stay below `burstFactor` times that. */
function keepsItsPace(
  habit: Finding,
  { throughUsecs, isBaseline }: SeenExtent,
  context: AuditContext,
) {
  const { burstFactor } = context.thresholds;
  const all = [...uncutRowsOf(habit), ...laterRowsOf(habit)];
  const exports = actionsIn(all).filter((row) => !row.isOnKeyOfLogin);
  const [rows, paced] = isOfRefusals(habit) ? [all, all] : [exports, firstPerKey(exports)];
  const holdsSince = (end: number): boolean | undefined => {
    const seen = rows.filter(({ timeUsecs }) => timeUsecs < end);
    const { length: count } = paced.filter(({ timeUsecs }) => timeUsecs < end);
    const occasions = isOfRefusals(habit) ? count : context.splitOccasions(seen).length;
    if (count < manyKeys || occasions < 2) return undefined;
    // A window holds at least one occasion, so that a monthly batch is not taken for a faster rate.
    const pause = lengthOf(seen) / (occasions - 1);
    const window = Math.max(rateWindowUsecs, pause);
    const limit = Math.ceil((burstFactor * count * window) / (occasions * pause));
    return shortestSpan(Float64Array.from(itemTimesUsecs(paced.slice(count))), limit) >= window;
  };
  // A baseline is renewed every night, and one night is too short to show a rate.
  if (isBaseline === true && holdsSince(throughUsecs - rateWindowUsecs) === false) return false;
  return holdsSince(throughUsecs) === true;
}

/**
 * A review of version 0.1.0 gives only the start of its last occasion. It is taken to cover what
 * followed, up to the first pause that is long both in itself and compared with those before it.
 */
function findLegacyReviewEnd(
  finding: Finding,
  through: number,
  { thresholds }: AuditContext,
): number {
  let end = -Infinity;
  let longest = 0;
  for (const { timeUsecs } of uncutRowsOf(finding)) {
    const limit = Math.max(thresholds.oneGoPause, thresholds.pauseFactor * longest);
    if (timeUsecs >= through && timeUsecs - Math.max(end, through - secondUsecs) > limit) break;
    const pause = timeUsecs - end;
    [end, longest] = [timeUsecs, pause > thresholds.occasionPause ? 0 : Math.max(longest, pause)];
  }
  return Math.max(through, end + 1);
}

/**
 * Whether a gap of several events extends past a review. Only for reviews without `covers`: the others
 * count the missing events.
 */
function isWiderGap(
  { amounts, lastUsecs = -Infinity }: FactRow,
  { throughUsecs, covers, isStart }: SeenExtent,
  { thresholds }: AuditContext,
): boolean {
  if (covers !== undefined || (amounts?.missing ?? 0) <= 1) return false;
  return lastUsecs >= throughUsecs + (isStart === true ? thresholds.reviewedGap : 0);
}

/** Reports a habit once: a finding that keeps coming back keeps its level only the first time. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { formatInteger } from '../../../log/text/quantities';
import type { AuditContext } from '../activity/auditContext';
import type { FactRow } from '../activity/tables/factRow';
import {
  lastingLevelOf,
  listReasons,
  type ExceptionLookup,
  type Finding,
  type Reasons,
} from '../detect/finding';
import { gradeFinding } from '../rules/levels';
import { byTime, countDays, once, startUsecsOf } from '../../series';
import type { UnreadTimes } from '../../unreadTimes';

/** A repeat of this many times the largest before keeps its level. */
const largerFactor = 3;

export function foldRepeats(
  findings: readonly Finding[],
  exceptionOf: ExceptionLookup,
  context: AuditContext,
): readonly Finding[] {
  const kindOf = (finding: Finding): string => {
    const { rule, question, rows } = finding;
    // Excused findings are grouped separately, or an excused first one would lower the later ones.
    const isExcused = rows.every((row) => exceptionOf(finding, row) !== undefined);
    return `${rule.id} ${lastingLevelOf(finding)} ${question} ${isExcused}`;
  };
  return [...groupBy(findings, ({ repeatKey }) => repeatKey)].flatMap(([key, own]) =>
    key === undefined
      ? own
      : [...groupBy(own, kindOf).values()].flatMap((alike) =>
          foldHabit(
            alike.sort((one, other) => startUsecsOf(one.rows) - startUsecsOf(other.rows)),
            context,
          ),
        ),
  );
}

/**
 * The first finding gives the number of occasions. A later one keeps its level if it is far larger
 * or still going on. The rest are low, and become one finding if they are many.
 * @param findings in time order
 */
function foldHabit(findings: readonly Finding[], context: AuditContext): readonly Finding[] {
  const [first, ...later] = findings;
  if (first === undefined || first.rule.isLevelSet === true) return findings;
  const { habitOccasions, alikeFactor } = context.thresholds;
  const starts = findings.map(({ rows }) => startUsecsOf(rows));
  const isOften =
    starts.length > habitOccasions &&
    (first.isCircumstantial === true || typeof first.repeatKey === 'object');
  if (!isOften && !context.isRegular(starts)) return findings;

  const sizeOf = ({ size, rows }: Finding): number => size ?? rows.length;
  // The first days of a log have no past, so they are compared with the days after them.
  const isUsualLater = (finding: Finding, at: number): boolean =>
    context.isEarly(startUsecsOf(finding.rows)) &&
    context.isRegular(
      later
        .slice(at)
        .flatMap((one) =>
          alikeFactor * sizeOf(one) >= sizeOf(finding) ? startUsecsOf(one.rows) : [],
        ),
    );
  const kept: Finding[] = [];
  const repeats: Finding[] = [];
  let peak = sizeOf(first);
  for (const [at, finding] of later.entries()) {
    const isLarger = sizeOf(finding) >= largerFactor * peak && !isUsualLater(finding, at);
    const isUnended = finding.isOngoing === true || finding.isFinal === true;
    (isUnended || isLarger ? kept : repeats).push(finding);
    peak = Math.max(peak, sizeOf(finding));
  }
  if (repeats.length === 0) return findings;

  const { unread } = context.facts;
  const often =
    countDays(starts) === starts.length
      ? l10n.t('{0} days', starts.length)
      : l10n.t('{0} occasions', formatInteger(starts.length));
  const count = l10n.t('This has happened on {0}.', unread.limit(often));
  const habit = Symbol('habit');
  const laterRows = once(() => repeats.flatMap(({ rows }) => rows).sort(byTime));
  const why = (rows: readonly FactRow[]): Reasons => [...listReasons(first, rows), count].join(' ');
  const { level, lowered } = gradeFinding(first.rule, ['repeat'], lastingLevelOf(first));
  const repeat = {
    level,
    lowered: [...first.lowered, ...lowered],
    repeatOf: habit,
    why: () => count,
  };
  const rest = repeats.length <= habitOccasions ? repeats : [mergeRepeats(repeats, first, unread)];
  return [
    { ...first, repeatKey: habit, occasions: () => starts.length, laterRows, why },
    ...kept,
    ...rest.map((one) => ({ ...one, ...repeat })),
  ];
}

function mergeRepeats(repeats: readonly Finding[], first: Finding, unread: UnreadTimes): Finding {
  const owners = new Map(repeats.flatMap((one) => one.rows.map((row) => [row, one] as const)));
  const { rule, level, lowered, question, alsoExcusedBy, isCircumstantial } = first;
  return {
    ...{ rule, level, lowered, question, alsoExcusedBy, isCircumstantial },
    rows: [...owners.keys()].sort(byTime),
    joins: 'none',
    describe(rows) {
      // The finding has the time of its first row, so that is the occasion to describe.
      const occasions = groupBy(rows, (row) => owners.get(row) ?? first);
      const [[owner, own] = [first, rows]] = occasions;
      const { headline, sentence } = owner.describe(own);
      if (occasions.size === 1) return { headline, sentence };
      const count = unread.limit(l10n.t('{0} repeats', formatInteger(occasions.size)));
      return { headline, sentence: l10n.t('{0} It is the first of {1}.', sentence, count) };
    },
  };
}

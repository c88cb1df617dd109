import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import type { AuditContext } from '../activity/auditContext';
import type { FactRow } from '../activity/tables/factTable';
import { isSerious } from '../detect/finding';
import { ruleText, type Match } from '../detect/match';
import { formatTimes } from '../phrases';
import { gradeOf } from '../rules/levels';
import { rankOf, type Exception } from '../rules/rule';
import { byTime, day, daysOf, groupedBy, runsOf, startOf } from '../series';

type Excuse = (match: Match, row: FactRow) => Exception | undefined;

/** An occasion that exceptions cover is no incident, so it cannot stand for those that they do not. */
function isExcused(match: Match, excuse: Excuse): boolean {
  return match.rows.every((row) => excuse(match, row) !== undefined);
}

/** Where the first occasion of a routine is excused, adds the first that is not. */
export function withUnexcusedRest(
  matches: readonly Match[],
  excuse: Excuse,
  context: AuditContext,
): readonly Match[] {
  return matches.flatMap((match) => {
    const { repeats, level } = match;
    if (repeats === undefined || !isSerious(level) || !isExcused(match, excuse)) return match;
    const open = repeats().filter((row) => excuse(match, row) === undefined);
    const [rows, ...later] = runsOf(open, context.thresholds.occasionPause, day);
    if (rows === undefined) return match;
    const why = (): string => l10n.t('An exception covers how this routine began, but not this.');
    const rest = { rows, why, occasions: () => later.length + 1, repeats: () => later.flat() };
    return [
      { ...match, repeats: undefined },
      { ...match, ...rest, agreeing: undefined },
    ];
  });
}

/**
 * Tells once what keeps coming back. Its first occasion keeps its level and gives the number, and
 * so does one that is far larger or still going on. The rest are low, and one finding if they are many.
 */
export function withHabitsFolded(
  matches: readonly Match[],
  excuse: Excuse,
  context: AuditContext,
): readonly Match[] {
  return [...groupedBy(matches, ({ habit }) => habit)].flatMap(([habit, own]) => {
    if (habit === undefined) return own;
    const alike = groupedBy(
      own,
      (one) => `${one.rule.id} ${one.level} ${one.question} ${isExcused(one, excuse)}`,
    );
    return [...alike.values()].flatMap((some) =>
      folded(
        some.sort((one, other) => startOf(one.rows) - startOf(other.rows)),
        context,
      ),
    );
  });
}

/** @param matches in time order */
function folded(matches: readonly Match[], context: AuditContext): readonly Match[] {
  const [first, ...later] = matches;
  if (first === undefined || first.rule.isLevelSet === true) return matches;
  const { routineDays, habitDays, habitOccasions, burstFactor, alikeFactor } = context.thresholds;
  const starts = matches.map(({ rows }) => startOf(rows));
  const isHigh = rankOf(first.level) >= rankOf('high');
  const isOften =
    starts.length > habitOccasions &&
    (first.isCircumstantial === true || typeof first.habit === 'object');
  if (!isOften && !context.isRoutine(starts, isHigh ? habitDays : routineDays)) return matches;
  const sizeOf = ({ size, rows }: Match): number => size ?? rows.length;
  const [kept, repeats]: [Match[], Match[]] = [[], []];
  let peak = sizeOf(first);
  // The log's first days have no past, so they are compared with those after them.
  const isMatchedLater = (match: Match, at: number): boolean =>
    context.isEarly(startOf(match.rows)) &&
    context.isRoutine(
      later
        .slice(at)
        .flatMap((one) => (alikeFactor * sizeOf(one) >= sizeOf(match) ? startOf(one.rows) : [])),
    );
  for (const [at, match] of later.entries()) {
    const isLarger = sizeOf(match) >= burstFactor * peak && !isMatchedLater(match, at);
    (match.isOngoing === true || isLarger ? kept : repeats).push(match);
    peak = Math.max(peak, sizeOf(match));
  }
  if (repeats.length === 0) return matches;
  const days = daysOf(starts);
  const habit =
    days === starts.length
      ? l10n.t('This has happened on {0} days.', days)
      : l10n.t('This has happened {0}.', formatTimes(starts.length));
  const told: Match = {
    ...first,
    occasions: () => starts.length,
    why: () => `${first.why?.() ?? ruleText(first.rule.description)} ${habit}`,
  };
  const grade = gradeOf(first.level, ['repeat']);
  const lowered = {
    level: grade.level,
    lowered: [...first.lowered, ...grade.lowered],
    why: () => habit,
    repeatOf: told,
    deed: undefined,
  };
  const rest = repeats.length <= habitOccasions ? repeats : [joined(repeats, first)];
  return [told, ...kept, ...rest.map((one) => ({ ...one, ...lowered }))];
}

function joined(repeats: readonly Match[], first: Match): Match {
  const owners = new Map<FactRow | undefined, Match>();
  for (const match of repeats) for (const row of match.rows) owners.set(row, match);
  const { rule, level, lowered, question, alsoExcusedBy, isCircumstantial } = first;
  return {
    ...{ rule, level, lowered, question, alsoExcusedBy, isCircumstantial },
    rows: ([...owners.keys()] as FactRow[]).sort(byTime),
    joins: 'none',
    tell(rows) {
      // The finding has the time of its first row.
      const told = owners.get(rows[0]) ?? first;
      const { headline, sentence } = told.tell(rows.filter((row) => owners.get(row) === told));
      const occasions = new Set(rows.map((row) => owners.get(row))).size;
      if (occasions === 1) return { headline, sentence };
      const count = formatInteger(occasions);
      return {
        headline,
        sentence: l10n.t('{0} It is the first of {1} repeats.', sentence, count),
      };
    },
  };
}

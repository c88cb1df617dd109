import type { Steps } from '../../log/slices';
import type { ClusterRecord } from '../record/clusterRecord';
import type { Place } from '../record/recordLog';
import { tellActions } from './activity/activityWords';
import { AuditContext } from './activity/auditContext';
import { readHistory } from './activity/history';
import { RecordFacts } from './activity/recordFacts';
import { routineOf } from './activity/routine';
import { resolveWhere } from './activity/ruleValues';
import { deedOf, ruleOf } from './activity/stakes';
import { actionsIn } from './activity/tables/actionTable';
import type { FactRow } from './activity/tables/factTable';
import { assumptionsOf } from './detect/assumptions/assumptions';
import { conditionMatches } from './detect/conditions';
import { detected } from './detect/detection';
import type { Search } from './detect/detector';
import { isOpen, isSerious } from './detect/finding';
import { observedInListings } from './detect/listed/listedFindings';
import { MatchFinding, type Match } from './detect/match';
import { notesOn, undecided } from './detect/notTested';
import { observedMatches, observedNotTested } from './detect/observations';
import { groupFindings } from './incidents/grouping';
import { excuser } from './reduce/exceptions';
import { withFailuresFolded } from './reduce/failedAssumptions';
import { restOfLogins } from './reduce/related';
import { withHabitsFolded, withUnexcusedRest } from './reduce/repeats';
import { gradeOf } from './rules/levels';
import { usesCondition, type Rule, type RuleSet } from './rules/rule';
import {
  addTo,
  byTime,
  day,
  dayOf,
  distinct,
  endOf,
  groupedBy,
  startOf,
  visitInSteps,
} from './series';
import { ranked, type NotTested, type Verdict, type VerdictScope } from './verdict';
import { formerIncidentNotes } from './words/formerIncidents';

/**
 * Applies rules to a record, in steps of about a millisecond. Everything up to the end of the period
 * is judged, because it teaches what is routine; then what was over before the period is dropped.
 */
export function* verdictInSteps(
  record: ClusterRecord,
  given: RuleSet,
  {
    from = -Infinity,
    to = Infinity,
    isPart = false,
    differingCopies = 0,
    observed: asked = [],
    readAt,
  }: VerdictScope = {},
): Steps<Verdict> {
  const facts = yield* RecordFacts.read(record, from, to, isPart);
  const history = yield* readHistory(facts);
  const observed = [...asked, ...observedInListings(facts)];
  const applies = ({ id, method }: Rule): boolean =>
    method !== 'observation' ||
    id === 'assumption-fails' ||
    observed.some((one) => one.rules.includes(id));
  const rules = { ...given, rules: given.rules.filter(applies) };
  const context = yield* AuditContext.of(facts, history, rules, readAt);
  const notTested: NotTested[] = [];
  const byCondition: Match[] = [];
  for (const written of rules.rules) {
    const { rule, mistakes } = resolveRule(written, facts);
    const reason = yield* undecided(rule, context);
    if (mistakes.length > 0)
      notTested.push({ rule: written, cause: 'rule', reason: mistakes.join(' ') });
    else if (reason !== undefined) notTested.push({ rule: written, ...reason });
    // A team's rule may still match on what the log does show.
    const canMatch = mistakes.length === 0 && (reason === undefined || rule.method === undefined);
    if (canMatch && usesCondition(rule))
      yield* collect(conditionMatches(rule, context), byCondition);
  }
  notTested.push(...observedNotTested(observed, rules.rules));
  const exceptionNotes: string[] = [];
  const excuse = excuser(rules, facts, exceptionNotes);
  const asFound = withHabitsFolded(yield* detected(context), excuse, context);
  const byDetector = [...asFound, ...restOfLogins(asFound, context)];
  context.setApart(byDetector.filter(isDeparture));
  const found = withoutOverlap(
    withHabitsFolded(byCondition, excuse, context),
    withRepeats(withUnexcusedRest(byDetector, excuse, context), from),
  );
  const notes = [
    ...observed.flatMap((one) => one.notes ?? []),
    ...notesOn(context, differingCopies),
    ...exceptionNotes,
  ];
  const findingsOf = (match: Match): readonly MatchFinding[] =>
    Array.from(
      groupedBy(match.rows, (row) => excuse(match, row)),
      ([exception, rows]) => new MatchFinding(match, rows, exception),
    );
  const each: MatchFinding[] = [];
  const add = (match: Match): void => void each.push(...findingsOf(match));
  yield* visitInSteps(found, add, 256);
  yield* visitInSteps(yield* routineChanges(found, context), add, 256);
  yield* visitInSteps(observedMatches(observed, rules.rules, context, to, each), add, 256);
  const assumptions = yield* assumptionsOf(context);
  const all = withFailuresFolded(each, assumptions, context, findingsOf);
  const repeats = groupedBy(all, ({ match, exception }) =>
    exception ? undefined : match.repeatOf,
  );
  for (const finding of all.filter(({ level }) => isSerious(level))) {
    const { match } = finding;
    finding.findLater = () =>
      match.repeats?.().filter((row) => excuse(match, row) === undefined) ??
      repeats
        .get(match)
        ?.flatMap(({ rows }) => rows)
        .sort(byTime) ??
      [];
  }
  const incidents = yield* groupFindings(all, rules.reviews ?? [], context);
  const findings = inPeriod(all, from);
  facts.scan.release();
  yield;
  const order = ranked(findings, incidents);
  const reviewed = (rules.reviews ?? []).map(({ incident }) => incident);
  notes.push(...formerIncidentNotes({ ...order, context, from, isPart, notTested }, reviewed));
  return {
    from,
    to,
    isPart,
    rules,
    rulesWithoutInput: given.rules.filter((rule) => !applies(rule)),
    ...order,
    routine: [...routineOf(context), ...observed.flatMap((one) => one.routine?.(context) ?? [])],
    notTested,
    assumptions,
    notes,
    differingCopies,
    facts,
    history,
    context,
  };
}

/** Whether its acts are a part of an incident, and so say nothing about what is usual. */
function isDeparture({ level, question, occasions, lowered }: Match): boolean {
  const beginsRoutine = question === 'new' && occasions !== undefined;
  return (
    (isSerious(level) || lowered.includes('same-login')) && question !== 'stopped' && !beginsRoutine
  );
}

/** Adds the later occasions of each serious routine that began before the period. */
function withRepeats(matches: readonly Match[], from: number): readonly Match[] {
  return matches.flatMap((match) => {
    const rows =
      isSerious(match.level) && endOf(match.rows) < from ? (match.repeats?.() ?? []) : [];
    if (rows.length === 0) return match;
    return [
      match,
      {
        ...match,
        ...gradeOf(match.level, ['repeat']),
        rows,
        repeatOf: match,
        isContext: true,
        joins: 'none',
        deed: undefined,
      },
    ];
  });
}

/**
 * The changes to users that are no finding by themselves, on the days around those that are. However
 * often an admin resets passwords, the reset before an export is part of that story.
 */
function* routineChanges(found: readonly Match[], context: AuditContext): Steps<readonly Match[]> {
  const rule = context.rule('user-changed');
  if (rule === undefined) return [];
  const days = new Set<number>();
  const told = new Set<Place | undefined>();
  for (const { level, rows, began, activity, joins, rule: own } of found) {
    if (activity !== undefined && ruleOf(activity) === 'user-changed' && joins !== 'start')
      for (const { event } of rows) told.add(event);
    if (joins === 'none' || !isSerious(own.isLevelSet === true ? own.level : level)) continue;
    const start = began ?? startOf(rows);
    const end = joins === 'start' || rows[0]?.event === undefined ? start : endOf(rows);
    for (let at = dayOf(start - day); at <= dayOf(end + day); at++) days.add(at);
  }
  const changes: Match[] = [];
  const tell = (rows: readonly FactRow[]) => tellActions(actionsIn(rows));
  for (const activity of context.activities.filter((one) => ruleOf(one) === 'user-changed')) {
    const { times } = activity;
    for (const range of activity.runs(context.thresholds.occasionPause)) {
      if (!days.has(dayOf(times[range.from] ?? 0)) && !days.has(dayOf(times[range.to - 1] ?? 0)))
        continue;
      const rows = activity.rows(range).filter(({ event }) => !told.has(event));
      const grade = gradeOf(rule.level);
      if (
        rows.length > 0 &&
        changes.push({ rule, ...grade, rows, tell, isContext: true, deed: deedOf(activity) }) %
          64 ===
          0
      )
        yield;
    }
  }
  return changes;
}

/**
 * What reaches into the period. A habit that began before it is told by its repeats, at its first
 * level, until its incident is reviewed.
 */
function inPeriod(all: readonly MatchFinding[], from: number): readonly MatchFinding[] {
  const past = new Map<Match | undefined, MatchFinding>();
  for (const one of all)
    if (one.last < from && isOpen(one) && isSerious(one.level)) past.set(one.match, one);
  const standing = new Set<MatchFinding>();
  return all.flatMap((finding) => {
    const { match, incident, exception } = finding;
    const first = exception === undefined ? past.get(match.repeatOf) : undefined;
    const part = first && !standing.has(first) ? finding.standingFor(first, from) : undefined;
    if (first !== undefined && part !== undefined) standing.add(first);
    return (
      part ??
      (match.isContext === true && incident === undefined ? [] : (finding.since(from) ?? []))
    );
  });
}

function* collect(matches: Search<Match>, into: Match[]): Steps<void> {
  for (const match of matches) {
    if (match === undefined || into.push(match) % 1024 === 0) yield;
  }
}

/** Built-in rules are written in the spelling of the tables already. */
function resolveRule(
  rule: Rule,
  facts: RecordFacts,
): { readonly rule: Rule; readonly mistakes: readonly string[] } {
  if (rule.method !== undefined) return { rule, mistakes: [] };
  const own = resolveWhere(rule.where, rule.table, facts);
  const raised = resolveWhere(rule.raise?.where ?? {}, rule.table, facts);
  const raise = rule.raise && { ...rule.raise, where: raised.where };
  return {
    rule: { ...rule, where: own.where, raise },
    mistakes: [...own.mistakes, ...raised.mistakes],
  };
}

/**
 * Where a rules file asks for every match of a rule, its detector finds some of them again. Those
 * are told once, with the detector's reason.
 */
function withoutOverlap(
  byCondition: readonly Match[],
  byDetector: readonly Match[],
): readonly Match[] {
  const owners = new Map<Rule, Map<Place | undefined, Match>>();
  for (const match of byCondition.filter(({ rule }) => rule.method === 'both')) {
    const own = owners.get(match.rule) ?? new Map<Place | undefined, Match>();
    owners.set(match.rule, own);
    for (const { event } of match.rows) own.set(event, match);
  }
  const reasons = new Map<Match, Match['why'][]>();
  const others = byDetector.flatMap((match) => {
    const own = owners.get(match.rule);
    if (own === undefined) return match;
    for (const owner of distinct(match.rows.map(({ event }) => own.get(event))))
      addTo(reasons, owner, match.why);
    const rows = match.rows.filter(({ event }) => !own.has(event));
    return rows.length === 0 ? [] : { ...match, rows };
  });
  const explained = byCondition.map((match) => {
    const why = reasons.get(match)?.[0];
    return why === undefined ? match : { ...match, why: () => why() ?? match.why?.() };
  });
  return [...explained, ...others];
}

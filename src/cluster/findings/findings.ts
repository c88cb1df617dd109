import * as l10n from '@vscode/l10n';
import type { Steps } from '../../log/slices';
import type { ClusterRecord } from '../record/clusterRecord';
import type { Place } from '../record/recordLog';
import { readHistory, type History } from './activities';
import { Baseline } from './baseline';
import { accountMatches } from './detectors/accounts';
import { activityMatches } from './detectors/activityMatches';
import { conditionMatches } from './detectors/conditions';
import { failedCommands } from './detectors/failedCommands';
import { floods } from './detectors/floods';
import { missingEventMatches, stoppedRoutines } from './detectors/missing';
import { refusalSeries } from './detectors/refusals';
import { RefusedLogins } from './detectors/refusedLogins';
import { silentHsms } from './detectors/silentHsms';
import { groupFindings } from './grouping';
import { observedInListings } from './listed/listedFindings';
import { MatchFinding, type Match, type Matches } from './match';
import { notesOn, undecided } from './notTested';
import { observedMatches, observedNotTested } from './observations';
import { RecordFacts } from './recordFacts';
import { routineOf, type TalliedRoutine } from './routine';
import { usesCondition, type Exception, type Rule, type RuleSet } from './rule';
import { resolveWhere } from './ruleValues';
import { addTo, distinct, groupedBy, visitInSteps } from './series';
import type { FactRow } from './tables/factTable';
import { rowTest } from './values';
import { ranked, type NotTested, type Verdict, type VerdictScope } from './verdict';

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
  }: VerdictScope = {},
): Steps<Verdict> {
  const facts = yield* RecordFacts.read(record, from, to, isPart);
  const history = yield* readHistory(facts);
  const observed = [...asked, ...observedInListings(facts)];
  const applies = ({ id, method }: Rule): boolean =>
    method !== 'observation' || observed.some((one) => one.rules.includes(id));
  const rules = { ...given, rules: given.rules.filter(applies) };
  const baseline = new Baseline(facts, rules);
  const routine = routineOf(history, baseline);
  const notTested: NotTested[] = [];
  const byCondition: Match[] = [];
  for (const written of rules.rules) {
    const { rule, mistakes } = resolveRule(written, facts);
    const reason = undecided(rule, history, baseline);
    if (mistakes.length > 0)
      notTested.push({ rule: written, cause: 'rule', reason: mistakes.join(' ') });
    else if (reason !== undefined) notTested.push({ rule: written, cause: 'log', reason });
    if (mistakes.length === 0 && usesCondition(rule))
      yield* collect(conditionMatches(rule, baseline), byCondition);
  }
  notTested.push(...observedNotTested(observed, rules.rules));
  const detected: Match[] = [];
  yield* collect(detections(history, routine, baseline), detected);
  const notes = [
    ...observed.flatMap((one) => one.notes ?? []),
    ...notesOn(baseline, differingCopies),
  ];
  const excuse = excuser(rules, facts, notes);
  const all: MatchFinding[] = [];
  const add = (match: Match): void => {
    for (const [exception, rows] of groupedBy(match.rows, (row) => excuse(match, row)))
      all.push(new MatchFinding(match, rows, exception));
  };
  yield* visitInSteps(withoutOverlap(byCondition, detected), add, 256);
  yield* visitInSteps(observedMatches(observed, rules.rules, facts, to, all), add, 256);
  const incidents = yield* groupFindings(all, rules.reviews ?? [], baseline);
  const findings = all
    .filter(({ match, incident }) => match.isContext !== true || incident !== undefined)
    .flatMap((finding) => finding.since(from) ?? []);
  facts.scan.release();
  yield;
  const order = ranked(findings, incidents);
  return {
    from,
    to,
    isPart,
    rules,
    rulesWithoutInput: given.rules.filter((rule) => !applies(rule)),
    ...order,
    routine: routine.map((one) => one.routine),
    notTested,
    notes,
    differingCopies,
    facts,
    history,
  };
}

function* detections(
  history: History,
  routine: readonly TalliedRoutine[],
  baseline: Baseline,
): Matches {
  const refused = new RefusedLogins(yield* refusalSeries(history, baseline), history, baseline);
  yield* refused.matches();
  yield* activityMatches(
    history,
    routine.map((one) => one.routine),
    refused.before,
    baseline,
  );
  yield* accountMatches(history, baseline);
  yield* floods(history, baseline);
  yield* failedCommands(baseline);
  yield* missingEventMatches(baseline);
  yield* silentHsms(history, baseline);
  yield* stoppedRoutines(routine, baseline);
}

function* collect(matches: Matches, into: Match[]): Steps<void> {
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
  detected: readonly Match[],
): readonly Match[] {
  const owners = new Map<Rule, Map<Place | undefined, Match>>();
  for (const match of byCondition.filter(({ rule }) => rule.method === 'both')) {
    const own = owners.get(match.rule) ?? new Map<Place | undefined, Match>();
    owners.set(match.rule, own);
    for (const { event } of match.rows) own.set(event, match);
  }
  const reasons = new Map<Match, (string | undefined)[]>();
  const others = detected.flatMap((match) => {
    const own = owners.get(match.rule);
    if (own === undefined) return match;
    for (const owner of distinct(match.rows.map(({ event }) => own.get(event))))
      addTo(reasons, owner, match.why);
    const rows = match.rows.filter(({ event }) => !own.has(event));
    return rows.length === 0 ? [] : { ...match, rows };
  });
  const explained = byCondition.map((match) => {
    const why = reasons.get(match)?.[0];
    return why === undefined ? match : { ...match, why };
  });
  return [...explained, ...others];
}

/**
 * Returns a function that finds the exception for one row of a match.
 * @param notes gets a sentence for each value that can never match
 */
function excuser(
  { rules, exceptions }: RuleSet,
  facts: RecordFacts,
  notes: string[],
): (match: Match, row: FactRow) => Exception | undefined {
  const tests = exceptions.flatMap((exception) => {
    const table = rules.find(({ id }) => id === exception.rule)?.table;
    if (table === undefined) return [];
    const { where, mistakes } = resolveWhere(exception.where, table, facts);
    for (const mistake of mistakes)
      notes.push(
        l10n.t(
          'An exception to {0} has a value that matches nothing. {1}',
          exception.rule,
          mistake,
        ),
      );
    return { exception, covers: rowTest(where) };
  });
  return ({ rule, alsoExcusedBy }, row) =>
    tests.find(({ exception: { rule: id, since = -Infinity, until }, covers }) => {
      const isMeant = id === rule.id || id === alsoExcusedBy;
      return isMeant && row.time >= since && row.time < until && covers(row);
    })?.exception;
}

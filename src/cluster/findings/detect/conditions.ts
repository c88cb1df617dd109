import * as l10n from '@vscode/l10n';
import { addTo } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { describeActions } from '../activity/actionWording';
import type { AuditContext } from '../activity/auditContext';
import type { RecordFacts } from '../activity/recordFacts';
import { resolveWhere } from '../activity/ruleValues';
import { ActionRow, readActionRows, actionsIn } from '../activity/tables/actionTable';
import { readClusterRows } from '../activity/tables/clusterTable';
import { readCurrentKeyRows } from '../activity/tables/currentKeyTable';
import type { FactRow, TableRows } from '../activity/tables/factRow';
import { readKeyRows } from '../activity/tables/keyTable';
import { LoginRow, readLoginRows } from '../activity/tables/loginTable';
import { readUserRows } from '../activity/tables/userTable';
import { describeClause, type Wording } from '../activity/wording';
import { formatLength, formatName, formatTimes } from '../../phrases';
import { gradeFinding } from '../rules/levels';
import { isRule, usesCondition, type Rule } from '../rules/rule';
import { ruleText } from '../rules/ruleWording';
import { compileWhere, type Where } from '../rules/values';
import { byTime, endUsecsOf, lengthOf, visitInSteps } from '../../series';
import type { DetectorRun } from './detector';
import type { Finding, Reasons } from './finding';
import type { NotTested } from './needs';
import { explainUndecided } from './notTested';

/** Reads each table of `tableSchemas` from a record. A table may skip the rows that cannot match `where`. */
const factTables: Readonly<Record<string, (facts: RecordFacts, where: Where) => TableRows>> = {
  logins: readLoginRows,
  actions: readActionRows,
  users: readUserRows,
  keys: readKeyRows,
  cluster: readClusterRows,
  currentKeys: readCurrentKeyRows,
};

const rowsPerStep = 256;

/** Applies the rules that have a `where`, and lists the rules of any kind that the log cannot decide. */
export function* applyConditions(
  rules: readonly Rule[],
  context: AuditContext,
): Steps<{ readonly findings: readonly Finding[]; readonly notTested: readonly NotTested[] }> {
  const [findings, notTested] = [[] as Finding[], [] as NotTested[]];
  for (const written of rules) {
    const { rule, mistakes } = resolveRule(written, context.facts);
    if (mistakes.length > 0) {
      notTested.push({ rule: written, cause: 'rule', reason: mistakes.join(' ') });
      continue;
    }
    const reason = yield* explainUndecided(rule, context);
    if (reason !== undefined) notTested.push({ rule: written, ...reason });
    // A team's rule may still match on what the log does show. `missingOn` and `takenIn` say only what is certain.
    const mayMatch =
      rule.method === undefined || 'missingOn' in rule.where || 'takenIn' in rule.where;
    if (!usesCondition(rule) || (reason !== undefined && !mayMatch)) continue;
    const rows = yield* findMatchingRows(rule, context);
    const search =
      rule.method === undefined ? reportRows(rule, rows) : reportOccasions(rule, rows, context);
    for (const finding of search)
      if (finding === undefined || findings.push(finding) % 1024 === 0) yield;
  }
  return { findings, notTested };
}

/** Converts the values in a team's rule to those of the tables. Built-in rules need no conversion. */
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

/** A team's rule has one finding for each row. */
function* reportRows(rule: Rule, rows: readonly FactRow[]): DetectorRun<Finding> {
  const isRaised = compileWhere(rule.raise?.where ?? {});
  const describe = ([row]: readonly FactRow[]): Wording => {
    const title = ruleText(rule.title);
    const headline = row?.subject ? l10n.t('{0}: {1}', title, row.subject.name) : title;
    return { headline, sentence: row?.sentence ?? '' };
  };
  for (const row of rows) {
    const anchor = row.subject && { subject: row.subject.id, isDated: false };
    const grade = gradeFinding(rule, [], isRaised(row) ? rule.raise?.level : undefined);
    yield { ...grade, rows: [row], isByCondition: true, anchor, describe };
  }
}

/** A built-in rule has one finding for each occasion of each subject. */
function* reportOccasions(
  rule: Rule,
  rows: readonly FactRow[],
  context: AuditContext,
): DetectorRun<Finding> {
  const subjects = new Map<string, FactRow[]>();
  yield* visitInSteps(rows, (row) => addTo(subjects, subjectKey(row), row), rowsPerStep);
  const why = (): Reasons =>
    rule.method === 'both' ? l10n.t('The rules file asks for every such finding.') : undefined;
  const describe = (own: readonly FactRow[]): Wording => describeRows(rule, own);
  for (const [subject, own] of subjects) {
    for (const occasion of context.splitOccasions(own.sort(byTime))) {
      const isSetUp = rule.isNormalInSetUp === true && context.isInSetUp(endUsecsOf(occasion));
      const [first] = occasion;
      yield {
        ...gradeFinding(rule, [isSetUp && 'set-up']),
        rows: occasion,
        beganUsecs: first?.sinceUsecs,
        isByCondition: true,
        repeatKey: isSetUp ? undefined : subject,
        mergeKey: first instanceof ActionRow ? `${rule.id} ${kindOf(first)}` : undefined,
        why,
        describe,
      };
    }
  }
}

function* findMatchingRows(
  { table, where }: Rule,
  { facts }: AuditContext,
): Steps<readonly FactRow[]> {
  const isFound = compileWhere(where);
  const rows: FactRow[] = [];
  let tested = 0;
  for (const row of factTables[table]?.(facts, where) ?? []) {
    if (row === undefined || ++tested % rowsPerStep === 0) yield;
    if (row !== undefined && isFound(row)) rows.push(row.adaptTo?.(where) ?? row);
  }
  return rows;
}

/** The key by which rows are grouped before they are split into occasions. */
function subjectKey(row: FactRow): string {
  if (!(row instanceof ActionRow)) return row.involved.users?.[0] ?? '';
  return JSON.stringify([row.sender?.toString(), kindOf(row), row.verb ?? row.hsm]);
}

function kindOf({ verb, opcode, keyKind }: ActionRow): string {
  return `${verb ?? opcode} ${keyKind === 'session'}`;
}

function describeRows(rule: Rule, rows: readonly FactRow[]): Wording {
  const [first] = rows;
  if (first instanceof ActionRow) {
    const wording = describeActions(actionsIn(rows));
    if (!isRule(rule, 'user-without-quorum')) return wording;
    const action = l10n.t('{0} without quorum approval', wording.action ?? '');
    return { ...wording, action, headline: `${wording.who ?? ''} ${action}` };
  }
  const { clause, sentence = '', guidance } = first ?? {};
  // `who` is set even if the headline is the rule's title, so that a joined headline does not repeat the user.
  const wording = clause
    ? describeClause(clause.who, clause.action)
    : {
        headline: ruleText(rule.title),
        ...(first instanceof LoginRow && { who: formatName(first.user) }),
      };
  if (rows.length === 1) return { ...wording, sentence, guidance };
  const repeats = l10n.t(
    'This happened {0} in {1}.',
    formatTimes(rows.length),
    formatLength(lengthOf(rows)),
  );
  return { ...wording, sentence: `${sentence} ${repeats}` };
}

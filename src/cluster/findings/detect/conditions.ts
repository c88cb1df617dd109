import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/slices';
import { verbOf } from '../activity/actionWords';
import { tellActions } from '../activity/activityWords';
import type { AuditContext } from '../activity/auditContext';
import { ActionRow, actionsIn } from '../activity/tables/actionTable';
import type { FactRow } from '../activity/tables/factTable';
import { factTables } from '../activity/tables/factTables';
import { formatLength, formatTimes } from '../phrases';
import { gradeOf } from '../rules/levels';
import { isRule, type Rule } from '../rules/rule';
import { rowTest } from '../rules/values';
import { addTo, byTime, endOf, lengthOf } from '../series';
import type { Search } from './detector';
import { ruleText, type Match, type Telling } from './match';

const rowsPerStep = 256;

/** Finds the rows of a rule's table that meet its conditions. */
export function* conditionMatches(rule: Rule, context: AuditContext): Search<Match> {
  const rows = yield* matchingRows(rule, context);
  const tell = (own: readonly FactRow[]): Telling => tellRows(rule, own);
  if (rule.method === undefined) {
    const { raise, level } = rule;
    const isRaised = rowTest(raise?.where ?? {});
    for (const row of rows) {
      const identity = row.subject && { subject: row.subject.id, isDated: false };
      const grade = gradeOf(raise && isRaised(row) ? raise.level : level);
      yield { rule, ...grade, rows: [row], tell, identity };
    }
    return;
  }
  const subjects = new Map<string, FactRow[]>();
  for (const row of rows) {
    addTo(subjects, subjectOf(row), row);
    yield;
  }
  const why = (): string | undefined =>
    rule.method === 'both' ? l10n.t('The rules file asks for every such finding.') : undefined;
  // These cannot be avoided while a cluster is being set up.
  const isPartOfSetUp = isRule(rule, 'shared-account', 'key-store-reset');
  for (const [subject, own] of subjects) {
    for (const occasion of context.occasionsOf(own.sort(byTime))) {
      const isSetUp = isPartOfSetUp && context.isSetUp(endOf(occasion));
      const grade = gradeOf(rule.level, [isSetUp && 'set-up']);
      const habit = isSetUp ? undefined : subject;
      const [first] = occasion;
      const deed = first instanceof ActionRow ? `${rule.id} ${kindOf(first)}` : undefined;
      yield { rule, ...grade, rows: occasion, began: first?.since, habit, deed, why, tell };
    }
  }
}

function* matchingRows({ table, where }: Rule, { facts }: AuditContext): Steps<readonly FactRow[]> {
  const isFound = rowTest(where);
  const rows: FactRow[] = [];
  let tested = 0;
  for (const row of factTables[table]?.rows(facts, where) ?? []) {
    if (row === undefined || ++tested % rowsPerStep === 0) yield;
    if (row !== undefined && isFound(row)) rows.push(row.shownFor?.(where) ?? row);
  }
  return rows;
}

/** Rows with the same subject can be one occasion. */
function subjectOf(row: FactRow): string {
  if (!(row instanceof ActionRow)) return row.involved.users?.[0] ?? '';
  return JSON.stringify([row.by, kindOf(row), verbOf(row.opcode) ?? row.hsm]);
}

function kindOf({ opcode, keyKind }: ActionRow): string {
  return `${verbOf(opcode) ?? opcode} ${keyKind === 'session'}`;
}

function tellRows(rule: Rule, rows: readonly FactRow[]): Telling {
  const [first] = rows;
  const title = ruleText(rule.title);
  if (rule.method === undefined) {
    const headline = first?.subject ? l10n.t('{0}: {1}', title, first.subject.name) : title;
    return { headline, sentence: first?.sentence ?? '' };
  }
  if (first instanceof ActionRow) {
    const told = tellActions(actionsIn(rows));
    if (!isRule(rule, 'user-without-quorum')) return told;
    return { ...told, headline: l10n.t('{0} without quorum approval', told.headline) };
  }
  const sentence = first?.sentence ?? '';
  const headline = rule.table === 'users' ? sentence.replace(/\.$/, '') : title;
  if (rows.length === 1) return { headline, sentence };
  const repeats = l10n.t(
    'This happened {0} in {1}.',
    formatTimes(rows.length),
    formatLength(lengthOf(rows)),
  );
  return { headline, sentence: `${sentence} ${repeats}` };
}

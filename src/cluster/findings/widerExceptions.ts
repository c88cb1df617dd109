/** How far an exception reaches beyond its finding: to a family of accounts, and to other incidents. */
import * as l10n from '@vscode/l10n';
import type { AccountFamily } from './activity/activity';
import { isOfFamily } from './activity/families';
import { actionsIn, type ActionRow } from './activity/tables/actionTable';
import { allRowsOf } from './detect/finding';
import { isSerious, isUrgent, type RuleSet } from './rules/rule';
import { compileCondition } from './rules/values';
import { distinct, startUsecsOf } from '../series';
import { openIncidents, type Verdict } from './verdict';
import type { DescribedFinding } from './wording/describedFinding';
import type { Incident } from './wording/incident';
import { proposeException, type ExceptionProposal } from './wording/proposedExceptions';

export interface ExceptionOffer {
  readonly findings: readonly {
    headline: string;
    isMinor?: boolean;
    narrow: ExceptionProposal;
    wide?: ExceptionProposal | undefined;
  }[];
  /** Its review is offered instead of exceptions that would silence nothing new. */
  readonly incident?: Incident;
  /** `formatEffect` for each change of the rules; empty if the logs cannot be judged now. */
  readonly effectsOf?: (rules: RuleSet, changed: readonly RuleSet[]) => Promise<readonly string[]>;
}

/**
 * An exception for all accounts of a family, from the first of their open findings of that rule. Whoever
 * can create an account can choose such a name. So an urgent rule is widened only to what one named sender
 * does to them, and an export of lasting keys never. Nor is a minor finding: that would excuse a burst.
 */
export function proposeFamilyException(
  finding: DescribedFinding,
  verdict: Verdict,
): ExceptionProposal | undefined {
  const [{ rule, level, plain }, { context }] = [finding, verdict];
  const isExport = (row: ActionRow): boolean => row.verb === 'export' && row.keyKind !== 'session';
  if (!isSerious(level) || actionsIn(allRowsOf(plain)).some(isExport)) return undefined;
  const { where } = proposeException(finding);
  const columnsOf = (one: DescribedFinding, family: AccountFamily): readonly string[] =>
    ['by', 'user'].filter(
      (column) =>
        column in where &&
        allRowsOf(one.plain).every((row) => isOfFamily(family, row.value(column), context)),
    );
  const family = distinct(context.activities.map(({ subject }) => subject))
    .filter((one) => typeof one === 'object')
    .find((one) => columnsOf(finding, one).length > 0);
  if (family === undefined) return undefined;
  const [columns, { label }] = [columnsOf(finding, family), family];
  if (isUrgent(rule.level) && (columns.includes('by') || !('by' in where))) return undefined;
  const alike = openIncidents(verdict)
    .flatMap(({ findings }) => findings)
    .filter((one) => one.rule === rule && columnsOf(one, family).length > 0);
  const strangers = distinct(context.facts.record.users.map(({ name }) => name)).filter(
    (name) => compileCondition(label)(name) && !isOfFamily(family, name, context),
  );
  // Drop the conditions on keys, because each account has its own.
  const { key: _key, wrappingKey: _wrappingKey, ...anyKey } = where;
  const wide = Object.fromEntries(columns.map((column) => [column, label]));
  return {
    ...{ rule, family: { label, strangers } },
    where: { ...('by' in wide ? anyKey : where), ...wide },
    sinceUsecs: Math.min(...[finding, ...alike].map((one) => startUsecsOf(one.plain.rows))),
  };
}

/**
 * Says what further exceptions do to a verdict. Ids cannot be compared, because an incident that loses
 * its first finding gets a new one: it is closed when none of its serious rows is left open.
 */
export function formatEffect(before: Verdict, after: Verdict): string {
  const rowsOf = ({ findings }: Incident): readonly string[] =>
    findings
      .filter(({ level }) => isSerious(level))
      .flatMap(({ rule, plain }) =>
        allRowsOf(plain).map((row) => `${rule.id} ${row.event ?? JSON.stringify(row.involved)}`),
      );
  const left = openIncidents(after);
  const leftRows = new Set(left.flatMap(rowsOf));
  const touched = openIncidents(before).filter(
    (one) => !rowsOf(one).every((row) => leftRows.has(row)),
  );
  const closed = touched.filter((one) => !rowsOf(one).some((row) => leftRows.has(row)));
  const urgent = closed.filter(({ level }) => isUrgent(level)).length;
  const count = closed.length === 1 ? l10n.t('1 incident') : l10n.t('{0} incidents', closed.length);
  const what = urgent > 0 ? l10n.t('{0} ({1} high or critical)', count, urgent) : count;
  const cut = touched.length - closed.length;
  return cut > 0
    ? l10n.t('Closes {0}, silences part of {1} more, and leaves {2} open.', what, cut, left.length)
    : l10n.t('Closes {0} and leaves {1} open.', what, left.length);
}

/** What "This is normal here" offers for an incident. */
import * as l10n from '@vscode/l10n';
import { actionsIn } from '../activity/tables/actionTable';
import { allRowsOf } from '../detect/finding';
import { formatName, formatSome } from '../../phrases';
import { isRule, isSerious, type Rule } from '../rules/rule';
import { ruleText } from '../rules/ruleWording';
import { tableSchemas } from '../rules/tableSchemas';
import type { Where } from '../rules/values';
import { startUsecsOf } from '../../series';
import { buildWhere, buildSubjectWhere, type DescribedFinding } from './describedFinding';
import type { Incident } from './incident';

/** An exception without its reason and its end. */
export interface ExceptionProposal {
  readonly rule: Rule;
  readonly where: Where;
  readonly sinceUsecs: number;
  /** Whether it names only keys that are gone, so that it would silence nothing new. */
  readonly isSpent?: boolean;
  /** If it is for a family: `tenant_*`, and the other accounts that match that. */
  readonly family?: { readonly label: string; readonly strangers: readonly string[] };
}

/** Columns that narrow an exception, so that it does not excuse another command or another wrapping key. */
const circumstances = ['opcode', 'keyKind', 'role', 'wrappingKey'];

/** A dialog cannot scroll, so only this many values of a column are named. */
const maxListed = 60;

/**
 * Lists what can be excepted. Not log damage, nor a finding without a subject: that would silence its whole rule. Nor one with
 * a hidden name, because the rules file would then have the password.
 */
export function listExceptable({ findings }: Incident): readonly DescribedFinding[] {
  const some = findings
    .filter(({ hasHiddenName }) => !hasHiddenName)
    .filter(({ rule }) => !isRule(rule, 'events-missing', 'log-changed', 'log-deleted'))
    .filter(({ subject }) => Object.keys(subject).length > 0);
  return some.some(({ level }) => isSerious(level)) ? some : [];
}

/**
 * The narrowest exception that covers a finding, with the later occasions of its habit. Many session
 * keys are not listed, because their handles do not last.
 */
export function proposeException({
  plain: first,
  rule,
  subject: own,
}: DescribedFinding): ExceptionProposal {
  const all = { ...first, rows: allRowsOf(first) };
  // One later command by an unknown sender would make it an exception for everyone.
  const isNamed = Object.keys(own).every((column) => column in buildSubjectWhere(all, Infinity));
  const plain = isNamed ? all : first;
  const columns = circumstances.filter((one) => one in (tableSchemas[rule.table]?.columns ?? {}));
  const how = buildWhere(plain.rows, columns, Infinity);
  const subject = buildSubjectWhere(plain, how.keyKind === 'session' ? undefined : Infinity);
  const gone = actionsIn(plain.rows).filter(({ verb, key }) => verb === 'delete' || key?.ended);
  return {
    rule,
    where: { ...subject, ...how },
    sinceUsecs: startUsecsOf(plain.rows),
    isSpent: 'key' in subject && gone.length === plain.rows.length,
  };
}

/** `“A key was exported” for commands by escrow on key 7, 8 (CN_WRAP_KEY, wrapping key 9)` */
export function formatSilenced({ rule, where, family }: ExceptionProposal): string {
  const phrases = (isHow: boolean): readonly string[] =>
    Object.entries(where)
      .filter(([column]) => circumstances.includes(column) === isHow)
      .map(([column, values]) => {
        const isPlain = column === 'role' || values === family?.label;
        const names = formatSome(
          [values].flat() as string[],
          isPlain ? String : formatName,
          maxListed,
        );
        const labelled: Record<string, string> = {
          by: l10n.t('commands by {0}', names),
          user: l10n.t('user {0}', names),
          key: l10n.t('key {0}', names),
          keyKind: l10n.t('{0} keys', names.replace('token', 'persistent')),
          wrappingKey: l10n.t('wrapping key {0}', names),
        };
        return labelled[column] ?? names;
      });
  const [whom, how] = [phrases(false).join(l10n.t(' on ')), phrases(true).join(', ')];
  const what = l10n.t('“{0}” for {1}', ruleText(rule.title), whom || l10n.t('everyone'));
  return how === '' ? what : `${what} (${how})`;
}

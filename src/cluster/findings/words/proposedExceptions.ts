/** What "This is normal here" offers for an incident. */
import * as l10n from '@vscode/l10n';
import { formatName } from '../phrases';
import { isRule, isSerious } from '../rules/rule';
import { ruleText } from '../rules/ruleWords';
import type { DescribedFinding } from './describedFinding';
import type { Incident } from './incident';

/** Without a subject, an exception would silence its rule for everyone. A damaged log is never normal. */
export function exceptableFindings({ findings }: Incident): readonly DescribedFinding[] {
  const some = findings
    .filter(({ rule }) => !isRule(rule, 'events-missing', 'log-changed', 'log-deleted'))
    .filter(({ subject }) => Object.keys(subject).length > 0);
  return some.some(({ level }) => isSerious(level)) ? some : [];
}

/** `“A key was exported” for commands by escrow on key 7 or 8` */
export function formatSilenced({ rule, subject }: DescribedFinding): string {
  const parts = Object.entries(subject).map(([column, values]) => {
    const names = ([values].flat() as string[]).map(formatName).join(l10n.t(' or '));
    if (column === 'by') return l10n.t('commands by {0}', names);
    return { user: l10n.t('user {0}', names), key: l10n.t('key {0}', names) }[column] ?? names;
  });
  return l10n.t(
    '“{0}” for {1}',
    ruleText(rule.title),
    parts.join(l10n.t(' on ')) || l10n.t('everyone'),
  );
}

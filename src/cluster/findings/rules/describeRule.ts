import * as l10n from '@vscode/l10n';
import type { Description } from '../../../log/reference/description';
import { formatLevel } from '../detect/finding';
import { bundledRules } from './rule';

/** What a built-in rule finds and what to do about it; undefined if no rule has that id. */
export function describeRule(id: string): Description | undefined {
  const rule = bundledRules.find((one) => one.id === id.toLowerCase());
  if (rule === undefined) return undefined;
  const { title, description, level, falsepositives, advice = '', references } = rule;
  const standards = references.filter((one) => !one.startsWith('https://'));
  return {
    title: l10n.t('Rule {0}', rule.id),
    sentences: [`${l10n.t(title)}.`, l10n.t(description)],
    facts: [
      [l10n.t('Usual level'), formatLevel(level)],
      [l10n.t('Could be innocent'), falsepositives.map((cause) => `${l10n.t(cause)}.`).join(' ')],
      [l10n.t('What to do'), l10n.t(advice)],
      ...(standards.length === 0 ? [] : [[l10n.t('Requirements'), standards.join(', ')] as const]),
    ],
    link: references.find((one) => one.startsWith('https://')),
  };
}

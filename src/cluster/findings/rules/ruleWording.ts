/** Text from rules, and the names of levels. */
import * as l10n from '@vscode/l10n';
import type { Description } from '../../../log/reference/description';
import { printable } from '../../../log/text/printable';
import { formatInteger } from '../../../log/text/quantities';
import { bundledRules, levels, type Level, type Rule } from './rule';

/** The longest text from a rules file that a finding or an incident repeats. */
const maxRuleText = 1000;

/** Translates the text of a built-in rule, and removes control characters from that of a team's rule. */
export function ruleText(text: string): string {
  return printable(l10n.t(text), maxRuleText);
}

/** What to do about a finding, and what else could explain it. Translated sentences. */
export interface Guidance {
  readonly advice?: string | undefined;
  readonly innocent?: string | undefined;
  /** Whether legitimate work failed. No explanation makes that innocent. */
  readonly isOutage?: boolean;
}

export function guidanceOf({
  advice = '',
  falsepositives,
}: Rule): Record<'advice' | 'innocent', string> {
  const causes = falsepositives
    .map(ruleText)
    .map((cause) => (cause.endsWith('.') ? cause : `${cause}.`));
  return { advice: ruleText(advice), innocent: causes.join(' ') };
}

export function formatLevel(level: Level): string {
  return l10n.t(level);
}

/** `2 high, 1 low` */
export function formatLevelCounts(all: readonly { readonly level: Level }[]): string {
  const counts = levels.toReversed().flatMap((level) => {
    const { length } = all.filter((one) => one.level === level);
    return length === 0 ? [] : `${formatInteger(length)} ${formatLevel(level)}`;
  });
  return counts.length === 0 ? l10n.t('none') : counts.join(', ');
}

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

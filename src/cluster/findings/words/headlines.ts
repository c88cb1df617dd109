import * as l10n from '@vscode/l10n';
import type { Finding } from '../detect/finding';
import { formatName } from '../phrases';
import { isRule } from '../rules/rule';

/** Tells two findings as one clause, without repeating who acted or on which key. */
export function joinHeadlines(first: Finding, second: Finding): string {
  let then = isRule(first.rule, 'user-changed') ? second.briefHeadline : second.headline;
  if (first.rule.method !== undefined && second.rule.method !== undefined) {
    const actor = second.users.map(formatName).find((name) => hasSubject(then, name));
    if (actor !== undefined && isDoneBy(first, actor)) then = then.slice(actor.length + 1);
    const key = ` ${second.keyPhrase ?? ''}`;
    if (second.keyPhrase !== undefined && first.headline.endsWith(key) && then.endsWith(key))
      then = l10n
        .t('{0} it', then.slice(0, -key.length))
        .replace(l10n.t('the attributes of it'), l10n.t('its attributes'));
  }
  then = then.replace(/^(?:An?|The|Someone) /, (word) => word.toLowerCase());
  return second.time < first.last
    ? l10n.t('{0}, and {1}', first.headline, then)
    : l10n.t('{0}, then {1}', first.headline, then);
}

function isDoneBy({ headline, rule }: Finding, name: string): boolean {
  // That rule's headline describes the account instead of starting with its name.
  if (isRule(rule, 'shared-account')) return name.toLowerCase() === 'admin';
  return hasSubject(headline, name);
}

function hasSubject(clause: string, name: string): boolean {
  return clause.startsWith(`${name} `) && !clause.startsWith(`${name} and `);
}

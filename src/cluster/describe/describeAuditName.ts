import * as l10n from '@vscode/l10n';
import { commandTypes } from '../../log/reference/commandTypes';
import { factSentences, type Description } from '../../log/reference/description';
import { fieldFacts } from '../../log/reference/fields';
import { logTypes } from '../../log/reference/logTypes';
import { formatHex } from '../../log/text/exactNumber';
import { labelOf } from '../../log/text/labels';

/** A command type, a log type or a label, alone or as its line prints it: `Log type : USER_AUTH_LOG (7)`. */
export function describeAuditName(text: string): Description | undefined {
  const [, printed, value = ''] = /^(?:([^:]+):\s*)?(.+?)(?:\s*\(\w+\))?$/.exec(text) ?? [];
  const [label, word] = [labelOf((printed ?? value).trim()), value.toUpperCase()];
  if (printed !== undefined && (label === undefined || value.includes(' '))) return undefined;
  const type =
    commandTypes.find(({ name, code }) => name === word || formatHex(code) === text) ??
    logTypes.find(({ name }) => name === word);
  if (type !== undefined) return { title: type.name, facts: [], ...factSentences(type) };
  // The sentences of these labels are for a time, or for a value that no table has.
  const isOfValue = label?.form === 'time' || label?.form === 'response' || label?.form === 'named';
  const fact = label && (!isOfValue || label.id === 'operation') ? fieldFacts[label.id] : undefined;
  return fact && { title: fact.name, facts: [], ...factSentences(fact, l10n.t(fact.meaning, 'N')) };
}

import * as l10n from '@vscode/l10n';
import type { ResponseField } from '../../log/event/auditEvent';
import { responseOutcome } from '../../log/event/outcome';
import { printable } from '../../log/text/printable';
import { responseByCode, responseByText } from '../../log/reference/responses';
import { adviceFacts, factSentences, type Description } from '../../log/reference/description';

/** A response: its code in decimal and hex, its text, what usually causes it and what to do. */
export function describeResponse(field: ResponseField): Omit<Description, 'title'> {
  const { code, text, verdict } = field;
  const facts: [string, string][] = [];
  if (code !== undefined) {
    facts.push([l10n.t('Code'), l10n.t('{0} (0x{1})', code.toString(), code.toString(16))]);
  }
  if (text !== '') facts.push([l10n.t('Text'), printable(text)]);
  const doubt = disagreement(field);
  const known = (code === undefined ? undefined : responseByCode(code)) ?? responseByText(text);
  if (known !== undefined) {
    const { sentences, ...links } = factSentences(known);
    return {
      sentences: [...doubt, ...sentences],
      facts: [...facts, ...adviceFacts(known)],
      ...links,
    };
  }
  const unknown = unknownSentence(responseOutcome(code, verdict));
  return { sentences: [...doubt, unknown], facts, link: undefined };
}

/** A code and a verdict that contradict each other, which no known firmware prints. */
function disagreement({ code, verdict }: ResponseField): string[] {
  if (code === undefined || verdict === undefined || (code === 0n) === (verdict === 'return'))
    return [];
  return [
    l10n.t(
      'Warning: the code and the words of this response contradict each other. It is counted as a failure. What follows is about the code.',
    ),
  ];
}

function unknownSentence(outcome: ReturnType<typeof responseOutcome>): string {
  switch (outcome) {
    case 'success':
      return l10n.t('The command succeeded.');
    case 'failure':
      return l10n.t(
        'The command failed. This code is not known. Try the command Error2String of key_mgmt_util.',
      );
    case 'unknown':
      return l10n.t('The response cannot be read: whether the command succeeded is unknown.');
  }
}

import * as l10n from '@vscode/l10n';
import type { ResponseField } from '../../log/event/auditEvent';
import { responseByCode, responseByText, type HsmResponse } from '../../log/reference/responses';
import { adviceFacts, factSentences, type Description } from '../../log/reference/description';

export function responseOf({ code, text }: ResponseField): HsmResponse | undefined {
  return (code === undefined ? undefined : responseByCode(code)) ?? responseByText(text);
}

/** The response of a failed command: what it means, what usually causes it and what to do. */
export function describeResponse(field: ResponseField): Omit<Description, 'title'> {
  const known = responseOf(field);
  const { sentences, ...links } =
    known === undefined
      ? {
          sentences: [l10n.t('The command failed with a code that is not known.')],
          link: undefined,
        }
      : factSentences(known);
  const advice = known ?? {
    whatToDo: l10n.t('Look the code up with the Error2String command of key_mgmt_util.'),
  };
  return {
    sentences: [...contradiction(field), ...sentences],
    facts: adviceFacts(advice),
    ...links,
  };
}

/** A code and a verdict that contradict each other, which no known firmware prints. */
function contradiction({ code, verdict }: ResponseField): readonly string[] {
  if (code === undefined || verdict === undefined || (code === 0n) === (verdict === 'return'))
    return [];
  return [
    l10n.t(
      'Warning: the code and the text of this response contradict each other, so it is counted as a failure. The rest describes the code.',
    ),
  ];
}

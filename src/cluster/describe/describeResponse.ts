import * as l10n from '@vscode/l10n';
import type { ResponseField } from '../../log/syntax/auditEvent';
import { responseOutcome } from '../../log/event/outcome';
import { fieldFacts } from '../../log/reference/fields';
import {
  advicePhrases,
  citeFact,
  hoverTitle,
  inCode,
  prose,
  warningPhrase,
  type HoverDescription,
} from '../../log/reference/hoverDescription';
import {
  responseByCode,
  responseByText,
  unknownResponseAdvice,
  type HsmResponse,
} from '../../log/reference/responses';
import { formatHex } from '../../log/text/exactNumber';
import type { Phrase } from '../../log/text/phrase';

export function responseOf({ code, text }: ResponseField): HsmResponse | undefined {
  return (code === undefined ? undefined : responseByCode(code)) ?? responseByText(text);
}

const unknownFailure = { whatToDo: unknownResponseAdvice };

/** A response: for a failure, what usually causes it and what to do. The opcode says what was done. */
export function describeResponse(response: ResponseField): HoverDescription {
  const known = responseOf(response);
  const { verdict, text, code = known?.code } = response;
  // A name on its own has neither a code nor a verdict.
  const outcome = responseOutcome(
    response.code,
    verdict ?? (known?.whatToDo ? 'error' : undefined),
  );
  if (outcome !== 'failure') {
    const isSuccess = outcome === 'success';
    return {
      title: hoverTitle(
        isSuccess ? l10n.t('Succeeded') : l10n.t('Unreadable response'),
        text,
        code,
      ),
      paragraphs: isSuccess ? [] : [prose('It is not known whether the command succeeded.')],
      ...citeFact(fieldFacts.response),
    };
  }
  const meaning = known ? (known.short ?? 'Failed') : 'Failed with an unknown code';
  return {
    title: hoverTitle(l10n.t(meaning), text, code),
    paragraphs: [...contradictionWarning(response), ...advicePhrases(known ?? unknownFailure)],
    ...citeFact(known ?? fieldFacts.response, [
      prose(known?.note),
      code ? prose('Client tools print this code as {0}.', inCode(formatHex(code))) : [],
    ]),
  };
}

/** A code and a verdict that contradict each other, which no known firmware prints. */
function contradictionWarning({ code, verdict }: ResponseField): readonly Phrase[] {
  if (code === undefined || verdict === undefined || (code === 0n) === (verdict === 'return'))
    return [];
  return [
    warningPhrase('The code and the text contradict each other, so this is counted as a failure.'),
  ];
}

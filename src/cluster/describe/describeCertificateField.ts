import * as l10n from '@vscode/l10n';
import type { CertificateEvent, CertificateField } from '../../log/syntax/auditEvent';
import { outcomeOf } from '../../log/event/outcome';
import {
  certificateOperationByName,
  certificateResponseByName,
} from '../../log/reference/certificateEvents';
import { certificateFieldFacts } from '../../log/reference/fields';
import {
  advicePhrases,
  citeFact,
  hoverTitle,
  inCode,
  prose,
  type HoverDescription,
} from '../../log/reference/hoverDescription';
import { formatHex } from '../../log/text/exactNumber';
import { parseDecimal } from '../../log/syntax/values';
import type { Locale } from '../../log/time/moments';
import { msToBigUsecs } from '../../log/time/units';
import { momentPhrase } from './describeTime';
import type { HoverContext } from './hoverContext';
import { describeHandleHistory } from './handleHistory';

/** Explains what the value of a field means in its certificate storage event. */
export function describeCertificateField(
  { id, label, value }: CertificateField,
  event: CertificateEvent,
  locale: Locale,
  context?: HoverContext,
): HoverDescription {
  const fact = certificateFieldFacts[id];
  const title = hoverTitle(l10n.t(fact.title), id === 'unknown' ? label : value);
  const general = { title, paragraphs: [], ...citeFact(fact) };
  // Known names contain no JSON escapes.
  const name = value.replace(/^"|"$/g, '');
  switch (id) {
    case 'opCode':
      return { ...general, ...describeOperation(name, event) };
    case 'response':
      return { ...general, ...describeResult(name) };
    case 'timestamp': {
      const ms = parseDecimal(value);
      return { ...general, paragraphs: [momentPhrase(ms && msToBigUsecs(ms), locale)] };
    }
    case 'objectHandle':
      return { ...general, ...describeObject(value, locale, context) };
    case 'attributes':
    case 'unknown':
      return general;
  }
}

function describeOperation(name: string, event: CertificateEvent): Partial<HoverDescription> {
  const operation = certificateOperationByName(name);
  const title = hoverTitle(l10n.t(operation?.short ?? 'Unknown operation'), name);
  if (operation === undefined) return { title };
  const { objectHandle: handle, response = '' } = event;
  const call = prose('Sent by {0} in PKCS #11.', inCode(operation.causedBy));
  const reason = certificateResponseByName(response)?.title;
  const sentence =
    outcomeOf(event) === 'failure'
      ? prose('The operation failed: {0}.', reason ? l10n.t(reason) : inCode(response))
      : outcomeOf(event) === 'success' && typeof handle === 'bigint'
        ? prose(`${operation.done}.`, inCode(`${handle}`))
        : undefined;
  return sentence === undefined
    ? { title, ...citeFact(operation, [prose(operation.meaning), call]) }
    : { title, paragraphs: [sentence], ...citeFact(operation, [call]) };
}

function describeResult(name: string): Partial<HoverDescription> {
  const response = certificateResponseByName(name);
  const title = hoverTitle(l10n.t(response?.title ?? 'Unknown response'), name);
  if (response?.whatToDo === undefined) return { title };
  return { title, paragraphs: advicePhrases(response), ...citeFact(response, []) };
}

function describeObject(
  value: string,
  locale: Locale,
  context?: HoverContext,
): Partial<HoverDescription> {
  if (value === 'null')
    return {
      paragraphs: [prose('There is no handle, as when a certificate could not be stored.')],
    };
  const handle = parseDecimal(value);
  if (handle === undefined) return { paragraphs: [prose('This is not a valid number.')] };
  return {
    title: hoverTitle(l10n.t(certificateFieldFacts.objectHandle.title), value, formatHex(handle)),
    ...describeHandleHistory(handle, [], locale, context),
  };
}

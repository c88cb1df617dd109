import * as l10n from '@vscode/l10n';
import { fieldOf, type AuditEvent, type NumberField } from '../../log/syntax/auditEvent';
import { outcomeOf } from '../../log/event/outcome';
import { fieldFacts } from '../../log/reference/fields';
import {
  citeFact,
  hoverTitle,
  inBold,
  inCode,
  prose,
  type HoverDescription,
} from '../../log/reference/hoverDescription';
import { formatHex } from '../../log/text/exactNumber';
import { joinPhrases, type Phrase } from '../../log/text/phrase';
import { capitalised } from '../../log/text/printable';
import type { Locale } from '../../log/time/moments';
import { describeLabel } from './describeLabel';
import { opcodeOfEvent } from './eventOpcode';
import type { HoverContext } from './hoverContext';
import { describeHandleHistory } from './handleHistory';

/** Explains why the events of a session cannot be identified. */
export function unknownSessionMessage(): string {
  return l10n.t(
    'The user of this session cannot be determined: the log mixes several HSMs or is incomplete, and does not say which HSM wrote which event. Open the log of each HSM separately.',
  );
}

/** Says which key of its event a handle is, and links to other events on that key. */
export function describeKey(
  field: NumberField,
  event: AuditEvent,
  locale: Locale,
  context?: HoverContext,
): HoverDescription {
  const { id, value, number = 0n } = field;
  const fact = fieldFacts[id];
  if (number === 0n) {
    const unused = citeFact(fact, [prose('The event does not use this line.')]);
    return { title: hoverTitle(l10n.t('No key'), value), paragraphs: [], ...unused };
  }
  const listed = describeLabel(number, context);
  const name = listed === undefined ? l10n.t(fact.title) : l10n.t('Key {0}', listed.label);
  const { reference, page } = citeFact(fact);
  return {
    title: hoverTitle(name, value, formatHex(number)),
    ...describeHandleHistory(number, keyRole(field, event), locale, context),
    reference: [listed?.details ?? [], ...reference],
    page,
  };
}

/** The distinct keys that an event names, the private or secret one first. */
function handlesOf(event: AuditEvent): readonly bigint[] {
  const fields = (['privateKey', 'publicKey', 'key'] as const).map((id) => fieldOf(event, id));
  return [...new Set(fields.map((field) => field?.number ?? 0n))].filter((handle) => handle !== 0n);
}

/** Whether `Key Handle` differs from the older lines. No source says which is meant. */
function isAmbiguous(event: AuditEvent): boolean {
  const key = fieldOf(event, 'key')?.number ?? 0n;
  const older = [fieldOf(event, 'privateKey')?.number, fieldOf(event, 'publicKey')?.number];
  return key !== 0n && older.some(Boolean) && !older.includes(key);
}

/** The key or the pair of keys that a command was about, with labels; undefined if it names none. */
export function keysPhrase(
  event: AuditEvent,
  isPair: boolean,
  context?: HoverContext,
): Phrase | undefined {
  const keys = handlesOf(event).map((handle) => {
    const label = describeLabel(handle, context)?.label;
    return label === undefined
      ? inCode(`${handle}`)
      : prose('{0} ({1})', inBold(label), `${handle}`);
  });
  if (isPair && keys.length > 1) return prose('{0} and {1}', ...keys);
  return isAmbiguous(event) ? joinPhrases(keys, l10n.t(' or ')) : keys[0];
}

function keyRole({ id, number }: NumberField, event: AuditEvent): Phrase {
  if (isAmbiguous(event))
    return prose(
      'The command was on key {0}: no source says which.',
      keysPhrase(event, false) ?? '',
    );
  const outcome = outcomeOf(event);
  if (outcome === 'failure') return prose('The key that the failed command named.');
  const opcode = opcodeOfEvent(event);
  const main = handlesOf(event)[0] === number ? opcode?.key : undefined;
  const role = id === 'publicKey' ? (opcode?.publicKey ?? main) : main;
  return role !== undefined && outcome === 'success'
    ? prose('{0}.', capitalised(l10n.t(role)))
    : [];
}

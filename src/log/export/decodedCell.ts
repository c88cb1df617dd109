import * as l10n from '@vscode/l10n';
import {
  fieldOf,
  type AuditEvent,
  type CertificateEvent,
  type LogEvent,
  type NamedField,
  type TextField,
} from '../syntax/auditEvent';
import { eventUsecs } from '../event/eventTime';
import { categoryOf } from '../event/category';
import { ignoredTime } from '../table/irregularity';
import type { SenderView } from '../table/sender';
import { termName } from '../reference/terms';
import type { EventColumn } from './decodedColumns';
import { isoMicroseconds } from '../time/moments';
import { outcomeOf, type Outcome } from '../event/outcome';
import { printable, quoted } from '../text/printable';
import { isOtherText } from '../syntax/filler';
import { certificateOperationByName } from '../reference/certificateEvents';
import { opcodeByName } from '../reference/opcodes';
import { userTypeByName } from '../reference/userTypes';
import { type LabelAt, quotedLabel } from '../event/keyLabel';
import { toExactNumber } from '../text/exactNumber';
import { msToBigUsecs } from '../time/units';

/** Placeholder for a missing value. */
export const emptyCell = '-';

/** Facts about an event that are not in its text. */
export interface CellContext {
  /** The HSM's or the stream's name. */
  readonly stream: string | undefined;
  /** Who sent the command, if requested. */
  readonly who?: Pick<SenderView, 'name' | 'sure'> | undefined;
  /** The labels of keys, if there are listings. */
  readonly labelAt?: LabelAt | undefined;
}

/**
 * Formats one cell: printable, on one line, `-` if missing. It never contains two spaces in a row,
 * because those separate columns.
 */
export function formatEventCell(
  event: LogEvent,
  column: EventColumn,
  context: CellContext,
): string {
  const { stream, who, labelAt } = context;
  if (column === 'hsm') return stream === undefined ? emptyCell : escapeCell(stream);
  if (column === 'by') return who === undefined ? emptyCell : formatByCell(who);
  return event.kind === 'audit'
    ? auditCell(event, column, labelAt)
    : certificateCell(event, column);
}

/** Like `formatEventCell`, but appends unlabelled text to the meaning: it has no column of its own. */
export function formatTableCell(
  event: LogEvent,
  column: EventColumn,
  context: CellContext,
): string {
  const formatted = formatEventCell(event, column, context);
  if (column !== 'meaning' || event.kind === 'certificate') return formatted;
  const text = event.unparsed.map((line) => line.text).filter(isOtherText);
  return text.length === 0
    ? formatted
    : l10n.t('{0}; also there: {1}', formatted, escapeCell(text.join(' ')));
}

/** A column derived from the event alone. */
type OwnColumn = Exclude<EventColumn, 'hsm' | 'by'>;

/** Who sent a command. Inferred names are marked. */
export function formatByCell({ name, sure }: Pick<SenderView, 'name' | 'sure'>): string {
  if (name === undefined) return emptyCell;
  return sure === 'inferred' ? l10n.t('{0} (inferred)', escapeCell(name)) : escapeCell(name);
}

/** Text that needs no escaping. */
const plain = /^[\w.:'()-]+(?: [\w.:'()-]+)*$/;

/** Escapes log text for a cell. */
export function escapeCell(text: string): string {
  // Fast path for nearly all cells, ten times quicker. Long text may need truncating.
  if (text.length < 100 && plain.test(text)) return text;
  return printable(text).replace(/ {2,}/g, ' ') || emptyCell;
}

function auditCell(event: AuditEvent, column: OwnColumn, labelAt: LabelAt | undefined): string {
  const printed = (id: Parameters<typeof fieldOf>[1]): string =>
    escapeCell(fieldOf(event, id)?.value ?? emptyCell);
  switch (column) {
    case 'time': {
      const usecs = eventUsecs(event);
      return (usecs === undefined ? undefined : isoMicroseconds(usecs)) ?? emptyCell;
    }
    case 'outcome':
      return outcomeCell(outcomeOf(event), fieldOf(event, 'response')?.code);
    case 'sequence':
      return printed('sequence');
    case 'reboot':
      return printed('rebootCounter');
    case 'session':
      return printed('sessionHandle');
    case 'opcode':
    case 'meaning': {
      const name = fieldOf(event, 'opcode')?.name;
      const text = operationCells(name, opcodeByName, l10n.t('Unknown opcode'))[column];
      const other = column === 'meaning' ? ignoredTime(event) : undefined;
      return other === undefined
        ? text
        : l10n.t('{0}; its other time: {1}', text, escapeCell(other));
    }
    case 'category': {
      const name = fieldOf(event, 'opcode')?.name;
      return (name === undefined ? undefined : categoryOf(name)) ?? emptyCell;
    }
    case 'subject':
      return auditSubject(event, labelAt);
    case 'response': {
      const response = fieldOf(event, 'response');
      return response === undefined ? emptyCell : escapeCell(response.text);
    }
  }
}

/** `ok`, `FAILED 163` or `-`: short enough for the start of a line. */
function outcomeCell(outcome: Outcome, code: bigint | undefined): string {
  if (outcome === 'unknown') return emptyCell;
  if (outcome === 'success') return 'ok';
  return code === undefined ? 'FAILED' : `FAILED ${code}`;
}

/** The opcode and meaning cells. Unknown opcodes are flagged. */
function operationCells(
  name: string | undefined,
  find: (name: string) => { readonly short: string } | undefined,
  unknown: string,
): { readonly opcode: string; readonly meaning: string } {
  if (name === undefined) return { opcode: emptyCell, meaning: emptyCell };
  const known = find(name);
  if (known === undefined) return { opcode: `${escapeCell(name)} (unknown)`, meaning: unknown };
  return { opcode: escapeCell(name), meaning: l10n.t(known.short) };
}

function auditSubject(event: AuditEvent, labelAt: LabelAt | undefined): string {
  const target = formatUser(fieldOf(event, 'targetUserName'), fieldOf(event, 'targetUserType'));
  const user = formatUser(fieldOf(event, 'userName'), fieldOf(event, 'userType'));
  if (target !== undefined) {
    return user === undefined ? target : l10n.t('{0} by {1}', target, user);
  }
  return (
    [formatKeys(event, labelAt), user].filter((text) => text !== undefined).join(', ') || emptyCell
  );
}

function formatUser(name: TextField | undefined, type: NamedField | undefined): string | undefined {
  if (name === undefined) return undefined;
  const user = l10n.t('user {0}', quoted(name.value));
  if (type === undefined) return user;
  const role = userTypeByName(type.name)?.role;
  return `${user} (${role === undefined ? escapeCell(type.name) : termName(role)})`;
}

/** Formats an event's key handles, each followed by its label. A handle of 0 means no key. */
function formatKeys(event: AuditEvent, labelAt: LabelAt | undefined): string | undefined {
  const sides = [
    ['privateKey', l10n.t('private')],
    ['publicKey', l10n.t('public')],
    ['key', l10n.t('key handle')],
  ] as const;
  const keys = sides.flatMap(([id, side]) => {
    const field = fieldOf(event, id);
    if (field === undefined || field.number === 0n) return [];
    const { number, value } = field;
    const label = number && labelAt?.(toExactNumber(number), Number(eventUsecs(event)));
    return [{ handle: escapeCell(value), side, label: label ? ` ${quotedLabel(label)}` : '' }];
  });
  const [first, ...more] = keys;
  if (first === undefined) return undefined;
  if (more.length === 0) return l10n.t('key {0}', first.handle + first.label);
  return l10n.t(
    'keys {0}',
    keys.map(({ handle, side, label }) => `${handle} (${side})${label}`).join(', '),
  );
}

function certificateCell(event: CertificateEvent, column: OwnColumn): string {
  const { timestamp, opCode, response, objectHandle } = event;
  switch (column) {
    case 'time': {
      const time = timestamp === undefined ? undefined : isoMicroseconds(msToBigUsecs(timestamp));
      return time?.replace(/000Z$/, 'Z') ?? emptyCell;
    }
    case 'outcome':
      return outcomeCell(outcomeOf(event), undefined);
    case 'opcode':
    case 'meaning':
      return operationCells(
        opCode,
        certificateOperationByName,
        l10n.t('Unknown certificate operation'),
      )[column];
    case 'category':
      return 'certificate';
    case 'subject':
      return objectHandle === undefined || objectHandle === null
        ? emptyCell
        : l10n.t('object {0}', objectHandle.toString());
    case 'response':
      return response === undefined ? emptyCell : escapeCell(response);
    case 'sequence':
    case 'reboot':
    case 'session':
      return emptyCell;
  }
}

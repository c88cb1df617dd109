import {
  type AuditEvent,
  type AuditField,
  type CertificateEvent,
  type LogEvent,
} from '../syntax/auditEvent';
import { eventUsecs } from '../event/eventTime';
import { formatHex } from '../text/exactNumber';
import { isoMicroseconds } from '../time/moments';
import { outcomeOf } from '../event/outcome';
import { printable } from '../text/printable';
import {
  certificateRemainder,
  EventRemainder,
  isStandardField,
  type StandardField,
} from './eventRemainder';
import type { EventName, SenderView } from '../table/sender';
import type { EventOrigin } from './exportedEvent';
import { jsonString } from './jsonText';

/** The order is public. Add new columns at the end. */
export const csvColumns = [
  'kind',
  'time',
  'cluster',
  'stream',
  'sequence',
  'rebootCounter',
  'commandType',
  'opcode',
  'opcodeCode',
  'sessionHandle',
  'success',
  'responseCode',
  'responseText',
  'logType',
  'userName',
  'userType',
  'userId',
  'targetUserName',
  'targetUserType',
  'targetUserId',
  'privateKey',
  'publicKey',
  'key',
  'attributes',
  'other',
  'file',
  'line',
  'offset',
  'length',
  'record',
  'unparsed',
  'warnings',
] as const;

type Column = (typeof csvColumns)[number];

/** Appended if the export includes who acted. */
export const senderColumns = [
  'by',
  'sure',
  'loginStream',
  'loginRebootCounter',
  'loginSequence',
  'copyOfStream',
  'copyOfRebootCounter',
  'copyOfSequence',
] as const;

const columnAt = Object.fromEntries(csvColumns.map((column, index) => [column, index])) as Readonly<
  Record<Column, number>
>;

/** One event's cells, by column. */
class Cells {
  private readonly texts = new Array<string>(csvColumns.length).fill('');

  set(column: Column, text: string | number | undefined): void {
    if (text !== undefined) this.texts[columnAt[column]] = csvCell(String(text));
  }

  setJson(column: Column, value: object | undefined): void {
    if (value !== undefined) this.set(column, jsonString(value));
  }

  get text(): string {
    return this.texts.join(',');
  }
}

/**
 * The byte order mark, without which Excel reads UTF-8 as the system code page. Not for pipes,
 * where it would become part of the first column name.
 */
export const csvByteOrderMark = '\ufeff';

/**
 * The header line, ending in CRLF (RFC 4180).
 * @param hasWho whether to include `senderColumns`
 */
export function csvHeader(hasWho = false): string {
  return `${[...csvColumns, ...(hasWho ? senderColumns : [])].join(',')}\r\n`;
}

/** The cells of `senderColumns`, with a comma before each. */
export function formatSenderCells({ name, sure, login, copyOf }: SenderView): string {
  const cells = [name, sure, ...eventCells(login), ...eventCells(copyOf)];
  return cells.map((cell) => `,${csvCell(cell ?? '')}`).join('');
}

function eventCells(event: EventName | undefined): readonly (string | undefined)[] {
  return [event?.stream, event?.rebootCounter, event?.sequence];
}

/**
 * Formats an event as a line ending in CRLF. Anything without a column goes into `other` (a JSON
 * object) or `unparsed` (a JSON array).
 * @param text the text that the event's spans refer to
 */
export function formatCsvEvent(event: LogEvent, text: string, origin: EventOrigin): string {
  const { cluster, stream, source, who } = origin;
  const cells = new Cells();
  cells.set('kind', event.kind);
  cells.set('cluster', cluster);
  cells.set('stream', stream);
  cells.set('time', isoMicroseconds(eventUsecs(event)));
  const outcome = outcomeOf(event);
  if (outcome !== 'unknown') cells.set('success', String(outcome === 'success'));
  cells.set('file', source?.file);
  cells.set('line', source?.line);
  cells.set('offset', source?.offset);
  cells.set('length', source?.length);
  cells.set('record', source?.record);
  const remainder =
    event.kind === 'audit'
      ? setAuditCells(event, text, cells)
      : setCertificateCells(event, text, cells);
  cells.setJson('other', remainder.other);
  cells.setJson('unparsed', remainder.unparsed);
  cells.setJson('warnings', remainder.warnings);
  return `${cells.text}${who === undefined ? '' : formatSenderCells(who)}\r\n`;
}

/** Text that needs no escaping. */
const plain = /^[\w.:/ ]*$/;
/** The start of a formula, including the full-width forms that some spreadsheets accept. */
const formula = /^[=+\-@\t\r\uff1d\uff0b\uff0d\uff20]/;
/** Some spreadsheets split at semicolons and tabs too. */
const special = /[",;\t\r\n]|^ | $/;

/** Quotes a cell as in RFC 4180. Formulas get a leading `'`, and control characters are escaped. */
export function csvCell(text: string): string {
  if (plain.test(text) && !text.startsWith(' ') && !text.endsWith(' ')) return text;
  const escaped = printable(text, Infinity);
  const safe = formula.test(text) || formula.test(escaped) ? `'${escaped}` : escaped;
  return special.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

function setAuditCells(event: AuditEvent, text: string, cells: Cells): EventRemainder {
  const seen = new Set<string>();
  const remainder = new EventRemainder(text);
  for (const field of event.fields) {
    const { id } = field;
    if (!isStandardField(id)) remainder.addOther(field);
    else if (seen.has(id)) remainder.addRepeated(field);
    else {
      seen.add(id);
      remainder.checkField(field);
      setStandardField(id, field, cells);
    }
  }
  remainder.addUnparsed(event);
  return remainder;
}

function setStandardField(id: StandardField, field: AuditField, cells: Cells): void {
  if (field.form === 'response') {
    cells.set('responseCode', field.code?.toString());
    cells.set('responseText', field.text);
  } else if (id !== 'time' && id !== 'response') {
    cells.set(id, field.form === 'named' ? field.name : field.value);
  }
  if (id === 'opcode' && field.form === 'named') cells.set('opcodeCode', formatHex(field.code));
}

function setCertificateCells(event: CertificateEvent, text: string, cells: Cells): EventRemainder {
  cells.set('opcode', event.opCode);
  cells.set('responseText', event.response);
  cells.set('key', event.objectHandle?.toString());
  cells.setJson('attributes', event.attributes ?? undefined);
  return certificateRemainder(event, text);
}

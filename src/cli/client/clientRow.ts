import * as l10n from '@vscode/l10n';
import { cell, none } from '../../audit/decoded/decodedCell';
import type { EventColumn } from '../../audit/decoded/decodedColumns';
import { csvCell, csvColumns } from '../../audit/export/csv';
import { headerMembers, messageMembers, utcTime } from '../../client/lines/clientJson';
import { contextPrefix, perSample, type ClientLine } from '../../client/lines/clientLine';
import { explanationOf } from '../../client/lines/describeClientLine';
import type { PlacedClientLine } from '../input/eventBatch';

/** A client line's value for a column of the event table. */
export function clientCell(line: ClientLine, column: EventColumn): string {
  if (column === 'time') return timeOf(line) ?? none;
  if (column === 'outcome') return line.level?.toLowerCase() ?? none;
  return messageCells(line)[column] ?? none;
}

const messageCells = perSample((line): Partial<Record<EventColumn, string>> => {
  // Shortens `cloudhsm_pkcs11::session::C_OpenSession` to the function name.
  const part = line.function ?? line.module?.split('::').at(-1);
  const meaning = explanationOf(line)?.fact.meaning;
  const { messageCode } = line;
  const message = messageCode === undefined ? line.message : `${messageCode}: ${line.message}`;
  const words = cell(contextPrefix(line) + message.trim());
  return {
    opcode: part === undefined ? l10n.t('client') : cell(l10n.t('client: {0}', part)),
    subject: line.key === undefined ? none : l10n.t('key {0}', line.key),
    response: cell(line.codes.map(({ name, code }) => name ?? `0x${code?.toString(16)}`).join(' ')),
    meaning: meaning === undefined ? words : `${words} (${l10n.t(meaning).replace(/\.$/, '')})`,
    hsm: cell(line.hsm ?? none),
  };
});

/** Padded to microseconds, to match audit events. */
function timeOf({ time, printedTime }: ClientLine): string | undefined {
  return time === undefined ? undefined : `${utcTime(time, printedTime).slice(0, -1)}000Z`;
}

export function isClientError({ level = '' }: ClientLine): boolean {
  return /^(?:ERR|CRI|FAT)/.test(level);
}

/** Formats a client line as an event CSV row. Fields without a column go into `other`. */
export function clientCsv({ line, source }: PlacedClientLine): string {
  const { file, line: number = '', offset = '', length = '' } = source;
  // Includes the cell's closing quote.
  const rest = csvCell(`${messageMembers(line, undefined)}}`).slice(1);
  const other = `"{${headerMembers(line).replaceAll('"', '""')}${rest}`;
  const place = `${csvCell(file)},${number},${offset},${length}`;
  return `client,${timeOf(line) ?? ''}${beforeKey}${line.key ?? ''},,${other},${place}${afterPlace}\r\n`;
}

const beforeKey = ','.repeat(csvColumns.indexOf('key') - csvColumns.indexOf('time'));
const afterPlace = ','.repeat(csvColumns.length - 1 - csvColumns.indexOf('length'));

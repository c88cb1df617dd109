import * as l10n from '@vscode/l10n';
import { cell, none } from '../../audit/decoded/decodedCell';
import type { EventColumn } from '../../audit/decoded/decodedColumns';
import { timeCell } from '../../client/lines/clientCsv';
import { contextPrefix, perSample, type ClientLine } from '../../client/lines/clientLine';
import { explanationOf } from '../../client/lines/describeClientLine';

/** A client line's value for a column of the event table. */
export function clientCell(line: ClientLine, column: EventColumn): string {
  if (column === 'time') return timeCell(line) ?? none;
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

export function isClientError({ level = '' }: ClientLine): boolean {
  return /^(?:ERR|CRI|FAT)/.test(level);
}

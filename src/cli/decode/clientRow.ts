import * as l10n from '@vscode/l10n';
import { escapeCell, emptyCell } from '../../log/export/decodedCell';
import type { EventColumn } from '../../log/export/decodedColumns';
import { clientOutcome } from '../../log/client/lineRoles';
import { timeCell } from '../../log/client/lines/clientCsv';
import { contextPrefix, memoizeByLine, type ClientLine } from '../../log/client/lines/clientLine';
import { explanationOf, isErrorCode } from '../../log/client/lines/describeClientLine';

/** A client line's value for a column of the event table. */
export function clientCell(line: ClientLine, column: EventColumn): string {
  if (column === 'time') return timeCell(line) ?? emptyCell;
  if (column === 'outcome') return line.level?.toLowerCase() ?? toolOutcome(line);
  return messageCells(line)[column] ?? emptyCell;
}

/** A code's name that starts this early in a message, as after `HSM Error: `, is not repeated. */
const maxNameAt = 20;

/** The name of the error code, the call and the message: a terminal may cut off the end. */
export function clientMessage(line: ClientLine): string {
  const [name, call] = [line.codes.find(isErrorCode)?.name, line.function];
  const message = clientCell(line, 'meaning');
  const hasName = name === undefined || message.slice(0, maxNameAt + name.length).includes(name);
  const hasCall = call === undefined || message.includes(call);
  return `${hasName ? '' : `${escapeCell(name)}: `}${hasCall ? '' : `${escapeCell(call)}: `}${message}`;
}

/** Client SDK 3 tools and libraries print no level. */
function toolOutcome(line: ClientLine): string {
  const outcome = clientOutcome(line);
  if (outcome === 'failure') return 'FAILED';
  return outcome === 'success' ? 'ok' : emptyCell;
}

const messageCells = memoizeByLine((line): Partial<Record<EventColumn, string>> => {
  // Shortens `cloudhsm_pkcs11::session::C_OpenSession` to the function name.
  const part = line.function ?? line.module?.split('::').at(-1);
  const meaning = explanationOf(line)?.fact.meaning;
  const { messageCode } = line;
  const message = messageCode === undefined ? line.message : `${messageCode}: ${line.message}`;
  const text = escapeCell(contextPrefix(line) + message.trim());
  return {
    opcode: part === undefined ? l10n.t('client') : escapeCell(l10n.t('client: {0}', part)),
    subject: line.key === undefined ? emptyCell : l10n.t('key {0}', line.key),
    response: escapeCell(
      line.codes.map(({ name, code }) => name ?? `0x${code?.toString(16)}`).join(' '),
    ),
    meaning: meaning === undefined ? text : `${text} (${l10n.t(meaning).replace(/\.$/, '')})`,
    hsm: escapeCell(line.hsm ?? emptyCell),
  };
});

export function isClientError(line: ClientLine): boolean {
  const { level } = line;
  return level === undefined ? clientOutcome(line) === 'failure' : /^(?:ERR|CRI|FAT)/.test(level);
}

import * as l10n from '@vscode/l10n';
import { escapeCell, emptyCell } from '../../log/export/decodedCell';
import type { EventColumn } from '../../log/export/decodedColumns';
import { clientOutcome } from '../../log/client/lineRoles';
import { timeCell } from '../../log/client/lines/clientCsv';
import { contextPrefix, memoizeByLine, type ClientLine } from '../../log/client/lines/clientLine';
import { explanationOf, isErrorCode } from '../../log/client/lines/describeClientLine';
import { shownLevel } from '../../log/client/lines/shownLevel';

/** A client line's value for a column of the event table. */
export function clientCell(line: ClientLine, column: EventColumn): string {
  if (column === 'time') return timeCell(line) ?? emptyCell;
  if (column === 'outcome') return line.level?.toLowerCase() ?? outcomeCell(line);
  return messageCells(line)[column] ?? emptyCell;
}

/** A code's name that starts this early in a message, as after `HSM Error: `, is not repeated. */
const maxNameAt = 20;

/**
 * The name of the error code, the call and the message. A failure begins with its meaning, as its hover does.
 * @param isCut whether a terminal may cut off the end, which must not cost the log's own words
 */
export function clientMessage(line: ClientLine, isCut: boolean): string {
  const [name, call] = [line.codes.find(isErrorCode)?.name, line.function];
  const headline = isCut || !isClientError(line) ? undefined : meaningOf(line);
  const message = headline === undefined ? clientCell(line, 'meaning') : textOf(line);
  const hasName = name === undefined || message.slice(0, maxNameAt + name.length).includes(name);
  const hasCall = call === undefined || message.includes(call);
  const text = `${hasName ? '' : `${escapeCell(name)}: `}${hasCall ? '' : `${escapeCell(call)}: `}${message}`;
  return headline === undefined ? text : `${headline} · ${text}`;
}

function meaningOf(line: ClientLine): string | undefined {
  const meaning = explanationOf(line)?.fact.meaning;
  return meaning && l10n.t(meaning).replace(/\.$/, '');
}

function textOf(line: ClientLine): string {
  const { messageCode } = line;
  const message = messageCode === undefined ? line.message : `${messageCode}: ${line.message}`;
  return escapeCell(contextPrefix(line) + message.trim());
}

/** For an application or a tool of Client SDK 3, whose level alone does not say that the client failed. */
function outcomeCell(line: ClientLine): string {
  const outcome = clientOutcome(line);
  if (outcome === 'failure') return 'FAILED';
  return shownLevel(line)?.toLowerCase() ?? (outcome === 'success' ? 'ok' : emptyCell);
}

const messageCells = memoizeByLine((line): Partial<Record<EventColumn, string>> => {
  // Shortens `cloudhsm_pkcs11::session::C_OpenSession` to the function name.
  const part = line.function ?? line.module?.split('::').at(-1);
  const [meaning, text] = [meaningOf(line), textOf(line)];
  return {
    opcode: part === undefined ? l10n.t('client') : escapeCell(l10n.t('client: {0}', part)),
    subject: line.key === undefined ? emptyCell : l10n.t('key {0}', line.key),
    response: escapeCell(
      line.codes.map(({ name, code }) => name ?? `0x${code?.toString(16)}`).join(' '),
    ),
    meaning: meaning === undefined ? text : `${text} (${meaning})`,
    hsm: escapeCell(line.hsm ?? emptyCell),
  };
});

export function isClientError(line: ClientLine): boolean {
  const { level } = line;
  return level === undefined ? clientOutcome(line) === 'failure' : /^(?:ERR|CRI|FAT)/.test(level);
}

import * as l10n from '@vscode/l10n';
import { shortHsm } from '../../../log/syntax/hsmId';
import { timeTerms } from '../../../log/search/searchText';
import { formatTerm } from '../../../log/search/searchTerms';
import { printable, printableLines } from '../../../log/text/printable';
import { contextPrefix, type ClientLine } from '../../../log/client/lines/clientLine';
import { shownLevel } from '../../../log/client/lines/shownLevel';
import type { ClientLog } from '../../../log/client/clientLog';
import { ClientMentions } from '../../../log/client/links/clientMentions';
import { findHsmByAddress } from '../../../log/client/links/hsmAddress';
import {
  type EventDetails,
  type EventLineView,
  type RichTextPart,
  type RichText,
  toPlainText,
} from '../viewModel';
import type { ExplorerFacts } from '../explorerFacts';
import { searchAround } from '../surroundings';
import { formatRowLabel } from '../table/rowLabel';
import { describeClientRow } from '../../../log/client/describeClientRow';
import { joinPhrases } from '../../../log/text/phrase';
import { findErrorRows, explainRow } from '../../../log/client/errorRows';
import { clientOutcome } from '../../../log/client/lineRoles';
import { msToUsecs } from '../../../log/time/units';
import type { ExploredClients } from './exploredClients';
import type { ClientRow } from './clientTimeline';

/** A link to the events around a line covers this many µs on each side. */
const marginUsecs = 30e6;

/** `Caused by: ` and the Java package of an exception. In a table row they would leave no room for the reason. */
const exceptionPrefix = /^(?:Caused by: )?(?:[a-z]\w{0,32}\.){2,9}(?=[A-Z])/;

/** A client row as a line of the table. */
export function buildClientLine(
  { clients: { rows, hsms = [] }, format }: ExplorerFacts,
  position: number,
  fold: EventLineView['fold'],
  repeated?: EventLineView['repeated'],
): EventLineView {
  const { log, row, name } = rows.at(position);
  const line = log.line(row);
  const time = log.times[row] ?? NaN;
  const samples = findErrorRows(log, row).flatMap((one) => log.samples[log.kinds[one] ?? 0] ?? []);
  const { length } = samples;
  const counted =
    repeated ?? (length > 1 ? { times: l10n.t('{0} lines', length), content: '' } : undefined);
  const message = length > 1 ? line.message.replace(exceptionPrefix, '') : line.message;
  const isFailed = samples.some((one) => clientOutcome(one) === 'failure');
  const what = [
    ...(isFailed ? [] : describeRecordLevel(line)),
    ...describeClientMessage({ ...line, message }, log.text(row)),
  ];
  const who = printable(name.replace(/(?<=^|[\\/])cloudhsm[-_]/, ''), 128);
  const view: Omit<EventLineView, 'label'> = {
    kind: 'event',
    id: rows.idOf(position),
    day: format.day(rows.times[position] ?? NaN),
    time: format.time(time),
    fullTime: format.full(time),
    who: [{ text: who, look: 'quiet' }],
    what,
    ...(counted && { repeated: counted }),
    hsms: [line.hsm ?? []].flat().map((address) => ({
      name: shortHsm(findHsmByAddress(address, hsms)?.id ?? address),
      title: printable(`${findHsmByAddress(address, hsms)?.id ?? ''} ${address}`.trim()),
    })),
    isFailed,
    around: searchAround(time),
    fold,
  };
  const label = formatRowLabel(view, time, format);
  // Unlike an event's sentence, a message need not say that it is a failure.
  return { ...view, label: view.isFailed ? l10n.t('{0}, failure', label) : label };
}

/** The table has no column for the level of an application's record, so it begins the row. */
function describeRecordLevel(line: ClientLine): RichText {
  const level = line.level === undefined ? shownLevel(line) : undefined;
  if (level === undefined) return [];
  const isTrouble = ['WARN', 'ERROR', 'FATAL'].includes(level);
  return [{ text: `${level} `, look: isTrouble ? 'strong' : 'quiet' }];
}

/** The lines of an error that has several, indented, for the table as text. */
export function formatErrorLines(clientRow: ClientRow | undefined): readonly string[] {
  const rows = clientRow === undefined ? [] : findErrorRows(clientRow.log, clientRow.row);
  return rows.length > 1
    ? rows.map((row) => `    ${printableLines(clientRow?.log.text(row) ?? '')}`)
    : [];
}

/** The message as printed, with its key as a link, and the names of codes that it only gives as numbers. */
export function describeClientMessage(line: ClientLine, wholeText: string, limit = 1000): RichText {
  // The message of a tool's line lacks the call, the node and the code.
  const message = ['record', 'answer', 'other'].includes(line.kind) ? line.message : wholeText;
  const { key, codes } = line;
  const isDaemon = line.kind === 'record' && line.thread === undefined;
  const prefix = isDaemon ? line.function : line.messageCode;
  const before = contextPrefix(line) + (prefix === undefined ? '' : `${prefix}: `);
  const names = codes.flatMap(({ name }) =>
    name === undefined || message.includes(name) ? [] : ` · ${name}`,
  );
  const look = clientOutcome(line) === 'failure' && ({ look: 'failed' } as const);
  const text = printable(message.trim(), limit);
  const pieces = key === undefined ? [text] : text.split(new RegExp(`\\b(${key})\\b`));
  const parts: RichTextPart[] = [
    { text: printable(before), look: 'quiet' },
    ...pieces.map((piece) => ({
      text: piece,
      ...(piece === key ? { term: formatTerm('key', key) } : look),
    })),
    { text: printable(names.join('')), look: 'quiet' },
  ];
  return parts.filter((part) => part.text !== '');
}

/** What a client row means, what to do, and what the cluster knows about it. */
export function buildClientDetails(
  { clients, format }: ExplorerFacts,
  position: number,
): EventDetails {
  const { log, row, name } = clients.rows.at(position);
  const line = log.line(row);
  const rows = findErrorRows(log, row);
  const { cause } = explainRow(log, row);
  const links = describeLinks(clients, log, cause ?? line);
  const description = describeClientRow(log, row, undefined, links.length > 0);
  const { title, paragraphs = [], reference = [], page } = description ?? {};
  const source: RichText = page ? [{ text: ' ' }, { text: page.title, citation: page }] : [];
  const { process, thread, module } = line;
  const listed = [
    [l10n.t('When'), format.full(log.times[row] ?? NaN)],
    [l10n.t('Where'), l10n.t('{0}, line {1}', name, log.lineNumber(row))],
    [l10n.t('Level'), shownLevel(line)],
    [l10n.t('Process'), process && l10n.t('{0}, thread {1}', process, thread ?? '?')],
    [l10n.t('Module'), module],
  ] as const;
  const records = [...new Set(rows.flatMap((one) => log.recordText(one) ?? []))];
  return {
    id: clients.rows.idOf(position),
    title: title ? toPlainText(title) : printable(line.message.trim(), 160),
    paragraphs: [...links, ...paragraphs, [...joinPhrases(reference), ...source]].filter(
      ({ length }) => length > 0,
    ),
    facts: listed.flatMap(([label, text]) =>
      text ? { label, value: [{ text: printable(text, 1000) }] } : [],
    ),
    rawTitle: l10n.t('Raw text, passwords hidden'),
    raw: printableLines(formatRawText(log, rows, records))
      .split('\n')
      .map((text) => [{ text, look: 'plain', field: description && 0 }]),
    spokenRecords: records.map((record) => printableLines(record)),
  };
}

/** The lines of an error, and then the JSON records that they are from. Those alone would hide a stack trace in escapes. */
function formatRawText(
  log: ClientLog,
  rows: readonly number[],
  records: readonly string[],
): string {
  if (rows.length === 1 && records.length === 1) return records.join();
  return [rows.map((row) => log.text(row)).join('\n'), ...records].join('\n\n');
}

function describeLinks(
  { links }: ExploredClients,
  log: ClientLog,
  line: ClientLine,
): readonly RichText[] {
  if (links === undefined) return [];
  const ahead = links.offsetOf(log.mentions)?.ms ?? 0;
  const time = msToUsecs((line.timeMs ?? NaN) - ahead);
  const mentions = new ClientMentions();
  mentions.add(line, 0);
  return links.findLinksAtOffset(mentions, ahead).map(({ kind, subject, sentence }) => {
    const parts: RichTextPart[] = [{ text: `${printable(sentence, 1000)} ` }];
    if (kind === 'login') {
      const search = timeTerms(time - marginUsecs, time + marginUsecs).join(' ');
      parts.push({ text: l10n.t('Show the events around it'), search });
    } else if (subject !== undefined && kind !== 'clock') {
      const text = kind === 'key' ? l10n.t('Show the life of the key') : l10n.t('Show its events');
      parts.push({ text, search: formatTerm(kind, subject) });
    }
    return parts;
  });
}

import type { EventOrigin } from '../../log/export/exportedEvent';
import { csvHeader, formatCsvEvent, csvByteOrderMark } from '../../log/export/csv';
import { spreadsheetHeader } from '../../log/export/spreadsheetHeader';
import { formatNdjsonEvent } from '../../log/export/ndjson';
import type { EventLocation } from '../../log/table/logPart';
import { concatBytes } from '../../log/syntax/byteText';
import { type NamedLog, type LogRow, streamOfRow } from '../input/namedLog';
import type { SenderLookup } from '../../cluster/record/senderLookup';
import type { AuditLog } from '../../log/table/auditLog';
import type { ClientRows } from '../../log/client/clientRows';
import { formatClientCsv } from '../../log/client/lines/clientCsv';
import { findRemedyFromCause } from '../../log/client/failureCauses';
import { withRemedy } from '../../log/client/lines/clientLine';
import { formatClientJson } from '../../log/client/lines/clientJson';
import { LogSet } from '../logSet/logSet';
import { formatSpreadsheetClient, SpreadsheetTable } from '../explorerModel/spreadsheetTable';
import type { ListedHsm } from '../../log/client/links/hsmAddress';
import type { Steps } from '../../log/collections/slices';

/** `ndjson-who` is version 2 of JSON lines, which adds who sent each command. */
type LogFormat = 'raw' | 'ndjson' | 'ndjson-who' | 'csv';

/** A `table` is for people, and cannot be read as a log. */
export type ExportFormat = LogFormat | 'table';

export function includesSenders(format: ExportFormat): boolean {
  return format === 'csv' || format === 'ndjson-who' || format === 'table';
}

/** An audit event, or a row of a client log. */
export type ExportedRow = LogRow | ExportedClientRow;

interface ExportedClientRow {
  readonly client: ClientRows;
  readonly row: number;
  /** The log's name in the explorer. */
  readonly name: string;
  readonly file: string;
}

/** How an export names the origin of a log. */
export interface ExportSource {
  readonly file: string;
  /** The cluster that the log was fetched from, which overrides any that its records name. */
  readonly cluster?: string | undefined;
}

/** The events to export, in order. */
export interface EventList<Row = LogRow> {
  /** One for each log. */
  readonly sources: readonly ExportSource[];
  readonly logs: readonly NamedLog[];
  readonly events: readonly Row[];
  /** Client lines name these by their addresses. */
  readonly hsms?: readonly ListedHsm[] | undefined;
}

/** Exports are built in memory. */
export const maxExportedEvents = 1_500_000;

/** Events per step: about a millisecond of work. */
const eventsPerStep = 128;

/**
 * Builds an export as UTF-8, in steps. The raw format has each event as stored plus a blank line,
 * without containers or text between events.
 * @param progress receives the part done, from 0 to 1
 */
export function* exportSteps(
  list: EventList<ExportedRow>,
  format: ExportFormat,
  progress: (part: number) => void,
): Generator<undefined, Uint8Array, undefined> {
  const { events } = list;
  const writer = yield* createWriter(list, format);
  const encoder = new TextEncoder();
  const pieces = [encoder.encode(writer.header)];
  for (let from = 0; from < events.length; from += eventsPerStep) {
    const piece = events.slice(from, from + eventsPerStep);
    const text = piece.map(writer.formatRow).join('');
    pieces.push(encoder.encode(text));
    progress((from + piece.length) / events.length);
    yield;
  }
  return concatBytes(pieces);
}

interface RowWriter {
  readonly header: string;
  readonly formatRow: (row: ExportedRow) => string;
}

function* createWriter(list: EventList<ExportedRow>, format: ExportFormat): Steps<RowWriter> {
  const set = new LogSet(list.logs);
  if (format === 'table') {
    const table = yield* SpreadsheetTable.build(set);
    return {
      header: csvByteOrderMark + spreadsheetHeader,
      formatRow: (one) =>
        'client' in one
          ? formatSpreadsheetClient(one.client, one.row, one.name, list.hsms)
          : table.formatEvent(one),
    };
  }
  const who = includesSenders(format) ? yield* set.senderLookup() : undefined;
  return {
    header: format === 'csv' ? csvByteOrderMark + csvHeader(true) : '',
    formatRow: (one) => formatRow(list, one, format, who),
  };
}

function formatRow(
  list: EventList<ExportedRow>,
  event: ExportedRow,
  format: LogFormat,
  who: SenderLookup | undefined,
): string {
  if ('client' in event) return formatClientRow(event, format);
  const log = list.logs[event.log]?.log;
  if (log === undefined) return '';
  const origin = (): EventOrigin => ({
    ...exportOriginOf(list, event),
    ...(who && { who: who.find(event.log, event.row) }),
  });
  switch (format) {
    case 'raw':
      return storedText(log, event.row);
    case 'ndjson':
    case 'ndjson-who':
      return `${formatNdjsonEvent(log.eventAlone(event.row), log.eventText(event.row), origin())}\n`;
    case 'csv':
      return formatCsvEvent(log.eventAlone(event.row), log.eventText(event.row), origin());
  }
}

/** Passwords are masked in every format. */
function formatClientRow({ client, row, file }: ExportedClientRow, format: LogFormat): string {
  if (format === 'raw') return `${client.text(row)}\n`;
  const own = client.line(row);
  const line = withRemedy(own, findRemedyFromCause(own, client, row));
  const source = { file, line: client.lineNumber(row) };
  return format === 'csv'
    ? formatClientCsv(line, source, true)
    : `${formatClientJson(line, source)}\n`;
}

/** The stored event plus a blank line, using the log's line endings. */
function storedText({ table, content }: AuditLog, row: number): string {
  const end = table.end(row);
  const own = content.slice(table.start(row), end);
  const isWindows = own.includes('\r\n') || content.slice(end, end + 2) === '\r\n';
  return `${own}${isWindows ? '\r\n\r\n' : '\n\n'}`;
}

/** An event's HSM, cluster and location, which its text does not include. */
export function exportOriginOf(
  { sources, logs }: Pick<EventList, 'sources' | 'logs'>,
  { log: number, row }: LogRow,
): EventOrigin {
  const source = sources[number];
  const named = logs[number];
  if (source === undefined || named === undefined) return {};
  const { table } = named.log;
  const { cluster, line, record }: EventLocation = named.locationOf?.(row) ?? {
    line: table.line(row) + 1,
  };
  return {
    cluster: source.cluster ?? cluster ?? named.cluster,
    stream: streamOfRow(named, row),
    source: {
      file: source.file,
      ...(line === undefined ? {} : { line }),
      ...(record === undefined ? {} : { record }),
    },
  };
}

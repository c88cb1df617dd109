import { csvCell, csvColumns, senderColumns } from '../../export/csv';
import type { EventSource } from '../../export/exportedEvent';
import { formatHeaderMembers, formatMessageMembers, formatClientTime } from './clientJson';
import type { ClientLine } from './clientLine';

/** Padded to microseconds, to match audit events. */
export function timeCell({ timeMs, printedTime }: ClientLine): string | undefined {
  return timeMs === undefined
    ? undefined
    : `${formatClientTime(timeMs, printedTime).slice(0, -1)}000Z`;
}

/** Formats a client line as an event CSV row. Fields without a column go into `other`. */
export function formatClientCsv(line: ClientLine, source: EventSource, hasWho = false): string {
  const { file, line: number = '', offset = '', length = '' } = source;
  // Includes the cell's closing quote.
  const rest = csvCell(`${formatMessageMembers(line, undefined)}}`).slice(1);
  const other = `"{${formatHeaderMembers(line).replaceAll('"', '""')}${rest}`;
  const location = `${csvCell(file)},${number},${offset},${length}`;
  return `client,${timeCell(line) ?? ''}${beforeKey}${line.key ?? ''},,${other},${location}${afterLocation}${hasWho ? noWho : ''}\r\n`;
}

const beforeKey = ','.repeat(csvColumns.indexOf('key') - csvColumns.indexOf('time'));
const afterLocation = ','.repeat(csvColumns.length - 1 - csvColumns.indexOf('length'));
const noWho = ','.repeat(senderColumns.length);

/** The rows of CSV, of the AWS CLI's text and of a console's table. */
import { isHeader } from '../../containers/csv/columns';
import { parseCsvRows } from '../../containers/csv/csvRecord';
import { insightsTime } from '../../containers/fields/recordOrigin';
import { parseAwsCliRow } from '../../containers/text/awsCliText';
import { looksLikeClientLog } from './looksLikeClientLog';

/** A row of a CSV file from the CloudWatch console or from Kibana begins with its time. */
const csvStart = new RegExp(
  String.raw`^(?:\d{13}|${insightsTime}|"\w{3} \d\d?, \d{4} @ [\d:.]{8,18}"),`,
);
const columnName = /^\ufeff?"?[a-z@_][\w@. [\]()-]*"?$/i;
/** The rest of a row whose message ends with a newline. */
const csvRowEnd = /^"(?:,|\r?$)/;
/** A row that is copied from a table of the ECS console: a local time, a record of the SDK and the container. */
const tableRow =
  /^\d{1,2}\/\d{1,2}\/\d{4}, [^|\t]{7,32}(?: \| |\t)(.{0,80} ThreadId\(.*?)(?:(?: \| |\t)[\w.-]{1,128}){0,2}$/;

export function cellsOf(line: string): readonly string[] {
  const [row] = parseCsvRows(line, ',');
  return row?.cells ?? [];
}

/** The cells after the time in a row of CSV; none for any other line. */
export function csvCells(line: string): readonly string[] {
  return csvStart.test(line) ? cellsOf(line).slice(1) : [];
}

export function findRowMessage(line: string): string | undefined {
  const cells = csvCells(line);
  const quoted = cells.filter((cell) => cell && line.includes(`,"${cell.replaceAll('"', '""')}`));
  // Kibana quotes ids and paths too.
  const spaced = cells.filter((cell) => cell.includes(' '));
  return (
    (spaced.length > 1 ? spaced.find(looksLikeClientLog) : undefined) ??
    quoted.find((cell) => cell.includes(' ')) ??
    cells.find(looksLikeClientLog) ??
    quoted[0] ??
    parseAwsCliRow(line)?.message ??
    tableRow.exec(line)?.[1]
  );
}

/** Whether a text begins as a CSV file from the CloudWatch console. */
export function isCsvExport(head: string): boolean {
  return csvStart.test(head) || isCsvHeader(head.slice(0, 1024));
}

/** Whether a text begins as any CSV file: with the names of columns, or with a console's rows below a title. */
export function hasCells(head: string): boolean {
  const lines = head.slice(0, 4096).split(/\r?\n/, 8);
  const names = lines[0]?.split(',') ?? [];
  const hasNames = names.length > 1 && names.every((name) => columnName.test(name));
  return hasNames || lines.some((line) => csvStart.test(line));
}

/** Whether a line of a CSV export has no message. */
export function isCsvStructure(line: string): boolean {
  return csvRowEnd.test(line) || isCsvHeader(line);
}

function isCsvHeader(text: string): boolean {
  return /^\ufeff?"?@?timestamp"?,/.test(text) && isHeader(cellsOf(text));
}

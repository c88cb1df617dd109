/** Tells an earlier result of `query` from an exported log, which can have the same rows. */
import { insightsTime } from '../../log/containers/fields/recordOrigin';
import { queryLibrary } from '../../sources/insights/queryLibrary';
import { type CommandArgs, stringValue } from '../command';
import type { OutputHead } from './outputHeads';

interface ResultHead {
  readonly format: 'table' | 'csv' | 'ndjson';
  readonly columns: readonly string[];
  readonly firstRow: string;
}

const jsonString = String.raw`"(?:[^"\\]|\\.)*"`;
const jsonMember = new RegExp(`[{,](${jsonString}):${jsonString}`, 'gy');
/** A cell has quotes only if it needs them, and no leading `@`. */
const csvTitle = /\w[^",]*|"[^",]*,[^"]*"/g;

/** What a query can return without naming it. */
const usualFields = '@timestamp @message @logStream @log @ptr';
/** A column such as `@message` or `count(*)`, or one that `pattern` returns. */
const insightsColumn = /^(?:@[\w.]+|\w+\(.*[@*].*\)|sampleCount)$/;
/** `query` escapes line breaks, so each event is on one line. */
const eventOnSeveralLines = /^\s*Opcode\s*:/m;
const escapedEvent = /\\nOpcode\b/;

/** Whether a file is a result of `query` that the command with these arguments may replace. */
export function isEarlierQueryResult({ text, isPlain }: OutputHead, args: CommandArgs): boolean {
  const result = isPlain && !eventOnSeveralLines.test(text) ? parseResultHead(text) : undefined;
  if (result === undefined || !hasInsightsTime(result)) return false;
  if (isOfBuiltInQuery(result)) return true;
  const query = stringValue(args, 'query');
  const isOfInsights =
    result.columns.some((column) => insightsColumn.test(column)) ||
    namesColumns(`${usualFields} ${query ?? ''}`, result);
  // Other tools write the same JSON lines, and the same rows for a client log.
  if (result.format === 'ndjson')
    return isOfInsights && query !== undefined && args.values.format === 'ndjson';
  const hasEvents = escapedEvent.test(text);
  if (query === undefined) return isOfInsights && hasEvents;
  // An earlier query may have given its columns other names.
  return isOfInsights || (hasEvents && result.columns.every((column) => /^\w+$/.test(column)));
}

/** Returns undefined unless the first line is exactly as `query` writes it in one of its formats. */
function parseResultHead(text: string): ResultHead | undefined {
  const [line = '', firstRow = ''] = text.split('\n', 2);
  if (line.startsWith('{')) {
    const members = [...line.matchAll(jsonMember)];
    const columns = members.map(([, name = '']) => name.slice(1, -1));
    const isExact = line === `${members.map(([member]) => member).join('')}}`;
    return isExact ? { format: 'ndjson', columns, firstRow: line } : undefined;
  }
  if (!line.endsWith('\r')) {
    const isAligned = !/[\t,|]/.test(line.replaceAll(/\([^()]*\)/g, ''));
    return isAligned ? { format: 'table', columns: line.split(/ {2,}/), firstRow } : undefined;
  }
  const columns = line.slice(0, -1).match(csvTitle) ?? [];
  return line === `${columns.join()}\r` ? { format: 'csv', columns, firstRow } : undefined;
}

/** Whether the column `@timestamp`, if there is one, has a time as Logs Insights returns it. */
function hasInsightsTime({ format, columns, firstRow }: ResultHead): boolean {
  if (!columns.includes(format === 'csv' ? 'timestamp' : '@timestamp')) return true;
  // A table may have local times.
  return new RegExp(format === 'table' ? String.raw`\d-\d\d[ T]\d\d:` : insightsTime).test(
    firstRow,
  );
}

/** The last command of a built-in query chooses three or more columns, none of which has whole events. */
function isOfBuiltInQuery(result: ResultHead): boolean {
  const lastCommands = queryLibrary().map(({ text }) => text.slice(text.lastIndexOf('|')));
  return result.columns.length >= 3 && lastCommands.some((one) => namesColumns(one, result));
}

/** Whether a query's text has every word of every column. */
function namesColumns(query: string, { format, columns }: ResultHead): boolean {
  const words = new Set(`${query} @ptr`.match(/@?\w+/g));
  // The header of CSV leaves out the `@`.
  const isNamed = (word: string): boolean =>
    words.has(word) || (format === 'csv' && words.has(`@${word}`));
  return columns.length > 0 && columns.every((column) => column.match(/@?\w+/g)?.every(isNamed));
}

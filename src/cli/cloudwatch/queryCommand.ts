import * as l10n from '@vscode/l10n';
import { insightsTime } from '../../log/containers/fields/recordOrigin';
import { formatAlignedTable } from '../../cluster/report/alignedTable';
import { quoted } from '../../log/text/printable';
import { textWidth } from '../../log/text/textWidth';
import { dayMs, msToUsecs } from '../../log/time/units';
import { systemClock } from '../../sources/clock';
import { HumanError } from '../../sources/humanError';
import { runInsights } from '../../sources/insights/insightsRun';
import {
  QuerySyntaxError,
  type InsightsSource,
  maxLogGroups,
  type InsightsQuery,
} from '../../sources/model/insightsSource';
import type { InsightsTable } from '../../sources/model/insightsTable';
import { parseQueryDocument, buildRunnableQuery } from '../../sources/insights/queryDocument';
import {
  estimateBytes,
  formatEstimate,
  priceMessage,
  scannedMessage,
} from '../../sources/insights/queryCost';
import { type CliCommand, type CommandArgs, stringValue, type CliOption } from '../command';
import { formatOption, exitCodeOption } from '../options/inputOptions';
import { printNote, type Io } from '../io';
import { validateLocal, localOption, formatLocalIso } from '../terminal/localTime';
import { type CommandResult, runUntilInterrupted } from './eventRequest';
import {
  connectionOptions,
  connectToCloudWatch,
  retryReporter,
} from '../connection/connectionOptions';
import { parseGroupOperand, validateGroups } from '../connection/groupOperands';
import {
  clockSkewNotes,
  printRange,
  sinceOption,
  validateTimeRange,
  resolveFetchRange,
  untilOption,
} from '../options/timeOption';
import { wrapParagraph } from '../terminal/terminalText';
import { tableLines, resultNdjson, resultCsv } from '../../sources/insights/tableText';
import { text } from 'node:stream/consumers';
import { type LibraryQuery, queryLibrary } from '../../sources/insights/queryLibrary';
import { ByteQueue } from '../../sources/files/byteQueue';
import { Utf8 } from '../../sources/files/textEncoding';
import { formatIsoRange } from '../../sources/model/timeRange';

const queryOption: CliOption = {
  choices: () => Object.fromEntries(queryLibrary().map(({ id, title }) => [id, title])),
  value: 'TEXT',
  about: () =>
    l10n.t(
      "or your own query, such as 'stats count(*) by @logStream'; - reads a query or a saved .cwli file from standard input",
    ),
};

function validateQuery(args: CommandArgs): string | undefined {
  const queryCommand = stringValue(args, 'query');
  const names = queryLibrary().map(({ id }) => id);
  if (queryCommand === undefined) {
    return l10n.t('specify --query: one of {0}, or - for standard input', names.join(', '));
  }
  if (queryCommand === '-' || names.includes(queryCommand) || isText(queryCommand))
    return undefined;
  return l10n.t(
    'there is no query {0}. --query is one of {1}, the text of a query, or - for standard input.',
    quoted(queryCommand),
    names.join(', '),
  );
}

function findLibraryQuery(args: CommandArgs): LibraryQuery | undefined {
  return queryLibrary().find(({ id }) => id === stringValue(args, 'query'));
}

async function readQueryText(args: CommandArgs, io: Io): Promise<string> {
  const queryCommand = stringValue(args, 'query') ?? '';
  if (queryCommand === '-') return text((await Utf8.of(new ByteQueue(io.read('-')))).chunks);
  return findLibraryQuery(args)?.text ?? queryCommand;
}

/** Library ids contain no whitespace, while every valid query does. */
function isText(queryCommand: string): boolean {
  return /\s/.test(queryCommand.trim());
}

const defaultLookbackMs = dayMs;

export const queryCommand: CliCommand = {
  name: 'query',
  operands: 'GROUP…',
  options: {
    query: queryOption,
    estimate: {
      about: () => l10n.t('estimate the maximum scan size and cost without running the query'),
    },
    since: sinceOption(() => l10n.t('1d; key-history: the start of the log')),
    until: untilOption,
    format: formatOption('table', 'ndjson', 'csv'),
    local: localOption,
    'exit-code': exitCodeOption,
    ...connectionOptions,
  },
  example: 'cluster-production2 --query failed-logins --since 2026-04',
  summary: () => l10n.t('run a built-in or custom CloudWatch Logs Insights query'),
  about: () =>
    l10n.t(
      'Runs a CloudWatch Logs Insights query. AWS bills per gigabyte scanned; the amount is printed at the end. GROUP is a log group or a cluster id. You can give several.\n\nA query returns at most 100,000 rows.',
    ),
  exits: () => [
    l10n.t('all rows were printed'),
    l10n.t('some of the log could not be read'),
    l10n.t('the arguments are invalid'),
  ],
  validate: (args) =>
    (isDocument(args) ? undefined : validateGroups(args, maxLogGroups)) ??
    validateQuery(args) ??
    validateTimeRange(args) ??
    validateLocal(args),
  withPipedValues: async (args, io) =>
    args.values.query === '-'
      ? { ...args, values: { ...args.values, query: await readQueryText(args, io) } }
      : args,
  run: (args, io) => runUntilInterrupted(args, io, ({ signal }) => run(args, io, signal)),
};

/** A query on standard input may name its log groups in its header. */
function isDocument({ values, operands }: CommandArgs): boolean {
  return values.query === '-' && operands.length === 0;
}

async function run(args: CommandArgs, io: Io, signal: AbortSignal): Promise<CommandResult> {
  const now = systemClock.nowMs();
  const { insights } = await connectToCloudWatch(args, io, signal);
  if (insights === undefined) throw new HumanError(l10n.t('Only CloudWatch answers queries.'));
  const lookbackMs = findLibraryQuery(args)?.needsAllTime === true ? Infinity : defaultLookbackMs;
  const request = await resolveQuery(args, io, now, Math.max(0, now - lookbackMs));
  printRange(args, io, request.range);
  if (args.values.estimate === true) {
    await io.write(`${await estimate(insights, request, now, signal)}\n`);
    return { isWhole: true, hasMatch: true };
  }
  const table = await runQuery(insights, request, signal, retryReporter(io));
  if (table.unread.length > 0) io.requireExitCode?.();
  await io.write(tableText(table, stringValue(args, 'format'), args.values.local === true, io));
  printNote(io, ...clockSkewNotes(args, insights, lookbackMs), ...notes(table, request));
  return { isWhole: table.unread.length === 0, hasMatch: table.rows.length > 0 };
}

/**
 * Builds the query. Command-line options override the header of a query document.
 * @throws HumanError if the header is invalid
 */
async function resolveQuery(
  args: CommandArgs,
  io: Io,
  nowMs: number,
  usualStart: number,
): Promise<InsightsQuery> {
  const text = await readQueryText(args, io);
  const document = parseQueryDocument(text);
  const { since, until } = args.values;
  const isTimed = (since ?? until) !== undefined || !document.header.has('range');
  const request = buildRunnableQuery(
    document,
    { nowMs, newestMs: undefined },
    {
      connection: 'default',
      ...(args.operands.length > 0 && {
        logGroups: args.operands.map((name) => parseGroupOperand(name).logGroup),
      }),
      ...(isTimed && { range: resolveFetchRange(args, nowMs, usualStart) }),
    },
  );
  if (!('text' in request)) {
    throw new HumanError(request.map(({ message }) => message).join(' '));
  }
  // Keep the header, so that error positions match the user's text.
  return { ...request, text };
}

/** Describes the most that a query can scan, and its cost. */
async function estimate(
  insights: InsightsSource,
  { logGroups, range }: InsightsQuery,
  now: number,
  signal: AbortSignal,
): Promise<string> {
  const stored = await Promise.all(logGroups.map((group) => insights.stored(group, signal)));
  const known = stored.filter((logs) => logs !== undefined);
  const bytes = known.length < stored.length ? undefined : estimateBytes(known, range, now);
  return bytes === undefined
    ? l10n.t('The scan cannot be estimated because the size of the log groups is unknown.')
    : l10n.t('The query {0} ({1}).', formatEstimate(bytes), priceMessage());
}

async function runQuery(
  insights: InsightsSource,
  request: InsightsQuery,
  signal: AbortSignal,
  onRetry: (trouble: HumanError) => void,
): Promise<InsightsTable> {
  const surroundings = { clock: systemClock, random: () => Math.random(), signal, onRetry };
  const running = runInsights(insights, request, surroundings);
  try {
    for (;;) {
      const { done, value } = await running.next();
      if (done === true) return value;
      if (value.trouble !== undefined) onRetry(value.trouble);
    }
  } catch (error) {
    throw error instanceof QuerySyntaxError ? withLineAndColumn(error, request.text) : error;
  }
}

/** Converts the service's character offset to a line and column. */
function withLineAndColumn(mistake: QuerySyntaxError, text: string): HumanError {
  if (mistake.span === undefined) return mistake;
  const before = text.slice(0, mistake.span.from).split('\n');
  const column = (before.at(-1)?.length ?? 0) + 1;
  return new HumanError(
    l10n.t('{0} (line {1}, column {2})', mistake.message, before.length, column),
    undefined,
    { cause: mistake },
  );
}

/** Closing notes: what could not be read, and the cost. */
function* notes(
  { rows, statistics, unread }: InsightsTable,
  { range }: InsightsQuery,
): Generator<string> {
  if (rows.length === 0 && unread.length === 0) {
    yield range.from > 0
      ? l10n.t('Nothing was found. --since searches further back.')
      : l10n.t('Nothing was found in the whole log.');
  }
  for (const { range, reason } of unread) {
    yield l10n.t('Not read completely: {0}. {1}', formatIsoRange(range), reason);
  }
  const found =
    rows.length === 1 ? l10n.t('1 row') : l10n.t('{0} rows', rows.length.toLocaleString('en-US'));
  yield statistics === undefined
    ? l10n.t('{0}. {1}', found, scannedMessage(statistics))
    : l10n.t(
        '{0} from {1} events. {2}',
        found,
        statistics.recordsScanned.toLocaleString('en-US'),
        scannedMessage(statistics),
      );
}

const timeCell = new RegExp(`^${insightsTime}$`);

/**
 * Renders a query result.
 * @param isLocal whether the table format shows local time
 */
function tableText(
  table: InsightsTable,
  format: string | undefined,
  isLocal: boolean,
  io: Io,
): string {
  switch (format) {
    case 'ndjson':
      return resultNdjson(table);
    case 'csv':
      return resultCsv(table);
    default:
      return table.columns.length === 0 ? '' : fitTable(isLocal ? localTable(table) : table, io);
  }
}

function fitTable(table: Pick<InsightsTable, 'columns' | 'rows'>, io: Io): string {
  const lines = [...tableLines(table)];
  const { width: room = Infinity } = io;
  if (lines.every((line) => textWidth(line) <= room)) return `${lines.join('\n')}\n`;
  const columns = Object.fromEntries(table.columns.map((title, at) => [at, { title }]));
  const rows = table.rows.map((cells) => Object.fromEntries(cells.entries()));
  const note = (text: string): string => wrapParagraph(io, text);
  return formatAlignedTable(
    { name: 'rows', title: l10n.t('Rows'), columns, rows },
    { time: String, room, note },
  );
}

function localTable({ columns, rows }: InsightsTable): Pick<InsightsTable, 'columns' | 'rows'> {
  const local = (cell: string | undefined): string | undefined =>
    cell !== undefined && timeCell.test(cell)
      ? formatLocalIso(msToUsecs(Date.parse(`${cell.replace(' ', 'T')}Z`)), 3)
      : cell;
  return { columns, rows: rows.map((cells) => cells.map(local)) };
}

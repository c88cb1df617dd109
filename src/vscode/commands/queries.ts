import * as vscode from 'vscode';
import { formatBytes } from '../../log/text/quantities';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import { isoTime } from '../../log/time/moments';
import { dayMs, hourMs, type MsRange } from '../../log/time/units';
import { baseName } from '../addresses/tabName';
import { insightsLanguage } from '../platform/languageIds';
import { plainLabel } from '../ui/plainLabel';
import { hasMistakes } from '../queries/queryDocuments';
import { type ClusterNode, connectionNodeOf } from '../tree/nodes';
import { systemClock } from '../../sources/clock';
import { HumanError } from '../../sources/humanError';
import { type InsightsProgress, runInsights } from '../../sources/insights/insightsRun';
import { type InsightsSource, QuerySyntaxError } from '../../sources/model/insightsSource';
import type { InsightsTable } from '../../sources/model/insightsTable';
import {
  estimateBytes,
  formatEstimate,
  priceMessage,
  formatCost,
} from '../../sources/insights/queryCost';
import {
  parseQueryDocument,
  type RunnableQuery,
  formatQueryDocument,
} from '../../sources/insights/queryDocument';
import { type LibraryQuery, queryLibrary } from '../../sources/insights/queryLibrary';
import {
  describeInvalidRange,
  rangePresets,
  parseTypedRange,
} from '../../sources/model/rangeChoice';
import { allTime, endOfTimeMs } from '../../sources/model/timeRange';
import { offerRemedy } from '../ui/remedies';
import type { CommandFactory, CommandContext } from './context';
import { pickOrType } from './pickers/pickOrType';
import { type ShowProgress, withCancellableProgress } from '../ui/progress';
import { chooseCluster } from './pickers/clusterPick';
import { tryOrWarn } from './errorReporting';
import { confirm, pickItem } from '../ui/prompts';
import { rangeBetween } from '../platform/openTexts';

/** The range of a new query, as text and in ms. */
const defaultRange = { typed: '7d', length: 7 * dayMs };

/** Opens a library query or an empty one for a cluster, without running it. */
export const queryInsights: CommandFactory =
  (context) =>
  async (node?: ClusterNode): Promise<void> => {
    const picked =
      node === undefined
        ? await chooseCluster(context, {
            title: vscode.l10n.t('Query which cluster?'),
            withSample: false,
          })
        : { connection: connectionNodeOf(node).name, cluster: node.cluster };
    if (picked === undefined) return;
    const { connection, cluster } = picked;
    const now = context.nowMs();
    const range = { from: now - defaultRange.length, to: now };
    const bytes = estimateBytes([cluster], range, now);
    const query = await pickQuery(
      vscode.l10n.t('Query {0} with Logs Insights', plainLabel(cluster.name)),
      bytes === undefined
        ? vscode.l10n.t('Choose a query to begin with; nothing runs yet.')
        : vscode.l10n.t('Nothing runs yet. The last week {0}.', formatEstimate(bytes)),
    );
    if (query === undefined) return;
    context.queries.cacheSize(connection, cluster);
    const document = await vscode.workspace.openTextDocument({
      language: insightsLanguage,
      content: formatQueryDocument({
        connection,
        logGroups: [cluster.logGroup],
        range: query.needsAllTime === true ? 'start to end' : defaultRange.typed,
        comments: query.comments,
        text: query.text,
      }),
    });
    await vscode.window.showTextDocument(document, { preview: false });
  };

interface QueryItem extends vscode.QuickPickItem, Pick<LibraryQuery, 'needsAllTime' | 'text'> {
  readonly comments: readonly string[];
}

async function pickQuery(title: string, placeHolder: string): Promise<QueryItem | undefined> {
  const items: QueryItem[] = [
    ...queryLibrary().map(itemOf),
    {
      label: vscode.l10n.t('Empty query'),
      detail: vscode.l10n.t('Start with the newest raw events.'),
      comments: [vscode.l10n.t('Query')],
      text: 'fields @timestamp, @logStream, @message\n| sort @timestamp desc\n',
    },
  ];
  return pickItem(items, { title, placeHolder, matchOnDetail: true });
}

function itemOf({ title, description, ...query }: LibraryQuery): QueryItem {
  return { ...query, label: title, detail: description, comments: [title, description] };
}

/** Runs the active query and opens the result. Queries cost money: only this command runs one. */
export const runQuery: CommandFactory = (context) => async () => {
  const document = requireActiveQuery();
  const asked = context.nowMs();
  const typed = parseRunnable(context, document);
  const { version } = document;
  const { insights } = context.sourceOf(typed.connection);
  if (insights === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'Connection {0} has no Logs Insights: queries only run in AWS. Name another connection in the first line, or search the sample in the explorer.',
        typed.connection,
      ),
    );
  }
  const title = queryTitle(document);
  const run = vscode.l10n.t('Query with Logs Insights: {0}', title);
  if (!(await confirmScan(context, typed, run))) return;
  // The service's clock skew is known by now. Ignore later edits: they were not confirmed.
  const query =
    document.version === version ? parseRunnable(context, document, insights.clockAhead) : typed;
  const table = await withCancellableProgress(run, (cancelled, progress) =>
    context.queryRuns.run(cancelled, (signal) =>
      fetchResultTable(context, document, insights, query, signal, progress),
    ),
  );
  const uri = await context.results.add({ title, query, asked, table });
  await vscode.window.showTextDocument(uri, { preview: false });
  warnIfIncomplete(table);
};

/** @throws HumanError if the header is invalid, after marking the mistakes */
function parseRunnable(
  { queries }: CommandContext,
  document: vscode.TextDocument,
  clockAhead?: number,
): RunnableQuery {
  const query = queries.parse(document, clockAhead);
  if (!hasMistakes(query)) return query;
  queries.mark(document, query);
  throw new HumanError(query[0]?.message ?? '');
}

function requireActiveQuery(): vscode.TextDocument {
  const document = vscode.window.activeTextEditor?.document;
  if (document?.languageId === insightsLanguage) return document;
  throw new HumanError(
    vscode.l10n.t('Open a query first: a .cwli file, or “Query with Logs Insights” on a cluster.'),
  );
}

/** Estimates the scan, and asks for confirmation if it is large or unknown. */
async function confirmScan(
  context: CommandContext,
  query: RunnableQuery,
  title: string,
): Promise<boolean> {
  await loadSizes(context, query, title);
  const bytes = context.queries.estimate(query);
  if (bytes !== undefined && bytes < context.askAboveBytes()) return true;
  const detail =
    bytes === undefined
      ? unknownScanMessage()
      : vscode.l10n.t(
          'It {0} ({1}). A shorter range scans less.',
          formatEstimate(bytes),
          priceMessage(),
        );
  return confirm(vscode.l10n.t('Run this query?'), detail, vscode.l10n.t('Run'));
}

function unknownScanMessage(): string {
  return vscode.l10n.t(
    'How much this query scans is not known: the size of its log groups is unavailable.',
  );
}

/** Only logs failures: a query can run without permission to list log groups. */
async function loadSizes(
  context: CommandContext,
  query: RunnableQuery,
  title: string,
): Promise<void> {
  await withCancellableProgress(title, (signal) =>
    tryOrWarn(context, signal, () => context.queries.loadSizes(query, signal)),
  );
}

async function fetchResultTable(
  { queries }: CommandContext,
  document: vscode.TextDocument,
  insights: InsightsSource,
  query: RunnableQuery,
  signal: AbortSignal,
  progress: ShowProgress,
): Promise<InsightsTable> {
  const { version } = document;
  let lastTrouble: HumanError | undefined;
  try {
    const running = runInsights(insights, query, {
      clock: systemClock,
      random: Math.random,
      signal,
    });
    for (;;) {
      const step = await running.next();
      if (step.done === true) return step.value;
      const { trouble } = step.value;
      if (trouble !== undefined && trouble.message !== lastTrouble?.message) offerRemedy(trouble);
      lastTrouble = trouble;
      progress(0, trouble?.message ?? progressMessage(step.value));
    }
  } catch (error) {
    // The document may have changed since.
    if (error instanceof QuerySyntaxError && document.version === version) {
      const { textAt } = parseQueryDocument(document.getText());
      const { from, to } = error.span ?? { from: 0, to: query.text.trimEnd().length };
      const span = { from: textAt + from, to: textAt + to };
      queries.mark(document, [{ message: error.message, span }]);
    }
    throw error;
  }
}

function progressMessage({ statistics, rows }: InsightsProgress): string {
  const count = rows.toLocaleString(vscode.env.language);
  if (statistics === undefined) return vscode.l10n.t('{0} rows', count);
  const { bytesScanned } = statistics;
  const size = formatBytes(bytesScanned);
  return vscode.l10n.t('{0} scanned, {1}; {2} rows', size, formatCost(bytesScanned), count);
}

/** Repeats the table's notes, which are easy to overlook. */
function warnIfIncomplete({ unread, rows }: InsightsTable): void {
  const [first] = unread;
  if (first === undefined) return;
  void vscode.window.showWarningMessage(
    withoutLinks(
      vscode.l10n.t(
        'The result is incomplete: {0} rows were returned. {1} The first lines of the result say what is missing.',
        rows.length.toLocaleString(vscode.env.language),
        first.reason,
      ),
    ),
  );
}

/** A query's first comment, or else its file name. */
function queryTitle(document: vscode.TextDocument): string {
  const { title } = parseQueryDocument(document.getText());
  if (title !== undefined) return printable(title, 60);
  const file = baseName(document.uri);
  return document.isUntitled || file === ''
    ? vscode.l10n.t('Query')
    : printable(file.replace(/\.cwli$/i, ''), 60);
}

/** Shows the most that the active query can scan, and the cost. */
export const estimateQuery: CommandFactory = (context) => async () => {
  const query = context.queries.parse(requireActiveQuery());
  if (hasMistakes(query)) throw new HumanError(query[0]?.message ?? '');
  await loadSizes(context, query, vscode.l10n.t('Estimating the query'));
  const bytes = context.queries.estimate(query);
  void vscode.window.showInformationMessage(
    bytes === undefined
      ? unknownScanMessage()
      : vscode.l10n.t('This query {0} ({1}).', formatEstimate(bytes), priceMessage()),
  );
};

/** Asks for a time range and writes it to the active query's header. */
export const chooseQueryRange: CommandFactory = (context) => async () => {
  const document = requireActiveQuery();
  const title = vscode.l10n.t('The range of the query');
  const picked = await pickRange(title, context.nowMs());
  if (picked === undefined) return;
  const text = rangeText(picked, context.nowMs());
  const span = parseQueryDocument(document.getText()).header.get('range')?.span;
  const edit = new vscode.WorkspaceEdit();
  if (span === undefined) {
    edit.insert(document.uri, new vscode.Position(0, 0), `# range: ${text}\n`);
  } else {
    const value = rangeBetween(document, span.from, span.to);
    edit.replace(document.uri, value, span.to === span.from ? ` ${text}` : text);
  }
  await vscode.workspace.applyEdit(edit);
};

/** Common ranges that end now, by length in ms. They stay relative in a saved query. */
const relativeRanges: ReadonlyMap<number, string> = new Map([
  [900_000, '15m'],
  [hourMs, '1h'],
  [43_200_000, '12h'],
  [dayMs, '1d'],
  [604_800_000, '7d'],
  [2_592_000_000, '30d'],
]);
/** Allows for the time between choosing a range and writing it. */
const nowToleranceMs = 120_000;

/** Formats a range for `parseTypedRange` to parse. */
function rangeText({ from, to }: MsRange, now: number): string {
  if (from === 0 && to === endOfTimeMs) return 'start to end';
  const recent = Math.abs(now - to) < nowToleranceMs ? relativeRanges.get(to - from) : undefined;
  // `parseTypedRange` treats the end as inclusive.
  return recent ?? `${isoTime(from)} to ${isoTime(to - 1)}`;
}

/**
 * Asks for a preset or typed time range.
 * @returns undefined on Escape
 */
async function pickRange(title: string, nowMs: number): Promise<MsRange | undefined> {
  const moments = { nowMs, newestMs: undefined };
  const presets = rangePresets(moments);
  const read = new Map(presets.map(({ label, range }) => [label, range]));
  const answer = await pickOrType({
    title,
    placeholder: vscode.l10n.t('Choose, or type: 2026-03-12 03:00 to 04:00, 2h (UTC, or “local”)'),
    items: presets.map(({ label, range }) => ({
      label,
      ...(range !== allTime && { description: rangeLabel(range) }),
    })),
    typedFirst: true,
    parseTyped: (text) => {
      const range = parseTypedRange(text, moments);
      if (range === undefined) return undefined;
      read.set(rangeLabel(range), range);
      return rangeLabel(range);
    },
    describeInvalid: describeInvalidRange,
  });
  return answer === undefined ? undefined : read.get(answer);
}

function rangeLabel({ from, to }: MsRange): string {
  return vscode.l10n.t('{0} to {1}', isoTime(from), isoTime(to));
}

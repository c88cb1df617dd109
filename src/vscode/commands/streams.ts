import * as vscode from 'vscode';
import { sourceUrisOf } from '../addresses/decodedAddress';
import {
  countLineBreaks,
  type Growth,
  keepTextInSight,
  preserveCursors,
  preserveScroll,
  waitForLineCount,
} from '../streams/editorPositions';
import { parseExplorerUri } from '../addresses/explorerAddress';
import { parseStreamUri, streamUri } from '../addresses/streamAddress';
import type { StreamDocuments } from '../streams/streamDocuments';
import { parseTrailUri } from '../addresses/trailAddress';
import { plainLabel } from '../ui/plainLabel';
import type { AuditDocuments } from '../editor/reading/auditDocuments';
import { menuRows, type StreamNode } from '../tree/nodes';
import { formatErrorForLog } from '../../sources/errorText';
import { asHumanError, HumanError } from '../../sources/humanError';
import { clusterFromLogGroup } from '../../sources/model/logGroup';
import type { MsRange } from '../../log/time/units';
import type { CommandFactory, CommandContext } from './context';
import { withCancellableProgress } from '../ui/progress';
import { offerRemedy, showError } from '../ui/remedies';
import { pickStreamRow } from './pickers/rowPick';
import { type Alternative, LongStreamQuestion } from './longStreamQuestion';
import { activeTabUri, allTabs, sameUri, textTabUris } from '../platform/openTexts';
import { rowUri } from './views/explorerTarget';
import { isCancellation } from '../platform/cancellation';
import type { CommandId } from '../platform/commandIds';

/** Opens each chosen stream at its newest events, as the text that the HSM wrote. */
export const openStream: CommandFactory =
  (context) => async (chosen?: StreamNode, selection?: unknown) => {
    const node = chosen ?? (await pickStreamRow(context, vscode.l10n.t('Open which log stream?')));
    if (node === undefined) return;
    const uris = menuRows(node, selection).map(rowUri);
    const failures = new Map<vscode.Uri, HumanError>();
    for (const uri of uris) {
      try {
        await context.streams.owners.during([uri], () => showNewestEvents(context, uri));
      } catch (error) {
        if (isCancellation(error)) break;
        if (uris.length === 1) throw error;
        context.log.warn(formatErrorForLog(error));
        failures.set(uri, asHumanError(error));
      }
    }
    reportUnopened(failures);
  };

/** @throws HumanError that names all failed streams, with the cause and the remedy of the first */
function reportUnopened(failures: ReadonlyMap<vscode.Uri, HumanError>): void {
  const [first] = failures.values();
  if (first === undefined) return;
  const names = Array.from(failures.keys(), (uri) => targetName([uri])).join(', ');
  const message =
    failures.size === 1
      ? vscode.l10n.t('{0} could not be opened. {1}', names, first.message)
      : vscode.l10n.t('{0} could not be opened. The first error: {1}', names, first.message);
  throw new HumanError(message, first.remedy, first);
}

async function showNewestEvents(context: CommandContext, uri: vscode.Uri): Promise<void> {
  const { streams, log } = context;
  try {
    await withCancellableProgress(
      vscode.l10n.t('Fetching the newest events of {0}', targetName([uri])),
      (signal) => fetchNewer(context, uri, signal),
    );
  } catch (error) {
    if (!(error instanceof HumanError) || streams.get(uri)?.isLoaded !== true) throw error;
    // The tab shows the events that it has, and the failure.
    log.warn(error.message);
    offerRemedy(error);
  }
  const editor = await vscode.window.showTextDocument(uri, { preview: false });
  // VS Code may have kept the document from before the fetch.
  await waitForLineCount(editor.document, () => countLines(streams, uri));
  revealEnd(editor, context.audit);
}

function countLines(streams: StreamDocuments, uri: vscode.Uri): number {
  return countLineBreaks(streams.get(uri)?.text);
}

/** Scrolls to the newest event, unless the cursor has already been moved. */
function revealEnd(editor: vscode.TextEditor, audit: AuditDocuments): void {
  const { document, selection } = editor;
  if (!selection.isEmpty || !selection.active.isEqual(new vscode.Position(0, 0))) return;
  const { table } = audit.readSync(document);
  const start = document.positionAt(table.length === 0 ? 0 : table.start(table.length - 1));
  const end = document.lineAt(document.lineCount - 1).range.end;
  editor.selection = new vscode.Selection(start, start);
  editor.revealRange(new vscode.Range(end, end));
  editor.revealRange(new vscode.Range(start, end));
}

/** Refetches the document's streams or CloudTrail events. Also revives a tab that failed to open. */
export const reloadStream: CommandFactory = (context) => async (target?: vscode.Uri) => {
  const { streams, trail } = context;
  const unopened = vscode.window.activeTextEditor === undefined ? activeTabUri() : undefined;
  const tabUri = target ?? vscode.window.activeTextEditor?.document.uri ?? unopened;
  if (tabUri !== undefined && parseTrailUri(tabUri) !== undefined) {
    await withCancellableProgress(vscode.l10n.t('Fetching the CloudTrail events'), (signal) =>
      trail.reload(tabUri, signal),
    );
  } else {
    const targets = findStreamUris(streams, tabUri);
    for (const uri of targets) retryIfFailed(context, uri);
    const reload = () =>
      withCancellableProgress(
        vscode.l10n.t('Fetching the newest events of {0}', targetName(targets)),
        (signal) => Promise.all(targets.map((uri) => streams.reload(uri, signal))),
      );
    await streams.owners.during(targets, () =>
      keepTextInSight(targets, reload, (uri) => countLines(streams, uri)),
    );
  }
  if (unopened !== undefined) await openAgain(unopened);
};

/** Shows the text in a tab that VS Code could not open. */
async function openAgain(uri: vscode.Uri): Promise<void> {
  const document = await vscode.workspace.openTextDocument(uri);
  const tab = allTabs().find((one) => textTabUris([one]).some((tabUri) => sameUri(tabUri, uri)));
  const viewColumn = tab?.group.viewColumn;
  // If this is the window's first text tab, VS Code would keep showing the error.
  if (tab !== undefined) await vscode.window.tabGroups.close(tab);
  await vscode.window.showTextDocument(document, {
    ...(viewColumn !== undefined && { viewColumn }),
    preview: false,
  });
}

/** Appends new events to each stream in the document. */
export const openNewerEvents: CommandFactory = (context) => async (target?: vscode.Uri) => {
  const { streams, nowMs } = context;
  const tabUri = target ?? vscode.window.activeTextEditor?.document.uri;
  if (tabUri !== undefined && (await updateClusterText(context, tabUri))) return;
  const targets = findStreamUris(streams, tabUri);
  const hasEnded = targets.some((uri) => (parseStreamUri(uri)?.range?.to ?? Infinity) <= nowMs());
  const isReplaced = targets.some((uri) => streams.get(uri)?.isOutdated);
  const counts = await withCancellableProgress(
    vscode.l10n.t('Fetching newer events of {0}', targetName(targets)),
    (signal) =>
      streams.owners.during(targets, () =>
        Promise.all(targets.map((uri) => fetchNewer(context, uri, signal))),
      ),
  );
  const count = counts.reduce((sum, added) => sum + added, 0);
  const [missing] = targets.flatMap((uri) => streams.get(uri)?.missing ?? []);
  if (hasEnded && !isReplaced && missing === undefined) {
    offerLaterEvents(context, targets, count).catch((error: unknown) => {
      if (!isCancellation(error)) void showError(asHumanError(error));
    });
    return;
  }
  const outcome = isReplaced
    ? vscode.l10n.t('The connection has changed, so its newest events replaced the earlier ones.')
    : newerEventsMessage(count);
  // `missing` quotes an error, in which the status bar would render `$(…)` as icons.
  const message = missing === undefined ? `$(check) ${outcome}` : plainLabel(missing, 400);
  vscode.window.setStatusBarMessage(message, 8000);
};

/**
 * Updates the decoded text of an explorer's cluster, which has no stream documents behind it.
 * @returns false for any other tab
 */
async function updateClusterText({ decoded }: CommandContext, uri: vscode.Uri): Promise<boolean> {
  const [address] = sourceUrisOf(uri).map(parseExplorerUri);
  if (address?.kind !== 'cluster') return false;
  await withCancellableProgress(
    vscode.l10n.t('Fetching newer events of {0}', clusterFromLogGroup(address.logGroup).name),
    (signal) => decoded.fetchAgain(uri, signal),
  );
  vscode.window.setStatusBarMessage(`$(check) ${vscode.l10n.t('The text is up to date.')}`, 8000);
  return true;
}

/** Fetches a stream's newer events, keeping cursors in place. Returns their number. */
async function fetchNewer(
  context: CommandContext,
  uri: vscode.Uri,
  signal: AbortSignal,
): Promise<number> {
  const { streams } = context;
  const before = streams.get(uri)?.eventCount;
  retryIfFailed(context, uri);
  try {
    return await streams.fetchNewer(uri, signal);
  } finally {
    if (streams.get(uri)?.eventCount !== before) await showAddedEvents(context, uri);
  }
}

/** Fetching a stream that has failed counts as Try Again. */
function retryIfFailed({ streams, retries }: CommandContext, uri: vscode.Uri): void {
  const stream = streams.get(uri);
  if (stream?.hasFailed === true) retries.request(stream.address.connection);
}

function newerEventsMessage(count: number): string {
  if (count === 0) return vscode.l10n.t('No new events. CloudHSM delivers with some delay.');
  return count === 1
    ? vscode.l10n.t('1 newer event came in.')
    : vscode.l10n.t('{0} newer events came in.', count);
}

/** A time range that has ended can only gain events that were delivered late. The rest are in its whole stream. */
async function offerLaterEvents(
  context: CommandContext,
  ranges: readonly vscode.Uri[],
  count: number,
): Promise<void> {
  const { t } = vscode.l10n;
  const added =
    count === 1
      ? t('1 event of this time range came in.')
      : t('{0} events of this time range came in.', count);
  const outcome = count === 0 ? t('This time range has no more events.') : added;
  const message = `${outcome} ${t('For later ones, open its stream.')}`;
  if (!(await vscode.window.showInformationMessage(message, t('Open Stream as Raw Text')))) return;
  for (const { connection, logGroup, stream } of ranges.flatMap(
    (uri) => parseStreamUri(uri) ?? [],
  )) {
    const uri = streamUri({ connection, logGroup, stream });
    await context.streams.owners.during([uri], () => showNewestEvents(context, uri));
  }
}

/**
 * Prepends a page of older events to each stream in the document. VS Code goes over the whole text for every page,
 * so a press is dropped while an earlier one still runs.
 */
export const openOlderEvents: CommandFactory = (context) => {
  const running = new Set<string>();
  const question = new LongStreamQuestion(context);
  return async (target?: vscode.Uri) => {
    const targets = findStreamUris(context.streams, target);
    const keys = targets.map(String);
    if (keys.some((key) => running.has(key))) return;
    for (const key of keys) running.add(key);
    let alternative: Alternative | undefined;
    try {
      const answer = await question.ask(targets);
      if (answer === 'goOn')
        await context.streams.owners.during(targets, () => fetchOlderEvents(context, targets));
      else alternative = answer;
    } finally {
      for (const key of keys) running.delete(key);
    }
    // A download can take long, and does not change the document.
    await alternative?.();
  };
};

/**
 * Prepends older events to streams, and then updates their documents once.
 * @param needsMore asked after each page
 */
export async function fetchOlderEvents(
  { decoded, streams }: CommandContext,
  targets: readonly vscode.Uri[],
  needsMore = (): Promise<boolean> => Promise.resolve(false),
): Promise<void> {
  let count = 0;
  const grown = new Set<vscode.Uri>();
  const load = async (uri: vscode.Uri, signal: AbortSignal): Promise<void> => {
    const added = await (await streams.open(uri, signal)).loadOlder(signal);
    count += added;
    if (added > 0) grown.add(uri);
  };
  try {
    await withCancellableProgress(
      vscode.l10n.t('Fetching older events of {0}', targetName(targets)),
      async (signal) => {
        do await Promise.all(targets.map((uri) => load(uri, signal)));
        while (await needsMore());
      },
    );
  } finally {
    // Show what arrived, even after a failure. An empty page changes only the lenses: it marks the stream's start.
    const affected = [...grown].flatMap((uri) => [uri, ...decoded.ownViewsOf(uri)]);
    await preserveScroll(affected, describeGrowth({ decoded, streams }, targets));
  }
  for (const uri of targets) streams.checkStart(uri);
  const isRange = targets.every((uri) => parseStreamUri(uri)?.range !== undefined);
  const sentence =
    count > 0
      ? olderEventsMessage(count)
      : isRange
        ? vscode.l10n.t('This is a time range. Open another one for older events.')
        : vscode.l10n.t('CloudWatch has no older events.');
  vscode.window.setStatusBarMessage(`$(check) ${sentence}`, 8000);
}

function olderEventsMessage(count: number): string {
  return count === 1
    ? vscode.l10n.t('1 older event came in above.')
    : vscode.l10n.t('{0} older events came in above.', count);
}

/** Quick fix for a gap: refetches just its time range. Defaults to the gap at the cursor. */
export const fetchGap: CommandFactory =
  ({ decoded, streams }) =>
  async (chosen?: vscode.Uri, chosenPart?: MsRange) => {
    const [uri, part] =
      chosen === undefined || chosenPart === undefined
        ? await findGapAtCursor()
        : [chosen, chosenPart];
    const { count, isChanged } = await withCancellableProgress(
      vscode.l10n.t('Refetching the gap'),
      async (signal) => {
        const stream = await streams.open(uri, signal);
        const before = stream.changedMs;
        const found = await stream.fetchAgain(part, signal);
        return { count: found, isChanged: stream.changedMs !== before };
      },
    );
    if (isChanged) await showAddedEvents({ decoded, streams }, uri);
    vscode.window.setStatusBarMessage(`$(check) ${gapMessage(count)}`, 8000);
  };

function gapMessage(count: number): string {
  if (count > 1) return vscode.l10n.t('{0} events came in.', count);
  if (count === 1) return vscode.l10n.t('1 event came in.');
  return vscode.l10n.t('CloudWatch has no other events of that time: they are missing there, too.');
}

/** The arguments of the quick fix at the cursor. */
async function findGapAtCursor(): Promise<readonly [vscode.Uri, MsRange]> {
  const editor = vscode.window.activeTextEditor;
  const fixes =
    editor === undefined
      ? []
      : await vscode.commands.executeCommand<readonly vscode.CodeAction[]>(
          'vscode.executeCodeActionProvider',
          editor.document.uri,
          editor.document.lineAt(editor.selection.active).range,
          vscode.CodeActionKind.QuickFix.value,
        );
  const id: CommandId = 'cloudhsm.fetchGap';
  const found = fixes.find((fix) => fix.command?.command === id)?.command?.arguments;
  if (found === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'There is no gap at the cursor. Problems lists the gaps in this log; press F8 to go to the next one.',
      ),
    );
  }
  return found as [vscode.Uri, MsRange];
}

/** The streams behind `target` or the active editor, whether raw, decoded or merged. */
function findStreamUris(streams: StreamDocuments, target: vscode.Uri | undefined): vscode.Uri[] {
  const tabUri = target ?? vscode.window.activeTextEditor?.document.uri;
  const uris = tabUri === undefined ? [] : sourceUrisOf(tabUri);
  const targets = uris.filter((uri) => streams.get(uri) !== undefined);
  if (targets.length === 0)
    throw new HumanError(vscode.l10n.t('Open a log stream from the CloudHSM sidebar first.'));
  return targets;
}

/** Names the streams for a notification. */
function targetName(targets: readonly vscode.Uri[]): string {
  const [first] = targets.map(parseStreamUri);
  if (targets.length === 1 && first !== undefined) return first.stream;
  return vscode.l10n.t('{0} log streams', targets.length);
}

/** Updates a stream's document and decoded views, keeping cursors on their events. */
function showAddedEvents(
  { decoded, streams }: Pick<CommandContext, 'decoded' | 'streams'>,
  uri: vscode.Uri,
): Promise<void> {
  const affected = [uri, ...decoded.ownViewsOf(uri)];
  return preserveCursors(affected, describeGrowth({ decoded, streams }, [uri]));
}

function describeGrowth(
  { decoded, streams }: Pick<CommandContext, 'decoded' | 'streams'>,
  targets: readonly vscode.Uri[],
): Growth {
  return {
    announce: () => targets.forEach((uri) => streams.notifyChanged(uri)),
    waitFor: (document) =>
      parseStreamUri(document.uri)
        ? waitForLineCount(document, () => countLines(streams, document.uri))
        : decoded.syncView(document.uri),
  };
}

import * as vscode from 'vscode';
import type { ReadAction } from '../../../answers/explorerModel/explorerAction';
import { searchOfTime } from '../../../log/search/searchText';
import { findFieldAt } from '../../../log/embedded/embeddedFields';
import { holdsEvents } from '../../../answers/input/textKind';
import { AuditLog } from '../../../log/table/auditLog';
import { withoutLinks } from '../../../log/text/withoutLinks';
import type { DecodedAddress } from '../../addresses/decodedAddress';
import { clusterUri, parseExplorerUri } from '../../addresses/explorerAddress';
import { baseName } from '../../addresses/tabName';
import { isClientDocument } from '../../editor/clientDocument';
import { findEventPiece } from '../../editor/reading/documentPieces';
import { isCursorUnmoved } from '../../editor/selectedEvents';
import { clientLanguage, isAudit, mayHoldEvents } from '../../platform/languageIds';
import { activeExplorerUri } from '../../explorer/editorTabs';
import type { TabRequest } from '../../explorer/tabRequest';
import { clientLineId } from '../../../answers/explorerModel/client/clientTimeline';
import { eventIdOfRow } from '../../../answers/explorerModel/columns/eventIds';
import type { TreeNode } from '../../tree/nodes';
import { sampleConnectionName } from '../../../sources/model/connection';
import type { FileHead } from '../../../sources/files/fileHead';
import { findCursorEvent } from '../activeLog';
import type { CommandFactory, CommandContext } from '../context';
import { findActiveClusterUri } from '../pickers/activeCluster';
import { pickClusterRow, pickStreamRow } from '../pickers/rowPick';
import {
  activeLogTextUri,
  decodedAddressOf,
  askForLogs,
  type LogArgument,
  resolveExplorerTarget,
  restoreScope,
  isTrailFile,
} from './explorerTarget';
import { openDecodedText } from './openAsText';
import { findOpenDocument, sameUri, textTabUris } from '../../platform/openTexts';
import { findInPages } from '../../../sources/model/listPage';
import { executeCommand } from '../../platform/commandIds';
import { withTerm, withTime } from '../../../log/search/searchEdits';
import { msToUsecs } from '../../../log/time/units';

// Searches, filters, ranges, merges and tails are explorer states. Each command here sets one.

/** Builds a request to an explorer from its current search. */
type BuildRequest = (search: string, context: CommandContext) => TabRequest;

/**
 * Applies a state to the explorer for `chosen`. Defaults to the active explorer, then the active
 * text or cluster, then asks.
 */
export async function updateExplorer(
  context: CommandContext,
  buildRequest: BuildRequest,
  chosen?: LogArgument,
): Promise<void> {
  const active = activeExplorerUri();
  if (active !== undefined && (chosen === undefined || isSame(chosen, active))) {
    const explorers = await context.explorers();
    if (explorers.active === undefined) await explorers.show(active);
    const tab = explorers.active;
    const request = buildRequest(tab?.typedText ?? '', context);
    const fetches = request.readAction !== undefined || request.live === 'on';
    if (fetches && tab?.document.source.connection?.isOutdated === true)
      await explorers.show(active, request);
    else tab?.request(request);
    return;
  }
  const one = chosen ?? activeLogTextUri() ?? (await findActiveClusterUri(context));
  await showExplorer(context, one === undefined ? await askForLogs(context) : [one], buildRequest);
}

/** Opens the explorer, at the cursor's event when coming from text. */
async function showExplorer(
  context: CommandContext,
  chosen: readonly LogArgument[],
  buildRequest: BuildRequest = () => ({}),
): Promise<void> {
  const [first] = chosen;
  if (first === undefined) return;
  const { uri, search } = restoreScope(await resolveExplorerTarget(mergedAddress(chosen)));
  const event = await findCursorEventId(context, first, (line) => clientLineId(0, line));
  const wanted = buildRequest(search, context);
  const mayKeepSearch = decodedAddressOf(first).search === '' && wanted.search === undefined;
  // Merely opening a log leaves its tab as it is.
  const request = search === '' && event === undefined ? {} : { search, mayKeepSearch, event };
  await (await context.explorers()).show(uri, { ...request, ...wanted });
}

/**
 * The id of the event or client line at the cursor.
 * @param clientId the id of a client log's line, counted from 1
 */
async function findCursorEventId(
  context: CommandContext,
  chosen: LogArgument,
  clientId: (line: number) => string,
): Promise<string | undefined> {
  const cursor = await findCursorEvent(context, chosen);
  if (cursor !== undefined) return eventIdOfRow(cursor.auditLog.table, cursor.row);
  const editor = vscode.window.activeTextEditor;
  if (editor === undefined || !isSame(chosen, editor.document.uri)) return undefined;
  const { document, selection } = editor;
  const { line } = selection.active;
  if (isClientDocument(document)) return isCursorUnmoved(editor) ? undefined : clientId(line + 1);
  const piece = mayHoldEvents(document) ? findEventPiece(document, selection.active) : undefined;
  const found = piece && findFieldAt(piece.text, piece.start);
  return found && eventIdOfRow(AuditLog.of(found.eventText).table, 0);
}

/** Returns to the explorer from which a raw text was opened. Keeps its search if that matches the cursor's event. */
async function returnToOrigin(context: CommandContext, text: vscode.Uri): Promise<boolean> {
  const explorers = await context.explorers();
  const tab = explorers.originOf(text);
  if (tab === undefined) return false;
  const event = await findCursorEventId(context, text, (line) => tab.clientLineId(text, line));
  await explorers.show(
    tab.document.uri,
    event === undefined ? {} : { search: '', mayKeepSearch: true, event },
  );
  return true;
}

/** Opens the explorer, or decoded text if the user prefers that. Decoded text cannot show a client log. */
async function showLogs(context: CommandContext, chosen: readonly LogArgument[]): Promise<void> {
  const [first] = chosen;
  const isClient = first instanceof vscode.Uri && isClientDocument(findOpenDocument(first));
  if (first === undefined || isClient || !context.prefersText())
    await showExplorer(context, chosen);
  else await openDecodedText(context, mergedAddress(chosen), await findCursorEvent(context, first));
}

function mergedAddress(chosen: readonly LogArgument[]): DecodedAddress {
  const [first, ...others] = chosen.map(decodedAddressOf);
  if (first !== undefined && others.length === 0) return first;
  const sources = chosen.flatMap((one) => decodedAddressOf(one).sources);
  return {
    sources: [...new Map(sources.map((uri) => [uri.toString(), uri])).values()],
    search: '',
  };
}

function isSame(chosen: LogArgument, uri: vscode.Uri): boolean {
  return chosen instanceof vscode.Uri && sameUri(chosen, uri);
}

function createExplorerCommand(buildRequest: BuildRequest): CommandFactory {
  return (context) => (chosen?: LogArgument) => updateExplorer(context, buildRequest, chosen);
}

/** Opens the rows, files or folders that are selected, or asks for some. */
export const explore =
  (context: CommandContext) => async (one?: LogArgument, selected?: unknown) => {
    const all =
      Array.isArray(selected) && selected.length > 0
        ? (selected as (vscode.Uri | TreeNode)[])
        : [one ?? []].flat();
    const logs = all.filter(
      (item): item is LogArgument =>
        item instanceof vscode.Uri || item.kind === 'cluster' || item.kind === 'stream',
    );
    const chosen = logs.length > 0 ? logs : await askForLogs(context);
    // The explorer shows CloudTrail's calls only beside audit events.
    if (!chosen.every(isTrailFile)) await showLogs(context, chosen);
    else for (const file of chosen) await executeCommand('cloudhsm.openTrailFile', file);
  };

/** Fetches and decodes the selected streams, or asks for one. */
export const openStreamDecoded: CommandFactory =
  (context) => async (one?: LogArgument, selected?: unknown) => {
    const stream = one ?? (await pickStreamRow(context, vscode.l10n.t('Decode which log stream?')));
    if (stream !== undefined) await explore(context)(stream, selected);
  };

/** Adds logs to those of the active explorer, or shows a line of a client log beside them. */
export const mergeLogs: CommandFactory =
  (context) => async (one?: LogArgument | vscode.Location, selected?: unknown) => {
    if (one instanceof vscode.Location) {
      const event = clientLineId(0, one.range.start.line + 1);
      const logs = await askForLogs(context, { offersActive: false });
      if (logs.length > 0) await showExplorer(context, [one.uri, ...logs], () => ({ event }));
      return;
    }
    const tab = context.activeExplorer();
    if (tab === undefined || (one !== undefined && !isSame(one, tab.document.uri))) {
      await explore(context)(one, selected);
      return;
    }
    const more = await askForLogs(context);
    if (more.length > 0) await showExplorer(context, [tab.document.uri, ...more]);
  };

/** Explores the log in the active tab, or asks for one. */
export const exploreActive: CommandFactory = (context) => async (chosen?: LogArgument) => {
  const one = chosen ?? activeLogTextUri();
  if (one instanceof vscode.Uri && (await returnToOrigin(context, one))) return;
  await showLogs(context, one === undefined ? await askForLogs(context) : [one]);
};

/** Shows all logs that are open as text together. With fewer than two it asks for more. */
export const mergeOpenLogs: CommandFactory = (context) => async () => {
  const audit = new Set(
    vscode.workspace.textDocuments
      .filter((document) => isAudit(document) || document.languageId === clientLanguage)
      .map(({ uri }) => uri.toString()),
  );
  const { sources } = mergedAddress(
    textTabUris().filter(
      (uri) => /\.hsm(?:audit|decoded)$/.test(uri.path) || audit.has(uri.toString()),
    ),
  );
  const more = sources.length < 2 ? await askForLogs(context) : [];
  if (sources.length > 1 || more.length > 0) await showLogs(context, [...sources, ...more]);
};

/** Creates a command that opens a view. The walkthrough passes `sample`, since its links cannot hold a URI. */
export function showView(view: NonNullable<TabRequest['view']>): CommandFactory {
  return (context) => async (chosen?: LogArgument | 'sample') =>
    updateExplorer(
      context,
      () => ({ view }),
      chosen === 'sample' ? await findSampleUri(context) : chosen,
    );
}

/** The sample has one cluster. */
export async function findSampleUri({ sourceOf }: CommandContext): Promise<vscode.Uri | undefined> {
  const cluster = await findInPages(sourceOf(sampleConnectionName).clusters());
  return cluster && clusterUri(sampleConnectionName, cluster.logGroup);
}

export const searchEvents = createExplorerCommand(() => ({ focus: 'focusSearch' }));
export const searchAgain = createExplorerCommand(() => ({ readAction: { kind: 'reload' } }));
export const openTimeRange = createExplorerCommand(() => ({ focus: 'focusTime' }));
export const resumeTail = createExplorerCommand(() => ({ live: 'on' }));
export const pauseTail = createExplorerCommand(() => ({ live: 'paused' }));
export const stopTail = createExplorerCommand(() => ({ live: 'off' }));

/** Shows only events from now on. */
export const clearTail = createExplorerCommand((search, { activeExplorer, nowMs }) => {
  const now = activeExplorer()?.document.source.nowMs() ?? nowMs();
  return { search: withTerm(search, searchOfTime({ from: msToUsecs(now), to: Infinity }), 'only') };
});

/** Removes the time limit, so earlier events show too. */
export const openTailed = createExplorerCommand((search) => ({
  search: withTime(search, ''),
}));

/** Shows the events of a cluster or stream as they arrive. */
export const showLiveEvents: CommandFactory = (context) => async (chosen?: LogArgument) => {
  const explored = activeExplorerUri();
  const one =
    chosen ??
    (explored && parseExplorerUri(explored)?.kind === 'cluster'
      ? explored
      : await findActiveClusterUri(context)) ??
    (await pickClusterRow(context, vscode.l10n.t('Show the live events of which cluster?')));
  if (one !== undefined) await updateExplorer(context, () => ({ live: 'on' }), one);
};

/** Runs `onStream` in a text editor; in an explorer, sends the request to its tab instead. */
export function orInExplorer(readAction: ReadAction, onStream: CommandFactory): CommandFactory {
  return (context) => {
    const command = onStream(context);
    return async (...args) => {
      if (args.length > 0 || activeExplorerUri() === undefined) await command(...args);
      else await updateExplorer(context, () => ({ readAction }));
    };
  };
}

/** Offers the explorer for a file with events that is too large for extensions, or compressed. */
export const offerExplorer: CommandFactory =
  ({ largeLogs }) =>
  async (
    uri: vscode.Uri,
    { text, isCompressed }: FileHead,
    onEvents: (uri: vscode.Uri) => void,
  ) => {
    if (!holdsEvents(text)) return;
    onEvents(uri);
    if (!isCompressed) largeLogs.add(uri);
    const message = isCompressed
      ? vscode.l10n.t(
          '{0} is a compressed CloudHSM audit log. You can read it without unpacking it.',
          baseName(uri),
        )
      : vscode.l10n.t(
          '{0} is larger than 50 MB: VS Code shows its text, but extensions cannot explain or colour it.',
          baseName(uri),
        );
    const open = vscode.l10n.t('Open Log Decoded');
    const choice = await vscode.window.showInformationMessage(withoutLinks(message), open);
    if (choice === open) await executeCommand('cloudhsm.explore', uri);
  };

import * as vscode from 'vscode';
import { detectWrappingContainer } from '../../../log/containers/containers';
import { holdsEvents } from '../../../answers/input/textKind';
import { searchOfTime } from '../../../log/search/searchText';
import { formatTerm } from '../../../log/search/searchTerms';
import { type DecodedAddress, parseDecodedUri } from '../../addresses/decodedAddress';
import { parseRangeUri, parseSearchUri } from '../../addresses/legacyAddresses';
import {
  clusterUri,
  logsUri,
  parseExplorerUri,
  exploredSources,
  streamsTabUri,
} from '../../addresses/explorerAddress';
import { explorerScheme } from '../../addresses/schemes';
import { streamUri, parseStreamUri } from '../../addresses/streamAddress';
import { isClientDocument } from '../../editor/clientDocument';
import { auditLanguage, decodedLanguage } from '../../platform/languageIds';
import { type ClusterNode, type StreamNode, connectionNodeOf } from '../../tree/nodes';
import { readListingFile } from '../../../sources/files/listingFile';
import { HumanError } from '../../../sources/humanError';
import { toUsecsRange, allTime } from '../../../sources/model/timeRange';
import { activeFile } from '../activeLog';
import type { CommandContext } from '../context';
import { pickClusterRow } from '../pickers/rowPick';
import { tryStat } from '../../files/atomicFiles';
import { pickFiles, pickItem } from '../../ui/prompts';
import { sameUri } from '../../platform/openTexts';
import { appendTerms } from '../../../log/search/searchEdits';
import { StreamScope } from '../../../answers/explorerModel/streamScope';

/** The argument that a menu passes to a command. */
export type LogArgument = vscode.Uri | ClusterNode | StreamNode;

/** An explorer, and the search to show in it. */
export interface ExplorerTarget {
  readonly uri: vscode.Uri;
  readonly search: string;
}

/** The logs behind a row of the tree, a file or a tab. */
export function decodedAddressOf(chosen: LogArgument): DecodedAddress {
  const uri = chosen instanceof vscode.Uri ? chosen : rowUri(chosen);
  return parseDecodedUri(uri) ?? { sources: [uri], search: '' };
}

export function rowUri(row: ClusterNode | StreamNode): vscode.Uri {
  const connection = connectionNodeOf(row).name;
  return row.kind === 'cluster'
    ? clusterUri(connection, row.cluster.logGroup)
    : streamUri({ connection, logGroup: row.parent.cluster.logGroup, stream: row.stream.name });
}

/** Chooses the explorer for some logs. Streams get their own tab, which loads their whole cluster for the findings. */
export async function resolveExplorerTarget({
  sources,
  search,
}: DecodedAddress): Promise<ExplorerTarget> {
  const parts = sources.map(toExplorerTarget);
  const [first] = parts;
  if (first === undefined || parts.some(({ uri }) => !sameUri(uri, first.uri))) {
    return { uri: logsUri(mergedSources(sources)), search };
  }
  const streams = [...new Set(parts.flatMap(({ stream }) => stream ?? []))];
  const areStreams = parts.every(({ stream }) => stream !== undefined);
  const isShared = parts.every((part) => part.search === first.search);
  return {
    uri: areStreams ? streamsTabUri(first.uri, streams) : await resolveEditorUri(first.uri),
    search: appendTerms(search, isShared ? first.search : ''),
  };
}

/** Opens the search of a link or a text in the tab of its streams, if it was made in one. */
export function restoreScope(target: ExplorerTarget): ExplorerTarget {
  const { uri, search } = target;
  const address = parseExplorerUri(uri);
  const scope = StreamScope.fromText(search);
  if (scope === undefined || address?.kind !== 'cluster' || uri.fragment !== '') return target;
  return { uri: streamsTabUri(uri, scope.streams), search: scope.removeFrom(search) };
}

function toExplorerTarget(
  source: vscode.Uri,
): ExplorerTarget & { readonly stream?: string | undefined } {
  const file = parseRangeUri(source);
  if (file !== undefined)
    return {
      uri: file.source,
      search: searchOfTime({ from: file.span.from, to: file.span.to + 1 }),
    };
  const found = parseSearchUri(source);
  const stream = found ?? parseStreamUri(source);
  // Only CloudWatch evaluates filter patterns, so explore the results as they are.
  if (stream === undefined || found?.query.pattern !== undefined)
    return { uri: source, search: '' };
  const { filter, text } = found?.query ?? {};
  return {
    uri: clusterUri(stream.connection, stream.logGroup),
    stream: found === undefined ? stream.stream : found.searched,
    search: appendTerms(
      filter?.text ?? '',
      text === undefined ? '' : formatTerm('text', text),
      searchOfTime(toUsecsRange(stream.range ?? allTime)),
    ),
  };
}

function mergedSources(chosen: readonly vscode.Uri[]): readonly vscode.Uri[] {
  const all = chosen.flatMap((uri) => parseExplorerUri(uri) ?? []).flatMap(exploredSources);
  const sources = [...new Map(all.map((uri) => [uri.toString(), uri])).values()];
  if (sources.filter(({ scheme }) => scheme === explorerScheme).length < 2) return sources;
  throw new HumanError(
    vscode.l10n.t(
      'Two clusters cannot be explored together. Choose one cluster, or streams and files.',
    ),
  );
}

/** A single file keeps its own URI, so that VS Code treats the tab as that file. */
async function resolveEditorUri(uri: vscode.Uri): Promise<vscode.Uri> {
  const address = parseExplorerUri(uri);
  if (address?.kind !== 'logs') return uri;
  const [only, ...others] = address.sources;
  if (only?.scheme !== 'file' || others.length > 0) return logsUri(address.sources);
  const stat = await tryStat(only); // the explorer reports a missing file
  return stat && (stat.type & vscode.FileType.Directory) !== 0 ? logsUri([only]) : only;
}

/** The active text tab's URI, if it holds a log. */
export function activeLogTextUri(): vscode.Uri | undefined {
  const document = vscode.window.activeTextEditor?.document;
  // A file that is too large for extensions has a tab but no editor.
  if (document === undefined) return activeFile();
  const isLog = [auditLanguage, decodedLanguage].includes(document.languageId);
  if (isLog || isClientDocument(document)) return document.uri;
  // A document that wraps or quotes events keeps its own language.
  const text = document.getText();
  return detectWrappingContainer(text) !== undefined || holdsEvents(text)
    ? document.uri
    : undefined;
}

/** Whether a file holds CloudTrail events, and no audit log or client log. */
export function isTrailFile(chosen: LogArgument): boolean {
  if (!(chosen instanceof vscode.Uri) || chosen.scheme !== 'file') return false;
  const isArchive = /\.(?:zip|tar|tgz|tar\.gz)$/i.test(chosen.path);
  const listing = isArchive ? undefined : readListingFile(chosen.fsPath);
  return listing?.calls !== undefined && !listing.isClientLog;
}

/** Extensions of files that may hold a log. Keep in sync with package.json. */
export const logExtensions = [
  'hsmaudit',
  'log',
  'txt',
  'json',
  'jsonl',
  'ndjson',
  'csv',
  'gz',
  'zip',
  'tar',
  'tgz',
];

/** Asks what to explore; empty on Escape. */
export async function askForLogs(
  context: CommandContext,
  { offersActive = true, title = vscode.l10n.t('Open which logs?') } = {},
): Promise<readonly LogArgument[]> {
  const open = offersActive ? activeLogTextUri() : undefined;
  // The first applies at once, and a rotated log ends in a date or a number.
  const filters = {
    [vscode.l10n.t('All files')]: ['*'],
    [vscode.l10n.t('Logs')]: logExtensions,
  };
  const choices = [
    ...(open === undefined
      ? []
      : [{ label: vscode.l10n.t('The Active Log'), ask: () => Promise.resolve(open) }]),
    { label: vscode.l10n.t('A Cluster…'), ask: () => pickClusterRow(context, title) },
    {
      label: vscode.l10n.t('Files…'),
      ask: () => pickFiles({ title, filters, canSelectMany: true }),
    },
    {
      label: vscode.l10n.t('All Logs in a Folder…'),
      ask: () => pickFiles({ title, canSelectFolders: true, canSelectFiles: false }),
    },
  ];
  const choice = await pickItem(choices, { title });
  return [(await choice?.ask()) ?? []].flat();
}

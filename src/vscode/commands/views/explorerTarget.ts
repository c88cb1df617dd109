import * as vscode from 'vscode';
import { wrappingContainer } from '../../../log/containers/containers';
import { holdsEvents } from '../../../answers/input/textKind';
import { anyOf, searchOfTime } from '../../../log/search/searchText';
import { allOf } from '../../../log/search/search';
import { termOf } from '../../../log/search/searchTerms';
import { type DecodedAddress, decodedAddress } from '../../documents/asText/decodedAddress';
import { rangeAddress, searchAddress } from '../../documents/asText/legacyAddresses';
import {
  clusterUri,
  logsUri,
  explorerAddress,
  exploredSources,
  streamsTabUri,
} from '../../documents/explorerAddress';
import { explorerScheme } from '../../documents/schemes';
import { streamUri, streamAddress } from '../../documents/streams/streamAddress';
import { auditLanguage, decodedLanguage, clientLanguage } from '../../editor/languages';
import { type ClusterNode, type StreamNode, connectionOf } from '../../sidebar/nodes';
import { readListingFile } from '../../../sources/files/listingFile';
import { HumanError } from '../../../sources/humanError';
import { inUsecs, allTime } from '../../../sources/timeRange';
import { activeFile } from '../activeLog';
import type { Context } from '../context';
import { pickClusterRow } from '../pickers/rowPick';
import { statOf } from '../../documents/files/atomicFiles';
import { pickFiles, pickItem } from '../../prompts';
import { sameUri } from '../../openTexts';

/** The argument that a menu passes to a command. */
export type Chosen = vscode.Uri | ClusterNode | StreamNode;

/** An explorer, and the search that narrows it to the chosen logs. */
export interface ExplorerTarget {
  readonly uri: vscode.Uri;
  readonly search: string;
}

/** The logs behind a row of the tree, a file or a tab. */
export function addressOf(chosen: Chosen): DecodedAddress {
  const uri = chosen instanceof vscode.Uri ? chosen : rowUri(chosen);
  return decodedAddress(uri) ?? { sources: [uri], search: '' };
}

export function rowUri(row: ClusterNode | StreamNode): vscode.Uri {
  const connection = connectionOf(row).name;
  return row.kind === 'cluster'
    ? clusterUri(connection, row.cluster.logGroup)
    : streamUri({ connection, logGroup: row.parent.cluster.logGroup, stream: row.stream.name });
}

/** Chooses the explorer for some logs. Streams get their own tab, which loads their whole cluster for the findings. */
export async function explorerTarget({ sources, search }: DecodedAddress): Promise<ExplorerTarget> {
  const parts = sources.map(partOfWhole);
  const [first] = parts;
  if (first === undefined || parts.some(({ uri }) => !sameUri(uri, first.uri))) {
    return { uri: logsUri(mergedSources(sources)), search };
  }
  const streams = [...new Set(parts.flatMap(({ stream }) => stream ?? []))];
  const areStreams = parts.every(({ stream }) => stream !== undefined);
  return {
    uri: areStreams ? streamsTabUri(first.uri, streams) : await editorUri(first.uri),
    search: allOf(
      search,
      areStreams ? anyOf('hsm', streams) : '',
      parts.every((part) => part.search === first.search) ? first.search : '',
    ),
  };
}

function partOfWhole(
  source: vscode.Uri,
): ExplorerTarget & { readonly stream?: string | undefined } {
  const file = rangeAddress(source);
  if (file !== undefined)
    return {
      uri: file.source,
      search: searchOfTime({ from: file.span.from, to: file.span.to + 1 }),
    };
  const found = searchAddress(source);
  const stream = found ?? streamAddress(source);
  // Only CloudWatch evaluates filter patterns, so explore the results as they are.
  if (stream === undefined || found?.query.pattern !== undefined)
    return { uri: source, search: '' };
  const { filter, text } = found?.query ?? {};
  return {
    uri: clusterUri(stream.connection, stream.logGroup),
    stream: found === undefined ? stream.stream : found.searched,
    search: allOf(
      filter?.text ?? '',
      text === undefined ? '' : termOf('text', text),
      searchOfTime(inUsecs(stream.range ?? allTime)),
    ),
  };
}

function mergedSources(chosen: readonly vscode.Uri[]): readonly vscode.Uri[] {
  const all = chosen.flatMap((uri) => explorerAddress(uri) ?? []).flatMap(exploredSources);
  const sources = [...new Map(all.map((uri) => [uri.toString(), uri])).values()];
  if (sources.filter(({ scheme }) => scheme === explorerScheme).length < 2) return sources;
  throw new HumanError(
    vscode.l10n.t(
      'Two clusters cannot be explored together. Choose one cluster, or streams and files.',
    ),
  );
}

/** A single file keeps its own URI, so that VS Code treats the tab as that file. */
async function editorUri(uri: vscode.Uri): Promise<vscode.Uri> {
  const address = explorerAddress(uri);
  if (address?.kind !== 'logs') return uri;
  const [only, ...others] = address.sources;
  if (only?.scheme !== 'file' || others.length > 0) return logsUri(address.sources);
  const stat = await statOf(only); // the explorer reports a missing file
  return stat && (stat.type & vscode.FileType.Directory) !== 0 ? logsUri([only]) : only;
}

/** The active text tab's URI, if it holds a log. */
export function activeText(): vscode.Uri | undefined {
  const document = vscode.window.activeTextEditor?.document;
  // A file that is too large for extensions has a tab but no editor.
  if (document === undefined) return activeFile();
  const isLog = [auditLanguage, decodedLanguage, clientLanguage].includes(document.languageId);
  if (isLog) return document.uri;
  // A document that wraps or quotes events keeps its own language.
  const text = document.getText();
  return wrappingContainer(text) !== undefined || holdsEvents(text) ? document.uri : undefined;
}

/** Whether a file holds CloudTrail events, and no audit log or client log. */
export function isTrailFile(chosen: Chosen): boolean {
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
  context: Context,
  { offersActive = true, title = vscode.l10n.t('Open which logs?') } = {},
): Promise<readonly Chosen[]> {
  const open = offersActive ? activeText() : undefined;
  const filters = {
    [vscode.l10n.t('Logs')]: logExtensions,
    [vscode.l10n.t('All files')]: ['*'],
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

import * as vscode from 'vscode';
import { formatAnyOfTerm } from '../../log/search/searchText';
import { defaultLogGroupPrefix } from '../../sources/model/connection';
import { mergedName } from './tabName';
import { explorerScheme } from './schemes';
import {
  parseStreamUri,
  decodeSegments,
  encodeSegment,
  ownerSegments,
  splitOwner,
} from './streamAddress';
import { logGroupNameOf } from '../../sources/model/arn';
import { StreamScope } from '../../answers/explorerModel/streamScope';

/** Marks an address whose fragment lists files, folders or documents. */
const logsAuthority = 'logs';

/** A log group of a connection. */
export interface ClusterAddress {
  readonly connection: string;
  readonly logGroup: string;
}

/** What an explorer shows. The URI's query is its initial search, or its scope. */
export type ExplorerAddress =
  | { readonly kind: 'logs'; readonly sources: readonly vscode.Uri[] }
  | ({ readonly kind: 'cluster'; readonly clients?: readonly vscode.Uri[] } & ClusterAddress);

/** The address of a cluster: `cloudhsm:/sample/cluster-sampledemo2`. */
export function clusterUri(connection: string, logGroup: string, search = ''): vscode.Uri {
  const group = logGroupNameOf(logGroup);
  const isUsual = group.startsWith(defaultLogGroupPrefix);
  const name = isUsual ? group.slice(defaultLogGroupPrefix.length) : group;
  // A custom log group is marked with `~` and given in full. The tab shows only the last segment.
  const segments = isUsual && !name.includes('/') ? [name] : ['~', ...group.split('/')];
  return vscode.Uri.from({
    scheme: explorerScheme,
    path: `/${[connection, ...ownerSegments(logGroup), ...segments].map(encodeSegment).join('/')}`,
    query: search,
  });
}

/** Marks a cluster's address whose last segment is only the title of its tab. */
const titledFragment = 'streams';

/**
 * The address of a cluster in a tab of its own for some of its streams:
 * `cloudhsm:/sample/cluster-sampledemo2/hsm-a?hsm:hsm-a#streams`.
 */
export function streamsTabUri(cluster: vscode.Uri, streams: readonly string[]): vscode.Uri {
  const names = streams.toSorted();
  const title = mergedName(names.map((name) => cluster.with({ path: `/${encodeSegment(name)}` })));
  const path = `${cluster.path}/${title}`;
  return cluster.with({ path, query: formatAnyOfTerm('hsm', names), fragment: titledFragment });
}

/** The streams that a tab is limited to; undefined unless its address is from `streamsTabUri`. */
export function parseStreamScope({ scheme, fragment, query }: vscode.Uri): StreamScope | undefined {
  const isStreamsTab = scheme === explorerScheme && fragment === titledFragment;
  return isStreamsTab ? StreamScope.fromText(query) : undefined;
}

/** The address of files, folders and documents that are shown together. */
export function logsUri(sources: readonly vscode.Uri[]): vscode.Uri {
  return vscode.Uri.from({
    scheme: explorerScheme,
    authority: logsAuthority,
    path: `/${mergedName(sources)}`,
    fragment: sources.join(' '), // an encoded URI contains no space
  });
}

/** The canonical URI, without a search. */
export function explorerUri(address: ExplorerAddress): vscode.Uri {
  return address.kind === 'cluster' && address.clients === undefined
    ? clusterUri(address.connection, address.logGroup)
    : logsUri(exploredSources(address));
}

/** The files, folders, documents and the cluster that an address lists. */
export function exploredSources(address: ExplorerAddress): readonly vscode.Uri[] {
  return address.kind === 'logs'
    ? address.sources
    : [clusterUri(address.connection, address.logGroup), ...(address.clients ?? [])];
}

/** Parses an explorer's URI; undefined if it is malformed. */
export function parseExplorerUri(uri: vscode.Uri): ExplorerAddress | undefined {
  if (uri.scheme !== explorerScheme) return { kind: 'logs', sources: [uri] };
  if (uri.authority === logsAuthority) {
    const sources = parseUris(uri.fragment.split(' '));
    if (sources === undefined) return undefined;
    const cluster = sources.map(parseExplorerUri).find((address) => address?.kind === 'cluster');
    return cluster === undefined
      ? { kind: 'logs', sources }
      : { ...cluster, clients: sources.filter(({ scheme }) => scheme !== explorerScheme) };
  }
  const end = uri.fragment === titledFragment ? uri.path.lastIndexOf('/') : undefined;
  const [connection, ...inside] = decodeSegments(uri.path.slice(1, end)) ?? [];
  const [arnStart, first, ...others] = splitOwner(inside);
  if (connection === undefined || first === undefined) return undefined;
  const name = first === '~' ? others.join('/') : `${defaultLogGroupPrefix}${first}`;
  return { kind: 'cluster', connection, logGroup: arnStart + name };
}

/** Whether an explorer includes the events of a file or stream. */
export function explorerIncludes(explorer: vscode.Uri, log: vscode.Uri): boolean {
  const address = parseExplorerUri(explorer);
  if (address?.kind !== 'cluster')
    return (
      address?.sources.some((source) =>
        `${log.toString()}/`.startsWith(`${source.toString()}/`),
      ) === true
    );
  const { connection, logGroup, range } = parseStreamUri(log) ?? {};
  return connection === address.connection && logGroup === address.logGroup && range === undefined;
}

/** Returns undefined if any text is not a URI. */
export function parseUris(texts: readonly string[]): readonly vscode.Uri[] | undefined {
  try {
    return texts.map((text) => vscode.Uri.parse(text, true));
  } catch {
    return undefined;
  }
}

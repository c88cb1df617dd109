import * as vscode from 'vscode';
import { HumanError } from '../../../sources/humanError';
import { parseDecodedUri } from '../../addresses/decodedAddress';
import { parseRangeUri, parseSearchUri } from '../../addresses/legacyAddresses';
import {
  type ClusterAddress,
  parseExplorerUri,
  explorerUri,
} from '../../addresses/explorerAddress';
import { mergedName } from '../../addresses/tabName';
import { explorerScheme, localScheme } from '../../addresses/schemes';
import { parseStreamUri } from '../../addresses/streamAddress';
import { isAudit } from '../../platform/languageIds';
import { findOpenDocument } from '../../platform/openTexts';
import type { ClusterNode } from '../../tree/nodes';
import type { CommandContext } from '../context';
import { findActiveCluster } from '../pickers/activeCluster';
import { pickCluster } from '../pickers/clusterPick';
import { clusterFromLogGroup } from '../../../sources/model/logGroup';

/** Where logs are stored. What a tab shows of them may come from a cache, and is never verified. */
export interface LogOrigins {
  readonly name: string;
  /** Files and folders. */
  readonly files: readonly vscode.Uri[];
  readonly clusters: readonly ClusterAddress[];
}

/**
 * The clicked cluster, or else what the active tab shows, or else a cluster that the user picks.
 * @returns undefined on Escape
 * @throws HumanError for a log that is not saved, or not on the extension's machine
 */
export async function chooseLogsToVerify(
  context: CommandContext,
  clicked: ClusterNode | undefined,
): Promise<LogOrigins | undefined> {
  if (clicked !== undefined)
    return clusterOrigins({
      connection: clicked.connection.name,
      logGroup: clicked.cluster.logGroup,
    });
  const tabUri = activeLogUri(context);
  if (tabUri === undefined) {
    const title = vscode.l10n.t('Verify which cluster?');
    const address = await chooseClusterAddress(context, title);
    return address && clusterOrigins(address);
  }
  const stored = findStoredOrigins(tabUri);
  if (stored !== undefined) return stored;
  const isLocal = originsOf(tabUri).some(
    (origin) => origin instanceof vscode.Uri && origin.scheme === localScheme,
  );
  throw new HumanError(
    isLocal
      ? vscode.l10n.t(
          'This log is on your own computer, and only files on the remote machine can be verified. Upload it there, or run cloudhsm-logs verify on your computer.',
        )
      : vscode.l10n.t(
          'Only a stored log can be verified. Save this log to a file, or undo its changes.',
        ),
  );
}

/** The cluster of the active tab, such as Health, or else one that the user picks. */
export async function chooseClusterAddress(
  context: CommandContext,
  title: string,
): Promise<ClusterAddress | undefined> {
  const active = await findActiveCluster(context);
  if (active !== undefined) return active;
  const picked = await pickCluster(context, { title, withSample: context.showSample.value });
  return picked && { connection: picked.connection, logGroup: picked.cluster.logGroup };
}

/** Where the logs of a tab are stored; undefined if one of them is not saved. */
export function findStoredOrigins(tabUri: vscode.Uri): LogOrigins | undefined {
  const origins = originsOf(tabUri);
  const files = origins.filter((origin) => origin instanceof vscode.Uri);
  if (files.some((file) => file.scheme !== 'file' || findOpenDocument(file)?.isDirty === true))
    return undefined;
  const groups = origins.flatMap((origin) => (origin instanceof vscode.Uri ? [] : origin));
  const clusters = [
    ...new Map(groups.map((one) => [JSON.stringify([one.connection, one.logGroup]), one])).values(),
  ];
  const [cluster] = clusters;
  return {
    name: cluster === undefined ? mergedName(files) : clusterOrigins(cluster).name,
    files,
    clusters,
  };
}

/** The key in the global state for a value that belongs to these logs. */
export function stateKeyFor({ clusters, files }: LogOrigins, name: string): string {
  const origins = [...clusters.map(({ logGroup }) => logGroup), ...files.map(String)];
  return `${name}.${origins.sort()[0]}`;
}

function clusterOrigins(cluster: ClusterAddress): LogOrigins {
  return { name: clusterFromLogGroup(cluster.logGroup).name, files: [], clusters: [cluster] };
}

/** Undefined if the active tab shows no audit log. */
export function activeLogUri(context: CommandContext): vscode.Uri | undefined {
  const tab = context.activeExplorer();
  if (tab !== undefined) return explorerUri(tab.document.address);
  const document = vscode.window.activeTextEditor?.document;
  if (document === undefined) return undefined;
  return isAudit(document) || parseDecodedUri(document.uri) !== undefined
    ? document.uri
    : undefined;
}

/** The files and clusters behind a tab. A stream, time range or search resolves to its whole cluster or file. */
export function originsOf(uri: vscode.Uri): readonly (vscode.Uri | ClusterAddress)[] {
  const explored = uri.scheme === explorerScheme ? parseExplorerUri(uri) : undefined;
  if (explored !== undefined)
    return explored.kind === 'cluster' ? [explored] : explored.sources.flatMap(originsOf);
  const whole = parseRangeUri(uri)?.source;
  const sources = whole === undefined ? parseDecodedUri(uri)?.sources : [whole];
  return sources?.flatMap(originsOf) ?? [parseStreamUri(uri) ?? parseSearchUri(uri) ?? uri];
}

import * as vscode from 'vscode';
import { HumanError } from '../../../sources/humanError';
import { decodedAddress } from '../../documents/asText/decodedAddress';
import { rangeAddress, searchAddress } from '../../documents/asText/legacyAddresses';
import { type ClusterAddress, explorerAddress, explorerUri } from '../../documents/explorerAddress';
import { mergedName } from '../../documents/files/tabName';
import { explorerScheme } from '../../documents/schemes';
import { streamAddress } from '../../documents/streams/streamAddress';
import { isAudit } from '../../editor/languages';
import { openDocument } from '../../openTexts';
import type { ClusterNode } from '../../sidebar/nodes';
import type { Context } from '../context';
import { pickCluster } from '../pickers/clusterPick';
import { clusterAt } from '../../../sources/logGroup';

/** Where logs are stored. What a tab shows of them may come from a cache, and is never verified. */
export interface VerifiedLogs {
  readonly name: string;
  /** Files and folders. */
  readonly files: readonly vscode.Uri[];
  readonly clusters: readonly ClusterAddress[];
}

/**
 * The clicked cluster, or else what the active tab shows, or else a cluster that the user picks.
 * @returns undefined on Escape
 * @throws HumanError for a log that is not saved
 */
export async function verifiedLogs(
  context: Context,
  clicked: ClusterNode | undefined,
): Promise<VerifiedLogs | undefined> {
  if (clicked !== undefined)
    return ofCluster({ connection: clicked.connection.name, logGroup: clicked.cluster.logGroup });
  const shown = shownUri(context);
  if (shown === undefined) {
    const title = vscode.l10n.t('Verify which cluster?');
    const picked = await pickCluster(context, { title, withSample: context.sample.value });
    return picked && ofCluster({ ...picked, logGroup: picked.cluster.logGroup });
  }
  const stored = storedOrigin(shown);
  if (stored === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'Only a stored log can be verified. Save this log to a file, or undo its changes.',
      ),
    );
  }
  return stored;
}

/** Where the logs of a tab are stored; undefined if one of them is not saved. */
export function storedOrigin(shown: vscode.Uri): VerifiedLogs | undefined {
  const origins = originsOf(shown);
  const files = origins.filter((origin) => origin instanceof vscode.Uri);
  if (files.some((file) => file.scheme !== 'file' || openDocument(file)?.isDirty === true))
    return undefined;
  const groups = origins.flatMap((origin) => (origin instanceof vscode.Uri ? [] : origin));
  const clusters = [
    ...new Map(groups.map((one) => [JSON.stringify([one.connection, one.logGroup]), one])).values(),
  ];
  const [cluster] = clusters;
  return {
    name: cluster === undefined ? mergedName(files) : ofCluster(cluster).name,
    files,
    clusters,
  };
}

/** The key in the global state for a value that belongs to these logs. */
export function memoryKey({ clusters, files }: VerifiedLogs, name: string): string {
  const origins = [...clusters.map(({ logGroup }) => logGroup), ...files.map(String)];
  return `${name}.${origins.sort()[0]}`;
}

function ofCluster(cluster: ClusterAddress): VerifiedLogs {
  return { name: clusterAt(cluster.logGroup).name, files: [], clusters: [cluster] };
}

/** Undefined if the active tab shows no audit log. */
export function shownUri(context: Context): vscode.Uri | undefined {
  const tab = context.activeExplorer();
  if (tab !== undefined) return explorerUri(tab.document.address);
  const document = vscode.window.activeTextEditor?.document;
  if (document === undefined) return undefined;
  return isAudit(document) || decodedAddress(document.uri) !== undefined ? document.uri : undefined;
}

/** The files and clusters behind a tab. A stream, time range or search resolves to its whole cluster or file. */
export function originsOf(uri: vscode.Uri): readonly (vscode.Uri | ClusterAddress)[] {
  const explored = uri.scheme === explorerScheme ? explorerAddress(uri) : undefined;
  if (explored !== undefined)
    return explored.kind === 'cluster' ? [explored] : explored.sources.flatMap(originsOf);
  const whole = rangeAddress(uri)?.source;
  const sources = whole === undefined ? decodedAddress(uri)?.sources : [whole];
  return sources?.flatMap(originsOf) ?? [streamAddress(uri) ?? searchAddress(uri) ?? uri];
}

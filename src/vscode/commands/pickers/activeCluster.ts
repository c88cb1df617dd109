import * as vscode from 'vscode';
import { parseDecodedUri } from '../../addresses/decodedAddress';
import { parseTrailUri } from '../../addresses/trailAddress';
import { parseSearchUri } from '../../addresses/legacyAddresses';
import { type ClusterAddress, clusterUri, parseExplorerUri } from '../../addresses/explorerAddress';
import { parseStreamUri } from '../../addresses/streamAddress';
import type { CommandContext } from '../context';

/** Ranks a picker's rows: the active tab's cluster, the rest of its connection, then the others. */
export async function createClusterRanker(context: Pick<CommandContext, 'healthViews'>) {
  const active = await findActiveAddress(context);
  return (connection: string, logGroup?: string): number => {
    if (connection !== active?.connection) return 2;
    return logGroup !== undefined && logGroup === active.logGroup ? 0 : 1;
  };
}

/** The cluster whose events, health or CloudTrail calls the active tab shows. */
export async function findActiveCluster(
  context: Pick<CommandContext, 'healthViews'>,
): Promise<ClusterAddress | undefined> {
  const { connection, logGroup } = (await findActiveAddress(context)) ?? {};
  return connection === undefined || logGroup === undefined ? undefined : { connection, logGroup };
}

/** The address of that cluster's explorer. */
export async function findActiveClusterUri(
  context: Pick<CommandContext, 'healthViews'>,
): Promise<vscode.Uri | undefined> {
  const active = await findActiveCluster(context);
  return active && clusterUri(active.connection, active.logGroup);
}

async function findActiveAddress({ healthViews }: Pick<CommandContext, 'healthViews'>) {
  const tab = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  if (tab instanceof vscode.TabInputWebview) return (await healthViews()).activeCluster();
  if (!(tab instanceof vscode.TabInputText || tab instanceof vscode.TabInputCustom)) return;
  const uri = parseDecodedUri(tab.uri)?.sources[0] ?? tab.uri;
  const address =
    parseStreamUri(uri) ?? parseSearchUri(uri) ?? parseTrailUri(uri) ?? parseExplorerUri(uri);
  return address && 'connection' in address ? address : undefined;
}

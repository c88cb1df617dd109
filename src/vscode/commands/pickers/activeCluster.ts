import * as vscode from 'vscode';
import { parseDecodedUri } from '../../addresses/decodedAddress';
import { parseTrailUri } from '../../addresses/trailAddress';
import { parseExplorerUri } from '../../addresses/explorerAddress';
import { parseStreamUri } from '../../addresses/streamAddress';
import type { CommandContext } from '../context';

/** Ranks a picker's rows: the active tab's cluster, the rest of its connection, then the others. */
export async function createClusterRanker(context: Pick<CommandContext, 'healthViews'>) {
  const active = await findActiveCluster(context);
  return (connection: string, logGroup?: string): number => {
    if (connection !== active?.connection) return 2;
    return logGroup !== undefined && logGroup === active.logGroup ? 0 : 1;
  };
}

async function findActiveCluster({ healthViews }: Pick<CommandContext, 'healthViews'>) {
  const tab = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  if (tab instanceof vscode.TabInputWebview) return (await healthViews()).activeCluster();
  if (!(tab instanceof vscode.TabInputText || tab instanceof vscode.TabInputCustom)) return;
  const uri = parseDecodedUri(tab.uri)?.sources[0] ?? tab.uri;
  const address = parseStreamUri(uri) ?? parseTrailUri(uri) ?? parseExplorerUri(uri);
  return address && 'connection' in address ? address : undefined;
}

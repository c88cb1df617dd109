import * as vscode from 'vscode';
import { decodedAddress } from '../../documents/asText/decodedAddress';
import { trailAddress } from '../../documents/cluster/trailAddress';
import { explorerAddress } from '../../documents/explorerAddress';
import { streamAddress } from '../../documents/streams/streamAddress';
import type { Context } from '../context';

/** Ranks a picker's rows: the active tab's cluster, the rest of its connection, then the others. */
export async function activeRank(context: Pick<Context, 'healthViews'>) {
  const active = await activeCluster(context);
  return (connection: string, logGroup?: string): number => {
    if (connection !== active?.connection) return 2;
    return logGroup !== undefined && logGroup === active.logGroup ? 0 : 1;
  };
}

async function activeCluster({ healthViews }: Pick<Context, 'healthViews'>) {
  const tab = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  if (tab instanceof vscode.TabInputWebview) return (await healthViews()).activeCluster();
  if (!(tab instanceof vscode.TabInputText || tab instanceof vscode.TabInputCustom)) return;
  const uri = decodedAddress(tab.uri)?.sources[0] ?? tab.uri;
  const address = streamAddress(uri) ?? trailAddress(uri) ?? explorerAddress(uri);
  return address && 'connection' in address ? address : undefined;
}

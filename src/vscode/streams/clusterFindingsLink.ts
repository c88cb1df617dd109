import * as vscode from 'vscode';
import { clusterUri } from '../addresses/explorerAddress';
import { parseStreamUri } from '../addresses/streamAddress';
import { commandLink } from '../platform/commandIds';

/** Opens the Findings of a stream's cluster; undefined for any other document. */
export function clusterFindingsLink(stream: vscode.Uri): vscode.Command | undefined {
  const address = parseStreamUri(stream);
  if (address === undefined) return undefined;
  const title = `$(checklist) ${vscode.l10n.t('Show the cluster’s findings')}`;
  const cluster = clusterUri(address.connection, address.logGroup);
  return {
    ...commandLink(title, 'cloudhsm.showFindings', cluster),
    tooltip: vscode.l10n.t('Problems lists no findings for a stream: they need the whole cluster.'),
  };
}

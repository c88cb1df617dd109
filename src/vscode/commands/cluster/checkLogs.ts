import * as vscode from 'vscode';
import { noLogsUri } from '../../addresses/noLogsAddress';
import type { ClusterNode, ConnectionNode } from '../../tree/nodes';
import { defaultLogGroupPrefix, sampleConnectionName } from '../../../sources/model/connection';
import type { CommandFactory, CommandContext } from '../context';
import { createClusterRanker, findActiveCluster } from '../pickers/activeCluster';
import { pickOrType } from '../pickers/pickOrType';
import { withCancellableProgress } from '../../ui/progress';
import { pickConnectionRow } from '../pickers/rowPick';
import { plainLabel } from '../../ui/plainLabel';
import { tryOrWarn } from '../errorReporting';
import { openHealthSource } from '../../../sources/model/logSource';
import type { ClusterAddress } from '../../addresses/explorerAddress';

/** Checks why a cluster has no logs, step by step, and shows the report. */
export const diagnoseMissingLogs: CommandFactory =
  (context) => async (chosen?: ClusterNode | ConnectionNode | ClusterAddress) => {
    const address = chosen && 'logGroup' in chosen ? chosen : await askForAddress(context, chosen);
    if (address === undefined) return;
    const uri = noLogsUri(address);
    await withCancellableProgress(
      vscode.l10n.t('Checking the logs of {0}', address.logGroup),
      (signal) => context.noLogs.reload(uri, signal),
    );
    await vscode.commands.executeCommand('markdown.showPreview', uri);
  };

/** The clicked or open cluster. Otherwise prompts, since a cluster without logs may not be in the tree. */
async function askForAddress(
  context: CommandContext,
  node: ClusterNode | ConnectionNode | undefined,
): Promise<ClusterAddress | undefined> {
  if (node?.kind === 'cluster') {
    return { connection: node.connection.name, logGroup: node.cluster.logGroup };
  }
  const active = node === undefined ? await findActiveCluster(context) : undefined;
  if (active !== undefined && active.connection !== sampleConnectionName) return active;
  const title = vscode.l10n.t('Why are there no logs?');
  const connection = node ?? (await pickConnectionRow(context, title, false));
  if (connection === undefined) return undefined;
  const { name, aws } = connection;
  const prefix = aws?.logGroupPrefix ?? defaultLogGroupPrefix;
  const id = await askForCluster(context, name, prefix);
  return id === undefined ? undefined : { connection: name, logGroup: `${prefix}${id}` };
}

async function askForCluster(context: CommandContext, connection: string, prefix: string) {
  const rank = await createClusterRanker(context);
  const rankOf = ({ label }: vscode.QuickPickItem) => rank(connection, prefix + label);
  const items: vscode.QuickPickItem[] = [];
  const list = async (signal: AbortSignal): Promise<void> => {
    const health = await openHealthSource(context.sourceOf(connection));
    for await (const page of health.allFacts(signal)) {
      for (const { id, state = '' } of page.items)
        items.push({ label: plainLabel(id), description: plainLabel(state) });
    }
  };
  await withCancellableProgress(
    vscode.l10n.t('Listing the clusters of {0}', connection),
    // Without permission to list clusters, the user can type the id.
    (signal) => tryOrWarn(context, signal, () => list(signal)),
  );
  return pickOrType({
    title: vscode.l10n.t('Why are there no logs in {0}?', plainLabel(connection)),
    placeholder: vscode.l10n.t('The cluster, or its id: cluster-…'),
    items: items.sort((one, other) => rankOf(one) - rankOf(other)),
    parseTyped: (text) => (/^[\w-]{3,64}$/.test(text.trim()) ? text.trim() : undefined),
    describeInvalid: () =>
      vscode.l10n.t(
        'A cluster has an id such as cluster-likphkxygsn: letters, digits and hyphens.',
      ),
  });
}

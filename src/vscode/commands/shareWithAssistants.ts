import * as vscode from 'vscode';
import { HumanError } from '../../sources/humanError';
import { printable } from '../../log/text/printable';
import type { SharedLogs } from '../assistants/assistants';
import { parseExplorerUri } from '../addresses/explorerAddress';
import { mergedName } from '../addresses/tabName';
import { canRegisterServers } from '../assistants/serverProvider';
import { connectionNodeOf } from '../tree/nodes';
import type { CommandFactory, CommandContext } from './context';
import { lookUpCluster } from './pickers/clusterPick';
import {
  decodedAddressOf,
  askForLogs,
  type LogArgument,
  resolveExplorerTarget,
} from './views/explorerTarget';
import { confirm, pickItem } from '../ui/prompts';
import { type Cluster, clusterLabel } from '../../sources/model/logGroup';

export const shareWithAssistants: CommandFactory = (context) => async (chosen?: LogArgument) => {
  if (!vscode.workspace.isTrusted) {
    throw new HumanError(
      vscode.l10n.t('Logs cannot be shared in Restricted Mode. Trust this workspace first.'),
    );
  }
  const title = vscode.l10n.t('Share which logs with assistants?');
  // Consent is asked only once, so the open tab must never be shared without a choice.
  const picked = chosen ? [chosen] : await askForLogs(context, { title });
  const logs = await findSharedLogs(context, picked);
  if (logs === undefined || !(await askForConsent(context, logs))) return;
  if (!usesRegisteredServers()) {
    await offerConfiguration(context, logs);
    return;
  }
  const { assistants } = context;
  await assistants.setShared([...assistants.shared.filter((one) => !isSame(one, logs)), logs]);
  const undo = vscode.l10n.t('Stop Sharing');
  const message = vscode.l10n.t('Assistants in this workspace can now ask about {0}.', logs.label);
  if ((await vscode.window.showInformationMessage(message, undo)) === undo)
    await assistants.setShared(assistants.shared.filter((one) => !isSame(one, logs)));
};

export const stopSharing: CommandFactory =
  ({ assistants }) =>
  async () => {
    const items = assistants.shared.map((logs) => ({
      label: logs.label,
      description: printable('paths' in logs ? logs.paths.join(', ') : logs.connection),
      logs,
    }));
    if (items.length === 0) {
      const message = usesRegisteredServers()
        ? vscode.l10n.t('No logs are shared with assistants in this workspace.')
        : vscode.l10n.t('To stop sharing, remove the server from your mcp.json.');
      await vscode.window.showInformationMessage(message);
      return;
    }
    const title = vscode.l10n.t('Stop Sharing with Assistants');
    const picked = await pickItem(items, { title });
    if (picked !== undefined)
      await assistants.setShared(assistants.shared.filter((one) => !isSame(one, picked.logs)));
  };

/** Other editors, such as Cursor and Kiro, accept a server and then ignore it. */
export function usesRegisteredServers(uriScheme = vscode.env.uriScheme): boolean {
  return canRegisterServers() && /^(?:vscode|vscodium|code)(?:-|$)/.test(uriScheme);
}

/** The files or the cluster behind a row or a tab. A stream stands for its whole cluster. */
async function findSharedLogs(
  context: CommandContext,
  chosen: readonly LogArgument[],
): Promise<SharedLogs | undefined> {
  const [first] = chosen;
  if (first === undefined) return undefined;
  if (!(first instanceof vscode.Uri)) {
    const { cluster } = first.kind === 'cluster' ? first : first.parent;
    return sharedCluster(connectionNodeOf(first).name, cluster);
  }
  const sources = chosen.flatMap((one) => decodedAddressOf(one).sources);
  const address = parseExplorerUri((await resolveExplorerTarget({ sources, search: '' })).uri);
  if (address?.kind === 'cluster')
    return sharedCluster(address.connection, await lookUpCluster(context, address));
  const files = address?.sources;
  if (files === undefined || files.some(({ scheme }) => scheme !== 'file'))
    throw new HumanError(vscode.l10n.t('Only a cluster, or files on a disk, can be shared.'));
  return { label: labelOf(mergedName(files)), paths: files.map(({ fsPath }) => fsPath) };
}

function sharedCluster(connection: string, cluster: Cluster): SharedLogs {
  // The command line takes a log group outside /aws/cloudhsm/ only by its ARN.
  const logGroup = cluster.arn ?? cluster.logGroup;
  return { label: labelOf(clusterLabel(cluster)), connection, logGroup };
}

/** VS Code puts the label into notifications and the names of tools. */
function labelOf(name: string): string {
  return name.replace(/[^\p{L}\p{N} ._-]+/gu, '_').slice(0, 64);
}

function isSame(one: SharedLogs, other: SharedLogs): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

async function askForConsent(
  { assistants }: CommandContext,
  { label }: SharedLogs,
): Promise<boolean> {
  if (assistants.hasConsent) return true;
  const detail = vscode.l10n.t(
    'An assistant can then read findings, events, user names and key labels from these logs. What it reads is sent to the provider of the assistant. It cannot change anything, or read other logs.',
  );
  const question = vscode.l10n.t('Share the logs in {0} with AI assistants?', label);
  const agrees = await confirm(question, detail, vscode.l10n.t('Share'));
  if (agrees) await assistants.agree();
  return agrees;
}

async function offerConfiguration({ assistants }: CommandContext, logs: SharedLogs): Promise<void> {
  const servers = (await assistants.buildLaunches([logs])).map(
    ({ label, ...launch }) => [label, { type: 'stdio', ...launch }] as const,
  );
  const answer = await vscode.window.showInformationMessage(
    vscode.l10n.t('In this editor, add the server to mcp.json yourself.'),
    { title: vscode.l10n.t('Copy for VS Code'), key: 'servers' },
    { title: vscode.l10n.t('Copy for Cursor and Others'), key: 'mcpServers' },
  );
  if (answer === undefined) return;
  const configuration = { [answer.key]: Object.fromEntries(servers) };
  await vscode.env.clipboard.writeText(JSON.stringify(configuration, undefined, 2));
}

import * as vscode from 'vscode';
import {
  type ClusterNode,
  type ConnectionNode,
  type FilterNode,
  type MoreNode,
  type TreeNode,
  type StreamNode,
  connectionNodeOf,
  listOf,
  menuRows,
  outermostNodes,
} from '../tree/nodes';
import { consoleLink, logGroupNameOf } from '../../sources/model/arn';
import { HumanError } from '../../sources/humanError';
import type { CommandFactory, CommandContext } from './context';
import { pickAmong, pickListRow, pickLogRow } from './pickers/rowPick';
import { tryConnection } from './tryConnection';
import { askText } from '../ui/prompts';

type LogNode = ClusterNode | StreamNode;
type MenuArguments = [row?: LogNode, selection?: unknown];

/** The logs that a menu passes, or else those selected, or else one that is picked. The Command Palette and keys pass no row. */
async function chooseLogs(
  { tree }: CommandContext,
  [row, selection]: MenuArguments,
  pick: () => Promise<LogNode | undefined>,
): Promise<readonly LogNode[]> {
  const rows = row === undefined ? tree.selection : menuRows(row, selection);
  const logs = rows.filter((one) => one.kind === 'cluster' || one.kind === 'stream');
  if (logs.length > 0) return logs;
  const picked = await pick();
  return picked === undefined ? [] : [picked];
}

/** A command on the chosen logs. */
function createLogCommand(
  title: () => string,
  act: (nodes: readonly LogNode[], context: CommandContext) => Thenable<unknown>,
): CommandFactory {
  return (context) =>
    async (...given: MenuArguments) => {
      const nodes = await chooseLogs(context, given, () => pickLogRow(context, title()));
      if (nodes.length > 0) await act(nodes, context);
    };
}

/** Reloads the lists of some rows, or the whole tree, with the credentials as they are now. */
export const refreshRow: CommandFactory =
  ({ tree, renewCredentials, retries }) =>
  (node?: TreeNode, selection?: unknown) => {
    renewCredentials();
    const rows = node ? outermostNodes(menuRows(node, selection)) : tree.connectionNodes();
    const roots = rows.flatMap((row) => connectionNodeOf(row) ?? tree.connectionNodes());
    for (const { name } of new Set(roots)) retries.request(name);
    return vscode.window.withProgress({ location: { viewId: 'cloudhsm.clusters' } }, async () => {
      await Promise.all(rows.map((row) => tree.refresh(row)));
    });
  };

/** Reloads the whole tree. Ignores the focused row, which a button above the tree passes. */
export const refresh: CommandFactory = (context) => () => refreshRow(context)();

/** Reloads a row's list, and the failed lists of other connections with the same credentials. */
export const retry: CommandFactory = (context) => async (node?: TreeNode) => {
  const own = node && connectionNodeOf(node);
  const hasFailedTest = own?.testError !== undefined;
  await Promise.all([
    refreshRow(context)(node as never),
    context.tree.retryFailed((_, { aws }) => aws?.profile === own?.aws?.profile),
  ]);
  if (hasFailedTest) await tryConnection(context, own.name);
};

/** Fetches the next page of a list. */
export const loadMore: CommandFactory = (context) => async (chosen?: MoreNode) => {
  const partialLists = context.tree.listOwners().filter((list) => listOf(list).canLoadMore);
  if (chosen === undefined && partialLists.length === 0) {
    throw new HumanError(vscode.l10n.t('All open lists in the sidebar are fully loaded.'));
  }
  const title = vscode.l10n.t('Load more of which list?');
  const list = chosen?.parent ?? (await pickAmong(context, partialLists, title));
  if (list !== undefined) await context.tree.loadMore(list);
};

/** Filters a connection's clusters or a cluster's streams by name. Empty text clears the filter. */
export const filterNames: CommandFactory =
  (context) => async (chosen?: ConnectionNode | ClusterNode | FilterNode) => {
    const title = vscode.l10n.t('Filter which list by name?');
    const node = chosen ?? (await pickListRow(context, title));
    if (node === undefined) return;
    const list = node.kind === 'filter' ? node.parent : node;
    const text = await askText({
      title:
        list.kind === 'connection'
          ? vscode.l10n.t('Filter the clusters of {0}', list.name)
          : vscode.l10n.t('Filter the streams of {0}', list.cluster.name),
      prompt: vscode.l10n.t(
        'Part of a name. Names that are not loaded yet match by prefix only. Leave empty to show all.',
      ),
      value: listOf(list).filter ?? '',
      placeHolder: list.kind === 'connection' ? 'cluster-…' : 'hsm-…',
    });
    if (text === undefined) return;
    await context.tree.filter(list, text.trim());
  };

export const clearNameFilter: CommandFactory = (context) => async (chosen?: FilterNode) => {
  const filtered = context.tree.listOwners().filter((list) => listOf(list).filter !== undefined);
  if (chosen === undefined && filtered.length === 0) {
    throw new HumanError(vscode.l10n.t('No list in the sidebar is filtered by name.'));
  }
  const title = vscode.l10n.t('Show all of which list?');
  const [selected, ...others] = context.tree.selection;
  const row = chosen ?? (selected?.kind === 'filter' && others.length === 0 ? selected : undefined);
  const list = row?.parent ?? (await pickAmong(context, filtered, title));
  if (list !== undefined) await context.tree.filter(list, undefined);
};

export const addFavourite = createLogCommand(
  () => vscode.l10n.t('Show which log first?'),
  (nodes, { tree }) => tree.setFavourites(nodes, true),
);

export const removeFavourite: CommandFactory =
  (context) =>
  async (...given: MenuArguments) => {
    const favourites = context.tree.favouriteNodes();
    if (given[0] === undefined && favourites.length === 0) {
      throw new HumanError(vscode.l10n.t('There are no favourites to remove.'));
    }
    const title = vscode.l10n.t('Remove which favourite?');
    const nodes = await chooseLogs(context, given, () => pickAmong(context, favourites, title));
    await context.tree.setFavourites(nodes, false);
  };

/** Copies the names of clusters' log groups and of streams, one on each line. */
export const copyName = createLogCommand(
  () => vscode.l10n.t('Copy the name of which log?'),
  async (nodes) => {
    const names = nodes.map((node) =>
      node.kind === 'cluster' ? logGroupNameOf(node.cluster.logGroup) : node.stream.name,
    );
    await vscode.env.clipboard.writeText(names.join('\n'));
  },
);

/** Copies the ARNs of clusters' log groups and of streams as AWS gave them, one on each line. */
export const copyArn = createLogCommand(
  () => vscode.l10n.t('Copy the ARN of which log?'),
  async (nodes) => {
    const arns = nodes.map(arnOf);
    if (arns.includes(undefined)) {
      throw new HumanError(vscode.l10n.t('The sample is not in AWS: it has no ARN to copy.'));
    }
    await vscode.env.clipboard.writeText(arns.join('\n'));
  },
);

/** Opens the log groups of clusters, and streams, in the AWS console of their partition. */
export const openInConsole = createLogCommand(
  () => vscode.l10n.t('Open which log in the AWS console?'),
  async (nodes) => {
    for (const link of nodes.map(findConsoleLink)) {
      // A string is passed on unchanged. A `Uri` would escape the `$` that the console needs.
      const isOpened = await vscode.env.openExternal(link as unknown as vscode.Uri);
      if (!isOpened) return;
    }
  },
);

function findConsoleLink(node: LogNode): string {
  const arn = arnOf(node);
  const link = arn === undefined ? undefined : consoleLink(arn);
  if (link !== undefined) return link;
  throw new HumanError(
    vscode.l10n.t(
      'The address of the AWS console is not known for this log. Sign in to the console of its partition and look for its name there.',
    ),
  );
}

function arnOf(node: LogNode): string | undefined {
  return node.kind === 'cluster' ? node.cluster.arn : node.stream.arn;
}

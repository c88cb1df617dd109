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
} from '../tree/nodes';
import { consoleLink, logGroupNameOf } from '../../sources/model/arn';
import { HumanError } from '../../sources/humanError';
import type { CommandFactory, CommandContext } from './context';
import { pickAmong, pickListRow, pickLogRow } from './pickers/rowPick';
import { tryConnection } from './tryConnection';
import { askText } from '../ui/prompts';

/** The cluster or stream that is selected in the tree. The Command Palette and keys pass no row. */
function selectedLog({ tree: { selected } }: CommandContext): ClusterNode | StreamNode | undefined {
  return selected?.kind === 'cluster' || selected?.kind === 'stream' ? selected : undefined;
}

/** A command on the log that was clicked, or else is selected, or else is picked. */
function createLogCommand(
  title: () => string,
  act: (node: ClusterNode | StreamNode, context: CommandContext) => Thenable<unknown>,
): CommandFactory {
  return (context) => async (chosen?: ClusterNode | StreamNode) => {
    const node = chosen ?? selectedLog(context) ?? (await pickLogRow(context, title()));
    if (node !== undefined) await act(node, context);
  };
}

/** Reloads a node's list, or the whole tree, with the credentials as they are now. */
export const refreshRow: CommandFactory =
  ({ tree, renewCredentials, retries }) =>
  (node?: TreeNode) => {
    renewCredentials();
    const own = node && connectionNodeOf(node);
    for (const { name } of own ? [own] : tree.connectionNodes()) retries.request(name);
    return vscode.window.withProgress({ location: { viewId: 'cloudhsm.clusters' } }, () =>
      tree.refresh(node),
    );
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
  const { selected } = context.tree;
  const row = chosen ?? (selected?.kind === 'filter' ? selected : undefined);
  const list = row?.parent ?? (await pickAmong(context, filtered, title));
  if (list !== undefined) await context.tree.filter(list, undefined);
};

export const addFavourite = createLogCommand(
  () => vscode.l10n.t('Show which log first?'),
  (node, { tree }) => tree.setFavourite(node, true),
);

export const removeFavourite: CommandFactory =
  (context) => async (chosen?: ClusterNode | StreamNode) => {
    const favourites = context.tree.favouriteNodes();
    if (chosen === undefined && favourites.length === 0) {
      throw new HumanError(vscode.l10n.t('There are no favourites to remove.'));
    }
    const title = vscode.l10n.t('Remove which favourite?');
    const node = chosen ?? selectedLog(context) ?? (await pickAmong(context, favourites, title));
    if (node !== undefined) await context.tree.setFavourite(node, false);
  };

/** Copies a cluster's log group name or a stream's name. */
export const copyName = createLogCommand(
  () => vscode.l10n.t('Copy the name of which log?'),
  async (node) => {
    const name = node.kind === 'cluster' ? logGroupNameOf(node.cluster.logGroup) : node.stream.name;
    await vscode.env.clipboard.writeText(name);
  },
);

/** Copies the ARN of a cluster's log group or of a stream, as AWS gave it. */
export const copyArn = createLogCommand(
  () => vscode.l10n.t('Copy the ARN of which log?'),
  async (node) => {
    const arn = node.kind === 'cluster' ? node.cluster.arn : node.stream.arn;
    if (arn === undefined) {
      throw new HumanError(vscode.l10n.t('The sample is not in AWS: it has no ARN to copy.'));
    }
    await vscode.env.clipboard.writeText(arn);
  },
);

/** Opens the log group of a cluster, or a stream, in the AWS console of its partition. */
export const openInConsole = createLogCommand(
  () => vscode.l10n.t('Open which log in the AWS console?'),
  async (node) => {
    const arn = node.kind === 'cluster' ? node.cluster.arn : node.stream.arn;
    const link = arn === undefined ? undefined : consoleLink(arn);
    if (link === undefined) {
      throw new HumanError(
        vscode.l10n.t(
          'The address of the AWS console is not known for this log. Sign in to the console of its partition and look for its name there.',
        ),
      );
    }
    // A string is passed on unchanged. A `Uri` would escape the `$` that the console needs.
    await vscode.env.openExternal(link as unknown as vscode.Uri);
  },
);

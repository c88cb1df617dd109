import * as vscode from 'vscode';
import { plainLabel } from '../../ui/plainLabel';
import type { ClusterNode, ConnectionNode, StreamNode, TreeNode } from '../../tree/nodes';
import { connectionNodeOf, parentNodeOf } from '../../tree/nodes';
import { listClusterDetails } from '../../tree/clusterItem';
import { collectPages } from '../../../sources/model/listPage';
import type { CommandContext } from '../context';
import { withCancellableProgress } from '../../ui/progress';
import { createClusterRanker } from './activeCluster';
import {
  chooseCluster,
  formatClusterChoice,
  listClustersWithoutLogs,
  noConnectionError,
  pickCluster,
} from './clusterPick';
import { pickItem } from '../../ui/prompts';

/*
 * Pickers for tree commands run from the Command Palette, which passes no row. All return undefined
 * on Escape.
 */

type RowPickContext = Pick<
  CommandContext,
  'connections' | 'healthViews' | 'log' | 'sourceOf' | 'tree'
>;
type Row = ConnectionNode | ClusterNode | StreamNode;

/**
 * Takes the cluster of the active tab, or else asks.
 * @param withUnlogged includes clusters without logs
 */
export async function chooseClusterRow(
  context: RowPickContext,
  title: string,
  withUnlogged = false,
): Promise<ClusterNode | undefined> {
  const chosen = await chooseCluster(context, { title, withSample: true, withUnlogged });
  return chosen && context.tree.clusterNode(chosen.connection, chosen.cluster);
}

/** Asks even if a cluster is open, for commands that open something else. */
export async function pickClusterRow(
  context: RowPickContext,
  title: string,
): Promise<ClusterNode | undefined> {
  const picked = await pickCluster(context, { title, withSample: true });
  return picked && context.tree.clusterNode(picked.connection, picked.cluster);
}

/** Asks for a cluster, then for one of its streams. */
export async function pickStreamRow(
  context: RowPickContext,
  title: string,
): Promise<StreamNode | undefined> {
  const cluster = await pickClusterRow(context, title);
  return cluster && pickOne(context, title, await listStreamNodes(context, cluster));
}

/** Asks for a cluster unless one is open, then for the cluster itself or one of its streams. */
export async function pickLogRow(
  context: RowPickContext,
  title: string,
): Promise<ClusterNode | StreamNode | undefined> {
  const cluster = await chooseClusterRow(context, title);
  if (cluster === undefined) return undefined;
  return pickOne(context, title, [cluster, ...(await listStreamNodes(context, cluster))]);
}

/**
 * Asks for a connection, unless there is only one.
 * @throws HumanError if there is none
 */
export async function pickConnectionRow(
  context: RowPickContext,
  title: string,
  withSample = true,
): Promise<ConnectionNode | undefined> {
  const rows = context.tree.connectionNodes().filter(({ aws }) => withSample || aws !== undefined);
  if (rows.length === 0) throw noConnectionError();
  return rows.length === 1 ? rows[0] : pickOne(context, title, rows);
}

/**
 * Asks for a connection, then for all or one of its clusters.
 * @param withUnlogged includes clusters without logs
 */
export async function pickListRow(
  context: RowPickContext,
  title: string,
  withUnlogged = false,
): Promise<ConnectionNode | ClusterNode | undefined> {
  const connection = await pickConnectionRow(context, title);
  if (connection === undefined) return undefined;
  const { tree, sourceOf } = context;
  const { clusters, unlogged } = await withCancellableProgress(
    vscode.l10n.t('Listing the clusters of {0}', connection.name),
    async (signal) => {
      const logged = await collectPages(sourceOf(connection.name).clusters(signal));
      return {
        clusters: logged,
        unlogged: withUnlogged
          ? await listClustersWithoutLogs(context, connection.name, logged, signal)
          : [],
      };
    },
  );
  const rows = [...clusters, ...unlogged].map((one) => tree.clusterNode(connection.name, one));
  return pickOne(context, title, [connection, ...rows], (row, at) => {
    if (row === connection) return vscode.l10n.t('all clusters');
    return at > clusters.length ? vscode.l10n.t('no logs') : undefined;
  });
}

/** Asks for one of `rows`, each shown with its parent, unless there is only one. */
export async function pickAmong<One extends Row>(
  context: RowPickContext,
  rows: readonly One[],
  title: string,
): Promise<One | undefined> {
  if (rows.length === 1) return rows[0];
  return pickOne(context, title, rows, (row) => {
    const parent = parentNodeOf(row);
    return parent === undefined ? '' : formatRowLabel(context, parent);
  });
}

function formatRowLabel(context: RowPickContext, row: TreeNode): string {
  return row.kind === 'cluster'
    ? formatClusterChoice(context, { connection: row.connection.name, cluster: row.cluster })
    : plainText(context.tree.getTreeItem(row).label);
}

/** Makes a tree item's label or description safe for a quick pick. */
function plainText(text: unknown): string {
  return plainLabel(typeof text === 'string' ? text : '');
}

async function listStreamNodes(
  { sourceOf }: RowPickContext,
  parent: ClusterNode,
): Promise<readonly StreamNode[]> {
  const { cluster, connection } = parent;
  const streams = await withCancellableProgress(
    vscode.l10n.t('Listing the log streams of {0}', cluster.name),
    (signal) => collectPages(sourceOf(connection.name).streams(cluster, signal)),
  );
  return streams.map((stream) => ({ kind: 'stream', parent, stream }));
}

/** Shows the rows as the tree does, unless `describe` gives another description. */
async function pickOne<One extends Row>(
  context: RowPickContext,
  title: string,
  rows: readonly One[],
  describe?: (row: One, at: number) => string | undefined,
): Promise<One | undefined> {
  const rankOf = await createClusterRanker(context);
  const items = rows.map((row, at) => {
    // A cluster's label already has its name.
    const details =
      row.kind === 'cluster'
        ? listClusterDetails(row).join(' · ')
        : context.tree.getTreeItem(row).description;
    const description = describe?.(row, at) ?? plainText(details);
    const cluster = row.kind === 'cluster' ? row.cluster : undefined;
    const label = formatRowLabel(context, row);
    return { label, description, row, rank: rankOf(connectionNodeOf(row).name, cluster?.logGroup) };
  });
  items.sort((one, other) => one.rank - other.rank);
  return (await pickItem(items, { title, matchOnDescription: true }))?.row;
}

import * as vscode from 'vscode';
import { plainLabel } from '../../ui/plainLabel';
import type { ViewedCluster } from '../../health/healthView';
import { unloggedAmong, unloggedCluster } from '../../tree/resourceState';
import { sampleConnectionName } from '../../../sources/model/connection';
import { asHumanError, HumanError } from '../../../sources/humanError';
import { collectPages, findInPages } from '../../../sources/model/listPage';
import {
  type Cluster,
  clusterFromLogGroup,
  clusterLabel,
  formatNamedCluster,
} from '../../../sources/model/logGroup';
import type { CommandContext } from '../context';
import { createPick, withFocus } from '../../ui/prompts';
import { withCancellableProgress } from '../../ui/progress';
import type { ClusterAddress } from '../../addresses/explorerAddress';
import { createClusterRanker, findActiveCluster } from './activeCluster';

interface Item extends vscode.QuickPickItem {
  readonly connection: string;
  /** A cluster, or the error that ended a connection's listing. */
  readonly answer: ViewedCluster | HumanError;
}

export type PickContext = Pick<CommandContext, 'healthViews' | 'sourceOf'> & {
  readonly connections: Pick<CommandContext['connections'], 'all'>;
  readonly log: Pick<CommandContext['log'], 'warn'>;
};

interface ClusterPickOptions {
  readonly title: string;
  readonly withSample: boolean;
  /** Includes clusters that have no log group. */
  readonly withUnlogged?: boolean;
}

/** Takes the cluster of the active tab, or else asks as `pickCluster` does. */
export async function chooseCluster(
  context: PickContext,
  options: ClusterPickOptions,
): Promise<ViewedCluster | undefined> {
  const active = await findActiveCluster(context);
  if (active === undefined || (active.connection === sampleConnectionName && !options.withSample))
    return pickCluster(context, options);
  return { connection: active.connection, cluster: await lookUpCluster(context, active) };
}

/** Adds the ARN and the size, which an address lacks. A cluster without logs has neither. */
export async function lookUpCluster(
  context: PickContext,
  { connection, logGroup }: ClusterAddress,
): Promise<Cluster> {
  const source = context.sourceOf(connection);
  const listed = await withCancellableProgress(
    vscode.l10n.t('Listing the clusters of {0}', connection),
    (signal) => findInPages(source.clusters(signal), (one) => one.logGroup === logGroup),
  );
  return listed ?? clusterFromLogGroup(logGroup);
}

/**
 * Asks for a cluster from any connection; undefined on Escape. Clusters appear as they are listed,
 * so a slow or expired connection does not block the others.
 * @throws HumanError if there is no connection, or the user picks a connection's error
 */
export async function pickCluster(
  context: PickContext,
  { title, withSample, withUnlogged = false }: ClusterPickOptions,
): Promise<ViewedCluster | undefined> {
  const { connections, sourceOf } = context;
  const aws = connections.all().map(({ name }) => name);
  const names = withSample ? [...aws, sampleConnectionName] : aws;
  if (names.length === 0) throw noConnectionError();
  const rank = await createClusterRanker(context);
  const rankOf = ({ connection, answer }: Item) =>
    rank(connection, 'cluster' in answer ? answer.cluster.logGroup : undefined);
  const lists = names.map((connection) => ({ connection, items: [] as Item[] }));
  const abort = new AbortController();
  const pick = createPick<Item>(title);
  const show = (): void => {
    const [active] = pick.activeItems;
    const isFirst = active === pick.items[0];
    pick.items = lists.flatMap(({ items }) => items).sort((a, b) => rankOf(a) - rankOf(b));
    if (active !== undefined && !isFirst) pick.activeItems = [active];
  };
  const list = async ({ connection, items }: (typeof lists)[number]): Promise<void> => {
    const listed: Cluster[] = [];
    try {
      for await (const page of sourceOf(connection).clusters(abort.signal)) {
        listed.push(...page.items);
        items.push(...page.items.map((cluster) => clusterItem(context, connection, cluster)));
        show();
      }
      if (!withUnlogged) return;
      const unlogged = await listClustersWithoutLogs(context, connection, listed, abort.signal);
      // That reply also has the names of the clusters that are already listed.
      for (const item of items)
        if ('cluster' in item.answer) item.label = formatClusterChoice(context, item.answer);
      const note = vscode.l10n.t('{0}, no logs', plainLabel(connection));
      items.push(...unlogged.map((cluster) => clusterItem(context, connection, cluster, note)));
      show();
    } catch (error) {
      const answer = asHumanError(error);
      const label = `$(error) ${plainLabel(connection)}`;
      const detail = plainLabel(answer.message, 500);
      items.push({ label, detail, alwaysShow: true, connection, answer });
      if (!abort.signal.aborted) show();
    }
  };
  pick.keepScrollPosition = true;
  pick.busy = true;
  pick.placeholder = vscode.l10n.t('Listing the clusters…');
  void Promise.all(lists.map(list)).then(() => {
    pick.busy = false;
    pick.placeholder =
      pick.items.length > 0
        ? vscode.l10n.t('Choose a cluster, or type a part of its name.')
        : vscode.l10n.t('There is no cluster. Check the regions and prefixes of the connections.');
  });
  try {
    const answer = await new Promise<Item['answer'] | undefined>((resolve) => {
      pick.onDidAccept(() => {
        const [active] = pick.activeItems;
        if (active !== undefined) resolve(active.answer);
      });
      pick.onDidHide(() => resolve(undefined));
      void withFocus(() => pick.show());
    });
    if (answer instanceof HumanError) throw answer;
    return answer;
  } finally {
    abort.abort();
    pick.dispose();
  }
}

function clusterItem(
  context: PickContext,
  connection: string,
  cluster: Cluster,
  note = plainLabel(connection),
): Item {
  const answer = { connection, cluster };
  return { label: formatClusterChoice(context, answer), description: note, connection, answer };
}

/** A cluster in a picker, with its `Name` tag if that has been loaded. */
export function formatClusterChoice(
  { sourceOf }: PickContext,
  { connection, cluster }: ViewedCluster,
): string {
  const nameTag = sourceOf(connection).identify?.(cluster).nameTag;
  return plainLabel(formatNamedCluster({ id: clusterLabel(cluster), nameTag }), Infinity);
}

/**
 * A connection's clusters that have no log group. Empty if CloudHSM cannot be asked, so that the
 * others can still be picked.
 * @param listed the clusters that have logs
 */
export async function listClustersWithoutLogs(
  { connections, log, sourceOf }: PickContext,
  connection: string,
  listed: readonly Cluster[],
  signal: AbortSignal,
): Promise<readonly Cluster[]> {
  const aws = connections.all().find(({ name }) => name === connection);
  const logGroups = listed.map(({ logGroup }) => logGroup);
  try {
    const health = await sourceOf(connection).health?.();
    const facts = health === undefined ? [] : await collectPages(health.allFacts(signal));
    return unloggedAmong(facts, logGroups, aws?.logGroupPrefix).map(unloggedCluster);
  } catch (error) {
    if (!signal.aborted) log.warn(asHumanError(error).message);
    return [];
  }
}

export function noConnectionError(): HumanError {
  return new HumanError(
    vscode.l10n.t('There is no connection to AWS. Add one first.'),
    'addConnection',
  );
}

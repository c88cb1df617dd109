import * as vscode from 'vscode';
import { alarmFormats } from '../../../cluster/alarms/alarmFormats';
import type { AlarmTarget, AlarmPlan } from '../../../cluster/alarms/alarmPlan';
import {
  planRecommendedAlarms,
  type WatchedCluster,
} from '../../../cluster/alarms/recommendedAlarms';
import { planSearchAlarm, type WatchedSearch } from '../../../cluster/alarms/searchAlarm';
import { parseSearch } from '../../../log/search/parseSearch';
import { clockOfNow } from '../../../log/search/searchTimes';
import { msToUsecs } from '../../../log/time/units';
import { parseSearchUri } from '../../addresses/legacyAddresses';
import { parseExplorerUri, parseStreamScope } from '../../addresses/explorerAddress';
import { type ClusterNode, connectionNodeOf, type HealthNode } from '../../tree/nodes';
import { accountOf, logGroupNameOf } from '../../../sources/model/arn';
import { clusterId } from '../../../sources/model/healthSource';
import type { AwsConnection } from '../../../sources/model/connection';
import { HumanError } from '../../../sources/humanError';
import { type Cluster, clusterFromLogGroup } from '../../../sources/model/logGroup';
import type { CommandFactory, CommandContext } from '../context';
import { withCancellableProgress } from '../../ui/progress';
import { chooseClusterRow } from '../pickers/rowPick';
import { activeLogTextUri, decodedAddressOf, resolveExplorerTarget } from '../views/explorerTarget';
import { tryOrWarn } from '../errorReporting';
import { pickItem } from '../../ui/prompts';

/** Opens a document with the alarms that AWS advises for a cluster. */
export const writeAlarms: CommandFactory =
  (context) => async (chosen?: ClusterNode | HealthNode) => {
    const title = vscode.l10n.t('Write alarms for which cluster?');
    const node = chosen ?? (await chooseClusterRow(context, title, true));
    if (node === undefined) return;
    const { cluster, health } = node.kind === 'cluster' ? node : node.parent;
    const known = await withCancellableProgress(
      vscode.l10n.t('Reading the metrics and the HSMs of {0}', cluster.name),
      (signal) => readTypeAndMetrics(context, cluster, health, signal),
    );
    await openAlarms(
      planRecommendedAlarms({
        id: clusterId(cluster),
        logGroup: logGroupNameOf(cluster.logGroup),
        target: alarmScopeOf(connectionNodeOf(node)?.aws, cluster),
        ...known,
      }),
    );
  };

/** Reads the HSM type and metrics. Anything unreadable stays unknown, which the plan notes. */
async function readTypeAndMetrics(
  context: CommandContext,
  cluster: Cluster,
  health: HealthNode | undefined,
  signal: AbortSignal,
): Promise<Pick<WatchedCluster, 'hsmType' | 'published'>> {
  const source = await health?.list.source();
  const [facts, published = []] = await Promise.all([
    tryOrWarn(context, signal, () => source?.facts(cluster, signal)),
    tryOrWarn(context, signal, () => source?.published(cluster, signal)),
  ]);
  const hsms = new Set(facts?.hsms.map(({ id }) => id));
  return {
    hsmType: facts?.hsmType,
    // CloudWatch keeps listing a removed HSM for two weeks.
    published: published.filter(
      ({ hsm }) => hsm === undefined || facts === undefined || hsms.has(hsm),
    ),
  };
}

/** Opens a document with an alarm for the active search. */
export const writeSearchAlarm: CommandFactory = (context) => async () => {
  const search = await findActiveSearch(context);
  if (search === undefined) {
    throw new HumanError(
      vscode.l10n.t('Search the events of a cluster first: the alarm is based on that search.'),
    );
  }
  const { connection, logGroup, searched, query } = search;
  const target = alarmScopeOf(
    context.connections.byName(connection),
    clusterFromLogGroup(logGroup),
  );
  const plan = planSearchAlarm({
    logGroup: logGroupNameOf(logGroup),
    target,
    stream: searched,
    query,
  });
  if (typeof plan === 'string') throw new HumanError(plan);
  await openAlarms(plan);
};

interface ActiveSearch extends Pick<WatchedSearch, 'logGroup' | 'query'> {
  readonly connection: string;
  readonly searched: string | undefined;
}

/** The search of the active explorer or text, if it covers a cluster. */
async function findActiveSearch({
  activeExplorer,
  nowMs,
}: CommandContext): Promise<ActiveSearch | undefined> {
  const tab = activeExplorer();
  const text = activeLogTextUri();
  const view =
    tab === undefined
      ? text && decodedAddressOf(text)
      : { sources: [tab.document.uri], search: tab.typedText };
  if (view === undefined) return undefined;
  const [found] = view.sources.map(parseSearchUri);
  if (found !== undefined) return found;
  const { uri, search } = await resolveExplorerTarget(view);
  const address = parseExplorerUri(uri);
  if (address?.kind !== 'cluster') return undefined;
  const where = parseSearch(
    parseStreamScope(uri)?.addTo(search) ?? search,
    clockOfNow(msToUsecs(nowMs())),
  );
  return { ...address, searched: undefined, query: { where } };
}

/** @param aws undefined for the sample */
function alarmScopeOf(aws: AwsConnection | undefined, { arn }: Pick<Cluster, 'arn'>): AlarmTarget {
  return {
    region: aws?.region,
    profile: aws?.profile,
    account: arn === undefined ? undefined : accountOf(arn),
  };
}

/** Asks for a format and opens the alarms as an untitled document. Creates nothing in AWS. */
async function openAlarms(plan: AlarmPlan): Promise<void> {
  const format = await pickItem(
    alarmFormats().map((one) => ({ label: one.title, description: one.detail, one })),
    {
      title: plan.title,
      placeHolder: vscode.l10n.t('Write them as… (nothing is created in AWS)'),
    },
  );
  if (format === undefined) return;
  const known = new Set(await vscode.languages.getLanguages());
  const language = format.one.languages.find((id) => known.has(id)) ?? 'plaintext';
  const document = await vscode.workspace.openTextDocument({
    content: format.one.write(plan),
    language,
  });
  await vscode.window.showTextDocument(document, { preview: false });
}

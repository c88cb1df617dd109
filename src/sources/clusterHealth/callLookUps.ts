/** Looks up in CloudTrail's event history the calls that an audit needs, and says which times that has covered. */
import * as l10n from '@vscode/l10n';
import { clusterCallNames } from '../../log/reference/trailEvents';
import { isoTime } from '../../log/time/moments';
import { dayMs, secondMs } from '../../log/time/units';
import { shareCallNames } from '../../log/trail/clusterChange';
import { formatKeptRecord } from '../../log/trail/keptRecord';
import { keyStoreCallNames } from '../../log/trail/keyStoreCall';
import { retentionCallNames, retentionPolicyOf } from '../../log/trail/retentionCall';
import {
  affectedLogOf,
  parseTrailEvent,
  protectionCallName,
  type TrailEvent,
} from '../../log/trail/trailEvent';
import { findTrailRecords } from '../../log/trail/trailRecords';
import { logGroupNameOf } from '../model/arn';
import { type ClusterFacts, clusterId, type HealthSource, trailDays } from '../model/healthSource';
import type { Cluster } from '../model/logGroup';
import { endOfTimeMs } from '../model/timeRange';
import { type CallResult, type Calls, type LookedUpCall, tryCall } from './callResult';

export type FactsReader = (signal?: AbortSignal) => Promise<ClusterFacts | undefined>;

export interface LookedUpCalls {
  /** Calls on this log group. */
  readonly deletions: Calls;
  readonly retentionChanges: Calls;
  readonly protectionChanges: Calls;
  /** Calls on the HSMs and backups of all clusters in the region. */
  readonly clusterCalls: Calls;
  /** Calls of AWS KMS on the keys in this cluster. Creations are asked for only if its log has a `kmsuser`. */
  readonly keyStore: Calls;
}

/** Why a look-up ended at the page limit, and from when it has all calls. */
interface Cut {
  readonly unread: string;
  readonly fromMs: number;
}

/** The history has the calls on all log groups of a region, 50 to a page and two pages a second. */
const maxPages = 10;

/**
 * Source of the names: https://docs.aws.amazon.com/AmazonCloudWatch/latest/logs/logging_cw_api_calls_cwl.html
 * @param skipReason why CloudTrail is not to be asked
 */
export async function lookUpCalls(
  cluster: Cluster,
  hasKeyStore: boolean,
  health: Pick<HealthSource, 'trail' | 'nowMs'>,
  readFacts: FactsReader,
  signal: AbortSignal | undefined,
  skipReason: string | undefined,
): Promise<LookedUpCalls> {
  const logGroup = logGroupNameOf(cluster.logGroup);
  const isWanted = (call: TrailEvent): boolean =>
    call.change !== undefined ||
    call.keyStore?.cluster === clusterId({ logGroup }) ||
    affectedLogOf(call)?.group === logGroup ||
    retentionPolicyOf(call) !== undefined;
  const collect = async (
    name: string | undefined,
    into: LookedUpCall[],
  ): Promise<Cut | undefined> => {
    let pages = 0;
    let oldestMs = health.nowMs();
    for await (const { records, hasMore } of health.trail({
      keepsTrying: true,
      ...(name && { name }),
      ...(signal && { signal }),
    })) {
      for (const record of records.flatMap((text) => findTrailRecords(text).records)) {
        const call = parseTrailEvent(record);
        if (isWanted(call)) into.push({ ...call, record: formatKeptRecord(record) });
        if (call.timeMs > 0) oldestMs = call.timeMs;
      }
      if (hasMore && ++pages >= maxPages) return describeCut(name, oldestMs);
    }
    return undefined;
  };
  /** After a refusal, further lookups would only be refused too. */
  let failure: CallResult<unknown> | undefined;
  if (skipReason !== undefined) failure = { value: [], unread: skipReason };
  const lookUp = async (...names: readonly (string | undefined)[]): Promise<Calls> => {
    const value: LookedUpCall[] = [];
    let cut: Cut | undefined;
    for (const name of names) {
      if (failure !== undefined) break;
      const answer = await tryCall(collect(name, value), undefined);
      if (answer.unread !== undefined) failure = { ...answer, hasTrailFailed: true };
      else if ((answer.value?.fromMs ?? 0) > (cut?.fromMs ?? 0)) cut = answer.value;
    }
    if (failure !== undefined) return { ...failure, value };
    const from = Math.max(health.nowMs() - trailDays * dayMs, cut?.fromMs ?? 0);
    const covered = [{ from, to: endOfTimeMs }];
    return { value, covered, ...(cut && { unread: cut.unread, isCut: true }) };
  };
  const onClusters = async (): Promise<Calls> => {
    // Look up all CloudHSM calls at once. If a monitor's DescribeClusters calls fill the pages, go by name.
    const { value, unread } = await lookUp(undefined);
    const rest = await lookUp(...(unread === undefined ? [] : clusterCallNames), ...shareCallNames);
    return { ...rest, value: [...value, ...rest.value] };
  };
  const deletions = await lookUp('DeleteLogStream', 'DeleteLogGroup');
  const retentionChanges = await lookUp(...retentionCallNames);
  const protectionChanges = await lookUp(protectionCallName);
  const clusterCalls = await onClusters();
  const hasAnswered = failure === undefined;
  // A deletion counts even if the events of `kmsuser` have expired. Most clusters have no key store, so these come
  // last, where a failure costs nothing else. A lookup by event source would return mostly cryptographic calls.
  const keyStore = await lookUp(...(hasKeyStore ? keyStoreCallNames : ['DeleteKey']));
  const calls = [...clusterCalls.value, ...keyStore.value];
  const doubt = hasAnswered ? await checkOwnership(cluster, calls, readFacts) : undefined;
  const doubted = (part: Calls): Calls => (doubt ? { ...doubt, value: part.value } : part);
  return {
    deletions: doubted(deletions),
    retentionChanges: doubted(retentionChanges),
    protectionChanges: doubted(protectionChanges),
    keyStore: doubted(keyStore),
    clusterCalls: doubted(clusterCalls),
  };
}

/** @param name of the calls that were looked up; undefined for all those of CloudHSM */
function describeCut(name: string | undefined, oldestMs: number): Cut {
  const unread = l10n.t(
    'CloudTrail has too many {0} calls in this region. Those before {1} were not read.',
    name ?? 'CloudHSM',
    isoTime(oldestMs),
  );
  // The next page may have more calls of the same second.
  return { unread, fromMs: oldestMs + secondMs };
}

/**
 * CloudTrail's history holds one account and region, and a log group may be a copy from another, even
 * under the same name. Source: CloudWatch Logs User Guide, CloudWatchLogs_Centralization.
 * @returns undefined if the cluster is known to be in the caller's account and region
 */
async function checkOwnership(
  cluster: Cluster,
  calls: readonly TrailEvent[],
  readFacts: FactsReader,
): Promise<Omit<CallResult<unknown>, 'value'> | undefined> {
  // The copy of a backup names its cluster in another region too.
  const namesIt = ({ name, change, keyStore, rejection }: TrailEvent): boolean =>
    (change ?? keyStore)?.cluster === clusterId(cluster) &&
    rejection === undefined &&
    !/^(?:Delete|Modify)Backup/.test(name);
  if (calls.some(namesIt)) return undefined;
  const listed = await tryCall(readFacts(), undefined);
  if (listed.value !== undefined) return undefined;
  if (listed.unread !== undefined) {
    const unread = l10n.t(
      'Could not check that the cluster is in this account and region. {0}',
      listed.unread,
    );
    if (listed.isOutage) return { unread, summary: listed.summary, isOutage: true };
    return { unread, isOwnerUnchecked: true, isByPolicy: listed.isByPolicy === true };
  }
  const unread = l10n.t(
    'Nothing shows that the cluster is in this account and region. It may have been deleted, or the log group may be a copy. For a copy, use a connection to the cluster’s own account and region.',
  );
  return { unread, mayBeCopy: true };
}

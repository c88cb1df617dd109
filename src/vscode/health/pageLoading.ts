import * as l10n from '@vscode/l10n';
import type {
  ClusterFacts,
  ClusterMetrics,
  HealthSource,
  ClusterAlarm,
  AlarmTime,
} from '../../sources/model/healthSource';
import { asHumanError } from '../../sources/humanError';
import type { Cluster, ClusterIdentity } from '../../sources/model/logGroup';
import type { MsRange } from '../../log/time/units';
import { type HealthPageParts, spanLengthMs } from './healthPage';
import { summariseHealth } from './healthSummary';
import { type Settled, settleRequest } from '../../sources/clusterHealth/settled';

/** The parts of a page that could be read. */
export interface LoadedParts extends Pick<
  HealthPageParts,
  'summary' | 'metrics' | 'alarms' | 'alarmTimes' | 'hsmType' | 'notes'
> {
  /** Such as `ACTIVE` or `DEGRADED`; undefined if unknown. */
  readonly state: string | undefined;
  /** Undefined if the cluster could not be described. */
  readonly identity: ClusterIdentity | undefined;
  readonly causes: readonly unknown[];
}

/**
 * Loads each part of a page independently. If the alarms miss the timeout, yields first without
 * them and then with them. Throws only on cancellation.
 */
export async function* loadHealthParts(
  health: HealthSource,
  cluster: Cluster,
  range: MsRange,
  signal: AbortSignal,
  timeout: StartTimeout,
): AsyncGenerator<LoadedParts> {
  const alarms = settleRequest(loadAlarms(health, cluster, range, signal));
  const charted = settleRequest(health.metrics(cluster, range, signal));
  // A point of a longer range is the worst value of an hour or more, which says little about now.
  const lastDay = { from: range.to - spanLengthMs.day, to: range.to };
  const [metrics, recent, facts] = await Promise.all([
    charted,
    range.from < lastDay.from ? settleRequest(health.metrics(cluster, lastDay, signal)) : charted,
    settleRequest(health.facts(cluster, signal)),
  ]);
  for await (const read of yieldWhenReady(alarms, timeout, signal))
    yield combineParts(metrics, recent, facts, read);
}

/** @param alarms undefined while they are being read */
function combineParts(
  metrics: Settled<ClusterMetrics>,
  recent: Settled<ClusterMetrics>,
  facts: Settled<ClusterFacts | undefined>,
  alarms: Settled<LoadedAlarms> | undefined,
): LoadedParts {
  const failed = [...new Set([metrics, recent, alarms, facts])].flatMap(
    (part) => part?.causes ?? [],
  );
  const { listed = [], times } = alarms?.value ?? {};
  const historyCauses = times?.causes ?? [];
  return {
    summary: summariseHealth({ metrics: recent.value, alarms: alarms?.value?.listed, facts }),
    metrics: metrics.value,
    alarms: listed,
    alarmTimes: times?.value,
    hsmType: facts.value?.hsmType,
    state: facts.value?.state,
    identity: facts.value,
    notes: [
      ...new Set(failed.map((one) => asHumanError(one).message)),
      ...(metrics.value?.notes ?? []),
      ...(alarms === undefined ? [l10n.t('The alarms are still being read.')] : []),
      ...historyCauses.map(
        (cause) =>
          `${asHumanError(cause).message} ${l10n.t('Until then the times of alarms are computed from the points of the charts.')}`,
      ),
    ],
    causes: [...failed, ...historyCauses],
  };
}

interface LoadedAlarms {
  readonly listed: readonly ClusterAlarm[];
  readonly times: Settled<readonly AlarmTime[]>;
}

async function loadAlarms(
  health: HealthSource,
  cluster: Cluster,
  range: MsRange,
  signal: AbortSignal,
): Promise<LoadedAlarms> {
  const listed = await health.alarms(cluster, signal);
  // Alarms on audit log counts have no chart to shade.
  const charted = listed.filter(({ metric }) => metric !== undefined);
  return { listed, times: await settleRequest(health.alarmTimes(charted, range, signal)) };
}

/** Starts a timer and resolves when it expires. */
export type StartTimeout = () => Promise<void>;

/** Yields the value of a slow part, but first undefined if it misses the timeout. */
export async function* yieldWhenReady<Value>(
  slow: Promise<Value>,
  timeout: StartTimeout,
  signal: AbortSignal,
): AsyncGenerator<Value | undefined> {
  signal.throwIfAborted();
  const early = await Promise.race([slow, timeout().then(() => undefined)]);
  signal.throwIfAborted();
  if (early === undefined) yield undefined;
  const value = await slow;
  signal.throwIfAborted();
  yield value;
}

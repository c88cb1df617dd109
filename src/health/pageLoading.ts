import * as l10n from '@vscode/l10n';
import type { AlarmTime } from '../sources/clusterHealth/alarms';
import {
  isInService,
  type ClusterFacts,
  type ClusterMetrics,
  type HealthSource,
  type ClusterAlarm,
} from '../sources/clusterHealth/healthSource';
import { asHumanError } from '../sources/humanError';
import type { Cluster } from '../sources/logSource';
import type { TimeRange } from '../sources/timeRange';
import type { PageParts } from './healthPage';

/** The parts of a page that could be read. */
export interface LoadedParts extends Pick<
  PageParts,
  'metrics' | 'alarms' | 'alarmTimes' | 'hsmType' | 'notes'
> {
  /** Such as `ACTIVE` or `DEGRADED`; undefined if unknown. */
  readonly state: string | undefined;
  readonly causes: readonly unknown[];
}

/**
 * Loads each part of a page independently. If the alarms miss the timeout, yields first without
 * them and then with them. Throws only on cancellation.
 */
export async function* loadParts(
  health: HealthSource,
  cluster: Cluster,
  range: TimeRange,
  signal: AbortSignal,
  timeout: StartTimeout,
): AsyncGenerator<LoadedParts> {
  const alarms = settled(alarmsOf(health, cluster, range, signal));
  const [metrics, facts] = await Promise.all([
    settled(health.metrics(cluster, range, signal)),
    settled(health.facts(cluster, signal)),
  ]);
  signal.throwIfAborted();
  const early = await withTimeout(alarms, timeout);
  signal.throwIfAborted();
  if (early === undefined) yield partsOf(metrics, facts, undefined);
  const late = early ?? (await alarms);
  signal.throwIfAborted();
  yield partsOf(metrics, facts, late);
}

/** @param alarms undefined while they are being read */
function partsOf(
  metrics: PromiseSettledResult<ClusterMetrics>,
  facts: PromiseSettledResult<ClusterFacts | undefined>,
  alarms: PromiseSettledResult<LoadedAlarms> | undefined,
): LoadedParts {
  const failed = [metrics, alarms, facts].flatMap((part) =>
    part?.status === 'rejected' ? [part.reason as unknown] : [],
  );
  const known = facts.status === 'fulfilled' ? facts.value : undefined;
  const { listed, times, cause } =
    alarms?.status === 'fulfilled'
      ? alarms.value
      : { listed: [], times: undefined, cause: undefined };
  return {
    metrics: metrics.status === 'fulfilled' ? metrics.value : undefined,
    alarms: listed,
    alarmTimes: times,
    hsmType: known?.hsmType,
    state: known?.state,
    notes: [
      ...new Set(failed.map((one) => asHumanError(one).message)),
      ...(metrics.status === 'fulfilled' ? metrics.value.notes : []),
      ...(metrics.status === 'fulfilled' && known ? hsmNotes(metrics.value, known) : []),
      ...(alarms === undefined ? [l10n.t('The alarms are still being read.')] : []),
      ...(cause === undefined
        ? []
        : [
            `${asHumanError(cause).message} ${l10n.t('Until then the times of alarms are computed from the points of the charts.')}`,
          ]),
    ],
    causes: cause === undefined ? failed : [...failed, cause],
  };
}

/** Notes for what the charts cannot show: silent and degraded HSMs. */
function hsmNotes({ series, unread }: ClusterMetrics, { hsms }: ClusterFacts): readonly string[] {
  const reporting = new Set([...series, ...unread].map(({ hsm }) => hsm));
  const silent = hsms.filter(({ id, state }) => isInService(state) && !reporting.has(id));
  const degraded = hsms.filter(({ state }) => state === 'DEGRADED');
  const ids = (of: typeof hsms): string => of.map(({ id }) => id).join(', ');
  return [
    ...(silent.length > 0 && series.length > 0
      ? [
          l10n.t(
            'No data points in this time: {0}. An HSM that has failed may publish nothing.',
            ids(silent),
          ),
        ]
      : []),
    ...(degraded.length > 0 ? [l10n.t('CloudHSM reports as degraded: {0}.', ids(degraded))] : []),
  ];
}

interface LoadedAlarms {
  readonly listed: readonly ClusterAlarm[];
  /** Undefined if the history could not be read. */
  readonly times: readonly AlarmTime[] | undefined;
  /** The error from reading the history. */
  readonly cause: unknown;
}

async function alarmsOf(
  health: HealthSource,
  cluster: Cluster,
  range: TimeRange,
  signal: AbortSignal,
): Promise<LoadedAlarms> {
  const listed = await health.alarms(cluster, signal);
  try {
    // Alarms on audit log counts have no chart to shade.
    const charted = listed.filter(({ metric }) => metric !== undefined);
    return { listed, times: await health.alarmTimes(charted, range, signal), cause: undefined };
  } catch (cause) {
    return { listed, times: undefined, cause };
  }
}

/** Starts a timer and resolves when it expires. */
export type StartTimeout = () => Promise<void>;

/** The promise's value, or undefined on timeout. */
export async function withTimeout<Value>(
  promise: Promise<Value>,
  timeout: StartTimeout,
): Promise<Value | undefined> {
  return Promise.race([promise, timeout().then(() => undefined)]);
}

/** `Promise.allSettled` for one promise. */
export async function settled<Value>(
  promise: Promise<Value>,
): Promise<PromiseSettledResult<Value>> {
  const [result] = await Promise.allSettled([promise]);
  return result;
}

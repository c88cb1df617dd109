import {
  metricLimitOf,
  metricNames,
  metrics,
  newerHsmType,
  type MetricThreshold,
  type Metric,
  type HsmMetricName,
  computeRates,
} from '../../log/reference/metrics';
import { asHumanError, HumanError } from '../humanError';
import {
  isInService,
  type ClusterFacts,
  type ClusterMetrics,
  type HealthSource,
  type ClusterAlarm,
  type MetricSeries,
} from '../model/healthSource';
import type { Cluster } from '../model/logGroup';
import { type Settled, settleRequest } from './settled';
import { hourMs, minuteMs } from '../../log/time/units';

/**
 * - `concern`: needs attention
 * - `unknown`: there is no recent data
 * - `gone`: the HSM has left the cluster
 */
type HealthState = 'concern' | 'fine' | 'unknown' | 'gone';

/** The latest value for one HSM. Every HSM in the cluster has a reading, even without data. */
export interface HsmReading {
  /** Undefined for the whole cluster. */
  readonly hsm: string | undefined;
  /** Undefined if there is no point within `lookBackMs`. */
  readonly value: number | undefined;
  /** Unix ms. Undefined if `value` is. */
  readonly atMs: number | undefined;
  readonly state: HealthState;
  /** The HSM's state in CloudHSM, if known: `ACTIVE`, `DEGRADED`. */
  readonly hsmState: string | undefined;
  /** Whether the service returned incomplete data. */
  readonly isUnread: boolean;
}

interface HsmPoint extends HsmReading {
  readonly value: number;
  readonly atMs: number;
}

/** The current state of one cluster metric. */
export interface MetricReading {
  readonly metric: Metric;
  /** Undefined if no HSM has data. */
  readonly worst: HsmPoint | undefined;
  readonly hsms: readonly HsmReading[];
  /** HSMs in service that have no recent data. */
  readonly silent: readonly string[];
  readonly limit: number | undefined;
}

/** What is known of a cluster's health. */
export interface HealthParts {
  /** A range that ends now; like `alarms`, undefined if it could not be read. */
  readonly metrics: ClusterMetrics | undefined;
  readonly alarms: readonly ClusterAlarm[] | undefined;
  readonly facts: Settled<ClusterFacts | undefined>;
}

/** A cluster's health, with an error for each part that could not be read. */
export interface ClusterHealth extends HealthParts {
  readonly nowMs: number;
  readonly errors: readonly HumanError[];
  /** The original errors. */
  readonly causes: readonly unknown[];
}

/** HSMs publish every minute. After this long without data, their health is unknown. */
const freshMs = 20 * minuteMs;

const otherKeys: ReadonlyMap<HsmMetricName, HsmMetricName> = new Map([
  ['HsmKeysSessionOccupied', 'HsmKeysTokenOccupied'],
  ['HsmKeysTokenOccupied', 'HsmKeysSessionOccupied'],
]);

/** How far back to look for the latest value. */
const lookBackMs = 3 * hourMs;

/** Requests all parts in parallel. Throws only on cancellation. */
export async function readHealth(
  health: HealthSource,
  cluster: Cluster,
  signal?: AbortSignal,
): Promise<ClusterHealth> {
  const nowMs = health.nowMs();
  const [points, alarms, facts] = await Promise.all([
    settleRequest(health.metrics(cluster, { from: nowMs - lookBackMs, to: nowMs }, signal)),
    settleRequest(health.alarms(cluster, signal)),
    settleRequest(health.facts(cluster, signal)),
  ]);
  signal?.throwIfAborted();
  const causes = [...points.causes, ...alarms.causes, ...facts.causes];
  const notes = points.value?.notes ?? [];
  return {
    nowMs,
    metrics: points.value,
    alarms: alarms.value,
    facts,
    errors: distinct([
      ...causes.map(asHumanError),
      ...notes.map((note) => new HumanError(note, 'retry')),
    ]),
    causes,
  };
}

/** Several parts can fail for the same reason. */
function distinct(errors: readonly HumanError[]): readonly HumanError[] {
  return [...new Map(errors.map((error) => [error.message, error])).values()];
}

export function buildMetricReadings(
  { series, unread }: Pick<ClusterMetrics, 'series' | 'unread'>,
  facts: Pick<ClusterFacts, 'hsmType' | 'hsms'> | undefined,
  nowMs: number,
): readonly MetricReading[] {
  const hsmType = facts?.hsmType;
  const hsmStates = facts && new Map(facts.hsms.map(({ id, state }) => [id, state]));
  return metricNames.map((name): MetricReading => {
    const metric = metrics[name];
    const { threshold } = metric;
    const missed = unread.filter((one) => one.metric === name);
    const pointState = (
      point: Point | undefined,
      more: number,
      hsmState: string | undefined,
    ): HealthState => {
      if (point !== undefined && isConcerning(threshold, point.value + more)) return 'concern';
      if (name === 'HsmUnhealthy' && hsmState === 'DEGRADED') return 'concern';
      return point === undefined || nowMs - point.atMs > freshMs ? 'unknown' : 'fine';
    };
    const reading = (hsm: string | undefined, point: Point | undefined, more = 0): HsmReading => {
      const hsmState = hsm === undefined ? undefined : hsmStates?.get(hsm);
      // An empty HSM list does not prove that an HSM which still publishes is gone.
      const isGone =
        hsm !== undefined &&
        hsmStates?.has(hsm) === false &&
        (hsmStates.size > 0 || point === undefined || nowMs - point.atMs > freshMs);
      return {
        hsm,
        value: point?.value,
        atMs: point?.atMs,
        hsmState,
        isUnread: missed.some((one) => one.hsm === hsm),
        // A replaced HSM's data does not affect cluster health.
        state: isGone ? 'gone' : pointState(point, more, hsmState),
      };
    };
    const read = series.flatMap((one) => {
      const point = one.metric === name ? newestPoint(metric, one) : undefined;
      return point === undefined ? [] : [reading(one.hsm, point, otherKeyCount(one, series))];
    });
    const isPublished = metric.onNewerType || (hsmType !== undefined && hsmType !== newerHsmType);
    const withoutData =
      isPublished || read.length > 0
        ? (facts?.hsms ?? []).filter(({ id }) => !read.some(({ hsm }) => hsm === id))
        : [];
    const all = [...read, ...withoutData.map(({ id }) => reading(id, undefined))];
    const here = all.filter(({ state }) => state !== 'gone');
    return {
      metric,
      hsms: [...here, ...all.filter(({ state }) => state === 'gone')],
      worst: worstOf(metric, here.filter(hasPoint)),
      silent: here.flatMap((one) => (isSilent(one, nowMs) ? (one.hsm ?? []) : [])),
      limit: metricLimitOf(metric, hsmType),
    };
  });
}

function isSilent(reading: HsmReading, now: number): boolean {
  return isInService(reading.hsmState) && !reading.isUnread && !hasRecentPoint(reading, now);
}

export function hasRecentPoint({ atMs }: HsmReading, nowMs: number): boolean {
  return atMs !== undefined && nowMs - atMs <= freshMs;
}

function hasPoint(reading: HsmReading): reading is HsmPoint {
  return reading.value !== undefined && reading.atMs !== undefined;
}

interface Point {
  readonly value: number;
  readonly atMs: number;
}

function newestPoint(metric: Metric, series: MetricSeries): Point | undefined {
  const { timesMs, values } = metric.isCounter ? computeRates(series) : series;
  const atMs = timesMs.at(-1);
  const value = values.at(-1);
  return atMs === undefined || value === undefined ? undefined : { value, atMs };
}

/** Returns the latest count of the other kind of key, or 0: session and token keys share one limit. */
function otherKeyCount({ metric, hsm }: MetricSeries, series: readonly MetricSeries[]): number {
  const other = otherKeys.get(metric);
  return series.find((one) => one.metric === other && one.hsm === hsm)?.values.at(-1) ?? 0;
}

function isConcerning(threshold: MetricThreshold | undefined, value: number): boolean {
  if (threshold === undefined) return false;
  return threshold.side === 'above' ? value >= threshold.at : value <= threshold.at;
}

function worstOf({ statistic }: Metric, hsms: readonly HsmPoint[]): HsmPoint | undefined {
  const sign = statistic === 'Minimum' ? 1 : -1;
  return hsms.toSorted((one, other) => sign * (one.value - other.value))[0];
}

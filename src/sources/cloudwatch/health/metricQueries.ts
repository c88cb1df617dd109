import type { Dimension, Metric, MetricDataQuery } from '@aws-sdk/client-cloudwatch';
import {
  metricByName,
  metricNamespace,
  metrics,
  type HsmMetricName,
} from '../../../log/reference/metrics';
import { dayMs, hourMs, minuteMs, type MsRange, msToSeconds } from '../../../log/time/units';

/**
 * Limit per request. Source: CloudWatch API Reference, GetMetricData. A full cluster of 28 HSMs has
 * 280 metrics.
 */
export const maxQueries = 500;
const maxPoints = 100_800;

/** Candidate periods, and CloudWatch's retention at each resolution. */
const periods: readonly { readonly ms: number; readonly keptMs: number }[] = [
  { ms: minuteMs, keptMs: 15 * dayMs },
  { ms: 5 * minuteMs, keptMs: 63 * dayMs },
  { ms: 15 * minuteMs, keptMs: 63 * dayMs },
  ...[1, 2, 3, 6, 12, 24].map((hours) => ({ ms: hours * hourMs, keptMs: 455 * dayMs })),
];

/** A chart is too narrow to show more. */
const maxPointsOfSeries = 400;

export interface MetricId {
  readonly metric: HsmMetricName;
  readonly hsm: string | undefined;
  readonly dimensions: readonly Dimension[];
}

/**
 * Selects the cluster's metrics from a listing, counters per HSM only. CloudWatch lists only
 * metrics with data in the last two weeks, so HSMs known from log streams are added with the same
 * dimensions.
 * @param hsms IDs of HSMs with a log stream; each adds ten metrics
 */
export function selectMetrics(
  listed: readonly Metric[],
  cluster: string,
  hsms: readonly string[],
): readonly MetricId[] {
  const found = new Map<string, MetricId>();
  const add = (
    metric: HsmMetricName,
    hsm: string | undefined,
    dimensions: readonly Dimension[],
  ) => {
    const key = JSON.stringify([metric, hsm]);
    if (!found.has(key)) found.set(key, { metric, hsm, dimensions });
  };
  for (const { MetricName, Dimensions = [] } of listed) {
    const metric = metricByName(MetricName ?? '');
    if (metric === undefined || dimensionValue(Dimensions, 'ClusterId') !== cluster) continue;
    const hsm = dimensionValue(Dimensions, 'HsmId');
    // The maximum of several counters is not a counter: it jumps between HSMs.
    if (metric.isCounter && hsm === undefined) continue;
    add(metric.name, hsm, Dimensions);
  }
  const patterns = [...found.values()].filter(({ hsm }) => hsm !== undefined);
  for (const { metric, dimensions } of patterns) {
    for (const hsm of hsms) {
      const own = dimensions.map(({ Name, Value }) => ({
        Name,
        Value: Name === 'HsmId' ? hsm : Value,
      }));
      add(metric, hsm, own);
    }
  }
  return [...found.values()];
}

export function dimensionValue(dimensions: readonly Dimension[], name: string): string | undefined {
  return dimensions.find(({ Name }) => Name === name)?.Value;
}

/**
 * Returns the finest period that is still retained for the range and fits in one request.
 * @param count metrics in the request
 */
export function choosePeriodMs({ from, to }: MsRange, count: number, nowMs: number): number {
  const length = to - from;
  const fits = periods.find(
    ({ ms, keptMs }) =>
      nowMs - from <= keptMs &&
      length / ms <= maxPointsOfSeries &&
      Math.ceil(length / ms) * Math.max(1, count) <= maxPoints,
  );
  return fits?.ms ?? dayMs;
}

/** @param account the owning account, if not the caller's */
export function buildMetricDataQueries(
  ids: readonly MetricId[],
  periodMs: number,
  account: string | undefined,
): MetricDataQuery[] {
  return ids.map(({ metric, dimensions }, index) => ({
    Id: `m${index}`,
    MetricStat: {
      Metric: {
        Namespace: metricNamespace,
        MetricName: metric,
        Dimensions: [...dimensions],
      },
      Period: msToSeconds(periodMs),
      Stat: metrics[metric].statistic,
    },
    ReturnData: true,
    ...(account !== undefined && { AccountId: account }),
  }));
}

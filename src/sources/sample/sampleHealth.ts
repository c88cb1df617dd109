// oxlint-disable typescript/require-await -- the interface is asynchronous, but the sample is in memory
import { metricNames, type HsmMetricName, type PublishedMetric } from '../../log/reference/metrics';
import { dayMs, minuteMs, type MsRange } from '../../log/time/units';
import { estimateAlarmTimes } from '../model/alarms';
import {
  clusterId,
  serviceRoleName,
  type ClusterFacts,
  type ClusterMetrics,
  type HealthSource,
  type ClusterAlarm,
  type TrailOptions,
  type TrailPage,
  type MetricSeries,
  type AlarmTime,
} from '../model/healthSource';
import { defaultLogGroupPrefix } from '../model/connection';
import type { ListPage } from '../model/listPage';
import type { Cluster } from '../model/logGroup';
import {
  notInSample,
  sampleClusterName,
  readSampleSeries,
  readSampleTrail,
  sampleAccount,
  type StoredSeries,
} from './sampleFiles';

/** The sample's fixed current time: the evening of its last day. */
export const sampleNowMs = Date.UTC(2026, 3, 17, 18, 40);

const trailPageSize = 50;

const facts: ClusterFacts = {
  id: sampleClusterName,
  state: 'ACTIVE',
  stateMessage: undefined,
  hsmType: 'hsm1.medium',
  mode: 'FIPS',
  createdMs: Date.UTC(2026, 2, 2, 8, 36, 50),
  networkType: 'IPV4',
  typeRollbackUntilMs: undefined,
  hsms: [
    hsm('hsm-a4tzqk7wnme', 'eu-central-1a', '10.0.1.17'),
    hsm('hsm-c2pmvg5lsoa', 'eu-central-1b', '10.0.2.31'),
  ],
};

function hsm(id: string, zone: string, address: string): ClusterFacts['hsms'][number] {
  return { id, state: 'ACTIVE', stateMessage: undefined, zone, address, addressV6: undefined };
}

const alarms: readonly ClusterAlarm[] = [
  alarm('payments-hsm-unhealthy', 'HsmUnhealthy', 1, Date.UTC(2026, 2, 26, 7, 26)),
  alarm('payments-hsm-temperature', 'HsmTemperature', 90, Date.UTC(2026, 2, 26, 6, 50)),
  {
    // The threshold suits daytime traffic, so this alarm fires every evening.
    ...alarm('payments-hsm-no-clients', 'HsmSessionCount', 3, Date.UTC(2026, 3, 17, 18, 25)),
    state: 'ALARM',
    comparison: 'LessThanThreshold',
  },
];

function alarm(
  name: string,
  metric: HsmMetricName,
  threshold: number,
  changedMs: number,
): ClusterAlarm {
  return {
    name,
    metric,
    metricName: metric,
    hsm: undefined,
    state: 'OK',
    changedMs,
    comparison: 'GreaterThanOrEqualToThreshold',
    threshold,
    compares: 'value',
    statistic: 'Maximum',
  };
}

/** Health data consistent with the sample's logs. */
export class SampleHealth implements HealthSource {
  private series: readonly StoredSeries[] | undefined;

  nowMs(): number {
    return sampleNowMs;
  }

  async metrics(cluster: Cluster, range: MsRange, signal?: AbortSignal): Promise<ClusterMetrics> {
    signal?.throwIfAborted();
    assertSampleCluster(cluster);
    return this.read(range, samplePeriod(range));
  }

  async published(cluster: Cluster, signal?: AbortSignal): Promise<readonly PublishedMetric[]> {
    signal?.throwIfAborted();
    assertSampleCluster(cluster);
    return metricNames.flatMap((metric) =>
      facts.hsms.map(({ id }) => ({
        metric,
        hsm: id,
        dimensions: { ClusterId: sampleClusterName, HsmId: id },
      })),
    );
  }

  async alarms(cluster: Cluster, signal?: AbortSignal): Promise<readonly ClusterAlarm[]> {
    signal?.throwIfAborted();
    assertSampleCluster(cluster);
    return alarms;
  }

  async alarmTimes(
    requested: readonly ClusterAlarm[],
    range: MsRange,
    signal?: AbortSignal,
  ): Promise<readonly AlarmTime[]> {
    signal?.throwIfAborted();
    const { series } = this.read(range, alarmPeriodMs);
    return requested.flatMap((alarm) => {
      const own = series.filter(({ metric }) => metric === alarm.metric);
      const times = estimateAlarmTimes(alarm, own, alarmPeriodMs, range);
      return times.map((time) => ({ ...time, to: endOf(alarm, time, times) }));
    });
  }

  async facts(cluster: Cluster, signal?: AbortSignal): Promise<ClusterFacts | undefined> {
    signal?.throwIfAborted();
    return clusterId(cluster) === sampleClusterName ? facts : undefined;
  }

  async *allFacts(signal?: AbortSignal): AsyncIterable<ListPage<ClusterFacts>> {
    signal?.throwIfAborted();
    yield { items: [facts], hasMore: false };
  }

  serviceRole(signal?: AbortSignal): Promise<string> {
    signal?.throwIfAborted();
    return Promise.resolve(
      `arn:aws:iam::${sampleAccount}:role/aws-service-role/cloudhsm.amazonaws.com/${serviceRoleName}`,
    );
  }

  async *trail({ range, name, signal }: TrailOptions = {}): AsyncIterable<TrailPage> {
    signal?.throwIfAborted();
    const { from, to } = range ?? { from: -Infinity, to: sampleNowMs };
    const records = readSampleTrail()
      .filter(({ eventTime, eventName }) => {
        const time = Date.parse(String(eventTime));
        return time >= from && time < to && (name === undefined || name === eventName);
      })
      .map((record) => JSON.stringify(record))
      .reverse();
    for (let start = 0; start === 0 || start < records.length; start += trailPageSize) {
      const hasMore = start + trailPageSize < records.length;
      yield { records: records.slice(start, start + trailPageSize), hasMore };
    }
  }

  private read(range: MsRange, periodMs: number): ClusterMetrics {
    const series = (this.series ??= readSampleSeries())
      .map((one) => seriesIn(one, range, periodMs))
      .filter(({ timesMs }) => timesMs.length > 0);
    return { range, periodMs, series, unread: [], notes: [] };
  }
}

const alarmPeriodMs = 5 * minuteMs;

/** Extends a resolved alarm's last period to its last state change. */
function endOf(
  { state, changedMs }: ClusterAlarm,
  time: AlarmTime,
  all: readonly AlarmTime[],
): number {
  const isLast = time === all.at(-1);
  return isLast && state === 'OK' && changedMs !== undefined
    ? Math.max(changedMs, time.to)
    : time.to;
}

function samplePeriod({ from, to }: MsRange): number {
  const periods = [1, 5, 15, 60, 120].map((minutes) => minutes * minuteMs);
  return periods.find((period) => (to - from) / period <= 400) ?? dayMs;
}

function assertSampleCluster({ logGroup }: Cluster): void {
  if (logGroup !== defaultLogGroupPrefix + sampleClusterName) throw notInSample(logGroup);
}

/** @param periodMs a whole number of minutes; each point is the worst value in its period */
function seriesIn(
  { metric, hsm, from, changes }: StoredSeries,
  range: MsRange,
  periodMs: number,
): MetricSeries {
  const worst = metric === 'HsmUsersAvailable' ? Math.min : Math.max;
  const start = Math.floor(range.from / periodMs) * periodMs;
  // Long periods use the same sampling interval as the alarms.
  const step = Math.min(periodMs, 5 * minuteMs);
  const timesMs: number[] = [];
  const values: number[] = [];
  let sum = 0;
  let time = Date.parse(from);
  for (let at = 0; at < changes.length && time < range.to; at++, time += minuteMs) {
    sum += changes[at] ?? 0;
    if (time < start || time % step !== 0 || changes[at] === null) continue;
    const value = Math.round(sum * 10) / 10;
    const period = time - (time % periodMs);
    if (timesMs.at(-1) === period) {
      values.push(worst(values.pop() ?? value, value));
    } else {
      timesMs.push(period);
      values.push(value);
    }
  }
  return { metric, hsm, timesMs, values };
}

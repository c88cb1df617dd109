import { isDeepStrictEqual } from 'node:util';
import type { AlarmHistoryItem } from '@aws-sdk/client-cloudwatch';
import { metricNamespace } from '../../src/log/reference/metrics';
import {
  clusterId,
  serviceRoleName,
  type ClusterFacts,
  type HealthSource,
} from '../../src/sources/model/healthSource';
import type { LogSource } from '../../src/sources/model/logSource';
import type { Cluster, StoredEvent } from '../../src/sources/model/logGroup';
import { listedItems } from '../fixtures/listedItems';
import type { Endpoint } from './server';
import type { StoredCluster, StoredTrailEvent, Surroundings } from './surroundings';

/**
 * Copies a source's clusters, streams (even empty ones) and events into the endpoint, oldest first.
 */
export async function fillWithSample(
  endpoint: Pick<Endpoint, 'store'>,
  source: LogSource,
): Promise<void> {
  for (const cluster of await listedItems(source.clusters())) {
    for (const stream of await listedItems(source.streams(cluster))) {
      const events: StoredEvent[] = [];
      for await (const page of source.read(stream, { direction: 'newer' })) {
        events.push(...page.events);
      }
      endpoint.store.seed(cluster.logGroup, stream.name, events);
    }
  }
}

const hourMs = 60 * 60 * 1000;

/**
 * Copies a source's metrics, alarms, clusters, CloudHSM role and CloudTrail events into the
 * endpoint.
 * @param hours how much metric history to copy, back from the source's current time
 */
export async function fillWithHealth(
  { surroundings }: Pick<Endpoint, 'surroundings'>,
  source: LogSource & Required<Pick<LogSource, 'health'>>,
  hours: number,
): Promise<void> {
  const health = await source.health();
  const now = health.nowMs();
  for (const cluster of await listedItems(source.clusters())) {
    for (let from = now - hours * hourMs; from < now; from += 24 * hourMs) {
      await addMetrics(surroundings, cluster, health, {
        from,
        to: Math.min(now, from + 24 * hourMs),
      });
    }
    for (const alarm of await health.alarms(cluster)) {
      surroundings.alarms.push({
        AlarmName: alarm.name,
        Namespace: metricNamespace,
        MetricName: alarm.metricName,
        Dimensions: [{ Name: 'ClusterId', Value: clusterId(cluster) }],
        StateValue: alarm.state,
        ...(alarm.changedMs !== undefined && {
          StateTransitionedTimestamp: new Date(alarm.changedMs),
        }),
        ComparisonOperator: alarm.comparison as 'GreaterThanOrEqualToThreshold',
        ...(alarm.threshold !== undefined && { Threshold: alarm.threshold }),
        Statistic: 'Maximum',
        Period: 300,
      });
    }
    const range = { from: now - hours * hourMs, to: now };
    for (const time of await health.alarmTimes(await health.alarms(cluster), range)) {
      if (time.from > range.from)
        surroundings.alarmHistory.push(change(time.alarm, time.from, 'ALARM'));
      if (time.to < range.to) surroundings.alarmHistory.push(change(time.alarm, time.to, 'OK'));
    }
  }
  for (const facts of await listedItems(health.allFacts())) {
    surroundings.clusters.push(storedCluster(facts));
  }
  const role = await health.serviceRole();
  if (role !== undefined) surroundings.roles.push({ RoleName: serviceRoleName, Arn: role });
  for await (const { records } of health.trail()) {
    for (const record of records) surroundings.trail.push(JSON.parse(record) as StoredTrailEvent);
  }
}

function change(alarm: string, time: number, to: 'ALARM' | 'OK'): AlarmHistoryItem {
  const from = to === 'OK' ? 'ALARM' : 'OK';
  return {
    AlarmName: alarm,
    AlarmType: 'MetricAlarm',
    Timestamp: new Date(time),
    HistoryItemType: 'StateUpdate',
    HistorySummary: `Alarm updated from ${from} to ${to}`,
    HistoryData: JSON.stringify({
      version: '1.0',
      oldState: { stateValue: from },
      newState: { stateValue: to },
    }),
  };
}

async function addMetrics(
  { metrics }: Surroundings,
  cluster: Cluster,
  health: HealthSource,
  range: { readonly from: number; readonly to: number },
): Promise<void> {
  for (const { metric, hsm, timesMs, values } of (await health.metrics(cluster, range)).series) {
    const points = timesMs.map((time, index) => [time, values[index] ?? 0] as const);
    // Like CloudHSM, publish each point for both the HSM and the cluster.
    for (const hsmDimension of hsm === undefined ? [{}] : [{ HsmId: hsm }, {}]) {
      const dimensions: Record<string, string> = {
        Region: 'eu-central-1',
        ClusterId: clusterId(cluster),
        ...hsmDimension,
      };
      const known = metrics.findIndex(
        ({ name, dimensions: other }) => name === metric && isDeepStrictEqual(other, dimensions),
      );
      const before = known < 0 ? [] : metrics.splice(known, 1).flatMap((one) => one.points);
      const all = [...before, ...points];
      metrics.push({ namespace: metricNamespace, name: metric, dimensions, points: all });
    }
  }
}

function storedCluster(facts: ClusterFacts): StoredCluster {
  return {
    ClusterId: facts.id,
    State: facts.state ?? '',
    HsmType: facts.hsmType ?? '',
    Mode: facts.mode ?? 'FIPS',
    CreateTimestamp: new Date(facts.createdMs ?? 0),
    VpcId: 'vpc-0sampledemo2',
    NetworkType: facts.networkType ?? 'IPV4',
    BackupRetentionPolicy: { Type: 'DAYS', Value: '90' },
    Hsms: facts.hsms.map(({ id, state, zone, address }) => ({
      HsmId: id,
      State: state ?? '',
      AvailabilityZone: zone ?? '',
      EniIp: address ?? '',
    })),
  };
}

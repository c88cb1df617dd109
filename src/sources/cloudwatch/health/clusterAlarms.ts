import type { AlarmType } from '@aws-sdk/client-cloudwatch';
import { alarmTimesFromHistory, type AlarmChange } from '../../model/alarms';
import { clusterId, type ClusterAlarm, type AlarmTime } from '../../model/healthSource';
import type { Cluster } from '../../model/logGroup';
import type { MsRange } from '../../../log/time/units';
import type { ServiceClient } from '../calls/serviceClient';
import { awsCauseOf } from '../errors/awsErrorKind';
import {
  convertMetricAlarm,
  convertLogAlarm,
  findCompositeAlarms,
  alarmChange,
} from './alarmResponses';
import type { MetricsApi } from './metricsApi';

/** Concurrent history requests, well below the quota of 20 per second. */
const historiesAtOnce = 6;
/** CloudWatch's maximum page size for alarms and history items. */
const maxRecords = 100;

/** Reads a cluster's alarms and their history. */
export class ClusterAlarms {
  constructor(private readonly cloudWatch: ServiceClient<MetricsApi>) {}

  async list(cluster: Cluster, signal?: AbortSignal): Promise<readonly ClusterAlarm[]> {
    const types = ['MetricAlarm', 'CompositeAlarm'] as const;
    try {
      return await this.listByType(cluster, [...types, 'LogAlarm'], signal);
    } catch (error) {
      // The region may not support log alarms yet.
      if (!awsCauseOf(error).name.startsWith('Validation')) throw error;
      return this.listByType(cluster, types, signal);
    }
  }

  async times(
    alarms: readonly ClusterAlarm[],
    range: MsRange,
    signal?: AbortSignal,
  ): Promise<readonly AlarmTime[]> {
    // An alarm on several metrics is listed once per metric.
    const distinct = [...new Map(alarms.map((one) => [one.name, one])).values()];
    const times: (readonly AlarmTime[])[] = [];
    const left = distinct.entries();
    const read = async (): Promise<void> => {
      for (const [index, alarm] of left) {
        // No history is needed if the last change precedes the range.
        const needsHistory = alarm.changedMs === undefined || alarm.changedMs >= range.from;
        const changes = needsHistory ? await this.readHistory(alarm, range, signal) : [];
        times[index] = alarmTimesFromHistory(alarm, changes, range);
      }
    };
    await Promise.all(Array.from({ length: historiesAtOnce }, read));
    return times.flat();
  }

  private async listByType(
    cluster: Cluster,
    types: readonly AlarmType[],
    signal: AbortSignal | undefined,
  ): Promise<readonly ClusterAlarm[]> {
    const request = { AlarmTypes: [...types], MaxRecords: maxRecords };
    const responses = await this.cloudWatch.all({ operation: 'DescribeAlarms' }, request, signal);
    const id = clusterId(cluster);
    const alarms = responses.flatMap(({ MetricAlarms = [], LogAlarms = [] }) => [
      ...MetricAlarms.flatMap((alarm) => convertMetricAlarm(alarm, id)),
      ...LogAlarms.flatMap((alarm) => convertLogAlarm(alarm, cluster.logGroup)),
    ]);
    const composite = responses.flatMap(({ CompositeAlarms = [] }) => CompositeAlarms);
    return [...alarms, ...findCompositeAlarms(composite, alarms)];
  }

  private async readHistory(
    { name, type }: ClusterAlarm,
    { from, to }: MsRange,
    signal: AbortSignal | undefined,
  ): Promise<readonly AlarmChange[]> {
    const request = {
      AlarmName: name,
      AlarmTypes: [type ?? ('MetricAlarm' as const)],
      HistoryItemType: 'StateUpdate' as const,
      StartDate: new Date(from),
      EndDate: new Date(to),
      MaxRecords: maxRecords,
    };
    const pages = await this.cloudWatch.all({ operation: 'DescribeAlarmHistory' }, request, signal);
    return pages.flatMap(({ AlarmHistoryItems = [] }) => AlarmHistoryItems.flatMap(alarmChange));
  }
}

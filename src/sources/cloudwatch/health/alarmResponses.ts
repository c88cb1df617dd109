import type {
  MetricAlarm as SdkMetricAlarm,
  AlarmHistoryItem,
  CompositeAlarm,
  LogAlarm,
} from '@aws-sdk/client-cloudwatch';
import { textsAt } from '../../../log/containers/json/parsedJson';
import {
  auditMetricNamespace,
  metricByName,
  metricNamespace,
} from '../../../log/reference/metrics';
import type { AlarmChange } from '../../model/alarms';
import type { ClusterAlarm } from '../../model/healthSource';
import { dimensionValue } from './metricQueries';
import { logGroupNameOf, withoutWildcard } from '../../model/arn';

/** Returns the alarm's metric, or the inputs of its expression. */
function metricsOf(
  alarm: SdkMetricAlarm,
): readonly Pick<SdkMetricAlarm, 'Namespace' | 'MetricName' | 'Dimensions'>[] {
  if (alarm.MetricName !== undefined) return [alarm];
  return (alarm.Metrics ?? []).flatMap(({ MetricStat }) => MetricStat?.Metric ?? []);
}

/** Statistics whose result is not on the scale of the metric's values. */
const countingStatistics = new Set<string | undefined>(['Sum', 'SampleCount']);

/** Expressions whose result is on the scale of their inputs. */
const sameScaleExpression =
  /^(?:(?:MAX|MIN|AVG)\((?:METRICS\(\)|\[[\w\s,]+\])\)|FILL\(\w+,\s*(?:-?\d+|REPEAT|LINEAR)\))$/;
const rate = /^RATE\(\w+\)$/;

function comparesOf(
  { Metrics = [] }: SdkMetricAlarm,
  isOneMetric: boolean,
  statistic: string | undefined,
): ClusterAlarm['compares'] {
  const [expression, ...others] = Metrics.flatMap(({ Expression }) => Expression ?? []);
  if (!isOneMetric || others.length > 0 || countingStatistics.has(statistic)) {
    return 'other';
  }
  if (expression === undefined || sameScaleExpression.test(expression.trim())) return 'value';
  return rate.test(expression.trim()) ? 'rate' : 'other';
}

/**
 * A Metrics Insights query on CloudHSM metrics: `SELECT MAX(HsmUnhealthy) FROM
 * SCHEMA("AWS/CloudHSM", ClusterId, HsmId)`.
 */
const insightsQuery =
  /^\s*SELECT\s+\w+\(\s*"?(\w+)"?\s*\)\s+FROM\s+(?:SCHEMA\(\s*)?"AWS\/CloudHSM"/i;
const insightsWhere = /\bWHERE\b/i;
/** The only supported WHERE clause. With any other, we cannot tell which clusters match. */
const insightsCluster =
  /\bWHERE\s+"?ClusterId"?\s*=\s*'([^']*)'\s*(?:$|(?:GROUP\s+BY|ORDER\s+BY|LIMIT)\b)/i;

/**
 * Returns the metrics that a Metrics Insights alarm watches in the cluster. A query without WHERE
 * covers all clusters.
 */
function queriedMetrics({ Metrics = [] }: SdkMetricAlarm, cluster: string): readonly string[] {
  return Metrics.flatMap(({ Expression = '' }) => {
    const concerns =
      !insightsWhere.test(Expression) || insightsCluster.exec(Expression)?.[1] === cluster;
    return concerns ? (insightsQuery.exec(Expression)?.[1] ?? []) : [];
  });
}

/**
 * Returns one entry per cluster metric that the alarm watches, including those from our audit log
 * metric filters.
 */
export function convertMetricAlarm(
  alarm: SdkMetricAlarm,
  cluster: string,
): readonly ClusterAlarm[] {
  const all = metricsOf(alarm);
  const watched = all.flatMap<Pick<ClusterAlarm, 'metric' | 'metricName' | 'hsm'>>(
    ({ Namespace, MetricName = '', Dimensions = [] }) => {
      if (Namespace === auditMetricNamespace(cluster)) {
        return [{ metric: undefined, metricName: MetricName, hsm: undefined }];
      }
      const metric = metricByName(MetricName)?.name;
      if (Namespace !== metricNamespace || metric === undefined) return [];
      return dimensionValue(Dimensions, 'ClusterId') === cluster
        ? [{ metric, metricName: metric, hsm: dimensionValue(Dimensions, 'HsmId') }]
        : [];
    },
  );
  for (const name of queriedMetrics(alarm, cluster)) {
    const metric = metricByName(name)?.name;
    if (metric !== undefined) watched.push({ metric, metricName: metric, hsm: undefined });
  }
  const [stat] = (alarm.Metrics ?? []).flatMap(({ MetricStat }) => MetricStat?.Stat ?? []);
  const statistic = alarm.Statistic ?? alarm.ExtendedStatistic ?? stat;
  const expression = alarm.Metrics?.findLast((one) => one.Expression !== undefined)?.Expression;
  // An expression over several HSMs is one alarm, attributed to no single HSM.
  const distinct = new Map(watched.map((one) => [one.metricName, one]));
  const isOne = distinct.size === 1 && watched.length === all.length;
  const compares = comparesOf(alarm, isOne, statistic);
  return [...distinct.values()].map(({ metric, metricName, hsm }) => ({
    ...commonFields(alarm),
    metric,
    metricName,
    hsm: watched.some((one) => one.metricName === metricName && one.hsm !== hsm) ? undefined : hsm,
    comparison: alarm.ComparisonOperator ?? '',
    threshold: alarm.Threshold,
    compares,
    ...(expression !== undefined && { expression }),
    statistic,
  }));
}

/** Converts a history item to a state change. Returns nothing for other item types. */
export function alarmChange({
  Timestamp,
  HistoryData = '',
  HistoryItemType,
}: AlarmHistoryItem): readonly AlarmChange[] {
  if (HistoryItemType !== 'StateUpdate' || Timestamp === undefined) return [];
  const [from, to] = ['oldState', 'newState'].map(
    (one) => textsAt(HistoryData, one, 'stateValue')[0],
  );
  return from === undefined || to === undefined ? [] : [{ timeMs: Timestamp.getTime(), from, to }];
}

/*
 * Log alarms and composite alarms. Source: CloudWatch API Reference, LogAlarm and
 * PutCompositeAlarm.
 */

/** Converts a log alarm. Returns nothing if it does not query the log group. */
export function convertLogAlarm(alarm: LogAlarm, logGroup: string): ClusterAlarm | [] {
  const { LogGroupIdentifiers = [], AggregationExpression } =
    alarm.ScheduledQueryConfiguration ?? {};
  const names = LogGroupIdentifiers.flatMap((one) => [withoutWildcard(one), logGroupNameOf(one)]);
  if (!names.includes(logGroup) && !LogGroupIdentifiers.includes(logGroupNameOf(logGroup)))
    return [];
  return {
    ...commonFields(alarm),
    type: 'LogAlarm',
    comparison: alarm.ComparisonOperator ?? '',
    threshold: alarm.Threshold,
    ...(AggregationExpression !== undefined && { expression: AggregationExpression }),
  };
}

/**
 * Returns the composite alarms that depend, directly or indirectly, on a cluster's alarms.
 * @param known the cluster's other alarms
 */
export function findCompositeAlarms(
  alarms: readonly CompositeAlarm[],
  known: readonly ClusterAlarm[],
): readonly ClusterAlarm[] {
  const names = new Set(known.map(({ name }) => name));
  const found = new Set<CompositeAlarm>();
  let before: number;
  do {
    before = found.size;
    for (const alarm of alarms) {
      if (![...names].some((name) => isNamed(alarm.AlarmRule ?? '', name))) continue;
      found.add(alarm);
      names.add(alarm.AlarmName ?? '');
    }
  } while (found.size > before);
  return [...found].map((alarm) => ({
    ...commonFields(alarm),
    type: 'CompositeAlarm',
    comparison: '',
    threshold: undefined,
    ...(alarm.AlarmRule !== undefined && { expression: alarm.AlarmRule }),
  }));
}

/** Whether a rule contains the exact name: `ALARM(name)`, `ALARM("name")`, or in an ARN. */
function isNamed(rule: string, name: string): boolean {
  for (let at = rule.indexOf(name); at >= 0 && name !== ''; at = rule.indexOf(name, at + 1)) {
    if (/[\s(,":]/.test(rule.charAt(at - 1)) && /[\s),"]/.test(rule.charAt(at + name.length))) {
      return true;
    }
  }
  return false;
}

function commonFields(alarm: SdkMetricAlarm | CompositeAlarm | LogAlarm) {
  const { AlarmName, StateValue, StateTransitionedTimestamp, StateUpdatedTimestamp } = alarm;
  return {
    name: AlarmName ?? '',
    metric: undefined,
    metricName: undefined,
    hsm: undefined,
    state: StateValue ?? 'INSUFFICIENT_DATA',
    changedMs: (StateTransitionedTimestamp ?? StateUpdatedTimestamp)?.getTime(),
    compares: 'other',
    statistic: undefined,
  } as const;
}

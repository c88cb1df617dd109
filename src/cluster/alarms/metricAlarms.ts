import * as l10n from '@vscode/l10n';
import {
  metricNamespace,
  metricNames,
  metrics,
  newerHsmType,
  type MetricThreshold,
  type Metric,
  type HsmMetricName,
  type PublishedMetric,
} from '../../log/reference/metrics';
import { maxAlarmMetrics, type Alarm, type WatchedMetric } from './alarmPlan';

interface MetricsOfCluster {
  readonly id: string;
  readonly hsmType: string | undefined;
  readonly published: readonly PublishedMetric[];
}

/** Where a metric is watched: over the whole cluster, or on an HSM. */
type MetricScope = Pick<PublishedMetric, 'hsm' | 'dimensions'>;

/** Keys and users reach the HSMs one by one, so a difference must last 15 minutes. */
const pointsToDiffer = 3;

export function buildMetricAlarms(cluster: MetricsOfCluster): readonly Alarm[] {
  return [
    ...metricNames.flatMap((name) => [
      ...buildSingleAlarms(cluster, metrics[name]),
      // Both kinds of keys share one limit.
      ...(name === 'HsmKeysTokenOccupied' ? buildSumAlarms(cluster) : []),
    ]),
    ...buildDifferenceAlarms(
      cluster,
      'HsmKeysTokenOccupied',
      l10n.t(
        'The HSMs hold different numbers of persistent keys: a key is missing on one of them, and work that is sent there fails.',
      ),
    ),
    ...buildDifferenceAlarms(
      cluster,
      'HsmUsersAvailable',
      l10n.t(
        'The HSMs have different numbers of users: a user exists on some of them only, and a login on the others fails.',
      ),
    ),
  ];
}

/** The HSMs that publish metrics, sorted. */
export function listPublishingHsms(published: readonly PublishedMetric[]): readonly string[] {
  return [...new Set(published.flatMap(({ hsm }) => hsm ?? []))].sort();
}

function buildSingleAlarms(cluster: MetricsOfCluster, metric: Metric): readonly Alarm[] {
  const { hsmType } = cluster;
  const { threshold } = metric;
  if (threshold === undefined || (hsmType === newerHsmType && !metric.onNewerType)) return [];
  return chooseScopes(cluster, metric.name).map((scope) => ({
    id: alarmId(metric.name, scope),
    watched: { metric: watchedMetric(metric.name, scope) },
    statistic: metric.statistic,
    ...toCondition(threshold),
    points: 1,
    why: `${explainMetric(metric)} ${explainThreshold(threshold)}`,
  }));
}

function buildSumAlarms(cluster: MetricsOfCluster): readonly Alarm[] {
  const { threshold } = metrics.HsmKeysTokenOccupied;
  if (threshold === undefined) return [];
  return chooseScopes(cluster, 'HsmKeysTokenOccupied').map((scope) => ({
    id: alarmId('HsmKeysOccupied', scope),
    watched: {
      metrics: [
        watchedMetric('HsmKeysSessionOccupied', scope),
        watchedMetric('HsmKeysTokenOccupied', scope),
      ],
      expression: 'm1 + m2',
    },
    statistic: 'Maximum',
    ...toCondition(threshold),
    points: 1,
    why: `${l10n.t('Session keys and persistent keys together fill the HSM: they share one limit. This alarm can replace those on each kind.')} ${explainThreshold(threshold)}`,
  }));
}

/** CloudWatch can only compare HSMs that the alarm lists one by one. */
function buildDifferenceAlarms(
  { published }: MetricsOfCluster,
  name: HsmMetricName,
  why: string,
): readonly Alarm[] {
  const scopes = published.filter(({ metric, hsm }) => metric === name && hsm !== undefined);
  if (scopes.length < 2 || scopes.length > maxAlarmMetrics) return [];
  const all = scopes.map((_, index) => `m${index + 1}`).join(', ');
  return [
    {
      id: `${name}Differ`,
      watched: {
        metrics: scopes.map((scope) => watchedMetric(name, scope)),
        expression: `MAX([${all}]) - MIN([${all}])`,
      },
      statistic: metrics[name].statistic,
      comparison: 'GreaterThanOrEqualToThreshold',
      threshold: 1,
      points: pointsToDiffer,
      why,
    },
  ];
}

/**
 * Watches a metric for the whole cluster if it is published that way, or else per HSM. An unlisted
 * metric has had no data for two weeks; assume that it has the dimensions of the others.
 */
function chooseScopes(
  { id, published }: MetricsOfCluster,
  name: HsmMetricName,
): readonly MetricScope[] {
  const own = published.filter(({ metric }) => metric === name);
  const known = own.length > 0 ? own : distinctScopes(published);
  const whole = known.find(({ hsm }) => hsm === undefined);
  if (whole !== undefined) return [whole];
  return known.length > 0 ? known : [{ hsm: undefined, dimensions: { ClusterId: id } }];
}

function distinctScopes(published: readonly PublishedMetric[]): readonly MetricScope[] {
  return [...new Map(published.map(({ hsm, dimensions }) => [hsm, { hsm, dimensions }])).values()];
}

function watchedMetric(name: HsmMetricName, { dimensions }: MetricScope): WatchedMetric {
  return { namespace: metricNamespace, name, dimensions };
}

/** `HsmUnhealthy`, `HsmUnhealthyOfA4tzqk7wnme`. */
function alarmId(name: string, { hsm }: MetricScope): string {
  if (hsm === undefined) return name;
  const letters = hsm.replace(/^hsm-/, '').replace(/[^A-Za-z0-9]/g, '');
  return `${name}Of${letters.charAt(0).toUpperCase()}${letters.slice(1)}`;
}

function toCondition({ side, at }: MetricThreshold): Pick<Alarm, 'comparison' | 'threshold'> {
  return {
    comparison: side === 'above' ? 'GreaterThanOrEqualToThreshold' : 'LessThanOrEqualToThreshold',
    threshold: at,
  };
}

function explainThreshold({ at, from }: MetricThreshold): string {
  const value = at.toLocaleString('en-US');
  return from === 'guidance'
    ? l10n.t('AWS advises an alarm at {0}.', value)
    : l10n.t('{0} is chosen from the limit; AWS names no value.', value);
}

function explainMetric({ name, meaning }: Metric): string {
  switch (name) {
    case 'HsmKeysSessionOccupied':
    case 'HsmKeysTokenOccupied':
      return `${meaning} ${l10n.t('When there is no room, no key can be made or imported.')}`;
    case 'HsmSessionCount':
    case 'HsmSslCtxsOccupied':
      return `${meaning} ${l10n.t('Beyond that, applications cannot connect.')}`;
    default:
      return meaning;
  }
}

import * as l10n from '@vscode/l10n';
import type { Metric } from '@aws-sdk/client-cloudwatch';
import { metricByName, metricNamespace } from '../../audit/reference/metrics';
import { trailEventSource } from '../../audit/reference/trailEvents';
import { systemClock } from '../clock';
import { HumanError } from '../humanError';
import type { AwsConnection } from '../connections/connection';
import {
  clusterId,
  serviceRoleName,
  type ClusterFacts,
  type ClusterMetrics,
  type HealthSource,
  type ClusterAlarm,
  type PublishedMetric,
  type TrailOptions,
  type TrailPage,
} from '../clusterHealth/healthSource';
import type { Cluster, ListPage } from '../logSource';
import type { AlarmTime } from '../clusterHealth/alarms';
import { accountOf } from './arn';
import { awsErrorOf } from './errors/awsErrorKind';
import type { ClientOptions } from './calls/clientSettings';
import { type ClustersApi, openClustersApi, clusterFacts } from './health/clustersApi';
import { MetricPoints } from './health/metricPoints';
import { ClusterAlarms } from './health/clusterAlarms';
import { metricIds, maxQueries, periodFor } from './health/metricQueries';
import { type MetricsApi, openMetricsApi } from './health/metricsApi';
import { openRolesApi, type RolesApi } from './health/rolesApi';
import { paginate, collectItems, pages } from './calls/pagination';
import { type ApiRates, RequestRates } from './calls/requestRates';
import { ServiceClient, type ServiceClientOptions } from './calls/serviceClient';
import { openTrailApi, type TrailApi } from './health/trailApi';
import type { TimeRange } from '../timeRange';

/** CloudTrail allows two requests per second, per account and region. */
const lookupSpacingMs = 500;
const lookupPage = 50;
const day = 24 * 60 * 60 * 1000;
const trailDays = 90;

/** API factories. Each defaults to the AWS SDK. */
export interface HealthApis {
  readonly metrics?: (connection: AwsConnection, options?: ClientOptions) => Promise<MetricsApi>;
  readonly trail?: (connection: AwsConnection, options?: ClientOptions) => Promise<TrailApi>;
  readonly clusters?: (connection: AwsConnection, options?: ClientOptions) => Promise<ClustersApi>;
  readonly roles?: (connection: AwsConnection, options?: ClientOptions) => Promise<RolesApi>;
}

export interface HealthOptions extends ServiceClientOptions {
  readonly apis?: HealthApis;
  /** Unix ms. */
  readonly clock?: () => number;
  /** Shared rate limiters. Defaults to limiters for this instance alone. */
  readonly rates?: ApiRates;
  /** Lists the HSMs, including deleted ones, that have logged since a time (Unix ms). */
  readonly hsms: (
    cluster: Cluster,
    since: number,
    signal?: AbortSignal,
  ) => Promise<readonly string[]>;
}

/** Reads cluster health from CloudWatch, CloudTrail and CloudHSM for one account and region. */
export class CloudWatchHealth implements HealthSource {
  private readonly clock: () => number;
  private readonly rates: ApiRates;
  private readonly cloudWatch: ServiceClient<MetricsApi>;
  private readonly clusterAlarms: ClusterAlarms;
  private readonly cloudTrail: ServiceClient<TrailApi>;
  private readonly cloudHsm: ServiceClient<ClustersApi>;
  private readonly iam: ServiceClient<RolesApi>;

  constructor(
    private readonly connection: AwsConnection,
    private readonly options: HealthOptions,
  ) {
    const {
      metrics = openMetricsApi,
      trail = openTrailApi,
      clusters = openClustersApi,
      roles = openRolesApi,
    } = options.apis ?? {};
    this.cloudWatch = new ServiceClient(connection, () => metrics(connection, options), options);
    this.clusterAlarms = new ClusterAlarms(this.cloudWatch);
    this.cloudTrail = new ServiceClient(connection, () => trail(connection, options), options);
    this.cloudHsm = new ServiceClient(connection, () => clusters(connection, options), options);
    this.iam = new ServiceClient(connection, () => roles(connection, options), options);
    this.clock = options.clock ?? (() => Date.now());
    this.rates = options.rates ?? new RequestRates(systemClock).for(connection);
  }

  now(): number {
    return this.clock();
  }

  async metrics(cluster: Cluster, range: TimeRange, signal?: AbortSignal): Promise<ClusterMetrics> {
    const [listed, hsms] = await Promise.all([
      this.listedMetrics(cluster, signal),
      this.options.hsms(cluster, range.from, signal).catch(() => []), // optional: live HSMs are listed anyway
    ]);
    const ids = metricIds(listed, clusterId(cluster), hsms);
    const periodMs = periodFor(range, Math.min(ids.length, maxQueries), this.now());
    const parts: MetricPoints[] = [];
    for (let start = 0; start < ids.length; start += maxQueries) {
      const part = ids.slice(start, start + maxQueries);
      const points = new MetricPoints(part, periodMs, this.linkedAccount(cluster));
      await this.readPoints(points, range, signal);
      // Retry partial and failed results once.
      if (points.queries().length > 0) await this.readPoints(points, range, signal);
      parts.push(points);
    }
    const unread = parts.map((points) => points.unread());
    return {
      range,
      periodMs,
      series: parts.flatMap((points) => points.series()),
      unread: unread.flatMap((part) => part.unread),
      notes: [...new Set(unread.flatMap(({ notes }) => notes))],
    };
  }

  async published(cluster: Cluster, signal?: AbortSignal): Promise<readonly PublishedMetric[]> {
    const listed = await this.listedMetrics(cluster, signal);
    return metricIds(listed, clusterId(cluster), []).map(({ metric, hsm, dimensions }) => ({
      metric,
      hsm,
      dimensions: Object.fromEntries(
        dimensions.map(({ Name = '', Value = '' }) => [Name, Value] as const),
      ),
    }));
  }

  alarms(cluster: Cluster, signal?: AbortSignal): Promise<readonly ClusterAlarm[]> {
    return this.clusterAlarms.of(cluster, signal);
  }

  alarmTimes(
    alarms: readonly ClusterAlarm[],
    range: TimeRange,
    signal?: AbortSignal,
  ): Promise<readonly AlarmTime[]> {
    return this.clusterAlarms.times(alarms, range, signal);
  }

  async facts(cluster: Cluster, signal?: AbortSignal): Promise<ClusterFacts | undefined> {
    const id = clusterId(cluster);
    for await (const { items } of this.clusterPages({ Filters: { clusterIds: [id] } }, signal)) {
      const found = items.find((facts) => facts.id === id);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  allFacts(signal?: AbortSignal): AsyncIterable<ListPage<ClusterFacts>> {
    return this.clusterPages({}, signal);
  }

  async serviceRole(signal?: AbortSignal): Promise<string | undefined> {
    return this.iam.call({ operation: 'GetRole' }, signal, async (api) => {
      try {
        return (await api.getRole({ RoleName: serviceRoleName }, signal)).Role?.Arn;
      } catch (error) {
        if (awsErrorOf(error).name.startsWith('NoSuchEntity')) return undefined;
        throw error;
      }
    });
  }

  async *trail({ range, name, signal }: TrailOptions = {}): AsyncIterable<TrailPage> {
    const now = this.now();
    const from = Math.max(range?.from ?? 0, now - trailDays * day);
    if (range !== undefined && range.to <= from) {
      throw new HumanError(
        l10n.t(
          'CloudTrail event history goes back {0} days, and this range is older. If you have a trail, open its files.',
          trailDays,
        ),
      );
    }
    const request = {
      // LookupEvents accepts only one attribute.
      LookupAttributes: [
        name === undefined
          ? { AttributeKey: 'EventSource' as const, AttributeValue: trailEventSource }
          : { AttributeKey: 'EventName' as const, AttributeValue: name },
      ],
      StartTime: new Date(from),
      EndTime: new Date(range?.to ?? now),
      MaxResults: lookupPage,
    };
    const found = pages(
      'NextToken',
      async (place) => {
        await this.rates.spacing('LookupEvents', lookupSpacingMs).next(signal);
        return this.cloudTrail.call({ operation: 'LookupEvents' }, signal, (api) =>
          api.lookupEvents({ ...request, ...place }, signal),
        );
      },
      ({ Events = [] }) => Events.flatMap(({ CloudTrailEvent }) => CloudTrailEvent ?? []),
    );
    for await (const { items, hasMore } of found) yield { records: items, hasMore };
  }

  private async readPoints(
    points: MetricPoints,
    { from, to }: TimeRange,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const request = {
      StartTime: new Date(from),
      EndTime: new Date(to),
      ScanBy: 'TimestampAscending' as const,
      MetricDataQueries: points.queries(),
    };
    const found = paginate('NextToken', (place) =>
      this.cloudWatch.call({ operation: 'GetMetricData' }, signal, (api) =>
        api.getMetricData({ ...request, ...place }, signal),
      ),
    );
    for await (const { answer } of found) points.add(answer);
  }

  private clusterPages(
    filters: { readonly Filters?: Readonly<Record<string, string[]>> },
    signal: AbortSignal | undefined,
  ): AsyncIterable<ListPage<ClusterFacts>> {
    return pages(
      'NextToken',
      (place) =>
        this.cloudHsm.call({ operation: 'DescribeClusters' }, signal, (api) =>
          api.describeClusters({ ...filters, ...place }, signal),
        ),
      ({ Clusters = [] }) => Clusters.flatMap(clusterFacts),
    );
  }

  /** Returns the cluster's account if the connection includes linked accounts. */
  private linkedAccount({ arn = '' }: Cluster): string | undefined {
    return this.connection.linkedAccounts === true ? accountOf(arn) : undefined;
  }

  private async listedMetrics(
    cluster: Cluster,
    signal: AbortSignal | undefined,
  ): Promise<readonly Metric[]> {
    const account = this.linkedAccount(cluster);
    const request = {
      Namespace: metricNamespace,
      Dimensions: [{ Name: 'ClusterId', Value: clusterId(cluster) }],
      ...(account !== undefined && { IncludeLinkedAccounts: true, OwningAccount: account }),
    };
    return collectItems(
      pages(
        'NextToken',
        (place) =>
          this.cloudWatch.call({ operation: 'ListMetrics' }, signal, (api) =>
            api.listMetrics({ ...request, ...place }, signal),
          ),
        ({ Metrics = [] }) =>
          Metrics.filter(({ MetricName }) => metricByName(MetricName ?? '') !== undefined),
      ),
    );
  }
}

import type { HsmMetricName, PublishedMetric } from '../../log/reference/metrics';
import type { ListPage } from './listPage';
import { type Cluster, clusterFromLogGroup } from './logGroup';
import { hourMs, type MsRange, msToUsecs } from '../../log/time/units';

/**
 * A cluster's metrics, alarms, state and CloudTrail events. Each call needs its own permission, and
 * a missing permission fails only that call.
 */

/** One metric of one HSM, oldest point first. Missing points are omitted. */
export interface MetricSeries {
  readonly metric: HsmMetricName;
  /** Undefined for a cluster-wide metric. */
  readonly hsm: string | undefined;
  /** Unix ms: the start of each point's period. */
  readonly timesMs: readonly number[];
  /** As published: counters are not converted to rates. */
  readonly values: readonly number[];
}

export interface ClusterMetrics {
  readonly range: MsRange;
  /** The period of one point. */
  readonly periodMs: number;
  readonly series: readonly MetricSeries[];
  /** Metrics with incomplete data. Their partial data may be in `series`. */
  readonly unread: readonly Pick<MetricSeries, 'metric' | 'hsm'>[];
  /** Messages that explain what is missing and what to do. */
  readonly notes: readonly string[];
}

/** A CloudWatch alarm on the cluster's metrics, logs or other alarms. */
export interface ClusterAlarm {
  readonly name: string;
  /** Omitted for a metric alarm. */
  readonly type?: 'CompositeAlarm' | 'LogAlarm';
  /** Undefined unless it is a CloudHSM metric. Metrics from our audit log filters are not. */
  readonly metric: HsmMetricName | undefined;
  /**
   * The name in CloudWatch: `HsmUnhealthy`, `LoginFailed`. Undefined for log and composite alarms.
   */
  readonly metricName: string | undefined;
  /** Undefined for a cluster-wide metric. */
  readonly hsm: string | undefined;
  readonly state: 'OK' | 'ALARM' | 'INSUFFICIENT_DATA';
  /** Time of the last state change, in Unix ms. */
  readonly changedMs: number | undefined;
  /** As CloudWatch names it: `GreaterThanOrEqualToThreshold`. */
  readonly comparison: string;
  readonly threshold: number | undefined;
  /**
   * What is compared with the threshold: the metric's `value` for one or more HSMs, its `rate` per
   * second, or something else.
   */
  readonly compares: 'value' | 'rate' | 'other';
  /** An expression such as `MAX(METRICS()) - MIN(METRICS())`, or a composite alarm's rule. */
  readonly expression?: string;
  readonly statistic: string | undefined;
}

/** A period in the ALARM state, in Unix ms. */
export interface AlarmTime extends MsRange {
  /** The alarm's name. */
  readonly alarm: string;
}

export interface HsmFacts {
  readonly id: string;
  /** `ACTIVE`, `CREATE_IN_PROGRESS`, `DEGRADED` and others. */
  readonly state: string | undefined;
  readonly stateMessage: string | undefined;
  readonly zone: string | undefined;
  readonly address: string | undefined;
  /** Set in dual-stack clusters. */
  readonly addressV6?: string | undefined;
}

/** Whether an HSM in this state should produce logs and metrics. Source: API Reference, Hsm. */
export function isInService(state: string | undefined): boolean {
  return state !== 'CREATE_IN_PROGRESS' && state !== 'DELETE_IN_PROGRESS';
}

/** The HSMs of a cluster as an audit takes them. */
export function toHsmList(hsms: readonly HsmFacts[], readAtMs: number) {
  return {
    ids: hsms.map(({ id }) => id),
    inService: hsms.filter(({ state }) => isInService(state)).map(({ id }) => id),
    readAtUsecs: msToUsecs(readAtMs),
  };
}

/** CloudWatch can take this long to update a stream's last event time. */
const recentMs = hourMs;

/**
 * A cluster or HSM that logged recently is alive even if CloudHSM does not list it: the list may be
 * empty or from another account. Times are Unix ms.
 */
export function loggedRecently(lastEventMs: number | undefined, nowMs: number): boolean {
  return lastEventMs !== undefined && nowMs - lastEventMs < recentMs;
}

/** A cluster as CloudHSM describes it. */
export interface ClusterFacts {
  readonly id: string;
  /** Its `Name` tag, unless that is blank. Untrusted. */
  readonly nameTag?: string;
  /** `ACTIVE`, `UNINITIALIZED`, `INITIALIZED` and others. */
  readonly state: string | undefined;
  readonly stateMessage: string | undefined;
  /** `hsm1.medium`, `hsm2m.medium`. */
  readonly hsmType: string | undefined;
  /** `FIPS`, `NON_FIPS`. */
  readonly mode: string | undefined;
  readonly createdMs: number | undefined;
  /** `IPV4`, `DUALSTACK`. */
  readonly networkType?: string | undefined;
  /** Deadline for rolling back to the previous HSM type, in Unix ms. */
  readonly typeRollbackUntilMs?: number | undefined;
  readonly hsms: readonly HsmFacts[];
}

/** A page of CloudTrail records as JSON strings, newest first. */
export interface TrailPage {
  readonly records: readonly string[];
  readonly hasMore: boolean;
}

export interface TrailOptions {
  /** Limited to the 90 days of CloudTrail's event history. */
  readonly range?: MsRange;
  /** Filters by event name. May match other services' events too. */
  readonly name?: string;
  /** Retries a throttled or failed request for about a minute. */
  readonly keepsTrying?: boolean;
  readonly signal?: AbortSignal;
}

/** Methods throw `HumanError` for problems that a user can fix, naming any denied action. */
export interface HealthSource {
  /** The current time in Unix ms. Fixed for the sample. */
  nowMs(): number;
  /** Reads the metrics of a cluster and its HSMs, in one data request if they fit. */
  metrics(cluster: Cluster, range: MsRange, signal?: AbortSignal): Promise<ClusterMetrics>;
  /** Lists the metrics with data in the last two weeks. CloudWatch lists no others. */
  published(cluster: Cluster, signal?: AbortSignal): Promise<readonly PublishedMetric[]>;
  alarms(cluster: Cluster, signal?: AbortSignal): Promise<readonly ClusterAlarm[]>;
  /** Returns the ALARM periods in a range. CloudWatch keeps 30 days of history. */
  alarmTimes(
    alarms: readonly ClusterAlarm[],
    range: MsRange,
    signal?: AbortSignal,
  ): Promise<readonly AlarmTime[]>;
  /** Returns undefined if CloudHSM has no cluster with the log group's ID. */
  facts(cluster: Cluster, signal?: AbortSignal): Promise<ClusterFacts | undefined>;
  /** Lists all clusters in the account and region, including those without a log group. */
  allFacts(signal?: AbortSignal): AsyncIterable<ListPage<ClusterFacts>>;
  /** Returns the ARN of the service-linked role, if the account has it. */
  serviceRole(signal?: AbortSignal): Promise<string | undefined>;
  /** Lists CloudHSM's CloudTrail events in the account and region. */
  trail(options?: TrailOptions): AsyncIterable<TrailPage>;
}

/**
 * The role that CloudHSM uses to write logs. Source: CloudHSM User Guide, "Service-linked roles".
 */
export const serviceRoleName = 'AWSServiceRoleForCloudHSM';

/** How far the event history reaches. Source: AWS CloudTrail API Reference, LookupEvents. */
export const trailDays = 90;

/** The cluster ID is the last segment of the log group name. */
export function clusterId({ logGroup }: Pick<Cluster, 'logGroup'>): string {
  return clusterFromLogGroup(logGroup).name;
}

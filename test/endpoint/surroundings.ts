import type {
  AlarmHistoryItem,
  CompositeAlarm,
  LogAlarm,
  MetricAlarm,
} from '@aws-sdk/client-cloudwatch';

/** A metric's own dimensions: `{ ClusterId: …, HsmId: … }`. */
export type Dimensions = Readonly<Record<string, string>>;

/** A time series of raw points, by Unix ms. Gaps are not filled. */
export interface StoredMetric {
  readonly namespace: string;
  readonly name: string;
  readonly dimensions: Dimensions;
  /** The owner, if it is a linked account that the endpoint monitors. */
  readonly accountId?: string;
  readonly points: readonly (readonly [time: number, value: number])[];
}

/** The `DescribeClusters` fields we use. */
export interface StoredCluster {
  readonly ClusterId: string;
  readonly State: string;
  readonly StateMessage?: string;
  readonly HsmType: string;
  readonly HsmTypeRollbackExpiration?: Date;
  readonly NetworkType?: string;
  readonly Mode?: string;
  readonly CreateTimestamp: Date;
  readonly VpcId?: string;
  readonly TagList?: readonly { readonly Key: string; readonly Value: string }[];
  readonly BackupRetentionPolicy?: { readonly Type: string; readonly Value: string };
  readonly Hsms: readonly {
    readonly HsmId: string;
    readonly State: string;
    readonly StateMessage?: string;
    readonly AvailabilityZone?: string;
    readonly EniIp?: string;
    readonly EniIpV6?: string;
  }[];
}

/** A CloudTrail record. */
export interface StoredTrailEvent {
  readonly eventID: string;
  readonly eventName: string;
  readonly eventSource: string;
  /** `2026-03-02T08:41:07Z` */
  readonly eventTime: string;
  readonly [member: string]: unknown;
}

/** The `GetRole` fields we use. */
export interface StoredRole {
  readonly RoleName: string;
  readonly Arn: string;
}

/** The endpoint's data other than logs. Tests fill the lists in any order. */
export class Surroundings {
  readonly metrics: StoredMetric[] = [];
  readonly alarms: MetricAlarm[] = [];
  readonly compositeAlarms: CompositeAlarm[] = [];
  readonly logAlarms: LogAlarm[] = [];
  readonly alarmHistory: AlarmHistoryItem[] = [];
  readonly trail: StoredTrailEvent[] = [];
  readonly clusters: StoredCluster[] = [];
  readonly roles: StoredRole[] = [];
}

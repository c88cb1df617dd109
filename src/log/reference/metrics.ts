import { msToSeconds } from '../time/units';
import type { Fact } from './fact';
import { freezeById } from './table';
import { userGuide } from './userGuide';

/** The metrics that CloudHSM publishes, by their names in CloudWatch. */
export type HsmMetricName =
  | 'HsmUnhealthy'
  | 'HsmTemperature'
  | 'HsmKeysSessionOccupied'
  | 'HsmKeysTokenOccupied'
  | 'HsmSslCtxsOccupied'
  | 'HsmSessionCount'
  | 'HsmUsersAvailable'
  | 'HsmUsersMax'
  | 'InterfaceEth2OctetsInput'
  | 'InterfaceEth2OctetsOutput';

export const metricNamespace = 'AWS/CloudHSM';

/** The namespace of the metrics that our metric filters derive from a cluster's audit log. */
export function auditMetricNamespace(cluster: string): string {
  return `CloudHSM/${cluster}`;
}

/** The HSM type on which five of the metrics do not exist. */
export const newerHsmType = 'hsm2m.medium';

/** A warning threshold, inclusive. */
export interface MetricThreshold {
  readonly at: number;
  /** Which side of the threshold needs attention. */
  readonly side: 'above' | 'below';
  /** `guidance`: an alarm recommended by AWS. `project`: our own, derived from the limit. */
  readonly from: 'guidance' | 'project';
}

/** A hard limit. */
export interface MetricLimit {
  readonly value: number;
  /** If omitted, the limit applies to every HSM type. */
  readonly hsmType?: string;
}

/** Limits that are not on AWS's metrics page come from its quotas page. */
export interface Metric extends Fact {
  readonly name: HsmMetricName;
  /** Row label: `Connections`. */
  readonly title: string;
  /** AWS publishes no units; this is what the value counts or measures. */
  readonly unit: 'yes or no' | '°C' | 'keys' | 'channels' | 'connections' | 'users' | 'bytes/s';
  /** The statistic that shows the worst value in a period. */
  readonly statistic: 'Maximum' | 'Minimum';
  /** A cumulative counter, displayed as a rate. */
  readonly isCounter: boolean;
  readonly onNewerType: boolean;
  readonly limits: readonly MetricLimit[];
  readonly threshold: MetricThreshold | undefined;
}

const documented = {
  link: userGuide('hsm-metrics-cw'),
  source: 'aws-metrics',
  confidence: 'documented',
  statistic: 'Maximum',
  isCounter: false,
  onNewerType: true,
  limits: [],
  threshold: undefined,
} as const;

const guidance = (at: number): MetricThreshold => ({ at, side: 'above', from: 'guidance' });

/**
 * At most 3,333 of hsm2m.medium's keys may be asymmetric, and the metrics do not tell the kinds
 * apart. So AWS's threshold for hsm1.medium holds for both. Source: User Guide, quotas.
 */
const keyLimits: readonly MetricLimit[] = [
  { value: 3300, hsmType: 'hsm1.medium' },
  { value: 16_666, hsmType: newerHsmType },
];

const traffic = {
  ...documented,
  unit: 'bytes/s',
  isCounter: true,
  onNewerType: false,
  note: 'The metric is a counter that only grows, so the rate between two points is shown; a smaller value than before is a restart.',
} as const;

export const metrics: Readonly<Record<HsmMetricName, Metric>> = freezeById<HsmMetricName, Metric>({
  HsmUnhealthy: {
    ...documented,
    name: 'HsmUnhealthy',
    title: 'HSM status',
    meaning: 'Whether the HSM performs as it should; AWS replaces an unhealthy one automatically.',
    unit: 'yes or no',
    threshold: guidance(1),
  },
  HsmTemperature: {
    ...documented,
    name: 'HsmTemperature',
    title: 'Temperature',
    meaning: 'The temperature of the processor; at 110 °C the HSM shuts down.',
    unit: '°C',
    onNewerType: false,
    limits: [{ value: 110 }],
    threshold: guidance(90),
  },
  HsmKeysSessionOccupied: {
    ...documented,
    name: 'HsmKeysSessionOccupied',
    title: 'Session keys',
    meaning: 'How many session keys this HSM holds; they end with their session.',
    note: 'The limit counts session keys and persistent keys together. On hsm2m.medium at most 3,333 of the keys may be asymmetric.',
    unit: 'keys',
    limits: keyLimits,
    threshold: guidance(2500),
  },
  HsmKeysTokenOccupied: {
    ...documented,
    name: 'HsmKeysTokenOccupied',
    title: 'Persistent keys',
    meaning:
      'How many persistent keys (token keys) this HSM and its cluster hold; they stay until they are deleted.',
    note: 'Different values on two HSMs mean that their keys are not in step. The limit counts session keys and persistent keys together. On hsm2m.medium at most 3,333 of the keys may be asymmetric.',
    unit: 'keys',
    limits: keyLimits,
    threshold: guidance(2500),
  },
  HsmSslCtxsOccupied: {
    ...documented,
    name: 'HsmSslCtxsOccupied',
    title: 'Encrypted channels',
    meaning: 'How many end-to-end encrypted channels the HSM holds open, at most 2,048.',
    unit: 'channels',
    onNewerType: false,
    limits: [{ value: 2048 }],
    threshold: { at: 1800, side: 'above', from: 'project' },
  },
  HsmSessionCount: {
    ...documented,
    name: 'HsmSessionCount',
    title: 'Connections',
    meaning: 'How many connections to the HSM are open, at most 2,048.',
    note: 'A client opens two to each HSM under one channel, and AWS itself up to two more to watch the health.',
    unit: 'connections',
    limits: [{ value: 2048 }],
    threshold: guidance(1800),
  },
  HsmUsersAvailable: {
    ...documented,
    name: 'HsmUsersAvailable',
    title: 'Users that can be added',
    meaning: 'How many more users can be created: the maximum less those that exist.',
    note: 'Different values on two HSMs mean that a user exists on one of them only.',
    unit: 'users',
    statistic: 'Minimum',
    threshold: { at: 10, side: 'below', from: 'project' },
  },
  HsmUsersMax: {
    ...documented,
    name: 'HsmUsersMax',
    title: 'Most users',
    meaning: 'How many users the HSM can have.',
    unit: 'users',
    onNewerType: false,
  },
  InterfaceEth2OctetsInput: {
    ...traffic,
    name: 'InterfaceEth2OctetsInput',
    title: 'Traffic in',
    meaning: 'How many bytes the HSM has received over its network interface.',
  },
  InterfaceEth2OctetsOutput: {
    ...traffic,
    name: 'InterfaceEth2OctetsOutput',
    title: 'Traffic out',
    meaning: 'How many bytes the HSM has sent over its network interface.',
  },
});

/** In display order. */
export const metricNames = Object.keys(metrics) as readonly HsmMetricName[];

export function metricByName(name: string): Metric | undefined {
  return Object.hasOwn(metrics, name) ? metrics[name as HsmMetricName] : undefined;
}

/** The hard limit for an HSM type, if known. */
export function metricLimitOf({ limits }: Metric, hsmType: string | undefined): number | undefined {
  const own = limits.find((limit) => limit.hsmType === undefined || limit.hsmType === hsmType);
  return own?.value;
}

/** A time series in ascending order. Times are Unix ms. */
export interface TimeSeries {
  readonly timesMs: readonly number[];
  readonly values: readonly number[];
}

/**
 * Converts a counter to a rate per second. A decrease means that the counter was reset, so that
 * point is skipped.
 */
export function computeRates({ timesMs, values }: TimeSeries): TimeSeries {
  const rateTimes: number[] = [];
  const rateValues: number[] = [];
  for (let index = 1; index < timesMs.length; index++) {
    const seconds = msToSeconds((timesMs[index] ?? 0) - (timesMs[index - 1] ?? 0));
    const grown = (values[index] ?? 0) - (values[index - 1] ?? 0);
    if (grown < 0 || seconds <= 0) continue;
    rateTimes.push(timesMs[index] ?? 0);
    rateValues.push(grown / seconds);
  }
  return { timesMs: rateTimes, values: rateValues };
}

/** A metric that CloudWatch lists for a cluster. */
export interface PublishedMetric {
  readonly metric: HsmMetricName;
  /** Undefined for a metric of the whole cluster. */
  readonly hsm: string | undefined;
  /** `{ ClusterId: …, HsmId: … }`. An alarm gets data only with exactly these. */
  readonly dimensions: Readonly<Record<string, string>>;
}

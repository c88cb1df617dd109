import type { AlarmPlan } from '../../../../src/cluster/alarms/alarmPlan';
import type { PublishedMetric } from '../../../../src/log/reference/metrics';
import { planRecommendedAlarms } from '../../../../src/cluster/alarms/recommendedAlarms';
import { hostileTexts } from '../../../fixtures/hostileTexts';
import { metricNames } from '../../../../src/log/reference/metrics';

export const cluster = {
  id: 'cluster-abcdefghij2',
  logGroup: '/aws/cloudhsm/cluster-abcdefghij2',
  target: { region: 'eu-central-1', account: '123456789012', profile: 'audit or' },
  hsmType: 'hsm1.medium',
  published: [],
};

/** Each metric of each HSM, as CloudWatch lists it for a cluster. */
export const publishedMetrics = (
  ...hsms: readonly (string | undefined)[]
): readonly PublishedMetric[] =>
  metricNames.flatMap((metric) =>
    hsms.map((hsm) => ({
      metric,
      hsm,
      dimensions: {
        Region: 'eu-central-1',
        ClusterId: cluster.id,
        ...(hsm !== undefined && { HsmId: hsm }),
      },
    })),
  );

/** Values that every format must escape. No NUL, which a shell argument cannot contain. */
export const hostileValues: readonly string[] = [
  `a"b'c\\d $(touch x) \`e\` \${var.f} %{ if } #g\n- h: !Ref i\u202e\u001b[31m`,
  ...hostileTexts
    .map(({ text }) => text)
    .filter((text) => text.length < 1000 && !text.includes('\0')),
];

/** A plan with the same value in every field. */
export function hostilePlan(hostile: string): AlarmPlan {
  const hostileAlarm = {
    statistic: 'Sum',
    comparison: 'LessThanOrEqualToThreshold',
    threshold: 2,
    points: 1,
    why: hostile,
  } as const;
  return {
    ...planRecommendedAlarms(cluster),
    title: hostile,
    notes: [hostile],
    logGroup: hostile,
    prefix: hostile,
    target: { region: hostile, account: hostile, profile: hostile },
    filters: [{ id: 'A', pattern: hostile, metric: { namespace: hostile, name: hostile } }],
    alarms: [
      {
        id: 'B',
        watched: {
          metric: { namespace: hostile, name: hostile, dimensions: { [hostile]: hostile } },
        },
        ...hostileAlarm,
      },
      {
        id: 'C',
        watched: {
          metrics: [{ namespace: hostile, name: hostile, dimensions: { ClusterId: hostile } }],
          expression: hostile,
        },
        ...hostileAlarm,
      },
    ],
  };
}

const plainPlan = hostilePlan('a');

/** A plan whose text exceeds CloudWatch's limits, in three-byte characters. */
export const longPlan: AlarmPlan = {
  ...plainPlan,
  title: '鍵'.repeat(400),
  alarms: plainPlan.alarms.map((alarm) => ({ ...alarm, why: '鍵'.repeat(400) })),
};
export const truncatedDescription = '鍵'.repeat(341);

/** Clusters with unknown, per-HSM and cluster-wide metrics. */
export const plans = [
  [],
  ['hsm-a4tzqk7wnme', 'hsm-c2pmvg5lsoa'],
  [undefined, 'hsm-a', 'hsm-b'],
].map((hsms) => planRecommendedAlarms({ ...cluster, published: publishedMetrics(...hsms) }));

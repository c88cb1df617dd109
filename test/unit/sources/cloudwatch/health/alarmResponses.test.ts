import assert from 'node:assert/strict';
import { convertMetricAlarm } from '../../../../../src/sources/cloudwatch/health/alarmResponses';
import { estimateAlarmTimes } from '../../../../../src/sources/model/alarms';

const metric = (id: string, hsm: string) => ({
  Id: id,
  ReturnData: false,
  MetricStat: {
    Metric: {
      Namespace: 'AWS/CloudHSM',
      MetricName: 'HsmKeysTokenOccupied',
      Dimensions: [
        { Name: 'ClusterId', Value: 'cluster-a' },
        { Name: 'HsmId', Value: hsm },
      ],
    },
    Period: 300,
    Stat: 'Maximum',
  },
});

describe('an alarm on an expression', () => {
  const [alarm, ...others] = convertMetricAlarm(
    {
      AlarmName: 'keys-differ',
      StateValue: 'OK',
      ComparisonOperator: 'GreaterThanOrEqualToThreshold',
      Threshold: 1,
      Metrics: [
        metric('a', 'hsm-a'),
        metric('b', 'hsm-b'),
        { Id: 'd', Expression: 'MAX(METRICS()) - MIN(METRICS())', ReturnData: true },
      ],
    },
    'cluster-a',
  );

  it('counts as one alarm on the metric, however many HSMs it compares', () => {
    assert.deepEqual(others, []);
    assert.deepEqual([alarm?.metric, alarm?.hsm], ['HsmKeysTokenOccupied', undefined]);
    assert.equal(alarm?.expression, 'MAX(METRICS()) - MIN(METRICS())');
  });

  it('is not estimated to be in ALARM just because a metric exceeds the expression’s threshold', () => {
    assert.ok(alarm);
    const series = [{ hsm: 'hsm-a', timesMs: [0, 10], values: [6, 7] }];
    assert.deepEqual(estimateAlarmTimes(alarm, series, 10, { from: 0, to: 20 }), []);
  });

  it('is marked as comparing something other than the metric’s value', () => {
    assert.equal(alarm?.compares, 'other');
    assert.equal(alarm.statistic, 'Maximum');
  });

  it('is ignored for another cluster', () => {
    assert.deepEqual(
      convertMetricAlarm({ AlarmName: 'x', Metrics: [metric('a', 'hsm-a')] }, 'cluster-b'),
      [],
    );
  });
});

describe('what an alarm compares with its threshold', () => {
  const comparisonOf = (
    expression: string | undefined,
    ...metrics: readonly { readonly Id: string }[]
  ) =>
    convertMetricAlarm(
      {
        AlarmName: 'x',
        Threshold: 5,
        Metrics: [
          ...metrics,
          ...(expression === undefined
            ? []
            : [{ Id: 'e', Expression: expression, ReturnData: true }]),
        ],
      },
      'cluster-a',
    ).map(({ compares }) => compares);
  const [one, other] = [metric('a', 'hsm-a'), metric('b', 'hsm-b')];
  const sum = { ...one, MetricStat: { ...one.MetricStat, Stat: 'Sum' } };
  const foreign = {
    ...other,
    MetricStat: { ...other.MetricStat, Metric: { Namespace: 'AWS/EC2', MetricName: 'Cpu' } },
  };

  it('is the metric’s value for MAX, MIN, AVG and FILL', () => {
    assert.deepEqual(comparisonOf(undefined, one), ['value']);
    for (const expression of ['MAX(METRICS())', 'MIN([a, b])', 'AVG([a,b])', 'FILL(a, 0)']) {
      assert.deepEqual(comparisonOf(expression, one, other), ['value'], expression);
    }
  });

  it('is the metric’s rate for RATE', () => {
    assert.deepEqual(comparisonOf('RATE(a)', one), ['rate']);
  });

  it('is something else for a sum, another expression or a mix of metrics', () => {
    assert.deepEqual(comparisonOf(undefined, sum), ['other']);
    assert.deepEqual(comparisonOf('SUM(METRICS())', one, other), ['other']);
    assert.deepEqual(comparisonOf('ANOMALY_DETECTION_BAND(a, 2)', one), ['other']);
    assert.deepEqual(comparisonOf('MAX(METRICS())', one, foreign), ['other']);
    assert.deepEqual(
      convertMetricAlarm(
        {
          AlarmName: 'x',
          Namespace: 'AWS/CloudHSM',
          MetricName: 'HsmSessionCount',
          Dimensions: [{ Name: 'ClusterId', Value: 'cluster-a' }],
          Statistic: 'Sum',
        },
        'cluster-a',
      ).map(({ compares }) => compares),
      ['other'],
    );
  });
});

describe('an alarm outside the cluster’s own metrics', () => {
  it('is recognised if it watches a metric filter on the cluster’s audit log', () => {
    const answer = {
      AlarmName: 'cloudhsm-cluster-a-LoginFailed',
      Namespace: 'CloudHSM/cluster-a',
      MetricName: 'LoginFailed',
      StateValue: 'ALARM' as const,
    };
    assert.deepEqual(
      convertMetricAlarm(answer, 'cluster-a').map(
        ({ metric: watchedMetric, metricName, state }) => [watchedMetric, metricName, state],
      ),
      [[undefined, 'LoginFailed', 'ALARM']],
    );
    assert.deepEqual(convertMetricAlarm(answer, 'cluster-b'), []);
  });

  it('is recognised if it queries Metrics Insights for all clusters or for this one', () => {
    const convertQuery = (Expression: string, cluster = 'cluster-a'): unknown =>
      convertMetricAlarm(
        { AlarmName: 'x', Metrics: [{ Id: 'q', Expression, ReturnData: true }] },
        cluster,
      ).map(({ metric: watchedMetric, hsm, compares }) => [watchedMetric, hsm, compares]);
    const all = 'SELECT MAX(HsmUnhealthy) FROM SCHEMA("AWS/CloudHSM", ClusterId, HsmId)';
    assert.deepEqual(convertQuery(all), [['HsmUnhealthy', undefined, 'other']]);
    const one = `${all} WHERE ClusterId = 'cluster-a'`;
    assert.deepEqual(convertQuery(one), [['HsmUnhealthy', undefined, 'other']]);
    assert.deepEqual(convertQuery(one, 'cluster-b'), []);
    assert.deepEqual(convertQuery(`${one} GROUP BY HsmId`), [['HsmUnhealthy', undefined, 'other']]);
    for (const where of [
      "ClusterId != 'cluster-b'",
      "HsmId = 'hsm-b'",
      "ClusterId = 'cluster-a' AND HsmId = 'hsm-b'",
      "HsmId != 'hsm-a' AND ClusterId = 'cluster-a'",
    ]) {
      assert.deepEqual(convertQuery(`${all} WHERE ${where}`), [], where);
    }
    assert.deepEqual(convertQuery('SELECT MAX(HsmUnhealthy) FROM "AWS/Other"'), []);
  });
});

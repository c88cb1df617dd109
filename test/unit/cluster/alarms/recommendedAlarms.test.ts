import assert from 'node:assert/strict';
import { metricAlarmsOf } from '../../../../src/cluster/alarms/alarmPlan';
import { planRecommendedAlarms } from '../../../../src/cluster/alarms/recommendedAlarms';
import { cluster, publishedMetrics } from './alarmPlans';

describe('the recommended alarms', () => {
  it('use the metrics, filter patterns and thresholds that AWS recommends', () => {
    const plan = planRecommendedAlarms(cluster);
    const { filters } = plan;
    assert.deepEqual(
      metricAlarmsOf(plan).map(({ id, statistic, threshold }) => `${id} ${statistic} ${threshold}`),
      [
        'HsmUnhealthy Maximum 1',
        'HsmTemperature Maximum 90',
        'HsmKeysSessionOccupied Maximum 2500',
        'HsmKeysTokenOccupied Maximum 2500',
        'HsmKeysOccupied Maximum 2500',
        'HsmSslCtxsOccupied Maximum 1800',
        'HsmSessionCount Maximum 1800',
        'HsmUsersAvailable Minimum 10',
        'CryptoOfficerCreated Maximum 1',
        'UserCreated Maximum 1',
        'UserDeleted Maximum 1',
        'LoginOfUnknownUser Sum 2',
        'LoginFailed Sum 2',
        'KeyDestroyed Sum 1',
      ],
    );
    assert.deepEqual(
      filters.map(({ pattern }) => pattern),
      [
        'CN_CREATE_CO',
        'CN_CREATE_USER',
        'CN_DELETE_USER',
        '"Error: This user doesn\'t exist"',
        '"user with this name doesn\'t exist"',
        'RET_USER_LOGIN_FAILURE',
        'CN_DESTROY_OBJECT SUCCESS',
        'CN_TOMBSTONE_OBJECT SUCCESS',
      ],
    );
    for (const { why } of metricAlarmsOf(plan)) assert.match(why, /^[A-Z].*\.$/);
  });

  it('leave out metrics that hsm2m.medium does not publish, and warn before its asymmetric key limit', () => {
    const { alarms, notes } = planRecommendedAlarms({ ...cluster, hsmType: 'hsm2m.medium' });
    const thresholds = new Map(alarms.map(({ id, threshold }) => [id, threshold]));
    assert.equal(thresholds.has('HsmTemperature'), false);
    assert.equal(thresholds.has('HsmSslCtxsOccupied'), false);
    assert.equal(thresholds.get('HsmKeysTokenOccupied'), 2500);
    assert.match(notes[1]!, /at most 3,333 asymmetric/);
    assert.match(notes[0]!, /hsm2m\.medium/);
  });

  it('use the cluster-wide metric, with all its dimensions, if CloudWatch publishes one', () => {
    const { alarms } = planRecommendedAlarms({
      ...cluster,
      published: publishedMetrics(undefined, 'hsm-a', 'hsm-b'),
    });
    assert.deepEqual(
      alarms.filter(({ id }) => id.startsWith('HsmUnhealthy')).map(({ watched }) => watched),
      [
        {
          metric: {
            namespace: 'AWS/CloudHSM',
            name: 'HsmUnhealthy',
            dimensions: { Region: 'eu-central-1', ClusterId: cluster.id },
          },
        },
      ],
    );
  });

  it('cover each HSM if CloudWatch has only per-HSM metrics, with a note that lists the HSMs', () => {
    const { alarms, notes } = planRecommendedAlarms({
      ...cluster,
      published: publishedMetrics('hsm-a4tzqk7wnme', 'hsm-c2pmvg5lsoa'),
    });
    assert.deepEqual(
      alarms.map(({ id }) => id).filter((id) => /^HsmUnhealthy|^HsmKeys/.test(id)),
      [
        'HsmUnhealthyOfA4tzqk7wnme',
        'HsmUnhealthyOfC2pmvg5lsoa',
        'HsmKeysSessionOccupiedOfA4tzqk7wnme',
        'HsmKeysSessionOccupiedOfC2pmvg5lsoa',
        'HsmKeysTokenOccupiedOfA4tzqk7wnme',
        'HsmKeysTokenOccupiedOfC2pmvg5lsoa',
        'HsmKeysOccupiedOfA4tzqk7wnme',
        'HsmKeysOccupiedOfC2pmvg5lsoa',
        'HsmKeysTokenOccupiedDiffer',
      ],
    );
    assert.match(notes.join(' '), /name the current HSMs \(hsm-a4tzqk7wnme, hsm-c2pmvg5lsoa\)/);
    assert.doesNotMatch(notes.join(' '), /assumed/);
  });

  it('compare key and user counts across HSMs, but not for fewer than 2 or more than 10 HSMs', () => {
    const planForHsms = (count: number) =>
      planRecommendedAlarms({
        ...cluster,
        published: publishedMetrics(...[...Array(count).keys()].map((index) => `hsm-${index}`)),
      });
    const [keys, users, ...more] = planForHsms(3).alarms.filter(({ id }) => id.endsWith('Differ'));
    assert.deepEqual(more, []);
    assert.equal(users?.id, 'HsmUsersAvailableDiffer');
    assert.ok(keys && 'expression' in keys.watched);
    assert.equal(keys.watched.expression, 'MAX([m1, m2, m3]) - MIN([m1, m2, m3])');
    assert.deepEqual(
      keys.watched.metrics.map(({ dimensions }) => dimensions.HsmId),
      ['hsm-0', 'hsm-1', 'hsm-2'],
    );
    for (const count of [0, 1, 11]) {
      const { alarms, notes } = planForHsms(count);
      assert.ok(!alarms.some(({ id }) => id.endsWith('Differ')));
      assert.match(notes.join(' '), /compare them under Health/);
    }
  });

  it('borrow the dimensions of other metrics for a metric without recent points', () => {
    const { alarms } = planRecommendedAlarms({
      ...cluster,
      published: publishedMetrics('hsm-a').filter(({ metric }) => metric === 'HsmSessionCount'),
    });
    const unhealthy = alarms.filter(({ id }) => id.startsWith('HsmUnhealthy'));
    assert.deepEqual(
      unhealthy.map(({ watched }) => 'metric' in watched && watched.metric.dimensions.HsmId),
      ['hsm-a'],
    );
  });

  it('assume the dimensions where CloudWatch lists no metrics, and say so', () => {
    const { alarms, notes } = planRecommendedAlarms(cluster);
    assert.deepEqual(alarms[0]?.watched, {
      metric: {
        namespace: 'AWS/CloudHSM',
        name: 'HsmUnhealthy',
        dimensions: { ClusterId: cluster.id },
      },
    });
    assert.match(notes.join(' '), /their dimensions are assumed/);
  });

  it('mention the EventBridge rule that AWS also recommends', () => {
    const notes = planRecommendedAlarms(cluster).notes.join(' ');
    assert.match(notes, /EventBridge.*DeleteHsm, CopyBackupToRegion and ModifyCluster/);
  });

  it('include a note if the HSM type is unknown', () => {
    const { alarms, notes } = planRecommendedAlarms({ ...cluster, hsmType: undefined });
    assert.ok(alarms.some(({ id }) => id === 'HsmTemperature'));
    assert.match(notes[0]!, /could not be read/);
  });
});

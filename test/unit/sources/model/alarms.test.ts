import assert from 'node:assert/strict';
import { estimateAlarmTimes, alarmTimesFromHistory } from '../../../../src/sources/model/alarms';
import type { ClusterAlarm } from '../../../../src/sources/model/healthSource';

const range = { from: 100, to: 200 };
const alarm: ClusterAlarm = {
  name: 'a',
  metric: 'HsmSessionCount',
  metricName: 'HsmSessionCount',
  hsm: undefined,
  state: 'OK',
  changedMs: undefined,
  comparison: 'GreaterThanThreshold',
  threshold: 5,
  compares: 'value' as const,
  statistic: 'Maximum',
};

describe('the times of an alarm', () => {
  it('come from its history, whatever the order of the changes', () => {
    const changes = [
      { timeMs: 150, from: 'OK', to: 'ALARM' },
      { timeMs: 120, from: 'ALARM', to: 'OK' },
      { timeMs: 160, from: 'ALARM', to: 'INSUFFICIENT_DATA' },
      { timeMs: 180, from: 'INSUFFICIENT_DATA', to: 'ALARM' },
    ];
    assert.deepEqual(alarmTimesFromHistory(alarm, changes, range), [
      { alarm: 'a', from: 100, to: 120 },
      { alarm: 'a', from: 150, to: 160 },
      { alarm: 'a', from: 180, to: 200 },
    ]);
  });

  it('cover the whole range or none of it if the alarm did not change', () => {
    assert.deepEqual(alarmTimesFromHistory(alarm, [], range), []);
    assert.deepEqual(alarmTimesFromHistory({ ...alarm, state: 'ALARM' }, [], range), [
      { alarm: 'a', ...range },
    ]);
  });

  it('are computed from all HSMs for a cluster-wide alarm, using its statistic', () => {
    const series = [
      { hsm: 'hsm-a', timesMs: [100, 110, 120], values: [9, 1, 1] },
      { hsm: 'hsm-b', timesMs: [100, 110, 120], values: [1, 9, 1] },
    ];
    assert.deepEqual(estimateAlarmTimes(alarm, series, 10, range), [
      { alarm: 'a', from: 100, to: 120 },
    ]);
    const low = { ...alarm, comparison: 'LessThanThreshold', threshold: 2 };
    assert.deepEqual(estimateAlarmTimes(low, series, 10, range), [
      { alarm: 'a', from: 120, to: 130 },
    ]);
    const lowest = { ...low, statistic: 'Minimum' };
    assert.deepEqual(estimateAlarmTimes(lowest, series, 10, range), [
      { alarm: 'a', from: 100, to: 130 },
    ]);
    assert.deepEqual(estimateAlarmTimes({ ...alarm, hsm: 'hsm-b' }, series, 10, range), [
      { alarm: 'a', from: 110, to: 120 },
    ]);
  });

  it('run from the last change if the alarm is still on', () => {
    const on = { ...alarm, state: 'ALARM' as const, changedMs: 170 };
    assert.deepEqual(estimateAlarmTimes(on, [], 10, range), [{ alarm: 'a', from: 170, to: 200 }]);
  });
});

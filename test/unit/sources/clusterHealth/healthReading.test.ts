import assert from 'node:assert/strict';
import { formatMetricValue } from '../../../../src/log/reference/metricValues';
import {
  metricNames,
  metrics,
  newerHsmType,
  computeRates,
} from '../../../../src/log/reference/metrics';
import {
  buildMetricReadings,
  type MetricReading,
  readHealth,
} from '../../../../src/sources/clusterHealth/healthReading';
import type { HsmFacts, MetricSeries } from '../../../../src/sources/model/healthSource';
import { HumanError } from '../../../../src/sources/humanError';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { listedItems } from '../../../fixtures/listedItems';

const timesMs = [60_000, 120_000, 180_000];

function series(
  metric: MetricSeries['metric'],
  hsm: string,
  values: readonly number[],
): MetricSeries {
  return { metric, hsm, timesMs: timesMs.slice(0, values.length), values };
}

const hsmFacts = (id: string, state = 'ACTIVE'): HsmFacts => ({
  id,
  state,
  stateMessage: undefined,
  zone: undefined,
  address: undefined,
});

function readingOf(
  name: MetricSeries['metric'],
  points: readonly MetricSeries[],
  hsmType?: string,
  now = 240_000,
) {
  const facts = { hsmType, hsms: points.map(({ hsm = '' }) => hsmFacts(hsm)) };
  const found = buildMetricReadings({ series: points, unread: [] }, facts, now).find(
    ({ metric }) => metric.name === name,
  );
  assert.ok(found);
  return found;
}

const statesOf = (reading: MetricReading | undefined) => reading?.hsms.map(({ state }) => state);

describe('the readings of a cluster', () => {
  it('count session keys and persistent keys of an HSM together, as their limit does', () => {
    const keys = [
      series('HsmKeysSessionOccupied', 'hsm-a', [2000]),
      series('HsmKeysTokenOccupied', 'hsm-a', [1300]),
      series('HsmKeysSessionOccupied', 'hsm-b', [1300]),
    ];
    const { hsms } = readingOf('HsmKeysSessionOccupied', keys);
    assert.deepEqual(
      hsms.map(({ hsm, state: hsmState }) => [hsm, hsmState]),
      [
        ['hsm-a', 'concern'],
        ['hsm-b', 'fine'],
      ],
    );
    assert.equal(readingOf('HsmKeysTokenOccupied', keys).worst?.state, 'concern');
  });

  it('do not report a long-silent HSM as fine', () => {
    const points = [series('HsmTemperature', 'hsm-a', [40, 41])];
    const hourMs = 3_600_000;
    const { hsms } = readingOf('HsmTemperature', points, undefined, hourMs);
    assert.deepEqual(
      hsms.map(({ value, state: hsmState }) => [value, hsmState]),
      [[41, 'unknown']],
    );
    const hot = [series('HsmTemperature', 'hsm-a', [95])];
    assert.equal(readingOf('HsmTemperature', hot, undefined, hourMs).worst?.state, 'concern');
  });

  /** Builds a reading from each HSM's state and points. */
  function unhealthyOf(hsms: Readonly<Record<string, readonly [string, readonly number[]]>>) {
    const hourMs = 3_600_000;
    const [reading] = buildMetricReadings(
      {
        series: Object.entries(hsms)
          .filter(([, [, at]]) => at.length > 0)
          .map(([hsm, [, at]]) => ({
            metric: 'HsmUnhealthy',
            hsm,
            timesMs: at.map((minutes) => hourMs - minutes * 60_000),
            values: at.map(() => 0),
          })),
        unread: [],
      },
      {
        hsmType: 'hsm1.medium',
        hsms: Object.entries(hsms).map(([id, [state]]) => hsmFacts(id, state)),
      },
      hourMs,
    );
    assert.ok(reading);
    return reading;
  }

  it('do not let a healthy HSM hide one that is silent or has never reported', () => {
    const { hsms, silent, worst } = unhealthyOf({
      'hsm-a': ['ACTIVE', [2, 1]],
      'hsm-b': ['ACTIVE', [58, 50]],
      'hsm-c': ['ACTIVE', []],
    });
    assert.deepEqual(silent, ['hsm-b', 'hsm-c']);
    assert.deepEqual(
      hsms.map(({ hsm, value, state: hsmState }) => [hsm, value, hsmState]),
      [
        ['hsm-a', 0, 'fine'],
        ['hsm-b', 0, 'unknown'],
        ['hsm-c', undefined, 'unknown'],
      ],
    );
    assert.equal(worst?.hsm, 'hsm-a');
  });

  it('need attention if CloudHSM reports an HSM as degraded, whatever its metrics say', () => {
    const silent = unhealthyOf({ 'hsm-a': ['ACTIVE', [1]], 'hsm-b': ['DEGRADED', []] });
    assert.deepEqual(statesOf(silent), ['fine', 'concern']);
    const { hsms } = unhealthyOf({ 'hsm-a': ['ACTIVE', [1]], 'hsm-b': ['DEGRADED', [1]] });
    assert.deepEqual(
      hsms.map(({ hsm, state: hsmState }) => [hsm, hsmState]),
      [
        ['hsm-a', 'fine'],
        ['hsm-b', 'concern'],
      ],
    );
  });

  it('expect no data from an HSM that is being created or deleted', () => {
    const { silent, hsms } = unhealthyOf({
      'hsm-a': ['ACTIVE', [1]],
      'hsm-new': ['CREATE_IN_PROGRESS', []],
      'hsm-old': ['DELETE_IN_PROGRESS', [50]],
    });
    assert.deepEqual(silent, []);
    assert.equal(hsms.length, 3, 'they are shown all the same');
  });

  it('expect no data for a metric that the HSM type does not publish', () => {
    const readings = buildMetricReadings(
      { series: [], unread: [{ metric: 'HsmUnhealthy', hsm: 'hsm-a' }] },
      { hsmType: newerHsmType, hsms: [hsmFacts('hsm-a')] },
      0,
    );
    const of = (name: string) => readings.find(({ metric }) => metric.name === name);
    assert.deepEqual([of('HsmTemperature')?.hsms, of('HsmTemperature')?.silent], [[], []]);
    assert.deepEqual(of('HsmSessionCount')?.silent, ['hsm-a']);
    assert.deepEqual(of('HsmUnhealthy')?.silent, [], 'its points could not be read');
  });

  it('give each HSM’s newest value, and the worst of them for the cluster', () => {
    const { hsms, worst, limit } = readingOf('HsmSessionCount', [
      series('HsmSessionCount', 'hsm-a', [9, 8, 12]),
      series('HsmSessionCount', 'hsm-b', [2000, 30]),
    ]);
    assert.deepEqual(
      hsms.map(({ hsm, value, atMs }) => [hsm, value, atMs]),
      [
        ['hsm-a', 12, 180_000],
        ['hsm-b', 30, 120_000],
      ],
    );
    assert.equal(worst?.value, 30);
    assert.equal(limit, 2048);
    const users = readingOf('HsmUsersAvailable', [
      series('HsmUsersAvailable', 'hsm-a', [1017]),
      series('HsmUsersAvailable', 'hsm-b', [9]),
    ]);
    assert.equal(users.worst?.value, 9);
    assert.deepEqual(statesOf(users), ['fine', 'concern'], 'few users can still be added');
  });

  it('need attention at AWS’s recommended threshold', () => {
    const hot = [series('HsmTemperature', 'hsm-a', [90])];
    assert.equal(readingOf('HsmTemperature', hot).worst?.state, 'concern');
    const warm = [series('HsmTemperature', 'hsm-a', [89.9])];
    assert.equal(readingOf('HsmTemperature', warm).worst?.state, 'fine');
  });

  it('judge a cluster by its current HSMs, and list a deleted one separately', () => {
    const points = [
      series('HsmUnhealthy', 'hsm-gone', [1, 1]),
      series('HsmUnhealthy', 'hsm-new', [0, 0, 0]),
    ];
    const [reading] = buildMetricReadings(
      { series: points, unread: [] },
      { hsmType: 'hsm1.medium', hsms: [hsmFacts('hsm-new')] },
      240_000,
    );
    assert.equal(reading?.worst?.hsm, 'hsm-new');
    assert.deepEqual(
      reading.hsms.map(({ hsm, state }) => [hsm, state]),
      [
        ['hsm-new', 'fine'],
        ['hsm-gone', 'gone'],
      ],
    );
    const [unsure] = buildMetricReadings({ series: points, unread: [] }, undefined, 240_000);
    assert.deepEqual(statesOf(unsure), ['concern', 'fine'], 'which HSMs there are is not known');
    const unlisted = { hsmType: 'hsm1.medium', hsms: [] };
    const [alive] = buildMetricReadings({ series: points, unread: [] }, unlisted, 240_000);
    assert.deepEqual(
      statesOf(alive),
      ['concern', 'fine'],
      'what publishes exists, though CloudHSM lists none',
    );
  });

  it('warn of 3,000 keys on hsm2m.medium too, where only 3,333 may be asymmetric', () => {
    const points = [series('HsmKeysTokenOccupied', 'hsm-a', [3000])];
    assert.equal(readingOf('HsmKeysTokenOccupied', points, 'hsm1.medium').worst?.state, 'concern');
    const newer = readingOf('HsmKeysTokenOccupied', points, newerHsmType);
    assert.equal(newer.worst?.state, 'concern');
    assert.equal(newer.limit, 16_666);
  });

  it('show a counter as its rate, and skip the interval in which it was reset', () => {
    const { worst } = readingOf('InterfaceEth2OctetsInput', [
      series('InterfaceEth2OctetsInput', 'hsm-a', [600, 1200, 2400]),
    ]);
    assert.equal(worst?.value, 20);
    assert.deepEqual(computeRates({ timesMs, values: [500, 20, 80] }), {
      timesMs: [180_000],
      values: [1],
    });
    assert.deepEqual(computeRates({ timesMs: [], values: [] }), { timesMs: [], values: [] });
  });

  it('are formatted with the unit of each metric', () => {
    const texts = metricNames.map((name) => formatMetricValue(metrics[name], 1234.56));
    assert.deepEqual(
      [...new Set(texts)],
      [
        'unhealthy',
        '1,234.6 °C',
        '1,235 keys',
        '1,235 channels',
        '1,235 connections',
        '1,235 users',
        '1.2 kB/s',
      ],
    );
    assert.equal(formatMetricValue(metrics.HsmUnhealthy, 0), 'healthy');
  });
});

describe('reading the health of a cluster', () => {
  const source = new SampleSource();

  it('returns the other parts if reading the alarms fails', async () => {
    const [cluster] = await listedItems(source.clusters());
    const sample = await source.health();
    const denied = new HumanError('No cloudwatch:DescribeAlarms.', 'editConnection');
    const failing = Object.assign(Object.create(sample) as typeof sample, {
      alarms: () => Promise.reject(denied),
    });

    const whole = await readHealth(sample, cluster!);
    const partial = await readHealth(failing, cluster!);

    assert.deepEqual(whole.errors, []);
    assert.equal(whole.alarms?.length, 3);
    assert.deepEqual(partial.errors, [denied]);
    assert.equal(partial.alarms, undefined);
    assert.deepEqual(partial.metrics, whole.metrics);
    assert.equal(partial.facts.value?.hsmType, 'hsm1.medium');
  });

  it('ends when it is cancelled', async () => {
    const [cluster] = await listedItems(source.clusters());
    const reading = readHealth(await source.health(), cluster!, AbortSignal.abort());
    await assert.rejects(reading, { name: 'AbortError' });
  });
});

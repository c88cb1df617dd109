import assert from 'node:assert/strict';
import type { GetMetricDataOutput, MetricDataResult } from '@aws-sdk/client-cloudwatch';
import { metricNames } from '../../../../../src/log/reference/metrics';
import type { ClusterMetrics, MetricSeries } from '../../../../../src/sources/model/healthSource';
import type { CloudWatchHealth } from '../../../../../src/sources/cloudwatch/cloudWatchHealth';
import { sampleNowMs } from '../../../../../src/sources/sample/sampleHealth';
import { startEndpoint } from '../../../../endpoint/server';
import { cluster, lastDay, hourMs, ServedHealth } from '../servedHealth';

describe('the metrics of a cluster, read from CloudWatch', () => {
  const served = new ServedHealth();

  function seriesOf(
    { series }: ClusterMetrics,
    metric: string,
    hsm: string,
  ): MetricSeries | undefined {
    return series.find((one) => one.metric === metric && one.hsm === hsm);
  }

  it('fetches all metrics of all HSMs with one GetMetricData request @slow', async () => {
    const found = await served.source().metrics(cluster, lastDay);

    assert.deepEqual(served.operations, ['ListMetrics', 'GetMetricData']);
    const expected = await served.expected.metrics(cluster, lastDay);
    assert.equal(found.periodMs, expected.periodMs);
    assert.equal(
      found.series.filter(({ hsm }) => hsm !== undefined).length,
      expected.series.length,
    );
    for (const series of expected.series) {
      assert.ok(series.hsm);
      assert.deepEqual(seriesOf(found, series.metric, series.hsm), series);
    }
  });

  it('requests counters per HSM, without a cluster-wide maximum', async () => {
    const { series } = await served.source().metrics(cluster, lastDay);

    const whole = series.filter(({ hsm }) => hsm === undefined);
    assert.deepEqual(
      whole.map(({ metric }) => metric).sort(),
      metricNames.filter((name) => !name.startsWith('InterfaceEth2Octets')).sort(),
    );
    const sessions = series.filter(({ metric }) => metric === 'HsmSessionCount');
    const newest = (someSeries: readonly MetricSeries[]): number[] =>
      someSeries.map(({ values }) => values.at(-1) ?? NaN);
    assert.deepEqual(newest(sessions.filter(({ hsm }) => hsm === undefined)), [
      Math.max(...newest(sessions.filter(({ hsm }) => hsm !== undefined))),
    ]);
  });

  it('lists the published metrics with their dimensions', async () => {
    const metrics = await served.source().published(cluster);
    assert.deepEqual(served.operations, ['ListMetrics']);
    assert.equal(metrics.length, 28, 'ten metrics of two HSMs, eight of the cluster');
    assert.deepEqual(
      metrics.find(({ metric, hsm }) => metric === 'HsmUnhealthy' && hsm === 'hsm-a4tzqk7wnme'),
      {
        metric: 'HsmUnhealthy',
        hsm: 'hsm-a4tzqk7wnme',
        dimensions: {
          Region: 'eu-central-1',
          ClusterId: 'cluster-sampledemo2',
          HsmId: 'hsm-a4tzqk7wnme',
        },
      },
    );
  });

  it('reads every page of a response with many points @slow', async () => {
    const whole = await served.source().metrics(cluster, lastDay);
    const paged = served.source({
      apis: {
        metrics: async (connection) => {
          const { openMetricsApi } =
            await import('../../../../../src/sources/cloudwatch/health/metricsApi.js');
          const api = await openMetricsApi(connection);
          return {
            ...api,
            GetMetricData: (request, signal) =>
              api.GetMetricData({ ...request, MaxDatapoints: 700 }, signal),
          };
        },
      },
    });

    assert.deepEqual(await paged.metrics(cluster, lastDay), whole);
    assert.ok(served.operations.filter((name) => name === 'GetMetricData').length > 3);
  });

  /** Overrides the endpoint's responses, using each once. */
  function healthWithResponses(
    ...answers: readonly ((ids: readonly string[]) => GetMetricDataOutput)[]
  ): {
    readonly health: CloudWatchHealth;
    readonly requestedIds: readonly (readonly string[])[];
  } {
    const requestedIds: (readonly string[])[] = [];
    const health = served.source({
      hsms: () => Promise.resolve([]),
      apis: {
        metrics: async (connection) => {
          const { openMetricsApi } =
            await import('../../../../../src/sources/cloudwatch/health/metricsApi.js');
          return {
            ...(await openMetricsApi(connection)),
            GetMetricData: ({ MetricDataQueries = [] }) => {
              const ids = MetricDataQueries.map(({ Id = '' }) => Id);
              requestedIds.push(ids);
              return Promise.resolve(answers[requestedIds.length - 1]?.(ids) ?? {});
            },
          };
        },
      },
    });
    return { health, requestedIds };
  }

  const pointsOf = (
    Id: string,
    StatusCode: NonNullable<MetricDataResult['StatusCode']>,
    values: readonly number[],
    message?: string,
  ): MetricDataResult => ({
    Id,
    StatusCode,
    Timestamps: values.map((value) => new Date(lastDay.from + value * 60_000)),
    Values: [...values],
    ...(message !== undefined && { Messages: [{ Code: 'ArithmeticError', Value: message }] }),
  });

  it('retries only the metrics that came back partial or failed', async () => {
    const { health, requestedIds } = healthWithResponses(
      (ids) => ({
        MetricDataResults: ids.map((Id, index) =>
          index === 0
            ? pointsOf(Id, 'PartialData', [1, 2], 'said in between')
            : index === 1
              ? pointsOf(Id, 'InternalError', [])
              : pointsOf(Id, 'Complete', [1, 2, 3]),
        ),
      }),
      (ids) => ({ MetricDataResults: ids.map((Id) => pointsOf(Id, 'Complete', [2, 3])) }),
    );

    const { series, unread, notes } = await health.metrics(cluster, lastDay);

    assert.deepEqual(requestedIds, [requestedIds[0], ['m0', 'm1']]);
    assert.equal(series.length, 28);
    assert.deepEqual(series[0]?.values, [1, 2, 3], 'each point once, in the order of time');
    assert.deepEqual(series[1]?.values, [2, 3]);
    assert.deepEqual([unread, notes], [[], []]);
  });

  it('reports the metrics that CloudWatch did not return, with its own messages', async () => {
    const { health, requestedIds } = healthWithResponses(
      (ids) => ({
        Messages: [{ Code: 'Limit', Value: 'Maximum number of allowed metrics exceeded' }],
        MetricDataResults: ids.map((Id, index) =>
          index < 4
            ? pointsOf(Id, 'Forbidden', [], 'no\u202e access')
            : pointsOf(Id, index === 4 ? 'PartialData' : 'Complete', [1]),
        ),
      }),
      (ids) => ({ MetricDataResults: ids.map((Id) => pointsOf(Id, 'InternalError', [])) }),
    );

    const { series, unread, notes } = await health.metrics(cluster, lastDay);

    assert.deepEqual(requestedIds[1], ['m4'], 'what is forbidden stays so');
    assert.equal(series.length, 24);
    assert.equal(unread.length, 5);
    assert.match(
      notes[0] ?? '',
      /^The credentials in use do not allow cloudwatch:GetMetricData for .+ \(hsm-\w+\), .+ and 1 more\. Ask/,
    );
    assert.match(
      notes[1] ?? '',
      /^CloudWatch returned incomplete data for [^,]+ \(hsm-\w+\), even after a retry/,
    );
    assert.deepEqual(notes.slice(2), [
      'Message from CloudWatch metrics: Maximum number of allowed metrics exceeded',
      'Message from CloudWatch metrics: no\\u202e access',
    ]);
  });

  it('leaves out points that are missing, and metrics that the type of HSM does not publish', async () => {
    const other = await startEndpoint({ clock: served.clock });
    const dimensions = { ClusterId: 'cluster-sampledemo2', HsmId: 'hsm-a' };
    const minuteMs = 60_000;
    const points = [0, 1, 2, 7, 8].map(
      (step) => [sampleNowMs - hourMs + step * minuteMs, step] as const,
    );
    other.surroundings.metrics.push(
      { namespace: 'AWS/CloudHSM', name: 'HsmSessionCount', dimensions, points },
      { namespace: 'AWS/CloudHSM', name: 'SomethingNew', dimensions, points },
      { namespace: 'AWS/Other', name: 'HsmUnhealthy', dimensions, points },
    );

    const { series, periodMs } = await served.source({}, other.url).metrics(cluster, {
      from: sampleNowMs - hourMs,
      to: sampleNowMs,
    });

    assert.equal(periodMs, minuteMs);
    assert.deepEqual(
      series.map(({ metric, values }) => [metric, values]),
      [['HsmSessionCount', [0, 1, 2, 7, 8]]],
    );
    await other.stop();
  });

  it('finds a deleted HSM’s points by its log stream when CloudWatch no longer lists it', async () => {
    const other = await startEndpoint({ clock: served.clock });
    const points = [[sampleNowMs - 20 * 24 * hourMs, 7]] as const;
    const dimensionsOf = (hsm: string) => ({ ClusterId: 'cluster-sampledemo2', HsmId: hsm });
    const base = { namespace: 'AWS/CloudHSM', name: 'HsmSessionCount' };
    other.surroundings.metrics.push(
      { ...base, dimensions: dimensionsOf('hsm-a4tzqk7wnme'), points: [[sampleNowMs - hourMs, 4]] },
      { ...base, dimensions: dimensionsOf('hsm-b6jx3rfdhyu'), points },
    );
    const listing = served.source(
      {
        apis: {
          metrics: async (connection) => {
            const { openMetricsApi } =
              await import('../../../../../src/sources/cloudwatch/health/metricsApi.js');
            const api = await openMetricsApi(connection);
            return {
              ...api,
              ListMetrics: async (request, signal) => {
                const { Metrics = [] } = await api.ListMetrics(request, signal);
                return { Metrics: Metrics.slice(0, 1) };
              },
            };
          },
        },
      },
      other.url,
    );

    const { series } = await listing.metrics(cluster, {
      from: sampleNowMs - 28 * 24 * hourMs,
      to: sampleNowMs,
    });

    assert.deepEqual(series.map(({ hsm }) => hsm).sort(), ['hsm-a4tzqk7wnme', 'hsm-b6jx3rfdhyu']);
    await other.stop();
  });

  it('fetches a full cluster in one call, and splits a request that exceeds the limit @slow', async () => {
    const all = await startEndpoint({ clock: served.clock });
    const points = [[sampleNowMs - hourMs, 7]] as const;
    const names = Array.from({ length: 28 }, (_, index) => `hsm-${index}`);
    for (const HsmId of names) {
      for (const name of metricNames) {
        const dimensions = { ClusterId: 'cluster-sampledemo2', HsmId };
        all.surroundings.metrics.push({ namespace: 'AWS/CloudHSM', name, dimensions, points });
      }
    }
    const range = { from: sampleNowMs - 3 * hourMs, to: sampleNowMs };
    const full = served.source({ hsms: () => Promise.resolve(names) }, all.url);
    assert.equal((await full.metrics(cluster, range)).series.length, 280);
    const calls = (): number =>
      all.requests.filter(({ operation }) => operation === 'GetMetricData').length;
    assert.equal(calls(), 1);

    const gone = Array.from({ length: 40 }, (_, index) => `hsm-gone${index}`);
    const replaced = served.source({ hsms: () => Promise.resolve(gone) }, all.url);
    assert.equal((await replaced.metrics(cluster, range)).series.length, 280);
    assert.equal(calls(), 3, '680 metrics take two calls');
    await all.stop();
  });
});

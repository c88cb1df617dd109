import assert from 'node:assert/strict';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { readHealth } from '../../../../src/sources/clusterHealth/healthReading';
import type { Cluster } from '../../../../src/sources/model/logGroup';
import type { Dialect } from '../../../endpoint/dialect';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { listedItems } from '../../../fixtures/listedItems';
import { type AwsFiles, makeAwsFiles } from './awsFiles';

const newestMs = Date.UTC(2026, 2, 2);
const id = 'cluster-a';
const cluster: Cluster = { logGroup: `/aws/cloudhsm/${id}`, name: id, arn: undefined };

describe('an endpoint that behaves differently from AWS', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;

  beforeEach(async () => {
    files = await makeAwsFiles();
    files.setEnvironment({ AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE', AWS_SECRET_ACCESS_KEY: 'not-shown' });
  });
  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  async function start(dialect: Dialect): Promise<CloudWatchSource> {
    endpoint = await startEndpoint({ dialect });
    for (const hsm of ['hsm-a', 'hsm-b']) {
      endpoint.store.seed(cluster.logGroup, hsm, [{ timestamp: newestMs, message: 'Time: …' }]);
    }
    endpoint.surroundings.clusters.push({
      ClusterId: id,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(newestMs),
      Hsms: [],
    });
    endpoint.surroundings.alarms.push({
      AlarmName: 'unhealthy',
      StateValue: 'ALARM',
      StateTransitionedTimestamp: new Date(newestMs),
      Namespace: 'AWS/CloudHSM',
      MetricName: 'HsmUnhealthy',
      Dimensions: [{ Name: 'ClusterId', Value: id }],
    });
    return new CloudWatchSource({ name: 'local', region: 'us-east-1', endpoint: endpoint.url });
  }

  for (const endToken of ['null', 'empty', 'repeated'] as const) {
    it(`has each list read once and completely if its last token is ${endToken}`, async () => {
      const source = await start({ endToken });
      const health = await source.health();
      assert.equal((await listedItems(source.clusters())).length, 1);
      assert.equal((await listedItems(source.streams(cluster))).length, 2);
      const range = { from: newestMs, to: newestMs + 1 };
      assert.equal((await listedItems(source.search(cluster, { pattern: '', range }))).length, 2);
      assert.equal((await health.alarms(cluster)).length, 1);
      assert.equal((await listedItems(health.allFacts())).length, 1);
    });
  }

  it('has each unsupported call reported once, and the other calls still work', async () => {
    const source = await start({ missing: { DescribeAlarms: 500, ListMetrics: 501 } });
    const { errors, facts } = await readHealth(await source.health(), cluster);
    assert.equal(facts.value?.id, id);
    assert.deepEqual(
      errors.map(({ message }) => message.replace(/127\.0\.0\.1:\d+/, 'HOST')),
      [
        'HOST does not support ListMetrics, which is needed for metrics. To use another endpoint, change the endpoint of connection "local".',
        'HOST does not support DescribeAlarms, which is needed for alarms. To use another endpoint, change the endpoint of connection "local".',
      ],
    );
  });

  it('may send times as strings: dates are parsed, and numeric fields are left unknown', async () => {
    const source = await start({ textTimes: true });
    const streams = await listedItems(source.streams(cluster));
    assert.deepEqual(
      streams.map(({ name, lastEventTime }) => [name, lastEventTime]),
      [
        ['hsm-b', undefined],
        ['hsm-a', undefined],
      ],
    );
    const health = await source.health();
    assert.equal((await health.facts(cluster))?.createdMs, newestMs);
    assert.equal((await health.alarms(cluster))[0]?.changedMs, newestMs);
  });
});

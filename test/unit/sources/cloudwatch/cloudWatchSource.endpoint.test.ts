import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import {
  CloudWatchLogsClient,
  paginateDescribeLogGroups,
  paginateDescribeLogStreams,
} from '@aws-sdk/client-cloudwatch-logs';
import { accountOf } from '../../../../src/sources/model/arn';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import type { AwsConnection } from '../../../../src/sources/model/connection';
import { HumanError } from '../../../../src/sources/humanError';
import {
  type Cluster,
  type LogStream,
  clusterFromLogGroup,
} from '../../../../src/sources/model/logGroup';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { fillWithSample } from '../../../endpoint/sampleData';
import { type Endpoint, type EndpointOptions, startEndpoint } from '../../../endpoint/server';
import { type AwsFiles, makeAwsFiles } from './awsFiles';
import { eagerRates } from '../../../fixtures/eagerRates';
import { listedItems } from '../../../fixtures/listedItems';
import { useShortBackoff } from '../../../fixtures/shortBackoff';

const keys = `[auditor]
aws_access_key_id = AKIAEXAMPLE
aws_secret_access_key = secret
`;

describe('CloudWatch source at an endpoint', () => {
  useShortBackoff();
  let files: AwsFiles;
  let endpoint: Endpoint;

  async function start(options: EndpointOptions = {}): Promise<CloudWatchSource> {
    endpoint = await startEndpoint({ region: 'eu-central-1', ...options });
    return sourceAt(endpoint.url);
  }

  function sourceAt(url: string, parts: Partial<AwsConnection> = {}): CloudWatchSource {
    const connection = { name: 'local', region: 'eu-central-1', profile: 'auditor', endpoint: url };
    return new CloudWatchSource({ ...connection, ...parts }, { rates: eagerRates() });
  }

  async function firstStream(source: CloudWatchSource): Promise<LogStream> {
    const [cluster] = await listedItems(source.clusters());
    const [stream] = await listedItems(source.streams(cluster!));
    return stream!;
  }

  function requestCount(operation: string): number {
    return endpoint.requests.filter((request) => request.operation === operation).length;
  }

  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(keys);
  });

  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  it("returns exactly the sample's events, reading in either direction @slow", async () => {
    const source = await start({ pageLimits: { events: 40 } });
    const sample = new SampleSource();
    await fillWithSample(endpoint, sample);

    const [cluster] = await listedItems(source.clusters());
    assert.equal(cluster!.name, 'cluster-sampledemo2');
    assert.match(
      cluster!.arn!,
      /^arn:aws:logs:eu-central-1:\d{12}:log-group:\/aws\/cloudhsm\/\S+2$/,
    );

    const streams = await listedItems(source.streams(cluster!));
    const known = await listedItems(sample.streams(cluster!));
    assert.deepEqual(
      streams.map(({ name, kind, lastEventTime }) => [name, kind, lastEventTime]),
      known.map(({ name, kind, lastEventTime }) => [name, kind, lastEventTime]),
    );
    for (const stream of streams) {
      assert.ok(stream.arn!.endsWith(`:log-stream:${stream.name}`));
      const samplePages = await Array.fromAsync(sample.read(stream, { direction: 'newer' }));
      const events = samplePages.flatMap((page) => page.events);
      const newer = await Array.fromAsync(source.read(stream, { direction: 'newer' }));
      const older = await Array.fromAsync(source.read(stream, { direction: 'older' }));
      assert.deepEqual(
        newer.flatMap((page) => page.events),
        events,
      );
      assert.deepEqual(
        older.toReversed().flatMap((page) => page.events),
        events,
      );
      assert.equal(older.at(-1)!.next, undefined);
    }
  });

  it('makes many concurrent requests with one signal without a listener leak warning @slow', async () => {
    const source = await start({ pageLimits: { events: 1 }, latencyMs: 5 });
    const events = Array.from({ length: 5 }, (_, timestamp) => ({ timestamp, message: 'Time' }));
    endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', events);
    const { cluster } = await firstStream(source);
    const warnings: Error[] = [];
    const onWarning = (warning: Error): number => warnings.push(warning);
    process.on('warning', onWarning);
    const { signal } = new AbortController();
    const search = { pattern: '', range: { from: 0, to: 10 }, signal };
    const found = await Promise.all(
      Array.from({ length: 15 }, () => listedItems(source.search(cluster, search))),
    );
    process.off('warning', onWarning);
    assert.deepEqual(
      found.map(({ length }) => length),
      found.map(() => events.length),
    );
    assert.deepEqual(
      warnings.filter(({ name }) => name === 'MaxListenersExceededWarning'),
      [],
    );
  });

  it('reads and queries the clusters of linked accounts if the connection includes them', async () => {
    await start();
    const linked = '/aws/cloudhsm/cluster-b';
    endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', [{ timestamp: 1, message: 'Time' }]);
    endpoint.store.seed(linked, 'hsm-b', [{ timestamp: 1, message: 'Time' }]);
    endpoint.store.group(linked).accountId = '444455556666';
    assert.equal((await listedItems(sourceAt(endpoint.url).clusters())).length, 1);

    const source = sourceAt(endpoint.url, { linkedAccounts: true });
    // A document has no ARN before the log groups are listed.
    const cluster = { logGroup: linked, name: 'cluster-b', arn: undefined };
    const pages = await Array.fromAsync(
      source.read({ cluster, name: 'hsm-b' }, { direction: 'older' }),
    );
    assert.equal(pages.flatMap(({ events }) => events).length, 1);
    const range = { from: 0, to: 1000 };
    assert.equal((await listedItems(source.search(cluster, { pattern: '', range }))).length, 1);
    const [stream] = await listedItems(source.streams(cluster));
    assert.match(stream?.arn ?? '', /:444455556666:log-group:.*:hsm-b$/);
    const clusters = await listedItems(source.clusters());
    assert.deepEqual(
      clusters.map(({ arn }) => accountOf(arn ?? '')),
      ['123456789012', '444455556666'],
    );
    const logGroups = clusters.map(({ logGroup }) => logGroup);
    assert.ok(await source.insights.start({ logGroups, text: 'fields @message', range }));
    assert.deepEqual(endpoint.queries.all.at(-1)?.logGroups, logGroups);
  });

  it('distinguishes log groups of the same name in two accounts, even on different list pages', async () => {
    await start();
    const name = '/aws/cloudhsm/cluster-a';
    const accounts = ['111122223333', '444455556666'];
    for (const [at, account] of accounts.entries()) {
      endpoint.store.seed(`${account}:${name}`, 'hsm-a', [{ timestamp: 1, message: account }]);
      endpoint.store.group(`${account}:${name}`).retentionInDays = at + 1;
    }
    for (let n = 0; n < 60; n++) endpoint.store.createGroup(`${accounts[0]}:${name}${n}`);
    const listed = await listedItems(sourceAt(endpoint.url, { linkedAccounts: true }).clusters());
    const rows = listed.filter(({ logGroup, arn }) => logGroup === arn);
    assert.equal(rows.length, 2);
    // A restored tab has only its address, and has listed nothing.
    const source = sourceAt(endpoint.url, { linkedAccounts: true });
    const range = { from: 0, to: 1000 };
    for (const [at, account] of accounts.entries()) {
      const cluster = clusterFromLogGroup(rows[at]!.logGroup);
      const [stream] = await listedItems(source.streams(cluster));
      const [page] = await Array.fromAsync(source.read(stream!, { direction: 'older' }));
      const [found] = await listedItems(source.search(cluster, { pattern: '', range }));
      assert.deepEqual(
        [accountOf(stream?.arn ?? ''), page?.events[0]?.message, found?.message],
        [account, account, account],
      );
      assert.equal((await source.settings(cluster))?.retentionDays, at + 1);
    }
  });

  it('names the Delivery class if its events cannot be read, and offers no query', async () => {
    const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined };
    const source = await start();
    endpoint.store.createGroup(cluster.logGroup, 'DELIVERY');
    await assert.rejects(
      Array.fromAsync(source.search(cluster, { pattern: '', range: { from: 0, to: 2 } })),
      {
        message: /cluster-a has the class Delivery, .* Amazon S3 or Firehose/,
        remedy: undefined,
      },
    );
  });

  describe('with a log group of the Infrequent Access class', () => {
    const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined };
    let source: CloudWatchSource;
    beforeEach(async () => {
      source = await start();
      endpoint.store.createGroup(cluster.logGroup, 'INFREQUENT_ACCESS');
      endpoint.store.seed(cluster.logGroup, 'hsm-a', [{ timestamp: 1, message: 'Time' }]);
    });

    async function assertReadsRefused(): Promise<void> {
      const reads = [
        () => Array.fromAsync(source.read({ cluster, name: 'hsm-a' }, { direction: 'older' })),
        () => Array.fromAsync(source.search(cluster, { pattern: '', range: { from: 0, to: 2 } })),
      ];
      for (const read of reads) {
        await assert.rejects(read, (error) => {
          assert.ok(error instanceof HumanError);
          assert.match(error.message, /cluster-a has the class Infrequent Access, .* Query it/);
          assert.equal(error.remedy, 'query');
          return true;
        });
      }
    }

    it('offers a query, and makes no request if the class is known from a listing @slow', async () => {
      await listedItems(source.clusters());
      endpoint.requests.length = 0;
      await assertReadsRefused();
      assert.deepEqual(endpoint.requests, []);
    });

    it('offers a query even if the log group was never listed', assertReadsRefused);

    it('passes on the service’s error if looking up the class is denied', async () => {
      endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });
      const pages = source.read({ cluster, name: 'hsm-a' }, { direction: 'older' });
      await assert.rejects(Array.fromAsync(pages), /InvalidOperationException/);
    });
  });

  it('lists the same as the SDK’s paginators, despite empty pages', async () => {
    const source = await start();
    const logGroup = '/aws/cloudhsm/cluster-000';
    for (let number = 0; number < 120; number++) {
      const name = String(number).padStart(3, '0');
      endpoint.store.seed(`/aws/cloudhsm/cluster-${name}`, 'hsm-a', []);
      endpoint.store.seed(logGroup, `hsm-${name}`, [{ timestamp: number + 1, message: 'x' }]);
    }
    endpoint.store.seed('/aws/lambda/other', 'x', []);
    endpoint.faults.add({ kind: 'emptyPage' }, { probability: 0.3 });
    const client = new CloudWatchLogsClient({
      endpoint: endpoint.url,
      region: 'eu-central-1',
      credentials: { accessKeyId: 'AKIAEXAMPLE', secretAccessKey: 'secret' },
    });
    const groups = [];
    const ofClusters = { logGroupNamePrefix: '/aws/cloudhsm/' };
    for await (const page of paginateDescribeLogGroups({ client }, ofClusters)) {
      groups.push(...(page.logGroups ?? []));
    }
    const streams = [];
    const newestFirst = {
      logGroupName: logGroup,
      orderBy: 'LastEventTime',
      descending: true,
    } as const;
    for await (const page of paginateDescribeLogStreams({ client }, newestFirst)) {
      streams.push(...(page.logStreams ?? []));
    }
    client.destroy();

    const clusters = await listedItems(source.clusters());
    assert.equal(clusters.length, 120);
    assert.deepEqual(
      clusters.map((cluster) => cluster.logGroup),
      groups.map(({ logGroupName }) => logGroupName),
    );
    const listed = await listedItems(source.streams(clusters[0]!));
    assert.equal(listed.length, 121);
    assert.deepEqual(
      listed.map(({ name, lastEventTime }) => [name, lastEventTime]),
      streams.map(({ logStreamName, lastEventTimestamp }) => [logStreamName, lastEventTimestamp]),
    );
  });

  it('splits lists of more than fifty items into pages', async () => {
    const source = await start();
    for (let number = 0; number < 120; number++) {
      const name = String(number).padStart(3, '0');
      endpoint.store.seed(`/aws/cloudhsm/cluster-${name}`, 'hsm-a', []);
      endpoint.store.seed('/aws/cloudhsm/cluster-000', `hsm-${name}`, []);
    }
    endpoint.store.seed('/aws/lambda/other', 'x', []);
    const clusters = await Array.fromAsync(source.clusters());
    assert.deepEqual(
      clusters.map((page) => page.items.length),
      [50, 50, 20],
    );
    const streams = await Array.fromAsync(source.streams(clusters[0]!.items[0]!));
    assert.deepEqual(
      streams.map((page) => page.items.length),
      [50, 50, 21],
    );
  });

  it('measures how far the service’s clock is ahead of the local one', async () => {
    const source = await start();
    await Array.fromAsync(source.clusters());
    assert.equal(source.clockAhead, 0);
    endpoint.faults.add({ kind: 'clockSkew', milliseconds: 7_200_000 });
    await Array.fromAsync(source.clusters());
    const { clockAhead } = source;
    assert.ok(Math.abs(clockAhead - 7_200_000) < 60_000, `${clockAhead} ms`);
  });

  it('fetches a stream’s newest events with one request', async () => {
    const source = await start({ pageLimits: { events: 10 } });
    await fillWithSample(endpoint, new SampleSource());
    const stream = await firstStream(source);
    for await (const page of source.read(stream, { direction: 'older' })) {
      assert.equal(page.events.at(-1)!.timestamp, stream.lastEventTime);
      break;
    }
    assert.equal(requestCount('GetLogEvents'), 1);
  });

  it('resumes from the token of an earlier page @slow', async () => {
    const source = await start({ pageLimits: { events: 30 } });
    await fillWithSample(endpoint, new SampleSource());
    const stream = await firstStream(source);
    const pages = await Array.fromAsync(source.read(stream, { direction: 'older' }));
    const from = pages[1]!.next!;
    const rest = await Array.fromAsync(source.read(stream, { direction: 'older', from }));
    assert.deepEqual(
      rest.flatMap((page) => page.events),
      pages.slice(2).flatMap((page) => page.events),
    );
  });

  it('continues past empty pages', async () => {
    const source = await start();
    await fillWithSample(endpoint, new SampleSource());
    const stream = await firstStream(source);
    endpoint.faults.add({ kind: 'emptyPage' }, { operation: 'GetLogEvents', next: 3 });
    for await (const page of source.read(stream, { direction: 'older' })) {
      assert.ok(page.events.length > 0);
      break;
    }
    assert.equal(requestCount('GetLogEvents'), 4);
  });

  for (const kind of [
    'throttling',
    'serviceUnavailable',
    'internalFailure',
    'dropBeforeAnswer',
  ] as const) {
    it(`recovers from ${kind} by retrying`, async () => {
      const source = await start();
      await fillWithSample(endpoint, new SampleSource());
      endpoint.faults.add({ kind }, { next: 1 });
      assert.equal((await listedItems(source.clusters())).length, 1);
      assert.equal(requestCount('DescribeLogGroups'), 2);
    });
  }

  for (const [kind, message] of [
    ['serviceUnavailable', /internal error/],
    ['accessDenied', /do not allow logs:DescribeLogGroups on/],
    ['expiredToken', /credentials of profile "auditor" have expired/],
    ['unrecognizedClient', /does not accept the access key/],
    ['dropBeforeAnswer', /did not answer in time/],
    ['dropInBody', /did not answer in time/],
  ] as const) {
    it(`says what to do about lasting ${kind}`, async () => {
      const source = await start();
      endpoint.faults.add({ kind });
      await assert.rejects(Array.fromAsync(source.clusters()), (error) => {
        assert.ok(error instanceof HumanError, String(error));
        assert.match(error.message, message);
        return true;
      });
    });
  }

  it('does not mistake an empty response for an account without logs', async () => {
    await start();
    const portal = createServer((_request, response) => response.end());
    await once(portal.listen(0, '127.0.0.1'), 'listening');
    try {
      const { port } = portal.address() as AddressInfo;
      const source = sourceAt(`http://127.0.0.1:${port}`);
      const cluster: Cluster = { logGroup: '/aws/cloudhsm/a', name: 'a', arn: undefined };
      const stream = { cluster, name: 'hsm-a' };
      const hourRange = { from: 1_750_000_000_000, to: 1_750_003_600_000 };
      for (const pages of [
        source.clusters(),
        source.streams(cluster),
        source.read(stream, { direction: 'older' }),
        source.search(cluster, { pattern: '', range: hourRange }),
      ]) {
        await assert.rejects(
          Array.fromAsync<unknown>(pages),
          /^HumanError: The server answering for 127\.0\.0\.1:\d+ is not CloudWatch Logs \(HTTP status 200\)\. Check the proxy/,
        );
      }
    } finally {
      portal.close();
    }
  });

  it('names the log group or stream that does not exist', async () => {
    const source = await start();
    endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', []);
    const of = (logGroup: string): Cluster => ({ logGroup, name: 'a', arn: undefined });
    await assert.rejects(
      Array.fromAsync(
        source.read({ cluster: of('/aws/cloudhsm/x'), name: 'hsm-a' }, { direction: 'older' }),
      ),
      /^HumanError: Log group \/aws\/cloudhsm\/x does not exist/,
    );
    const gone = { cluster: of('/aws/cloudhsm/cluster-a'), name: 'hsm-x' };
    await assert.rejects(
      Array.fromAsync(source.read(gone, { direction: 'older' })),
      /^HumanError: Log stream hsm-x does not exist in \/aws\/cloudhsm\/cluster-a/,
    );
  });

  it('explains that a page token has expired', async () => {
    const source = await start();
    await fillWithSample(endpoint, new SampleSource());
    const stream = await firstStream(source);
    endpoint.faults.add({ kind: 'expiredPlace' });
    await assert.rejects(Array.fromAsync(source.read(stream, { direction: 'older' })), /24 hours/);
  });

  it('stops at once when aborted, even while waiting for a response', async () => {
    const source = await start();
    // Longer than the test timeout, so waiting for the response would fail.
    endpoint.faults.add({ kind: 'latency', milliseconds: 3_600_000 });
    const stopping = new AbortController();
    setTimeout(() => stopping.abort(), 50);
    await assert.rejects(Array.fromAsync(source.clusters(stopping.signal)), { name: 'AbortError' });
  });

  it('works without being recreated once the missing profile has been added', async () => {
    const source = await start();
    await fillWithSample(endpoint, new SampleSource());
    await files.writeCredentials('');
    await assert.rejects(Array.fromAsync(source.clusters()), /have no profile "auditor"/);
    await files.writeCredentials(keys);
    assert.equal((await listedItems(source.clusters())).length, 1);
  });

  it('suggests aws sso login for an SSO profile that is not signed in', async () => {
    await files.writeConfig(`[profile person]
sso_session = corp
sso_account_id = 111122223333
sso_role_name = Reader

[sso-session corp]
sso_start_url = https://sign-in.test/${Date.now()}
sso_region = eu-central-1
`);
    await start();
    const source = sourceAt(endpoint.url, { profile: 'person' });
    await assert.rejects(
      Array.fromAsync(source.clusters()),
      /Run: aws sso login --profile person$/,
    );
  });

  it('says that nothing answers at an endpoint that has been stopped', async () => {
    const source = await start();
    await endpoint.stop();
    const { host } = new URL(endpoint.url);
    await assert.rejects(
      Array.fromAsync(source.clusters()),
      new RegExp(`Nothing answers at ${host}\\.`),
    );
  });

  it('says that an endpoint does not speak TLS', async () => {
    await start();
    const source = sourceAt(endpoint.url.replace('http:', 'https:'));
    await assert.rejects(Array.fromAsync(source.clusters()), /does not speak TLS/);
  });
});

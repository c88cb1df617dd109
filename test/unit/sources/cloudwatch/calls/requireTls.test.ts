import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import * as path from 'node:path';
import { proxyChoice } from '../../../../../src/sources/cloudwatch/calls/proxyChoice';
import { RequestLog } from '../../../../../src/sources/cloudwatch/calls/requestLog';
import { CloudWatchSource } from '../../../../../src/sources/cloudwatch/cloudWatchSource';
import { formatErrorForLog } from '../../../../../src/sources/errorText';
import { HumanError } from '../../../../../src/sources/humanError';
import { clusterFromLogGroup } from '../../../../../src/sources/model/logGroup';
import {
  type Certificate,
  createCertificate,
  trustCertificate,
} from '../../../../endpoint/certificate';
import { type Proxy, startProxy } from '../../../../endpoint/proxy';
import { type Endpoint, startEndpoint } from '../../../../endpoint/server';
import { loginOf } from '../../../../extension/auditTexts';
import { listedItems } from '../../../../fixtures/listedItems';
import { useShortBackoff } from '../../../../fixtures/shortBackoff';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';
import { runOnDisk } from '../../../cli/fakeIo';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

const logGroup = '/aws/cloudhsm/cluster-abcdefghij2';
const arn = `arn:aws:logs:us-east-1:123456789012:log-group:${logGroup}`;
const cluster = { ...clusterFromLogGroup(logGroup), arn };
const remote = 'https://aws.invalid';
const missingStream = JSON.stringify({
  __type: 'ResourceNotFoundException',
  message: 'The specified log stream does not exist. forged',
});

async function readFirst(items: AsyncIterable<unknown>): Promise<unknown> {
  for await (const item of items) return item;
  return undefined;
}

/** A call for each of the SDK's clients. */
const calls: Readonly<Record<string, (source: CloudWatchSource) => Promise<unknown>>> = {
  'CloudWatch Logs': (source) => listedItems(source.clusters()),
  'Live Tail': (source) =>
    readFirst(source.liveTail(cluster, { signal: AbortSignal.timeout(60_000) })),
  CloudWatch: async (source) => (await source.health()).published(cluster),
  CloudTrail: async (source) => readFirst((await source.health()).trail()),
  CloudHSM: async (source) => (await source.health()).facts(cluster),
  IAM: async (source) => (await source.health()).serviceRole(),
};

describe('a reply to an https: request', () => {
  useShortBackoff();
  let certificate: Certificate;
  let files: AwsFiles;
  let folder: TemporaryFolder;
  let endpoint: Endpoint;
  let proxy: Proxy;
  let logged: string[];
  let onRequest: (operation: string) => void;

  before(async () => (certificate = await createCertificate(['aws.invalid'])));
  beforeEach(async () => {
    logged = [];
    onRequest = () => undefined;
    files = await makeAwsFiles();
    folder = await temporaryFolder('cloudhsm-tls');
    endpoint = await startEndpoint({ onRequest: ({ operation }) => onRequest(operation) });
    endpoint.store.seed(logGroup, 'hsm-aaaaaaaaaaa', [
      { timestamp: Date.now(), message: loginOf('alice') },
    ]);
    proxy = await startProxy(endpoint.url, certificate);
    files.setEnvironment({
      ...(await trustCertificate(certificate, folder.path)),
      AWS_ACCESS_KEY_ID: 'local',
      AWS_SECRET_ACCESS_KEY: 'local',
      HTTPS_PROXY: proxy.url,
    });
  });
  afterEach(() => Promise.all([proxy.stop(), endpoint.stop(), files.remove(), folder.remove()]));

  function createSource(): CloudWatchSource {
    const settings = { https: proxy.url, http: undefined, except: [] };
    return new CloudWatchSource(
      { name: 'a', region: 'us-east-1', endpoint: remote },
      {
        proxy: () => proxyChoice(() => settings),
        requestLog: new RequestLog((line) => logged.push(line)),
      },
    );
  }

  async function failureOf(call: Promise<unknown>): Promise<HumanError> {
    const error = await call.catch((thrown: unknown) => thrown);
    assert.ok(error instanceof HumanError, String(error));
    return error;
  }

  for (const [client, call] of Object.entries(calls)) {
    it(`is accepted by the client of ${client} if it came through a tunnel`, async () => {
      await call(createSource());
      assert.deepEqual([...new Set(proxy.requests)], ['CONNECT aws.invalid:443']);
      assert.notEqual(endpoint.requests.length, 0);
    });

    for (const status of [201, 400]) {
      it(`is refused by the client of ${client} if a proxy sent it with status ${status}`, async () => {
        proxy.refusal = { status, body: missingStream };
        const error = await failureOf(call(createSource()));
        assert.ok(
          error.message.startsWith('A proxy answered in place of aws.invalid'),
          error.message,
        );
        assert.ok(error.message.includes(`(HTTP status ${status})`), error.message);
        assert.doesNotMatch(formatErrorForLog(error), /forged|ResourceNotFound/);
        assert.match(logged.at(-1) ?? '', new RegExp(`status=${status} error=ProxyReply$`));
      });
    }
  }

  for (const [status, attempts, nature, advice] of [
    [302, 1, undefined, /Check the proxy, the sign-in page/],
    [403, 1, undefined, /Check the proxy, the sign-in page/],
    [407, 1, undefined, /asks for a user name and a password/],
    [429, 4, 'passing', /Wait a minute, then try again/],
    [500, 4, undefined, /Check the proxy, the sign-in page/],
    [501, 1, undefined, /Check the proxy, the sign-in page/],
    [502, 4, 'passing', /Try again in a minute/],
    [503, 4, 'passing', /Try again in a minute/],
  ] as const) {
    it(`is sent ${attempts} times if a proxy answers ${status}, whatever its body says`, async () => {
      proxy.refusal = { status, body: '{"__type":"ExpiredTokenException"}' };
      const error = await failureOf((await createSource().health()).facts(cluster));
      assert.deepEqual([proxy.requests.length, error.nature], [attempts, nature]);
      assert.match(error.message, new RegExp(`proxy .*\\(HTTP status ${status}\\)`));
      assert.match(error.message, advice);
    });
  }

  it('does not mark a cached stream as deleted if a proxy says that it does not exist @slow', async () => {
    const cache = path.join(folder.path, 'cache');
    const args = ['audit', logGroup, '--region', 'us-east-1', '--endpoint', remote];
    const audit = () => runOnDisk([...args, '--cache', cache]);
    await audit();
    // AWS lists the stream, and the proxy then answers the request for its events.
    onRequest = (operation) => {
      if (operation !== 'GetLogEvents') return;
      proxy.refusal = { status: 400, body: missingStream };
      proxy.closeTunnels();
    };
    const { code, stderr } = await audit();
    assert.equal(code, 2);
    assert.match(stderr, /A proxy answered in place of aws\.invalid \(HTTP status 400\)/);
    const names = await readdir(cache, { recursive: true });
    assert.ok(names.some((name) => name.endsWith('stream.json')));
    assert.deepEqual(
      names.filter((name) => name.includes('deleted-')),
      [],
    );
  });
});

import assert from 'node:assert/strict';
import dns from 'node:dns';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { systemClock } from '../../../../src/sources/clock';
import { tailEvents } from '../../../../src/sources/tail/tail';
import { createCertificate, trustCertificate } from '../../../endpoint/certificate';
import { type Proxy, startProxy } from '../../../endpoint/proxy';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { type AwsFiles, makeAwsFiles } from './awsFiles';

const logGroup = '/aws/cloudhsm/cluster-a';
const vpcHost = 'vpce.logs.invalid';
const liveHost = 'stream-logs.us-east-1.amazonaws.com';

/** Nothing leaves this machine: the proxy ends every tunnel itself, and no name is looked up. */
describe('a tail that cannot reach the host of Live Tail @slow', () => {
  useShortBackoff();
  const { lookup } = dns;
  let files: AwsFiles;
  let folder: TemporaryFolder;
  let endpoint: Endpoint;
  let proxy: Proxy;
  let ended: AbortController;

  beforeEach(async () => {
    ended = new AbortController();
    const certificate = await createCertificate([vpcHost, 'logs.us-east-1.amazonaws.com']);
    files = await makeAwsFiles();
    folder = await temporaryFolder('cloudhsm-live');
    endpoint = await startEndpoint();
    endpoint.store.seed(logGroup, 'hsm-a', [{ timestamp: Date.now(), message: 'first' }]);
    proxy = await startProxy(endpoint.url, certificate);
    files.setEnvironment({
      ...(await trustCertificate(certificate, folder.path)),
      AWS_ACCESS_KEY_ID: 'local',
      AWS_SECRET_ACCESS_KEY: 'local',
    });
  });
  afterEach(async () => {
    ended.abort(); // after a timeout, the tail would go on, and look up AWS's real host
    dns.lookup = lookup;
    await Promise.all([proxy.stop(), endpoint.stop(), files.remove(), folder.remove()]);
  });

  function failLookups(code: string): void {
    const fail = (hostname: string, _: unknown, done: (error: Error) => void): void =>
      process.nextTick(done, Object.assign(new Error(code), { code, hostname }));
    Object.assign(dns, { lookup: fail });
  }

  /** Returns why the tail polls, once it has delivered an event that was logged after it said so. */
  async function findPollingReason(url: string | undefined, directHost?: string): Promise<string> {
    const source = new CloudWatchSource(
      { name: 'a', region: 'us-east-1', ...(url !== undefined && { endpoint: url }) },
      {
        proxy:
          () =>
          ({ hostname }) =>
            hostname === directHost ? undefined : proxy.url,
      },
    );
    let reason = '';
    const batches = tailEvents({
      source,
      cluster: { logGroup, name: 'cluster-a', arn: undefined },
      sinceMs: () => 0,
      // Skips the pauses between polls, but not the wait for a silent session.
      clock: {
        ...systemClock,
        sleep: (ms, signal) => systemClock.sleep(ms > 2000 ? ms : 1, signal),
      },
      signal: ended.signal,
      onState: (state) => {
        if (state.reason === undefined) return;
        reason = state.reason;
        endpoint.store.seed(logGroup, 'hsm-a', [{ timestamp: Date.now(), message: 'later' }]);
      },
    });
    for await (const batch of batches)
      if (batch.some(({ event }) => event.message === 'later')) break;
    return reason;
  }

  for (const [where, url] of [
    ['at AWS', undefined],
    ['at a VPC endpoint', `https://${vpcHost}`],
  ] as const) {
    it(`names that host if its certificate is not trusted, and polls ${where}`, async () => {
      failLookups('ENOTFOUND');
      const reason = await findPollingReason(url);
      assert.ok(reason.includes(`certificate of Live Tail at ${liveHost} is not trusted`), reason);
    });

    for (const code of ['EAI_AGAIN', 'ENOTFOUND']) {
      it(`names that host if its name fails with ${code}, and polls ${where}`, async () => {
        failLookups(code);
        const reason = await findPollingReason(url, liveHost);
        assert.ok(reason.includes(`${liveHost}, cannot be found from here (${code})`), reason);
      });
    }
  }
});

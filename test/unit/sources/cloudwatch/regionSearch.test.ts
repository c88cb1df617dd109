import assert from 'node:assert/strict';
import { MfaSessions } from '../../../../src/sources/cloudwatch/credentials/mfaSessions';
import { openRegionSearch } from '../../../../src/sources/cloudwatch/regionSearch';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { VirtualClock } from '../../../fixtures/virtualClock';
import { until } from '../../../host/until';
import { type AwsFiles, makeAwsFiles } from './awsFiles';
import { startCredentialServices } from './credentialServices';
import { mfaProfile } from './mfaProfile';

const connection = { name: 'prod', region: 'us-east-1' };
const silence = { kind: 'latency', milliseconds: 3_600_000 } as const;

describe('the search for clusters in other regions', () => {
  const { signal } = new AbortController();
  let files: AwsFiles;
  let endpoint: Endpoint;
  useShortBackoff();
  beforeEach(async () => {
    endpoint = await startEndpoint({ isRegional: true });
    files = await makeAwsFiles();
    files.setEnvironment({ AWS_ENDPOINT_URL: endpoint.url });
    await files.writeCredentials(mfaProfile);
  });
  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  it('signs for each region, and reads all pages with the connection’s prefix', async () => {
    const store = endpoint.storeIn('eu-west-1');
    for (let i = 0; i < 51; i++) store.seed(`/hsm/cluster-${i}`, 'hsm-a', []);
    store.seed('/aws/cloudhsm/cluster-other', 'hsm-a', []);
    const search = await openRegionSearch({ ...connection, logGroupPrefix: '/hsm/' }, {});
    assert.equal((await search('eu-west-1', signal)).clusters.length, 51);
    const empty = await search('eu-west-2', signal);
    assert.deepEqual(empty, { region: 'eu-west-2', outcome: 'checked', clusters: [] });
    assert.deepEqual(
      endpoint.requests.map(({ operation, region }) => `${operation} ${region}`),
      ['eu-west-1', 'eu-west-1', 'eu-west-2'].map((region) => `DescribeLogGroups ${region}`),
    );
  });

  for (const [kind, outcome] of [
    ['unrecognizedClient', 'rejected'],
    ['accessDenied', 'denied'],
    ['dropBeforeAnswer', 'silent'],
    ['internalFailure', 'failed'],
    ['expiredToken', 'failed'],
  ] as const) {
    it(`counts ${kind} as ${outcome}, not as an empty region`, async () => {
      endpoint.faults.add({ kind }, { region: 'ap-east-1' });
      const search = await openRegionSearch(connection, {});
      assert.equal((await search('ap-east-1', signal)).outcome, outcome);
      assert.equal((await search('eu-west-1', signal)).outcome, 'checked');
    });
  }

  it('gives up on a region that never answers', async () => {
    endpoint.faults.add(silence);
    const search = await openRegionSearch(connection, {}, new VirtualClock(0));
    assert.equal((await search('eu-west-1', signal)).outcome, 'silent');
  });

  it('can be cancelled while it waits', async () => {
    endpoint.faults.add(silence);
    const cancel = new AbortController();
    const result = (await openRegionSearch(connection, {}))('eu-west-1', cancel.signal);
    await until('the region is asked', () => endpoint.requests.length > 0);
    cancel.abort();
    assert.equal((await result).outcome, 'cancelled');
  });

  it('makes no request if there are no credentials', async () => {
    await assert.rejects(
      openRegionSearch({ ...connection, profile: 'gone' }, {}),
      /no profile "gone"/,
    );
    assert.deepEqual(endpoint.requests, []);
  });

  it('assumes a role once, and keeps its MFA session after a disabled region', async () => {
    const services = await startCredentialServices();
    try {
      services.key = 'ASIAEXAMPLE';
      files.setEnvironment({ AWS_ENDPOINT_URL_STS: services.url });
      endpoint.faults.add({ kind: 'unrecognizedClient' }, { region: 'ap-east-1' });
      const mfa = new MfaSessions(() => Promise.resolve('123456'));
      for (const region of ['ap-east-1', 'eu-west-1']) {
        const search = await openRegionSearch({ ...connection, profile: 'auditor' }, { mfa });
        await search(region, signal);
      }
      assert.deepEqual(services.requests, ['AssumeRole']);
      assert.equal(endpoint.requests.at(-1)?.accessKeyId, 'ASIAEXAMPLE');
    } finally {
      await services.stop();
    }
  });
});

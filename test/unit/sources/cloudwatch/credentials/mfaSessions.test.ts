import assert from 'node:assert/strict';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { CloudWatchSource } from '../../../../../src/sources/cloudwatch/cloudWatchSource';
import { MfaSessions } from '../../../../../src/sources/cloudwatch/credentials/mfaSessions';
import { HumanError } from '../../../../../src/sources/humanError';
import { ConnectionRetries } from '../../../../../src/vscode/platform/connectionRetries';
import { type Endpoint, startEndpoint } from '../../../../endpoint/server';
import { listedItems } from '../../../../fixtures/listedItems';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';
import { mfaDevice, mfaProfile } from '../mfaProfile';

/** Fakes STS AssumeRole and records the requests. */
async function startSts(
  stsRequests: URLSearchParams[],
  acceptsCode: () => boolean,
): Promise<Server> {
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      stsRequests.push(new URLSearchParams(body));
      response.setHeader('content-type', 'text/xml');
      if (!acceptsCode()) {
        response.statusCode = 403;
        response.end(
          '<ErrorResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><Error><Type>Sender</Type><Code>AccessDenied</Code><Message>MultiFactorAuthentication failed with invalid MFA one time pass code. </Message></Error></ErrorResponse>',
        );
        return;
      }
      response.end(
        `<AssumeRoleResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><AssumeRoleResult><Credentials><AccessKeyId>ASIAEXAMPLE${stsRequests.length}</AccessKeyId><SecretAccessKey>not-shown</SecretAccessKey><SessionToken>session</SessionToken><Expiration>${new Date(Date.now() + 3_600_000).toISOString()}</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>`,
      );
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return server;
}

describe('a profile that asks for MFA', () => {
  let aws: AwsFiles;
  let endpoint: Endpoint;
  let sts: Server;
  let before: string | undefined;
  let acceptsCode = true;
  const stsRequests: URLSearchParams[] = [];
  const prompts: string[] = [];

  beforeEach(async () => {
    aws = await makeAwsFiles();
    await aws.writeCredentials(mfaProfile);
    endpoint = await startEndpoint();
    endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', []);
    sts = await startSts(stsRequests, () => acceptsCode);
    before = process.env.AWS_ENDPOINT_URL_STS;
    process.env.AWS_ENDPOINT_URL_STS = `http://127.0.0.1:${(sts.address() as AddressInfo).port}`;
  });
  afterEach(async () => {
    if (before === undefined) delete process.env.AWS_ENDPOINT_URL_STS;
    else process.env.AWS_ENDPOINT_URL_STS = before;
    acceptsCode = true;
    stsRequests.length = 0;
    prompts.length = 0;
    sts.closeAllConnections();
    await new Promise((resolve) => sts.close(resolve));
    await endpoint.stop();
    await aws.remove();
  });

  const sessions = (code: string | undefined): MfaSessions =>
    new MfaSessions((profile, serial) => {
      prompts.push(`${profile} ${serial}`);
      return Promise.resolve(code);
    });
  const source = (region: string, mfa: MfaSessions): CloudWatchSource =>
    new CloudWatchSource(
      { name: region, region, profile: 'auditor', endpoint: endpoint.url },
      { mfa },
    );

  it('prompts for one code, which serves all calls in all regions', async () => {
    const mfa = sessions('123456');
    const first = source('us-east-1', mfa);
    const clusters = await listedItems(first.clusters());
    assert.equal(clusters.length, 1);
    await listedItems(first.streams(clusters[0]!));
    await listedItems((await first.health()).allFacts());
    await listedItems(source('eu-central-1', mfa).clusters());
    assert.deepEqual(prompts, [`auditor ${mfaDevice}`]);
    assert.deepEqual(
      stsRequests.map((request) => [request.get('TokenCode'), request.get('SerialNumber')]),
      [['123456', mfaDevice]],
    );
  });

  it('keeps its session when credentials are read again, unless the profile was edited', async () => {
    let renewals = 0;
    const connection = {
      name: 'a',
      region: 'us-east-1',
      profile: 'auditor',
      endpoint: endpoint.url,
    };
    const options = { mfa: sessions('123456'), renewals: () => renewals };
    const renewed = new CloudWatchSource(connection, options);
    for (const role of ['Auditor', 'Auditor', 'Reader']) {
      await aws.writeCredentials(mfaProfile.replace('Auditor', role));
      renewals++;
      await listedItems(renewed.clusters());
    }
    assert.deepEqual(
      stsRequests.map((request) => request.get('RoleArn')?.split('/')[1]),
      ['Auditor', 'Reader'],
    );
  });

  it('reports that no code was entered, and prompts again only after the user acts', async () => {
    const mfa = sessions(undefined);
    const clusters = source('us-east-1', mfa);
    for (const count of [1, 1, 2]) {
      if (count === 2) mfa.allowPrompts();
      await assert.rejects(listedItems(clusters.clusters()), (error) => {
        assert.ok(error instanceof HumanError);
        assert.match(
          error.message,
          /^Profile "auditor" asks for an MFA code, and none was entered/,
        );
        assert.equal(error.remedy, 'retry');
        return true;
      });
      assert.equal(prompts.length, count);
    }
    assert.deepEqual(stsRequests, []);
  });

  it('reports a rejected code, and works with the next one', async () => {
    acceptsCode = false;
    const clusters = source('us-east-1', sessions('000000'));
    await assert.rejects(listedItems(clusters.clusters()), /rejected the MFA code/);
    acceptsCode = true;
    assert.equal((await listedItems(clusters.clusters())).length, 1);
    assert.equal(prompts.length, 2);
  });

  it('prompts only once more when the session expires, however many sources share it', async () => {
    const mfa = sessions('123456');
    const first = source('us-east-1', mfa);
    const other = source('eu-central-1', mfa);
    await listedItems(first.clusters());
    await listedItems(other.clusters());
    endpoint.faults.add({ kind: 'expiredToken' }, { next: 1 });
    // The SDK may renew the session at once, or with the next call.
    await listedItems(first.clusters()).catch(() => listedItems(first.clusters()));
    await listedItems(other.clusters());
    await listedItems(source('eu-west-1', mfa).clusters());
    assert.equal(prompts.length, 2);
  });

  it('prompts once for each Try Again, which repeats other requests only after a sign-in @slow', async () => {
    const retries = new ConnectionRetries();
    let code: string | undefined;
    const mfa = new MfaSessions((profile) => {
      prompts.push(profile);
      return Promise.resolve(code);
    });
    const prod = new CloudWatchSource(
      { name: 'prod', region: 'us-east-1', profile: 'auditor', endpoint: endpoint.url },
      { mfa, watchRequest: (name) => retries.watchRequest(name) },
    );
    const health = await prod.health();
    const askTwoServices = () => [listedItems(prod.clusters()), listedItems(health.allFacts())];
    const repeated: Promise<unknown>[] = [];
    retries.onRetry(() => repeated.push(...askTwoServices()));
    const tryAgain = async (typed: string | undefined) => {
      [code, acceptsCode, prompts.length] = [typed, typed === '123456', 0];
      mfa.allowPrompts();
      retries.request('prod');
      await Promise.allSettled(askTwoServices());
      await Promise.all(repeated);
      return { prompts: prompts.length, repeated: repeated.length };
    };
    assert.deepEqual(await tryAgain(undefined), { prompts: 1, repeated: 0 }, 'dismissed');
    assert.deepEqual(await tryAgain('000000'), { prompts: 1, repeated: 0 }, 'rejected');
    assert.deepEqual(await tryAgain('123456'), { prompts: 1, repeated: 2 }, 'accepted');
  });

  it('does not affect a profile without MFA', async () => {
    const plain = { name: 'x', region: 'us-east-1', profile: 'default', endpoint: endpoint.url };
    await listedItems(new CloudWatchSource(plain, { mfa: sessions('123456') }).clusters());
    assert.deepEqual([prompts, stsRequests], [[], []]);
  });
});

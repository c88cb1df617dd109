import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { mock } from 'node:test';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { connectToCloudWatch } from '../../../../../src/cli/connection/connectionOptions';
import { buildClientSettings } from '../../../../../src/sources/cloudwatch/calls/clientSettings';
import { CloudWatchSource } from '../../../../../src/sources/cloudwatch/cloudWatchSource';
import { MfaSessions } from '../../../../../src/sources/cloudwatch/credentials/mfaSessions';
import { HumanError } from '../../../../../src/sources/humanError';
import { auditLogText } from '../../../../bench/fixtures/auditLog';
import { type Endpoint, startEndpoint } from '../../../../endpoint/server';
import { listedItems } from '../../../../fixtures/listedItems';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';
import { runCommand } from '../../../cli/fakeIo';
import { program } from '../../../cli/program';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';
import { type CredentialServices, startCredentialServices } from '../credentialServices';
import { awsCliForms, forgivenForms, keys, refusedForms, role, sso } from './profileForms';

const helper = `
const fs = require('node:fs');
fs.appendFileSync(__dirname + '/runs', 'x');
let key = process.argv.slice(2).join('');
if (key === 'ask') { console.error('Code:'); key = fs.readFileSync(0, 'utf8'); }
const Expiration = new Date(Date.now() + (key === 'BRIEF' ? 1e3 : 36e5));
console.log(JSON.stringify({ Version: 1, AccessKeyId: key.replace(/\\W/g, ''), SecretAccessKey: 'not-shown', Expiration }));
process.exitCode = key === '' ? 1 : 0;
`;

describe('a profile', () => {
  const connection = { name: 'a', region: 'us-east-1', profile: 'p' };
  const groups = ['/aws/cloudhsm/cluster-a', '/aws/cloudhsm/cluster-b'];
  let files: AwsFiles;
  let home: TemporaryFolder;
  let services: CredentialServices;
  let endpoint: Endpoint;
  const atHome = (name: string): string => path.join(home.path, name);
  const runs = async (): Promise<number> => (await readFile(atHome('runs'))).length;

  beforeEach(async () => {
    files = await makeAwsFiles();
    home = await temporaryFolder('cloudhsm-home');
    services = await startCredentialServices();
    services.key = 'ISSUED';
    endpoint = await startEndpoint();
    for (const group of groups)
      endpoint.store.seed(group, 'hsm-a', [
        { timestamp: Date.now() - 1000, message: auditLogText(1, 1) },
      ]);
    files.setEnvironment({
      HOME: home.path,
      USERPROFILE: home.path,
      AWS_CONFIG_FILE: '~/config',
      AWS_SHARED_CREDENTIALS_FILE: '${HOME}/credentials',
      AWS_ENDPOINT_URL: services.url,
      // Neither may stand in for a profile that fails.
      AWS_CONTAINER_CREDENTIALS_FULL_URI: `${services.url}/container`,
      AWS_ACCESS_KEY_ID: 'ENVIRONMENT',
      AWS_SECRET_ACCESS_KEY: 'not-shown',
    });
    await writeFile(atHome('helper.js'), helper);
    await writeFile(atHome('token'), 'token');
    await mkdir(atHome('.aws/sso/cache'), { recursive: true });
    const [expiresAt, registrationExpiresAt] = [new Date(0), new Date(Date.now() + 3_600_000)];
    const client = { clientId: 'a', clientSecret: 'b', refreshToken: 'c', registrationExpiresAt };
    // The SDK renews a session only once in 30 seconds, so each test has its own.
    for (const session of ['corp', 'both', 'No Folder', 'fips', 'Example Bank']) {
      const file = `.aws/sso/cache/${createHash('sha1').update(session).digest('hex')}.json`;
      await writeFile(atHome(file), JSON.stringify({ accessToken: 'old', expiresAt, ...client }));
    }
  });
  afterEach(async () => {
    await Promise.all([endpoint.stop(), services.stop(), files.remove(), home.remove()]);
  });

  async function write(config = '', credentials: string | Buffer = ''): Promise<void> {
    const command = `"${process.execPath}" "${atHome('helper.js')}"`;
    await writeFile(
      atHome('config'),
      config.replaceAll('HELPER', command).replace('TOKEN', atHome('token')),
    );
    await writeFile(atHome('credentials'), credentials);
  }

  async function keyOf(profile = 'p', options = {}): Promise<string | undefined> {
    const source = new CloudWatchSource(
      { ...connection, profile, endpoint: endpoint.url },
      options,
    );
    await listedItems(source.clusters());
    return endpoint.requests.at(-1)?.accessKeyId;
  }

  function run(input: string, ...args: readonly string[]) {
    const connectionArgs = ['--region', 'us-east-1', '--endpoint', endpoint.url];
    const running = promisify(execFile)(process.execPath, [program, ...args, ...connectionArgs]);
    running.child.stdin?.end(input);
    return running;
  }

  for (const form of [...awsCliForms, ...forgivenForms]) {
    it(`with ${form.with} signs with the right key`, async () => {
      await write(form.config, form.credentials);
      const warnings: string[] = [];
      const mfa = new MfaSessions(undefined, { warn: (message) => warnings.push(message) });
      assert.equal(await keyOf(form.profile, { mfa }), form.expected);
      assert.equal(warnings.length, form.warning ? 1 : 0, warnings.join());
      if (form.warning) assert.match(warnings.join(), form.warning);
    });
  }

  for (const form of refusedForms) {
    it(`with ${form.with} is reported, and no other key is used`, async () => {
      await write(form.config, form.credentials);
      await assert.rejects(keyOf(form.profile), (error) => {
        assert.ok(error instanceof HumanError);
        assert.match(error.message, new RegExp(form.expected));
        assert.doesNotMatch(error.message, /not-shown/);
        return true;
      });
      assert.deepEqual([endpoint.requests, services.requests], [[], []]);
    });
  }

  it('signs in without a temporary folder', async () => {
    files.setEnvironment({ TMPDIR: atHome('missing'), TEMP: atHome('missing') });
    await write(sso('No Folder'));
    assert.equal(await keyOf(), 'ISSUED');
  });

  it('prefers custom endpoints to FIPS and dual-stack, also to sign in', async () => {
    files.setEnvironment({ AWS_USE_FIPS_ENDPOINT: 'true', AWS_USE_DUALSTACK_ENDPOINT: 'true' });
    await write(`${sso('fips')}[profile q]\n${role}source_profile = p`);
    assert.equal(await keyOf('q'), 'ISSUED');
  });

  describe('in AWS_PROFILE, with temporary keys in the environment', () => {
    const withMfa = `[profile p]\n${role}mfa_serial = device\nsource_profile = p\n${keys('A')}`;
    const clusters = (...args: readonly string[]) =>
      runCommand(['clusters', '--region', 'us-east-1', '--endpoint', endpoint.url, ...args], {});
    beforeEach(() => files.setEnvironment({ AWS_PROFILE: 'p', AWS_SESSION_TOKEN: 'session' }));

    for (const [need, config] of [
      ['a sign-in', sso('out')],
      ['an MFA code', withMfa],
    ]) {
      it(`falls back to those keys with a single note if it needs ${need}`, async () => {
        await write(config);
        assert.match((await clusters()).stderr, /^.*Using the temporary keys .*\n$/);
        assert.equal(endpoint.requests.at(-1)?.accessKeyId, 'ENVIRONMENT');
      });
    }

    it('is preferred to those keys if it works', async () => {
      await write(`[profile p]\n${keys('OWN')}`);
      assert.match((await clusters()).stderr, /^.*CLI would use the keys .*\n$/);
      assert.equal(endpoint.requests.at(-1)?.accessKeyId, 'OWN');
    });

    it('does not fall back if --profile names it, or if the keys have no session token', async () => {
      await write(sso('out'));
      assert.match((await clusters('--profile', 'p')).stderr, /aws sso login/);
      files.setEnvironment({ AWS_SESSION_TOKEN: '' });
      assert.match((await clusters()).stderr, /aws sso login/);
      assert.deepEqual(endpoint.requests, []);
    });

    it('does not fall back if it needs a sign-in after it has worked', async () => {
      const mfa = new MfaSessions();
      const signIn = async () =>
        (await buildClientSettings({ name: 'a', region: 'us-east-1' }, { mfa })).credentials();
      await write(`[profile p]\n${keys('OWN')}`);
      await signIn();
      await write(sso('out'));
      await assert.rejects(signIn(), /aws sso login/);
    });
  });

  it('takes its session token from the file that has its key', async () => {
    await write(
      '[profile p]\naws_session_token = old',
      `[p]\n${keys('A')}aws_security_token = new`,
    );
    assert.equal((await (await buildClientSettings(connection)).credentials()).sessionToken, 'new');
  });

  it('assumes its role at the STS endpoint of its services section', async () => {
    files.setEnvironment({ AWS_ENDPOINT_URL: '' });
    const servicesSection = `services = a b\n[services 'a b']\nsts =\n  endpoint_url = ${services.url}\n`;
    const defaultProfile = `[default]\nendpoint_url = ${endpoint.url}\n${keys('A')}`;
    await write(
      `${defaultProfile}[profile p]\n${role}source_profile = default\n${servicesSection}`,
    );
    assert.equal(await keyOf(), 'ISSUED');
  });

  it('adds its ca_bundle to the trusted certificates', async () => {
    files.setEnvironment({ NODE_EXTRA_CA_CERTS: '', AWS_CA_BUNDLE: '' });
    await write('[profile p]\nca_bundle = TOKEN');
    const { requestHandler } = await buildClientSettings(connection);
    assert.match(JSON.stringify(requestHandler), /END CERTIFICATE-+","token"\]/);
  });

  it('keeps the public roots beside its ca_bundle if Node.js lists no default', async () => {
    files.setEnvironment({ NODE_EXTRA_CA_CERTS: '', AWS_CA_BUNDLE: '' });
    await write('[profile p]\nca_bundle = TOKEN');
    const listing = mock.method(tls, 'getCACertificates', () => []);
    const { requestHandler } = await buildClientSettings(connection).finally(() =>
      listing.mock.restore(),
    );
    assert.ok(JSON.stringify(requestHandler).includes(JSON.stringify(tls.rootCertificates[0])));
  });

  it('leaves the certificates to the editor if NODE_EXTRA_CA_CERTS is set', async () => {
    files.setEnvironment({ NODE_EXTRA_CA_CERTS: 'extra.pem', AWS_CA_BUNDLE: '' });
    await write('[profile p]\nca_bundle = TOKEN');
    const { requestHandler } = await buildClientSettings(connection);
    assert.doesNotMatch(JSON.stringify(requestHandler), /CERTIFICATE/);
  });

  it('has a longer connection timeout in the editor, which first looks for the proxy', async () => {
    await write('[profile p]');
    const inEditor = await buildClientSettings(connection);
    const inTerminal = await buildClientSettings({ ...connection, byOptions: true });
    assert.ok(
      inEditor.requestHandler.connectionTimeout > inTerminal.requestHandler.connectionTimeout,
    );
  });

  it('runs its process once for all sources, and again on Refresh or expiry @slow', async () => {
    await write('[profile p]\ncredential_process = HELPER OWN');
    const mfa = new MfaSessions();
    await Promise.all([keyOf('p', { mfa }), keyOf('p', { mfa })]);
    await keyOf('p', { mfa });
    assert.equal(await runs(), 1);
    await keyOf('p', { mfa, renewals: () => 1 });
    assert.equal(await runs(), 2);
    await write('[profile p]\ncredential_process = HELPER BRIEF');
    const { credentials } = await buildClientSettings(connection, { mfa });
    assert.notEqual(await credentials(), await credentials());
  });

  it('runs a process that asks for a code only once for two clusters @slow', async () => {
    await write('[profile p]\ncredential_process = HELPER ask');
    await run('123456\n', 'summary', ...groups, '--profile', 'p');
    assert.deepEqual([...new Set(endpoint.requests.map((one) => one.accessKeyId))], ['123456']);
    assert.equal(await runs(), 1);
  });

  it('runs its process on a terminal before any progress is shown', async () => {
    await write('[profile p]\nregion = us-east-1\ncredential_process = HELPER OWN');
    const terminal = { ask: () => Promise.resolve(''), complain: () => undefined };
    await connectToCloudWatch({ operands: [], values: { profile: 'p' } }, terminal);
    assert.equal(await runs(), 1);
  });

  it('does not pass a log on standard input to its process @slow', async () => {
    await write('[profile p]\ncredential_process = HELPER ask');
    await assert.rejects(
      run(auditLogText(1, 1), 'summary', groups[0]!, '-', '--profile', 'p'),
      /returned no credentials/,
    );
  });

  it('comes with a warning if the AWS CLI would prefer a web identity to it @slow', async () => {
    files.setEnvironment({ AWS_ACCESS_KEY_ID: '', AWS_WEB_IDENTITY_TOKEN_FILE: atHome('token') });
    await write(`[default]\n${keys('A')}`);
    assert.match((await run('', 'clusters')).stderr, /CLI would use AWS_WEB_IDENTITY_TOKEN_FILE/);
  });
});

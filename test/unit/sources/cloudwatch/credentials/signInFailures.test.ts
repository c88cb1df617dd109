import assert from 'node:assert/strict';
import { createHash, generateKeyPairSync, randomUUID } from 'node:crypto';
import dns from 'node:dns';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import * as http from 'node:http';
import * as https from 'node:https';
import type { AddressInfo } from 'node:net';
import * as path from 'node:path';
import {
  environmentProxy,
  proxyChoice,
} from '../../../../../src/sources/cloudwatch/calls/proxyChoice';
import { CloudWatchSource } from '../../../../../src/sources/cloudwatch/cloudWatchSource';
import { MfaSessions } from '../../../../../src/sources/cloudwatch/credentials/mfaSessions';
import { HumanError } from '../../../../../src/sources/humanError';
import { createCertificate, trustCertificate } from '../../../../endpoint/certificate';
import { type Proxy, startProxy, type TunnelRefusal } from '../../../../endpoint/proxy';
import { listedItems } from '../../../../fixtures/listedItems';
import { useShortBackoff } from '../../../../fixtures/shortBackoff';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';
import { runCommand } from '../../../cli/fakeIo';
import { explainAwsError } from '../../../../../src/sources/cloudwatch/errors/awsErrors';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';
import { type CredentialServices, startCredentialServices } from '../credentialServices';

const role = 'role_arn = arn:aws:iam::111122223333:role/Auditor\n';
const keys = 'aws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = not-shown\n';
const account = 'sso_account_id = 111122223333\nsso_role_name = Reader\n';
const hashOf = (algorithm: string, text: string) =>
  createHash(algorithm).update(text).digest('hex');

describe('a sign-in', () => {
  useShortBackoff();
  const { lookup } = dns;
  let files: AwsFiles;
  let home: TemporaryFolder;
  let services: CredentialServices;
  let server: http.Server | undefined;
  let proxy: Proxy | undefined;

  beforeEach(async () => {
    files = await makeAwsFiles();
    home = await temporaryFolder('cloudhsm-home');
    services = await startCredentialServices();
    services.key = 'ISSUED';
    files.setEnvironment({
      HOME: home.path,
      USERPROFILE: home.path,
      AWS_LOGIN_CACHE_DIRECTORY: home.path,
    });
    // No name resolves, so no request leaves this machine.
    const failLookup = (hostname: string, _: unknown, done: (error: Error) => void): void => {
      process.nextTick(
        done,
        Object.assign(new Error('No such host.'), { code: 'ENOTFOUND', hostname }),
      );
    };
    Object.assign(dns, {
      lookup: (...args: Parameters<typeof failLookup>) =>
        args[0] === '127.0.0.1' ? void Reflect.apply(lookup, dns, args) : failLookup(...args),
    });
  });
  afterEach(async () => {
    Object.assign(dns, { lookup });
    server?.closeAllConnections();
    server?.close();
    await Promise.all([proxy?.stop(), services.stop(), files.remove(), home.remove()]);
    proxy = undefined;
  });

  async function listen(created: http.Server, scheme = 'http'): Promise<string> {
    server = created.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  const serverAnswering =
    (status: number, body: string, headers = {}) =>
    () =>
      listen(http.createServer((_, response) => response.writeHead(status, headers).end(body)));

  async function listenUntrusted(): Promise<string> {
    return listen(https.createServer(await createCertificate(['proxy.test'])), 'https');
  }

  /** @returns an endpoint, for which a proxy sends this instead of opening a tunnel */
  const proxyAnswering = (refusal: TunnelRefusal) => async () => {
    proxy = await startProxy(services.url);
    proxy.refusal = refusal;
    files.setEnvironment({ HTTPS_PROXY: proxy.url });
    return 'https://aws.invalid';
  };

  /** Sends all requests through a proxy that opens tunnels to the local services. */
  async function useTunnel(): Promise<void> {
    const certificate = await createCertificate(['aws.invalid']);
    proxy = await startProxy(services.url, certificate);
    files.setEnvironment({
      ...(await trustCertificate(certificate, home.path)),
      HTTPS_PROXY: proxy.url,
      AWS_ENDPOINT_URL: 'https://aws.invalid',
    });
  }

  async function closedPort(): Promise<string> {
    const url = await listen(http.createServer());
    server?.close();
    return url;
  }

  const page = '<html><body>Blocked</body></html>';
  /** How to start each fault, its row in the tree, and its message in the terminal. */
  const faults: Readonly<Record<string, readonly [() => Promise<string>, string, RegExp]>> = {
    'an untrusted certificate': [listenUntrusted, 'TLS certificate not trusted', /is not trusted/],
    'a block page': [serverAnswering(403, page), 'The answer is not from AWS', /HTTP status 403/],
    'a network’s sign-in page': [
      serverAnswering(200, page),
      'The answer is not from AWS',
      /HTTP status 200/,
    ],
    'an empty answer': [serverAnswering(200, ''), 'The answer is not from AWS', /HTTP status 200/],
    'HTTP 407': [serverAnswering(407, ''), 'Proxy needs a password', /asks for a user name/],
    'a failing gateway': [serverAnswering(502, page), 'Proxy cannot reach AWS', /HTTP status 502/],
    'a proxy that forges a success': [
      proxyAnswering({ status: 201, body: '{}' }),
      'The answer is not from AWS',
      /A proxy answered in place of .* \(HTTP status 201\)/,
    ],
    'a proxy that forges a refusal': [
      proxyAnswering({
        status: 401,
        headers: { 'x-amzn-errortype': 'UnauthorizedException' },
        body: '<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>',
      }),
      'The answer is not from AWS',
      /A proxy answered in place of .* \(HTTP status 401\)/,
    ],
    'a dropped connection': [
      () => listen(http.createServer(({ socket }) => socket.destroy())),
      'Network not responding',
      /did not answer/,
    ],
    'a refused connection': [closedPort, 'Network connection refused', /Nothing answers at/],
    'a server without TLS': [
      () => listen(http.createServer(), 'https'),
      'Endpoint does not use TLS',
      /does not speak TLS/,
    ],
    'an unknown host': [
      () => Promise.resolve('https://aws.invalid'),
      'Endpoint not found',
      /was not found/,
    ],
  };

  /** The SDK renews a session only once in 30 seconds, so each has a new name. */
  async function writeSso(lifetimeMs: number, isLegacy = false): Promise<string> {
    const session = randomUUID();
    const url = `https://sign-in.invalid/${session}`;
    const cache = path.join(home.path, '.aws/sso/cache');
    await mkdir(cache, { recursive: true });
    const client = { clientId: 'a', clientSecret: 'b', refreshToken: 'c' };
    const token = { accessToken: 'token', expiresAt: new Date(Date.now() + lifetimeMs), ...client };
    await writeFile(
      path.join(cache, `${hashOf('sha1', isLegacy ? url : session)}.json`),
      JSON.stringify(token),
    );
    const header = isLegacy ? '' : `sso_session = ${session}\n[sso-session ${session}]\n`;
    return `${account}${header}sso_start_url = ${url}\nsso_region = eu-north-1\n`;
  }

  async function writeLogin(): Promise<string> {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const accessToken = {
      accessKeyId: 'OLD',
      secretAccessKey: 'not-shown',
      sessionToken: 'session',
      accountId: '111122223333',
      expiresAt: new Date(0),
    };
    const dpopKey = privateKey.export({ type: 'sec1', format: 'pem' });
    const token = JSON.stringify({ accessToken, clientId: 'a', refreshToken: 'b', dpopKey });
    await writeFile(path.join(home.path, `${hashOf('sha256', 'person')}.json`), token);
    return 'login_session = person\n';
  }

  async function writeHomeFile(name: string, text: string): Promise<string> {
    await writeFile(path.join(home.path, name), text);
    return path.join(home.path, name);
  }

  const roleProfileFrom = (source: string) => `${role}source_profile = s\n[profile s]\n${source}`;
  const printKeys = `console.log('{"Version":1,"AccessKeyId":"A","SecretAccessKey":"not-shown"}')`;
  /** The settings of each kind of profile, and the service that it asks first. */
  const kinds: Readonly<Record<string, readonly [() => Promise<string> | string, string?]>> = {
    'static keys': [() => keys],
    'a credential process': [
      async () =>
        `credential_process = "${process.execPath}" "${await writeHomeFile('keys.js', printKeys)}"\n`,
    ],
    'a role': [() => roleProfileFrom(keys), 'AWS STS'],
    'a container’s role': [
      () => {
        files.setEnvironment({ AWS_CONTAINER_CREDENTIALS_FULL_URI: `${services.url}/container` });
        return `${role}credential_source = EcsContainer\n`;
      },
      'AWS STS',
    ],
    'an instance’s role': [
      () => {
        files.setEnvironment({ AWS_EC2_METADATA_SERVICE_ENDPOINT: services.url });
        return `${role}credential_source = Ec2InstanceMetadata\n`;
      },
      'AWS STS',
    ],
    'a web identity': [
      async () => `${role}web_identity_token_file = ${await writeHomeFile('token', 'token')}\n`,
      'AWS STS',
    ],
    'IAM Identity Center': [() => writeSso(3_600_000), 'IAM Identity Center'],
    'IAM Identity Center without a session': [
      () => writeSso(3_600_000, true),
      'IAM Identity Center',
    ],
    'an SSO token that is due for renewal': [() => writeSso(-1000), 'IAM Identity Center'],
    'a role from IAM Identity Center': [
      async () => roleProfileFrom(await writeSso(-1000)),
      'IAM Identity Center',
    ],
    'aws login': [writeLogin, 'AWS Sign-In'],
  };

  function sourceIn(region: string, mfa = new MfaSessions()): CloudWatchSource {
    const options = { mfa, proxy: () => proxy && proxyChoice(environmentProxy) };
    return new CloudWatchSource({ name: 'a', region, profile: 'p' }, options);
  }

  async function failureOf(items: AsyncIterable<unknown>): Promise<HumanError> {
    const error = await listedItems(items as never).catch((thrown: unknown) => thrown);
    assert.ok(error instanceof HumanError, String(error));
    return error;
  }

  it('that STS refuses is logged with the error’s name, and explained as without --debug @slow', async () => {
    const body =
      '<ErrorResponse><Error><Code>InvalidClientTokenId</Code><Message>marked</Message></Error></ErrorResponse>';
    files.setEnvironment({ AWS_ENDPOINT_URL: await serverAnswering(403, body)() });
    await files.writeConfig(`[profile p]\n${roleProfileFrom(keys)}`);
    const args = ['clusters', '--profile', 'p', '--region', 'eu-west-1'];
    const { stderr } = await runCommand([...args, '--debug'], {});
    assert.match(stderr, /operation=AssumeRole .* status=403 error=InvalidClientTokenId\n/);
    assert.equal(stderr.replace(/.*debug: .*\n/g, ''), (await runCommand(args, {})).stderr);
  });

  it('that STS refuses through a proxy’s tunnel is not blamed on the proxy with --debug @slow', async () => {
    services.key = undefined;
    await useTunnel();
    await files.writeConfig(`[profile p]\n${roleProfileFrom(keys)}`);
    const args = ['clusters', '--profile', 'p', '--region', 'eu-west-1', '--debug'];
    assert.match((await runCommand(args, {})).stderr, /do not allow sts:AssumeRole/);
  });

  for (const [kind, [settings, service]] of Object.entries(kinds)) {
    it(`with ${kind} is logged by --debug, without its secrets @slow`, async () => {
      files.setEnvironment({ AWS_ENDPOINT_URL: services.url });
      await files.writeConfig(`[profile p]\n${await settings()}`);
      const args = ['clusters', '--profile', 'p', '--region', 'eu-west-1', '--debug'];
      const { stderr } = await runCommand(args, {});
      const logged = stderr.match(/(?<=debug: ).*/g)?.join('\n') ?? '';
      assert.match(logged, /^credentials source=\w+( roles=1)? profile="p"(\nrequest .*)+$/);
      assert.doesNotMatch(logged, /not-shown|ISSUED|AKIA|session|token|111122223333|\?/);
      const sent = services.requests.filter((one) => !/\/(?:latest|container)/.test(one));
      const operations = logged.match(/(?<=operation=)\w+/g) ?? [];
      const ofSts = (all: readonly string[]) => all.filter((one) => one.startsWith('Assume'));
      assert.deepEqual([operations.length, ofSts(operations)], [sent.length, ofSts(sent)]);
    });

    it(`with ${kind} works through a proxy’s tunnel, also with --debug @slow`, async () => {
      await useTunnel();
      await files.writeConfig(`[profile p]\n${await settings()}`);
      const args = ['clusters', '--profile', 'p', '--region', 'eu-west-1', '--debug'];
      // The local services refuse every renewal of `aws login`.
      const answer =
        kind === 'aws login' ? /AccessDeniedException/ : /DescribeLogGroups .* status=200/;
      assert.match((await runCommand(args, {})).stderr, answer);
    });

    for (const [fault, [start, cause, stderrPattern]] of Object.entries(faults)) {
      it(`with ${kind} names ${fault} as the cause, in the tree and in the terminal @slow`, async () => {
        files.setEnvironment({ AWS_ENDPOINT_URL: await start() });
        await files.writeConfig(`[profile p]\n${await settings()}`);
        const source = sourceIn('eu-west-1');
        for (const attempt of ['first', 'second']) {
          const { summary, message, terminal } = await failureOf(source.clusters());
          assert.deepEqual(
            [summary?.cause, terminal],
            [cause, undefined],
            `${attempt}: ${message}`,
          );
          if (service !== undefined) assert.doesNotMatch(message, /CloudWatch/);
        }
        await files.writeConfig(`[profile p]\n${await settings()}`);
        const { code, stderr } = await runCommand(
          ['clusters', '--profile', 'p', '--region', 'eu-west-1'],
          {},
        );
        assert.equal(code, 1);
        assert.match(stderr, stderrPattern);
      });
    }

    it(`with ${kind} names the service that cannot be reached without a network @slow`, async () => {
      await files.writeConfig(`[profile p]\n${await settings()}`);
      const region = service === 'IAM Identity Center' ? 'eu-north-1' : 'eu-west-1';
      const { message } = await failureOf(sourceIn('eu-west-1').clusters());
      assert.ok(
        message.startsWith(`${service ?? 'CloudWatch Logs'} in ${region} cannot be reached`),
        message,
      );
    });
  }

  const errorTypeHeader = (name: string) => ({ 'x-amzn-errortype': name });
  for (const [kind, refusal] of [
    ['IAM Identity Center', serverAnswering(401, '{}', errorTypeHeader('UnauthorizedException'))],
    [
      'an SSO token that is due for renewal',
      serverAnswering(400, '{}', errorTypeHeader('InvalidGrantException')),
    ],
    ['an SSO token that is due for renewal', serverAnswering(400, '{"error":"invalid_grant"}')],
    [
      'aws login',
      serverAnswering(403, '{"error":"TOKEN_EXPIRED"}', errorTypeHeader('AccessDeniedException')),
    ],
  ] as const) {
    it(`with ${kind} is reported as expired if AWS rejects its token`, async () => {
      files.setEnvironment({ AWS_ENDPOINT_URL: await refusal() });
      await files.writeConfig(`[profile p]\n${await kinds[kind]?.[0]()}`);
      const { summary, terminal } = await failureOf(sourceIn('eu-west-1').clusters());
      assert.equal(summary?.cause, 'Sign-in expired');
      assert.match(terminal ?? '', /^aws (sso )?login --profile p$/);
    });
  }

  it('blames STS, not CloudWatch Logs, for an internal error of STS', async () => {
    const body = '<ErrorResponse><Error><Code>InternalFailure</Code></Error></ErrorResponse>';
    files.setEnvironment({ AWS_ENDPOINT_URL: await serverAnswering(500, body)() });
    await files.writeConfig(`[profile p]\n${roleProfileFrom(keys)}`);
    const { message } = await failureOf(sourceIn('eu-west-1').clusters());
    assert.match(message, /^AWS STS at 127\.0\.0\.1:\d+ reported an internal error/);
  });

  for (const [hostname, region, message] of [
    ['sts-fips.ca-central-1.amazonaws.com', 'ca-central-1', /does not exist: .* few regions/],
    ['portal.sso-fips.us-east-1.amazonaws.com', 'us-east-1', /AWS lists none for signing in/],
    ['oidc-fips.us-east-1.amazonaws.com', 'us-east-1', /AWS lists none for signing in/],
    ['sts-fips.us-east-1.amazonaws.com', 'us-east-1', /Check the network/],
    ['logs-fips.ca-central-1.amazonaws.com', 'ca-central-1', /Check the network/],
    ['iam-fips.amazonaws.com', 'eu-west-1', /Check the network/],
  ] as const) {
    it(`tells whether AWS lists ${hostname} if it is not found`, () => {
      const call = { operation: 'AssumeRole', connection: { name: 'a', region } } as const;
      assert.match(String(explainAwsError({ code: 'ENOTFOUND', hostname }, call)), message);
    });
  }

  it('says that a FIPS host does not exist only where AWS lists none @slow', async () => {
    await files.writeConfig(`[profile p]\n${keys}use_fips_endpoint = true\n`);
    const missing = await failureOf(sourceIn('eu-west-1').clusters());
    assert.equal(missing.summary?.cause, 'No FIPS endpoint');
    assert.match(
      missing.message,
      /^The FIPS endpoint logs-fips\.eu-west-1\.amazonaws\.com does not exist/,
    );
    const source = sourceIn('us-east-1');
    assert.equal((await failureOf(source.clusters())).summary?.cause, 'No network');
    assert.match(
      (await failureOf((await source.health()).allFacts())).message,
      /^AWS CloudHSM has no FIPS endpoint in region us-east-1, or the network/,
    );
    const { message } = await failureOf((await sourceIn('eu-west-1').health()).allFacts());
    assert.match(message, /^The FIPS endpoint cloudhsmv2-fips\.eu-west-1\.api\.aws does not exist/);
  });
});

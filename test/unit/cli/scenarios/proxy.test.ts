import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { type Proxy, startProxy } from '../../../endpoint/proxy';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';
import { skipOnWindows } from '../../../host/skips';
import { program } from '../program';

const group = '/aws/cloudhsm/cluster-a';
const region = ['--region', 'eu-central-1'];
const remoteEndpoint = [...region, '--endpoint', 'http://logs.test'];

describe('the CloudWatch commands behind a proxy', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;
  let proxy: Proxy;

  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(
      '[default]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = not-shown\n',
    );
    endpoint = await startEndpoint({ pageLimits: { events: 2 } });
    proxy = await startProxy(endpoint.url);
    endpoint.store.seed(
      group,
      'hsm-a',
      Array.from({ length: 9 }, (_, index) => ({
        timestamp: index + 1,
        message: `event ${index}`,
      })),
    );
  });
  afterEach(async () => {
    await Promise.all([endpoint.stop(), proxy.stop()]);
    await files.remove();
  });

  const run = (...args: string[]) => runCommand(args, {});

  it('send every request through it @slow', async () => {
    files.setEnvironment({ HTTP_PROXY: proxy.url });
    assert.deepEqual(await run('clusters', ...remoteEndpoint), {
      code: 0,
      stdout: `${group}\n`,
      stderr: '',
    });
    const fetched = await run('fetch', group, ...remoteEndpoint);
    assert.equal(fetched.stdout.split('\n').length, 10);
    assert.equal(proxy.requests.length, endpoint.requests.length);
    assert.deepEqual([...new Set(proxy.requests)], ['POST http://logs.test/']);
  });

  for (const [written, meant] of [
    ['person:secret', 'person:secret'],
    ['person:50%off', 'person:50%off'],
    ['CORP\\joe:a#b/c?d@e', 'CORP\\joe:a#b/c?d@e'],
    ['CORP%5Cjoe:50%25', 'CORP\\joe:50%'],
  ] as const) {
    it(`authenticate with ${written} from its address`, async () => {
      const address = proxy.url.replace('//', `//${written}@`);
      files.setEnvironment({ HTTP_PROXY: address, HTTPS_PROXY: address });
      const expected = `Basic ${Buffer.from(meant).toString('base64')}`;
      await run('clusters', ...region);
      assert.equal(proxy.authorization(), expected);
      assert.equal((await run('clusters', ...remoteEndpoint)).code, 0);
      assert.equal(proxy.authorization(), expected);
    });
  }

  it('ask for a password if its address has none, and otherwise say that it was rejected', async () => {
    proxy.refusal = { status: 407 };
    files.setEnvironment({ HTTPS_PROXY: proxy.url });
    assert.match(
      (await run('clusters', ...region)).stderr,
      /Add them to the address in HTTPS_PROXY/i,
    );
    files.setEnvironment({ https_proxy: proxy.url.replace('//', '//person:not-shown@') });
    const { stderr } = await run('clusters', ...region, '--debug');
    assert.match(stderr, /rejected the user name and password in https_proxy \(HTTP status 407\)/);
    assert.doesNotMatch(stderr, /not-shown|Add them/);
  });

  it('open a tunnel to AWS through it, and report if it refuses the tunnel', async () => {
    files.setEnvironment({ HTTPS_PROXY: proxy.url });
    const { code, stderr } = await run('clusters', ...region);
    assert.equal(code, 1);
    assert.deepEqual(proxy.requests, ['CONNECT logs.eu-central-1.amazonaws.com:443']);
    assert.match(
      stderr,
      /A proxy answered in place of CloudWatch Logs .* \(HTTP status 403\)\. Check the proxy/,
    );
  });

  it('bypass it for localhost and for hosts in NO_PROXY', async () => {
    files.setEnvironment({ HTTP_PROXY: proxy.url, NO_PROXY: 'logs.test' });
    assert.equal((await run('clusters', ...region, '--endpoint', endpoint.url)).code, 0);
    assert.equal((await run('clusters', ...remoteEndpoint)).code, 1);
    assert.deepEqual(proxy.requests, []);
  });

  it('send SSO requests through it too', async () => {
    const home = await temporaryFolder('cloudhsm-home');
    try {
      const startUrl = 'https://sign-in.test/proxied';
      await files.writeConfig(
        `[profile person]\nsso_session = corp\nsso_account_id = 111122223333\nsso_role_name = Reader\n[sso-session corp]\nsso_start_url = ${startUrl}\nsso_region = eu-west-1\n`,
      );
      const cache = path.join(home.path, '.aws', 'sso', 'cache');
      await mkdir(cache, { recursive: true });
      await writeFile(
        path.join(cache, `${createHash('sha1').update('corp').digest('hex')}.json`),
        JSON.stringify({
          startUrl,
          region: 'eu-west-1',
          accessToken: 'token',
          expiresAt: new Date(Date.now() + 3_600_000).toISOString(),
        }),
      );
      files.setEnvironment({ HTTPS_PROXY: proxy.url, HOME: home.path, USERPROFILE: home.path });
      const { stderr } = await run('clusters', ...region, '--profile', 'person');
      assert.deepEqual(
        [...new Set(proxy.requests)],
        ['CONNECT portal.sso.eu-west-1.amazonaws.com:443'],
      );
      assert.notEqual(stderr, '');
    } finally {
      await home.remove();
    }
  });

  it('reject an unsupported proxy URL', async () => {
    files.setEnvironment({ HTTP_PROXY: 'socks5://127.0.0.1:1080' });
    const { code, stderr } = await run('clusters', ...remoteEndpoint);
    assert.equal(code, 1);
    assert.match(stderr, /The proxy address must begin with .* Correct HTTPS_PROXY/);
  });

  it('exit when interrupted, even if it never answers @slow', async function () {
    skipOnWindows(this, 'signals');
    const proxyEvents = new EventEmitter();
    const silent = createServer((socket) => {
      socket.on('error', () => undefined); // the command exits mid-request
      socket.once('data', () => proxyEvents.emit('tunnel'));
    });
    await once(silent.listen(0, '127.0.0.1'), 'listening');
    const { port } = silent.address() as AddressInfo;
    try {
      const tunnelRequested = once(proxyEvents, 'tunnel');
      const child = spawn(process.execPath, [program, 'fetch', group, ...region], {
        env: { ...process.env, HTTPS_PROXY: `http://127.0.0.1:${port}`, NODE_NO_WARNINGS: '1' },
      });
      const stderr = text(child.stderr);
      const closed = once(child, 'close');
      await tunnelRequested;
      child.kill('SIGINT');
      assert.deepEqual(await closed, [1, null]);
      assert.match(await stderr, /^cloudhsm-logs: Interrupted before anything was read\.\n$/);
    } finally {
      silent.close();
    }
  });

  it('report that it refuses the connection', async () => {
    files.setEnvironment({ HTTP_PROXY: 'http://127.0.0.1:1' });
    const { code, stderr } = await run('clusters', ...remoteEndpoint);
    assert.equal(code, 1);
    assert.match(stderr, /127\.0\.0\.1:1 refuses the connection\. Check the proxy/);
  });
});

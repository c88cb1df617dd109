import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { writeFile } from 'node:fs/promises';
import type { ClientRequest } from 'node:http';
import type { Socket } from 'node:net';
import * as path from 'node:path';
import { promisify } from 'node:util';
import {
  environmentProxy,
  proxyChoice,
} from '../../../../../src/sources/cloudwatch/calls/proxyChoice';
import { CloudWatchSource } from '../../../../../src/sources/cloudwatch/cloudWatchSource';
import {
  type Certificate,
  createCertificate,
  trustCertificate,
} from '../../../../endpoint/certificate';
import { type Proxy, startProxy } from '../../../../endpoint/proxy';
import { type Endpoint, startEndpoint } from '../../../../endpoint/server';
import { listedItems } from '../../../../fixtures/listedItems';
import { useShortBackoff } from '../../../../fixtures/shortBackoff';
import { skip } from '../../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';
import { program } from '../../../cli/program';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

const logGroup = '/aws/cloudhsm/cluster-a';
const remote = 'https://aws.invalid';

describe('a connection while a proxy is set', () => {
  useShortBackoff();
  let certificate: Certificate;
  let files: AwsFiles;
  let folder: TemporaryFolder;
  let endpoint: Endpoint;
  let proxy: Proxy;

  async function useProxy(own?: Certificate): Promise<void> {
    proxy = await startProxy(endpoint.url, certificate, own);
    const address = proxy.url.replace('//', '//person:secret@');
    files.setEnvironment({ HTTP_PROXY: address, HTTPS_PROXY: address });
  }

  before(async () => (certificate = await createCertificate(['aws.invalid', '127.0.0.1'])));
  beforeEach(async () => {
    files = await makeAwsFiles();
    folder = await temporaryFolder('cloudhsm-proxy');
    endpoint = await startEndpoint();
    endpoint.store.seed(logGroup, 'hsm-a', [{ timestamp: 1, message: 'event' }]);
    files.setEnvironment({
      ...(await trustCertificate(certificate, folder.path)),
      AWS_ACCESS_KEY_ID: 'local',
      AWS_SECRET_ACCESS_KEY: 'local',
    });
    await useProxy();
  });
  afterEach(() => Promise.all([proxy.stop(), endpoint.stop(), files.remove(), folder.remove()]));

  /** Returns a function that sends one request, always with the same client. */
  function connectTo(url: string): () => Promise<void> {
    const connection = { name: 'a', region: 'us-east-1', endpoint: url };
    const source = new CloudWatchSource(connection, { proxy: () => proxyChoice(environmentProxy) });
    return async () => assert.equal((await listedItems(source.clusters())).length, 1);
  }

  for (const [route, url] of [
    ['through a tunnel', remote],
    ['without TLS', 'http://aws.invalid'],
    ['to a host that bypasses the proxy', undefined],
  ] as const) {
    it(`is reused ${route}, and has an idle timeout`, async () => {
      const sockets = new Set<Socket | null>();
      const note = (message: unknown): void => {
        const { request } = message as { request: ClientRequest };
        // The proxy's own requests to the endpoint are seen here too.
        if (url === undefined || request.host === 'aws.invalid') sockets.add(request.socket);
      };
      subscribe('http.client.response.finish', note);
      try {
        const ask = connectTo(url ?? endpoint.url);
        for (let turn = 0; turn < 3; turn++) await ask();
      } finally {
        unsubscribe('http.client.response.finish', note);
      }
      assert.deepEqual(
        Array.from(sockets, (socket) => Boolean(socket?.timeout)),
        [true],
      );
    });
  }

  it('carries the full URL and the password in every request without TLS', async () => {
    const ask = connectTo('http://aws.invalid');
    await ask();
    await ask();
    assert.deepEqual(proxy.requests, ['POST http://aws.invalid/', 'POST http://aws.invalid/']);
    assert.equal(proxy.authorization(), `Basic ${btoa('person:secret')}`);
  });

  it('is opened again if the proxy has closed the tunnel', async () => {
    const ask = connectTo(remote);
    await ask();
    proxy.closeTunnels();
    await ask();
    assert.equal(proxy.requests.length, 2);
  });

  for (const status of [201, 400]) {
    it(`refuses a forged reply with status ${status} after a real one, and recovers`, async () => {
      const ask = connectTo(remote);
      await ask();
      proxy.refusal = { status, body: '{"logGroups":[]}' };
      proxy.closeTunnels();
      await assert.rejects(ask(), /A proxy answered in place of aws\.invalid/);
      proxy.refusal = undefined;
      await ask();
    });
  }

  it('trusts an https:// proxy only if AWS_CA_BUNDLE has its certificate', async () => {
    await proxy.stop();
    await useProxy(certificate);
    await connectTo(remote)();
    await connectTo('http://aws.invalid')();
    await proxy.stop();
    await useProxy(await createCertificate(['127.0.0.1']));
    await assert.rejects(connectTo(remote)(), /certificate .* is not trusted/);
  });

  for (const [store, variable, settings] of [
    ['NODE_EXTRA_CA_CERTS', 'NODE_EXTRA_CA_CERTS', {}],
    ["the system's store", 'SSL_CERT_FILE', { NODE_USE_SYSTEM_CA: '1' }],
    ["OpenSSL's store", 'SSL_CERT_FILE', { NODE_OPTIONS: '--use-openssl-ca' }],
  ] as const) {
    it(`trusts ${store} and AWS_CA_BUNDLE at once @slow`, async function () {
      if (variable === 'SSL_CERT_FILE' && process.platform !== 'linux')
        skip(this, "only on Linux does a variable name the system's trust store");
      const ofProxy = await createCertificate(['127.0.0.1']);
      await proxy.stop();
      await useProxy(ofProxy);
      const file = path.join(folder.path, 'proxy.pem');
      await writeFile(file, ofProxy.cert);
      const env = { ...process.env, ...settings, [variable]: file };
      const args = [program, 'clusters', '--region', 'us-east-1', '--endpoint', remote];
      const { stdout } = await promisify(execFile)(process.execPath, args, { env });
      assert.match(stdout, /cluster-a/);
    });
  }

  it('does not make a command wait until its tunnel closes @slow', async () => {
    const probe = `
      import { subscribe } from 'node:diagnostics_channel';
      subscribe('http.client.response.finish', ({ request: { socket } }) =>
        process.on('exit', () => console.log('open at exit:', !socket.destroyed)));`;
    const node = ['--import', `data:text/javascript,${encodeURIComponent(probe)}`];
    const args = ['clusters', '--region', 'us-east-1', '--endpoint', remote];
    const { stdout } = await promisify(execFile)(process.execPath, [...node, program, ...args]);
    assert.match(stdout, /cluster-a\nopen at exit: true\n/);
  });
});

import * as assert from 'node:assert/strict';
import { type Certificate, createCertificate, trustCertificate } from '../../endpoint/certificate';
import { type Proxy, startProxy } from '../../endpoint/proxy';
import { type Endpoint, startEndpoint } from '../../endpoint/server';
import { loginOf } from '../../extension/auditTexts';
import { temporaryFolder, type TemporaryFolder } from '../../host/temporaryFolder';
import { until } from '../../host/until';
import { companion } from '../companionRequest';
import { ExplorerPage } from '../explorerPage';
import { openWindow } from '../openWindow';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { changeSettings } from '../userSettings';
import type { VSCodeWindow } from '../vscodeWindow';

const cluster = 'cluster-abcdefghij2';
const stream = 'hsm-a4tzqk7wnme';

// VS Code's own proxy agent carries the requests. The shared window lacks the variable that names the certificate.
describe('a window behind a proxy', () => {
  let folder: TemporaryFolder;
  let certificate: Certificate;
  let endpoint: Endpoint;
  let proxy: Proxy;
  let window: VSCodeWindow;
  let connections = 0;
  const explorer = new ExplorerPage(() => window);

  before(async () => {
    folder = await temporaryFolder('cloudhsm-proxy');
    certificate = await createCertificate(['aws.invalid']);
    window = await openWindow({
      folder: folder.path,
      companions: [companion],
      settings: { 'cloudhsm.showSample': false },
      env: await trustCertificate(certificate, folder.path),
    });
  });
  beforeEach(async () => {
    endpoint = await startEndpoint();
    proxy = await startProxy(endpoint.url, certificate);
  });
  afterEach(async () => {
    await window.closeAll();
    await Promise.all([proxy.stop(), endpoint.stop()]);
    await window.log.reset();
  });
  after(async () => {
    await window.close();
    await folder.remove();
  });

  /** Expands a connection that no other test has used. */
  async function connectThrough(address: string, url = 'https://aws.invalid'): Promise<void> {
    const name = `prod-${++connections}`;
    await changeSettings(window, {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name, region: 'us-east-1', endpoint: url }],
      'http.proxy': address,
    });
    await window.showSideBar('CloudHSM');
    await window.expandTreeRow(name);
  }

  function sendLogin(user: string, sequence: number): void {
    const message = loginOf(user, { sequence });
    endpoint.store.seed(`/aws/cloudhsm/${cluster}`, stream, [{ timestamp: Date.now(), message }]);
  }

  it('lists a cluster, follows its stream live and explains an opcode through a tunnel', async () => {
    sendLogin('alice', 0);
    await connectThrough(proxy.url);
    await window.expandTreeRow(cluster);
    await rowMenu(window, stream, 'Open Stream Decoded');
    await explorer.row('alice').waitFor();
    await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
    await until('a live tail is open', () => endpoint.live.count === 1);
    sendLogin('bob', 1);
    await explorer.row('bob').waitFor();
    await takePicture(window, 'proxy-live');
    await rowMenu(window, stream, 'Open Stream as Raw Text');
    assert.match(await window.hover('CN_LOGIN'), /^User login/);
    await takePicture(window, 'proxy-hover');
    assert.deepEqual([...new Set(proxy.requests)], ['CONNECT aws.invalid:443']);
    await window.log.assertNoErrors();
  });

  it('reads from an http: endpoint through it', async () => {
    sendLogin('alice', 0);
    await connectThrough(proxy.url, 'http://aws.invalid');
    await window.treeRow(cluster);
    assert.ok(proxy.requests.includes('POST http://aws.invalid/'));
  });

  it('shows no cluster that the proxy made up', async () => {
    const logGroups = [{ logGroupName: '/aws/cloudhsm/cluster-forgedforge', creationTime: 1 }];
    proxy.refusal = { status: 201, body: JSON.stringify({ logGroups }) };
    await connectThrough(proxy.url);
    await window.treeRow('The answer is not from AWS');
    await takePicture(window, 'proxy-forged');
    assert.doesNotMatch(JSON.stringify(await window.treeRows()), /forged/);
  });

  for (const login of ['joe:not-shown%off', 'joe:not-shown#1', 'joe:a@not-shown%']) {
    it(`says how to encode ${login}, and logs no password`, async () => {
      await connectThrough(proxy.url.replace('//', `//${login}@`));
      const row = await window.treeRow('Proxy not reachable');
      await takePicture(window, 'proxy-unreachable');
      assert.match((await row.getAttribute('aria-label')) ?? '', /write % as %25/);
      await window.log.expectError(/VS Code cannot connect to the proxy/);
      assert.doesNotMatch(await window.log.readText(), /not-shown/);
    });
  }
});

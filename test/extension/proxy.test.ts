import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { streamUri } from '../../src/vscode/addresses/streamAddress';
import { startEndpoint, type Endpoint } from '../endpoint/server';
import { startProxy, type Proxy } from '../endpoint/proxy';
import { auditText } from './auditTexts';
import { activateExtension, closeEditors, resetSettings, setSetting } from './openDocuments';

const logGroup = '/aws/cloudhsm/cluster-a';

describe('a proxy that is set in VS Code', () => {
  let endpoint: Endpoint;
  let proxy: Proxy;
  let count = 0;

  before(async () => {
    await activateExtension();
    endpoint = await startEndpoint();
    proxy = await startProxy(endpoint.url);
  });
  beforeEach(() => {
    proxy.requests.length = 0;
  });
  afterEach(async () => {
    await closeEditors();
    await resetSettings();
  });
  after(async () => {
    await Promise.all([endpoint.stop(), proxy.stop()]);
  });

  /** Opens a stream that no other test has opened, by a host that only the proxy knows. */
  async function open(parts: Readonly<Record<string, string>>): Promise<string> {
    const stream = `hsm-${++count}`;
    endpoint.store.seed(logGroup, stream, [{ timestamp: 1, message: auditText() }]);
    await setSetting('cloudhsm.connections', [{ name: 'far', region: 'eu-central-1', ...parts }]);
    const uri = streamUri({ connection: 'far', logGroup, stream });
    return (await vscode.workspace.openTextDocument(uri)).getText();
  }

  for (const support of ['override', 'fallback', 'on']) {
    it(`is used for CloudWatch with http.proxySupport set to ${support}`, async () => {
      await setSetting('http.proxy', proxy.url);
      await setSetting('http.proxySupport', support);
      assert.match(await open({ endpoint: 'http://logs.test' }), /^Time/);
      assert.deepEqual([...new Set(proxy.requests)], ['POST http://logs.test/']);
    });
  }

  it('receives a CONNECT request for the HTTPS endpoint of AWS', async () => {
    await setSetting('http.proxy', proxy.url);
    await assert.rejects(open({}));
    assert.equal(proxy.requests[0], 'CONNECT logs.eu-central-1.amazonaws.com:443');
  });

  for (const [name, value] of [
    ['http.proxySupport', 'off'],
    ['http.noProxy', ['logs.test']],
  ] as const) {
    it(`is bypassed if ${name} says so`, async () => {
      await setSetting('http.proxy', proxy.url);
      await setSetting(name, value);
      await assert.rejects(open({ endpoint: 'http://logs.test' }));
      assert.deepEqual(proxy.requests, []);
    });
  }

  it('is bypassed for localhost', async () => {
    await setSetting('http.proxy', proxy.url);
    assert.match(await open({ endpoint: endpoint.url }), /^Time/);
    assert.deepEqual(proxy.requests, []);
  });
});

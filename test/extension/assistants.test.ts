import * as assert from 'node:assert/strict';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import * as vscode from 'vscode';
import { Assistants } from '../../src/vscode/assistants/assistants';
import type { CommandContext } from '../../src/vscode/commands/context';
import {
  shareWithAssistants,
  usesRegisteredServers,
} from '../../src/vscode/commands/shareWithAssistants';
import {
  canRegisterServers,
  registerServers,
  type ServerLaunch,
} from '../../src/vscode/assistants/serverProvider';
import { createCertificate } from '../endpoint/certificate';
import { startProxy } from '../endpoint/proxy';
import { Assistant } from '../fixtures/assistant';
import { hermeticAws } from '../host/hermeticAws';
import { skip } from '../host/skips';
import { stubPrompt, restorePrompts } from './answers';
import { auditText } from './auditTexts';
import { activateExtension, resetSettings, setSetting, writeWorkspaceFile } from './openDocuments';
import { sampleConnection, useSampleEndpoint } from './sampleEndpoint';
import { createMemento } from './tree/treeRows';

describe('logs that are shared with assistants', () => {
  const sample = useSampleEndpoint();
  const state = createMemento();
  const changes = new vscode.EventEmitter<void>();
  let assistants: Assistants;

  before(async () => {
    const { extensionUri } = await activateExtension();
    const levels = { 'old-password': 'critical' };
    const rules = {
      uri: await writeWorkspaceFile('shared-rules.json', JSON.stringify({ levels })),
    };
    const connection = {
      name: sampleConnection,
      region: 'us-east-1',
      endpoint: sample().endpoint.url,
    };
    const host = {
      extensionUri,
      state,
      globalState: createMemento(),
      onSharingChanged: () => changes.fire(),
    };
    const byName = (name: string) => (name === sampleConnection ? connection : undefined);
    assistants = new Assistants(host, { byName }, rules);
  });

  it('are served with their connection and rules, unless the connection is gone', async () => {
    const logGroup = '/aws/cloudhsm/cluster-sampledemo2';
    const launches = await assistants.buildLaunches([
      { label: 'file', paths: [(await writeWorkspaceFile('shared.log', auditText())).fsPath] },
      { label: 'gone', connection: 'gone', logGroup },
      { label: 'cluster', connection: sampleConnection, logGroup },
    ]);
    const overviews = launches.map(async ({ command, args, env }) => {
      const server = { command, args: [...args], env: { ...hermeticAws, ...env } };
      const assistant = await Assistant.connect(new StdioClientTransport(server));
      return assistant.page('overview').finally(() => assistant.client.close());
    });
    const [ofFile, ofCluster, ...others] = await Promise.all(overviews);
    assert.deepEqual([ofFile?.covers?.events, ofCluster?.covers?.events, others], [1, 900, []]);
    assert.match(JSON.stringify(ofCluster?.untrusted.incidents), /"critical"/);
  });

  /** Assistants without a rules file, whose connections all have these settings. */
  async function createAssistants(settings: { endpoint: string } | { linkedAccounts: true }) {
    const { extensionUri } = await activateExtension();
    const host = {
      extensionUri,
      state,
      globalState: createMemento(),
      onSharingChanged: () => changes.fire(),
    };
    const byName = (name: string) => ({ name, region: 'us-east-1', ...settings });
    return new Assistants(host, { byName }, { uri: undefined });
  }

  it('are served with the accounts that are linked to their connection', async () => {
    const linked = await createAssistants({ linkedAccounts: true });
    const [launch] = await linked.buildLaunches([
      { label: 'linked', connection: 'monitoring', logGroup: 'cluster-sampledemo2' },
    ]);
    assert.deepEqual(launch?.args.slice(-2), ['--linked-accounts', 'cluster-sampledemo2']);
  });

  it("are fetched with the system's trust store, unless http.systemCertificates is off", async function () {
    if (process.platform !== 'linux')
      skip(this, "only on Linux does a variable name the system's trust store");
    const certificate = await createCertificate(['aws.invalid']);
    const store = await writeWorkspaceFile('system-store.pem', certificate.cert);
    const proxy = await startProxy(sample().endpoint.url, certificate);
    const machine = { ...hermeticAws, HTTPS_PROXY: proxy.url, SSL_CERT_FILE: store.fsPath };
    const behindProxy = await createAssistants({ endpoint: 'https://aws.invalid' });
    const ask = async () => {
      const [launch] = await behindProxy.buildLaunches([
        { label: 'cluster', connection: 'prod', logGroup: 'cluster-sampledemo2' },
      ]);
      const { command, args, env } = launch!;
      const server = { command, args: [...args], env: { ...machine, ...env } };
      const assistant = await Assistant.connect(new StdioClientTransport(server));
      return assistant.page('overview').finally(() => assistant.client.close());
    };
    try {
      assert.equal((await ask()).covers?.events, 900);
      await setSetting('http.systemCertificates', false);
      await assert.rejects(ask(), /certificate .* is not trusted/);
    } finally {
      await resetSettings();
      await proxy.stop();
    }
  });

  it('are not registered if the editor has no API for MCP servers', () => {
    const name = 'registerMcpServerDefinitionProvider';
    const original: unknown = Reflect.get(vscode.lm, name);
    Reflect.set(vscode.lm, name, undefined);
    try {
      assert.equal(canRegisterServers(), false);
      registerServers(state, changes.event, () => assistants.buildLaunches()).dispose();
    } finally {
      Reflect.set(vscode.lm, name, original);
    }
  });

  it('are copied as an mcp.json entry under the key that the chosen editor expects', async () => {
    const name = 'registerMcpServerDefinitionProvider';
    const original: unknown = Reflect.get(vscode.lm, name);
    Reflect.set(vscode.lm, name, undefined);
    await assistants.agree();
    const log = await writeWorkspaceFile('copied.log', auditText());
    try {
      for (const [editor, key] of [
        ['VS Code', 'servers'],
        ['Cursor', 'mcpServers'],
      ] as const) {
        stubPrompt('showInformationMessage', (_: string, ...buttons: vscode.MessageItem[]) =>
          buttons.find(({ title }) => title.includes(editor)),
        );
        await shareWithAssistants({ assistants } as CommandContext)(log as never);
        const copied = JSON.parse(await vscode.env.clipboard.readText()) as object;
        assert.deepEqual(Object.keys(copied), [key]);
      }
    } finally {
      restorePrompts();
      Reflect.set(vscode.lm, name, original);
    }
  });

  it('are listed as MCP servers in VS Code only while they are shared', async () => {
    let provider!: { provideMcpServerDefinitions(): Promise<readonly ServerLaunch[]> };
    const name = 'registerMcpServerDefinitionProvider';
    const original: unknown = Reflect.get(vscode.lm, name);
    const register = (_: string, given: typeof provider): void => void (provider = given);
    Reflect.set(vscode.lm, name, register);
    registerServers(state, changes.event, () => assistants.buildLaunches());
    Reflect.set(vscode.lm, name, original);
    const servers = async (): Promise<readonly unknown[]> =>
      (await provider.provideMcpServerDefinitions()).map(({ label, args }) => [label, args.at(-1)]);
    assert.deepEqual(await servers(), []);
    await assistants.setShared([{ label: 'sample', connection: 'sample', logGroup: '' }]);
    assert.deepEqual(await servers(), [['CloudHSM sample', '--sample']]);
    await assistants.setShared([]);
    assert.deepEqual(await servers(), []);
  });

  it('need mcp.json in Cursor, Kiro and Windsurf, which ignore registered servers', () => {
    for (const scheme of ['cursor', 'kiro', 'windsurf'])
      assert.equal(usesRegisteredServers(scheme), false, scheme);
    for (const scheme of ['vscode', 'vscode-insiders', vscode.env.uriScheme])
      assert.equal(usesRegisteredServers(scheme), true, scheme);
  });
});

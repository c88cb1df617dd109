import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { parseExplorerUri, parseStreamScope } from '../../../src/vscode/addresses/explorerAddress';
import { parseStreamUri, streamUri } from '../../../src/vscode/addresses/streamAddress';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { listedItems } from '../../fixtures/listedItems';
import { acceptQuestions, stubPrompt, restorePrompts } from '../answers';
import { auditText } from '../auditTexts';
import { activeEditor, until } from '../openDocuments';
import { sampleConnection, useSampleEndpoint } from '../sampleEndpoint';

/** Runs a command as the palette does, accepting the first item of each quick pick. */
async function runFromPalette(
  command: string,
  done: () => boolean | Promise<boolean>,
): Promise<void> {
  const running = vscode.commands.executeCommand(`cloudhsm.${command}`);
  await until(`${command} has what it asked for`, async () => {
    await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
    return done();
  });
  await running;
}

describe('a command of the sidebar in the command palette', () => {
  const sample = useSampleEndpoint();

  it('asks which cluster to act on', async () => {
    await vscode.env.clipboard.writeText('');
    await runFromPalette('copyName', async () => (await vscode.env.clipboard.readText()) !== '');
    assert.match(await vscode.env.clipboard.readText(), /^\/aws\/cloudhsm\/cluster-/);
  });

  it('opens the chosen log stream', async () => {
    const activeStream = () => {
      const uri = vscode.window.activeTextEditor?.document.uri;
      return uri && parseStreamUri(uri);
    };
    await runFromPalette('openStream', () => activeStream() !== undefined);
    assert.equal(activeStream()?.connection, sampleConnection);
    assert.ok(sample().streams.some(({ stream }) => stream.name === activeStream()?.stream));
    assert.match(activeEditor().document.getText(), /^Time: /);
  });

  it('accepts the null that a toolbar button passes instead of a row', async () => {
    const notifications: string[] = [];
    stubPrompt('showErrorMessage', (message: string) => void notifications.push(message));
    await vscode.commands.executeCommand('cloudhsm.refresh', null).then(restorePrompts);
    assert.deepEqual(notifications, []);
  });

  it('reads the credentials again after Refresh', async () => {
    const { requests } = sample().endpoint;
    const listings = () => requests.filter(({ operation }) => operation === 'DescribeLogGroups');
    await vscode.env.clipboard.writeText('');
    await runFromPalette('copyName', async () => (await vscode.env.clipboard.readText()) !== '');
    const { AWS_ACCESS_KEY_ID } = process.env;
    process.env.AWS_ACCESS_KEY_ID = 'renewed';
    try {
      await vscode.commands.executeCommand('cloudhsm.refresh');
      await vscode.env.clipboard.writeText('');
      await runFromPalette('copyName', async () => (await vscode.env.clipboard.readText()) !== '');
    } finally {
      Object.assign(process.env, { AWS_ACCESS_KEY_ID });
    }
    assert.equal(listings().at(-1)?.accessKeyId, 'renewed');
  });

  it('warns and does nothing when a row’s menu passes no row', async () => {
    const notifications: string[] = [];
    stubPrompt('showWarningMessage', (message: string) => void notifications.push(message));
    await vscode.env.clipboard.writeText('');
    await vscode.commands
      .executeCommand('cloudhsm.copyName', undefined, undefined)
      .then(restorePrompts);
    assert.match(notifications.join(), /did not run\. Choose it again\.$/);
    assert.equal(await vscode.env.clipboard.readText(), '');
  });
});

describe('a command in the command palette, with several clusters', () => {
  const sample = useSampleEndpoint();
  const name = 'cluster-second';
  const logGroup = `/aws/cloudhsm/${name}`;
  const arn = `arn:aws:logs:us-east-1:123456789012:log-group:${logGroup}`;
  const { createQuickPick } = vscode.window;
  let clusterPick: vscode.QuickPick<vscode.QuickPickItem> | undefined;

  before(() => {
    for (const stream of ['hsm-a', 'hsm-b', 'hsm-c'])
      sample().endpoint.store.seed(logGroup, stream, [{ timestamp: 1, message: auditText() }]);
  });
  beforeEach(() => {
    clusterPick = undefined;
    Object.assign(vscode.window, { createQuickPick: () => (clusterPick = createQuickPick()) });
  });
  afterEach(() => {
    Object.assign(vscode.window, { createQuickPick });
    restorePrompts();
  });

  const activeTab = () => vscode.window.tabGroups.activeTabGroup.activeTab;

  /** Runs a command, and chooses the second cluster by typing its name. */
  async function runOnSecondCluster(command: string): Promise<void> {
    const running = vscode.commands.executeCommand(`cloudhsm.${command}`);
    await until('the clusters are listed', () => clusterPick?.busy === false);
    assert.notEqual(clusterPick!.items[0]?.label, name);
    clusterPick!.value = name;
    await until('the cluster is found', () => clusterPick!.activeItems[0]?.label === name);
    await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
    await running;
  }

  function chooseRow(label: string): void {
    stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
      items.find((item) => item.label === label),
    );
  }

  /** Runs a command while the second cluster is open, and expects no question about the cluster. */
  async function runOnOpenCluster(command: string): Promise<string> {
    await vscode.env.clipboard.writeText('');
    await vscode.window.showTextDocument(
      streamUri({ connection: sampleConnection, logGroup, stream: 'hsm-a' }),
    );
    let isDone = false;
    const running = vscode.commands.executeCommand(`cloudhsm.${command}`);
    void running.then(() => (isDone = true));
    await until(`${command} ends or asks`, () => isDone || clusterPick !== undefined);
    clusterPick?.hide();
    assert.ok(clusterPick === undefined, 'it asks for a cluster');
    return vscode.env.clipboard.readText();
  }

  it('opens the chosen log stream in the explorer', async () => {
    chooseRow('hsm-b');
    await runOnSecondCluster('openStreamDecoded');
    await until('the explorer is open', () => activeTab()?.input instanceof vscode.TabInputCustom);
    const { uri } = activeTab()!.input as vscode.TabInputCustom;
    assert.deepEqual(
      [parseExplorerUri(uri), parseStreamScope(uri)?.streams],
      [{ kind: 'cluster', connection: sampleConnection, logGroup }, ['hsm-b']],
    );
  });

  it('shows the health of the chosen cluster', async () => {
    await runOnSecondCluster('showHealth');
    await until('a view is open', () => activeTab()?.input instanceof vscode.TabInputWebview);
    assert.equal(activeTab()?.label, `Health of ${name}`);
  });

  for (const [command, row, copied] of [
    ['copyName', name, logGroup],
    ['copyArn', name, arn],
    ['copyArn', 'hsm-b', `${arn}:log-stream:hsm-b`],
  ] as const) {
    it(`offers ${row} of the open cluster to ${command}`, async () => {
      chooseRow(row);
      assert.equal(await runOnOpenCluster(command), copied);
    });
  }

  it('shares the open cluster with assistants only once it is picked', async () => {
    // Without this API, the server's entry is copied, and nothing stays shared for other tests.
    const register = 'registerMcpServerDefinitionProvider';
    const original: unknown = Reflect.get(vscode.lm, register);
    Reflect.set(vscode.lm, register, undefined);
    acceptQuestions();
    stubPrompt('showInformationMessage', (_: string, first: vscode.MessageItem) => first);
    try {
      stubPrompt('showQuickPick', () => undefined);
      assert.equal(await runOnOpenCluster('shareWithAssistants'), '');
      chooseRow('A Cluster…');
      const running = vscode.commands.executeCommand('cloudhsm.shareWithAssistants');
      await until('the open cluster is offered', () => clusterPick?.activeItems[0]?.label === name);
      await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
      await running;
    } finally {
      Reflect.set(vscode.lm, register, original);
    }
    const copied = await vscode.env.clipboard.readText();
    const { servers } = JSON.parse(copied) as { servers: Record<string, { args: string[] }> };
    assert.deepEqual(
      Object.values(servers).map(({ args }) => args.at(-1)),
      [arn],
    );
  });
});

describe('the health of a cluster in a tab', () => {
  useSampleEndpoint();

  it('is brought to the front instead of being opened twice', async () => {
    const [cluster] = await listedItems(new SampleSource().clusters());
    // Pass a sidebar row: the picker's first item changes while it loads.
    const row = {
      kind: 'cluster',
      connection: { kind: 'connection', name: sampleConnection },
      cluster,
    };
    const views = () =>
      vscode.window.tabGroups.all
        .flatMap(({ tabs }) => tabs)
        .filter(({ input }) => input instanceof vscode.TabInputWebview);
    const isShown = () => views().some(({ isActive }) => isActive);
    await vscode.commands.executeCommand('cloudhsm.showHealth', row);
    await until('the view is shown', isShown);
    await vscode.commands.executeCommand('workbench.action.files.newUntitledFile');
    await until('another tab is in front', () => !isShown());
    await vscode.commands.executeCommand('cloudhsm.showHealth', row);
    await until('the view is in front again', isShown);
    assert.equal(views().length, 1);
  });
});

describe('a decoded stream in a tab', () => {
  useSampleEndpoint();

  const tabs = () => vscode.window.tabGroups.all.flatMap((group) => group.tabs);

  async function decode(logGroup: string, name: string): Promise<void> {
    const connection = { kind: 'connection', name: sampleConnection };
    const parent = { kind: 'cluster', connection, cluster: { logGroup } };
    const row = { kind: 'stream', parent, stream: { name } };
    await vscode.commands.executeCommand('cloudhsm.openStreamDecoded', row);
  }

  it('leaves another stream’s tab open, and comes to the front if it is already open', async () => {
    const [first, second] = ['hsm-a4tzqk7wnme', 'hsm-c2pmvg5lsoa'];
    for (const name of [first, second, first])
      await decode('/aws/cloudhsm/cluster-sampledemo2', name);
    await until('the first is in front', () => tabs()[0]?.isActive === true);
    assert.deepEqual(
      tabs().map(({ label }) => label),
      [first, second],
    );
  });

  it('keeps its own tab and log group, even if stream names have special characters', async () => {
    const logGroup = '/copies/aws/cloudhsm/cluster-a';
    for (const name of ['a/b 100%', 'a_b 100%', '..']) await decode(logGroup, name);
    await until('each has a tab', () => tabs().length === 3);
    for (const { input } of tabs()) {
      const address = parseExplorerUri((input as vscode.TabInputCustom).uri);
      assert.deepEqual(address, { kind: 'cluster', connection: sampleConnection, logGroup });
    }
  });
});

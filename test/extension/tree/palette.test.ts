import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { parseExplorerUri } from '../../../src/vscode/addresses/explorerAddress';
import { parseStreamUri } from '../../../src/vscode/addresses/streamAddress';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { listedItems } from '../../fixtures/listedItems';
import { stubPrompt, restorePrompts } from '../answers';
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

  it('opens the chosen log stream in the explorer', async () => {
    const tab = () => vscode.window.tabGroups.activeTabGroup.activeTab?.input;
    await runFromPalette('openStreamDecoded', () => tab() instanceof vscode.TabInputCustom);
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

  it('shows the health of the chosen cluster', async () => {
    const page = () => vscode.window.tabGroups.activeTabGroup.activeTab?.input;
    await runFromPalette('showHealth', () => page() instanceof vscode.TabInputWebview);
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

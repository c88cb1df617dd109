import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import { Connections } from '../../../src/sources/connections/connections';
import { HumanError } from '../../../src/sources/humanError';
import type { Cluster } from '../../../src/sources/model/logGroup';
import {
  addConnection,
  changeRegion,
  removeConnection,
} from '../../../src/vscode/commands/connections';
import type { CommandContext } from '../../../src/vscode/commands/context';
import { retry } from '../../../src/vscode/commands/tree';
import { type Endpoint, startEndpoint } from '../../endpoint/server';
import { listedItems } from '../../fixtures/listedItems';
import { stubPrompt, restorePrompts } from '../answers';
import { FakePick } from '../fakePick';
import { FakeSource } from '../fakeSource';
import { activateExtension } from '../openDocuments';
import { treeOf } from './treeRows';

describe('a connection that is added or moved to another region', () => {
  const { createQuickPick } = vscode.window;
  let stored: unknown[];
  let notifications: string[][];
  let endpoint: Endpoint;
  let context: CommandContext;
  let sidebar: ReturnType<typeof treeOf>;
  before(activateExtension);
  beforeEach(async () => {
    [stored, notifications] = [[], []];
    endpoint = await startEndpoint();
    endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', [{ timestamp: 1, message: 'Time: ' }]);
    stubPrompt('showInputBox', ({ value }: vscode.InputBoxOptions) => value);
    for (const kind of ['showInformationMessage', 'showErrorMessage'] as const) {
      stubPrompt(kind, (...args: string[]) => void notifications.push(args));
    }
    const write = (list: readonly unknown[]): Promise<void> => {
      stored.splice(0, Infinity, ...list);
      sidebar.tree.connectionsChanged();
      return Promise.resolve();
    };
    const connections = new Connections(
      { value: stored, write, onDidChange: () => ({ dispose: () => undefined }) },
      { sample: () => assert.fail(), aws: ({ name, region }) => sourceIn(name, region) },
    );
    const sourceOf = (name: string) => connections.source(name);
    const sources = {
      get default() {
        return sourceOf('default');
      },
    };
    sidebar = treeOf(sources, { settings: stored });
    context = {
      connections,
      sourceOf,
      profiles: () => Promise.resolve([]),
      tree: sidebar.tree,
      renewCredentials: () => undefined,
      retries: { request: () => undefined },
      log: { warn: () => undefined },
    } as unknown as CommandContext;
  });
  afterEach(async () => {
    restorePrompts();
    Object.assign(vscode.window, { createQuickPick });
    await endpoint.stop();
  });

  function sourceIn(name: string, region: string) {
    if (region === 'eu-west-1')
      return new CloudWatchSource(
        { name, region, endpoint: endpoint.url },
        { watchRequest: (...request) => sidebar.tree.watchRequest(...request) },
      );
    const source = new FakeSource(region === 'eu-west-2' ? [[], ['cluster-new']] : [[]]);
    const failure = new HumanError('Signed out.', 'signIn', { terminal: 'aws login' });
    return region === 'eu-north-1' ? Object.assign(source, { failure }) : source;
  }

  /** Chooses these rows in the next quick picks. */
  function choose(...labels: string[]): void {
    const create = (): FakePick => {
      const pick = new FakePick();
      pick.activeItems = [{ label: labels.shift() ?? '' }];
      pick.show = () => pick.accept();
      return pick;
    };
    Object.assign(vscode.window, { createQuickPick: create });
  }

  async function add(region: string): Promise<void> {
    choose('Default credentials', region);
    await addConnection(context)();
  }

  async function moveTo(region: string): Promise<void> {
    choose(region);
    await changeRegion(context)('default' as never);
  }

  const rows = async () =>
    (await sidebar.rows(await sidebar.row('default'))).map(({ label }) => label);

  it('is tested, and offers another region if it has no clusters', async () => {
    await add('us-west-2');
    assert.deepEqual(await rows(), [
      'No clusters in this region',
      'Look in all regions…',
      'Change the region…',
    ]);
    await moveTo('eu-west-1');
    assert.deepEqual(stored, [{ name: 'default', region: 'eu-west-1' }]);
    assert.deepEqual(notifications, [['The connection "default" works.']]);
  });

  it('is offered a name with its region if its profile’s name is in use', async () => {
    await add('us-west-2');
    await add('eu-west-1');
    assert.deepEqual(stored.at(-1), { name: 'default@eu-west-1', region: 'eu-west-1' });
  });

  it('is offered the current profile first, which is “default” unless AWS_PROFILE names another', async () => {
    const profiles = ['audit', 'default', 'prod'].map((name) => ({
      name,
      region: undefined,
      signIn: undefined,
    }));
    const listOffered = async (): Promise<readonly string[]> => {
      const pick = new FakePick();
      pick.show = () => pick.hide();
      Object.assign(vscode.window, { createQuickPick: () => pick });
      await addConnection({ ...context, profiles: () => Promise.resolve(profiles) })();
      return pick.items.map(({ label }) => label);
    };
    assert.deepEqual(await listOffered(), ['default', 'audit', 'prod', 'Default credentials']);
    process.env.AWS_PROFILE = 'prod';
    try {
      assert.deepEqual(await listOffered(), ['prod', 'audit', 'default', 'Default credentials']);
    } finally {
      delete process.env.AWS_PROFILE;
    }
  });

  it('is removed by Remove Connection even if the sample has the focus', async () => {
    await add('us-west-2');
    stubPrompt('showWarningMessage', () => 'Remove');
    await removeConnection(context)({ kind: 'connection', name: 'sample' } as never);
    assert.deepEqual(stored, []);
  });

  for (const operation of ['DescribeLogStreams', 'GetLogEvents']) {
    it(`is not announced as working if it may not call ${operation}`, async () => {
      endpoint.faults.add({ kind: 'accessDenied' }, { operation });
      await add('eu-west-1');
      assert.deepEqual(notifications, []);
      assert.deepEqual(await rows(), ['No permission', `Allow logs:${operation}`, 'cluster-a']);
      const { node } = await sidebar.row('default');
      await retry(context)(node as never);
      assert.equal((await rows())[0], 'No permission');
      endpoint.faults.clear();
      await retry(context)(node as never);
      assert.deepEqual(await rows(), ['cluster-a']);
    });
  }

  async function listClusters(): Promise<readonly Cluster[]> {
    return listedItems(context.sourceOf('default').clusters());
  }

  it('drops the error row of its failed test when any request succeeds', async () => {
    endpoint.faults.add({ kind: 'expiredToken' }, { operation: 'GetLogEvents' });
    await add('eu-west-1');
    assert.equal((await rows())[0], 'AWS credentials expired');
    const changes = sidebar.changed.length;
    await listClusters();
    assert.deepEqual(await rows(), ['cluster-a']);
    assert.ok(sidebar.changed.length > changes);
  });

  it('keeps the row of a missing permission until a request that needs it succeeds', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogStreams' });
    await add('eu-west-1');
    const [cluster] = await listClusters();
    assert.equal((await rows())[0], 'No permission');
    endpoint.faults.clear();
    await listedItems(context.sourceOf('default').streams(cluster!));
    assert.deepEqual(await rows(), ['cluster-a']);
  });

  it('says that reading was not tested if there is no stream', async () => {
    await add('eu-west-2');
    assert.match(
      notifications[0]?.[0] ?? '',
      /Reading was not tested: cluster-new has no log stream yet/,
    );
  });

  it('is expanded to show an error, without a notification', async () => {
    endpoint.faults.add({ kind: 'accessDenied' });
    await add('eu-west-1');
    assert.equal(notifications.length, 0);
    await sidebar.tree.trackExpansion((await sidebar.row('default')).node, false);
    await moveTo('eu-north-1');
    const { item } = await sidebar.row('default');
    assert.equal(item.collapsibleState, vscode.TreeItemCollapsibleState.Expanded);
    assert.deepEqual([notifications, await rows()], [[], ['Signed out.', 'Sign in…']]);
    assert.deepEqual(stored, [{ name: 'default', region: 'eu-north-1' }]);
  });
});

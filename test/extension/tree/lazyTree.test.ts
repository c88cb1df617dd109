import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { LazyTree } from '../../../src/vscode/tree/lazyTree';
import { FakeSource } from '../fakeSource';
import { treeOf } from './treeRows';

describe('a row that VS Code redraws while it is being expanded', () => {
  async function collapsedCluster() {
    const source = new FakeSource([['cluster-a']], [[{ name: 'hsm-a' }]]);
    const { tree, row } = treeOf({ prod: source });
    const { node } = await row('cluster-a', await row('prod'));
    return { node, provider: new LazyTree(() => Promise.resolve(tree)) };
  }

  it('gets its children from the next request, so that they are registered once', async () => {
    const { node, provider } = await collapsedCluster();
    const overtaken = provider.getChildren(node);
    await provider.getTreeItem(node);
    assert.deepEqual(await overtaken, []);
    assert.notDeepEqual(await provider.getChildren(node), []);
  });

  it('is redrawn only after the window has received the earlier children', async () => {
    const { node, provider } = await collapsedCluster();
    await provider.getChildren(node);
    let isReceived = false;
    void vscode.commands.executeCommand('noop').then(() => (isReceived = true));
    await provider.getTreeItem(node);
    assert.ok(isReceived);
  });
});

import * as assert from 'node:assert/strict';
import { labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { labCluster, TabLab } from '../tabs/tabLab';
import { editorAction } from '../treeActions';

describe('an explorer, by keyboard', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;
  const focusedTable = () => explorer.page.locator('.grid:focus');

  async function open(label: string, count: number): Promise<void> {
    await lab.showStreams();
    await explorer.open(label);
    await explorer.waitForCoverage(new RegExp(`^${count} events`));
  }

  it('takes the arrow keys when it opens, and after Try Again and Reload Events', async () => {
    await open(labHsm(1), 6);
    await focusedTable().waitFor();
    await window().page.keyboard.press('ArrowDown');
    await explorer.page.locator('.details', { hasText: 'CN_LOGOUT' }).waitFor();

    const recover = lab.endpoint.faults.add({ kind: 'expiredToken' });
    await editorAction(window(), 'Reload Events');
    await explorer.waitForCoverage('expired');
    await explorer.page.getByRole('button', { name: 'Try Again' }).click();
    await focusedTable().waitFor();
    recover();

    await lab.connect(lab.otherAccount);
    await explorer.page.getByRole('button', { name: 'Reload Events' }).click();
    await explorer.waitForCoverage(/^2 events/);
    await focusedTable().waitFor();
  });

  it('leaves the focus in the tree if its events arrive meanwhile', async () => {
    await lab.showStreams();
    await window().treeRow(labHsm(1));
    const endDelay = lab.endpoint.faults.hold();
    await explorer.open(labCluster);
    await explorer.search.waitFor();
    await window().runCommand('CloudHSM: Focus on Clusters View');
    const focusedTree = window().page.locator('.part.sidebar .monaco-list:focus');
    await focusedTree.waitFor();
    endDelay();
    await explorer.waitForReplay();
    assert.equal(await focusedTree.count(), 1);
  });

  it('offers Back after Shift+F12, which restores the search', async () => {
    const waitForSearch = (text: string) =>
      until(`the search is ${text}`, async () => (await explorer.search.inputValue()) === text);
    await open(labCluster, 16);
    await explorer.find('logout');
    await window().page.keyboard.press('Shift+F12');
    await waitForSearch('user:app');
    await explorer.page.getByRole('button', { name: 'Back' }).click();
    await waitForSearch('logout');
  });
});

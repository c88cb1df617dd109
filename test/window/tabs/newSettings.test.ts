import * as assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { labHsm } from '../../fixtures/labStreams';
import { editorAction, rowAction } from '../treeActions';
import { labCluster, TabLab } from './tabLab';

describe('Reload Events after an edit of the connection, while the new events are slow', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;
  const progress = () =>
    window().page.locator('.notification-toast', { hasText: 'with the new settings' });

  /** @returns lets the new events arrive */
  async function beginReload(): Promise<() => void> {
    await lab.showStreams();
    await explorer.open(labCluster);
    await explorer.waitForCoverage(/^16 events/);
    await lab.connect(lab.otherAccount);
    await explorer.waitForCoverage('has changed');
    const endDelay = lab.otherAccount.faults.hold();
    await editorAction(window(), 'Reload Events');
    await progress().waitFor();
    return endDelay;
  }

  it('keeps the rows if it is cancelled, and shares one Live session once the edit is undone', async () => {
    await beginReload();
    await progress().getByRole('button', { name: 'Cancel' }).click();
    await explorer.waitForCoverage(/^16 events.*has changed/);
    await lab.connect(lab.endpoint);
    await explorer.waitForCoverage(/^16 events(?!.*has changed)/);
    await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
    await lab.showStreams();
    await explorer.open(labHsm(1));
    await explorer.waitForCoverage(/^6 events.*charges/);
  });

  it('ends with the tab', async () => {
    await beginReload();
    await window().closeAll();
    await progress().waitFor({ state: 'detached' });
    assert.deepEqual(await window().tabs(), []);
  });

  it('keeps a request that comes while it waits for the user’s return', async () => {
    const endDelay = await beginReload();
    await lab.hide();
    endDelay();
    await progress().waitFor({ state: 'detached' });
    await window().showSideBar('CloudHSM');
    await rowAction(window(), labCluster, 'Show Live Events');
    await explorer.waitForCoverage(/^4 events.*charges/);
  });

  it('does not take the user from another editor, and shows the events on their return', async () => {
    const endDelay = await beginReload();
    await lab.hide();
    endDelay();
    await progress().waitFor({ state: 'detached' });
    await setTimeout(1000); // a replacement would have taken the focus by now
    await window().waitForEditor('notes.txt');
    await lab.clickTab(labCluster);
    await explorer.waitForCoverage(/^4 events(?!.*has changed)/);
  });
});

describe('Health, if its connection is edited while a part is still being read', () => {
  const lab = new TabLab();
  const note = (text: string) => lab.explorer.page.getByText(text).first();

  it('reads that part once the edit is undone', async () => {
    const release = lab.endpoint.faults.hold({ operation: 'LookupEvents' });
    await lab.showStreams();
    await rowAction(lab.window(), 'Health', 'Show Health');
    await note('CloudTrail is still being read').waitFor();
    await lab.connect(lab.otherAccount);
    await note('The connection has changed').waitFor();
    release();
    await lab.connect(lab.endpoint);
    await note('The connection has changed').waitFor({ state: 'detached' });
    await lab.explorer.page.locator('.status', { hasText: 'Read on' }).waitFor();
    await note('CloudTrail is still being read').waitFor({ state: 'detached' });
  });
});

import * as assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { labHsm } from '../../fixtures/labStreams';
import { takePicture } from '../pictures';
import { editorAction, rowMenu } from '../treeActions';
import { labCluster, labFile, type TabLab } from './tabLab';
import { describeTabKind, type TabTests } from './tabTable';

interface ExploredLog {
  readonly title: string;
  /** How many events it has at first. */
  readonly events: number;
  readonly open: () => Promise<void>;
  readonly addTwoEvents: () => unknown;
}

/** Gives an explorer a state, and checks that it still has it. */
function createSteps({ explorer, window }: TabLab, log: ExploredLog) {
  const waitForCount = (events: number, notes = '') =>
    explorer.waitForCoverage(new RegExp(`^${events / 2} of ${events} events${notes}`));
  const waitForState = async (events = log.events): Promise<void> => {
    await waitForCount(events);
    assert.equal(await explorer.search.inputValue(), 'logout');
    await explorer.page
      .locator('.details', { hasText: 'CN_LOGOUT' })
      .waitFor({ state: 'attached' });
    await explorer.page.getByRole('tab', { name: /^Users/, selected: true }).waitFor();
  };
  const openWithState = async (): Promise<void> => {
    await log.open();
    await explorer.waitForCoverage(new RegExp(`^${log.events} events`));
    await explorer.find('logout');
    await explorer.row('Logged out').locator('.time').click();
    await explorer.page.getByRole('tab', { name: /^Users/ }).click();
    await waitForState();
  };
  return {
    waitForCount,
    waitForState,
    openWithState,
    countTabs: () => window().page.locator('.tabs-container .tab').count(),
    notice: () => explorer.page.getByText('This tab is not being updated'),
    reloadEvents: () => editorAction(window(), 'Reload Events'),
  };
}

/** The tests that are the same for every explorer. */
function createCommonTests(lab: TabLab, log: ExploredLog) {
  const { explorer, window } = lab;
  const { openWithState, waitForState, countTabs } = createSteps(lab, log);
  return {
    async hidden() {
      await openWithState();
      await lab.hide();
      await lab.clickTab(log.title);
      await waitForState();
      await window().runCommand('View: Move Editor into Next Group');
      await window().page.locator('.editor-group-container').nth(1).waitFor();
      await waitForState();
    },
    async openedAgain() {
      await openWithState();
      await lab.hide();
      const before = await countTabs();
      await log.open();
      await waitForState();
      assert.equal(await countTabs(), before);
    },
    async closed() {
      await openWithState();
      await window().closeAll();
      await log.addTwoEvents();
      await log.open();
      await explorer.waitForCoverage(new RegExp(`^${log.events + 2} events`));
    },
  };
}

/** @param otherEvents how many events the same log has in the other account */
function createCloudWatchTests(
  lab: TabLab,
  title: string,
  events: number,
  otherEvents: number,
): TabTests {
  const { explorer, window } = lab;
  const open = async (): Promise<void> => {
    await lab.showStreams();
    await explorer.open(title);
  };
  const log = { title, events, open, addTwoEvents: () => lab.deliver(1, 2) };
  const { openWithState, waitForState, waitForCount, countTabs, notice, reloadEvents } =
    createSteps(lab, log);
  const waitForLive = (state: string) => explorer.page.locator(`.live .dot.${state}`).waitFor();
  const openLive = async (): Promise<void> => {
    await openWithState();
    await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
    await waitForLive('on');
    await lab.waitForBilledSessions(1);
  };
  const countStartedSessions = (): number =>
    lab.endpoint.requests.filter(({ operation }) => operation === 'StartLiveTail').length;
  const common = createCommonTests(lab, log);
  return {
    ...common,
    async hidden() {
      await common.hidden();
      await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
      await lab.hide();
      await window().runCommand('View: Focus First Editor Group');
      const before = await countTabs();
      await window()
        .page.locator('.statusbar-item', { hasText: `Live: ${title}` })
        .click();
      await waitForState();
      await waitForLive('on');
      assert.equal(await countTabs(), before);
    },
    async reloaded() {
      await openLive();
      await window().runCommand('CloudHSM: Pause Live Events');
      await waitForLive('paused');
      log.addTwoEvents();
      await window().reload();
      await waitForState(events + 2);
      await waitForLive('paused');
      await explorer.page.locator('.coverage:not(.isReading)').waitFor();
      lab.deliver(2, 4);
      log.addTwoEvents();
      await waitForCount(events + 2, `.*Events waiting: ${title === labCluster ? 6 : 2}\\.`);
      assert.equal(countStartedSessions(), 1);
    },
    async refused() {
      await openWithState();
      lab.endpoint.faults.add({ kind: 'expiredToken' });
      await window().reload();
      await waitForCount(events, '.*expired');
      await waitForState();
    },
    async hostRestarted() {
      await openLive();
      log.addTwoEvents();
      await waitForCount(events + 2, '.*None missing.*charges');
      await lab.restartHost();
      await notice().waitFor();
      await waitForLive('off');
      await waitForCount(events + 2, '(?!.*(?:None missing|charges))');
      await takePicture(window(), 'explorer-host-gone');
      log.addTwoEvents();
      await open();
      await waitForState(events + 4);
      await waitForLive('on');
      await explorer.waitForCoverage('Polling');
      assert.deepEqual([await countTabs(), countStartedSessions()], [1, 1]);
    },
    async fetchFailed() {
      await openWithState();
      const recover = lab.endpoint.faults.add({ kind: 'accessDenied' });
      log.addTwoEvents();
      await reloadEvents();
      await waitForCount(events, '.*do not allow');
      recover();
      await reloadEvents();
      await waitForCount(events + 2, '(?!.*do not allow)');
      await waitForState(events + 2);
    },
    async sourceChanged() {
      await openLive();
      await lab.connect(undefined);
      await waitForCount(events, '.*There is no connection');
      await lab.waitForBilledSessions(0);
      await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
      await lab.connect(lab.endpoint);
      await waitForCount(events, '(?!.*There is no connection).*Polling');
      await lab.connect(lab.otherAccount);
      await waitForCount(events, '.*"prod" has changed');
      await takePicture(window(), 'explorer-connection-changed');
      const recover = lab.otherAccount.faults.add({ kind: 'accessDenied' });
      await reloadEvents();
      await waitForCount(events, '.*These are the earlier events.*do not allow');
      await takePicture(window(), 'explorer-new-settings-fail');
      recover();

      await lab.showStreams();
      await explorer.open(labHsm(2));
      await explorer.waitForCoverage(/^2 events/);
      await lab.clickTab(title);
      await waitForState();
      await explorer.page.getByRole('button', { name: 'Reload Events' }).click();
      await waitForCount(otherEvents, '(?!.*has changed)');
      assert.deepEqual(await window().tabs(), [title, labHsm(2)]);
      assert.equal(countStartedSessions(), 1);
    },
  };
}

describeTabKind('a decoded stream', (lab) => createCloudWatchTests(lab, labHsm(1), 6, 2));
describeTabKind('a cluster', (lab) => createCloudWatchTests(lab, labCluster, 16, 4));

describeTabKind('an explored file', (lab) => {
  const { window } = lab;
  const open = async (): Promise<void> => {
    await window().showSideBar('Explorer');
    await rowMenu(window(), labFile, /CloudHSM/);
  };
  const log = { title: labFile, events: 6, open, addTwoEvents: () => lab.writeFile(8) };
  const { openWithState, waitForState, waitForCount, notice, reloadEvents } = createSteps(lab, log);
  return {
    ...createCommonTests(lab, log),
    async reloaded() {
      await openWithState();
      await lab.hide();
      await window().reload();
      // The restored editor takes the focus and selects its file, which would close the menu.
      await window().waitForEditor('notes.txt');
      await window().page.locator('.monaco-list-row.selected', { hasText: 'notes.txt' }).waitFor();
      await open();
      await waitForState();
    },
    refused: 'A file needs no AWS.',
    async hostRestarted() {
      await openWithState();
      await window().runCommand('View: Pin Editor');
      await lab.hide();
      await lab.restartHost();
      await lab.clickTab(labFile);
      await notice().waitFor();
      await editorAction(window(), 'Show as Text');
      await window().notification('Reload Events, then try again');
      await reloadEvents();
      await waitForState();
      await window().page.locator('.tab.sticky', { hasText: labFile }).waitFor();
      await window().runCommand('View: Unpin Editor');
      assert.deepEqual(await window().tabs(), [labFile, 'notes.txt']);
    },
    fetchFailed: 'The test of a deleted file has a read that fails, and then one that succeeds.',
    async sourceChanged() {
      await openWithState();
      await rm(lab.filePath);
      await reloadEvents();
      await waitForCount(6, `.*${labFile}`);
      await log.addTwoEvents();
      await reloadEvents();
      await waitForState(8);
    },
  };
});

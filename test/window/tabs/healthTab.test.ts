import * as assert from 'node:assert/strict';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { takePicture } from '../pictures';
import { rowAction } from '../treeActions';
import { labCluster } from './tabLab';
import { describeTabKind } from './tabTable';

describeTabKind('Health', (lab) => {
  const { window, explorer } = lab;
  const title = 'Health of';
  const button = (name: string) => explorer.page.getByRole('button', { name });
  const note = (text: string) => explorer.page.locator('.faults p', { hasText: text }).first();
  const countTabs = () => window().page.locator('.tab', { hasText: title }).count();
  const countMetricRequests = (): number =>
    lab.endpoint.requests.filter(({ operation }) => operation.includes('Metric')).length;
  const waitForRead = () => explorer.page.locator('.status', { hasText: 'Read on' }).waitFor();
  /** Adds an event that the timeline shows, unlike a successful login. */
  const addEvent = (opcode: string, endpoint = lab.endpoint): void =>
    endpoint.store.seed(
      `/aws/cloudhsm/${labCluster}`,
      labHsm(3),
      labEntries(Date.now() - 5000, 1).map((entry) => ({
        ...entry,
        message: entry.message.replace(/CN_LOGIN.*/, opcode),
      })),
    );
  const open = async (): Promise<void> => {
    await lab.showStreams();
    await rowAction(window(), 'Health', 'Show Health');
  };
  const waitForState = async (opcode = 'CN_CREATE_USER'): Promise<void> => {
    await button('Time: Last 30 days').waitFor();
    await explorer.page.locator('.tables', { hasText: opcode }).waitFor();
    await waitForRead();
  };
  const openWithState = async (): Promise<void> => {
    addEvent('CN_CREATE_USER (0x3)');
    await open();
    await waitForRead();
    await button('Time: Last 24 hours').click();
    await explorer.page.getByRole('menuitemradio', { name: 'Last 30 days' }).click();
    await explorer.page.getByRole('tab', { name: 'Table' }).click();
    await waitForState();
  };
  const laterEvent = 'CN_CHANGE_PSWD (0x9)';
  const waitForLaterEvent = () => waitForState('CN_CHANGE_PSWD');
  return {
    async hidden() {
      await openWithState();
      const before = countMetricRequests();
      await lab.hide();
      await lab.clickTab(title);
      await window().runCommand('View: Move Editor into Next Group');
      await window().page.locator('.editor-group-container').nth(1).waitFor();
      await waitForState();
      assert.equal(countMetricRequests(), before);
    },
    async openedAgain() {
      await openWithState();
      await lab.hide();
      await open();
      await waitForState();
      assert.equal(await countTabs(), 1);
    },
    async closed() {
      await openWithState();
      await window().closeAll();
      addEvent(laterEvent);
      await openWithState();
      await waitForLaterEvent();
    },
    async reloaded() {
      lab.endpoint.surroundings.clusters.push({
        ClusterId: labCluster,
        State: 'ACTIVE',
        HsmType: 'hsm1.medium',
        CreateTimestamp: new Date(0),
        Hsms: [],
        TagList: [{ Key: 'Name', Value: '$(zap)acme-platform-payments-production' }],
      });
      const named = window().page.locator('.tab', {
        hasText: new RegExp(`^Health of .*\\(zap\\).*….*production \\(${labCluster}\\)`),
      });
      await openWithState();
      await named.waitFor();
      await takePicture(window(), 'health-title');
      await lab.hide();
      const before = countMetricRequests();
      await window().reload();
      await named.waitFor();
      await lab.showStreams();
      assert.equal(countMetricRequests(), before);
      await lab.clickTab(title);
      await waitForState();
      await named.waitFor();
      assert.ok(countMetricRequests() > before);

      await lab.hide();
      await window().reload();
      await open();
      await waitForState();
      assert.equal(await countTabs(), 1);
    },
    async refused() {
      await openWithState();
      const recover = lab.endpoint.faults.add({ kind: 'expiredToken' });
      await window().reload();
      await note('expired').waitFor();
      await waitForRead();
      assert.equal(await explorer.page.locator('.tables').getByText('No failures').count(), 0);
      await takePicture(window(), 'health-refused');
      recover();
      await button('Refresh').click();
      await waitForState();
    },
    async hostRestarted() {
      await openWithState();
      await lab.restartHost();
      await explorer.page.getByText('run CloudHSM: Show Health').waitFor();
      await takePicture(window(), 'health-host-gone');
      addEvent(laterEvent);
      await open();
      await waitForLaterEvent();
      assert.equal(await countTabs(), 1);
      await window().reload(); // allows further restarts
    },
    async fetchFailed() {
      await openWithState();
      const recover = lab.endpoint.faults.add({ kind: 'expiredToken' });
      await button('Refresh').click();
      await note('expired').waitFor();
      await waitForState();
      recover();
      addEvent(laterEvent);
      await button('Refresh').click();
      await waitForLaterEvent();
      assert.equal(await note('expired').count(), 0);
    },
    async sourceChanged() {
      await openWithState();
      await lab.connect(undefined);
      await note('There is no connection "prod"').waitFor();
      const before = countMetricRequests();
      await lab.connect(lab.endpoint);
      await note('There is no connection "prod"').waitFor({ state: 'detached' });
      await waitForState();
      assert.equal(countMetricRequests(), before);

      await lab.connect(lab.otherAccount);
      await note('The connection has changed. Click Refresh').waitFor();
      const recover = lab.otherAccount.faults.add({ kind: 'expiredToken' });
      await button('Refresh').click();
      await note('expired').waitFor();
      await note('The connection has changed').waitFor();
      await waitForState();
      recover();
      addEvent(laterEvent, lab.otherAccount);
      await button('Refresh').click();
      await waitForLaterEvent();
      assert.doesNotMatch(await explorer.page.locator('.tables').innerText(), /CN_CREATE_USER/);
    },
  };
});

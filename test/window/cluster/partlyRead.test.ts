import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { forgottenDeletion } from '../../fixtures/cluster/forgottenDeletion';
import { themeSetting } from '../../host/themeSetting';
import { until } from '../../host/until';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const cluster = 'cluster-abcdefghij3';
/** Makes a day about 7 MB, so that the first fetch ends well after the key's deletion. */
const padding = 17_000;

describe('a cluster of which the explorer has read only the last days', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    for (const [hsm, events] of forgottenDeletion(padding))
      endpoint.store.seed(`/aws/cloudhsm/${cluster}`, hsm, events);
  });
  afterEach(() => endpoint.stop());

  const settings = () => ({
    'cloudhsm.showSample': false,
    'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
  });
  const window = useWindow(() => ({ size: { width: 1100, height: 640 }, settings: settings() }));
  const explorer = new ExplorerPage(window);

  async function openCluster(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await explorer.open(cluster);
    await explorer.waitForCoverage('Not read: before');
  }

  async function findKey(): Promise<void> {
    await openCluster();
    await explorer.find('key:262200');
    await explorer.waitForCoverage('Searched by event text only');
  }

  it('finds who deleted a key with the link in the details', async () => {
    await findKey();
    await explorer.row('Deleted key').click({ position: { x: 60, y: 8 } });
    const link = explorer.page.getByRole('button', { name: 'Read the time before this event' });
    for (const theme of ['Light Modern', 'Dark High Contrast', 'Dark Modern'] as const) {
      const colours = { 'workbench.colorTheme': themeSetting(theme) };
      await changeSettings(window(), { ...settings(), ...colours });
      await link.waitFor();
      await assertAccessible(explorer.page);
      await takePicture(window(), `unread-login-${theme.replaceAll(' ', '-')}`);
    }
    await link.click();
    await explorer.waitForSelection(/cleanup_job.*Deleted key/);
    await explorer.page.locator('.details', { hasText: 'cleanup_job, inferred' }).waitFor();
    assert.equal(await explorer.search.inputValue(), 'key:262200');
    await takePicture(window(), 'unread-login-found');
  });

  it('stops reading the rest for a search once another time is searched', async () => {
    const readRest = explorer.page.locator('.coverage').getByText('Read the rest');
    const idle = explorer.page.locator('.coverage:not(.isReading)');
    await openCluster();
    await explorer.find('cleanup');
    const release = endpoint.faults.hold();
    await readRest.click();
    await explorer.page.locator('.coverage.isReading').waitFor();
    const before = endpoint.requests.length;
    await explorer.find('cleanup since:2026-03-18');
    await until(
      'the new search is loaded, or is being loaded',
      async () => (await idle.count()) > 0 || endpoint.requests.length > before,
    );
    release();
    await idle.waitFor();
    await explorer.find('cleanup');
    await readRest.waitFor();
  });

  it('keeps an event in sight while the events around it arrive', async () => {
    await findKey();
    await explorer.row('Exported key').click({ button: 'right', position: { x: 60, y: 8 } });
    await window()
      .page.getByRole('menuitem', { name: /Surrounding/ })
      .click({ delay: 300 });
    await explorer.waitForSelection(/backup_job.*Exported key/);
    await explorer.row('crowd_0').waitFor();
    await takePicture(window(), 'unread-surroundings');
  });

  it('goes to the event at a time that has not been read', async () => {
    const events = [...forgottenDeletion(0).values()].flat();
    const deletion = events.find(({ message }) => message.includes('CN_TOMBSTONE_OBJECT'))!;
    await openCluster();
    await window().runCommand('CloudHSM: Go to Event by Time…');
    const prompt = window().page.locator('.quick-input-widget', { hasText: 'Go to Event by Time' });
    await prompt.locator('input[type=text]').fill(new Date(deletion.timestamp).toISOString());
    await prompt.getByText('not read yet').waitFor();
    await window().page.keyboard.press('Enter');
    await explorer.waitForSelection('Deleted key');
    await explorer.page.locator('.details', { hasText: 'Deleted key' }).waitFor();
  });

  it('is on an event of the unread time again after a reload', async () => {
    await findKey();
    await explorer.row('Deleted key').locator('.time').click();
    await explorer.page.locator('.details', { hasText: 'Deleted key' }).waitFor();
    await explorer.search.fill('');
    await explorer.waitForCoverage(/^[\d,]+ events/);
    await explorer.waitForSelection('Deleted key');
    await window().reload();
    await explorer.waitForSelection('Deleted key');
  });
});

import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { dayMs, minuteMs } from '../../../src/log/time/units';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { applyRetention, seedLives } from '../../fixtures/cluster/expiringGroup';
import { avoidMidnight } from '../../host/avoidMidnight';
import { skipWithoutBundledFonts } from '../../host/chromium';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { changeSettings } from '../userSettings';
import { useWindow } from '../useWindow';

const ClusterId = 'cluster-abcdefghij2';
const logGroup = `/aws/cloudhsm/${ClusterId}`;
const busy = 'hsm-aaaaaaaaaaa';
const silent = 'hsm-bbbbbbbbbbb';
const replaced = 'hsm-ccccccccccc';
const added = 'hsm-ddddddddddd';
const expired = /The log group keeps events for 30 days, so those before [\d :-]+ UTC have expired/;
const oldest = /The oldest event that is left is from [\d :-]+ UTC\. Earlier ones have expired/;

describe('a cluster whose older events have expired', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    seedLives(endpoint, logGroup, { a: [60, 0], b: [60, 31], c: [100, 90] });
    applyRetention(endpoint, logGroup, 30);
    endpoint.store.seed(logGroup, added, []);
    endpoint.surroundings.clusters.push({
      ClusterId,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: [busy, silent, added].map((HsmId) => ({
        HsmId,
        State: 'ACTIVE',
        AvailabilityZone: 'us-east-1a',
      })),
    });
  });
  afterEach(() => endpoint.stop());

  const settings = () => ({
    'cloudhsm.showSample': false,
    'cloudhsm.connections': [{ name: 'ours', region: 'us-east-1', endpoint: endpoint.url }],
  });
  const window = useWindow(() => ({ size: { width: 1280, height: 800 }, settings: settings() }));
  const explorer = new ExplorerPage(window);
  const lenses = (): Locator => window().page.locator('.codelens-decoration:visible');
  const shortLens = (tooltip: RegExp): Locator =>
    lenses().getByTitle(tooltip).getByText('Older events have expired.');
  const statusItem = (): Locator =>
    window()
      .page.locator('.part.statusbar')
      .getByRole('button', { name: /Events have expired/ });
  const emptyTable = (text: string | RegExp): Locator =>
    explorer.page.locator('.empty', { hasText: text });

  async function showStreams(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('ours');
    await window().expandTreeRow(ClusterId);
    await window().treeRow(replaced);
  }

  async function openRawStream(name: string): Promise<void> {
    await rowMenu(window(), name, 'Open Stream as Raw Text');
    await window().waitForEditor(name);
  }

  async function readLinks(): Promise<readonly string[]> {
    return (await lenses().locator('a').allInnerTexts()).map((text) => text.trim());
  }

  async function assertEndsBeforeMinimap(link: string): Promise<void> {
    const { x, width } = (await lenses().getByText(link).first().boundingBox())!;
    const minimap = (await window().page.locator('.minimap:visible').boundingBox())!;
    assert.ok(x + width <= minimap.x, `“${link}” ends at ${x + width}, after ${minimap.x}`);
  }

  it('begins the time of yesterday’s event with its day in the tree', async () => {
    await avoidMidnight(minuteMs);
    const timestamp = Math.floor(Date.now() / dayMs) * dayMs - minuteMs;
    const ingestionTime = timestamp - dayMs; // so that the list has it even just after midnight
    endpoint.store.seed(logGroup, added, [{ timestamp, ingestionTime, message: 'Time: ' }]);
    await showStreams();
    const rows = await window().treeRows();
    assert.match(rows.find(({ label }) => label === added)!.description, /^\w{3} \d+, 23:59 UTC/);
    await takePicture(window(), 'yesterday-tree');
  });

  it('has times in UTC in the tree, and says that the events of an ended stream have expired', async () => {
    await showStreams();
    assert.match(await (await window().treeRow(busy)).innerText(), /\d\d:\d\d UTC/);
    await (await window().treeRow(replaced)).getByText('ended').waitFor();
    await (await window().treeRow(replaced)).hover();
    const tooltip = window().page.locator('.monaco-hover', { hasText: 'no longer exists' });
    assert.match(await tooltip.innerText(), expired);
    await takePicture(window(), 'expired-tree');
  });

  it('says in one row of links why a raw stream is empty, and leads to the check from the status bar', async () => {
    await showStreams();
    await rowMenu(window(), replaced, 'Open Stream as Raw Text');
    await lenses().getByText(expired).waitFor();
    assert.equal(await lenses().count(), 1);
    assert.deepEqual(await readLinks(), ['Fetch newer events']);
    await statusItem().waitFor();
    assert.deepEqual(await window().notifications(), []);
    await takePicture(window(), 'expired-raw');
    await statusItem().click();
    await window().page.locator('.tab.active', { hasText: 'Preview' }).waitFor();
    await statusItem().waitFor({ state: 'hidden' });
  });

  it('says why a raw stream is empty without CodeLens, and tells a screen reader once for each tab', async () => {
    const spoken = { 'editor.codeLens': false, 'editor.accessibilitySupport': 'on' };
    await changeSettings(window(), { ...settings(), ...spoken });
    const toast = window().page.locator('.notification-toast');
    await showStreams();
    for (const name of [replaced, silent]) {
      await openRawStream(name);
      await window().notification(expired);
      assert.match((await statusItem().getAttribute('aria-label')) ?? '', expired);
      await window().runCommand('Notifications: Clear All Notifications');
      await toast.waitFor({ state: 'detached' });
    }
    await openRawStream(busy);
    await statusItem().waitFor({ state: 'hidden' });
    await window().page.locator('.tab', { hasText: replaced }).click();
    await statusItem().waitFor();
    await window().runCommand('View: Close All Editors');
    await statusItem().waitFor({ state: 'hidden' });
    assert.deepEqual(await window().notifications(), []);
    await openRawStream(replaced);
    await window().notification(expired);
  });

  it('keeps the links above a raw stream in sight at 1,280 pixels', async function () {
    skipWithoutBundledFonts(this);
    await changeSettings(window(), { ...settings(), 'editor.minimap.enabled': true });
    await showStreams();
    await openRawStream(busy);
    await window().goToLine(1);
    await shortLens(expired).waitFor();
    await lenses().getByText('none failed').waitFor();
    await assertEndsBeforeMinimap('Open log decoded');
    await openRawStream(replaced);
    await lenses().getByText(expired).waitFor();
    await assertEndsBeforeMinimap('Fetch newer events');
  });

  it('does not call the events of a new stream expired', async () => {
    await showStreams();
    await rowMenu(window(), added, 'Open Stream as Raw Text');
    await lenses().getByText('The stream has no events.').waitFor();
    assert.deepEqual(await readLinks(), ['Why Are There No Logs?', 'Fetch newer events']);
    assert.equal(await statusItem().count(), 0);
    await rowMenu(window(), added, 'Open Stream Decoded');
    await emptyTable('No audit events found in this stream.').waitFor();
  });

  it('does not say that a stream begins with its oldest remaining event', async () => {
    await showStreams();
    await rowMenu(window(), busy, 'Open Stream as Raw Text');
    await window().waitForEditor(busy);
    await window().goToLine(1);
    await shortLens(expired).waitFor();
    assert.equal(await lenses().getByText('begins here').count(), 0);
    await takePicture(window(), 'expired-beginning');
  });

  it('names the oldest event of a raw and a decoded stream after the retention was raised', async () => {
    applyRetention(endpoint, logGroup, 8);
    applyRetention(endpoint, logGroup, 90);
    await showStreams();
    await openRawStream(busy);
    await window().goToLine(1);
    await shortLens(oldest).waitFor();
    assert.match(await window().hover('CN_LOGIN', 5), /log(?:s|ged) in/i);
    await takePicture(window(), 'raised-raw');
    await rowMenu(window(), busy, 'Open Stream Decoded');
    await explorer.waitForCoverage('32 events');
    await explorer.find('since:50d until:40d');
    await emptyTable(oldest).waitFor();
    await explorer.waitForCoverage('Events have expired');
    await takePicture(window(), 'raised-decoded');
    await explorer.find('since:7d');
    await explorer.waitForCoverage('None missing');
  });

  it('says why a decoded stream is empty', async () => {
    await showStreams();
    await rowMenu(window(), replaced, 'Open Stream Decoded');
    await emptyTable(expired).waitFor();
    await takePicture(window(), 'expired-decoded');
  });

  it('says that a stream was deleted after the tree had listed it', async () => {
    await showStreams();
    endpoint.store.deleteStream(logGroup, replaced);
    await rowMenu(window(), replaced, 'Open Stream Decoded');
    await emptyTable(`The log stream ${replaced} does not exist`).waitFor();
  });

  it('tells an expired period from a quiet one, also to a screen reader', async () => {
    await showStreams();
    await rowMenu(window(), ClusterId, 'Open Cluster Decoded');
    await explorer.waitForCoverage('None missing');
    await explorer.find('since:50d until:40d');
    await emptyTable(expired).waitFor();
    await explorer.waitForCoverage('Events have expired');
    assert.doesNotMatch(await emptyTable(expired).innerText(), /No event matches/);
    await explorer.page
      .locator('[aria-live]')
      .filter({ hasText: expired })
      .waitFor({ state: 'attached' });
    await takePicture(window(), 'expired-period');
    await explorer.search.fill('since:50d');
    await explorer.waitForCoverage('Older events have expired');
    await explorer.find('since:20d');
    await explorer.waitForCoverage('None missing');
  });

  it('reports the HSM that is in service, and not the replaced or the new one', async () => {
    await showStreams();
    await rowMenu(window(), ClusterId, 'Open Cluster Decoded');
    await explorer.page
      .getByText(`${silent} has been silent for at least`)
      .locator('visible=true')
      .first()
      .waitFor();
    await takePicture(window(), 'expired-banner');
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    const now = explorer.findings.getByRole('region', { name: 'Happening now' });
    await now.getByText('is in service, but its log stream has no events').first().waitFor();
    assert.doesNotMatch(await now.innerText(), /hsm-ccc|hsm-ddd/);
    await takePicture(window(), 'expired-findings');
  });
});

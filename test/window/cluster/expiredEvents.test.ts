import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { applyRetention, seedLives } from '../../fixtures/cluster/expiringGroup';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const ClusterId = 'cluster-abcdefghij2';
const logGroup = `/aws/cloudhsm/${ClusterId}`;
const busy = 'hsm-aaaaaaaaaaa';
const silent = 'hsm-bbbbbbbbbbb';
const replaced = 'hsm-ccccccccccc';
const added = 'hsm-ddddddddddd';
const expired = /The log group keeps events for 30 days, so those before [\d :-]+ UTC have expired/;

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
  const emptyTable = (text: string | RegExp): Locator =>
    explorer.page.locator('.empty', { hasText: text });

  async function showStreams(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('ours');
    await window().expandTreeRow(ClusterId);
    await window().treeRow(replaced);
  }

  it('has times in UTC in the tree, and says that the events of an ended stream have expired', async () => {
    await showStreams();
    assert.match(await (await window().treeRow(busy)).innerText(), /\d\d:\d\d UTC/);
    await (await window().treeRow(replaced)).getByText('ended').waitFor();
    await (await window().treeRow(replaced)).hover();
    const tooltip = window().page.locator('.monaco-hover', { hasText: 'no longer exists' });
    assert.match(await tooltip.innerText(), expired);
    await takePicture(window(), 'expired-tree');
  });

  it('says in one row of links why a raw stream is empty, and leads to the check', async () => {
    await showStreams();
    await rowMenu(window(), replaced, 'Open Stream as Raw Text');
    await lenses().getByText(expired).waitFor();
    assert.equal(await lenses().count(), 1);
    assert.deepEqual(
      (await lenses().locator('a').allInnerTexts()).map((text) => text.trim()),
      ['Why Are There No Logs?', 'Fetch newer events'],
    );
    await takePicture(window(), 'expired-raw');
    await lenses().getByText('Why Are There No Logs?').click();
    await window().page.locator('.tab.active', { hasText: 'Preview' }).waitFor();
  });

  it('does not call the events of a new stream expired', async () => {
    await showStreams();
    await rowMenu(window(), added, 'Open Stream as Raw Text');
    await lenses().getByText('The stream has no events.').waitFor();
    await rowMenu(window(), added, 'Open Stream Decoded');
    await emptyTable('No audit events found in this stream.').waitFor();
  });

  it('does not say that a stream begins with its oldest remaining event', async () => {
    await showStreams();
    await rowMenu(window(), busy, 'Open Stream as Raw Text');
    await window().waitForEditor(busy);
    await window().goToLine(1);
    await lenses().getByText(expired).waitFor();
    assert.equal(await lenses().getByText('begins here').count(), 0);
    await takePicture(window(), 'expired-beginning');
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

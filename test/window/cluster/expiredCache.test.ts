import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { dayMs } from '../../../src/log/time/units';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { applyRetention, seedLives } from '../../fixtures/cluster/expiringGroup';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const cluster = 'cluster-abcdefghij2';
const logGroup = `/aws/cloudhsm/${cluster}`;
const busy = 'hsm-aaaaaaaaaaa';
const replaced = 'hsm-ccccccccccc';

describe('a cache whose events have expired in CloudWatch', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    endpoint.surroundings.clusters.push({
      ClusterId: cluster,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: [],
    });
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    size: { width: 1280, height: 800 },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'ours', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const explorer = new ExplorerPage(window);
  const status = (text: string): Locator =>
    window().page.locator('.statusbar-item', { hasText: text });

  async function explore(coverage: RegExp): Promise<void> {
    await window().closeAll();
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('ours');
    await window().expandTreeRow(cluster);
    await explorer.open(cluster);
    await explorer.waitForCoverage(coverage);
  }

  async function waitForTopLens(text: RegExp): Promise<void> {
    await window().goToLine(1);
    await window()
      .page.locator('.codelens-decoration:visible', { hasText: text })
      .first()
      .waitFor();
  }

  async function openRaw(name: string, lens: RegExp): Promise<void> {
    await rowMenu(window(), name, 'Open Stream as Raw Text');
    await window().waitForEditor(name);
    await waitForTopLens(lens);
  }

  it('keeps them when their streams are read as raw text', async () => {
    seedLives(endpoint, logGroup, { a: [100, 0], c: [100, 90] });
    await explore(/^440 events/);
    applyRetention(endpoint, logGroup, 70);
    await openRaw(replaced, /have\sexpired/);
    await openRaw(busy, /^250\sevents/);
    await status('Open older events').click();
    await status('30 older events came in').waitFor();
    await status('Open older events').click();
    await status('CloudWatch has no older events.').waitFor();
    await waitForTopLens(/Older\sevents\shave\sexpired/);
    await takePicture(window(), 'outlived-raw');

    await window().reload();
    await window().waitForEditor(busy);
    await waitForTopLens(/^280\sevents/);
    await waitForTopLens(/Older\sevents\shave\sexpired/);
    assert.equal(await status('Open older events').count(), 0);
    await explore(/^440 events.*They come from the cache/s);
    await takePicture(window(), 'outlived-explorer');
  });

  it('names expiry as a cause of the gap between two visits, and still reports the gap', async () => {
    const startMs = Date.now() - 20 * dayMs;
    endpoint.store.seed(logGroup, labHsm(1), labEntries(startMs, 10));
    await explore(/^10 events/);
    // The ten events in between expire unseen.
    endpoint.store.seed(logGroup, labHsm(1), labEntries(Date.now() - dayMs, 30).slice(20));
    applyRetention(endpoint, logGroup, 14);
    await explore(/^20 events.*expired between two visits count as missing/s);
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    await explorer.findings.getByText('Events that expired in CloudWatch between two').waitFor();
    assert.match(await explorer.findings.innerText(), /High\s+10 events are missing/);
    await takePicture(window(), 'lapse-findings');
  });
});

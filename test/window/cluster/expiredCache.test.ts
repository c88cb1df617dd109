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

  it('reports the events that expired between two visits as not audited, and not as missing', async () => {
    const entries = [20.5, 17, 1].flatMap((days, at) =>
      labEntries(Date.now() - days * dayMs - at * 10_000, 10 * (at + 1)).slice(10 * at),
    );
    // The cache dates a visit by the service's clock, so this one is in the past.
    endpoint.faults.add({ kind: 'clockSkew', milliseconds: -20 * dayMs });
    endpoint.store.seed(logGroup, labHsm(1), entries.slice(0, 10));
    await explore(/^10 events/);
    endpoint.faults.clear();
    endpoint.store.seed(logGroup, labHsm(1), entries.slice(10));
    applyRetention(endpoint, logGroup, 14);
    await explore(/^20 events.*They come from the cache/s);
    await takePicture(window(), 'lapse-events');
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    await explorer.findings.getByText('A pause between two readings').waitFor();
    const text = await explorer.findings.innerText();
    assert.match(text, /High\s+The log of .* events expired before they were cached/);
    assert.match(text, /It lacks 10 events from/);
    assert.doesNotMatch(text, /events are missing/);
    await takePicture(window(), 'lapse-findings');
  });
});

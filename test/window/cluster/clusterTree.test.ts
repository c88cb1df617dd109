import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const id = 'cluster-abcdefghij2';
const silent = 'cluster-klmnopqrst2';
const busy = 'cluster-uvwxyz23452';
const logGroup = `/aws/cloudhsm/${id}`;
const star = '.custom-view-tree-node-item-icon.codicon-star-full';
/** In a past year, so that the tree shows the same date whenever the test runs. */
const eventTimeMs = Date.UTC(2025, 2, 1, 3, 12);

describe('the tree of clusters in the window', () => {
  let endpoint: Endpoint;

  beforeEach(async () => {
    endpoint = await startEndpoint();
    const { store, surroundings } = endpoint;
    for (const hsm of ['hsm-live', 'hsm-gone']) {
      store.seed(logGroup, hsm, [{ timestamp: eventTimeMs, message: 'Time: ' }]);
    }
    store.group(logGroup).retentionInDays = 30;
    for (let index = 0; index < 120; index++) {
      const name = `hsm-${String(index).padStart(3, '0')}`;
      store.seed(`/aws/cloudhsm/${busy}`, name, [
        { timestamp: eventTimeMs + index * 60_000, message: 'Time: ' },
      ]);
    }
    const cluster = {
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      Mode: 'FIPS',
      CreateTimestamp: new Date(Date.UTC(2024, 0, 1)),
    };
    const hsm = (HsmId: string) => ({
      HsmId,
      State: 'ACTIVE',
      AvailabilityZone: 'us-east-1a',
      EniIp: '10.0.0.7',
    });
    surroundings.clusters.push(
      { ...cluster, ClusterId: id, State: 'DEGRADED', Hsms: [hsm('hsm-live'), hsm('hsm-new')] },
      { ...cluster, ClusterId: silent, Hsms: [hsm('hsm-quiet')] },
    );
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));

  /** Waits until a row's description matches. */
  async function waitForDescription(label: string, wanted: RegExp): Promise<void> {
    const row = await window().treeRow(label);
    await row.locator('.label-description', { hasText: wanted }).waitFor();
  }

  it('shows the state of a cluster and its HSMs, and warns of events that expire', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await waitForDescription(id, /^DEGRADED · expires after 30 days · 2 HSMs/);
    await window().expandTreeRow(id);
    await waitForDescription('hsm-live', /^Mar 1, 2025 UTC · us-east-1a$/);
    await waitForDescription('hsm-gone', /^ended · Mar 1, 2025 UTC$/);
    await waitForDescription('hsm-new', /^no log stream$/);
    await takePicture(window(), 'tree-facts');
  });

  it('offers Live for an HSM that exists, and not for one that has ended', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await window().expandTreeRow(id);
    await waitForDescription('hsm-gone', /^ended/);
    for (const [hsm, count] of [
      ['hsm-live', 1],
      ['hsm-gone', 0],
    ] as const) {
      const row = await window().treeRow(hsm);
      await row.hover();
      assert.equal(await row.getByRole('button', { name: /Live/ }).count(), count, hsm);
      await row.click({ button: 'right' });
      const items = window().page.getByRole('menuitem');
      await items.getByText('Download Stream…').waitFor();
      assert.equal(await items.getByText('Show Live Events').count(), count, hsm);
      await window().closePrompts();
    }
  });

  it('says why a cluster has no log group, and offers the check', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await waitForDescription(silent, /^no logs · 1 HSM$/);
    await window().expandTreeRow(silent);
    await window().treeRow('hsm-quiet');
    const rows = await window().treeRows();
    const first = rows.findIndex(({ label }) => label === silent) + 1;
    const reasons = rows.slice(first).filter(({ level }) => level === 3);
    assert.deepEqual(
      reasons.map(({ label }) => label),
      [
        'Health',
        'Cluster too new?',
        'Service role missing?',
        'Wrong region?',
        'Why Are There No Logs?',
        'hsm-quiet',
      ],
    );
    await takePicture(window(), 'tree-no-logs');
    await (await window().treeRow('Why Are There No Logs?')).click();
    await window().page.locator('.tab.active', { hasText: 'Preview' }).waitFor();
    await takePicture(window(), 'tree-no-logs-check');
  });

  it('finds a stream on any page, and keeps that filter and a favourite through a refresh', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await window().expandTreeRow(busy);
    await rowMenu(window(), busy, 'Filter by Name', 'Browse');
    await window().enter('hsm-00');
    await waitForDescription('Filter: hsm-00', /^10 found$/);
    await window().treeRow('hsm-007');
    await takePicture(window(), 'tree-filter');

    await rowMenu(window(), 'hsm-007', 'Add to Favourites');
    await (await window().treeRow('hsm-007')).locator(star).waitFor();

    // Stale rows stay visible until the new ones load.
    const { store, surroundings } = endpoint;
    store.seed(`/aws/cloudhsm/${busy}`, 'hsm-00-new', [
      { timestamp: eventTimeMs, message: 'Time: ' },
    ]);
    surroundings.clusters.forEach((cluster, index) => {
      surroundings.clusters[index] = { ...cluster, State: 'UPDATE_IN_PROGRESS' };
    });
    await window().runCommand('CloudHSM: Refresh');
    await waitForDescription(id, /^UPDATE_IN_PROGRESS/);
    await waitForDescription('Filter: hsm-00', /^11 found$/);
    await rowMenu(window(), 'Filter: hsm-00', 'Filter by Name');
    await window().enter('');
    await window().treeRow('hsm-119');
    const rows = await window().treeRows();
    const first = rows.findIndex(({ label }) => label === busy) + 1;
    const shown = rows.slice(first, first + 3).map(({ label }) => label);
    assert.deepEqual(shown, ['Health', 'hsm-007', 'hsm-119']);
    await takePicture(window(), 'tree-favourites');

    // Favourites last as long as the window, which the next test shares.
    await rowMenu(window(), 'hsm-007', 'Remove from Favourites');
    await window().page.locator(star).waitFor({ state: 'detached' });
  });
});

import * as assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const [cluster, hostile, blank] = [
  'cluster-abcdefghij2',
  'cluster-bcdefghijk3',
  'cluster-cdefghijkl4',
];
const tags = {
  [cluster]: 'production',
  [hostile]: `$(zap)<b>\u202e${'x'.repeat(200)}`,
  [blank]: ' ',
};
const named = `production (${cluster})`;
const stream = labHsm(1);

describe('a cluster with a Name tag', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    for (const [ClusterId, Value] of Object.entries(tags)) {
      endpoint.store.seed(
        `/aws/cloudhsm/${ClusterId}`,
        stream,
        labEntries(Date.now() - 3_600_000, 600),
      );
      endpoint.surroundings.clusters.push({
        ClusterId,
        State: 'ACTIVE',
        HsmType: 'hsm2m.medium',
        CreateTimestamp: new Date(0),
        Hsms: [{ HsmId: stream, State: 'ACTIVE', AvailabilityZone: 'us-east-1a' }],
        TagList: [
          { Key: 'Team', Value: 'payments' },
          { Key: 'Name', Value },
        ],
      });
    }
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    files: { 'notes.txt': 'Notes\n' },
    size: { width: 1280, height: 800 },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'ours', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const explorer = new ExplorerPage(window);
  const sidebar = () => window().page.locator('.part.sidebar');

  async function showClusters(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('ours');
    await sidebar().getByText('production', { exact: true }).waitFor();
  }

  async function save(name: string): Promise<string> {
    const file = path.join(window().folder!, name);
    await window().saveAs(name, file);
    await window().notification(`600 events are in ${name}`);
    return readFile(file, 'utf8');
  }

  it('has its name in the tree, and in a picker without another request', async () => {
    await showClusters();
    await window().runCommand('CloudHSM: Download Stream…');
    const labels = window().page.locator('.quick-input-list .label-name');
    await labels.getByText(named).waitFor();
    await labels.getByText('cluster-sampledemo2').waitFor();
    await takePicture(window(), 'named-picker');
    assert.deepEqual(await labels.allTextContents(), [
      named,
      `$\u200b(zap)<b>\\u202e${'x'.repeat(30)}… (${hostile})`,
      blank,
      'cluster-sampledemo2',
    ]);
    assert.equal(
      endpoint.requests.filter(({ operation }) => operation === 'DescribeClusters').length,
      1,
    );
    await window().pick(named, 'production');
    await window().pick(stream);
    assert.equal((await save(`${stream}.log`)).match(/^Time:/gm)?.length, 600);
  });

  it('has its name above a stream, which the menu follows live and which exports a table', async () => {
    await showClusters();
    await window().expandTreeRow(cluster);
    await rowMenu(window(), stream, 'Show Live Events');
    await until('the live tail is open', () => endpoint.live.count === 1);
    await explorer.waitForCoverage(/^production \(cluster-abcdefghij2\)\s*600 events/);
    await window().runCommand('CloudHSM: Export Events…');
    await window().pick('Table for a spreadsheet');
    const rows = (await save(`${stream}-table.csv`)).trimEnd().split('\r\n');
    assert.equal(rows.length, 601);
    assert.match(
      rows[1] ?? '',
      new RegExp(`^[-\\d]{10} [:\\d]{8},${stream},app,no,Logged in,success,CN_LOGIN,\\S+Z$`),
    );
    await window().page.setViewportSize({ width: 683, height: 384 });
    const name = explorer.page.getByText(named);
    await until('a small window shows the whole id', async () => {
      const box = await explorer.page.locator('.tabBar').boundingBox();
      if (box === null || box.width > 683) return false;
      return name.evaluate(
        (one: { scrollWidth: number; clientWidth: number }) => one.scrollWidth <= one.clientWidth,
      );
    });
  });

  it('says that a cancelled download of its stream saved nothing', async () => {
    await showClusters();
    await window().expandTreeRow(cluster);
    endpoint.faults.add(
      { kind: 'latency', milliseconds: 3_600_000 },
      { operation: 'GetLogEvents' },
    );
    await rowMenu(window(), stream, 'Download Stream…');
    const file = path.join(window().folder!, 'cancelled.log');
    await window().saveAs('.log', file);
    await window().notification(`Downloading ${stream}`);
    await takePicture(window(), 'download');
    await window()
      .page.locator('.notifications-toasts')
      .getByRole('button', { name: 'Cancel' })
      .click();
    await window().notification('cancelled.log was not saved: the download was cancelled.');
    assert.equal(existsSync(file), false);
  });

  it('is found by its name in the filter, also after a refresh', async () => {
    await showClusters();
    await rowMenu(window(), 'ours', 'Filter by Name…');
    await window().enter('PRODUCT');
    await sidebar().getByText(blank).waitFor({ state: 'detached' });
    await window().treeRow(cluster);
    const { clusters } = endpoint.surroundings;
    clusters[2] = { ...clusters[2]!, TagList: [{ Key: 'Name', Value: 'pre-production' }] };
    await window().runCommand('CloudHSM: Refresh');
    await window().treeRow(blank);
    await rowMenu(window(), 'ours', 'Filter by Name…');
    await window().enter('');
    await window().treeRow(hostile);
  });
});

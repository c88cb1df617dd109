import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';
import { ignoreTimeout } from '../vscodeWindow';

const cluster = 'cluster-showlocal23';
const stream = labHsm(1);
const retryMs = 1000;
/** The browser's private file system stands in for the user's disk. */
const disk = '(await navigator.storage.getDirectory())';

describe('saving to the computer of a browser with Show Local', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    endpoint.store.seed(`/aws/cloudhsm/${cluster}`, stream, labEntries(Date.UTC(2026, 2, 2), 20));
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'ours', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const explorer = new ExplorerPage(window);
  beforeEach(async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('ours');
    await window().expandTreeRow(cluster);
    await explorer.open(stream);
    await explorer.waitForCoverage(/20 events.*None missing/);
  });

  /** Like the browser's own dialog, this creates an empty file, and gives access only to that. */
  async function chooseLocal(name: string): Promise<void> {
    const { page } = window();
    await page.evaluate(
      `void (window.showSaveFilePicker = async () => ${disk}.getFileHandle('${name}', { create: true }))`,
    );
    const button = page.locator('.quick-input-widget').getByRole('button', { name: 'Show Local' });
    await button.waitFor();
    // The dialog ignores a click while it reads its folder.
    await until('the dialog gives way to the browser’s', async () => {
      await button.click({ timeout: retryMs }).catch(ignoreTimeout);
      return button.isHidden();
    });
  }

  function readLocal(name: string): Promise<string> {
    return window().page.evaluate(
      `(async () => (await (await ${disk}.getFileHandle('${name}')).getFile()).text())()`,
    );
  }

  it('exports events', async () => {
    await window().runCommand('CloudHSM: Export Events…');
    await window().pick('Table for a spreadsheet');
    await chooseLocal('events.csv');
    await window().notification('20 events are in events.csv');
    assert.equal((await readLocal('events.csv')).trimEnd().split('\r\n').length, 21);
  });

  it('writes a report, and its checkpoint with a second dialog', async () => {
    await window().runCommand('CloudHSM: Write Report…');
    const list = window().page.locator('.quick-input-list');
    await list.getByText('2026-03', { exact: true }).click();
    await list.getByText('Do not verify').click();
    await chooseLocal('report.html');
    assert.doesNotMatch(await window().notification('The report is in report.html.'), /checkpoint/);
    assert.match(await readLocal('report.html'), /<\/html>\s*$/);
    await window().notification('The report’s checkpoint is not saved yet');
    await takePicture(window(), 'report-local');
    await window().page.getByRole('button', { name: 'Save Checkpoint…' }).click();
    await chooseLocal('checkpoint.json');
    await window().notification('Keep checkpoint.json where log admins cannot edit it.');
    assert.match(
      JSON.stringify(JSON.parse(await readLocal('checkpoint.json'))),
      new RegExp(stream),
    );
  });

  it('refuses to download a stream, and names the empty file', async () => {
    await rowMenu(window(), stream, 'Download Stream…');
    await chooseLocal('stream.log');
    await window().notification(/only to a disk .* may have left an empty file, stream\.log\./);
  });
});

import * as assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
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
  // VS Code may reuse the document of a tab that has just closed, and that keeps its endpoint.
  before(async () => {
    endpoint = await startEndpoint();
    endpoint.store.seed(`/aws/cloudhsm/${cluster}`, stream, labEntries(Date.UTC(2026, 2, 2), 20));
  });
  after(() => endpoint.stop());

  const window = useWindow(() => ({
    settings: {
      'cloudhsm.rulesFile': '',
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

  async function openLocalLog(): Promise<void> {
    const log = labEntries(Date.UTC(2026, 2, 2), 20).map(({ message }) => `${message}\n\n`);
    await window().page.evaluate(`(async () => {
      const file = await ${disk}.getFileHandle('local.hsmaudit', { create: true });
      const writer = await file.createWritable();
      await writer.write(${JSON.stringify(log.join(''))});
      await writer.close();
      window.showOpenFilePicker = async () => [file];
      window.showDirectoryPicker = async () => ${disk}.getDirectoryHandle('cases', { create: true });
    })()`);
    await window().runCommand('File: Open File...');
    await chooseLocal('local.hsmaudit');
    await window().waitForEditor('local.hsmaudit');
  }

  it('says why a local log cannot be verified', async () => {
    await openLocalLog();
    await window().runCommand('CloudHSM: Verify Logs…');
    await window().notification('This log is on your own computer');
    await takePicture(window(), 'verify-local');
  });

  it('exports the evidence of a local log to a local folder, with checksums that match', async () => {
    await openLocalLog();
    await window().runCommand('CloudHSM: Export Evidence…');
    const proceed = window().page.getByRole('button', { name: 'Choose a Folder…' });
    await until('the folder is asked for', async () => {
      const row = window().page.locator('.quick-input-list .monaco-list-row').first();
      await row.click({ timeout: retryMs }).catch(ignoreTimeout);
      return proceed.isVisible();
    });
    await proceed.click();
    const message = await window().notification('The evidence is in');
    const folder = /cloudhsm-evidence-\w+/.exec(message)?.[0];
    const { SHA256SUMS: sums = '', ...files } = await window().page.evaluate<
      Record<string, string>
    >(`
      (async () => {
        const folder = await (await ${disk}.getDirectoryHandle('cases')).getDirectoryHandle('${folder}');
        const files = {};
        for await (const [name, file] of folder)
          files[name] = new TextDecoder('utf-8', { ignoreBOM: true }).decode(await (await file.getFile()).arrayBuffer());
        return files;
      })()`);
    const expected = Object.entries(files).map(
      ([name, text]) => `${createHash('sha256').update(text).digest('hex')}  ${name}`,
    );
    assert.deepEqual(sums.trimEnd().split('\n').toSorted(), expected.toSorted());
    await window().page.getByRole('button', { name: 'Show Manifest' }).click();
    await window().waitForEditor('manifest.json');
  });

  it('refuses a local rules file, and keeps the review for another file', async () => {
    await window().closeAll();
    await window().expandTreeRow('Sample cluster');
    await explorer.open('cluster-sampledemo2');
    await explorer.waitForFindings();
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    await explorer.findings.getByRole('button', { name: 'Mark as reviewed…' }).first().click();
    await window().enter('A planned test');
    await window().page.getByText('Who reviewed it?').first().waitFor();
    await window().enter('Ana');
    await chooseLocal('rules.json');
    await window().notification(/^Nothing was saved: .* an empty file, rules\.json\./);
    await takePicture(window(), 'rules-local');
    assert.doesNotMatch(await readFile(window().settingsFile, 'utf8'), /rules\.json/);
    await window().page.getByRole('button', { name: 'Choose Another File…' }).click();
    const file = path.join(window().folder!, 'ours.json');
    await window().saveAs('cloudhsm-rules.json', file);
    await until('the review is saved', async () =>
      (await readFile(file, 'utf8').catch(String)).includes('A planned test'),
    );
  });

  it('refuses to download a stream, and names the empty file', async () => {
    await rowMenu(window(), stream, 'Download Stream…');
    await chooseLocal('stream.log');
    await window().notification(/only to a disk .* may have left an empty file, stream\.log\./);
  });

  it('logs no error if the window closes before an export’s message is answered', async () => {
    const endedHosts = async () =>
      (await window().log.readHostLogs()).filter((text) => text.includes('exiting with code'));
    const before = await endedHosts();
    await window().runCommand('CloudHSM: Export Events…');
    await window().pick('Table for a spreadsheet');
    await chooseLocal('last.csv');
    await window().notification('20 events are in last.csv');
    await window().reload();
    await until('the old host has ended', async () => (await endedHosts()).length > before.length);
    await explorer.waitForCoverage(/20 events/);
    for (const entry of await window().log.readOwnHostEntries())
      assert.doesNotMatch(entry, /Channel has been closed/);
    await window().log.assertNoErrors();
  });
});

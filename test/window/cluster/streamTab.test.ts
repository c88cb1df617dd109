import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { documentedPage } from '../../fixtures/printedForms';
import { avoidMidnight } from '../../host/avoidMidnight';
import { until } from '../../host/until';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { editorAction, menuItem, rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

type Entries = ReturnType<typeof labEntries>;

const cluster = 'cluster-abcdefghij2';
const daysAgo = (days: number): number => Date.now() - days * 86_400_000;
const documentedEntries = (): Entries =>
  documentedPage().map((message) => ({
    message,
    timestamp: Number(/usecs:(\d{13})/.exec(message)?.[1]),
  }));
const fileEntries = labEntries(Date.UTC(2026, 0, 1));

describe('the tab of a stream', () => {
  let endpoint: Endpoint;
  /** Requests for this stream get no answer. */
  let stalledStream: string | undefined;
  beforeEach(async () => {
    stalledStream = undefined;
    endpoint = await startEndpoint({
      onRequest: ({ input }) => {
        if (stalledStream !== undefined && JSON.stringify(input).includes(stalledStream))
          endpoint.faults.add({ kind: 'latency', milliseconds: 3_600_000 }, { next: 1 });
      },
    });
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    files: {
      'notes.txt': 'Notes\n',
      'lab.hsmaudit': fileEntries.map(({ message }) => message).join('\n\n'),
    },
    size: { width: 1280, height: 800 },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));
  const explorer = new ExplorerPage(window);

  function seed(stream: string, entries: Entries): Entries {
    endpoint.store.seed(`/aws/cloudhsm/${cluster}`, stream, entries);
    return entries;
  }

  function listHsms(...ids: readonly string[]): void {
    const Hsms = ids.map((HsmId) => ({ HsmId, State: 'ACTIVE', AvailabilityZone: 'us-east-1a' }));
    endpoint.surroundings.clusters.push({
      ClusterId: cluster,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms,
    });
  }

  async function click(stream: string): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await window().expandTreeRow(cluster);
    await explorer.open(stream);
  }

  async function open(stream: string, count: string): Promise<void> {
    await click(stream);
    await explorer.waitForCoverage(new RegExp(`^${count} events`));
    await explorer.waitForCoverage(/None missing|May be an excerpt/);
    await explorer.row('Logged').waitFor();
  }

  /** Accepts the file that the dialog proposes, and reads it. */
  async function saveProposedFile(extension: string): Promise<string> {
    const input = window().page.locator('.quick-input-widget input[type="text"]');
    await until('a file is proposed', async () => (await input.inputValue()).endsWith(extension));
    const file = await input.inputValue();
    assert.equal(path.dirname(file), window().folder);
    await window().saveAs(extension, file);
    await window().notification(path.basename(file));
    return readFile(file, 'utf8');
  }

  function assertHolds(text: string, entries: Entries): void {
    assert.deepEqual(
      text.trim().split(/\s+(?=Time:)/),
      entries.map(({ message }) => message.trim()),
    );
  }

  async function assertExports(entries: Entries, stream = ''): Promise<void> {
    await window().pick('Raw text');
    assertHolds(await saveProposedFile(`${stream}-events.log`), entries);
  }

  function seedTwoStreams(): Entries {
    seed(labHsm(2), labEntries(daysAgo(2), 10));
    listHsms(labHsm(1), labHsm(2));
    return seed(labHsm(1), labEntries(daysAgo(1)));
  }

  it('has a button for Export Events… in its title bar', async () => {
    const entries = seedTwoStreams();
    await open(labHsm(1), '6');
    await window().page.getByRole('button', { name: 'Export Events…' }).waitFor();
    await takePicture(window(), 'export-button');
    await editorAction(window(), 'Export Events…');
    await assertExports(entries, labHsm(1));
  });

  it('keeps its stream through a search, an export and a reload, until the chip is removed', async () => {
    const entries = seedTwoStreams();
    await open(labHsm(1), '6');
    assert.equal(await explorer.search.inputValue(), '');
    assert.equal(await explorer.page.getByText('HSM', { exact: true }).count(), 0);
    await assertAccessible(explorer.page);
    await explorer.find('logout');
    await explorer.waitForCoverage(/^3 of 6 events/);
    await window().runCommand('CloudHSM: Export Events…');
    await assertExports(entries.filter(({ message }) => message.includes('CN_LOGOUT')));
    await window().reload();
    await explorer.waitForCoverage(/^3 of 6 events/);
    assert.equal(await explorer.search.inputValue(), 'logout');

    await explorer.scope.getByRole('button', { name: 'Show the whole cluster' }).click();
    await until(
      'only the tab of the cluster is open',
      async () => (await window().tabs()).join() === cluster,
    );
    await explorer.waitForCoverage(/^8 of 16 events/);
    assert.equal(await explorer.search.inputValue(), 'logout');
    assert.equal(await explorer.scope.isVisible(), false);
  });

  it('puts its stream in a link and in a saved search', async () => {
    seedTwoStreams();
    await open(labHsm(1), '6');
    await explorer.find('logout');
    await explorer.page.getByRole('button', { name: 'Save This Search…' }).click();
    await window().enter('Logouts');
    await explorer.row('Logged out').locator('.time').click({ button: 'right' });
    await menuItem(window(), 'Copy Link');
    const link = await explorer.waitForCopiedLink();
    await window().runCommand('View: Close All Editors');
    await explorer.openLink(link);
    await explorer.waitForCoverage(/^3 of 6 events/);
    assert.deepEqual(await window().tabs(), [labHsm(1)]);
    assert.equal(await explorer.search.inputValue(), 'logout');

    await explorer.open(cluster);
    await explorer.waitForCoverage(/^16 events/);
    await explorer.search.fill('Logouts');
    await explorer.page.getByRole('option', { name: /Logouts.*saved/ }).click();
    await explorer.waitForCoverage(/^3 of 16 events/);
  });

  it('shows a finding about the whole cluster in Findings, but not in its banner', async () => {
    seedTwoStreams();
    endpoint.surroundings.trail.push({
      eventID: 'deletion',
      eventName: 'DeleteLogStream',
      eventSource: 'logs.amazonaws.com',
      eventTime: new Date(daysAgo(1.5)).toISOString(),
      userIdentity: { userName: 'mallory' },
      requestParameters: { logGroupName: `/aws/cloudhsm/${cluster}`, logStreamName: labHsm(3) },
    });
    await open(labHsm(1), '6');
    await explorer.page.getByRole('tab', { name: /^Findings, [1-9]/ }).click();
    await explorer.findings.getByText('mallory deleted the log stream').first().waitFor();
    assert.doesNotMatch((await explorer.page.locator('.banners').textContent()) ?? '', /mallory/);
  });

  it('starts no billed session when it is left for the cluster while paused', async () => {
    seedTwoStreams();
    await open(labHsm(1), '6');
    await explorer.page.getByRole('button', { name: 'Live' }).click();
    await until('the live tail is open', () => endpoint.live.count === 1);
    await window().runCommand('CloudHSM: Pause Live Events');
    await until('the live tail is closed', () => endpoint.live.count === 0);
    await explorer.scope.getByRole('button', { name: 'Show the whole cluster' }).click();
    await explorer.waitForCoverage(/^16 events/);
    await explorer.page.locator('.live[aria-pressed="false"]').waitFor();
    assert.equal(endpoint.live.count, 0);
  });

  it('separates live events from earlier ones with a “New since” row', async () => {
    // No fold spans two days.
    await avoidMidnight(60_000);
    const entries = labEntries(Date.now() - 60_000, 10);
    seed(labHsm(1), entries.slice(0, 8));
    listHsms(labHsm(1));
    await open(labHsm(1), '8');
    await explorer.page.getByRole('button', { name: 'Live' }).click();
    await until('the live tail is open', () => endpoint.live.count === 1);
    seed(labHsm(1), entries.slice(8));
    await explorer.waitForCoverage(/^10 events/);
    await explorer.row(/^↑ New since .*\d\d:\d\d$/).waitFor();
    const rows = await explorer.page.locator('.rows .row:not(.day)').allInnerTexts();
    assert.match(rows.join('|'), /^[^|×]*Logged out\|[^|×]*Logged in\|↑ New since[^|]*\|[^|]*4×/);
    await assertAccessible(explorer.page);
    await takePicture(window(), 'stream-live');
  });

  it('shows events like those that AWS documents, and saves them from the palette', async () => {
    const entries = documentedEntries();
    seed(labHsm(1), entries);
    await open(labHsm(1), '29');
    await takePicture(window(), 'stream-documented');
    await window().runCommand('File: Save As...');
    await assertExports(entries, labHsm(1));
  });

  it('shows a retired HSM of a busy cluster, and saves it with the Save As shortcut', async () => {
    const entries = seed(labHsm(1), labEntries(daysAgo(200)));
    for (const number of [2, 3]) seed(labHsm(number), labEntries(daysAgo(1) + number, 60_000));
    listHsms(labHsm(2), labHsm(3));
    await open(labHsm(1), '6');
    await takePicture(window(), 'stream-retired');
    await explorer.search.press(shortcuts.saveAs);
    await assertExports(entries);
  });

  it('shows one of 400 streams without lanes, and saves it', async () => {
    const streams = Array.from({ length: 400 }, (_, age) =>
      seed(labHsm(age), labEntries(daysAgo(age + 1))),
    );
    listHsms(labHsm(0));
    await open(labHsm(15), '6');
    assert.equal(await explorer.page.locator('.chart g:has(.span)').count(), 0);
    await takePicture(window(), 'stream-of-many');
    await window().runCommand('File: Save As...');
    await assertExports(streams[15]!);
  });

  it('ignores an old stream of the same cluster, and notes a missing permission without a warning', async () => {
    seed(labHsm(1), documentedEntries());
    seed(labHsm(2), labEntries(daysAgo(0.01), 400));
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
    await open(labHsm(2), '400');
    await explorer.waitForCoverage(/None missing.*cloudhsm:DescribeClusters/);
    await takePicture(window(), 'stream-denied');
    assert.equal(await explorer.page.locator('.banners .high, .coverage .isWarning').count(), 0);
  });

  it('exports before the other streams are read, unless the format names senders', async () => {
    const entries = seed(labHsm(1), labEntries(daysAgo(1), 3000));
    seed(labHsm(2), labEntries(daysAgo(2)));
    stalledStream = labHsm(2);
    await click(labHsm(1));
    await explorer.row('Logged').waitFor();
    await window().runCommand('CloudHSM: Export Events…');
    await assertExports(entries);
    await window().runCommand('CloudHSM: Export Events…');
    await window().pick('CSV');
    await window().notification('Reading the rest of the cluster');
    stalledStream = undefined;
    await editorAction(window(), 'Reload Events');
    assert.equal((await saveProposedFile('.csv')).trim().split('\r\n').length, 1 + entries.length);
  });

  it('exports the matches with Save As if the stream is a file', async () => {
    await window().openFile('lab.hsmaudit');
    await editorAction(window(), 'Open Log Decoded');
    await explorer.waitForReplay();
    await explorer.find('opcode:CN_LOGOUT');
    await window().runCommand('File: Save As...');
    await assertExports(
      fileEntries.filter(({ message }) => message.includes('CN_LOGOUT')),
      'lab',
    );
  });

  it('saves a stream with an odd name in each form, and leaves other tabs to VS Code', async () => {
    const name = 'lab/a "b", c';
    const entries = seed(name, labEntries(daysAgo(3)));
    seed(`${name} copy`, entries);
    await open(name, '6');
    const item = (label: RegExp) => window().page.getByRole('menuitem', { name: label });
    await until('the menu has caught up with the active tab', async () => {
      await window().closePrompts();
      await window().page.locator('.tab.active').click();
      await item(/^Application Menu/).click();
      await item(/^File$/).hover();
      return item(/^Save As/).isEnabled();
    });
    await menuItem(window(), /^Save As/);
    await assertExports(entries);

    await editorAction(window(), 'Show as Text');
    await window().line('CN_LOGOUT');
    await window().page.keyboard.press(shortcuts.saveAs);
    assert.equal((await saveProposedFile('.hsmdecoded')).match(/CN_LOG/g)?.length, 6);

    await rowMenu(window(), name, 'Open Stream as Raw Text');
    await window().line('Sequence No');
    await window().runCommand('File: Save As...');
    assertHolds(await saveProposedFile('.hsmaudit'), entries);

    await window().openFile('notes.txt');
    await window().runCommand('File: Save As...');
    await window().saveAs('notes.txt', path.join(window().folder!, 'other.txt'));
    await window().waitForEditor('other.txt');
  });
});

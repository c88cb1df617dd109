import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { loginOf } from '../../extension/auditTexts';
import { until } from '../../host/until';
import { takePicture } from '../pictures';
import { menuItem, rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const cluster = 'cluster-abcdefghij2';
const logGroup = `/aws/cloudhsm/${cluster}`;
const streams = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb'] as const;
const eventTimeMs = Date.UTC(2025, 2, 1, 3, 12);

describe('several rows of the tree', () => {
  let endpoint: Endpoint;

  beforeEach(async () => {
    endpoint = await startEndpoint();
    for (const stream of streams)
      endpoint.store.seed(logGroup, stream, [{ timestamp: eventTimeMs, message: loginOf(stream) }]);
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    files: { 'notes.txt': '' },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': ['prod', 'test'].map((name) => ({
        name,
        region: 'us-east-1',
        endpoint: endpoint.url,
      })),
    },
  }));
  const selected = () => window().page.locator('.part.sidebar .monaco-list-row.selected');

  async function showStreams(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await window().expandTreeRow(cluster);
  }

  /** Selects rows without opening any. */
  async function select(...labels: readonly string[]): Promise<void> {
    const modifiers: ['ControlOrMeta'] = ['ControlOrMeta'];
    const position = { x: 90, y: 10 };
    while ((await selected().count()) > 0) await selected().first().click({ modifiers, position });
    for (const label of labels)
      await (await window().treeRow(label)).click({ modifiers, position });
    await until('they are selected', async () => (await selected().count()) === labels.length);
  }

  /** VS Code may still have the text of a stream that an earlier test has opened. */
  async function selectNewStreams(...names: readonly string[]): Promise<void> {
    for (const [at, name] of names.entries())
      endpoint.store.seed(logGroup, name, [
        { timestamp: eventTimeMs - at, message: loginOf(name) },
      ]);
    await showStreams();
    await select(...names);
  }

  async function openMenu(label: string): Promise<readonly string[]> {
    await (await window().treeRow(label)).click({ button: 'right' });
    const items = window().page.locator('.monaco-menu .action-label:not(.separator)');
    await items.first().waitFor();
    return items.allTextContents();
  }

  it('have only the items that act on all of them, if they are streams', async () => {
    await showStreams();
    await select(...streams);
    assert.deepEqual(await openMenu(streams[1]), [
      'Open Stream Decoded',
      'Open Stream as Raw Text',
      'Download Stream…',
      'Copy Name',
      'Copy ARN',
      'Open in AWS Console',
      'Add to Favourites',
    ]);
    await takePicture(window(), 'tree-several');
    await window().page.keyboard.press('Escape');

    await select(streams[0]);
    assert.ok((await openMenu(streams[0])).includes('Show Live Events'));
  });

  it('open as raw text, each in its tab', async () => {
    await showStreams();
    await select(...streams);
    await rowMenu(window(), streams[1], 'Open Stream as Raw Text');
    await until('both are open', async () => {
      const tabs = (await window().tabs()).join();
      return streams.every((stream) => tabs.includes(stream));
    });
  });

  it('leave other rows their menus, whose dialogs name the clicked row', async () => {
    const { page } = window();
    await showStreams();
    await select(...streams);
    await rowMenu(window(), cluster, 'Write Report…');
    await page.getByText(`Write a report on which period of ${cluster}?`).first().waitFor();
    await window().closePrompts();
    await select('prod', 'test');
    await rowMenu(window(), 'test', 'Change the Region of a Connection…');
    await page.getByText('Change the region of test').first().waitFor();
  });

  it('open as raw text past those that fail, which one message names', async () => {
    const last = 'hsm-fffffffffff';
    await selectNewStreams('hsm-ddddddddddd', 'hsm-eeeeeeeeeee', last);
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents', next: 2 });
    await rowMenu(window(), last, 'Open Stream as Raw Text');
    await window().notification(/hsm-[de]+, hsm-[de]+ could not be opened/);
    await takePicture(window(), 'open-several');
    await window().line(last);
  });

  it('stop opening as raw text on Cancel', async () => {
    await selectNewStreams('hsm-ggggggggggg', 'hsm-hhhhhhhhhhh');
    const held = { kind: 'latency', milliseconds: 0, until: new Promise(() => undefined) } as const;
    endpoint.faults.add(held, { operation: 'GetLogEvents', next: 1 });
    await rowMenu(window(), 'hsm-hhhhhhhhhhh', 'Open Stream as Raw Text');
    await window().page.getByRole('button', { name: 'Cancel' }).click();
    await window().openFile('notes.txt');
    assert.deepEqual(await window().tabs(), ['notes.txt']);
    assert.equal(
      endpoint.requests.filter(({ operation }) => operation === 'GetLogEvents').length,
      1,
    );
  });

  it('ask only once whether to open the AWS console, if the answer is Cancel', async () => {
    const dialog = window().page.locator('.monaco-dialog-box');
    await showStreams();
    await select(...streams);
    await rowMenu(window(), streams[1], 'Open in AWS Console');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await window().openFile('notes.txt');
    assert.equal(await dialog.count(), 0);
  });

  it('become favourites together, and their names are copied', async () => {
    const stars = window().page.locator('.custom-view-tree-node-item-icon.codicon-star-full');
    await showStreams();
    await select(...streams);
    await rowMenu(window(), streams[1], 'Add to Favourites');
    await until('both have a star', async () => (await stars.count()) === 2);
    await rowMenu(window(), streams[1], 'Remove from Favourites');
    await until('none has a star', async () => (await stars.count()) === 0);
    await rowMenu(window(), streams[1], 'Copy Name');
    await window().openFile('notes.txt');
    await window().page.keyboard.press('ControlOrMeta+V');
    await until(
      'both names are pasted',
      async () => (await window().lineTexts()).toSorted().join() === streams.join(),
    );
  });

  it('are downloaded into one folder, past one that fails, and replace no file', async () => {
    const folder = window().folder!;
    const empty = 'hsm-ccccccccccc';
    endpoint.store.seed(logGroup, empty, []);
    writeFileSync(path.join(folder, `${streams[0]}.log`), 'earlier');
    await showStreams();
    await select(empty, ...streams);
    await openMenu(empty);
    await menuItem(window(), 'Download Stream…');
    await window().page.getByRole('button', { name: 'Download Here' }).click();
    await window().notification(`${empty}.log was not saved: the stream has no events.`);
    await window().notification('Saved 2 of 3 streams');
    await takePicture(window(), 'download-several');
    const read = (name: string): string => readFileSync(path.join(folder, name), 'utf8').trimEnd();
    assert.equal(read(`${streams[0]}.log`), 'earlier');
    assert.equal(read(`${streams[0]}-2.log`), loginOf(streams[0]));
    assert.equal(read(`${streams[1]}.log`), loginOf(streams[1]));
  });

  it('stay selected through Refresh, also on a later page', async () => {
    const older = (index: number): string => `hsm-old${String(index).padStart(2, '0')}`;
    for (let index = 1; index <= 56; index++)
      endpoint.store.seed(logGroup, older(index), [
        { timestamp: eventTimeMs - index * 2, message: 'Time: ' },
      ]);
    await showStreams();
    await select(streams[0]);
    await window().page.keyboard.press('End');
    await (await window().treeRow('Load more…')).click();
    await window().treeRow(older(49));
    await window().page.keyboard.press('End');
    await select(older(49), older(50));
    endpoint.store.seed(logGroup, 'hsm-new', [{ timestamp: eventTimeMs - 103, message: 'Time: ' }]);
    await window().runCommand('CloudHSM: Refresh');
    await window().treeRow('hsm-new');
    const labels = await selected().locator('.label-name').allTextContents();
    assert.deepEqual(labels, [older(49), older(50)]);
    await window().runCommand('CloudHSM: Copy Name');
    await window().openFile('notes.txt');
    await window().page.keyboard.press('ControlOrMeta+V');
    await until(
      'both names are pasted',
      async () => (await window().lineTexts()).join() === labels.join(),
    );
  });
});

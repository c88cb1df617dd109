import * as assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { fillWithSample } from '../../endpoint/sampleData';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { until } from '../../host/until';
import { takePicture } from '../pictures';
import { modifier, shortcuts } from '../shortcuts';
import { editorAction, rowAction, rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const cluster = 'cluster-sampledemo2';
const busy = 'cluster-busy';
const manyStreams = 120;
const pageSize = 60;

describe('a connection to CloudWatch Logs in the window', () => {
  const endpoints: Endpoint[] = [];
  let endpoint: Endpoint;
  /** A new name for each test, because VS Code keeps a closed document for some minutes. */
  let prod = '';
  let tests = 0;

  beforeEach(async () => {
    prod = `prod-${++tests}`;
    endpoint = await start({ events: pageSize });
    await fillWithSample(endpoint, new SampleSource());
    for (let i = 0; i < manyStreams; i++) {
      const name = `hsm-${String(i).padStart(3, '0')}`;
      const event = { timestamp: Date.UTC(2026, 0, 1) + i * 60_000, message: 'Time: ' };
      endpoint.store.seed(`/aws/cloudhsm/${busy}`, name, [event]);
    }
    (await start()).faults.add({ kind: 'accessDenied' });
    await start();
  });
  afterEach(() => Promise.all(endpoints.splice(0).map(({ stop }) => stop())));

  async function start(pageLimits = {}): Promise<Endpoint> {
    const started = await startEndpoint({ pageLimits });
    endpoints.push(started);
    return started;
  }

  const window = useWindow(() => ({
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [prod, 'denied', 'no clusters'].map((name, index) => ({
        name,
        region: 'us-east-1',
        endpoint: endpoints[index]?.url,
      })),
    },
  }));

  async function expand(...labels: readonly string[]): Promise<void> {
    await window().showSideBar('CloudHSM');
    for (const label of labels) await window().expandTreeRow(label);
  }

  async function openStream(): Promise<void> {
    await expand(prod, cluster);
    const stream = longestStream();
    await rowMenu(window(), stream, 'Open Stream as Raw Text');
    await window().waitForEditor(stream);
  }

  it('makes no request until it is expanded, then lists its clusters and streams @journey', async () => {
    await window().showSideBar('CloudHSM');
    await window().treeRow(prod);
    assert.equal(endpoint.requests.length, 0);
    await window().expandTreeRow(prod);
    await window().expandTreeRow(cluster);
    await window().page.locator('.monaco-list-row[aria-level="3"]').first().waitFor();
    const [health, ...streams] = (await window().treeRows()).filter(({ level }) => level === 3);
    assert.equal(health?.label, 'Health');
    assert.equal(streams.length, 4);
    assert.deepEqual(endpoint.requests.map(({ operation }) => operation).sort(), [
      'DescribeClusters',
      'DescribeLogGroups',
      'DescribeLogStreams',
    ]);
  });

  it('runs a command from the palette on the selected row', async () => {
    await expand(prod);
    const { page } = window();
    const row = await window().treeRow(cluster);
    // The row is redrawn once CloudHSM has answered.
    await row.getByText(/copy or deleted/).waitFor({ state: 'attached' });
    // With a modifier, a click toggles the selection and does not open the row.
    await until('the row is selected', async () => {
      if ((await row.getAttribute('aria-selected')) === 'true') return true;
      await row.click({ modifiers: [modifier] });
      return false;
    });
    await window().runCommand('CloudHSM: Copy ARN');
    const arn = `arn:aws:logs:us-east-1:123456789012:log-group:/aws/cloudhsm/${cluster}`;
    const clipboard = () => page.evaluate<string>('navigator.clipboard.readText()');
    await until(`${arn} is copied`, async () => (await clipboard()) === arn);
  });

  it('opens a stream at its newest events, and loads older ones from the title bar @journey', async () => {
    await openStream();
    const first = await firstEvent();
    await openOlderEvents();
    assert.notEqual(await firstEvent(), first);
  });

  it('keeps the visible events on screen when older ones are added above', async () => {
    await openStream();
    const first = await firstEvent();
    const { page: view } = window();
    // Scrolled to the top, with the cursor still where the stream was opened.
    await view.keyboard.press(shortcuts.goToEnd);
    await firstNumber().waitFor({ state: 'hidden' });
    await until('the first line is on screen', async () => {
      await view.keyboard.press(shortcuts.scrollPageUp);
      return isFirstLineWhole();
    });
    // The lenses above it may still be hidden.
    await view.keyboard.press(shortcuts.scrollPageUp);
    await openOlderEvents();
    await takePicture(window(), 'older-events');
    const shown = await window().lineTexts();
    assert.ok(shown.includes(first), `what was read is gone: ${shown.slice(0, 3).join(' | ')}`);
  });

  it('fetches newer events from the button in the title bar', async () => {
    await openStream();
    const event = {
      timestamp: Date.UTC(2026, 4, 1),
      message: 'Time: 05/01/26 00:00:00.000000, usecs:1777593600000000\nSequence No : 0x7f00\n',
    };
    endpoint.store.seed(`/aws/cloudhsm/${cluster}`, longestStream(), [event]);
    await editorAction(window(), 'Fetch Newer Events');
    await window().page.locator('.statusbar-item', { hasText: '1 newer event came in' }).waitFor();
    await window().page.keyboard.press(shortcuts.goToEnd);
    await window().line('Sequence No : 0x7f00');
  });

  it('stops fetching on Cancel, and opens no tab', async () => {
    await expand(prod, cluster);
    endpoint.faults.add({ kind: 'latency', milliseconds: 30_000 }, { operation: 'GetLogEvents' });
    const { page } = window();
    const tabs = await window().tabs();
    await rowMenu(window(), longestStream(), 'Open Stream as Raw Text');
    assert.match(await window().notification('Fetching'), /^Fetching the newest events of/);
    await takePicture(window(), 'fetching');
    await page.locator('.notification-toast .monaco-button', { hasText: 'Cancel' }).click();
    await page.locator('.notification-toast').waitFor({ state: 'detached' });
    assert.deepEqual(await window().tabs(), tabs);
    assert.deepEqual(await window().notifications(), []);
  });

  it('loads a long list page by page with Load more…', async () => {
    await expand(prod, busy);
    const { page } = window();
    // The Health row comes before the streams.
    const count = async (label: string): Promise<number> => {
      const row = page.locator('.monaco-list-row[aria-level="3"]', { hasText: label }).last();
      return Number(await row.getAttribute('aria-setsize'));
    };
    let next = '';
    for (const loaded of [50, 100]) {
      await scrollTo('Load more…');
      assert.equal(await count('Load more…'), loaded + 2);
      if (loaded === 50) await takePicture(window(), 'load-more');
      await (await window().treeRow('Load more…')).click();
      await page.locator(`.monaco-list-row[aria-level="3"][aria-setsize="${loaded}"]`).waitFor({
        state: 'detached',
      });
      next = `hsm-${String(manyStreams - loaded - 1).padStart(3, '0')}`;
      await scrollTo(next);
    }
    assert.equal(await count(next), manyStreams + 1);
  });

  it('recovers from a denied request after Try Again', async () => {
    const denied = endpoints[1];
    assert.ok(denied);
    await expand('denied');
    await window().treeRow('No permission');
    denied.faults.clear();
    denied.store.seed('/aws/cloudhsm/cluster-granted', 'hsm-a', []);
    await rowAction(window(), 'No permission', 'Try Again');
    await window().treeRow('cluster-granted');
    assert.deepEqual(
      (await window().treeRows()).filter(({ label }) => label === 'No permission'),
      [],
    );
  });

  it('offers another region if it has no clusters, and tests the new region', async () => {
    await expand('no clusters');
    const offer = await window().treeRow('Change the region…');
    await takePicture(window(), 'no-clusters');
    await offer.click();
    endpoints.at(-1)?.store.seed('/aws/cloudhsm/cluster-elsewhere', 'hsm-a', []);
    await window().pick('eu-west-1');
    await window().notification('The connection "no clusters" works.');
    await window().treeRow('cluster-elsewhere');
    await takePicture(window(), 'other-region');
  });

  it('restores a stream after a window reload, and requests only new events', async () => {
    await openStream();
    await firstEvent();
    await openOlderEvents();
    const first = await firstEvent();
    const requestCount = (): number =>
      endpoint.requests.filter(({ operation }) => operation === 'GetLogEvents').length;
    const before = requestCount();
    await window().reload();
    await window().waitForEditor(longestStream());
    assert.equal(await firstEvent(), first);
    const forStream = requestCount() - before;
    assert.ok(forStream <= 6, `${forStream} requests for a stream of which nothing is new`);
  });

  function longestStream(): string {
    const streams = [...endpoint.store.group(`/aws/cloudhsm/${cluster}`).streams.values()];
    streams.sort((one, other) => other.events.length - one.events.length);
    return streams[0]?.name ?? '';
  }

  /** Clicks the button while the first line is visible, and waits for older events above it. */
  async function openOlderEvents(): Promise<void> {
    const statusMessage = window().page.locator('.statusbar-item', {
      hasText: /\d+ older events? came in above\./,
    });
    await editorAction(window(), 'Open Older Events');
    // The message shows for only a few seconds.
    await Promise.all([statusMessage.waitFor(), firstNumber().waitFor({ state: 'hidden' })]);
  }

  /** The `Time` line of the first event. */
  async function firstEvent(): Promise<string> {
    await window().goToLine(1);
    await firstNumber().waitFor();
    const [line = ''] = await window().lineTexts();
    return line;
  }

  /** The first line's number in the gutter, if visible. */
  function firstNumber(): Locator {
    return window()
      .page.locator('.editor-group-container.active .line-numbers')
      .filter({ hasText: /^1$/ });
  }

  /** Whether all of the first line is on screen. `isVisible` is true for a partly hidden line too. */
  async function isFirstLineWhole(): Promise<boolean> {
    if (!(await firstNumber().isVisible())) return false;
    const editor = window().page.locator('.editor-group-container.active .monaco-editor').first();
    const [line, frame] = await Promise.all([firstNumber().boundingBox(), editor.boundingBox()]);
    return line !== null && frame !== null && line.y >= frame.y;
  }

  /** Scrolls to a tree row with the mouse wheel. */
  async function scrollTo(label: string): Promise<void> {
    const { page } = window();
    const tree = page.locator('.part.sidebar .monaco-list').first();
    const row = tree
      .locator('.monaco-list-row')
      .filter({ has: page.getByText(label, { exact: true }) });
    await tree.hover();
    for (let i = 0; i < 40 && !(await row.isVisible()); i++) {
      await page.mouse.wheel(0, 400);
      await page.waitForTimeout(50);
    }
    await row.waitFor();
  }
});

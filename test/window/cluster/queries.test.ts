import * as assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { fillWithSample } from '../../endpoint/sampleData';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const cluster = 'cluster-sampledemo2';

describe('a query with Logs Insights in the window', () => {
  let endpoint: Endpoint;
  /** Emits each request under its operation name. */
  const requests = new EventEmitter();

  beforeEach(async () => {
    endpoint = await startEndpoint({ onRequest: ({ operation }) => requests.emit(operation) });
    await fillWithSample(endpoint, new SampleSource());
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    size: { width: 1500, height: 850 },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));

  async function openQuery(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await rowMenu(window(), cluster, 'Query with Logs Insights', 'Browse');
    const { page } = window();
    await page.locator('.quick-input-title', { hasText: `Query ${cluster}` }).waitFor();
    await takePicture(window(), 'query-library');
    await page.locator('.quick-input-box input').fill('failed logins');
    await page.keyboard.press('Enter');
    await window().line('# connection: prod');
    await window().line('# Failed logins by user');
    await page.locator('.codelens-decoration', { hasText: 'Run Query' }).waitFor();
  }

  it('is chosen from the library, and opens as a document with a Run Query lens', async () => {
    await openQuery();
    await takePicture(window(), 'query-document');
  });

  it('runs over a changed range, and shows a result table with the cost of the scan @journey @mac', async () => {
    await openQuery();
    const { page } = window();
    await window().runCommand('CloudHSM: Change the Range of This Query…');
    await page.locator('.quick-input-title', { hasText: 'range' }).waitFor();
    await page.locator('.quick-input-box input').fill('2026-03-01 to 2026-06-01');
    await page.keyboard.press('Enter');
    await window().line('# range: 2026-03-01T00:00:00Z to 2026-06-01T23:59:59.999Z');
    await page.keyboard.press(shortcuts.runQuery);
    await window().waitForEditor('.hsmresult');
    await window().line('userName');
    const lines = await window().lineTexts();
    assert.ok(lines.some((line) => /^! Scanned .*: less than \$0\.01/.test(line)));
    assert.ok(lines.some((line) => /^\w+ +\d+ +2026-/.test(line)));
    await takePicture(window(), 'query-result');
  });

  it('is stopped at the service if the window reloads while it runs', async () => {
    endpoint.faults.add(
      { kind: 'latency', milliseconds: 600_000 },
      { operation: 'GetQueryResults' },
    );
    await openQuery();
    const isPolled = once(requests, 'GetQueryResults');
    await window().page.keyboard.press(shortcuts.runQuery);
    await isPolled;
    const isStopped = once(requests, 'StopQuery');
    // VS Code backs up an untitled tab a second or two after a change, and gives no sign of it.
    await window().page.waitForTimeout(3000);
    await window().reload();
    await isStopped;
    await window().line('# connection: prod');
  });
});

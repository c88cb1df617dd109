import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { loginOf, someTimeUsecs } from '../../extension/auditTexts';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const refusal = { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' } as const;

/** More than the first page of a stream. */
const stored = Array.from({ length: 300 }, (_, row) => ({
  message: loginOf('payments_app', {
    sequence: row,
    usecs: someTimeUsecs + BigInt(row) * 4_000_000n,
    ...(row >= 290 && { response: refusal }),
  }),
  timestamp: Number(someTimeUsecs / 1000n) + row * 4000,
}));
const linesPerEvent = stored[0]!.message.trimEnd().split('\n').length + 1;

describe('the tab of a raw stream', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    endpoint.store.seed('/aws/cloudhsm/cluster-abcdefghij3', 'hsm-abcdefghij3', stored);
  });
  afterEach(() => endpoint.stop());

  const settings = () => ({
    'cloudhsm.showSample': false,
    'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
  });
  const window = useWindow(() => ({ settings: settings(), size: { width: 1280, height: 800 } }));
  const status = (text: string): Locator =>
    window().page.locator('.statusbar-item', { hasText: text });

  async function openStream(name = 'hsm-abcdefghij3'): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await window().expandTreeRow('cluster-abcdefghij3');
    await (await window().treeRow(name)).click({ button: 'right' });
    await window()
      .page.getByRole('menuitem', { name: 'Open Stream as Raw Text' })
      .click({ delay: 200 });
    await window().waitForEditor(name);
  }

  it('has a lens that opens the Findings of its cluster', async () => {
    await openStream();
    const link = window().page.locator('.codelens-decoration a:visible', { hasText: 'findings' });
    await link.first().waitFor();
    await takePicture(window(), 'stream-lenses');
    await link.first().click();
    await window().page.locator('.tab.active', { hasText: 'cluster-abcdefghij3' }).waitFor();
    const { page } = new ExplorerPage(window);
    await page.getByRole('tab', { name: /^Findings/, selected: true }).waitFor();
    await page.getByText('was refused 10 times').locator('visible=true').first().waitFor();
    await status('Open older events').waitFor({ state: 'hidden' });
  });

  const lens = (text: string): Locator =>
    window().page.locator('.codelens-decoration:visible', { hasText: text }).last();

  it('has all links below its text in sight, beside the sidebar', async () => {
    await openStream();
    await lens('10 failed').waitFor();
    const scrollBar = window().page.locator('.editor-instance .scrollbar.vertical').first();
    const edge = (await scrollBar.boundingBox())!;
    for (const text of ['Open older events', 'Fetch newer', 'findings', 'Open log decoded']) {
      const link = (await lens(text).locator('a', { hasText: text }).boundingBox())!;
      assert.ok(link.x + link.width <= edge.x, text);
      assert.ok(link.y + link.height <= edge.y + edge.height, text);
    }
  });

  it('shows a short stream at once, and calls it whole when AWS has said so', async () => {
    const name = 'hsm-abcdefghij4';
    endpoint.store.seed('/aws/cloudhsm/cluster-abcdefghij3', name, stored.slice(0, 2));
    const answer = endpoint.faults.hold({ operation: 'GetLogEvents', after: 1 });
    await openStream(name);
    await status('Open older events').waitFor();
    answer();
    await lens('The stream begins here').waitFor();
    await status('Open older events').waitFor({ state: 'hidden' });
    await lens('older').waitFor({ state: 'hidden' });
  });

  it('is not shared by two streams whose names differ only in case, nor after a reload', async () => {
    const users = { 'app-east': 'first_user', 'APP-East': 'second_user' };
    for (const [name, user] of Object.entries(users)) {
      const entry = { message: loginOf(user), timestamp: stored[0]!.timestamp };
      endpoint.store.seed('/aws/cloudhsm/cluster-abcdefghij3', name, [entry]);
    }
    for (const [name, user] of Object.entries(users)) {
      await openStream(name);
      await window().line(user);
      await window().runCommand('View: Keep Editor');
    }
    await window().reload();
    await window().line('second_user');
    await window().runCommand('View: Open Previous Editor');
    await window().line('first_user');
    assert.deepEqual(await window().tabs(), ['app-east.hsmaudit', 'APP-East.hsmaudit']);
  });

  it('offers older events if the fetched ones have no earlier failure, and goes to the nearest', async () => {
    const failures = [-4_000_000n, 162_000_000n].map((laterUsecs) => {
      const usecs = someTimeUsecs + laterUsecs;
      const message = loginOf('early_bird', { usecs, response: refusal });
      return { message, timestamp: Number(usecs / 1000n) };
    });
    endpoint.store.seed('/aws/cloudhsm/cluster-abcdefghij3', 'hsm-abcdefghij3', failures);
    await openStream();
    await window().goToLine(40);
    await window().runCommand('CloudHSM: Go to Previous Failure');
    await window().notification('No failure above among the fetched events');
    await takePicture(window(), 'stream-offer');
    await window().page.getByRole('button', { name: 'Fetch Older Events' }).click();
    assert.equal((await status(' of 12').innerText()).trim(), 'Failure 2 of 12');
  });

  it('fetches older events to go to a time before the fetched ones', async () => {
    await openStream();
    await window().runCommand('CloudHSM: Go to Event by Time…');
    const prompt = window().page.locator('.quick-input-widget', { hasText: 'Go to Event by Time' });
    await prompt.getByText('Shown here').waitFor();
    await window().page.keyboard.insertText(String(stored[5]!.timestamp));
    await prompt.getByText('Enter fetches older events').waitFor();
    await window().page.keyboard.press('Enter');
    await status(`Ln ${5 * linesPerEvent + 1},`).waitFor();
  });

  it('says that a look-up covers only the fetched events, and fetches an older sequence number', async () => {
    await openStream();
    await window().goToLine(stored[0]!.message.split('payments_app')[0]!.split('\n').length);
    for (const key of ['End', 'ArrowLeft', 'Shift+F12']) await window().page.keyboard.press(key);
    await status('Only the fetched events were searched').waitFor();
    await window().page.keyboard.press('Escape');
    await window().runCommand('CloudHSM: Go to Event by Sequence Number…');
    await window().page.locator('.quick-input-title', { hasText: 'Sequence Number' }).waitFor();
    await window().enter('5');
    await status(`Ln ${5 * linesPerEvent + 1},`).waitFor();
  });

  it('offers older events and warns of an incomplete fetch without any lens', async () => {
    await changeSettings(window(), { ...settings(), 'editor.codeLens': false });
    await openStream();
    await status('Open older events').click();
    await status('50 older events came in').waitFor();
    const clearFault = endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    await window().reload();
    await status('Incomplete fetch').waitFor();
    await takePicture(window(), 'stream-incomplete');
    clearFault();
    await status('Incomplete fetch').click();
    await status('Incomplete fetch').waitFor({ state: 'hidden' });
  });
});

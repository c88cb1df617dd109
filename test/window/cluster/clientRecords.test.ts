import assert from 'node:assert/strict';
import { themeSetting } from '../../host/themeSetting';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { changeSettings } from '../userSettings';
import { useWindow } from '../useWindow';

const records = [
  { level: 10, msg: 'Entering sign()' },
  { level: 20, msg: 'Cache has 12 keys' },
  { level: 30, msg: 'Order accepted', order: 'A-17', password: 'hunter22' },
  { level: 40, msg: 'Slow query' },
  { level: 50, msg: 'Could not save the order, because the database did not answer in time' },
  { level: 50, msg: 'C_Sign failed: CKR_DEVICE_ERROR', attempt: 3 },
  { level: 60, msg: 'Out of memory' },
].map((record, row) => JSON.stringify({ time: Date.UTC(2026, 2, 2, 9, 0, row), ...record }));

describe('an application’s JSON records in the explorer', () => {
  const size = { width: 1280, height: 800 };
  const settings = { 'editor.accessibilitySupport': 'on' };
  const window = useWindow(() => ({ files: { 'app.log': records.join('\n') }, size, settings }));
  const explorer = new ExplorerPage(window);

  beforeEach(async () => {
    await window().openFile('app.log');
    await window().page.getByRole('button', { name: 'Open Log Decoded' }).click();
    await explorer.waitForCoverage('7 client lines');
  });

  /** Selects a row, and returns what a screen reader is told about its raw text. */
  async function readDetails(message: string): Promise<string> {
    await explorer.row(message).locator('.time').click();
    const text = explorer.page.locator('.details pre', { hasText: message });
    return (await text.getAttribute('aria-description')) ?? '';
  }

  it('begin with their level, also for a screen reader, unless they are failures', async () => {
    for (const [message, label] of [
      ['Entering', /, TRACE Entering sign\(\)$/],
      ['Cache has', /, DEBUG Cache has/],
      ['Order accepted', /, INFO Order accepted$/],
      ['Slow query', /, WARN Slow query$/],
      ['Could not save', /, ERROR Could not save .* in time$/],
      ['C_Sign', /, C_Sign failed: CKR_DEVICE_ERROR, failure$/],
      ['Out of memory', /, FATAL Out of memory$/],
    ] as const)
      assert.match((await explorer.row(message).getAttribute('aria-label')) ?? '', label);
    assert.deepEqual(await explorer.page.locator('.what strong').allTextContents(), [
      'FATAL ',
      'ERROR ',
      'WARN ',
    ]);
    assert.match(await readDetails('C_Sign'), /Level: ERROR\./);
  });

  it('are accessible with their levels in each theme, and in a narrow window', async () => {
    await readDetails('Slow query');
    for (const [theme, look] of [
      ['Light Modern', 'light'],
      ['Dark High Contrast', 'high-contrast'],
      ['Dark Modern', 'dark'],
    ] as const) {
      await changeSettings(window(), { ...settings, 'workbench.colorTheme': themeSetting(theme) });
      await explorer.page.locator(`body.vscode-${look}`).waitFor();
      await takePicture(window(), `client-levels-${look}`);
      await assertAccessible(explorer.page);
    }
    await window().page.setViewportSize({ width: 700, height: 700 });
    try {
      await explorer.row('Could not save').getByText('ERROR').click();
      await takePicture(window(), 'client-levels-narrow');
    } finally {
      await window().page.setViewportSize(size);
    }
  });

  it('are spoken in the details without their passwords, with help only if there are fields', async () => {
    const plain = await readDetails('Order accepted');
    assert.match(plain, /Level: INFO\. \{.*"order":"A-17", "password":"?\*{4}/);
    assert.doesNotMatch(plain, /hunter22|Up and Down/);
    assert.match(await readDetails('C_Sign'), /"attempt":3\}\. Up and Down explain each field\.$/);
  });
});

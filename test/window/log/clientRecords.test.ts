import * as assert from 'node:assert/strict';
import { recordWrappings } from '../../fixtures/recordWrappings';
import { themeSetting } from '../../host/themeSetting';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { editorAction } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const req = { id: 'r-81', url: '/v1/hsm/sign', headers: { cookie: 'sid=Qm7xT2pLw9' } };
const stack = 'Pkcs11Error: CKR_DEVICE_ERROR\n    at PKCS11.C_Sign (/app/pkcs11js/index.js:77:22)';
const records = [
  { level: 30, pin: 'app_cu:hunter22', msg: 'server started' },
  { level: 30, req, keyLabel: 'invoices', msg: 'order accepted' },
  { level: 50, err: { type: 'Error', message: 'read ECONNRESET' }, msg: 'cache unavailable' },
  { level: 50, req, err: { message: 'CKR_DEVICE_ERROR', stack }, msg: 'request errored' },
  { level: 50, error: 'pkcs11: 0xA0: CKR_PIN_INCORRECT', msg: 'cannot log in' },
  { level: 30, req, msg: 'request completed' },
].map((members, at) => {
  const timeMs = Date.UTC(2026, 2, 12, 3, at);
  return { timeMs, record: { time: timeMs, hostname: 'web-1', name: 'hsm-gateway', ...members } };
});
const files = {
  'lines.log': recordWrappings['JSON lines'](records),
  'cri.log': recordWrappings.CRI(records),
  'array.log': recordWrappings['an indented array'](records),
};

describe('a log of pino', () => {
  const window = useWindow(() => ({ files, size: { width: 1280, height: 800 } }));
  const explorer = new ExplorerPage(window);

  async function readProblems(file: string): Promise<readonly string[]> {
    const { page } = window();
    await window().openFile(file);
    await page.keyboard.press(shortcuts.problems);
    const problems = page.locator('.markers-panel .marker-message');
    await page
      .locator('.markers-panel', { hasText: new RegExp(`${file}[^]*CKR_PIN_INCORRECT`) })
      .waitFor();
    const texts = await problems.allInnerTexts();
    await takePicture(window(), `pino-problems-${file}`);
    await window().runCommand('View: Toggle Panel Visibility');
    await page.locator('.markers-panel').waitFor({ state: 'hidden' });
    return texts;
  }

  async function readDetails(row: string, hasText: string): Promise<string> {
    await explorer.row(row).locator('.time').click();
    await explorer.page.locator('.details .raw', { hasText }).waitFor();
    return explorer.page.locator('.details .meaning').innerText();
  }

  it('has the same rows, Problems and remedies as lines, after a prefix and as an array', async () => {
    const seen = [];
    for (const file of Object.keys(files)) {
      const problems = await readProblems(file);
      await editorAction(window(), 'Open Log Decoded');
      await explorer.row('server started').waitFor();
      const rows = await explorer.page.locator('.rows .row .what').allInnerTexts();
      const remedies = [];
      for (const code of ['CKR_PIN_INCORRECT', 'CKR_DEVICE_ERROR'])
        remedies.push(/What to do.*/.exec(await readDetails(code, code))![0]);
      await takePicture(window(), `pino-rows-${file}`);
      seen.push({ problems, rows, remedies });
      await window().closeAll();
    }
    const [first] = seen;
    assert.deepEqual(seen, [first, first, first]);
    assert.match(first!.problems.join('\n'), /^.*DEVICE_ERROR\n.*PIN_INCORRECT\n.*a password.*$/);
    assert.match(first!.rows.join('\n'), /^INFO order accepted$/m);
    assert.doesNotMatch(JSON.stringify(seen), /Qm7xT2|hunter22/);
  });

  it('has the whole record in the details and in a copy, without its password or cookie', async () => {
    await window().openFile('lines.log');
    await editorAction(window(), 'Open Log Decoded');
    await readDetails('server started', '"pin":****');
    await readDetails('request completed', '"cookie":****');
    await explorer.page.locator('.details').getByRole('button', { name: /^Copy/ }).first().click();
    const read = () => window().page.evaluate<string>('navigator.clipboard.readText()');
    await until('the record is copied', async () => (await read()).includes('request completed'));
    assert.doesNotMatch(await read(), /Qm7xT2/);
    for (const theme of ['Light Modern', 'Dark High Contrast'] as const) {
      await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
      await readDetails('order accepted', '"keyLabel":"invoices"');
      await takePicture(window(), `pino-details-${theme}`);
    }
  });
});

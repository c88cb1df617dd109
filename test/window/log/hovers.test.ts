import * as assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { scriptedTexts } from '../../fixtures/cluster/scriptedLog';
import { guideEvents, guideLog } from '../../fixtures/guideEvents';
import { themeSetting, type Theme } from '../../host/themeSetting';
import { until } from '../../host/until';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const [cluster, stream] = ['cluster-abcdefghij2', 'hsm-abcdefghij2'];

/** The expected hovers on the refused login of testuser, in every kind of document. */
const expected = {
  CN_LOGIN: /^User login · CN_LOGIN \(0xd\)\s+The login of testuser failed: wrong password\./,
  CN_MGMT_CMD: /^Management command · CN_MGMT_CMD \(0x0\)[^]*Other types: CN_CERT_AUTH_CMD/,
  RET_USER_LOGIN_FAILURE: /^Wrong password · RET_USER_LOGIN_FAILURE \(163\)[^]*What to do: /,
};
/** The lines of events in the file, and of the handle in a key's copy and creation. */
const lines = {
  refusal: 83,
  created: 193,
  handle: 212,
  newHandle: 201,
  copiedOut: 204,
  exported: 248,
};

function toEntries(messages: readonly string[]) {
  return messages
    .map((message) => ({ message, timestamp: Number(/usecs:(\d{13})/.exec(message)?.[1]) }))
    .sort((one, other) => one.timestamp - other.timestamp);
}

describe('the hovers of the events that AWS documents', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    endpoint.store.seed(`/aws/cloudhsm/${cluster}`, stream, toEntries(guideEvents('tab')));
  });
  afterEach(() => endpoint.stop());

  const settings = () => ({
    'cloudhsm.showSample': false,
    'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
  });
  const window = useWindow(() => ({ files: { 'audit.log': guideLog() }, settings: settings() }));
  const explorer = new ExplorerPage(window);
  const card = (): Locator => explorer.page.locator('.fieldHover:visible');
  const status = (text: string): Locator =>
    window().page.locator('.statusbar-item', { hasText: text });

  async function paste(): Promise<void> {
    await window().page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(guideLog())})`);
    await window().runCommand('File: New Untitled Text File');
    await window().waitForEditor('Untitled');
    await window().page.keyboard.press(shortcuts.paste);
  }

  /** Hovers over the first occurrence of a text from a line on. */
  async function hoverFrom(line: number, text: string): Promise<string> {
    await status('CloudHSM Audit Log').waitFor();
    await window().goToLine(line);
    const at = guideLog()
      .split('\n')
      .findIndex((one, index) => index >= line - 1 && one.includes(text));
    return window().hover(text, at + 1);
  }

  async function hoverInEditor(name: string): Promise<void> {
    for (const [text, pattern] of Object.entries(expected)) {
      assert.match(await hoverFrom(lines.refusal, text), new RegExp(pattern, 'm'));
      await takePicture(window(), `${name}-${text}`);
    }
  }

  async function openStream(row: string): Promise<void> {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await window().expandTreeRow(cluster);
    await explorer.open(stream);
    await explorer.waitForCoverage(/missing|May be an excerpt/);
    await explorer.row(row).locator('.time').click();
    await explorer.page.getByRole('heading', { name: row }).waitFor();
  }

  for (const theme of ['Dark Modern', 'Light Modern', 'Dark High Contrast'] satisfies Theme[]) {
    const mark = theme === 'Dark Modern' ? ' @journey' : '';
    it(`are the same in a file, pasted and in a stream, in ${theme}${mark}`, async () => {
      const name = `hovers-${theme.toLowerCase().replaceAll(' ', '-')}`;
      await changeSettings(window(), {
        ...settings(),
        'workbench.colorTheme': themeSetting(theme),
      });
      await window().openFile('audit.log');
      await hoverInEditor(`${name}-file`);
      assert.match(await hoverFrom(lines.exported, 'CN_WRAP_KEY'), /testuser \(inferred from/);
      await takePicture(window(), `${name}-export`);
      await paste();
      await hoverInEditor(`${name}-pasted`);
      await window().runCommand('View: Revert and Close Editor');
      await openStream('wrong password');
      for (const [text, pattern] of Object.entries(expected)) {
        await window().page.mouse.move(1, 1);
        await card().waitFor({ state: 'hidden' });
        await explorer.page.locator('.details pre').getByText(text).hover();
        assert.match(await card().innerText(), pattern);
        await takePicture(window(), `${name}-stream-${text}`);
      }
      await assertAccessible(explorer.page);
    });
  }

  it('link to each event on a key, in a file and in pasted text', async () => {
    for (const open of [() => window().openFile('audit.log'), paste]) {
      await open();
      for (const [hasText, line, from] of [
        ['Created', lines.created, lines.handle],
        ['Copied for another HSM', lines.copiedOut, lines.newHandle],
      ] as const) {
        await hoverFrom(from, '262152');
        await takePicture(window(), `hovers-key-${open === paste ? 'pasted' : 'file'}`);
        await window().page.locator('.monaco-hover a', { hasText }).click();
        await status(`Ln ${line},`).waitFor();
      }
    }
    await window().runCommand('View: Revert and Close Editor');
  });

  it('tell a key’s history on every HSM, and link from a stream to another HSM’s event', async () => {
    const texts = scriptedTexts([
      '0 a 1.1 LOGIN billing',
      '0.1 b 1.1 LOGIN billing',
      '60 a 1.1 GENERATE_KEY 4242',
      '61 a 1.1 EXTRACT_MASKED_OBJECT_USER 4242',
      '61.1 b 1.1 INSERT_MASKED_OBJECT_USER 4242',
      '600 b 1.1 WRAP_KEY 4242 !198',
      '900 b 1.1 WRAP_KEY 4242',
      '1200 a 1.1 DESTROY_OBJECT 4242',
    ]);
    for (const [hsm, text] of texts)
      endpoint.store.seed(
        '/aws/cloudhsm/cluster-twohsms2345',
        hsm,
        toEntries(text.trim().split('\n\n')),
      );
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('prod');
    await window().expandTreeRow('cluster-twohsms2345');
    await explorer.open('hsm-aaaaaaaaaaa');
    await explorer.row('Deleted key').locator('.time').click();
    const link = card().getByRole('button', { name: 'Exported' });
    await until('the hover has the events of the other HSM', async () => {
      await window().page.mouse.move(1, 1);
      await card().waitFor({ state: 'hidden' });
      await explorer.page.locator('.details pre').getByText('4242', { exact: true }).hover();
      return (await card().innerText()).includes('Exported');
    });
    await takePicture(window(), 'hovers-key-stream');
    assert.match(
      await card().innerText(),
      /Exported\s+on .*2026, \d\d:\d\d .*, by billing \(inferred\)/,
    );
    await link.click();
    await window().page.locator('.tab.active', { hasText: 'cluster-twohsms2345' }).waitFor();
    await explorer.waitForSelection('Exported key');
  });

  it('can be opened by keyboard in the explorer, and link to the login', async () => {
    await openStream('Exported key');
    const { keyboard } = window().page;
    await keyboard.press('Enter');
    await explorer.page.locator('pre:focus').waitFor();
    await keyboard.press('ArrowUp');
    await card().getByText('No key').waitFor();
    await keyboard.press('Escape');
    await card().waitFor({ state: 'hidden' });
    for (let field = 0; field < 5; field++) await keyboard.press('ArrowDown');
    await card().getByText('the login at 19:42:22').waitFor();
    await takePicture(window(), 'hovers-keyboard');
    await keyboard.press('Tab');
    await keyboard.press('Enter');
    await explorer.page.locator('.details pre', { hasText: '19:42:22.695884' }).waitFor();
  });

  it('fit a narrow window, over details that are aligned and need no scrolling', async () => {
    await openStream('wrong password');
    const parts = explorer.page.locator('.details .parts > div');
    for (const size of [
      { width: 1400, height: 900 },
      { width: 1280, height: 800 },
    ]) {
      await window().page.setViewportSize(size);
      await parts.first().hover();
      await takePicture(window(), `details-${size.width}`);
      assert.deepEqual(await explorer.hiddenDetails(), [0, 0]);
    }
    const values = ['CN_LOGIN', 'CN_MGMT_CMD', 'testuser'].map((text) =>
      parts.last().getByText(text).boundingBox(),
    );
    assert.equal(new Set((await Promise.all(values)).map((box) => Math.round(box!.x))).size, 1);
    await window().page.setViewportSize({ width: 800, height: 800 });
    await parts.last().getByText('RET_USER').hover();
    const box = (await card().boundingBox())!;
    await takePicture(window(), 'hovers-narrow');
    assert.ok(box.x + box.width <= 800, 'the hover is cut off');
  });
});

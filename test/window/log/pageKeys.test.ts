import * as assert from 'node:assert/strict';
import * as path from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import type { Overview } from '../../../src/answers/explorerModel/viewModel';
import { explorerStrings } from '../../../src/webview/explorer/explorerStrings';
import type { FromPage, ToPage } from '../../../src/webview/explorer/messages';
import { healthStrings } from '../../../src/webview/health/healthStrings';
import type { ToPage as ToHealth } from '../../../src/webview/health/messages';
import { incident, incidentDetails, incidentLines } from '../../fixtures/explorerPages';
import { pageOf, sessionsOf } from '../../fixtures/healthPages';
import { openBarePage, type BarePage } from '../../host/barePage';
import { launchBrowser } from '../../host/browser';
import { projectRoot } from '../../host/projectPaths';

describe('the keys that the pages take, and those that they leave to VS Code', () => {
  let browser: Browser;
  let page: Page;
  before(async () => {
    browser = await launchBrowser();
  });
  after(() => browser.close());
  afterEach(() => page.close());

  async function open<To>(script: string): Promise<BarePage<To, FromPage>> {
    const size = { width: 970, height: 800 };
    const file = path.join(projectRoot, 'dist', script);
    const view = await openBarePage<To, FromPage>(browser, file, { size });
    ({ page } = view);
    // VS Code listens in the same place, and also blocks undo and redo.
    await page.evaluate(`
      window.forwarded = [];
      addEventListener('keydown', (event) => {
        if (['Control', 'Meta', 'Alt', 'Shift'].includes(event.key)) return;
        forwarded.push(event.key);
        if (/^[yz]$/i.test(event.key) && (event.ctrlKey || event.metaKey)) event.preventDefault();
      })`);
    return view;
  }

  async function openExplorer(changes: Partial<Overview> = {}) {
    const view = await open<ToPage>('explorer.js');
    const overview = { ...incident, lines: incidentLines.length, ...changes };
    await view.send({ type: 'strings', strings: explorerStrings() });
    await view.send({ type: 'overview', overview, top: 0, selected: 1 });
    await view.send({ type: 'lines', version: overview.version, first: 0, lines: incidentLines });
    await view.send({ type: 'details', details: incidentDetails });
    const sent = async (type: FromPage['type']) =>
      (await view.sent()).filter((message) => message.type === type);
    return { view, overview, sent, grid: page.getByRole('treegrid') };
  }

  /** Presses keys, and returns those that reached VS Code. */
  async function press(target: Locator, ...keys: readonly string[]): Promise<readonly string[]> {
    await target.focus();
    for (const key of keys) await page.keyboard.press(key);
    return page.evaluate('forwarded.splice(0)');
  }

  async function assertTakesOnlyPlain(target: Locator, key: string): Promise<void> {
    const shortcuts = ['Control', 'Meta', 'Alt', 'Control+Alt'].map((held) => `${held}+${key}`);
    const where = `${key} in ${String(target)}`;
    assert.deepEqual(await press(target, ...shortcuts), [key, key, key, key], where);
    assert.deepEqual(await press(target, key), [], where);
  }

  const pretendSystem = (system: string) =>
    page.evaluate(
      `void Object.defineProperty(navigator, 'userAgent', { value: '${system}', configurable: true })`,
    );

  const selectedText = () => page.evaluate<string>('String(getSelection())');

  it('takes a plain key in each part of the explorer, but not with Ctrl, Cmd or Alt', async () => {
    const { grid } = await openExplorer();
    for (const [target, key] of [
      [grid, 'PageDown'],
      [grid, '/'],
      [grid, 'F12'],
      [page.getByRole('combobox'), 'ArrowDown'],
      [page.getByRole('slider'), 'Home'],
      [page.getByRole('separator'), 'ArrowUp'],
      [page.getByRole('button', { name: 'signing_app 6' }), 'ArrowDown'],
      [page.locator('.details pre'), 'Escape'],
      [page.locator('.menu > button'), 'ArrowDown'],
      [page.getByRole('menuitemradio').first(), 'ArrowUp'],
      [page.getByRole('tab', { name: 'Events' }), 'End'],
    ] as const)
      await assertTakesOnlyPlain(target, key);
  });

  it('does the same in Health, where a shortcut marks no time', async () => {
    const view = await open<ToHealth>('health.js');
    const one = Uint8Array.of(0);
    const timeline = {
      ...{ lanes: ['Users'], kinds: ['CN_CREATE_USER'], sources: ['hsm-a'] },
      ...{ times: Float64Array.of(60_000), kind: Uint32Array.of(0), source: Uint16Array.of(0) },
      ...{ lane: one, failed: one, isDuplicate: one },
    };
    await view.send({ type: 'strings', strings: healthStrings(), zone: undefined });
    await view.send({ type: 'page', page: pageOf([sessionsOf('hsm-a', [[0, 3]])]) });
    await view.send({ type: 'timeline', timeline, notes: [] });
    await assertTakesOnlyPlain(page.getByRole('slider', { name: /^Connections/ }), 'PageUp');
    const lanes = page.getByRole('slider', { name: /^Events/ });
    assert.deepEqual(await press(lanes, 'Control+m', 'Escape'), ['m', 'Escape']);
    for (const key of ['ArrowRight', '-', 'm', 'Escape']) await assertTakesOnlyPlain(lanes, key);
  });

  it('selects and copies the rows alone, also before the table’s length is known', async () => {
    const { view, overview, sent, grid } = await openExplorer({ hasMoreLines: true });
    assert.deepEqual(await press(grid, 'Control+a', 'Meta+c', 'Control+Shift+C'), ['C']);
    assert.deepEqual(await sent('copy'), []);
    const whole = { ...overview, hasMoreLines: false };
    await view.send({ type: 'overview', overview: whole, top: 0, selected: 1 });
    assert.deepEqual(await sent('copy'), [{ type: 'copy', isAll: true }]);
    assert.equal(await selectedText(), '');
  });

  it('copies whichever was selected last, text or rows', async () => {
    const { sent, grid } = await openExplorer();
    await page.getByRole('heading', { name: 'Login failed' }).click({ clickCount: 3 });
    assert.deepEqual(await press(grid, 'Control+c'), ['c']);
    assert.match(await selectedText(), /Login failed/);
    await page.locator('.rows .row', { hasText: 'Backup' }).click();
    assert.deepEqual(await press(grid, 'Control+c'), []);
    assert.deepEqual(await sent('copy'), [{ type: 'copy', isAll: false }]);
  });

  it('undoes and redoes typing in the search box, and searches again', async () => {
    const { sent } = await openExplorer();
    const search = page.getByRole('combobox');
    await search.pressSequentially('failed');
    await press(search);
    assert.deepEqual(await press(search, 'ControlOrMeta+z'), []);
    assert.notEqual(await search.inputValue(), 'failed');
    assert.deepEqual(await press(search, 'ControlOrMeta+Shift+Z'), []);
    assert.equal(await search.inputValue(), 'failed');
    assert.deepEqual((await sent('search')).at(-1), { type: 'search', text: 'failed', caret: 6 });
    assert.deepEqual(await press(search, 'Control+y', 'Meta+z'), []);
  });

  // Chromium on Linux has no command for Cmd+Z, and neither has that of a Mac's desktop.
  it('undoes and redoes by itself on a Mac', async () => {
    const { sent } = await openExplorer();
    await pretendSystem('Macintosh');
    const search = page.getByRole('combobox');
    await search.focus();
    await page.keyboard.insertText('failed');
    assert.deepEqual(await press(search, 'Meta+z'), []);
    assert.deepEqual((await sent('search')).at(-1), { type: 'search', text: '', caret: 0 });
    assert.deepEqual(await press(search, 'Meta+Shift+Z'), []);
    assert.equal(await search.inputValue(), 'failed');
  });

  it('leaves every key to an input method while that composes', async () => {
    await openExplorer();
    const search = page.getByRole('combobox');
    await search.focus();
    const session = await page.context().newCDPSession(page);
    for (const key of ['Enter', 'Escape', 'ArrowDown', 'F12']) {
      await session.send('Input.imeSetComposition', {
        text: 'か',
        selectionStart: 1,
        selectionEnd: 1,
      });
      assert.deepEqual(await press(search, key), [], key);
      assert.equal(await page.locator('input:focus').count(), 1, key);
    }
  });

  it('knows a character typed with AltGr, and a shortcut on a Cyrillic layout', async () => {
    const { grid } = await openExplorer();
    for (const event of [
      { key: '/', ctrlKey: true, altKey: true, modifierAltGraph: true },
      { key: 'а', code: 'KeyF', ctrlKey: true },
    ]) {
      await grid.focus();
      await grid.dispatchEvent('keydown', event);
      assert.equal(await page.locator('input:focus').count(), 1, event.key);
    }
  });

  it('leaves Escape if it has nothing to close, and the second key of a chord', async () => {
    const { sent, grid } = await openExplorer();
    const keys = ['Escape', 'ControlOrMeta+k', 'Shift+ArrowDown', 'ArrowDown'];
    assert.deepEqual(await press(grid, ...keys), ['Escape', 'k', 'ArrowDown']);
    assert.equal((await sent('select')).length, 1);
  });

  it('begins a chord only with the system’s own modifier, in a text box too', async () => {
    const { grid } = await openExplorer();
    for (const [system, own, other] of [
      ['Macintosh', 'Meta', 'Control'],
      ['X11; Linux', 'Control', 'Meta'],
    ] as const) {
      await pretendSystem(system);
      for (const target of [grid, page.getByRole('combobox')]) {
        assert.deepEqual(await press(target, `${own}+k`, 'ArrowDown'), ['k', 'ArrowDown'], system);
        assert.deepEqual(await press(target, `${other}+k`, 'ArrowDown'), ['k'], system);
      }
    }
  });
});

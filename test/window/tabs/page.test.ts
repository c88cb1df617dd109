import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { warningNote } from '../../../src/answers/explorerModel/pageNotes';
import type { PageNote } from '../../../src/answers/explorerModel/viewModel';
import { explorerStrings } from '../../../src/webview/explorer/explorerStrings';
import type { FromPage, PageState, ToPage } from '../../../src/webview/explorer/messages';
import { incident } from '../../fixtures/explorerPages';
import { type BarePageOptions, openBarePage } from '../../host/barePage';
import { launchBrowser } from '../../host/browser';
import { projectRoot } from '../../host/projectPaths';
import { until } from '../../host/until';

describe('the page of an interrupted explorer, in a browser of its own', () => {
  let browser: Browser;
  before(async () => {
    browser = await launchBrowser();
  });
  after(() => browser.close());

  async function open(search: string, options: Partial<BarePageOptions>) {
    const script = path.join(projectRoot, 'dist', 'explorer.js');
    const view = await openBarePage<ToPage, FromPage>(browser, script, {
      size: { width: 970, height: 710 },
      ...options,
    });
    await view.send({ type: 'strings', strings: explorerStrings() });
    await view.send({
      type: 'overview',
      overview: { ...incident, search, live: 'on' },
      top: 0,
      selected: undefined,
    });
    return view;
  }

  it('withdraws its notice, and is live again, once a busy host answers', async () => {
    const view = await open('', { silentHost: 'No answer' });
    const { page } = view;
    const notice = page.getByText('No answer');
    const live = page.locator('.live .dot.on');
    await notice.waitFor();
    assert.equal(await live.count(), 0);
    await view.send({ type: 'ping' });
    assert.deepEqual([await notice.count(), await live.count()], [0, 1]);
  });

  it('reports keys, clicks and the wheel as activity, even if a control stops them, but not its own scrolling', async () => {
    const inputs = {
      key: ({ keyboard }: Page) => keyboard.press('ArrowDown'),
      click: ({ mouse }: Page) => mouse.click(500, 400),
      wheel: async ({ mouse }: Page) => {
        await mouse.move(500, 400);
        await mouse.wheel(0, 100);
      },
    };
    for (const [name, input] of Object.entries(inputs)) {
      const view = await open('', { silentHost: 'No answer' });
      const isActive = async () => (await view.sent()).some(({ type }) => type === 'activity');
      await view.page.evaluate(`
        for (const type of ['keydown', 'pointerdown', 'wheel'])
          document.addEventListener(type, (event) => event.stopPropagation(), true);
        for (const one of document.querySelectorAll('*')) one.dispatchEvent(new Event('scroll'));
      `);
      assert.equal(await isActive(), false);
      await input(view.page);
      await until(`a ${name} is reported`, isActive);
    }
  });

  it('keeps the typed text while a busy host answers earlier keys, and then follows the host', async () => {
    const view = await open('', {});
    const box = view.page.getByRole('combobox');
    const answer = async (search: string, searchesSeen: number): Promise<string> => {
      const overview = { ...incident, search };
      await view.send({ type: 'overview', overview, top: 0, selected: undefined, searchesSeen });
      return box.inputValue();
    };
    await box.pressSequentially('bob');
    await box.press('Enter');
    assert.deepEqual(
      [await answer('', 0), await answer('b', 1), await answer('bo', 2), await answer('failed', 3)],
      ['bob', 'bob', 'bob', 'failed'],
    );
  });

  it('focuses the table at first, and when the focused button goes, but leaves the search box alone', async () => {
    const view = await open('', {});
    const { page } = view;
    const showNotes = (...notes: PageNote[]): Promise<void> => {
      const overview = { ...incident, coverage: { ...incident.coverage, notes } };
      return view.send({ type: 'overview', overview, top: 0, selected: undefined });
    };
    const failure = warningNote('Refused.', { kind: 'remedy', label: 'Try Again' });
    await page.locator('.grid:focus').waitFor();
    await showNotes(failure);
    await page.getByRole('button', { name: 'Try Again' }).press('Enter');
    await showNotes();
    await page.locator('.grid:focus').waitFor();
    await page.keyboard.press('/');
    await showNotes(failure);
    assert.equal(await page.locator('input:focus').count(), 1);
  });

  it('goes back within the tab on a trail that 0.8.0 saved from a stream’s tab', async () => {
    const file = path.join(projectRoot, 'test', 'fixtures', 'released', 'explorerState-0.8.0.json');
    const state = JSON.parse(await readFile(file, 'utf8')) as PageState;
    const view = await open(state.search, { state });
    const { page } = view;
    await page.getByRole('button', { name: 'Back to Findings' }).click();
    assert.deepEqual(
      (await view.sent()).filter(({ type }) => type === 'search'),
      [{ type: 'search', text: 'failed' }],
    );
  });
});

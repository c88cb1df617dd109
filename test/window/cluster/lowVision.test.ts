import * as assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { themeSetting } from '../../host/themeSetting';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowAction } from '../treeActions';
import { changeSettings } from '../userSettings';
import { useWindow } from '../useWindow';

const cluster = 'cluster-sampledemo2';

describe('the pages, with low vision', () => {
  const settings = { 'window.autoDetectHighContrast': false };
  const window = useWindow(() => ({ settings }), { isAlone: true });
  const explorer = new ExplorerPage(window);
  const at = (selector: string): Locator => explorer.page.locator(selector).first();

  async function explore(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await explorer.open(cluster);
    await explorer.waitForFindings();
  }

  async function assertKeepsColours(selectors: readonly string[], picture: string): Promise<void> {
    const readColours = (): Promise<unknown> =>
      at('body').evaluate(`${JSON.stringify(selectors)}.map((selector) => {
        const { color, backgroundColor } = getComputedStyle(document.querySelector(selector));
        return [selector, color, backgroundColor];
      })`);
    const force = async (forcedColors: 'active' | 'none'): Promise<void> => {
      await window().page.emulateMedia({ forcedColors });
      await until(`forced colours are ${forcedColors}`, () =>
        at('body').evaluate(`matchMedia('(forced-colors: ${forcedColors})').matches`),
      );
    };
    for (const selector of selectors) await at(selector).waitFor();
    await force('active');
    const forced = await readColours();
    await takePicture(window(), picture);
    await force('none');
    assert.deepEqual(forced, await readColours());
  }

  for (const theme of ['Dark Modern', 'Light Modern'] as const) {
    it(`keep the colours of ${theme} when the system forces its own`, async () => {
      await changeSettings(window(), { ...settings, 'workbench.colorTheme': themeSetting(theme) });
      await explore();
      await assertKeepsColours(
        ['body', '.banners .link', '.dot', '.zones [aria-pressed="true"]'],
        `forced-${theme}`,
      );
      await window().closeAll();
      await rowAction(window(), cluster, 'Show Health');
      await assertKeepsColours(['body', '.legend .key'], `forced-health-${theme}`);
    });
  }

  /** Whether no part of these elements is cut off at the sides. */
  const fitsWidth = (selector: string): Promise<boolean> =>
    at(selector).evaluate(`[...document.querySelectorAll('${selector}')].every((one) => {
      const { left, right } = one.getBoundingClientRect();
      return left >= 0 && right <= innerWidth && one.scrollWidth <= one.clientWidth;
    })`);

  it('have a readable time menu and every column of Users and Keys at 320 pixels', async () => {
    const { page } = window();
    await explore();
    await window().runCommand('View: Toggle Primary Side Bar Visibility');
    await page.setViewportSize({ width: 320, height: 256 });
    await at('.chart').waitFor({ state: 'hidden' });
    await at('.menu > button').click();
    await takePicture(window(), 'narrow-time');
    assert.ok(await fitsWidth('.menu > button span, .menu .popup button, .tabs button'));
    await page.keyboard.press('Escape');
    for (const view of ['users', 'keys']) {
      await at(`#tab-${view}`).click();
      await at(`#view-${view} [data-column="made"]`).waitFor();
      await at(`#view-${view} .grid`).press('ArrowDown');
      await until(`the last column of ${view} is in sight`, async () => {
        await page.keyboard.press('ArrowRight');
        return fitsWidth(`#view-${view} [data-column="on"]`);
      });
      await takePicture(window(), `narrow-${view}`);
    }
  });
});

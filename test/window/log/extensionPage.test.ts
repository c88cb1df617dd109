import * as assert from 'node:assert/strict';
import type { FrameLocator } from 'playwright-core';
import { skip } from '../../host/skips';
import { testEnvironment } from '../../host/testEnvironment';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';

describe('the manual and the page of the installed extension', () => {
  const window = useWindow();

  function page(): FrameLocator {
    return window().page.frameLocator('iframe.webview.ready').frameLocator('iframe#active-frame');
  }

  /** Waits for the page with this title, and until each of its pictures has loaded. */
  async function assertShown(title: string): Promise<void> {
    await page().getByRole('heading', { level: 1, name: title }).waitFor();
    const pictures = await page().locator('img').all();
    assert.ok(pictures.length > 0);
    for (const one of pictures)
      await one.evaluate((image: { decode(): Promise<void> }) => image.decode());
  }

  it('opens the manual with its pictures, and follows a link to another page', async () => {
    await window().runCommand('CloudHSM: Open the Manual');
    await assertShown('CloudHSM Log Explorer');
    await takePicture(window(), 'manual');
    await page().getByRole('link', { name: 'Queries', exact: true }).click();
    await assertShown('Queries');
    await takePicture(window(), 'manual-page');
  });

  it('starts with highlighting and hovers, names the manual, and has no picture or relative link', async function () {
    if (!process.env[testEnvironment.extensions])
      skip(this, 'only the packaged extension has this page');
    await window().runCommand('Extensions: Show Installed Extensions');
    await window()
      .page.locator('.extension-list-item', { hasText: 'CloudHSM Log Explorer' })
      .first()
      .click();
    assert.equal(await page().locator('h2').first().textContent(), 'Highlighting and hovers');
    await takePicture(window(), 'extension-page');

    assert.equal(await page().locator('img').count(), 0);
    assert.equal(await page().locator('a:not(#scroll-to-top, [href^="https:"])').count(), 0);
    await page().getByText('CloudHSM: Open the Manual').waitFor();
  });
});

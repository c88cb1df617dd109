import { readFile } from 'node:fs/promises';
import { testSettings } from '../host/quietSettings';
import type { Settings } from '../host/quietSettings';
import { themeSetting } from '../host/themeSetting';
import { until } from '../host/until';
import { ignoreTimeout, retryMs, type VSCodeWindow } from './vscodeWindow';

/**
 * Changes user settings through the settings.json editor, because a served VS Code can miss changes
 * on disk. Keeps the quiet settings. The theme defaults to Dark Modern.
 */
export async function changeSettings(window: VSCodeWindow, settings: Settings): Promise<void> {
  const { page } = window;
  await window.runCommand('Preferences: Open User Settings (JSON)');
  // VS Code 1.139 uses a modal editor, which Escape closes.
  const editor = page.locator('.monaco-editor.focused', { hasText: 'window.commandCenter' });
  await editor.waitFor();
  await page.keyboard.press('Control+A');
  const text = JSON.stringify({
    ...testSettings,
    'workbench.colorTheme': themeSetting('Dark Modern'),
    ...settings,
  });
  // Paste, because typing auto-closes brackets. The marker line shows when the paste has landed.
  const mark = `//${Date.now()}`;
  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(`${mark}\n${text}`)})`);
  await page.keyboard.press('Control+V');
  await editor.locator('.view-line', { hasText: mark }).waitFor();
  await page.keyboard.press('Control+S');
  await until('the settings are saved', async () =>
    (await readFile(window.settingsFile, 'utf8')).includes(mark),
  );
  window.settings = settings;
  await closeSettings(window);
}

async function closeSettings(window: VSCodeWindow): Promise<void> {
  const { page } = window;
  const modal = page.locator('.monaco-modal-editor-block');
  if (await modal.isVisible()) {
    // Escape may only close the suggestions.
    return until('the settings editor is closed', async () => {
      await page.keyboard.press('Escape');
      return modal.waitFor({ state: 'hidden', timeout: retryMs }).then(() => true, ignoreTimeout);
    });
  }
  // Unlike a command, the tab's button closes this editor whichever one is active.
  const tab = page.locator('.tab[data-resource-name="settings.json"]');
  await tab.and(page.locator(':not(.dirty)')).locator('.tab-actions .action-label').click();
  await tab.waitFor({ state: 'detached' });
  // The next tab moves under the mouse and would show its tooltip.
  await page.mouse.move(1, 1);
}

import { testSettings } from '../host/quietSettings';
import type { Settings } from '../host/quietSettings';
import { themeSetting } from '../host/themeSetting';
import { askCompanion } from './companionRequest';
import type { VSCodeWindow } from './vscodeWindow';

/** Replaces the user settings. Keeps the quiet settings. The theme defaults to Dark Modern. */
export async function changeSettings(window: VSCodeWindow, settings: Settings): Promise<void> {
  const theme = { 'workbench.colorTheme': themeSetting('Dark Modern') };
  const wanted: Settings = { ...testSettings, ...theme, ...settings };
  const keys = Object.keys({ ...window.settings, ...settings });
  await askCompanion(window.settingsFile, {
    settings: Object.fromEntries(keys.map((key) => [key, wanted[key] ?? null])),
  });
  window.settings = settings;
}

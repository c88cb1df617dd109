import * as vscode from 'vscode';
import { ConfigValue } from '../../platform/configValue';
import { coloursFailures } from './failureRules';

/** Whether the user's settings give failures a colour of their own, in the current theme. */
export function isFailureScopeCustomised(): boolean {
  const theme = currentThemeName();
  return ['tokenColorCustomizations', 'semanticTokenColorCustomizations'].some((key) =>
    coloursFailures(new ConfigValue<unknown>(key, {}, 'editor').value, theme),
  );
}

/** Extensions are told only the theme's kind. Its name is in one of these settings. */
function currentThemeName(): string {
  const { Light, Dark, HighContrast, HighContrastLight } = vscode.ColorThemeKind;
  const preferred = {
    [Light]: 'preferredLightColorTheme',
    [Dark]: 'preferredDarkColorTheme',
    [HighContrast]: 'preferredHighContrastColorTheme',
    [HighContrastLight]: 'preferredHighContrastLightColorTheme',
  }[vscode.window.activeColorTheme.kind];
  const followsSystem = new ConfigValue('autoDetectColorScheme', false, 'window').value;
  return new ConfigValue(followsSystem ? preferred : 'colorTheme', '', 'workbench').value;
}

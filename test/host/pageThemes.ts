import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from './projectPaths';

/** A theme as a webview sees it: its kind, and its colours without the `--vscode-` prefix. */
interface GivenTheme {
  readonly kind: 'dark' | 'light' | 'high-contrast' | 'high-contrast-light';
  readonly variables: Readonly<Record<string, string>>;
}

export type PageTheme = keyof typeof pageThemes;

const fonts = {
  'font-family': 'system-ui, sans-serif',
  'editor-font-family': 'monospace',
};

/** The defaults of the colours that package.json contributes. */
function contributedColours(kind: string): Readonly<Record<string, string>> {
  const { contributes } = JSON.parse(
    readFileSync(path.join(projectRoot, 'package.json'), 'utf8'),
  ) as {
    contributes: { colors: readonly { id: string; defaults: Record<string, string> }[] };
  };
  return Object.fromEntries(
    contributes.colors.map(({ id, defaults }) => [id.replace('.', '-'), defaults[kind]!]),
  );
}

/** The colours our pages use from VS Code's built-in themes. */
export const pageThemes = {
  dark: {
    kind: 'dark',
    variables: {
      ...fonts,
      ...contributedColours('dark'),
      foreground: '#cccccc',
      'editor-background': '#1f1f1f',
      descriptionForeground: '#9d9d9d',
      'charts-blue': '#59a4f9',
      'charts-orange': '#d18616',
      'charts-green': '#89d185',
      'charts-purple': '#b180d7',
      'charts-red': '#f14c4c',
      'charts-yellow': '#cca700',
      'panel-border': '#2b2b2b',
      'editorError-foreground': '#f14c4c',
      'editorWarning-foreground': '#cca700',
      focusBorder: '#0078d4',
      'input-background': '#313131',
      'input-border': '#3c3c3c',
      'input-foreground': '#cccccc',
      'input-placeholderForeground': '#989898',
      'textLink-foreground': '#4daafc',
      'list-errorForeground': '#f88070',
      'list-warningForeground': '#cca700',
      'list-hoverBackground': '#2a2d2e',
      'list-activeSelectionBackground': '#04395e',
      'list-activeSelectionForeground': '#ffffff',
      'list-inactiveSelectionBackground': '#37373d',
      'badge-background': '#616161',
      'badge-foreground': '#f8f8f8',
      'button-background': '#0078d4',
      'button-foreground': '#ffffff',
      'editorSuggestWidget-background': '#202020',
      'editorSuggestWidget-border': '#454545',
      'editorHoverWidget-background': '#202020',
      'editorHoverWidget-border': '#454545',
      'toolbar-hoverBackground': '#5a5d5e50',
      'widget-shadow': '#0000005c',
    },
  },
  light: {
    kind: 'light',
    variables: {
      ...fonts,
      ...contributedColours('light'),
      foreground: '#3b3b3b',
      'editor-background': '#ffffff',
      descriptionForeground: '#3b3b3b',
      'charts-blue': '#1a85ff',
      'charts-orange': '#d18616',
      'charts-green': '#388a34',
      'charts-purple': '#652d90',
      'charts-red': '#e51400',
      'charts-yellow': '#bf8803',
      'panel-border': '#e5e5e5',
      'editorError-foreground': '#e51400',
      'editorWarning-foreground': '#bf8803',
      focusBorder: '#005fb8',
      'input-background': '#ffffff',
      'input-border': '#cecece',
      'input-foreground': '#3b3b3b',
      'input-placeholderForeground': '#767676',
      'textLink-foreground': '#005fb8',
      'list-errorForeground': '#b01011',
      'list-warningForeground': '#855f00',
      'list-hoverBackground': '#f2f2f2',
      'list-activeSelectionBackground': '#e8e8e8',
      'list-activeSelectionForeground': '#000000',
      'list-inactiveSelectionBackground': '#e4e6f1',
      'badge-background': '#cccccc',
      'badge-foreground': '#3b3b3b',
      'button-background': '#005fb8',
      'button-foreground': '#ffffff',
      'editorSuggestWidget-background': '#f8f8f8',
      'editorSuggestWidget-border': '#c8c8c8',
      'editorHoverWidget-background': '#f8f8f8',
      'editorHoverWidget-border': '#c8c8c8',
      'toolbar-hoverBackground': '#b8b8b850',
      'widget-shadow': '#00000029',
    },
  },
  'high contrast': {
    kind: 'high-contrast',
    variables: {
      ...fonts,
      ...contributedColours('highContrast'),
      foreground: '#ffffff',
      'editor-background': '#000000',
      descriptionForeground: '#ffffffb3',
      contrastBorder: '#6fc3df',
      contrastActiveBorder: '#f38518',
      'charts-blue': '#59a4f9',
      'charts-orange': '#d18616',
      'charts-green': '#89d185',
      'charts-purple': '#b180d7',
      'charts-red': '#f48771',
      'charts-yellow': '#ffd370',
      'panel-border': '#6fc3df',
      'editorWarning-foreground': '#ffd370',
      focusBorder: '#f38518',
      'input-background': '#000000',
      'input-border': '#6fc3df',
      'input-foreground': '#ffffff',
      'input-placeholderForeground': '#ffffffb3',
      'textLink-foreground': '#21a6ff',
      errorForeground: '#f48771',
      'badge-background': '#000000',
      'badge-foreground': '#ffffff',
      'button-background': '#000000',
      'button-foreground': '#ffffff',
      'editorSuggestWidget-background': '#0c141f',
      'editorSuggestWidget-border': '#6fc3df',
      'editorHoverWidget-background': '#0c141f',
      'editorHoverWidget-border': '#6fc3df',
    },
  },
} as const satisfies Record<string, GivenTheme>;

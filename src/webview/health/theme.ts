/** The theme's colours, resolved for canvas drawing. */
export interface Theme {
  readonly foreground: string;
  readonly muted: string;
  readonly background: string;
  readonly grid: string;
  readonly failure: string;
  readonly warning: string;
  readonly event: string;
  readonly focus: string;
  readonly font: string;
  /** A series' colour, plus a dash pattern once the colours repeat. */
  series(index: number): { readonly colour: string; readonly dash: number[] };
}

const seriesVariables = [
  '--vscode-charts-blue',
  '--vscode-charts-green',
  '--vscode-charts-purple',
  '--vscode-charts-yellow',
  '--vscode-charts-red',
  '--vscode-charts-foreground',
  '--vscode-charts-orange', // last because it is barely visible in some themes
];

/** Distinguishes alarm thresholds from other marks without relying on colour. */
export const alarmDash: readonly number[] = [8, 3, 2, 3];

/** A CSS background for a dashed line. Dash lengths are in CSS pixels. */
export function stripes(colour: string, dash: readonly number[]): string {
  if (dash.length === 0) return colour;
  let at = 0;
  const stops = dash.map((length, index) => {
    const from = at;
    at += length;
    return `${index % 2 === 0 ? colour : 'transparent'} ${from}px ${at}px`;
  });
  return `repeating-linear-gradient(to right, ${stops.join(', ')})`;
}

const dashes = [[], [6, 3], [2, 3], [10, 3, 2, 3]];

export function readTheme(): Theme {
  const style = getComputedStyle(document.documentElement);
  const colour = (fallback: string, ...names: readonly string[]): string => {
    for (const name of names) {
      const value = style.getPropertyValue(name).trim();
      if (value !== '') return value;
    }
    return fallback;
  };
  const foreground = colour('CanvasText', '--vscode-foreground', '--vscode-editor-foreground');
  const colours = seriesVariables.map((name) => colour(foreground, name));
  return {
    foreground,
    muted: colour(foreground, '--vscode-descriptionForeground'),
    background: colour('Canvas', '--vscode-editor-background'),
    grid: colour(
      'GrayText',
      '--vscode-contrastBorder',
      '--vscode-editorIndentGuide-background1',
      '--vscode-panel-border',
    ),
    failure: colour(
      foreground,
      '--vscode-editorError-foreground',
      '--vscode-errorForeground',
      '--vscode-charts-red',
    ),
    warning: colour(foreground, '--vscode-cloudhsm-warningForeground'),
    event: colour(foreground, '--vscode-charts-blue'),
    focus: colour(foreground, '--vscode-focusBorder'),
    font: `11px ${colour('sans-serif', '--vscode-font-family')}`,
    series: (index) => ({
      colour: colours[index % colours.length] ?? foreground,
      dash: dashes[Math.floor(index / colours.length) % dashes.length] ?? [],
    }),
  };
}

export function onThemeChange(changed: () => void): void {
  new MutationObserver(changed).observe(document.body, {
    attributes: true,
    attributeFilter: ['class', 'data-vscode-theme-kind', 'data-vscode-theme-id'],
  });
}

import * as assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { readBuiltInThemes } from '../host/colourThemes';
import { pageThemes } from '../host/pageThemes';
import { projectRoot } from '../host/projectPaths';
import { skip } from '../host/skips';
import { contrast } from '../window/colours';

type Channels = readonly number[];

const channelsOf = (hex: string): Channels =>
  [1, 3, 5].map((at) => parseInt(hex.slice(at, at + 2), 16));
const css = (channels: Channels): string => `rgb(${channels.map(Math.round).join(', ')})`;
const mix = (one: Channels, share: number, other: Channels): Channels =>
  one.map((value, at) => share * value + (1 - share) * other[at]!);
const warningOf = ({ variables }: { variables: Readonly<Record<string, string>> }): Channels =>
  channelsOf(variables['cloudhsm-warningForeground']!);

describe('the colour of warnings', () => {
  it('is amber in every kind of theme', () => {
    for (const [name, theme] of Object.entries(pageThemes)) {
      const [red = 0, green = 0, blue = 0] = warningOf(theme);
      const hue = (60 * (green - blue)) / (red - blue);
      assert.ok(red > green && green > blue && hue >= 30 && hue <= 45, `${name}: ${hue}°`);
    }
  });

  it('can be read in every built-in theme, also on a tinted or selected row', function () {
    const themes = readBuiltInThemes();
    if (themes.length === 0) skip(this, 'no served VS Code is installed');
    const [black, white] = [channelsOf('#000000'), channelsOf('#ffffff')];
    const faint = themes.flatMap(({ name, background = '#ffffff' }) => {
      const page = channelsOf(background);
      const isDark = contrast(css(page), css(white)) > contrast(css(page), css(black));
      const kinds = Object.values(pageThemes).filter(
        ({ kind }) => kind.endsWith('light') !== isDark,
      );
      return kinds
        .map(warningOf)
        .flatMap((warning) =>
          [page, mix(warning, 0.09, page), mix(isDark ? white : black, 0.1, page)]
            .filter((behind) => contrast(css(warning), css(behind)) < 4.5)
            .map((behind) => `${name}: ${css(warning)} on ${css(behind)}`),
        );
    });
    assert.deepEqual(faint, []);
  });

  it('never comes from a colour that a built-in theme makes olive', () => {
    const folder = path.join(projectRoot, 'src', 'webview');
    const using = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.css'))
      .filter((file) =>
        /list-warningForeground|charts-yellow/.test(readFileSync(path.join(folder, file), 'utf8')),
      );
    assert.deepEqual(using, []);
  });
});

/** Colour themes to test with: the popular ones of the package `tm-themes`, and VS Code's own. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { parse } from 'jsonc-parser';
import type { IRawTheme } from 'vscode-textmate';
import { projectRoot, vscodeTestRoot } from './projectPaths';

export interface ColourTheme {
  readonly name: string;
  /** Undefined if the theme leaves it to VS Code. */
  readonly background: string | undefined;
  readonly rules: IRawTheme['settings'];
}

interface ThemeFile {
  readonly include?: string;
  readonly colors?: Readonly<Record<string, string>>;
  readonly tokenColors?: IRawTheme['settings'];
}

function readTheme(file: string): ColourTheme {
  const { include, colors, tokenColors = [] } = parse(readFileSync(file, 'utf8')) as ThemeFile;
  const inherited = include === undefined ? undefined : readTheme(path.join(file, '..', include));
  // VS Code ignores a rule without a scope, and takes the colour of plain text from elsewhere.
  const rules = tokenColors.filter(({ scope }) => scope !== undefined);
  return {
    name: path.basename(file, '.json'),
    background: colors?.['editor.background'] ?? inherited?.background,
    rules: [...(inherited?.rules ?? []), ...rules],
  };
}

function readThemes(folder: string): readonly ColourTheme[] {
  return (existsSync(folder) ? readdirSync(folder) : []).map((file) =>
    readTheme(path.join(folder, file)),
  );
}

export function readPopularThemes(): readonly ColourTheme[] {
  return readThemes(path.join(projectRoot, 'node_modules', 'tm-themes', 'themes'));
}

/** The themes of every served VS Code that the tests have installed. */
export function readBuiltInThemes(): readonly ColourTheme[] {
  const within = (folder: string, prefix: string): string[] =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .filter((name) => name.startsWith(prefix))
      .map((name) => path.join(folder, name));
  return within(vscodeTestRoot, 'served-')
    .map((served) => path.join(served, 'node_modules/code-server/lib/vscode/extensions'))
    .flatMap((extensions) => within(extensions, 'theme-'))
    .flatMap((extension) => readThemes(path.join(extension, 'themes')));
}

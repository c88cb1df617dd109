import { cp, mkdir, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { projectRoot } from '../host/projectPaths';

/** What the extension beside is called. */
export const controlName = 'Bench Control';

/**
 * The extension as it is installed: its own files, and the bundles wherever they are. All are copies: of code behind a
 * link VS Code does not know whose it is, and makes another `vscode` for it.
 */
export async function extensionFolder(scratch: string, bundles: string): Promise<string> {
  const folder = path.join(scratch, 'extension');
  await mkdir(folder);
  for (const name of ['package.json', 'package.nls.json', 'syntaxes', 'media', 'sample']) {
    await cp(path.join(projectRoot, name), path.join(folder, name), { recursive: true });
  }
  await cp(bundles, path.join(folder, 'dist'), { recursive: true });
  return folder;
}

/**
 * One that does next to nothing, in the same window: what VS Code itself takes.
 *
 * @param activation the JavaScript that its `activate` runs, with `vscode` at hand
 */
export async function controlExtension(
  scratch: string,
  contributes: object = {},
  activation = '',
): Promise<string> {
  const folder = path.join(scratch, 'control');
  await mkdir(folder);
  const manifest = {
    name: 'control',
    publisher: 'bench',
    version: '1.0.0',
    engines: { vscode: '^1.100.0' },
    displayName: controlName,
    main: './extension.js',
    // Not with the log: what loads at the same time is in the times of both.
    activationEvents: ['onStartupFinished'],
    contributes,
  };
  await writeFile(path.join(folder, 'package.json'), JSON.stringify(manifest));
  await writeFile(
    path.join(folder, 'extension.js'),
    `const vscode = require('vscode');\nexports.activate = () => {${activation}};\n`,
  );
  return folder;
}

import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from '../host/projectPaths';
import type { Settings } from '../host/quietSettings';
import { until } from '../host/until';

/**
 * An extension that prepares the window for a test. By keyboard, a change of settings takes seconds,
 * and a served VS Code can miss one on disk.
 */
export const companion = path.join(projectRoot, 'test', 'window', 'companion');

/**
 * Passes a request to the companion, in a file beside the user's settings, and waits until it is done.
 * @param request a setting that is null is removed
 */
export async function askCompanion(
  settingsFile: string,
  request:
    | { readonly settings: Settings }
    | { readonly closeAll: true }
    | { readonly clockAheadMs: number }
    | { readonly restartHost: true },
): Promise<void> {
  const file = (name: string): string => path.join(settingsFile, '..', `companion-${name}`);
  rmSync(file('answer'), { force: true });
  writeFileSync(file('draft'), JSON.stringify(request));
  renameSync(file('draft'), file('request'));
  const answer = (): string =>
    existsSync(file('answer')) ? readFileSync(file('answer'), 'utf8') : '';
  await until(`the companion answers ${JSON.stringify(request)}`, () => answer().endsWith('\n'));
  if (answer() !== 'done\n') throw new Error(`The companion failed: ${answer()}`);
}

import { mkdir, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { startProcess } from './childProcess';
import { desktopEnvironment } from './desktop';
import { vscodeTestRoot } from './projectPaths';
import type { StartScene } from './startScene';
import { temporaryFolder } from './temporaryFolder';
import { needsShell, quoteForShell } from './windowsShell';

/**
 * Opens the scene in desktop VS Code, isolated from the user's settings and extensions. Resolves
 * when the window closes.
 */
export async function startDesktop(scene: StartScene, command: string): Promise<void> {
  // Not in the clone: VS Code puts a socket here, and macOS allows 103 characters for its path.
  const { path: userData } = await temporaryFolder('cloudhsm-start');
  await mkdir(path.join(userData, 'User'), { recursive: true });
  await writeFile(
    path.join(userData, 'User', 'settings.json'),
    JSON.stringify(scene.settings, undefined, 2),
  );
  // On macOS and Linux, `code` detaches the application, so Ctrl-C would not close it.
  console.log(`Opening ${command}. Close its window to end.`);
  const args = [
    '--new-window',
    '--wait',
    '--skip-welcome',
    '--disable-workspace-trust',
    `--user-data-dir=${userData}`,
    `--extensions-dir=${path.join(vscodeTestRoot, 'start-extensions')}`,
    ...scene.extensions.map((extension) => `--extensionDevelopmentPath=${extension}`),
    scene.folder,
  ];
  const desktop = startProcess(quoteForShell(command), args.map(quoteForShell), {
    env: { ...process.env, ...desktopEnvironment },
    shell: needsShell,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const end = await desktop.ended;
  if (end !== 0) throw new Error(`${command} ended with ${end}. Try npm start -- --browser.`);
}

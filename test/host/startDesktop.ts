import { mkdir, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { startProcess } from './childProcess';
import { desktopEnvironment } from './desktop';
import { DesktopApplication } from './desktopApplication';
import { vscodeTestRoot } from './projectPaths';
import type { StartScene } from './startScene';
import { temporaryFolder } from './temporaryFolder';
import { joinForShell, needsShell, quoteForShell } from './windowsShell';

/**
 * Opens the scene in desktop VS Code, isolated from the user's settings and extensions. Resolves
 * when the application has ended. If this process exits first, as on Ctrl-C, it ends the application.
 */
export async function startDesktop(scene: StartScene, command: string): Promise<void> {
  // Not in the clone: VS Code puts a socket here, and macOS allows 103 characters for its path.
  const { path: userData } = await temporaryFolder('cloudhsm-start');
  await mkdir(path.join(userData, 'User'), { recursive: true });
  await writeFile(
    path.join(userData, 'User', 'settings.json'),
    JSON.stringify(scene.settings, undefined, 2),
  );
  // On macOS, the application outlives its last window.
  const ending = process.platform === 'darwin' ? 'Quit it with Cmd+Q' : 'Close its window';
  console.log(`Opening ${command}. ${ending}, or press Ctrl-C here, to end.`);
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
  const desktop = startProcess(...joinForShell(quoteForShell(command), args), {
    env: { ...process.env, ...desktopEnvironment },
    shell: needsShell,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const application = new DesktopApplication(userData);
  const stop = (): void => {
    console.log('\nClosing VS Code …');
    if (!application.stop()) console.log('Its process was not found. Close its window yourself.');
  };
  // First, before the profile is deleted.
  process.prependOnceListener('exit', stop);
  // `--wait` is only the fallback, because it also returns when the window is reloaded.
  await application.waitForEnd(desktop.ended);
  process.off('exit', stop);
  if (application.find()) return desktop.stop();
  const end = await desktop.ended;
  if (end !== 0) throw new Error(`${command} ended with ${end}. Try npm start -- --browser.`);
}

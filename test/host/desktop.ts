import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import * as path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { hermeticAws } from './hermeticAws';
import { projectRoot, vscodeTestRoot } from './projectPaths';
import type { VSCodeVersion } from './vscodeVersions';
import { joinForShell, needsShell, quoteForShell } from './windowsShell';

/** A desktop VS Code is about 150 MB. */
const downloadTimeoutMs = 4 * 60_000;
/** Assume there is no network after this long without data. */
const idleTimeoutMs = 10_000;

/** What to change in the environment of a desktop VS Code. */
export const desktopEnvironment = {
  ...hermeticAws,
  // Whatever an extension starts inherits this, and it would turn VS Code into a plain Node.js.
  ELECTRON_RUN_AS_NODE: undefined,
};

/** Whether a desktop VS Code can open here, with a profile of its own. */
export function canOpenDesktop(platform = process.platform, env = process.env): boolean {
  if (platform !== 'linux') return true;
  // In WSL, `code` drops --user-data-dir and --extensions-dir, and opens the user's own profile.
  return !env.WSL_DISTRO_NAME && Boolean(env.DISPLAY ?? env.WAYLAND_DISPLAY);
}

/**
 * Downloads desktop VS Code into .vscode-test/ unless it is cached.
 * @throws Error if the download fails or times out
 */
export async function downloadDesktop(version: VSCodeVersion): Promise<string> {
  const timeout = sleep(downloadTimeoutMs, undefined, { ref: false }).then(() => {
    throw new Error(`the download took longer than ${downloadTimeoutMs / 60_000} minutes`);
  });
  try {
    // It throws as it loads if npm's proxy is not an HTTP one.
    const { downloadAndUnzipVSCode } = await import('@vscode/test-electron');
    const options = { version: version.release, cachePath: vscodeTestRoot, timeout: idleTimeoutMs };
    return await Promise.race([downloadAndUnzipVSCode(options), timeout]);
  } catch (cause) {
    const fact = `VS Code ${version.release} could not be downloaded (${String(cause)}).`;
    throw new Error(`${fact} Check the network and run this again.`, { cause });
  }
}

/**
 * The executable that the environment variable DESKTOP_VSCODE names for the extension tests, if any.
 * @throws Error if there is no such file
 */
export function namedDesktop(): string | undefined {
  const named = process.env.DESKTOP_VSCODE;
  if (!named) return undefined;
  if (statSync(named, { throwIfNoEntry: false })?.isFile()) return path.resolve(named);
  throw new Error(
    `DESKTOP_VSCODE names ${named}, which is not a file. Set that environment variable to the path of VS Code's executable, or unset it.`,
  );
}

/** The command of an installed desktop VS Code that can run the extension, or undefined. Reports those that are too old. */
export function findInstalledDesktop(): string | undefined {
  const windows = process.platform === 'win32';
  const folders = (process.env.PATH ?? '').split(path.delimiter).filter(Boolean);
  const onPath = ['code', 'code-insiders', 'codium'].flatMap((name) =>
    folders.map((folder) => path.join(folder, windows ? `${name}.cmd` : name)),
  );
  const oldest = readOldestVersion();
  // One installation is often found in several places.
  const reported = new Set<string>();
  for (const command of [...onPath, ...defaultInstallPaths()].filter((file) => existsSync(file))) {
    const version = readDesktopVersion(command);
    if (version === undefined || reported.has(version)) continue;
    if (version.localeCompare(oldest, 'en', { numeric: true }) >= 0) return command;
    reported.add(version);
    console.log(
      `${command} is VS Code ${version}, and the extension needs ${oldest} or newer. Update it to use it here. Going on without it.`,
    );
  }
  return undefined;
}

/** The oldest VS Code that `engines` allows. */
function readOldestVersion(): string {
  const manifest = readFileSync(path.join(projectRoot, 'package.json'), 'utf8');
  const { engines } = JSON.parse(manifest) as { engines: { vscode: string } };
  return engines.vscode.replace(/^\D+/, '');
}

function defaultInstallPaths(): string[] {
  if (process.platform === 'darwin') {
    return ['Visual Studio Code', 'Visual Studio Code - Insiders', 'VSCodium'].flatMap((name) =>
      ['/Applications', path.join(homedir(), 'Applications')].map(
        (root) => `${root}/${name}.app/Contents/Resources/app/bin/${commandOf(name)}`,
      ),
    );
  }
  if (process.platform === 'win32') {
    const { LOCALAPPDATA, ProgramFiles } = process.env;
    const roots = [LOCALAPPDATA && path.join(LOCALAPPDATA, 'Programs'), ProgramFiles];
    const places = [
      'Microsoft VS Code\\bin\\code.cmd',
      'Microsoft VS Code Insiders\\bin\\code-insiders.cmd',
      'VSCodium\\bin\\codium.cmd',
    ];
    return roots.flatMap((root) => (root ? places.map((place) => path.join(root, place)) : []));
  }
  return ['/usr/share/code/bin/code', '/snap/bin/code', '/usr/share/codium/bin/codium'];
}

function commandOf(application: string): string {
  if (application === 'VSCodium') return 'codium';
  return application.endsWith('Insiders') ? 'code-insiders' : 'code';
}

/** Undefined for other programs named `code`, and for a terminal's remote CLI. */
function readDesktopVersion(command: string): string | undefined {
  if (command.includes('remote-cli')) return undefined;
  const { status, stdout } = spawnSync(...joinForShell(quoteForShell(command), ['--version']), {
    encoding: 'utf8',
    shell: needsShell,
    timeout: 15_000,
  });
  return status === 0 ? /^\d+\.\d+\.\d+/.exec(stdout)?.[0] : undefined;
}

import { spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { needsShell, quoteForShell } from './windowsShell';

/**
 * Installs npm packages into a separate folder, without running their scripts.
 * @param specs `name@version`
 * @throws Error with npm's output on failure
 */
export async function npmInstall(folder: string, specs: readonly string[]): Promise<void> {
  await writeFile(path.join(folder, 'package.json'), '{ "private": true }\n');
  await runNpmInstall(folder, specs);
}

/** Installs a folder's production dependencies from its package.json and lockfile. */
export async function npmInstallListed(folder: string): Promise<void> {
  await runNpmInstall(folder, ['--omit=dev']);
}

async function runNpmInstall(folder: string, extra: readonly string[]): Promise<void> {
  const quiet = ['--no-audit', '--no-fund', '--loglevel=error', '--engine-strict=false'];
  await runNpm(folder, ['install', '--prefix', folder, '--ignore-scripts', ...quiet, ...extra]);
}

/**
 * Runs npm in a folder, isolated from the enclosing `npm test`.
 * @throws Error with npm's output on failure
 */
export async function runNpm(folder: string, args: readonly string[]): Promise<void> {
  // Inside an npm script, this is npm's JavaScript entry point, which needs no shell.
  const npmFile = process.env.npm_execpath;
  const direct = npmFile !== undefined && /\.c?js$/.test(npmFile);
  const npm = direct
    ? spawn(process.execPath, [npmFile, ...args], { cwd: folder, env: npmEnvironment() })
    : spawn('npm', args.map(quoteForShell), {
        cwd: folder,
        env: npmEnvironment(),
        shell: needsShell,
      });
  let output = '';
  const keep = (chunk: Buffer): void => {
    output = (output + chunk.toString()).slice(-4000);
  };
  npm.stdout.on('data', keep);
  npm.stderr.on('data', keep);
  const stop = (): void => void npm.kill();
  process.once('exit', stop);
  try {
    const code = await new Promise<number | null>((resolve, reject) => {
      npm.once('error', reject);
      npm.once('close', resolve);
    });
    if (code !== 0) {
      throw new Error(`npm ${args.join(' ')} failed (${code ?? 'stopped'}).\n${output.trim()}`);
    }
  } finally {
    process.off('exit', stop);
  }
}

/** The environment without the project variables set by an outer `npm test`. */
function npmEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^npm_(config_local_prefix|package_|lifecycle_|command$)/.test(name),
    ),
  );
}

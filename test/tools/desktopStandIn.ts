/**
 * Behaves as a desktop VS Code does: `code --wait` detaches the application, and returns when the window is closed or
 * reloaded. The application keeps its id in code.lock, removes that as it begins to quit, and then still writes to
 * its profile. It reports and is steered through files in the folder STAND_IN_FOLDER.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { launchArguments } from '../host/launchArguments';

const args = process.argv.slice(2);
const folder = process.env.STAND_IN_FOLDER ?? '';
const file = (name: string): string => path.join(folder, name);

function runApplication(profile: string): void {
  const lock = path.join(profile, 'code.lock');
  process.once('SIGTERM', () => {
    rmSync(lock);
    writeFileSync(file('window-gone'), '');
    setTimeout(() => {
      mkdirSync(path.join(profile, 'logs'), { recursive: true });
      writeFileSync(file('quit'), '');
      process.exit(0);
    }, 500);
  });
  writeFileSync(lock, process.env.STAND_IN_LOCK ?? String(process.pid));
  writeFileSync(file('starting'), JSON.stringify({ pid: process.pid, profile }));
  renameSync(file('starting'), file('started'));
}

setInterval(() => existsSync(folder) || process.exit(0), 20);
if (args.includes('--application')) {
  runApplication(launchArguments(args).userDataDir ?? '');
} else {
  const options = { detached: true, stdio: 'ignore' } as const;
  spawn(process.execPath, [__filename, '--application', ...args], options);
  setInterval(() => {
    if (!existsSync(file('window-gone'))) return;
    writeFileSync(file('returned'), '');
    process.exit(0);
  }, 20);
}

// The main process of a desktop VS Code, which `code` starts detached and so is not our child.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const pollMs = 100;
/** How long after its launch the application may take to write its process id. */
const startMs = 10_000;
/** How long it gets to quit before it is killed. It usually needs 3 seconds. */
const quitMs = 10_000;

/** Follows the application that uses a profile. Create it as the application is launched. */
export class DesktopApplication {
  private readonly launchedAtMs = Date.now();
  private lockText = '';
  private pid: number | undefined;

  /** @param profile its user data folder, whose name must be unique */
  constructor(private readonly profile: string) {}

  /**
   * Looks for its process id, unless that is known. The application removes `code.lock` as it begins
   * to quit, so call this early and often.
   * @returns whether the id is known
   */
  find(): boolean {
    if (this.pid !== undefined) return true;
    const text = readOrEmpty(path.join(this.profile, 'code.lock')).trim();
    if (text === this.lockText) return false;
    this.lockText = text;
    // 0 and negative ids stand for groups of processes, and a sandbox such as Flatpak has ids of its own.
    const pid = /^\d+$/.test(text) ? Number(text) : 0;
    if (pid > 1 && namesProfile(readCommandLine(pid), this.profile)) this.pid = pid;
    return this.pid !== undefined;
  }

  /** Resolves once it has ended or, if its id is still unknown by then, once `fallback` has settled. */
  async waitForEnd(fallback: Promise<unknown>): Promise<void> {
    const state = { hasSettled: false };
    void Promise.allSettled([fallback]).then(() => (state.hasSettled = true));
    while (this.find() ? this.isRunning() : !state.hasSettled) await sleep(pollMs);
  }

  /**
   * Ends it, and blocks until it has gone, as a handler of `exit` must.
   * @returns false if its id is unknown
   */
  stop(): boolean {
    blockUntil(() => this.find() || this.lockText !== '', this.launchedAtMs + startMs);
    if (this.pid === undefined) return false;
    for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
      this.signal(signal);
      if (blockUntil(() => !this.isRunning(), Date.now() + quitMs)) break;
    }
    return true;
  }

  private isRunning(): boolean {
    if (this.pid === undefined) return false;
    // In a container, an ended process may stay listed, but without its command line.
    return process.platform === 'linux' ? readCommandLine(this.pid) !== '' : send(this.pid, 0);
  }

  private signal(signal: NodeJS.Signals): void {
    // Another process may have got the id since.
    if (this.pid !== undefined && namesProfile(readCommandLine(this.pid), this.profile))
      send(this.pid, signal);
  }
}

/** Compares only the folder's name, since `ps` and PowerShell garble characters outside ASCII. */
export function namesProfile(commandLine: string, profile: string): boolean {
  const option = `--user-data-dir=[^\\0]*[\\\\/]${path.basename(profile)}`;
  return new RegExp(`${option}(["\\s\\0]|$)`).test(commandLine);
}

/** Empty if there is no such process. */
function readCommandLine(pid: number): string {
  if (process.platform === 'linux') return readOrEmpty(`/proc/${pid}/cmdline`);
  if (process.platform !== 'win32')
    return outputOf('ps', ['-ww', '-o', 'args=', '-p', String(pid)]);
  const query = `(Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}').CommandLine`;
  return outputOf('powershell.exe', ['-NoProfile', '-NonInteractive', '-Command', query]);
}

function outputOf(command: string, args: readonly string[]): string {
  const { status, stdout } = spawnSync(command, args, { encoding: 'utf8', timeout: 30_000 });
  return status === 0 ? stdout : '';
}

function readOrEmpty(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

/** @returns false if the process has ended */
function send(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}

/** @returns whether the condition held in time */
function blockUntil(holds: () => boolean, deadlineMs: number): boolean {
  while (!holds()) {
    if (Date.now() > deadlineMs) return false;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pollMs);
  }
  return true;
}

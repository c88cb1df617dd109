import { spawn, spawnSync } from 'node:child_process';
import type { ChildProcess, SpawnOptions } from 'node:child_process';

/** How long a process gets to exit before it is killed. */
const graceMs = 3000;

/** A process that never outlives ours. */
interface OwnedProcess {
  readonly child: ChildProcess;
  /** Resolves with the exit code, or the signal's name, once the process has ended. */
  readonly ended: Promise<number | string>;
  /** Stops the process and its descendants. Safe to call twice. */
  stop(): Promise<void>;
}

/** Starts a process. It and its descendants end on `stop` or when this process exits. */
export function startProcess(
  command: string,
  args: readonly string[],
  options: SpawnOptions,
): OwnedProcess {
  const child = spawn(command, args, { ...options, detached: process.platform !== 'win32' });
  const ended = new Promise<number | string>((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (code, signal) => resolve(code ?? signal ?? 'unknown'));
  });
  // Avoid an unhandled rejection if nobody awaits `ended`.
  ended.catch(() => undefined);
  const killNow = (): void => killGroup(child, 'SIGKILL');
  // First, so that it writes no more to a folder that another handler deletes.
  process.prependOnceListener('exit', killNow);
  child.once('exit', () => process.off('exit', killNow));
  return {
    child,
    ended,
    stop: async () => {
      if (child.pid === undefined) return;
      killGroup(child, 'SIGTERM');
      const timer = setTimeout(killNow, graceMs);
      await ended.then(
        () => undefined,
        () => undefined,
      );
      clearTimeout(timer);
      // The extension host may live a moment longer than the server that started it.
      killNow();
    },
  };
}

function killGroup(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined) return;
  if (process.platform === 'win32') {
    if (child.exitCode !== null || child.signalCode !== null) return;
    // Windows would end a taskkill that is still running when this process exits.
    spawnSync('taskkill', ['/pid', String(child.pid), '/T', '/F'], { stdio: 'ignore' });
    child.kill(); // in case taskkill has failed
    return;
  }
  try {
    process.kill(-child.pid, signal);
  } catch (error) {
    // The process group is already gone. macOS says EPERM while its last members await collection.
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ESRCH' && code !== 'EPERM') throw error;
  }
}

/**
 * Runs the `exit` handlers on Ctrl-C or a termination signal, to stop child processes. The listeners
 * stay, because the terminal and npm both send the signal, and the second would end those handlers.
 */
export function exitOnSignals(): void {
  for (const [signal, code] of [
    ['SIGINT', 130],
    ['SIGTERM', 143],
    ['SIGHUP', 129],
  ] as const) {
    process.on(signal, () => process.exit(code));
  }
}

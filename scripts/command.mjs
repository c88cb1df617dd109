// Runs a test command with a timeout and captures its output.
import { spawn, spawnSync } from 'node:child_process';
import { clearTimeout, setTimeout } from 'node:timers';

const graceMs = 10_000;
const running = new Set();

/**
 * @typedef {object} CommandResult
 * @property {string} output what it printed, both streams
 * @property {string | undefined} problem why it did not succeed
 */

/**
 * Runs Node. On timeout, kills it and its children.
 * @param {readonly string[]} args
 * @param {{ cwd: string; env?: NodeJS.ProcessEnv; timeoutMs: number }} options
 * @returns {Promise<CommandResult>}
 */
export function runNode(args, { cwd, env, timeoutMs }) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, args, {
      cwd,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: process.platform !== 'win32',
    });
    running.add(child);
    let output = '';
    const keep = (chunk) => (output += chunk);
    child.stdout.setEncoding('utf8').on('data', keep);
    child.stderr.setEncoding('utf8').on('data', keep);
    let late = false;
    const timer = setTimeout(() => {
      late = true;
      void stop(child);
    }, timeoutMs);
    const end = (problem) => {
      clearTimeout(timer);
      running.delete(child);
      resolve({
        output,
        problem: late ? `did not end within ${(timeoutMs / 60_000).toFixed(1)} minutes` : problem,
      });
    };
    child.once('error', (error) => end(error.message));
    child.once('close', (code, signal) =>
      end(code === 0 ? undefined : signal ? `was ended by ${signal}` : `exit code ${code}`),
    );
  });
}

/** Stops all running commands, gracefully and then by force. */
export async function stopAll() {
  await Promise.all([...running].map(stop));
}

async function stop(child) {
  if (process.platform === 'win32') {
    // Windows would end a taskkill that is still running when this process exits.
    spawnSync('taskkill', ['/pid', String(child.pid), '/T', '/F'], { stdio: 'ignore' });
    child.kill(); // in case taskkill has failed
    return;
  }
  signal(child, 'SIGTERM');
  const closed = new Promise((resolve) => child.once('close', resolve));
  const timer = setTimeout(() => signal(child, 'SIGKILL'), graceMs);
  await closed;
  clearTimeout(timer);
}

function signal(child, name) {
  try {
    process.kill(-child.pid, name);
  } catch (error) {
    // The process group has already exited. macOS says EPERM while its last members await collection.
    if (error.code !== 'ESRCH' && error.code !== 'EPERM') throw error;
  }
}

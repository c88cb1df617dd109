// Repeats a test run whenever a file of the project changes.
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from './setup.mjs';

/** Polls, because `fs.watch` loses files that an editor saves by renaming. */
const pollMs = 500;
/** What the runs write themselves, hidden files and editors' backups. */
const ignored = /^(node_modules|out|dist|SHA256SUMS)$|^\.|\.(vsix|tgz)$|~$/;

/**
 * Runs now and after every change, until the process ends. A change stops the run in progress.
 * @param {(signal: AbortSignal) => Promise<unknown>} run
 */
export async function watch(run) {
  for (;;) {
    const before = snapshot(root);
    const stopping = new AbortController();
    const running = run(stopping.signal).then(() => {
      if (!stopping.signal.aborted) console.log('\nWatching for changes. Press Ctrl-C to stop.');
    });
    while (snapshot(root) === before) await sleep(pollMs);
    console.log('\nA file has changed. Starting again.');
    stopping.abort();
    await running;
  }
}

/** The name and modification time of every file under a folder. */
function snapshot(folder) {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => !ignored.test(name))
      .map((entry) => {
        const file = path.join(folder, entry.name);
        if (entry.isDirectory()) return snapshot(file);
        return `${file} ${statSync(file, { throwIfNoEntry: false })?.mtimeMs}\n`;
      })
      .join('');
  } catch (error) {
    // The folder was deleted after it was listed.
    if (error.code === 'ENOENT') return '';
    throw error;
  }
}

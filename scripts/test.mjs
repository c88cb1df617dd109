// npm test: the product's tests, or the parts or files that are named.
//
//   npm test                        the static checks, the quick tests and the journeys
//   npm test -- release             the other tests, the oldest VS Code, the installs and the benches
//   npm test -- quick               lint, types, the grammar and the unit tests that are not slow
//   npm test -- src/a/b.ts          the tests of a source or test file, or of a folder
//   npm test -- src/a/b.ts --watch  the same after every change
//   npm test -- src/a/b.ts --debug  the same, once a debugger is attached
//   npm test -- unit lint           these parts, and what they need
//   npm test -- unit --grep login   only the tests whose name holds the text
//   npm test -- unit --titles       also prints the title of every test, and what the tools say
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { clearInterval, setInterval } from 'node:timers';
import { parseArgs } from 'node:util';
import { runNode, stopAll } from './command.mjs';
import { debugPort, fileParts, withDebugger } from './fileParts.mjs';
import { isolated } from './isolation.mjs';
import { before, chosenParts, parts as allParts } from './parts.mjs';
import { root, setup, typedPath } from './setup.mjs';
import { nameWidth, omissions, printPart, progressLine, summary } from './testReport.mjs';
import { testsOfFile } from './testsOfFile.mjs';
import { watch } from './watch.mjs';

const progressMs = 15_000;
/** A guard against hangs: after this, running parts are killed and the summary is printed. */
const totalMs = 90 * 60_000;
/** Time passes at a breakpoint too. */
const debugMs = 24 * 3_600_000;

async function main() {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: {
      grep: { type: 'string' },
      titles: { type: 'boolean' },
      watch: { type: 'boolean' },
      debug: { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) {
    console.log(
      'npm test [-- PART ... | FILE ... [--grep TEXT] [--titles] [--watch] [--debug]]\n\nParts:',
    );
    console.log(`  ${'quick'.padEnd(nameWidth)} lint, types, grammar, quick-1 and quick-2`);
    console.log(
      `  ${'release'.padEnd(nameWidth)} unit, extension, window-others and the release- parts, which npm test leaves out`,
    );
    for (const part of allParts) console.log(`  ${part.name.padEnd(nameWidth)} ${part.what}`);
    return 0;
  }
  const parts =
    values.debug || positionals.some(isPath)
      ? partsOfFiles(positionals, values)
      : chosenParts(positionals);
  setup();
  const scratch = mkdtempSync(path.join(tmpdir(), 'cloudhsm-npm-test-'));
  process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
  const run = async (signal) => {
    // A folder for each run, or a part that crashes would show its previous counts.
    const folder = mkdtempSync(path.join(scratch, 'run-'));
    const start = Date.now();
    const results = await runParts(parts, folder, values, signal);
    return results && summary(results, Date.now() - start, omissions(parts));
  };
  return values.watch ? watch(run) : run();
}

/** No part has a dot or a slash in its name. */
function isPath(word) {
  return /[./\\]/.test(word);
}

function partsOfFiles(files, { debug }) {
  if (debug && !files.some(isPath)) throw new Error('With --debug, name a file or a folder.');
  if (!files.every(isPath)) throw new Error('Name either parts or files, not both.');
  const found = files.map((file) => testsOfFile(root, typedPath(file)));
  for (const { note } of found) if (note) console.log(note);
  const parts = fileParts([...new Set(found.flatMap(({ tests }) => tests))]);
  if (!debug) return parts;
  const debugged = withDebugger(parts);
  console.log(`The tests will wait for a debugger on 127.0.0.1:${debugPort}.`);
  return debugged;
}

/**
 * Runs the parts side by side, each after what it needs, and prints each one's output whole.
 * @param {AbortSignal} [signal] stops the run, which then has no results
 */
async function runParts(parts, scratch, options, signal) {
  signal?.addEventListener('abort', () => void stopAll());
  // One for each of two cores: every part keeps a core busy, so a third would gain nothing. The
  // halves of the quick run must not wait for another part, or one would end much later than the other.
  const atOnce = parts.some((part) => part.name.startsWith('quick-')) ? 3 : 2;
  const waiting = [...parts];
  const done = new Map();
  const active = new Map();
  const start = Date.now();
  const endsAt = start + (options.debug ? debugMs : totalMs);
  const progress = setInterval(() => {
    const running = [...active.keys()].map((part) => ({
      name: part.name,
      counts: countsIn(countsFile(part, scratch)),
    }));
    console.log(progressLine(running, Date.now() - start));
  }, progressMs).unref();
  while (waiting.length + active.size > 0) {
    for (const part of [...waiting]) {
      if (active.size >= atOnce || !before(part).every((name) => done.has(name))) continue;
      waiting.splice(waiting.indexOf(part), 1);
      const leftMs = endsAt - Date.now();
      const broken = part.needs?.find((need) => done.get(need).problem);
      const obstacle = broken ? `${broken} failed` : leftMs <= 0 ? 'no time was left' : undefined;
      const result = obstacle
        ? Promise.resolve(counted(part, { output: '', problem: `not run: ${obstacle}` }, 0))
        : runPart(part, scratch, options, leftMs);
      active.set(
        part,
        result.then((value) => [part, value]),
      );
    }
    const [part, result] = await Promise.race(active.values());
    if (signal?.aborted) {
      await Promise.all(active.values());
      break;
    }
    active.delete(part);
    done.set(part.name, result);
    printPart(part, result, options);
  }
  clearInterval(progress);
  return signal?.aborted ? undefined : parts.map((part) => done.get(part.name));
}

/** @param {number} leftMs the time left for the whole run */
async function runPart(part, scratch, { grep, titles }, leftMs) {
  if (part.skipped) {
    const skips = [{ name: part.what, reason: part.skipped }];
    return { part, ms: 0, output: '', passed: 0, failed: 0, skipped: 1, skips };
  }
  const start = Date.now();
  const file = countsFile(part, scratch);
  const inherited =
    (part.isolated ?? part.counts)
      ? isolated(process.env, mkdtempSync(path.join(scratch, 'home-')))
      : process.env;
  const result = await runNode(part.run, {
    cwd: root,
    env: {
      ...inherited,
      // Within one machine, compression only costs processor time.
      CLOUDHSM_TEST_UNCOMPRESSED: 'yes',
      ...part.env,
      ...(part.counts ? { CLOUDHSM_TEST_RESULTS: file } : {}),
      ...(grep ? { CLOUDHSM_TEST_GREP: grep } : {}),
      ...(titles ? { CLOUDHSM_TEST_TITLES: 'yes' } : {}),
    },
    timeoutMs: leftMs,
  });
  return counted(part, result, Date.now() - start, countsIn(file), grep);
}

function countsFile(part, scratch) {
  return path.join(scratch, `${part.name}.json`);
}

/** Mocha's counts so far; undefined if there are none, or they are just being written. */
function countsIn(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    if (error.code === 'ENOENT' || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/**
 * A part that did not finish, or ran no tests, counts as a failure. With `grep`, the matching tests
 * may all be in another part.
 */
function counted(part, { output, problem }, ms, mochaCounts, grep) {
  if (!mochaCounts?.isFinal) {
    const reason = problem ?? (part.counts ? 'it ended without counts' : undefined);
    const failed = reason ? 1 : 0;
    const failures = mochaCounts?.failures;
    return { part, ms, output, problem: reason, passed: 1 - failed, failed, skipped: 0, failures };
  }
  const { passed, failures, skips } = mochaCounts;
  const failed = failures.length;
  const skipped = skips.length;
  if (passed + failed + skipped === 0 && !grep) {
    return { part, ms, output, problem: 'no test ran', passed, failed: 1, skipped };
  }
  if (problem && failed === 0) return { part, ms, output, problem, passed, failed: 1, skipped };
  const said = failed > 0 ? `${failed} failed` : undefined;
  return { part, ms, output, problem: said, passed, failed, skipped, failures, skips };
}

for (const [signal, code] of [
  ['SIGINT', 130],
  ['SIGTERM', 143],
]) {
  // Not `once`: the terminal and npm both send the signal.
  process.on(signal, () => void stopAll().then(() => process.exit(code)));
}

main().then(
  (code) => (process.exitCode = code),
  (error) => {
    console.error(error instanceof Error ? error.message : error);
    console.log('0 passed, 1 failed');
    process.exitCode = 1;
  },
);

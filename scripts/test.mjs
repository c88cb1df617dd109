// npm test: the product's tests, or the parts or files that are named.
//
//   npm test                        lint, types, the unit and extension tests, and the journeys
//   npm test -- release             the other tests, the oldest VS Code, the installs and the benches
//   npm test -- quick               lint, types, the grammar and the unit tests that are not slow
//   npm test -- src/a/b.ts          the tests of a source or test file, or of a folder
//   npm test -- src/a/b.ts --watch  the same after every change
//   npm test -- unit lint           these parts, and what they need
//   npm test -- unit --grep login   only the tests whose name holds the text
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { runNode, stopAll } from './command.mjs';
import { fileParts } from './fileParts.mjs';
import { before, chosenParts, parts as allParts } from './parts.mjs';
import { root, setup, typedPath } from './setup.mjs';
import { testsOfFile } from './testsOfFile.mjs';
import { watch } from './watch.mjs';

/** How many lines of a failure the summary repeats. */
const repeatedLines = 12;
const nameWidth = Math.max(...allParts.map(({ name }) => name.length));
/** A guard against hangs: after this, running parts are killed and the summary is printed. */
const totalMs = 40 * 60_000;

async function main() {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { grep: { type: 'string' }, watch: { type: 'boolean' }, help: { type: 'boolean' } },
  });
  if (values.help) {
    console.log('npm test [-- PART ... | FILE ... [--grep TEXT] [--watch]]\n\nParts:');
    console.log(`  ${'quick'.padEnd(nameWidth)} lint, types, grammar, quick-1 and quick-2`);
    console.log(
      `  ${'release'.padEnd(nameWidth)} window-others, extension-data and the release- parts, which npm test leaves out`,
    );
    for (const part of allParts) console.log(`  ${part.name.padEnd(nameWidth)} ${part.what}`);
    return 0;
  }
  const parts = positionals.some(isPath) ? partsOfFiles(positionals) : chosenParts(positionals);
  setup();
  const scratch = mkdtempSync(path.join(tmpdir(), 'cloudhsm-npm-test-'));
  process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
  const run = async (signal) => {
    // A folder for each run, or a part that crashes would show its previous counts.
    const folder = mkdtempSync(path.join(scratch, 'run-'));
    const start = Date.now();
    const results = await runParts(parts, folder, values.grep, signal);
    return results && summary(results, Date.now() - start);
  };
  return values.watch ? watch(run) : run();
}

/** No part has a dot or a slash in its name. */
function isPath(word) {
  return /[./\\]/.test(word);
}

function partsOfFiles(files) {
  if (!files.every(isPath)) throw new Error('Name either parts or files, not both.');
  const found = files.map((file) => testsOfFile(root, typedPath(file)));
  for (const { note } of found) if (note) console.log(note);
  return fileParts([...new Set(found.flatMap(({ tests }) => tests))]);
}

/**
 * Runs the parts side by side, each after what it needs, and prints each one's output whole.
 * @param {AbortSignal} [signal] stops the run, which then has no results
 */
async function runParts(parts, scratch, grep, signal) {
  signal?.addEventListener('abort', () => void stopAll());
  // One for each of two cores: every part keeps a core busy, so a third would gain nothing. The
  // halves of the quick run must not wait for the linter, or one would end much later than the other.
  const atOnce = parts.some((part) => part.name.startsWith('quick-')) ? 3 : 2;
  const waiting = [...parts];
  const done = new Map();
  const active = new Map();
  const endsAt = Date.now() + totalMs;
  while (waiting.length + active.size > 0) {
    for (const part of [...waiting]) {
      if (active.size >= atOnce || !before(part).every((name) => done.has(name))) continue;
      waiting.splice(waiting.indexOf(part), 1);
      const leftMs = endsAt - Date.now();
      const broken = part.needs?.find((need) => done.get(need).problem);
      const obstacle = broken ? `${broken} failed` : leftMs <= 0 ? 'no time was left' : undefined;
      const result = obstacle
        ? Promise.resolve(counted(part, { output: '', problem: `not run: ${obstacle}` }, 0))
        : runPart(part, scratch, grep, leftMs);
      active.set(
        part,
        result.then((value) => [part, value]),
      );
    }
    const [part, result] = await Promise.race(active.values());
    if (signal?.aborted) {
      await Promise.all(active.values());
      return undefined;
    }
    active.delete(part);
    done.set(part.name, result);
    print(part, result);
  }
  return parts.map((part) => done.get(part.name));
}

/** @param {number} leftMs the time left for the whole run */
async function runPart(part, scratch, grep, leftMs) {
  if (part.skipped)
    return { part, ms: 0, output: `Skipped: ${part.skipped}.`, passed: 0, failed: 0, skipped: 1 };
  const start = Date.now();
  const file = path.join(scratch, `${part.name}.json`);
  const usesCli = part.run.some((word) => word.includes('mocha'));
  const result = await runNode(grep && usesCli ? [...part.run, '--fgrep', grep] : part.run, {
    cwd: root,
    env: {
      // Within one machine, compression only costs processor time.
      CLOUDHSM_TEST_UNCOMPRESSED: 'yes',
      ...part.env,
      ...(part.counts ? { CLOUDHSM_TEST_RESULTS: file } : {}),
      ...(grep ? { CLOUDHSM_TEST_GREP: grep } : {}),
    },
    timeoutMs: leftMs,
  });
  return counted(part, result, Date.now() - start, part.counts ? counts(file) : undefined, grep);
}

/** Mocha's counts; undefined if it did not finish. */
function counts(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  }
}

/**
 * A part that did not finish, or ran no tests, counts as a failure. With `grep`, the matching tests
 * may all be in another part.
 */
function counted(part, { output, problem }, ms, mochaCounts, grep) {
  if (!part.counts || !mochaCounts) {
    const reason = problem ?? (part.counts ? 'it ended without counts' : undefined);
    const failed = reason ? 1 : 0;
    return { part, ms, output, problem: reason, passed: 1 - failed, failed, skipped: 0 };
  }
  const { passed, failed, skipped, leftOut, failures } = mochaCounts;
  if (passed + failed + skipped === 0 && !grep) {
    return { part, ms, output, problem: 'no test ran', passed, failed: 1, skipped };
  }
  if (problem && failed === 0) return { part, ms, output, problem, passed, failed: 1, skipped };
  const said = failed > 0 ? `${failed} failed` : undefined;
  return { part, ms, output, problem: said, passed, failed, skipped, leftOut, failures };
}

function print(part, { output, problem, ms }) {
  console.log(`\n── ${part.name}: ${part.what} (${seconds(ms)})`);
  if (output.trim()) console.log(output.replace(/^\s*\n|\s+$/g, ''));
  if (problem) console.log(`✖ ${part.name}: ${problem}`);
}

/** @param {number} wholeMs less than the sum of the parts' times, since they run side by side */
function summary(results, wholeMs) {
  const sum = (key) => results.reduce((total, result) => total + (result[key] ?? 0), 0);
  const row = (name, passed, failed, skipped, time, note) =>
    `${name.padEnd(nameWidth)} ${String(passed).padStart(6)} ${String(failed).padStart(6)} ${String(skipped).padStart(7)} ${time.padStart(8)}  ${note}`.trimEnd();
  console.log(`\n${row('part', 'passed', 'failed', 'skipped', 'time', '')}`);
  for (const { part, passed, failed, skipped, ms, problem } of results) {
    console.log(row(part.name, passed, failed, skipped, seconds(ms), problem ?? ''));
  }
  console.log(row('whole run', '', '', '', seconds(wholeMs), ''));
  for (const result of results.filter(({ failed }) => failed > 0)) repeatFailures(result);
  const counting = results.filter(({ part }) => part.counts);
  const ranNone =
    counting.length > 0 && counting.every((one) => one.passed + one.failed + one.skipped === 0);
  if (ranNone) console.log('\n✖ No test ran. Check the text after --grep.');
  const failed = sum('failed') + (ranNone ? 1 : 0);
  const totals = [`${sum('passed')} passed`, `${failed} failed`];
  if (sum('skipped') > 0) totals.push(`${sum('skipped')} skipped`);
  if (sum('leftOut') > 0) totals.push(`${sum('leftOut')} left out as slow`);
  console.log(`\n${totals.join(', ')}`);
  return failed > 0 ? 1 : 0;
}

/** Repeats a part's failures at the end, since CI may keep only the last lines. */
function repeatFailures({ part, output, failures = [] }) {
  if (failures.length === 0 && output.trim()) {
    console.log(`\n✖ ${part.name}, its last lines:`);
    console.log(indented(output.trimEnd().split('\n').slice(-repeatedLines)));
  }
  for (const { name, message } of failures) {
    console.log(`\n✖ ${part.name}: ${name}`);
    console.log(indented(message.split('\n').slice(0, repeatedLines)));
  }
}

function indented(lines) {
  return lines.map((line) => `    ${line}`).join('\n');
}

function seconds(ms) {
  return `${(ms / 1000).toFixed(1)} s`;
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

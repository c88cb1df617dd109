// What `npm test` prints: progress, each part as it ends, and the summary.
import { parts } from './parts.mjs';

/** How many lines of a failure the summary repeats. */
const repeatedLines = 12;
export const nameWidth = Math.max(...parts.map(({ name }) => name.length));

/** @param {readonly { name: string; counts?: object }[]} running see test/host/counts.ts */
export function progressLine(running, ms) {
  const states = running.map(({ name, counts }) => {
    if (!counts) return name;
    const { passed, failures, skips, total } = counts;
    const failed = failures.length > 0 ? ` (${failures.length} failed)` : '';
    return `${name} ${passed + failures.length + skips.length} of ${total}${failed}`;
  });
  return `… ${Math.round(ms / 1000)} s: ${states.join(', ')}`;
}

/** A tool that succeeds has nothing to tell. Tests may have been tried again. */
export function printPart(part, { output, problem, ms }, { titles }) {
  console.log(`── ${part.name}: ${part.what} (${seconds(ms)})`);
  const isWanted = problem || part.counts || titles;
  // @vscode/test-electron cannot be told to leave this line out.
  const text = output.replace(/^Exit code: +0\n/m, '');
  if (isWanted && text.trim()) console.log(text.replace(/^\s*\n|\s+$/g, ''));
  if (problem) console.log(`✖ ${part.name}: ${problem}`);
}

/** Says what a run with the quick tests leaves to `release`. */
export function omissions(chosen) {
  const has = (name) => chosen.some((part) => part.name === name);
  if (!has('quick-1') || has('unit')) return undefined;
  return [
    'Not run: slow unit tests, most generated cases, extension tests, most window tests, the oldest',
    'VS Code, installs and benches. To run them: npm test -- release',
  ].join('\n');
}

/**
 * @param {number} wholeMs less than the sum of the parts' times, since they run side by side
 * @param {string} [notRun] see `omissions`
 */
export function summary(results, wholeMs, notRun) {
  const sum = (key) => results.reduce((total, result) => total + (result[key] ?? 0), 0);
  const row = (name, passed, failed, skipped, time, note) =>
    `${name.padEnd(nameWidth)} ${String(passed).padStart(6)} ${String(failed).padStart(6)} ${String(skipped).padStart(7)} ${time.padStart(8)}  ${note}`.trimEnd();
  console.log(`\n${row('part', 'passed', 'failed', 'skipped', 'time', '')}`);
  for (const { part, passed, failed, skipped, ms, problem } of results) {
    console.log(row(part.name, passed, failed, skipped, seconds(ms), problem ?? ''));
  }
  console.log(row('whole run', '', '', '', seconds(wholeMs), ''));
  results.forEach(listSkips);
  if (notRun) console.log(`\n${notRun}`);
  for (const result of results.filter(({ failed }) => failed > 0)) repeatFailures(result);
  const counting = results.filter(({ part }) => part.counts);
  const ranNone =
    counting.length > 0 && counting.every((one) => one.passed + one.failed + one.skipped === 0);
  if (ranNone) console.log('\n✖ No test ran. Check the text after --grep.');
  const failed = sum('failed') + (ranNone ? 1 : 0);
  const totals = [`${sum('passed')} passed`, `${failed} failed`];
  if (sum('skipped') > 0) totals.push(`${sum('skipped')} skipped`);
  console.log(`\n${totals.join(', ')}`);
  return failed > 0 ? 1 : 0;
}

/** One entry for each reason. */
function listSkips({ part, skips = [] }) {
  for (const reason of new Set(skips.map((skip) => skip.reason))) {
    const [first, ...others] = skips.filter((skip) => skip.reason === reason);
    const more = others.length > 0 ? `, and ${others.length} more` : '';
    console.log(`\nSkipped in ${part.name}: ${first.name}${more}\n    Reason: ${reason}.`);
  }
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

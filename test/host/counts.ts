// Tells scripts/test.mjs how a run is going, in the JSON file that the environment names.
import { writeFileSync } from 'node:fs';
import type { Runner, Test } from 'mocha';
import { skipReason } from './skips';
import { testEnvironment } from './testEnvironment';

interface Counts {
  readonly isFinal: boolean;
  readonly total: number;
  readonly passed: number;
  readonly failures: readonly { readonly name: string; readonly message: string }[];
  readonly skips: readonly { readonly name: string; readonly reason: string }[];
}

const intervalMs = 1000;

function write(counts: Counts): void {
  const file = process.env[testEnvironment.results];
  if (file) writeFileSync(file, JSON.stringify(counts));
}

/** Writes the counts as the run goes on, and at its end. */
export function recordCounts(runner: Runner): void {
  const failures: Counts['failures'][number][] = [];
  const skips: Counts['skips'][number][] = [];
  let writtenAt = -Infinity;
  const record = (isFinal: boolean): void => {
    write({ isFinal, total: runner.total, passed: runner.stats!.passes, failures, skips });
    writtenAt = performance.now();
  };
  runner.on('fail', (test: Test, error: Error) => {
    failures.push({ name: test.fullTitle(), message: error.message });
  });
  runner.on('pending', (test: Test) => {
    skips.push({ name: test.fullTitle(), reason: skipReason(test) });
  });
  runner.on('test end', () => {
    if (performance.now() - writtenAt >= intervalMs) record(false);
  });
  runner.once('end', () => record(true));
}

/** Records that none of the run's tests can start. They count as one. */
export function recordSkippedRun(reason: string): void {
  console.log(`Skipped: ${reason}.`);
  const skips = [{ name: 'all its tests', reason }];
  write({ isFinal: true, total: 1, passed: 0, failures: [], skips });
}

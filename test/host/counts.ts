import { writeFileSync } from 'node:fs';
import type { Runner, Test } from 'mocha';
import { testEnvironment } from './testEnvironment';

/**
 * At the end of a run, writes its counts and failures as JSON to the file set in the environment.
 * @param leftOut the number of slow tests that are not in the run
 */
export function recordCounts(runner: Runner, leftOut = 0): void {
  const file = process.env[testEnvironment.results];
  if (!file) return;
  const failures: { name: string; message: string }[] = [];
  runner.on('fail', (test: Test, error: Error) => {
    failures.push({ name: test.fullTitle(), message: error.message });
  });
  runner.once('end', () => {
    const { passes: passed, failures: failed, pending: skipped } = runner.stats!;
    writeFileSync(file, JSON.stringify({ passed, failed, skipped, leftOut, failures }));
  });
}

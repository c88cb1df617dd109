import { appendFileSync } from 'node:fs';
import { format } from 'node:util';
import { reporters } from 'mocha';
import type { MochaOptions, Runner, Test } from 'mocha';
import { recordCounts } from './counts';
import { sourceStack } from './sourceStack';
import { testEnvironment } from './testEnvironment';

const hasTitles = Boolean(process.env[testEnvironment.titles]);

/** Prints retries and failures, or every title if asked to, and records the counts. */
class CountingReporter extends (hasTitles ? reporters.Spec : reporters.Base) {
  constructor(runner: Runner, options?: MochaOptions) {
    super(runner, options);
    runner.once('end', () => {
      if (!hasTitles && this.failures.length > 0) this.epilogue();
    });
    runner.on('retry', (test: Test, error: Error) => {
      reporters.Base.consoleLog(`    tried again: ${test.title} (${summariseError(error)})`);
    });
    runner.on('fail', (_: Test, error: Error) => {
      if (error.stack) error.stack = sourceStack(error.stack);
    });
    const output = process.env[testEnvironment.output];
    if (output) {
      reporters.Base.consoleLog = (...args: unknown[]) =>
        appendFileSync(output, `${format(...args)}\n`);
    }
    recordCounts(runner);
  }
}

/** The start of an error message, including what was being waited for. */
function summariseError({ message }: Error): string {
  const lines = message.split('\n').map((line) => line.trim());
  return lines
    .filter((line) => line !== '')
    .slice(0, 4)
    .join(' ');
}

// Mocha's `--reporter FILE` expects the class as the module's export.
export = CountingReporter;

/**
 * Runs one share of the unit tests without the slow ones, and prints only failures and totals.
 * The first of two shares: node runQuickTests.js 1 2
 */
import './propertySeed';
import * as path from 'node:path';
import Mocha from 'mocha';
import { recordCounts } from './counts';
import { testFiles } from './mochaRun';
import { runProgram } from './runProgram';
import { removeSlowTests } from './slowTests';
import { testEnvironment } from './testEnvironment';
import { testMs } from './timeouts';

class FailureReporter extends Mocha.reporters.Base {
  constructor(runner: Mocha.Runner, options?: Mocha.MochaOptions) {
    super(runner, options);
    runner.once('end', () => this.epilogue());
  }
}

async function main(): Promise<void> {
  const [share = 1, shares = 1] = process.argv.slice(2).map(Number);
  const grep = process.env[testEnvironment.grep] ?? '';
  const mocha = new Mocha({
    timeout: testMs,
    reporter: FailureReporter,
    ...(grep ? { fgrep: grep } : {}),
  });
  const folder = path.resolve(__dirname, '../unit');
  mocha.files = testFiles(folder)
    .filter((_, index) => index % shares === share - 1)
    .map((file) => path.join(folder, file));
  await mocha.loadFilesAsync();
  const leftOut = removeSlowTests(mocha.suite).filter((test) => test.fullTitle().includes(grep));
  const failures = await new Promise<number>((resolve) =>
    recordCounts(mocha.run(resolve), leftOut.length),
  );
  if (failures > 0) throw new Error(`${failures} test(s) failed.`);
}

runProgram(main);

/**
 * Runs one share of the unit tests without the slow ones.
 * The first of two shares: node runQuickTests.js 1 2
 */
import './propertySeed';
import * as path from 'node:path';
import Mocha from 'mocha';
import CountingReporter from './countingReporter';
import { testFiles } from './mochaRun';
import { runProgram } from './runProgram';
import { chosenNames } from './testChoice';
import { testEnvironment } from './testEnvironment';
import { testMs } from './timeouts';

async function main(): Promise<void> {
  const [share = 1, shares = 1] = process.argv.slice(2).map(Number);
  const grep = chosenNames({ ...process.env, [testEnvironment.unmarked]: '@slow' });
  const mocha = new Mocha({ timeout: testMs, grep });
  const folder = path.resolve(__dirname, '../unit');
  mocha.files = testFiles(folder)
    .filter((_, index) => index % shares === share - 1)
    .map((file) => path.join(folder, file));
  await mocha.loadFilesAsync();
  mocha.reporter(CountingReporter);
  const failures = await new Promise<number>((resolve) => mocha.run(resolve));
  if (failures > 0) throw new Error(`${failures} test(s) failed.`);
}

runProgram(main);

import { readdirSync } from 'node:fs';
import * as path from 'node:path';
import Mocha from 'mocha';
import CountingReporter from './countingReporter';
import { chosenNames, isChosenFile } from './testChoice';
import { testMs } from './timeouts';
import { waitForDebugger } from './waitForDebugger';

/**
 * Runs the chosen tests under a folder and writes the counts to the file set in the environment.
 * @param retries per failed test; each retry is logged
 * @param rootHooks run before and after all tests
 * @throws Error if a test fails or none ran
 */
export async function mochaRun(
  folder: string,
  retries = 0,
  rootHooks: Mocha.RootHookObject = {},
): Promise<void> {
  waitForDebugger();
  const mocha = new Mocha({
    ui: 'bdd',
    timeout: testMs,
    retries,
    reporter: CountingReporter,
    rootHooks,
    grep: chosenNames(process.env),
  });
  const files = testFiles(folder).filter((file) => isChosenFile(file, process.env));
  if (files.length === 0) throw new Error(`There is no test under ${folder}.`);
  for (const file of files) mocha.addFile(path.join(folder, file));
  const failures = await new Promise<number>((resolve) => mocha.run(resolve));
  if (failures > 0) throw new Error(`${failures} test(s) failed.`);
}

/** The relative path of every *.test.js under a folder, sorted. */
export function testFiles(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.js'))
    .sort();
}

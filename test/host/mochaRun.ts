import { readdirSync } from 'node:fs';
import * as path from 'node:path';
import Mocha from 'mocha';
import CountingReporter from './countingReporter';
import { testEnvironment } from './testEnvironment';
import { testMs } from './timeouts';

/**
 * Runs every *.test.js under a folder and writes the counts to the file set in the environment.
 * @param retries per failed test; each retry is logged
 * @param isWanted filters files by relative path
 * @param rootHooks run before and after all tests
 * @throws Error if a test fails or none ran
 */
export async function mochaRun(
  folder: string,
  retries = 0,
  isWanted: (file: string) => boolean = () => true,
  rootHooks: Mocha.RootHookObject = {},
): Promise<void> {
  const grep = process.env[testEnvironment.grep];
  const mocha = new Mocha({
    ui: 'bdd',
    timeout: testMs,
    retries,
    reporter: CountingReporter,
    rootHooks,
    ...(grep ? { fgrep: grep } : {}),
  });
  const files = testFiles(folder).filter(isWanted);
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

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { temporaryFolder } from '../host/temporaryFolder';
import { testEnvironment } from '../host/testEnvironment';

const tests = `
  const { skip } = require(${JSON.stringify(require.resolve('../host/skips'))});
  it('holds @journey', () => {});
  it('breaks', () => { throw new Error('on purpose'); });
  describe('outer', () => {
    before(function () { skip(this, 'a tool is missing'); });
    describe('inner', () => { it('waits', () => {}); });
  });`;

async function run(env: NodeJS.ProcessEnv) {
  const folder = await temporaryFolder('cloudhsm-reporter');
  const [file, results] = [path.join(folder.path, 'a.js'), path.join(folder.path, 'counts.json')];
  writeFileSync(file, tests);
  const { stdout } = spawnSync(
    process.execPath,
    [
      require.resolve('mocha/bin/mocha.js'),
      '--config',
      require.resolve('../host/mochaOptions'),
      file,
    ],
    { encoding: 'utf8', env: { [testEnvironment.results]: results, ...env } },
  );
  const counts = JSON.parse(readFileSync(results, 'utf8')) as Record<string, unknown>;
  await folder.remove();
  return { stdout, counts };
}

describe('a run of mocha', () => {
  it('prints only its failures, and records why it skipped a test', async () => {
    const { stdout, counts } = await run({});
    assert.match(stdout, /breaks[^]*on purpose/);
    assert.doesNotMatch(stdout, /holds/);
    assert.equal(counts.passed, 1);
    assert.deepEqual(counts.skips, [{ name: 'outer inner waits', reason: 'a tool is missing' }]);
  });

  it('prints the titles if asked to', async () => {
    assert.match((await run({ [testEnvironment.titles]: 'yes' })).stdout, /holds/);
  });

  it('runs only the tests with a given mark, or only those without it', async () => {
    assert.equal((await run({ [testEnvironment.marked]: '@journey' })).counts.total, 1);
    assert.equal((await run({ [testEnvironment.unmarked]: '@journey' })).counts.total, 2);
  });
});

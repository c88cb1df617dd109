import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import * as path from 'node:path';
import { projectRoot } from '../../host/projectPaths';

/** The exit code and the first line of `npm start -- …`, typed in docs/. */
function runStart(...args: readonly string[]) {
  const { status, stderr } = spawnSync(process.execPath, ['scripts/start.mjs', ...args], {
    cwd: projectRoot,
    env: { ...process.env, INIT_CWD: path.join(projectRoot, 'docs') },
    encoding: 'utf8',
  });
  return [status, stderr.split('\n')[0]];
}

describe('the folder of npm start', () => {
  const inDocs = (name: string): string => path.join(projectRoot, 'docs', name);

  it('must exist, relative to where the command was typed', () => {
    assert.deepEqual(runStart('logs'), [2, `The folder ${inDocs('logs')} does not exist.`]);
  });

  it('cannot be a file', () => {
    assert.deepEqual(runStart('checks.md'), [
      2,
      `${inDocs('checks.md')} is a file. Name the folder that holds it.`,
    ]);
  });

  it('must be the only folder given', () => {
    assert.deepEqual(runStart('.', '..'), [2, 'Name one folder, not 2.']);
  });
});

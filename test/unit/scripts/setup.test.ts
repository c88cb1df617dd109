import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { projectRoot } from '../../host/projectPaths';

/** Runs a script that has the module as `setup`, outside of npm. */
function runWithSetup(script: string) {
  const text = `import * as setup from './scripts/setup.mjs'; ${script}`;
  return spawnSync(process.execPath, ['--input-type=module', '--eval', text], {
    cwd: projectRoot,
    env: { ...process.env, npm_execpath: '', CLOUDHSM_SETUP_DONE: '' },
    encoding: 'utf8',
  });
}

describe('the setup of every script', () => {
  it('asks for Node.js 26 if an older one runs it', () => {
    const { status, stderr } = runWithSetup(
      "Object.defineProperty(process.versions, 'node', { value: '24.21.0' }); setup.setup();",
    );
    assert.match(stderr, /^Setup: Node\.js 26 or newer is needed, and this is 24\.21\.0\./);
    assert.equal(status, 1);
  });

  it("gives Windows' shell one whole line, since Node.js warns of separate arguments", () => {
    const { stdout } = runWithSetup(`
      Object.defineProperty(process, 'platform', { value: 'win32' });
      console.log(JSON.stringify(setup.npmCommand(['ci', '--include=dev'])));`);
    assert.deepEqual(JSON.parse(stdout), {
      command: 'npm ci --include=dev',
      args: [],
      shell: true,
    });
  });
});

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { skipOnWindows } from '../../../host/skips';
import { temporaryFolder } from '../../../host/temporaryFolder';

const moduleAt = (name: string): string =>
  JSON.stringify(require.resolve(`../../../../src/${name}`));

/** Runs a script in a process that has begun its command, and has a log in a temporary folder. */
async function runWithTemporaryLog(script: string) {
  const temporary = await temporaryFolder('interrupts');
  const program = `
    const interrupts = new (require(${moduleAt('cli/process/interrupts')}).Interrupts)();
    interrupts.finishLoading();
    const folder = require(${moduleAt('sources/files/temporaryPath')}).makeTemporaryFolder();
    fs.writeFileSync(folder.path + '/log', 'events');
    const send = (signal) => process.kill(process.pid, signal);
    setTimeout(() => console.log('outlived it'), 10000);
    ${script}`;
  const options = { env: { TMPDIR: temporary.path }, encoding: 'utf8' } as const;
  const { signal, status, stdout } = spawnSync(process.execPath, ['-e', program], options);
  const remainingFiles = readdirSync(temporary.path);
  await temporary.remove();
  return { end: signal ?? status, stdout, left: remainingFiles };
}

describe('Interrupts', () => {
  beforeEach(function () {
    skipOnWindows(this, 'signals');
  });

  for (const [when, script, end] of [
    ['on Ctrl-C', `send('SIGINT')`, 'SIGINT'],
    ['when the terminal closes', `send('SIGHUP')`, 'SIGHUP'],
    [
      'on a second signal',
      `interrupts.onInterrupt(() => send('SIGTERM')); send('SIGINT')`,
      'SIGTERM',
    ],
    ['on a signal just before their removal', `send('SIGTERM'); folder.remove()`, 'SIGTERM'],
    ['on an early exit', 'process.exit(3)', 3],
  ] as const) {
    it(`ends the process and removes its temporary files ${when}`, async () => {
      assert.deepEqual(await runWithTemporaryLog(script), { end, stdout: '', left: [] });
    });
  }

  it('notifies every listener of one Ctrl-C, even a later one, before it removes their files', async () => {
    const result = await runWithTemporaryLog(`
      interrupts.onInterrupt(() => fs.writeSync(1, fs.readFileSync(folder.path + '/log')));
      interrupts.onInterrupt(() => interrupts.onInterrupt(() => process.exit(2)));
      send('SIGINT')`);
    assert.deepEqual(result, { end: 2, stdout: 'events', left: [] });
  });
});

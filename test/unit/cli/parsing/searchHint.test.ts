import assert from 'node:assert/strict';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { runCommand, runOnDisk } from '../fakeIo';

describe('arguments that a new user might guess', () => {
  const files = {
    'a.log':
      '2026-03-01T10:00:00.000Z ERROR [1] ThreadId(1) [cloudhsm_pkcs11::login] failed for user=bob\n',
  };

  it('get a hint to use --where for field=value, which is still searched as text', async () => {
    const { stdout, stderr } = await runCommand(['decode', 'a.log', 'user=bob'], files);
    assert.match(stderr, /^ {2}cloudhsm-logs decode a.log --where user:bob$/m);
    assert.match(stdout, /user=bob/);
  });

  it('get no hint for field=value in --where if the log contains that text', async () => {
    const { stdout, stderr } = await runCommand(['decode', 'a.log', '--where=user=bob'], files);
    assert.match(stdout, /user=bob/);
    assert.equal(stderr, '');
  });

  it('may include -f for tail', () => {
    assert.equal(parseCommandLine(['tail', '-f', 'cluster-2kzrxm4nwde'], cliCommands).kind, 'run');
  });

  it('may include --key or --user for state @slow', async () => {
    const state = (...args: string[]) => runOnDisk(['state', '--sample', ...args]);
    assert.deepEqual(await state('--key=release-signing'), await state('--where=key:262155'));
    assert.deepEqual(
      await state('--user=admin', '--where=is:ok'),
      await state('--where=user:admin is:ok'),
    );
  });
});

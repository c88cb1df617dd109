import assert from 'node:assert/strict';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { runCommand, runOnDisk } from '../fakeIo';

describe('a first guess at the arguments', () => {
  const files = {
    'a.log':
      '2026-03-01T10:00:00.000Z ERROR [1] ThreadId(1) [cloudhsm_pkcs11::login] failed for user=bob\n',
  };

  it('is answered with the search for a field, and still finds the word', async () => {
    const { output, complaints } = await runCommand(['decode', 'a.log', 'user=bob'], files);
    assert.match(complaints, /^ {2}cloudhsm-logs decode a.log --where user:bob$/m);
    assert.match(output, /user=bob/);
  });

  it('is left alone in --where if the log has that word', async () => {
    const { output, complaints } = await runCommand(['decode', 'a.log', '--where=user=bob'], files);
    assert.match(output, /user=bob/);
    assert.equal(complaints, '');
  });

  it('may be tail -f', () => {
    assert.equal(parseCommandLine(['tail', '-f', 'cluster-2kzrxm4nwde'], cliCommands).kind, 'run');
  });

  it('may be state --key or --user @slow', async () => {
    const state = (...words: string[]) => runOnDisk(['state', '--sample', ...words]);
    assert.deepEqual(await state('--key=release-signing'), await state('--where=key:262155'));
    assert.deepEqual(
      await state('--user=admin', '--where=is:ok'),
      await state('--where=user:admin is:ok'),
    );
  });
});

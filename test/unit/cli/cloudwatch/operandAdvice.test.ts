import assert from 'node:assert/strict';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { useGroupEndpoint } from './groupEndpoint';
import type { Endpoint } from '../../../endpoint/server';

const splitArgs = (line: string): readonly string[] =>
  Array.from(line.matchAll(/'([^']*)'|\S+/g), ([arg, quoted]) => quoted ?? arg);

describe('a CloudWatch command whose operands are not one log group', () => {
  for (const [typed, suggestion] of Object.entries({
    'fetch cluster-a hsm-b --since 2h': 'fetch cluster-a --since 2h --stream hsm-b',
    'tail cluster-a hsm-b hsm-c': 'tail cluster-a --stream hsm-b --stream hsm-c',
    'search cluster-a failed admin': "search cluster-a --where 'failed admin'",
    'search sample/ --failed --user admin': "decode sample/ --where 'is:failed user:admin'",
    'search sample admin --region us-east-1': 'decode sample --where admin',
    'search sample opcode=CN_LOGIN': 'decode sample --where opcode:CN_LOGIN',
    'search cluster-a user=bob': 'search cluster-a --where user:bob',
    'search sample': 'decode sample',
    'search sample/ --pattern admin': 'decode sample/ --where admin',
    'tail sample/ -n 0': 'decode sample/',
    'search --sample --key 7': 'decode --sample --where key:7',
    'fetch ./sample --format csv': 'decode ./sample --format csv',
  })) {
    it(`suggests a valid command line for “${typed}”`, () => {
      const parsed = parseCommandLine(splitArgs(typed), cliCommands);
      assert.ok(parsed.kind === 'mistake');
      assert.equal(parsed.message.split('\n').at(-1), `  cloudhsm-logs ${suggestion}`);
      assert.equal(parseCommandLine(splitArgs(suggestion), cliCommands).kind, 'run');
    });
  }

  describe('if a file has a name that a log group could have', () => {
    const { run } = useGroupEndpoint('README.md', () => undefined);

    for (const [line, suggestion] of Object.entries({
      'tail -n 5': 'cloudhsm-logs decode README.md --tail 5',
      'tail -n 0': 'tail -f README.md | cloudhsm-logs decode',
      'tail -f --failed': 'tail -f README.md | cloudhsm-logs decode --where is:failed',
    })) {
      it(`ends “${line}” with the command for files if there is no such log group`, async () => {
        const { code, stderr } = await run(line.split(' '));
        assert.deepEqual([code, stderr.split('\n').at(-2)], [1, `  ${suggestion}`]);
      });
    }
  });

  describe('if a folder has a name that a log group could have', () => {
    let endpoint: Endpoint;
    const { run } = useGroupEndpoint('sample', (one) => (endpoint = one));

    it('suggests the folder only if the log group cannot be read', async () => {
      const advice = /\n {2}cloudhsm-logs decode sample --where is:failed\n$/;
      assert.match((await run(['search', '--failed'])).stderr, advice);
      endpoint.store.seed('sample', 'hsm-a', [{ timestamp: 1, message: 'text' }]);
      const { code, stderr } = await run(['search', '--failed']);
      assert.equal(code, 0);
      assert.doesNotMatch(stderr, advice);
    });
  });
});

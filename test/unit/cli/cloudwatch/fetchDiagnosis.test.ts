import assert from 'node:assert/strict';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import { useGroupEndpoint } from './groupEndpoint';

describe('the diagnosis of a search that fetch applies itself', () => {
  const { seed, run } = useGroupEndpoint('/aws/cloudhsm/cluster-a', () => undefined);
  beforeEach(() => seed(...smallCluster().hsms));
  const fetch = (search: string) => run(['fetch', `--where=${search}`]);

  it('names a misspelt exclusion beside the results', async () => {
    const { code, stderr } = await fetch('login -user:payment_app');
    assert.equal(code, 0);
    assert.match(
      stderr,
      /“user:payment_app”, so that excludes nothing.*'login -user:payments_app'/,
    );
  });

  it('names the word that matches nothing', async () => {
    assert.match((await fetch('login nosuchword')).stderr, /fetched matches “nosuchword”/);
  });

  for (const [command, search] of [
    ['decode', 'opcode:CN_INIT_DONE opcode:CN_LOGOUT'],
    ['fetch', 'init_done -opcode:CN_INIT_DONE'],
  ] as const) {
    it(`blames no term that matches events which ${command} --tail has dropped @slow`, async () => {
      const { stderr } = await run([command, '--format=csv', '-n', '1', `--where=${search}`]);
      assert.ok(stderr.endsWith(`No event that was fetched matches all of “${search}”.\n`), stderr);
    });
  }

  it('suggests the name that a misspelt --user resembles, alone and beside another', async () => {
    const search = (...users: readonly string[]) =>
      run(['search', '--since', '2020-01-01', ...users.map((user) => `--user=${user}`)]);
    assert.match((await search('payment_app')).stderr, /Did you mean --user payments_app\?/);
    const { stderr } = await search('admin', 'payment_app');
    assert.match(stderr, /Did you mean --user admin --user payments_app\?/);
    for (const user of ['payments_app', 'nobody'])
      assert.doesNotMatch((await search(user)).stderr, /Did you mean/);
  });

  it('gives no warning for an excluded user that resembles no name in the log', async () => {
    assert.doesNotMatch((await fetch('login -user:nobody')).stderr, /nobody/);
  });
});

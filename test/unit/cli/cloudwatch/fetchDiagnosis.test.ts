import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { seedTexts, useGroupEndpoint } from './groupEndpoint';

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

describe('the diagnosis of a search for a user’s logins', () => {
  const logGroup = '/aws/cloudhsm/cluster-a';
  const texts = scriptedTexts([
    '0 a 1.1 LOGIN payments_api',
    '1 a 2.1 LOGIN Summer2026!xyz !163',
    ...Array.from({ length: 30 }, (_, at) => `${60 * (at + 1)} a 3.${at} LOGIN payments_app`),
    '3600 a 4.1 LOGIN payments_app !163',
    '3601 a 5.1 LOGIN admin',
  ]);
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(logGroup, (started) => {
    endpoint = started;
    seedTexts(endpoint, logGroup, texts);
  });
  const period = '--since=2026-01-01';
  const search = (user: string, ...more: readonly string[]) =>
    run(['search', period, '--opcode=CN_LOGIN', `--user=${user}`, ...more]);
  const fetch = (where: string) => run(['fetch', period, `--where=opcode:CN_LOGIN ${where}`]);
  const countSearches = () =>
    endpoint.requests.splice(0).filter(({ operation }) => operation === 'FilterLogEvents').length;

  for (const more of [
    [],
    ['--failed'],
    ['--tail=1'],
    ['--limit=1'],
    ['--user=admin', '--tail=1'],
  ]) {
    const options = more.join(' ') || 'no other option';

    it(`suggests a name for a misspelt one, with ${options}`, async () => {
      const { code, stderr } = await search('payment_app', ...more);
      assert.equal(code, 0);
      assert.match(stderr, /Did you mean --user payments_app\b/);
    });

    it(`suggests none for a user whose name resembles another’s, with ${options}`, async () => {
      const { code, stderr } = await search('payments_api', ...more);
      assert.equal(code, 0);
      assert.doesNotMatch(stderr, /Did you mean/);
    });
  }

  it('checks a name in --where too', async () => {
    for (const term of ['user:payment_app', 'by:payment_app', '-user:payment_app'])
      assert.match((await fetch(term)).stderr, /Did you mean .*:payments_app'/, term);
    for (const term of ['user:payments_api', 'user:payments_api is:failed'])
      assert.doesNotMatch((await fetch(term)).stderr, /Did you mean|Perhaps/, term);
  });

  it('needs no further request if CloudWatch has sent every login', async () => {
    await search('nobody');
    const usual = countSearches();
    await search('payment_app');
    assert.equal(countSearches(), usual);
  });

  it('does not download the range to look for a name that no user can have', async () => {
    await search('nobody', '--failed');
    const usual = countSearches();
    const { stderr } = await search('päyments_app', '--failed');
    assert.match(stderr, /Did you mean --user payments_app\?/);
    assert.equal(countSearches(), usual);
  });

  it('suggests nothing, and still succeeds, if it cannot ask whether the user exists', async () => {
    await search('payments_app', '--failed');
    const scope = { operation: 'FilterLogEvents', after: countSearches() };
    endpoint.faults.add({ kind: 'accessDenied' }, scope);
    const { code, stderr } = await search('payments_api', '--failed', '--user=payments_app');
    assert.ok(endpoint.faults.happened > 0);
    assert.equal(code, 0);
    assert.doesNotMatch(stderr, /Did you mean/);
  });

  it('does not complete a password that was typed as a name', async () => {
    assert.doesNotMatch((await search('Summer2026!xy')).stderr, /xyz/);
  });
});

import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { randomCluster } from '../../../fixtures/cluster/randomCluster';
import { scriptedTexts, scriptStartUsecs } from '../../../fixtures/cluster/scriptedLog';
import { casesAmong } from '../../../host/caseCount';
import { seedTexts, useGroupEndpoint } from '../../cli/cloudwatch/groupEndpoint';

const logGroup = '/aws/cloudhsm/cluster-a';
const toMs = (second: number): number => scriptStartUsecs / 1000 + second * 1000;
const toIso = (second: number): string => new Date(toMs(second)).toISOString();
const since = (second: number): readonly string[] => ['--since', toIso(second)];
const table = ['--format', 'table', '--columns', 'time,hsm,opcode,by'];

/** One export a second on connection 2. */
const work = (first: number, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${first + at} a 2.1 WRAP_KEY 7`);

describe('the senders that fetch and search show', () => {
  let endpoint: Endpoint;
  const { run, seed } = useGroupEndpoint(logGroup, (one) => (endpoint = one));
  const seedScript = (...lines: readonly string[]): void =>
    seedTexts(endpoint, logGroup, scriptedTexts(lines));

  /** The cells of the column By. */
  async function show(...args: readonly string[]) {
    endpoint.requests.length = 0;
    const { code, stdout, stderr } = await run([...args, ...table]);
    const rows = stdout.split('\n').filter((line) => /^\d{4}-/.test(line));
    return { code, stderr, names: rows.map((row) => row.split(/\s+/)[3] ?? '-') };
  }

  /** Whether the last command asked for more than a sample of the events around a second. */
  const hasDownloaded = (second: number): boolean =>
    endpoint.requests.some(({ operation, input }) => {
      const {
        startTime = 0,
        endTime = Infinity,
        limit = Infinity,
      } = input as Record<string, number>;
      const isInRange = startTime <= toMs(second) && toMs(second) < endTime;
      return operation === 'GetLogEvents' && isInRange && limit > 100;
    });

  function deny(...denied: readonly string[]): void {
    for (const operation of denied) endpoint.faults.add({ kind: 'accessDenied' }, { operation });
  }

  const recent = ['0 a 1.1 LOGIN app_2024', '1 a 2.1 LOGIN bob', '100 a 1.1 WRAP_KEY 8'];

  for (const args of [
    ['search', '--key', '8'],
    ['search', '--key', '8', '--tail', '1'],
    ['search', '--pattern', 'CN_WRAP_KEY', '--user', 'app_2024'],
    ['search', '--where', '2024'],
    ['fetch'],
    ['fetch', '--limit', '1'],
    ['fetch', '--tail', '1'],
  ]) {
    it(`names a user who logged in before the period in ${args.join(' ')}`, async () => {
      seedScript(...recent);
      const { code, names, stderr } = await show(...args, ...since(50));
      assert.deepEqual([code, names], [0, ['app_2024']]);
      assert.doesNotMatch(stderr, /senders|login/);
    });
  }

  it('reads nothing more for an output without senders, no match, logins or a word that describes', async () => {
    seedScript(...recent, '101 a 1.1 DESTROY_OBJECT 9');
    for (const args of [
      ['--key', '8', '--format', 'ndjson'],
      ['--key', '99', '--user', 'bob', '--tail', '1', ...table],
      ['--opcode', 'CN_LOGIN', ...table],
      ['--opcode', 'CN_DESTROY_OBJECT', '--where', 'deleted'],
      ['--opcode', 'CN_DESTROY_OBJECT', '--where', 'deleted', '--tail', '1'],
    ]) {
      endpoint.requests.length = 0;
      assert.equal((await run(['search', ...args, ...since(0)])).code, 0);
      assert.ok(!hasDownloaded(100), args.join(' '));
    }
  });

  it('asks for no event before the period if the login is in it', async () => {
    seedScript('0 a 2.1 LOGIN bob', '60 a 1.1 LOGIN alice', '100 a 1.1 WRAP_KEY 8');
    assert.deepEqual((await show('search', '--key', '8', ...since(50))).names, ['alice']);
    const starts = endpoint.requests.flatMap(
      ({ input }) => (input as { startTime?: number }).startTime ?? [],
    );
    assert.equal(Math.min(...starts), toMs(50));
  });

  it('skips the many events between two matches @slow', async () => {
    seedScript(
      ...['0 a 1.1 LOGIN alice', '1 a 1.1 DESTROY_OBJECT 8', '2 a 2.1 LOGIN bob', ...work(3, 6000)],
      ...['7000 a 3.1 LOGIN carol', '7001 a 3.1 DESTROY_OBJECT 9'],
    );
    const { names } = await show('search', '--opcode', 'CN_DESTROY_OBJECT', ...since(0));
    assert.deepEqual(names, ['alice', 'carol']);
    assert.ok(!hasDownloaded(3000));
  });

  it('checks the period for a gap after an old login, but not for the last match, and says so @slow', async () => {
    seedScript('0 a 1.1 LOGIN alice', '1 a 1.1 -', ...work(2, 1200), '2000 a 1.1 DESTROY_OBJECT 8');
    const all = await show('search', '--key', '8', ...since(0));
    assert.deepEqual(all.names, ['-']);
    assert.doesNotMatch(all.stderr, /not checked/);
    const { stderr } = await show('search', '--key', '8', '--tail', '1');
    assert.match(stderr, /not checked for a gap/);
    assert.ok(!hasDownloaded(600));
  });

  it('checks for that gap in the last rows of a download or of a search for a user @slow', async () => {
    seedScript(
      ...['0 a 1.1 LOGIN alice', '1 a 1.1 -', '2 a 2.1 LOGIN carol', ...work(3, 1200)],
      ...['2000 a 1.1 DESTROY_OBJECT 8', '2100 a 1.1 LOGOUT bob'],
    );
    for (const [args, expected] of [
      [['fetch'], ['bob', 'bob']],
      [['search', '--key', '8', '--user', 'bob'], ['bob']],
      [['search', '--key', '8', '--user', 'alice'], []],
    ] as const) {
      const { names, stderr } = await show(...args, '--tail', '2');
      assert.deepEqual(names, expected, args.join(' '));
      assert.doesNotMatch(stderr, /not checked/);
    }
  });

  it('finds a user whose login is lost in a gap after another user’s', async () => {
    seedScript('0 a 1.1 LOGIN alice', '10 a 1.1 -', '100 a 1.1 WRAP_KEY 8', '200 a 1.1 LOGOUT bob');
    for (const start of [0, 50]) {
      const { names } = await show('search', '--key', '8', '--user', 'bob', ...since(start));
      assert.deepEqual(names, ['bob']);
    }
    for (const start of [0, 50]) {
      const { names } = await show('search', '--where', 'key:8 bob', ...since(start));
      assert.deepEqual(names, ['bob']);
    }
    assert.deepEqual((await show('fetch', '--where', 'bob', ...since(50))).names, ['bob', 'bob']);
    await show('fetch', '--where', 'nobody', ...since(50));
    assert.ok(!hasDownloaded(10));
  });

  it('has no note on the old login of a command that does not match @slow', async () => {
    seedScript(
      ...['0 a 2.1 LOGIN bob', ...work(1, 1200), '2000 a 1.1 LOGIN alice'],
      ...['2001 a 1.1 DESTROY_OBJECT 8', '2002 a 2.1 DESTROY_OBJECT 9'],
    );
    const args = ['--opcode', 'CN_DESTROY_OBJECT', '--user', 'alice', ...since(1500)];
    const { names, stderr } = await show('search', ...args);
    assert.deepEqual(names, ['alice']);
    assert.doesNotMatch(stderr, /not checked/);
    assert.ok(!hasDownloaded(600));
  });

  it('reads on to a logout that names the sender, and says if the period may end before it', async () => {
    seedScript('0 a 1.1 -', '1 a 1.1 WRAP_KEY 8', ...work(100, 3), '200000 a 1.1 LOGOUT alice');
    for (const args of [
      ['search', '--key', '8'],
      ['fetch', '--limit', '1'],
      ['fetch', '--where', 'by:alice what:"key export"', '--tail', '1'],
    ])
      assert.deepEqual((await show(...args, ...since(0))).names, ['alice'], args.join(' '));
    const { names, stderr } = await show(
      'search',
      '--key',
      '8',
      ...since(0),
      '--until',
      toIso(900),
    );
    assert.deepEqual(names, ['-']);
    assert.match(stderr, /such as a logout, could name them/);
  });

  it('does not read on for an expired login if no logout follows', async () => {
    seedScript('0 a 1.1 -', '1 a 1.1 WRAP_KEY 8', ...work(100, 3));
    assert.deepEqual((await show('search', '--key', '8', ...since(0))).names, ['-']);
    assert.ok(!hasDownloaded(101));
    const { stderr } = await show('search', '--key', '8', ...since(0), '--until', toIso(50));
    assert.doesNotMatch(stderr, /logout/);
  });

  it('fills --limit and --tail although the nearest candidates are another user’s', async () => {
    seedScript(
      ...['0 a 2.1 LOGIN bob', '1 a 1.1 LOGIN alice', ...work(100, 3)],
      ...['200 a 1.1 WRAP_KEY 7', ...work(300, 3)],
    );
    for (const where of ['-by:bob', 'key:7 -by:bob'])
      for (const option of ['--limit', '--tail']) {
        const { names } = await show('fetch', `--where=${where}`, option, '1', ...since(50));
        assert.deepEqual(names, ['alice'], `${where} ${option}`);
      }
  });

  it('suggests a name beside a field, but not for a user who has no such event', async () => {
    seedScript(...recent);
    const search = (user: string) =>
      show('search', '--where', `opcode:CN_WRAP_KEY by:${user}`, ...since(0));
    assert.match((await search('apps_2024')).stderr, /Did you mean .*by:app_2024/);
    const { stderr } = await search('bob');
    assert.match(stderr, /No event matches\./);
    assert.doesNotMatch(stderr, /Did you mean/);
  });

  for (const denied of [['GetLogEvents'], ['GetLogEvents', 'DescribeLogStreams']]) {
    it(`gives the matches and a note without ${denied.join(' and ')}`, async () => {
      seedScript(...recent);
      deny(...denied);
      for (const args of [
        ['--key', '8'],
        ['--where', '8'],
      ]) {
        const { code, names, stderr } = await show('search', ...args, ...since(50));
        assert.deepEqual([code, names], [0, ['-']]);
        assert.match(stderr, /Some senders are unknown.*logs:/);
      }
    });

    it(`does not call a user idle without ${denied.join(' and ')}`, async () => {
      seedScript(...recent);
      deny(...denied);
      for (const where of ['by:app_2024', 'key:8 by:app_2024', '2024', 'key:8 2024']) {
        const { code, stderr } = await show(
          'search',
          '--where',
          where,
          '--exit-code',
          ...since(50),
        );
        assert.equal(code, 2, where);
        assert.doesNotMatch(stderr, /No event matches|Nothing was found/);
      }
    });
  }

  it('finds the logins of the period without the permission to search', async () => {
    seedScript(...recent);
    deny('FilterLogEvents');
    for (const args of [
      ['--tail', '1'],
      ['--where', 'key:8 by:app_2024'],
    ]) {
      const { code, names, stderr } = await show('fetch', ...args, ...since(0));
      assert.deepEqual([code, names], [0, ['app_2024']]);
      assert.doesNotMatch(stderr, /unknown/);
    }
  });

  it('exits with 1 if a word may be a user whose login cannot be searched for', async () => {
    seedScript(...recent, '101 a 3.1 LOGIN app_2024', '102 a 2.1 DESTROY_OBJECT 9');
    deny('FilterLogEvents');
    for (const [word, expected] of [
      ['bob', 1],
      ['2024', 1],
      ['deleted', 0],
    ] as const)
      assert.equal((await show('fetch', '--where', word, ...since(50))).code, expected, word);
  });

  it('prints the matches and exits with 1 if the reading of their senders fails', async () => {
    seedScript(...recent);
    endpoint.faults.add({ kind: 'unrecognizedClient' }, { operation: 'GetLogEvents' });
    const { code, names, stderr } = await show('search', '--key', '8', ...since(0));
    assert.deepEqual([code, names], [1, ['-']]);
    assert.match(stderr, /Some senders may be unknown.*was not fully read/s);
  });

  it('lets CloudWatch select by --text beside a word in a client’s log', async () => {
    const message = `${toIso(1)} ERROR [1234] ThreadId(1) [cloudhsm_provider::hsm1] timeout`;
    endpoint.store.seed(logGroup, 'i-1', [{ timestamp: toMs(1), message }]);
    await show('search', '--text', 'ERROR', '--where', 'timeout', ...since(0));
    const searches = endpoint.requests.filter(({ operation }) => operation === 'FilterLogEvents');
    assert.match(JSON.stringify(searches[0]?.input), /ERROR/);
    assert.ok(!hasDownloaded(1));
  });

  it('says in tail what it cannot find or name', async () => {
    seedScript(...recent);
    const follow = (...args: readonly string[]) => show('tail', ...args, '--limit', '1');
    assert.match((await follow(...since(50))).stderr, /“tail” does not look for their logins/);
    const { stderr } = await follow('--where', 'bob', ...since(0));
    assert.match(stderr, /compared only with what an event prints/);
    assert.doesNotMatch(stderr, /senders are unknown/);
  });

  const searches = [
    [],
    ['--where=opcode:CN_DESTROY_OBJECT'],
    ['--where=signing'],
    ['--where=-payments'],
    ['--where=opcode:CN_WRAP_KEY,CN_DESTROY_OBJECT -by:archive_app'],
    ['--where=failed OR by:admin'],
  ];
  const amounts = [[], ['--tail', '3'], ['--limit', '3']];

  for (const clusterSeed of casesAmong([1, 2, 3, 4, 5])) {
    it(`are those of decode on random cluster ${clusterSeed} @slow`, async () => {
      const { hsms } = randomCluster(clusterSeed);
      seed(...hsms);
      const times = hsms
        .flatMap(({ events }) => events)
        .filter(({ text }) => text.includes('Key Handle'))
        .map(({ usecs }) => Number(usecs / 1000n))
        .sort((one, other) => one - other);
      const start = new Date(times[Math.floor(times.length / 3)] ?? 0).toISOString();
      let inferred = 0;
      for (const [at, search] of searches.entries()) {
        const amount = amounts[(at + clusterSeed) % amounts.length] ?? [];
        const read = async (command: string): Promise<readonly string[]> => {
          const args = [...search, ...amount, '--since', start, '--format', 'ndjson', '--who'];
          const { code, stdout, stderr } = await run([command, ...args]);
          assert.equal(code, 0, stderr);
          return stdout.split('\n').flatMap((line) => {
            if (line === '') return [];
            const { time, stream, by } = JSON.parse(line) as Record<string, unknown>;
            return JSON.stringify([time, stream, by]);
          });
        };
        const expected = await read('decode');
        inferred += expected.filter((row) => row.includes('inferred')).length;
        for (const command of search.length > 0 ? ['fetch', 'search'] : ['fetch'])
          assert.deepEqual(
            await read(command),
            expected,
            [command, ...search, ...amount].join(' '),
          );
      }
      assert.ok(inferred > 0);
    });
  }
});

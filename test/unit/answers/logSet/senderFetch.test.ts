import assert from 'node:assert/strict';
import { dayMs } from '../../../../src/log/time/units';
import type { Endpoint } from '../../../endpoint/server';
import { applications, randomCluster } from '../../../fixtures/cluster/randomCluster';
import { scriptedTexts, scriptStartUsecs } from '../../../fixtures/cluster/scriptedLog';
import { seedTexts, useGroupEndpoint } from '../../cli/cloudwatch/groupEndpoint';

const logGroup = '/aws/cloudhsm/cluster-a';
const toIso = (usecs: number): string => new Date(usecs / 1000).toISOString();
/** The period begins at second 9000 of a script. */
const period = ['--since', toIso(scriptStartUsecs + 9000e6)];

describe('a search by sender in CloudWatch', () => {
  let endpoint: Endpoint;
  const { run, seed } = useGroupEndpoint(logGroup, (one) => (endpoint = one));

  function seedScript(...lines: readonly string[]): void {
    seedFrom(scriptStartUsecs, lines);
  }

  function seedFrom(startUsecs: number, lines: readonly string[]): void {
    seedTexts(endpoint, logGroup, scriptedTexts(lines, startUsecs));
  }

  /** Each match as its time, HSM and sender. */
  async function find(command: string, ...args: readonly string[]) {
    const { code, stdout, stderr } = await run([command, ...args, '--format', 'ndjson', '--who']);
    const events = stdout.split('\n').filter((line) => line !== '');
    const rows = events.map((line) => {
      const { time, stream, by } = JSON.parse(line) as Record<string, { name?: string } | null>;
      return JSON.stringify([time, stream, by?.name]);
    });
    return { code, stderr, rows: rows.sort() };
  }

  /** @returns the number of matches */
  async function compareWithDecode(command: string, ...args: readonly string[]): Promise<number> {
    const { code, rows, stderr } = await find(command, ...args);
    assert.equal(code, 0, stderr);
    assert.deepEqual(rows, (await find('decode', ...args)).rows, args.join(' '));
    return rows.length;
  }

  const exports = (connection: number, first: number, count: number): string[] =>
    Array.from({ length: count }, (_, at) => `${first + at} a ${connection}.1 WRAP_KEY 7`);

  for (const [where, count] of [
    ['by:alice', 2],
    ['user:ALI*', 3],
    ['-by:alice', 2],
    ['by:bob OR key:9', 2],
    ['alice', 3],
    ['opcode:CN_WRAP_KEY -ALI', 1],
    ['admin', 1],
  ] as const) {
    it(`finds what decode finds for ${where}, although the logins precede the period`, async () => {
      seedScript(
        ...[
          '0 a 1.1 LOGIN Alice',
          '1 a 2.1 LOGIN bob',
          '2 a 7.1 LOGIN admin',
          ...exports(2, 3, 40),
        ],
        ...['9001 a 1.2 WRAP_KEY 8', '9002 a 2.1 WRAP_KEY 8', '9003 a 1.5000 WRAP_KEY 9'],
        '9004 a 7.1 CHANGE_PSWD Alice',
      );
      for (const command of ['fetch', 'search'])
        assert.equal(await compareWithDecode(command, `--where=${where}`, ...period), count);
    });
  }

  for (const [between, count, events] of [
    ['nothing', 1, []],
    ['a failed login', 1, ['5 a 1.1 LOGIN bob !163']],
    ['a logout', 0, ['5 a 1.1 LOGOUT alice']],
    ['another login', 0, ['5 a 1.1 LOGIN bob']],
    ['a gap', 0, ['5 a 1.1 -', '6 a 2.1 LOGIN bob']],
  ] as const) {
    it(`agrees with decode if ${between} lies between the login and the period`, async () => {
      seedScript('0 a 1.1 LOGIN alice', ...events, '9001 a 1.1 WRAP_KEY 8');
      assert.equal(await compareWithDecode('fetch', '--where', 'by:alice', ...period), count);
    });
  }

  it('does not read the events since an old login, and says so', async () => {
    seedScript('0 a 1.1 LOGIN alice', ...exports(1, 1, 1100), '9001 a 1.1 WRAP_KEY 8');
    const { rows, stderr } = await find('search', '--user', 'alice', ...period);
    assert.equal(rows.length, 1);
    assert.match(stderr, /The events in between were not checked for a gap/);
    for (const { operation, input: body } of endpoint.requests) {
      const input = body as Record<string, unknown>;
      if (operation === 'FilterLogEvents') assert.equal(input.filterPattern, '"0xa00" "User Name"');
      if (operation === 'GetLogEvents')
        assert.ok(Number(input.startTime) >= Date.parse(period[1] ?? ''));
    }
  });

  it('reads little of a busy HSM for a login on a quiet one', async () => {
    const busy = Array.from({ length: 8000 }, (_, at) => `${at + 10} b 2.1 WRAP_KEY 7`);
    seedScript('0 a 1.1 LOGIN alice', '5 b 2.1 LOGIN bob', ...busy, '9001 a 1.1 WRAP_KEY 8');
    const { rows, stderr } = await find('fetch', '--where', 'by:alice', ...period);
    assert.equal(rows.length, 1);
    assert.doesNotMatch(stderr, /not checked for a gap/);
    const starts = endpoint.requests
      .map(({ input }) => input as Record<string, unknown>)
      .filter(({ logStreamName: name, limit }) => String(name).endsWith('b') && limit !== 1001)
      .map(({ startTime }) => Number(startTime));
    assert.ok(starts.length > 0);
    assert.ok(Math.min(...starts) > scriptStartUsecs / 1000 + 6000_000);
  });

  it('keeps the sender across a gap for which another HSM vouches', async () => {
    seedScript(
      ...[
        '0 a 1.1 LOGIN alice',
        '0.1 b 1.1 LOGIN alice',
        '20 a 1.1 WRAP_KEY 7',
        '50 a 1.1 -',
        '60 a 1.1 WRAP_KEY 7',
      ],
      ...['900 b 1.1 WRAP_KEY 7', '9001 a 1.1 WRAP_KEY 8'],
    );
    assert.equal(await compareWithDecode('fetch', '--where', 'by:alice', ...period), 1);
  });

  it('still sees a gap in the period after an old login', async () => {
    seedScript(
      ...['0 a 1.1 LOGIN alice', ...exports(1, 1, 1100)],
      ...['9001 a 1.1 WRAP_KEY 8', '9002 a 1.1 -', '9003 a 1.1 WRAP_KEY 8'],
    );
    assert.equal(await compareWithDecode('fetch', '--where', 'by:alice', ...period), 1);
  });

  it('asks for no history if each connection of the period begins with a login', async () => {
    seedScript('0 a 1.1 LOGIN alice', '9001 a 2.1 LOGIN alice', '9002 a 2.1 WRAP_KEY 8');
    assert.equal((await find('fetch', '--where', 'by:alice', ...period)).rows.length, 2);
    assert.ok(endpoint.requests.every(({ operation }) => operation !== 'FilterLogEvents'));
  });

  it('finds the logins of many connections with a few searches', async () => {
    const connections = Array.from({ length: 120 }, (_, at) => at + 1);
    seedScript(
      ...connections.map((one) => `${one * 2} a ${one}.1 LOGIN ${one % 2 === 0 ? 'alice' : 'bob'}`),
      ...connections.flatMap((one) => exports(one, 9000 + one, 1)),
    );
    assert.equal(await compareWithDecode('fetch', '--where', 'by:alice', ...period), 60);
    assert.ok(searches().length < 16, String(searches().length));
  });

  /** A function that logs in and disconnects twice a second. */
  const visits = (connection: number, first: number, count: number): string[] =>
    Array.from({ length: count }, (_, at) => [
      `${first + at / 2} a ${connection}.1 LOGIN resize`,
      `${first + at / 2 + 0.1} a ${connection}.1 APP_FINALIZE resize`,
    ]).flat();

  const searches = (): readonly { filterPattern?: string; limit?: number; startTime?: number }[] =>
    endpoint.requests.flatMap(({ operation, input }) =>
      operation === 'FilterLogEvents' ? [input as object] : [],
    );

  for (const [year, startUsecs] of [
    [2026, scriptStartUsecs],
    // CloudWatch searches these years only oldest first.
    [2022, Date.UTC(2022, 2, 2) * 1000],
  ] as const) {
    it(`reads little of a busy neighbour in ${year}, and finds the last login in any session @slow`, async () => {
      seedFrom(startUsecs, [
        ...['0 a 1.1 LOGIN alice', '1 a 1.9029 LOGIN mallory', ...visits(2, 2, 1500)],
        '9001 a 1.1 WRAP_KEY 8',
      ]);
      const since = ['--since', toIso(startUsecs + 9000e6)];
      assert.equal(await compareWithDecode('search', '--where', 'by:mallory', ...since), 1);
      const shared = searches().filter((one) => one.filterPattern?.startsWith('"0xa00"'));
      assert.ok(shared.reduce((sum, { limit = Infinity }) => sum + limit, 0) < 500);
    });
  }

  it('finds a login behind any number of refused ones @slow', async () => {
    const refused = Array.from({ length: 11_000 }, (_, at) => `${1 + at / 2} a 1.1 LOGIN x !163`);
    seedScript('0 a 1.1 LOGIN alice', ...refused, '9001 a 1.1 WRAP_KEY 8');
    assert.equal((await find('search', '--where', 'by:alice', ...period)).rows.length, 1);
  });

  it('gives up on one connection, and does not answer that nothing matches @slow', async () => {
    const work = Array.from({ length: 13_000 }, (_, at) => `${2 + at / 2} a 1.1 CHANGE_PSWD x`);
    seedScript(
      ...['0 a 1.1 LOGIN admin', '1 a 2.1 LOGIN bob', ...work],
      ...['9001 a 1.1 DELETE_USER x', '9002 a 2.1 WRAP_KEY 8'],
    );
    const admin = await find('search', '--where', 'by:admin', '--exit-code', ...period);
    assert.equal(admin.code, 2);
    assert.match(admin.stderr, /Some senders are unknown/);
    assert.doesNotMatch(admin.stderr, /No event matches/);
    const bob = await find('search', '--where', 'by:bob', ...period);
    assert.deepEqual([bob.code, bob.rows.length], [0, 1]);
  });

  it('asks for no login of a connection that cannot match, and does not call its user idle', async () => {
    seedScript(
      ...['0 a 1.1 LOGIN alice', '9001 a 1.1 WRAP_KEY 8'],
      ...['9002 a 9.1 LOGIN bob', '9003 a 9.1 DESTROY_OBJECT 8'],
    );
    const where = 'by:alice what:"key deletion"';
    const { stderr } = await find('search', '--where', where, ...period);
    assert.deepEqual(searches(), []);
    assert.match(stderr, /No event whose sender was looked up matches “by:alice”\./);
    const slip = await find('search', '--where', 'by:alice seq:99', ...period);
    assert.match(slip.stderr, /No event that was fetched matches “seq:99”\./);
  });

  it('looks for an expired login no further back than the stream can have events', async () => {
    seedScript('0 a 1.1 -', '1 a 2.1 WRAP_KEY 8', '9001 a 1.1 WRAP_KEY 8');
    await find('search', '--where', 'by:alice', ...period);
    const [stream = ''] = scriptedTexts(['0 a 1.1 LOGIN alice']).keys();
    await find('search', '--where', 'by:alice', '--stream', stream, ...period);
    const floorMs = scriptStartUsecs / 1000 + 1000 - 14 * dayMs;
    const starts = searches().map(({ startTime }) => startTime);
    assert.deepEqual(starts, [floorMs, floorMs]);
  });

  it('finds a sender by a word that describes commands too @slow', async () => {
    const users = ['signing_app', 'backup_svc', 'sync_worker', 'officer_kim', 'web_client'];
    seedScript(
      ...users.map((user, at) => `${at} a ${at + 1}.1 LOGIN ${user}`),
      ...users.flatMap((_, at) => exports(at + 1, 9001 + at, 1)),
    );
    for (const word of ['signing', 'backup', 'sync', 'officer', 'client']) {
      const where = `${word} opcode:CN_WRAP_KEY`;
      assert.equal(await compareWithDecode('search', '--where', where, ...period), 1);
    }
    assert.equal(await compareWithDecode('fetch', '--where=-backup', ...period), 4);
  });

  it('finds a sender by a plain word beside --text', async () => {
    seedScript('0 a 1.1 LOGIN alice', '9001 a 1.1 WRAP_KEY 8', '9002 a 1.1 DESTROY_OBJECT 8');
    const { rows } = await find('search', '--text', 'CN_WRAP_KEY', '--where', 'ali', ...period);
    assert.equal(rows.length, 1);
  });

  it('gives the hints on case and spacing for --text beside a word, and does not blame the word', async () => {
    seedScript('0 a 1.1 LOGIN alice', '9001 a 1.1 DESTROY_OBJECT 8');
    for (const word of ['deleted', 'alice']) {
      const { stderr } = await find('search', '--text', 'opcode :', '--where', word, ...period);
      assert.match(stderr, /No event matches\..*case-sensitive.*tabs before a colon/s);
      assert.doesNotMatch(stderr, new RegExp(word));
    }
  });

  it('says nothing about senders in a search for a word that no name has', async () => {
    seedScript('0 a 1.1 -', '9001 a 1.1 DESTROY_OBJECT 8', '9002 a 1.1 WRAP_KEY 7');
    for (const word of ['deleted', 'password']) {
      const { stderr } = await find('search', '--failed', '--where', word, ...period);
      assert.match(stderr, /No event matches\./);
      assert.doesNotMatch(stderr, /sender|deleted/);
    }
  });

  it('asks for the logins of an HSM that can vouch for a gap in the period @slow', async () => {
    seedScript(
      ...['0 a 1.1 LOGIN alice', '0.1 b 1.1 LOGIN alice', ...exports(1, 1, 1100)],
      ...['9001 b 1.1 WRAP_KEY 7', '9020 a 1.1 WRAP_KEY 7', '9030 a 1.1 -'],
      ...['9040 a 1.1 WRAP_KEY 8', '9900 b 1.1 WRAP_KEY 7'],
    );
    assert.equal(await compareWithDecode('fetch', '--where', 'by:alice key:8', ...period), 1);
  });

  for (const [command, ...more] of [
    ['search'],
    ['fetch'],
    ['decode'],
    ['summary'],
    ['count', '--by', 'who'],
    ['audit', '--no-cloudtrail'],
  ] as const) {
    it(`says in ${command} how many events without a known login could match @slow`, async () => {
      seedScript(
        ...['0 a 1.1 -', '1 a 2.1 LOGIN bob', '9000 a 3.1 ENCRYPT_SESSION_V2'],
        ...[...exports(1, 9001, 3), '9005 a 1.1 DESTROY_OBJECT 7', '9006 a 2.1 WRAP_KEY 7'],
      );
      const countFor = async (where: string): Promise<string | undefined> => {
        const { stderr } = await run([command, ...more, `--where=${where}`, ...period]);
        return /(\d+) events? could match/.exec(stderr)?.[1];
      };
      assert.equal(await countFor('by:alice'), '4');
      assert.equal(await countFor('bo opcode:CN_WRAP_KEY'), '3');
      assert.equal(await countFor('nosuchword'), undefined);
      assert.equal(await countFor('by:alice OR opcode:CN_WRAP_KEY'), '1');
      assert.equal(await countFor('-by:alice'), undefined);
      assert.equal(await countFor('by:alice deleted'), '1');
      assert.equal(await countFor('alice -bob'), undefined);
    });
  }

  it('finds a login whose name is in another case', async () => {
    seedScript('9001 a 1.1 LOGIN ADMIN !163', '9002 a 1.1 LOGIN admin', '9003 a 2.1 LOGIN bob');
    const { rows } = await find('search', '--opcode', 'CN_LOGIN', '--user', 'admin', ...period);
    assert.equal(rows.length, 2);
  });

  it('finds the last events of a sender', async () => {
    seedScript(
      '0 a 1.1 LOGIN alice',
      '1 a 2.1 LOGIN bob',
      ...exports(1, 2, 5),
      ...exports(2, 9, 5),
    );
    const { rows } = await find('fetch', '--where', 'by:alice', '--tail', '3');
    assert.deepEqual(rows, (await find('decode', '--where', 'by:alice')).rows.slice(-3));
  });

  it('exits with 1 if the earlier logins cannot be searched', async () => {
    seedScript('0 a 1.1 LOGIN alice', '9001 a 1.1 WRAP_KEY 8');
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'FilterLogEvents' });
    const { code, stderr } = await find('fetch', '--where', 'by:alice', ...period);
    assert.equal(code, 1);
    assert.match(stderr, /was not fully read\..*logs:FilterLogEvents/);
    assert.doesNotMatch(stderr, /No event matches/);
  });

  for (const clusterSeed of [1, 2, 3]) {
    it(`agrees with decode on random cluster ${clusterSeed}, from the middle of a user’s work @slow`, async () => {
      const { hsms } = randomCluster(clusterSeed);
      seed(...hsms);
      const work = hsms
        .flatMap(({ events }) => events)
        .filter(({ text }) => text.includes('Key Handle'));
      const since = toIso(Number(work[Math.floor(work.length / 2)]?.usecs));
      let count = 0;
      for (const user of applications)
        count += await compareWithDecode('fetch', '--where', `by:${user}`, '--since', since);
      assert.ok(count > 0);
    });
  }
});

describe('a plain word in a log group that is not a cluster’s', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint('/central/audit', (one) => (endpoint = one));

  it('finds a sender in a copy of the audit log', async () => {
    const texts = scriptedTexts(['0 a 1.1 LOGIN alice', '9001 a 1.1 WRAP_KEY 8']);
    seedTexts(endpoint, '/central/audit', texts);
    const { stdout } = await run(['search', '--where', 'alice', ...period]);
    assert.match(stdout, /CN_WRAP_KEY/);
  });
});

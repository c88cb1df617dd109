import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';
import { hostileLog } from '../../../fixtures/hostileTexts';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { runCommand } from '../fakeIo';

type Row = Readonly<Record<string, string | number | null>>;

interface DecodedEvent {
  readonly time: string;
  readonly stream: string;
  readonly opcode: { readonly name: string };
  readonly keys?: Readonly<Record<string, string>>;
  readonly by: { readonly name: string | null };
  readonly copyOf: object | null;
}

function login(sequence: number, time: string, user: string, code = 0): string {
  const response =
    code === 0 ? '0:HSM Return: SUCCESS' : `${code}:HSM Error: RET_USER_LOGIN_FAILURE`;
  const [year, month, day] = time.slice(2, 10).split('-');
  return `Time: ${month}/${day}/${year} ${time.slice(11, 19)}.000000, usecs:${Date.parse(time)}000
Sequence No : 0x${sequence.toString(16)}
Opcode : CN_LOGIN (0xd)
Response : ${response}
User Name : ${user}

`;
}

describe('counting events', () => {
  const cluster = Object.fromEntries(
    clusterStory().hsms.map(({ name, events }) => [
      `logs/${name}.log`,
      events.map(({ text }) => `${text}\n\n`).join(''),
    ]),
  );
  const logins = {
    'logs/a.log': [
      login(0, '2026-02-28T23:59:59Z', 'alice'),
      login(1, '2026-03-01T00:00:00Z', 'ALICE', 163),
      login(2, '2026-03-02T00:10:00Z', 'bob', 163),
      login(3, '2026-03-02T00:50:00Z', 'bob', 163),
    ].join(''),
  };

  async function rowsOf(files: Record<string, string>, ...args: string[]): Promise<readonly Row[]> {
    const { stdout, code } = await runCommand(
      ['count', 'logs', '--format', 'json', ...args],
      files,
    );
    assert.deepEqual([code, schemaFaults('count', stdout)], [0, []]);
    return (JSON.parse(stdout) as { rows: Row[] }).rows;
  }

  it('gives the same counts as decode, with and without copies on other HSMs @slow', async () => {
    const { stdout } = await runCommand(['decode', '--who', '--format', 'ndjson', 'logs'], cluster);
    const events = stdout
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as DecodedEvent);
    const rows = await rowsOf(cluster, '--by', 'who,opcode,hsm', '--per', 'day');
    for (const { who, opcode, hsm, period, ...counts } of rows) {
      const matching = events.filter(
        (one) =>
          one.by.name === who &&
          one.opcode.name === opcode &&
          one.stream === hsm &&
          `${one.time.slice(0, 10)}T00:00:00Z` === period,
      );
      const commands = matching.filter(({ copyOf }) => copyOf === null).length;
      assert.deepEqual(counts, { events: matching.length, commands });
    }
    assert.equal(
      rows.reduce((sum, row) => sum + Number(row.events), 0),
      events.length,
    );
    assert.ok(rows.some((row) => row.commands !== row.events));
    for (const { key, events: count } of await rowsOf(cluster, '--by', 'key')) {
      if (key === null) continue;
      const matching = events.filter(({ keys = {} }) => Object.values(keys).includes(String(key)));
      assert.equal(count, matching.length, String(key));
    }
  });

  for (const [per, starts] of Object.entries({
    hour: ['02-28T23 1', '03-01T00 1', '03-02T00 2'],
    day: ['02-28T00 1', '03-01T00 1', '03-02T00 2'],
    week: ['02-23T00 2', '03-02T00 2'],
    month: ['02-01T00 1', '03-01T00 3'],
  })) {
    it(`starts each ${per} in UTC`, async () => {
      const rows = await rowsOf(logins, '--by', 'opcode', '--per', per);
      assert.deepEqual(
        rows.map(({ period, events }) => `${String(period).slice(5, 13)} ${events}`),
        starts,
      );
    });
  }

  it('counts a name as one user whatever its letter case', async () => {
    const rows = await rowsOf(logins, '--by', 'user');
    assert.deepEqual(
      rows.map(({ user, events }) => `${user} ${events}`),
      ['alice 2', 'bob 2'],
    );
  });

  it('counts only what --where finds, and overlapping exports once', async () => {
    const twice = { ...logins, 'logs/b.log': logins['logs/a.log'] };
    assert.deepEqual(await rowsOf(twice, '--by', 'outcome,response,what', '--where', 'is:failed'), [
      {
        outcome: 'failed',
        response: '163: RET_USER_LOGIN_FAILURE',
        what: 'login',
        events: 3,
        commands: 3,
      },
    ]);
  });

  it('draws bars on a terminal only', async () => {
    const args = ['count', 'logs', '--by', 'outcome'];
    const { stdout } = await runCommand(args, logins, { isTerminal: true, width: 34 });
    assert.equal(
      stdout,
      'Outcome  Events  Commands\nfailed        3         3  ███████\nok            1         1  ██▍\n',
    );
    assert.doesNotMatch((await runCommand(args, logins)).stdout, /█/);
  });

  it('keeps a hostile name as text in a table and in CSV', async () => {
    const args = ['count', 'a.log', '--by', 'user'];
    const files = { 'a.log': hostileLog };
    assert.ok(!(await runCommand(args, files)).stdout.includes('\u001b'));
    const [head, ...rows] = parse((await runCommand([...args, '--format', 'csv'], files)).stdout);
    assert.deepEqual(head, ['user', 'events', 'commands']);
    assert.deepEqual(
      rows.filter(([user]) => /^[=+@]/.test(user!)),
      [],
    );
  });

  it('exits with 2 if a file cannot be read', async () => {
    assert.equal((await runCommand(['count', 'logs', 'gone', '--by', 'who'], logins)).code, 2);
  });
});

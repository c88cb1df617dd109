import assert from 'node:assert/strict';
import { auditLog, certificateText } from '../../../extension/auditTexts';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { isoMicroseconds } from '../../../../src/log/time/moments';
import { clusterStory, hsmNames } from '../../../fixtures/cluster/clusterStory';
import { hostileLog } from '../../../fixtures/hostileTexts';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { runCommand, type Content } from '../fakeIo';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { AuditLog } from '../../../../src/log/table/auditLog';

interface Row {
  readonly name: string;
  readonly handle: string;
  readonly user: string;
  readonly hsm: string;
  readonly role: string | null;
  readonly made: string | null;
  readonly madeBy: string | null;
  readonly kind: string | null;
  readonly approvedBy: readonly string[];
  readonly deletedBy: string | null;
  readonly deletedApprovedBy: readonly string[];
  readonly on: readonly string[];
  readonly sure: string;
  readonly change: string;
  readonly by: string | null;
  readonly opcode: string;
  readonly restarts: number;
  readonly ended: string | null;
  readonly replaces: string | null;
  readonly count: number;
}

type Report = Readonly<
  Record<
    'users' | 'keys' | 'logins' | 'hsms' | 'quorum' | 'gaps' | 'lives' | 'events',
    readonly Row[]
  >
> & { readonly at: string };

const story = clusterStory();
const files: Readonly<Record<string, Content>> = Object.fromEntries(
  story.hsms.map(({ name, events }) => [
    `${name}.log`,
    events.map(({ text }) => `${text}\n\n`).join(''),
  ]),
);

async function report(command: string, ...options: readonly string[]): Promise<Report> {
  const args = [command, '--format', 'json', ...options, ...Object.keys(files)];
  const { code, stdout, stderr } = await runCommand(args, files);
  assert.equal(code, 0);
  // One command of the story has no login.
  assert.match(
    stderr,
    options.includes('--user') ? /^cloudhsm-logs: 1 event could match.*\n$/ : /^$/,
  );
  return JSON.parse(stdout) as Report;
}

const iso = (usecs: number): string => isoMicroseconds(BigInt(usecs)) ?? '';

describe('the state of a cluster', () => {
  it('has the users, keys and logins of any time, merged across HSMs @slow', async () => {
    for (const { time, users, keys, logins } of story.states.filter((_, at) => at % 25 === 3)) {
      const state = await report('state', '--at', iso(time));
      assert.equal(state.at, iso(time));
      const expectedHsms = (on: ReadonlyMap<unknown, readonly string[]>): unknown =>
        Object.fromEntries([...on].map(([id, hsms]) => [String(id), [...hsms].sort()]));
      const reportedHsms = (rows: readonly Row[], key: 'name' | 'handle'): unknown =>
        Object.fromEntries(rows.map((row) => [row[key], [...row.on].sort()]));
      assert.deepEqual(reportedHsms(state.users, 'name'), expectedHsms(users));
      // A session key that was never destroyed looks like a token key, so it stays listed.
      const remaining = state.keys.filter(
        ({ handle, kind }) => kind !== null || keys.has(Number(handle)),
      );
      assert.deepEqual(reportedHsms(remaining, 'handle'), expectedHsms(keys));
      assert.deepEqual(state.logins.map(({ user, hsm }) => `${user} ${hsm}`).sort(), logins);
    }
  });

  it('says who created each user and key, and whether that is recorded or inferred', async () => {
    const { users, keys, quorum } = await report('state');
    for (const { name, madeBy, approvedBy, sure } of users) {
      const known = story.everyUser.findLast((user) => user.name === name);
      assert.deepEqual([madeBy, approvedBy], [known?.madeBy ?? null, []], name);
      // Newer firmware prints the sender, and any HSM may have created the random users.
      if (!name.startsWith('user_'))
        assert.equal(sure, name === 'app_user' ? 'recorded' : 'inferred');
    }
    for (const { handle, madeBy } of keys) {
      assert.equal(madeBy, story.everyKey.find((key) => String(key.handle) === handle)?.madeBy);
    }
    assert.deepEqual(
      quorum.map(({ by }) => by),
      ['admin'],
    );
  });

  it('lists the HSMs, with their restarts and replacements', async () => {
    const { hsms, gaps } = await report('state');
    assert.deepEqual(
      hsms.map(({ name, restarts, ended, replaces }) => [name, restarts, ended !== null, replaces]),
      [
        [hsmNames.first, 0, false, null],
        [hsmNames.second, 1, true, null],
        [hsmNames.third, 0, false, null],
        [hsmNames.replacement, 0, false, hsmNames.second],
      ],
    );
    assert.deepEqual(gaps, []);
  });

  it('includes the given moment, even if it is typed only to the second', async () => {
    const { users } = await report('state');
    const createdAt = users.find(({ name }) => name === 'report_app')?.made ?? '';
    for (const time of [
      createdAt,
      createdAt.replace(/\d{3}Z$/, 'Z'),
      createdAt.replace(/\.\d+Z$/, 'Z'),
    ]) {
      const { users: usersAtTime } = await report('state', '--at', time);
      assert.ok(
        usersAtTime.some(({ name }) => name === 'report_app'),
        time,
      );
    }
    const before = createdAt.replace(
      /\d{6}Z$/,
      (digits) => `${String(parseInt(digits) - 1).padStart(6, '0')}Z`,
    );
    const { users: earlier } = await report('state', '--at', before);
    assert.ok(!earlier.some(({ name }) => name === 'report_app'), before);
  });

  it('resolves a time of day to the log’s last day', async () => {
    const { at } = await report('state', '--at', 'end');
    const { at: same } = await report('state', '--at', at.slice(11, 16));
    assert.equal(same, `${at.slice(0, 16)}:00.000000Z`);
  });

  it('lists the changes between two times, including those that were undone', async () => {
    const { users, hsms } = await report('state', '--at', 'end', '--compare', 'start');
    const changes = users.filter(({ name }) => name === 'maintenance');
    assert.deepEqual(
      changes.map(({ change, by, approvedBy }) => [change, by, [...approvedBy].sort()]),
      [
        ['made', 'admin', []],
        ['deleted', 'security_officer', []],
      ],
    );
    assert.deepEqual(
      hsms.map(({ change }) => change),
      ['joined', 'joined', 'joined', 'restarted', 'ended', 'joined'],
    );
  });

  it('lists a gap, and fills in from what other HSMs recorded meanwhile', async () => {
    const [, second] = story.hsms;
    const events = second?.events ?? [];
    const from = events.findIndex(({ text }) => text.includes('report_app'));
    const remaining = events.filter((_, at) => at < from || at > from + 2).map(({ text }) => text);
    const cut = { ...files, [`${hsmNames.second}.log`]: remaining.join('\n\n') };
    const args = ['state', '--format', 'json', '--at', iso(Number(events[from + 8]?.usecs))];
    const { stdout } = await runCommand([...args, ...Object.keys(cut)], cut);
    const { gaps, users } = JSON.parse(stdout) as Report;
    assert.deepEqual(
      gaps.map(({ hsm, count }) => [hsm, count]),
      [[hsmNames.second, 3]],
    );
    const { on } = users.find(({ name }) => name === 'report_app') ?? {};
    assert.deepEqual(on, [hsmNames.first, hsmNames.second, hsmNames.third]);
  });

  it('is the same for one merged file that does not name its HSMs', async () => {
    const events = story.hsms
      .flatMap((hsm) => hsm.events)
      .sort((one, other) => Number(one.usecs - other.usecs));
    const merged = { 'cluster.log': events.map(({ text }) => `${text}\n\n`).join('') };
    const { stdout } = await runCommand(['state', '--format', 'json', 'cluster.log'], merged);
    const names = new Map(
      (JSON.parse(stdout) as Report).hsms.map(({ name }, at) => [name, story.hsms[at]?.name]),
    );
    const renamed = JSON.parse(stdout, (_, value: unknown) =>
      typeof value === 'string' ? (names.get(value) ?? value) : value,
    ) as Report;
    assert.deepEqual(renamed, await report('state'));
  });

  for (const unnamed of [0, 5]) {
    it(`keeps the names of the HSMs if record ${unnamed} of a JSON file has none`, async () => {
      const records = story.hsms
        .flatMap(({ name, events }) => events.map(({ usecs, text }) => ({ name, usecs, text })))
        .sort((one, other) => Number(one.usecs - other.usecs))
        .map(({ name, text }, at) => ({
          message: text,
          ...(at !== unnamed && { logStreamName: name }),
        }));
      const { stdout } = await runCommand(['state', '--format', 'json', 'all.json'], {
        'all.json': JSON.stringify({ events: records }),
      });
      assert.deepEqual(
        new Set((JSON.parse(stdout) as Report).hsms.map(({ name }) => name)),
        new Set(['all.json', ...story.hsms.map(({ name }) => name)]),
      );
    });
  }

  it('assigns a record without a stream name to the only HSM in its file @slow', async () => {
    const { name, events } = story.hsms[0]!;
    const stateOf = async (unnamed: number): Promise<string> => {
      const records = events.map(({ text }, at) => ({
        message: text,
        ...(at !== unnamed && { logStreamName: name }),
      }));
      return (
        await runCommand(['state', 'one.json'], { 'one.json': JSON.stringify({ events: records }) })
      ).stdout;
    };
    assert.match(await stateOf(-1), /^HSMs \(1\)/m);
    for (const unnamed of [0, 10]) assert.equal(await stateOf(unnamed), await stateOf(-1));
  });

  it('does not mistake a cut within the first event for a restart', async () => {
    const text = auditLogText(30, 1);
    const cut = { 'a.log': text.slice(text.indexOf('Opcode')) };
    const { stdout } = await runCommand(['state', '--format', 'json', 'a.log'], cut);
    const { hsms } = JSON.parse(stdout) as { hsms: { first: string; restarts: number }[] };
    const second = isoMicroseconds(AuditLog.of(text).table.timeUsecs(1));
    assert.deepEqual(
      hsms.map(({ first, restarts }) => [first, restarts]),
      [[second, 0]],
    );
  });

  it('leaves out a file without times, and names it @slow', async () => {
    const timeless = { 'a.log': auditLogText(30, 1).replace(/^Time.*\n/gm, ''), ...files };
    const { code, stdout, stderr } = await runCommand(
      ['state', ...Object.keys(timeless)],
      timeless,
    );
    const without = await runCommand(['state', ...Object.keys(files)], files);
    const caveat = 'A file could not be read, so this may be incomplete.\n';
    assert.ok(stdout.includes(caveat));
    assert.deepEqual([code, stdout.replace(caveat, '')], [2, without.stdout]);
    assert.match(stderr, /a\.log: its events have no times/);
  });

  it('exits with 1 for a time before the log begins', async () => {
    const args = ['state', '--format', 'json', '--at', '2020-01-01', ...Object.keys(files)];
    const { code, stdout, stderr } = await runCommand(args, files);
    assert.equal(code, 1);
    assert.match(stderr, /the log begins at 2026-03-02T0.*nothing is known/);
    assert.deepEqual((JSON.parse(stdout) as Report).users, []);
  });

  it('exits with 2 for logs of several clusters', async () => {
    const [text = ''] = Object.values(files);
    const two = { 'cluster-aaaaaaaaaaa/hsm-a.log': text, 'cluster-bbbbbbbbbbb/hsm-b.log': text };
    const { code, stdout, stderr } = await runCommand(['state', ...Object.keys(two)], two);
    assert.deepEqual([code, stdout], [2, '']);
    assert.match(stderr, /several clusters, cluster-aaaaaaaaaaa and cluster-bbbbbbbbbbb/);
  });
});

describe('the life of a user or a key', () => {
  it('lists each command once with its sender, however many HSMs recorded it', async () => {
    const { lives, events } = await report('life', '--user', 'maintenance');
    assert.deepEqual(
      lives.map(({ madeBy, deletedBy, deletedApprovedBy }) => [
        madeBy,
        deletedBy,
        deletedApprovedBy,
      ]),
      [['admin', 'security_officer', []]],
    );
    assert.deepEqual(
      events.map(({ opcode, by, on }) => [opcode, by, on.length]),
      [
        ['CN_CREATE_CO', 'admin', 3],
        ['CN_DELETE_USER', 'security_officer', 3],
      ],
    );
  });

  it('includes what a user did even if the event does not print the name', async () => {
    const { events } = await report('life', '--user', 'payments_app');
    assert.ok(events.some(({ opcode, by }) => opcode === 'CN_WRAP_KEY' && by === 'payments_app'));
  });

  it('begins with a key’s creation, and accepts a hexadecimal handle', async () => {
    const [{ handle } = { handle: 0 }] = story.everyKey;
    const { events } = await report('life', '--key', `0x${handle.toString(16)}`);
    assert.deepEqual(events, (await report('life', '--key', String(handle))).events);
    assert.deepEqual(
      events.slice(0, 2).map(({ opcode, on }) => [opcode, on.length]),
      [
        ['CN_GENERATE_KEY', 1],
        ['CN_EXTRACT_MASKED_OBJECT_USER', 3],
      ],
    );
  });

  it('reports a key without events, and requires exactly one of --key and --user', async () => {
    const none = await runCommand(['life', '--key', '999', ...Object.keys(files)], files);
    assert.equal(none.code, 1);
    assert.match(none.stderr, /no event involves "999"/);
    for (const options of [[], ['--key', '1', '--user', 'a']]) {
      assert.equal(parseCommandLine(['life', ...options, 'a.log'], cliCommands).kind, 'mistake');
    }
  });
});

describe('the output formats of state and life', () => {
  const all = { ...files, 'hostile.log': hostileLog, 'text.log': 'hello\n' };
  const reports: Readonly<Record<string, readonly string[]>> = {
    state: ['state'],
    changes: ['state', '--compare', '2026-03-02T08:20Z'],
    life: ['life', '--user', 'admin'],
  };
  for (const [schema, args] of Object.entries(reports)) {
    it(`match the ${schema} schema, whatever a log contains`, async () => {
      for (const input of [files, all, { 'text.log': 'hello\n' }]) {
        const { stdout } = await runCommand(
          [...args, '--format', 'json', ...Object.keys(input)],
          input,
        );
        assert.deepEqual(schemaFaults(schema, stdout), []);
      }
    });

    it(`contain no control characters in text and CSV for ${schema}`, async () => {
      for (const format of ['text', 'csv']) {
        const { stdout } = await runCommand(
          [...args, '--format', format, ...Object.keys(all)],
          all,
        );
        assert.doesNotMatch(stdout, /[^\P{C}\r\n]/u);
        assert.ok(stdout.includes('admin'));
      }
    });
  }
});

describe('the logs of more than 1,000 HSMs', () => {
  it('are rejected by state, but accepted by decode @slow', async () => {
    const message =
      'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812\nOpcode : CN_LOGIN (0xd)';
    const events = Array.from({ length: 1001 }, (_, at) => ({ logStreamName: `h${at}`, message }));
    const files = { all: JSON.stringify(events), fewer: JSON.stringify(events.slice(1)) };
    const { code, stderr, stdout } = await runCommand(['state', 'all'], files);
    assert.deepEqual([code, stdout], [2, '']);
    assert.match(stderr, /more than 1000 HSMs.*name it after its HSM/);
    assert.match((await runCommand(['state', 'fewer'], files)).stdout, /HSMs \(1000\)/);
    assert.equal((await runCommand(['decode', 'all'], files)).code, 0);
  });

  it('are accepted if each has the id of an HSM @slow', async () => {
    const message =
      'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812\nOpcode : CN_LOGIN (0xd)';
    const events = Array.from({ length: 1001 }, (_, at) => {
      const letters = String(at)
        .padStart(11, '0')
        .replace(/\d/g, (digit) => 'abcdefghij'[Number(digit)]!);
      return { logStreamName: `hsm-${letters}`, message };
    });
    const { stdout } = await runCommand(['state', 'all'], { all: JSON.stringify(events) });
    assert.match(stdout, /HSMs \(1001\)/);
  });
});

describe('certificate events alone', () => {
  for (const args of [['state'], ['life', '--user', 'admin']]) {
    it(`make ${args[0]} ask for the logs of the HSMs`, async () => {
      const { stderr } = await runCommand([...args, 'a.log'], {
        'a.log': auditLog(certificateText),
      });
      assert.match(stderr, /only certificate storage events\. Add the logs of/);
    });
  }
});

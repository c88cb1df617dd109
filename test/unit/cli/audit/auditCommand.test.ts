import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { isoMicroseconds } from '../../../../src/log/time/moments';
import { opcodes, userTypes } from '../../../../generators/sample/codes';
import { auditLog, auditText, certificateText } from '../../../extension/auditTexts';
import { clusterStory, hsmNames } from '../../../fixtures/cluster/clusterStory';
import { hostileTexts, toOneLine } from '../../../fixtures/hostileTexts';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { sarifFaults } from '../../../fixtures/sarif';
import { daily, exportKeys, play, times, asUser } from '../../cluster/findings/scenarios/scenario';
import { runCommand, type Content } from '../fakeIo';

interface Row {
  readonly name: string;
  readonly handle: string;
  readonly kind: string | null;
  readonly made: string;
  readonly madeBy: string | null;
  readonly by: string | null;
  readonly change: string;
  readonly approvedBy: readonly string[];
  readonly on: readonly string[];
  readonly rule: string;
  readonly sentence: string;
  readonly exception: string | null;
  readonly gaps: readonly string[];
  readonly evidence: readonly number[];
  readonly events: number;
  readonly sha256: string | null;
  readonly user: string;
  readonly logins: number;
  readonly refused: number;
}

interface Evidence {
  readonly event: number;
  readonly hsm: string;
  readonly sequence: string;
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

type Tables = Readonly<
  Record<
    | 'files'
    | 'gaps'
    | 'usersBefore'
    | 'usersAfter'
    | 'userChanges'
    | 'keysAfter'
    | 'keyChanges'
    | 'keyMoves'
    | 'logins'
    | 'findings',
    readonly Row[]
  >
>;
type Report = Tables & {
  readonly from: string;
  readonly to: string;
  readonly evidence: readonly Evidence[];
};

const story = clusterStory();
const textOf = (events: readonly { readonly text: string }[]): string =>
  events.map(({ text }) => `${text}\n\n`).join('');
const files: Readonly<Record<string, Content>> = Object.fromEntries(
  story.hsms.map(({ name, events }) => [`${name}.log`, textOf(events)]),
);

async function audit(
  options: readonly string[],
  input: Readonly<Record<string, Content>> = files,
): Promise<string> {
  const logNames = Object.keys(input).filter((name) => name !== 'rules.json');
  const { code, stdout, stderr } = await runCommand(['audit', ...options, ...logNames], input);
  assert.deepEqual([code, stderr], [0, '']);
  return stdout;
}

async function report(
  options: readonly string[] = [],
  input: Readonly<Record<string, Content>> = files,
): Promise<Report> {
  return JSON.parse(await audit(['--format', 'json', ...options], input)) as Report;
}

const finalState = story.states.at(-1) ?? assert.fail();

describe('the report of an audit', () => {
  it('lists the simulated cluster’s actual users and keys, and who created the users', async () => {
    const { usersAfter, keysAfter } = await report();
    const expectedHsms = (on: ReadonlyMap<unknown, readonly string[]>): unknown =>
      Object.fromEntries([...on].map(([id, hsms]) => [String(id), [...hsms].sort()]));
    const reportedHsms = (rows: readonly Row[], key: 'name' | 'handle'): unknown =>
      Object.fromEntries(rows.map((row) => [row[key], [...row.on].sort()]));
    assert.deepEqual(reportedHsms(usersAfter, 'name'), expectedHsms(finalState.users));
    const tokens = [...finalState.keys].filter(([key]) => story.kindOf(key) === 'token');
    const persistentKeys = keysAfter.filter(({ kind }) => kind === 'token');
    assert.deepEqual(reportedHsms(persistentKeys, 'handle'), expectedHsms(new Map(tokens)));
    for (const { name, madeBy } of usersAfter) {
      const known = story.everyUser.findLast((user) => user.name === name);
      assert.equal(madeBy, known?.madeBy ?? null, name);
    }
  });

  it('shows who created an intruder’s account and who deleted it', async () => {
    const { userChanges, findings, logins } = await report();
    assert.deepEqual(
      userChanges
        .filter(({ name }) => name === 'maintenance')
        .map(({ change, by, approvedBy }) => [change, by, [...approvedBy].sort()]),
      [
        ['made', 'admin', []],
        ['deleted', 'security_officer', []],
      ],
    );
    const attack = findings.filter(({ rule }) => rule === 'login-after-failures');
    assert.equal(attack.length, 1);
    assert.match(attack[0]?.sentence ?? '', /^admin was refused 5 times .* and logged in/);
    assert.equal(logins.find(({ user }) => user === 'admin')?.refused, 5);
    assert.deepEqual(
      logins.filter(({ logins: count }) => count === 0).map(({ user }) => user),
      ['hsmadmin', 'root'],
    );
  });

  it('includes every cited event verbatim, with its file and line @slow', async () => {
    const { evidence, ...tables } = await report();
    const numbers = new Set(evidence.map(({ event }) => event));
    for (const rows of Object.values(tables)) {
      if (typeof rows !== 'object') continue;
      for (const { evidence: events = [] } of rows) {
        for (const event of events) assert.ok(numbers.has(event));
      }
    }
    for (const { file, line, text, hsm } of evidence) {
      const lines = String(files[file])
        .split('\n')
        .slice(line - 1);
      assert.equal(`${hsm}.log`, file);
      assert.equal(lines.slice(0, text.trimEnd().split('\n').length).join('\n'), text.trimEnd());
    }
    const [creation] = tables.userChanges.filter(({ name }) => name === 'maintenance');
    const texts = creation?.evidence.map((event) => evidence[event - 1]?.text ?? '') ?? [];
    assert.match(texts.join('\n'), /CN_LOGIN[^]*admin[^]*CN_CREATE_CO[^]*maintenance/);
  });

  it('covers a period, and takes earlier events into account', async () => {
    const createdAtMs = (name: string): number =>
      Number(story.hsms[0]?.events.find(({ text }) => text.includes(name))?.usecs) / 1000;
    const [from, to] = [createdAtMs('report_app') - 1000, createdAtMs('maintenance') - 1000];
    const time = (ms: number): string => new Date(ms).toISOString();
    const part = await report(['--since', time(from), '--until', time(to)]);
    assert.ok(part.usersBefore.some(({ name }) => name === 'archive_app'));
    assert.ok(!part.usersBefore.some(({ name }) => name === 'report_app'));
    assert.deepEqual(
      part.userChanges.map(({ name, change }) => [name, change]),
      [
        ['report_app', 'made'],
        ['signing_app', 'password'],
      ],
    );
    assert.ok(part.usersAfter.some(({ name }) => name === 'report_app'));
    assert.ok(part.to < time(to));
  });

  it('lists a gap, and marks the findings that it could affect', async () => {
    const [name = ''] = Object.keys(files);
    const events = story.hsms[0]?.events ?? [];
    const remaining = events.filter((_, row) => row < 30 || row > 33);
    const { gaps, findings } = await report([], { ...files, [name]: textOf(remaining) });
    assert.equal(gaps.length, 1);
    const affected = findings.filter((finding) => finding.gaps.length > 0);
    assert.deepEqual(
      [...new Set(affected.map((finding) => finding.gaps.join()))],
      [`${hsmNames.first} 0x1e–0x21`],
    );
  });

  it('is reproducible in every format, and has the same evidence from standard input @slow', async () => {
    for (const format of ['text', 'html', 'md', 'json', 'csv', 'sarif']) {
      assert.equal(await audit(['--format', format]), await audit(['--format', format]));
    }
    const whole = textOf(story.hsms[0]?.events ?? []);
    const [piped, read] = await Promise.all([
      report(['--stream', hsmNames.first], { '-': whole }),
      report([], { [`${hsmNames.first}.log`]: whole }),
    ]);
    const texts = ({ evidence }: Report): readonly string[] => evidence.map(({ text }) => text);
    assert.deepEqual(texts(piped), texts(read));
    assert.deepEqual(
      [piped.files[0]?.sha256, read.files[0]?.sha256?.length],
      [read.files[0]?.sha256, 64],
    );
  });

  it('matches its schema, even for a single event @slow', async () => {
    assert.deepEqual(schemaFaults('audit', await audit(['--format', 'json'])), []);
    const few = { 'a.log': auditLog(auditText()) };
    assert.deepEqual(schemaFaults('audit', await audit(['--format', 'json'], few)), []);
  });

  it('has the same rows as CSV @slow', async () => {
    const rows = parse(await audit(['--format', 'csv']), { columns: true });
    const json = await report();
    for (const [name, table] of Object.entries(json)) {
      if (typeof table !== 'object') continue;
      const tableRows = (rows as readonly { readonly table: string }[]).filter(
        (row) => row.table === name,
      );
      assert.equal(tableRows.length, table.length, name);
    }
  });
});

describe('the findings of an audit', () => {
  it('are printed as incidents in text, the most important first', async () => {
    const text = await audit([]);
    assert.match(text, /^From 2026-03-02 07:59:59 to 2026-\S+ \S+ UTC/);
    assert.match(text, /\nhigh: .* \[.*login-after-failures.*\]\n {2}2026-/);
    assert.match(text, /\.\n {23}These are 5 of [^]*\n {2}What to do: .*\n {2}Could be innocent: /);
    assert.match(text, /\nNot tested \(\d+\)\n[^]* {2}dormant-user: It needs 90 days/);
    assert.match(text, /\nFindings: \d+ high, \d+ low\.\n/);
  });

  it('make the command exit with 1 at or above --fail-on, except for known exceptions @slow', async () => {
    const run = async (level: string, rules?: object): Promise<number> => {
      const rulesArgs = rules === undefined ? [] : ['--rules', 'rules.json'];
      const input = { ...files, 'rules.json': JSON.stringify(rules ?? {}) };
      const args = ['audit', '--fail-on', level, ...rulesArgs, ...Object.keys(files)];
      return (await runCommand(args, input)).code;
    };
    assert.equal(await run('high'), 1);
    assert.equal(await run('critical'), 0);
    assert.equal(await run('critical', { levels: { 'key-exported': 'critical' } }), 1);
    const ids = [
      'login-after-failures',
      'user-without-quorum',
      'user-on-some-hsms',
      'key-exported',
    ];
    const exceptions = ids.map((rule) => ({ rule, reason: 'An exercise', until: '2026-12-31' }));
    assert.equal(await run('high', { exceptions }), 0);
    const { findings } = await report(['--rules', 'rules.json'], {
      ...files,
      'rules.json': JSON.stringify({ exceptions }),
    });
    assert.ok(findings.some(({ exception }) => exception === 'An exercise'));
  });

  it('are not printed if the rules file is invalid; the error gives its line and column', async () => {
    const input = { ...files, 'rules.json': '{\n  "levels": { "none": "low" }\n}' };
    const args = ['audit', '--rules', 'rules.json', ...Object.keys(files)];
    const { code, stdout, stderr } = await runCommand(args, input);
    assert.deepEqual([code, stdout], [2, '']);
    assert.match(stderr, /rules\.json:2:15: "none" is not allowed here/);
  });

  it('are not printed for a period without events, which exits with 1', async () => {
    const args = ['audit', '--since', '2030-01-01', ...Object.keys(files)];
    const { code, stdout, stderr } = await runCommand(args, files);
    assert.deepEqual([code, stdout], [1, '']);
    assert.match(stderr, /there are no events in this period/);
  });

  it('need the logs of the HSMs, and not only certificate events', async () => {
    const { code, stderr } = await runCommand(['audit', 'logs'], {
      'logs/a.log': auditLog(certificateText),
    });
    assert.equal(code, 1);
    assert.match(stderr, /^[^\n]*only certificate storage events\. Add the logs of[^\n]*\n$/);
  });
});

describe('the incidents of an audit', () => {
  const busyLogs = (keysADay: number): Record<string, Content> => {
    const { hsms } = play((cluster) => {
      daily(cluster, 9, () =>
        asUser(cluster, 'payments_app', (client) =>
          times(keysADay, () => {
            const key = client.makeSessionKey();
            client.exportKey(key, 77);
            client.deleteKey(key);
          }),
        ),
      );
      asUser(cluster, 'signing_app', (client) => client.deleteKey(8));
      asUser(cluster, 'archive_app', (client) => client.exportKey(9, 78));
      exportKeys(cluster, [7], 77);
    });
    return Object.fromEntries(hsms.map(({ name, events }) => [`${name}.log`, textOf(events)]));
  };
  const input = busyLogs(2);
  type Verdict = Record<
    'incidents' | 'routine' | 'notTested' | 'reviews' | 'keyMoves',
    Record<string, string>[]
  >;

  it('are the same, in the same order, in every format, with routine, reviews and untested rules @slow', async () => {
    const [first] = (JSON.parse(await audit(['--format', 'json'], input)) as Verdict).incidents;
    const reviews = [{ incident: first?.id, findings: 1, reason: 'Ticket 4711' }];
    const reviewed = { ...input, 'rules.json': JSON.stringify({ reviews }) };
    for (const format of ['text', 'html', 'md', 'json', 'csv', 'sarif']) {
      const text = await audit(['--format', format, '--rules', 'rules.json'], reviewed);
      const order = new Set(text.match(/(?:exported|deleted) key [789]/g));
      const open = ['exported key 9', 'deleted key 8'];
      // SARIF's notifications, which list the reviews, precede its results.
      assert.deepEqual(
        [...order],
        open.toSpliced(format === 'sarif' ? 0 : 2, 0, 'exported key 7'),
        format,
      );
      for (const part of ['Ticket 4711', 'exports session keys', 'It needs 90 days'])
        assert.ok(text.includes(part), `${format}: ${part}`);
      if (format === 'json') assert.deepEqual(schemaFaults('audit', text), []);
    }
  });

  it('give the basis of each finding in JSON, and no new column in CSV', async () => {
    const { findings } = JSON.parse(await audit(['--format', 'json'], input)) as {
      findings: { rule: string; basis: { lowered: string[] } }[];
    };
    assert.deepEqual(findings[0]?.basis, {
      ...{ question: 'new', measured: 1, usual: 0, limit: null, unit: 'commands', days: 10 },
      ...{ lowered: [], ongoing: false },
    });
    assert.deepEqual(findings.find(({ rule }) => rule === 'admin-changed')?.basis.lowered, [
      'set-up',
    ]);
    assert.doesNotMatch(await audit(['--format', 'csv'], input), /basis/);
  });

  it('take no more space with ten times the routine activity, while JSON lists every export @slow', async () => {
    const busier = busyLogs(20);
    for (const format of ['text', 'html', 'md', 'sarif']) {
      const [smallReport, largeReport] = [
        await audit(['--format', format], input),
        await audit(['--format', format], busier),
      ];
      assert.ok(largeReport.length < 1.02 * smallReport.length, format);
    }
    const { keyMoves } = JSON.parse(await audit(['--format', 'json'], busier)) as Verdict;
    assert.equal(keyMoves.filter(({ wrappingKey }) => wrappingKey === '77').length, 9 * 20 + 1);
  });

  it('have no column for approvers in HTML and Markdown', async () => {
    for (const format of ['html', 'md'])
      assert.doesNotMatch(await audit(['--format', format], input), /Approved by/, format);
  });

  it('do not count missing events where HSMs cannot be told apart', async () => {
    const { events } = play((cluster) => times(9, () => asUser(cluster, 'signing_app')));
    const indistinguishable = events
      .flat()
      .sort((one, other) => Number(one.usecs - other.usecs))
      .map(({ text }) => text.replace(/(Reboot counter : |Session Handle : )0x\w+/g, '$10x1'));
    for (const format of ['text', 'md']) {
      const args = ['audit', '--format', format, 'all.log'];
      const { stdout } = await runCommand(args, {
        'all.log': `${indistinguishable.join('\n\n')}\n`,
      });
      assert.match(
        stdout,
        /(?:Missing events: unknown\. They|missing events) cannot be counted/,
        format,
      );
      assert.doesNotMatch(stdout, /Missing events: 0|no sequence number is missing/, format);
    }
  });
});

describe('hostile names in the report of an audit', () => {
  const names = hostileTexts.map(({ text }) => toOneLine(text));
  const log = auditLog(
    ...names.flatMap((name, at) => {
      const user = { name, type: userTypes.cryptoOfficer };
      const facts = { details: { kind: 'user', user } as const, logType: { name, code: 3 } };
      const usecs = 1_773_285_127_000_000n + BigInt(at) * 60_000_000n;
      return [
        auditText({ ...facts, sequence: 3 * at, usecs, opcode: opcodes.createOfficer }),
        auditText({ ...facts, sequence: 3 * at + 1, usecs, opcode: opcodes.login }),
        auditText({ ...facts, sequence: 3 * at + 2, usecs, opcode: opcodes.setQuorum }),
      ];
    }),
  );
  const hostile = { '<b>&"evil.log': log };

  it('inject no markup, script or external link into HTML', async () => {
    const html = await audit(['--format', 'html'], hostile);
    const [, body = ''] = html.split('</head>');
    const tags = new Set(
      [...body.matchAll(/<[^>]*>/g)].map(([tag]) => tag.replace(/"[^"]*"/g, '""')),
    );
    for (const tag of tags) {
      assert.match(
        tag,
        /^<\/?(?:html|body|main|section|header|article|h\d|p|d[ltd]|div|span|table|thead|tbody|tr|th|td|a|b|i|pre)(?: (?:id|class|style|href|scope|role|title)="")*>$/,
      );
    }
    assert.doesNotMatch(body.replace(/<[^>]*>/g, ''), /[<>"']/);
    const ids = new Set([...body.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id));
    for (const [, link = ''] of body.matchAll(/ href="#([^"]*)"/g)) assert.ok(ids.has(link), link);
    for (const { mark } of hostileTexts) assert.ok(body.includes(mark), mark);
    assert.doesNotMatch(html, /[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/u);
  });

  it('stay in their cells and fences in Markdown', async () => {
    const text = await audit(['--format', 'md'], hostile);
    const outside = text.replace(/^(`{3,})text\n[^]*?\n\1$/gm, '');
    assert.doesNotMatch(outside, /(?<!\\)<|(?<!\\)\]\((?!#)|(?<!\\)`|www\.evil|https?:\/\/evil/);
    const tables = outside.split('\n\n').filter((part) => part.startsWith('| '));
    for (const table of tables) {
      const cells = table.split('\n').map((line) => line.split(/(?<!\\)\|/).length);
      assert.equal(new Set(cells).size, 1, table.slice(0, 500));
    }
  });

  it('become neither spreadsheet formulas nor terminal commands @slow', async () => {
    const rows = parse(await audit(['--format', 'csv'], hostile)) as readonly string[][];
    for (const cell of rows.flat()) assert.doesNotMatch(cell, /^[=+@\t\r]|^-(?!$|\d)/);
    const text = await audit([], hostile);
    assert.doesNotMatch(text, /[^\P{Cc}\n]|[\u202a-\u202e\u2066-\u2069]/u);
  });

  it('leave JSON and SARIF valid against their schemas @slow', async () => {
    assert.deepEqual(schemaFaults('audit', await audit(['--format', 'json'], hostile)), []);
    assert.deepEqual(sarifFaults(JSON.parse(await audit(['--format', 'sarif'], hostile))), []);
  });
});

it('the report of an audit gives its times in UTC @slow', async () => {
  const { from } = await report();
  assert.equal(from, isoMicroseconds(story.hsms[0]?.events[0]?.usecs ?? 0n));
});

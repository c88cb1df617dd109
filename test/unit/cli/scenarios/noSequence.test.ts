import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { generateSampleStreams } from '../../../../generators/sample/story';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { projectRoot } from '../../../host/projectPaths';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { runCommand, runOnDisk } from '../fakeIo';

type Files = Record<string, string>;

interface Report {
  readonly hsms: readonly { readonly begins: boolean }[];
  readonly findings: readonly { readonly rule: string; readonly sentence: string }[];
  readonly notTested: readonly { readonly rule: string }[];
  readonly assumptions: readonly { readonly id: string; readonly result: string }[];
}

const streams = generateSampleStreams(1).filter(({ name }) => name.startsWith('hsm-'));
const firstHsm = streams[0]!.name;

/** The sample, with a file for each HSM. */
function editLogs(edit: (events: readonly string[], hsm: string) => readonly string[]): Files {
  const files = streams.map(({ name, events }) => {
    const texts = events.map(({ message }) => `${message}\n\n`);
    return [`logs/${name}.log`, edit(texts, name).join('')] as const;
  });
  return Object.fromEntries(files);
}

/** Some columns of the sample's exports of keys, newest first, as a query gives them. */
function buildQueryResult(): Files {
  const rows = streams.flatMap(({ name, events }) =>
    events
      .filter(({ message }) => message.includes('CN_WRAP_KEY'))
      .map(({ timestamp, message }) => {
        const time = new Date(timestamp).toISOString().replace('T', ' ').slice(0, -1);
        const key = /Secret Key Handle\s*: (\d+)/.exec(message)![1]!;
        const session = /Session Handle\s*: (\w+)/.exec(message)![1]!;
        return `${time},${name},CN_WRAP_KEY,${key},${session},SUCCESS\n`;
      }),
  );
  const header = 'timestamp,logStream,opcode,privateKey,sessionHandle,responseText\n';
  return { 'logs/exports.csv': header + rows.sort().reverse().join('') };
}

const unnumber = (event: string): string => event.replace(/^Sequence No.*\n/m, '');
const unnumbered = editLogs((events) => events.map(unnumber));
const audit = (files: Files, ...args: string[]) =>
  runCommand(['audit', ...Object.keys(files).filter((name) => name !== 'rules'), ...args], files);
const reportOf = async (files: Files, format = 'md'): Promise<string> =>
  (await audit(files, '--format', format)).stdout;
const jsonOf = async (files: Files) => JSON.parse(await reportOf(files, 'json')) as Report;
const rulesOf = (rows: readonly { rule: string }[]): readonly string[] =>
  rows.map(({ rule }) => rule);

describe('the audit of events without sequence numbers @slow', () => {
  const reassurance =
    /The log has no gaps|without a gap, and|The cluster has \d|\| Never \||none was created/;

  it('fails --fail-on with a finding for each HSM', async () => {
    const { code, stdout } = await audit(buildQueryResult(), '--fail-on', 'high');
    assert.equal(code, 1);
    assert.equal(stdout.match(/^high: .*lack their sequence numbers.*audited\]$/gm)?.length, 3);
    assert.doesNotMatch(stdout, /Nothing is failing/);
  });

  it('says in every report that missing events cannot be counted', async () => {
    for (const format of ['text', 'md', 'html', 'json', 'csv', 'sarif'])
      assert.match(await reportOf(unnumbered, format), /events cannot be counted/, format);
  });

  it('claims neither completeness nor that a key was never exported', async () => {
    assert.match(await reportOf(editLogs((events) => events)), /no gaps[^]*\| Never \|/);
    const report = await reportOf(unnumbered);
    assert.doesNotMatch(report, reassurance);
    assert.match(report, /Gaps in the sequence numbers\s+Missing events cannot.*\n+(?!None)\S/);
    assert.ok((await jsonOf(unnumbered)).hsms.every(({ begins }) => !begins));
  });

  it('says only that the log has no login of an idle user', async () => {
    const idle = { id: 'idle', title: 'Idle', level: 'high', table: 'users' };
    const rules = JSON.stringify({ rules: [{ ...idle, where: { silence: { atLeast: '5d' } } }] });
    const sentencesOf = async (files: Files) =>
      (await audit({ ...files, rules }, '--rules', 'rules')).stdout;
    assert.match(await sentencesOf(editLogs((events) => events)), /has not logged in for/);
    assert.match(await sentencesOf(unnumbered), /has no login in the last/);
  });

  it('lists what needs numbers as not tested', async () => {
    const { notTested, assumptions } = await jsonOf(unnumbered);
    for (const rule of ['events-missing', 'clock-jumped', 'few-officers'])
      assert.ok(rulesOf(notTested).includes(rule), rule);
    assert.equal(assumptions.find(({ id }) => id === 'rare-gaps')?.result, 'not-seen');
  });

  it('does not compare a list of keys with a log that may be incomplete', async () => {
    const list = path.join(projectRoot, 'sample/cluster-sampledemo2/key-list-2026-04-17.json.gz');
    const folder = await temporaryFolder('cloudhsm-unnumbered');
    try {
      for (const [name, text] of Object.entries(unnumbered))
        await writeFile(path.join(folder.path, path.basename(name)), text);
      const { stdout } = await runOnDisk(['audit', folder.path, list]);
      assert.match(stdout, /key-not-logged: It needs the complete log/);
    } finally {
      await folder.remove();
    }
  });

  it('keeps its caveats when an exception closes the finding', async () => {
    const where = { kind: 'no-sequence' };
    const exceptions = [{ rule: 'not-audited', where, reason: 'A query', until: '2099-01-01' }];
    const files = { ...buildQueryResult(), rules: JSON.stringify({ exceptions }) };
    const { code, stdout } = await audit(files, '--rules', 'rules', '--fail-on', 'high');
    assert.equal(code, 0);
    assert.match(stdout, /Missing events cannot be counted/);
    assert.doesNotMatch(stdout, /Nothing is failing/);
    const report = await audit(files, '--rules', 'rules', '--format', 'md');
    assert.doesNotMatch(report.stdout, reassurance);
  });

  it('gives life and state a note', async () => {
    for (const args of [['life', '--key', '262155'], ['state']]) {
      const { code, stderr } = await runCommand([...args, 'logs'], unnumbered);
      assert.equal(code, 0);
      assert.match(stderr, /Missing events cannot be counted for hsm-/);
    }
  });

  it('finds the same if they are newest first', async () => {
    const reversed = editLogs((events) => events.map(unnumber).reverse());
    const sentencesOf = async (files: Files) =>
      (await jsonOf(files)).findings.map(({ sentence }) => sentence);
    assert.deepEqual(await sentencesOf(reversed), await sentencesOf(unnumbered));
  });

  it('keeps the findings on first logins', async () => {
    const { findings } = await jsonOf(unnumbered);
    assert.ok(findings.some(({ sentence }) => sentence.includes('for the first time in')));
  });

  it('counts the gaps of the HSMs that have numbers', async () => {
    const files = editLogs((events, hsm) =>
      hsm === firstHsm ? events.map(unnumber) : events.toSpliced(100, 2),
    );
    const report = await reportOf(files);
    assert.deepEqual(report.match(/(?<=^\| hsm-.* \| )\w+(?= \|$)/gm)?.slice(0, 3), [
      'unknown',
      '2',
      '2',
    ]);
    assert.ok(rulesOf((await jsonOf(files)).findings).includes('events-missing'));
  });

  it('does not claim to know all keys if one HSM has no numbers', async () => {
    const last = streams.at(-1)!.name;
    const files = editLogs((events, hsm) => (hsm === last ? events.map(unnumber) : events));
    assert.doesNotMatch(await reportOf(files), reassurance);
  });

  describe('beside events with numbers', () => {
    const damage = (event: string): string => unnumber(event).replace(/^Reboot.*\n/m, '');
    const cases: Readonly<Record<string, () => Files>> = {
      'one damaged event': () =>
        editLogs((events) => events.with(50, damage(events[50]!)).toSpliced(100, 30)),
      'an export beside the full log': () => ({
        ...editLogs((events) => events.toSpliced(100, 1)),
        ...buildQueryResult(),
      }),
      'an HSM that has only a Time line': () => ({
        ...editLogs((events) => events.toSpliced(100, 1)),
        'logs/hsm-ddddddddddd.log': `${/^Time.*/.exec(streams[0]!.events[0]!.message)![0]}\n`,
      }),
    };
    for (const [name, createFiles] of Object.entries(cases)) {
      it(`still finds the gaps with ${name}`, async () => {
        const { findings } = await jsonOf(createFiles());
        assert.ok(rulesOf(findings).includes('events-missing'));
        assert.ok(!rulesOf(findings).includes('clock-jumped'));
        assert.ok(
          !findings.some(({ sentence }) => sentence.includes('lack their sequence numbers')),
        );
      });
    }
  });
});

describe("a query's result beside other logs @slow", () => {
  const whole = editLogs((events) => events);
  const result = buildQueryResult();
  const again = { 'again.csv': result['logs/exports.csv']! };
  const commands = [['count', '--by', 'opcode'], ['life', '--key', '262155'], ['state'], ['check']];
  const outputOf = async (args: readonly string[], files: Files): Promise<string> =>
    (await runCommand([...args, ...Object.keys(files)], files)).stdout;
  const sentencesOf = async (files: Files) =>
    (await jsonOf(files)).findings.map(({ sentence }) => sentence);

  it('adds nothing to the full log, before it or after it', async () => {
    for (const files of [
      { ...whole, ...result },
      { ...result, ...whole },
    ]) {
      assert.deepEqual(await sentencesOf(files), await sentencesOf(whole));
      for (const args of commands)
        assert.equal(await outputOf(args, files), await outputOf(args, whole), args[0]);
    }
  });

  it('is among the duplicates of summary, also if the log is a pipe', async () => {
    const piped = { '-': Object.values(whole).join('') };
    const countIn = async (files: Files): Promise<readonly number[]> => {
      const json = await outputOf(['summary', '--format', 'json'], files);
      const { events, duplicates = 0 } = JSON.parse(json) as {
        events: number;
        duplicates?: number;
      };
      return [events, duplicates];
    };
    const [[events], [rows]] = [await countIn(whole), await countIn(result)];
    for (const files of [
      { ...whole, ...result },
      { ...result, ...whole },
      { ...piped, ...result },
    ])
      assert.deepEqual(await countIn(files), [events, rows]);
    assert.deepEqual(await countIn({ ...result, ...again }), [rows, rows]);
  });

  it('adds nothing to a copy of itself', async () => {
    assert.deepEqual(await sentencesOf({ ...result, ...again }), await sentencesOf(result));
    const count = commands[0]!;
    assert.equal(await outputOf(count, { ...result, ...again }), await outputOf(count, result));
  });

  it('stops no routine by reaching beyond the end of the log', async () => {
    const shorter = editLogs((events) => events.filter((one) => !one.startsWith('Time: 04/1')));
    const rules = rulesOf((await jsonOf({ ...shorter, ...result })).findings);
    assert.ok(rules.includes('not-audited'));
    assert.ok(!rules.includes('routine-stopped'));
  });

  it('still shows an export that the log lacks', async () => {
    const robbed = editLogs((events) => events.filter((one) => !/WRAP[^]*: 262155/.test(one)));
    const showsExport = async (files: Files) =>
      (await sentencesOf(files)).some((sentence) => sentence.includes('exported key 262155'));
    assert.ok(!(await showsExport(robbed)));
    assert.ok(await showsExport({ ...robbed, ...result }));
  });
});

describe('events without sequence numbers that have the same time', () => {
  const [first, second] = [10, 90_000].map((at, day) => {
    const script = [
      `${at - 5} a ${day + 1}.1 LOGIN admin`,
      `${at} a ${day + 1}.1 CREATE_USER guest${day}`,
      `${at} a ${day + 1}.1 DELETE_USER guest${day}`,
    ];
    const [text] = scriptedTexts(script).values();
    return text!.split(/^(?=Time)/m).map(unnumber);
  }) as [string[], string[]];
  const cases = {
    'oldest first': [first, second],
    'newest first': [first.toReversed(), second.toReversed()],
    'one of each': [first, second.toReversed()],
  };
  for (const [direction, logs] of Object.entries(cases)) {
    it(`are replayed as their own file has them, with two files that are ${direction}`, async () => {
      const files = logs.map((events, at) => [`${at}/${firstHsm}.log`, events.join('')] as const);
      const names = files.map(([name]) => name);
      for (const given of [names, names.toReversed()]) {
        const args = ['state', '--format', 'json', ...given];
        const { stdout } = await runCommand(args, Object.fromEntries(files));
        const { users } = JSON.parse(stdout) as { users: { name: string }[] };
        assert.deepEqual(
          users.map(({ name }) => name),
          ['admin'],
        );
      }
    });
  }
});

import assert from 'node:assert/strict';
import { toEventRef } from '../../../../src/cluster/record/recordLog';
import { scriptedRecord, scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { runCommand } from '../fakeIo';

interface Report {
  readonly incidents: readonly { id: string; headline: string; review: string | null }[];
  readonly findings: readonly { level: string; users: readonly string[] }[];
  readonly keyChanges: readonly { by: string | null }[];
  readonly evidence: readonly { text: string }[];
}

async function run(script: readonly string[], args: string, rules = {}): Promise<string> {
  const logs = Object.fromEntries(
    Array.from(scriptedTexts(script), ([name, text]) => [`${name}.log`, text]),
  );
  const files = { ...logs, 'rules.json': JSON.stringify(rules) };
  return (await runCommand([...args.split(' '), ...Object.keys(logs)], files)).stdout;
}

const audit = async (script: readonly string[], rules?: object): Promise<Report> =>
  JSON.parse(await run(script, 'audit --format json --rules rules.json', rules)) as Report;

/** The senders in the text of `life`, which has the explorer's rows. */
async function listShownDeleters(script: readonly string[]): Promise<readonly string[]> {
  const lines = (await run(script, 'life --key 7')).matchAll(/^\S+ \S+ +(\S+) +Deleted/gm);
  return Array.from(lines, ([, name]) => name!);
}

async function listDeleters(script: readonly string[]): Promise<readonly (string | null)[]> {
  const { lives } = JSON.parse(await run(script, 'life --key 7 --format json')) as {
    lives: { deletedBy: string | null }[];
  };
  return lives.map(({ deletedBy }) => deletedBy);
}

describe('a deletion whose login only the later of two HSMs has @slow', () => {
  const login = '0 a 1.1 LOGIN bob';
  const deletions = ['0 b 2.1 -', '100 b 2.1 DESTROY_OBJECT 7', '101 a 1.1 DESTROY_OBJECT 7'];
  const script = [login, ...deletions];

  it('has its sender in the audit, with the login as evidence and the id that it has without it', async () => {
    const { incidents, keyChanges, evidence } = await audit(script);
    const [alone] = (await audit(deletions)).incidents;
    assert.deepEqual(
      incidents.map(({ id, headline }) => [id, headline]),
      [[alone!.id, 'bob deleted key 7']],
    );
    assert.equal(keyChanges[0]!.by, 'bob');
    assert.ok(evidence.some(({ text }) => text.includes('CN_LOGIN')));
  });

  it('has its sender in the history of the key', async () => {
    assert.match(await run(script, 'life --key 7'), /^\S+ \S+ {2}bob\* {2}Deleted key 7/m);
    assert.deepEqual(await listDeleters(script), ['bob']);
  });

  it('lends no name to the event of the other HSM', async () => {
    const lines = (await run(script, 'decode --who --format ndjson --where key:7')).trim();
    const senders = lines.split('\n').map((line) => (JSON.parse(line) as { by: unknown }).by);
    assert.doesNotMatch(JSON.stringify(senders[0]), /bob/);
    assert.match(JSON.stringify(senders[1]), /bob/);
  });

  it('has a sender that only a later logout reveals, if the key is persistent', async () => {
    const copied = '50 a 9.1 EXTRACT_MASKED_OBJECT_USER 7';
    const lines = ['0 a 1.1 -', copied, ...deletions, '200 a 1.1 LOGOUT bob'];
    assert.deepEqual(await listDeleters(lines), ['bob']);
  });

  it('has its sender if it failed', async () => {
    const failures = [100, 120, 140].flatMap((second) => [
      `${second} b 2.1 DESTROY_OBJECT 7 !198`,
      `${second}.1 a 1.1 DESTROY_OBJECT 7 !198`,
    ]);
    assert.match((await audit([login, '0 b 2.1 -', ...failures])).incidents[0]!.headline, /bob/);
  });

  const [gap, unnamed, named] = deletions as [string, string, string];
  for (const [when, lines] of Object.entries({
    'a third HSM names another user': [
      ...script,
      '0 c 1.1 LOGIN eve',
      '102 c 1.1 DESTROY_OBJECT 7',
    ],
    'the first HSM deleted a session key of its own': [
      login,
      gap,
      '99 b 2.1 GENERATE_KEY 7',
      unnamed,
      named,
    ],
    'the key was created on the later HSM, and never copied': [
      login,
      gap,
      '50 a 1.1 GENERATE_KEY 7',
      unnamed,
      named,
    ],
    'both may have deleted session keys from before their logs': [
      '0 a 1.1 -',
      ...deletions,
      '200 a 1.1 LOGOUT bob',
    ],
    'a gap in the log of the later HSM may hide the creation of a session key': [
      login,
      '50 a 1.1 -',
      ...deletions,
      '200 a 1.1 LOGOUT bob',
    ],
    'the later HSM has created a key without printing its handle': [
      login,
      gap,
      '50 a 1.1 GENERATE_KEY',
      unnamed,
      named,
    ],
    'it prints the id of an unknown user': [login, gap, `${unnamed} | User id : 9`, named],
  })) {
    it(`has none in any view if ${when}`, async () => {
      assert.deepEqual(await listDeleters(lines), [null]);
      assert.deepEqual(await listShownDeleters(lines), ['-']);
      assert.doesNotMatch(await run(lines, 'audit --all'), /bob deleted/);
    });
  }

  it('has none if the later HSM has derived a key with that handle in between', async () => {
    const lines = [login, gap, unnamed, '100.5 a 1.1 DERIVE_KEY 7', named];
    assert.equal((await listDeleters(lines))[0], null);
  });

  it('has its sender just after the end of a persistent key, unless a gap may hide a new key', () => {
    const findName = (...between: readonly string[]): string | undefined => {
      const ended = ['0 a 1.1 -', '1 a 9.1 BACKUP_BEGIN', '95 a 3.1 TOMBSTONE_OBJECT 7'];
      const record = scriptedRecord(...ended, ...between, ...deletions, '200 a 1.1 LOGOUT bob');
      return record.senderOf(toEventRef(1, 0)).name;
    };
    assert.equal(findName(), 'bob');
    for (const doubt of ['-', 'GENERATE_KEY', 'INSERT_MASKED_OBJECT_USER'])
      assert.equal(findName(`96 a 1.1 ${doubt}`), undefined, doubt);
  });

  it('has its sender if the key was created in the log and is persistent', async () => {
    const created = ['50 a 1.1 GENERATE_KEY 7', '50.1 a 1.1 EXTRACT_MASKED_OBJECT_USER 7'];
    const lines = [login, gap, ...created, unnamed, named];
    assert.deepEqual(await listDeleters(lines), ['bob']);
    assert.deepEqual(await listShownDeleters(lines), ['bob*']);
  });

  it('has a sender that is marked as inferred although the copy prints it', async () => {
    const lines = [`${login} | User id : 4`, gap, unnamed, `${named} | User id : 4`];
    assert.deepEqual(await listShownDeleters(lines), ['bob*']);
  });

  it('has a sender that is marked as inferred in the summaries of life', async () => {
    assert.match(await run(script, 'life --key 7'), /deleted on .* by bob\*\./);
    assert.match(await run(script, 'life --key 7 --all'), /bob \(inferred\)/);
    assert.match(await run(script, 'life --key 7 --until 2000-01-01'), /by bob\*[^]*\* marks/);
  });

  it('has an unmarked sender if the first HSM prints it too', async () => {
    const lines = ['0 b 2.1 LOGIN bob | User id : 4', `${unnamed} | User id : 4`];
    assert.match(await run(lines, 'life --key 7'), /deleted on .* by bob\./);
    assert.doesNotMatch(await run(lines, 'life --key 7 --all'), /\(inferred\)/);
  });

  it('has its sender if it comes first only because the clock of its HSM is slow', async () => {
    const logins = [10, 20, 30, 40, 50].flatMap((second) => [
      `${second + 0.5} a ${second}.1 LOGIN eve`,
      `${second} b ${second}.1 LOGIN eve`,
    ]);
    const lines = [login, gap, ...logins, '100.2 a 1.1 DESTROY_OBJECT 7', unnamed];
    assert.equal(scriptedRecord(...lines).originalOf(0, 6), undefined);
    assert.deepEqual(await listShownDeleters(lines), ['bob*']);
  });

  /** The later HSM's log has only the first of the deletions. */
  const deleteKeys = (count: number, copied: number): readonly string[] => [
    login,
    '0 b 2.1 -',
    ...Array.from({ length: count }, (_, at) => [
      `${100 + at * 5} b 2.1 DESTROY_OBJECT ${70 + at}`,
      ...(at < copied ? [`${100 + at * 5}.02 a 1.1 DESTROY_OBJECT ${70 + at}`] : []),
    ]).flat(),
  ];

  for (const [copied, who] of [
    [6, 'Someone on connection 0x\\w+'],
    [12, 'bob'],
  ] as const) {
    it(`counts with the others of its connection if ${copied} of 12 have a name`, async () => {
      const { incidents, findings } = await audit(deleteKeys(12, copied));
      assert.match(
        incidents.map(({ headline }) => headline).join(),
        new RegExp(`^${who} deleted 12 keys$`),
      );
      assert.deepEqual(
        findings.map(({ level, users }) => [level, users]),
        [['high', ['bob']]],
      );
    });
  }

  it('is not among the commands whose sender the log does not show', async () => {
    assert.match(await run(deleteKeys(12, 5), 'audit'), /does not show who sent 7 commands/);
  });

  it('keeps its own incident beside one that names the same user', async () => {
    const earlier = ['50 a 1.1 DESTROY_OBJECT 6', '50.02 b 2.1 DESTROY_OBJECT 6'];
    const { incidents } = await audit([login, deletions[0]!, ...earlier, ...deletions.slice(1)]);
    const [alone] = (await audit(script)).incidents;
    assert.deepEqual(incidents.map(({ headline }) => headline).sort(), [
      'bob deleted key 6',
      'bob deleted key 7',
    ]);
    assert.ok(incidents.some(({ id }) => id === alone!.id));
  });

  it('has its sender if only the last of three HSMs has the login', async () => {
    const three = [
      login,
      '0 c 3.1 -',
      ...deletions.toSpliced(2, 0, '100.5 c 3.1 DESTROY_OBJECT 7'),
    ];
    assert.equal((await audit(three)).incidents[0]!.headline, 'bob deleted key 7');
    assert.deepEqual(await listDeleters(three), ['bob']);
  });

  it('stays closed by a review that counted no sender', async () => {
    const [{ id: incident } = { id: '' }] = (await audit(script)).incidents;
    const review = { incident, through: '2026-03-02T08:01:41Z', covers: { keys: 1 }, reason: 'OK' };
    assert.match((await audit(script, { reviews: [review] })).incidents[0]!.review ?? '', /OK/);
  });
});

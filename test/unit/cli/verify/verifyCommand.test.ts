import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { parseCheckpoint } from '../../../../src/cluster/checkpoints/checkpointFile';
import { subscriptionRecord } from '../../../fixtures/containers/recordForms';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { runCommand, runOnDisk } from '../fakeIo';
import {
  checkpointOf,
  withEditedEvent,
  events,
  type Files,
  hsmA,
  hsmB,
  isEvent,
  rawFiles,
  runVerify,
  verifyRanges,
  withoutEvents,
} from './verifiedLogs';

describe('verify', () => {
  const renamed = withEditedEvent(hsmA, 0xd, 'security_officer', 'backup_officer');
  const certificates = events.filter(({ stream }) => stream.startsWith('cluster-'));
  const eventsOfA = events.filter(({ stream }) => stream === hsmA);
  const text = (some: typeof events): string => some.map(({ message }) => message).join('\n\n');
  let saved: string;
  before(async () => void (saved = await checkpointOf(rawFiles(events))));

  type Expected = readonly (number | string)[];
  const cases: Record<string, readonly [Files, checkpoint: Expected, copy?: Expected]> = {
    'the same log': [rawFiles(events), [0]],
    'duplicates, in another order and form': [
      { ...rawFiles(events.toReversed()), firehose: gzipSync(subscriptionRecord(eventsOfA)) },
      [0],
    ],
    'a renamed officer': [
      rawFiles(renamed),
      [1, 'changed hsm-a 03-02 0x0 0x12'],
      [1, 'changed hsm-a 03-02 0xd 0xd'],
    ],
    'the renamed copy together with the original': [
      rawFiles([...events, ...renamed]),
      [1, 'changed hsm-a 03-02 0x0 0x12'],
      [1, 'changed hsm-a 03-02 0xd 0xd'],
    ],
    'a truncated end': [rawFiles(withoutEvents(0x2b, 0x2c)), [1, 'missing hsm-a 03-05 0x2b 0x2c']],
    'the shortened copy together with the original': [
      rawFiles([...withoutEvents(9, 0x2c), ...events]),
      [0],
    ],
    'an event removed from a day': [
      rawFiles(withoutEvents(5)),
      [1, 'not-compared partial-block hsm-a 03-02 0x0 0x12', 'missing hsm-a 03-02 0x5 0x5'],
      [1, 'missing hsm-a 03-02 0x5 0x5'],
    ],
    'a second version of an event on another day': [
      rawFiles([...events, ...withEditedEvent(hsmA, 5, 'usecs:17724', 'usecs:17624')]),
      [1, 'changed hsm-a 11-06 0x5 0x5'],
    ],
    'a masked value': [
      rawFiles(withEditedEvent(hsmA, 0xd, 'security_officer', '********')),
      [2, 'not-compared masked hsm-a 03-02 0x0 0x12'],
      [2, 'not-compared masked hsm-a 03-02 0xd 0xd'],
    ],
    'a file that does not name its HSM': [
      {
        ...rawFiles(events.filter((event) => !eventsOfA.includes(event))),
        'audit.log': text(eventsOfA),
      },
      [0],
    ],
    'a changed certificate event': [
      rawFiles(
        events.map((one) =>
          one === certificates[0] ? { ...one, message: one.message.replace('OK', 'No') } : one,
        ),
      ),
      [1, 'changed certi 03-09'],
    ],
    'a missing certificate event': [
      rawFiles(events.filter((one) => one !== certificates[1])),
      [1, 'not-compared partial-block certi 03-09', 'missing certi 03-09'],
      [1, 'missing certi 03-09'],
    ],
  };
  for (const [title, [files, againstCheckpoint, againstCopy = againstCheckpoint]] of Object.entries(
    cases,
  )) {
    it(`gives the expected verdict, against a checkpoint and a copy, for ${title}`, async () => {
      assert.deepEqual(await verifyRanges(files, saved), againstCheckpoint);
      assert.deepEqual(await verifyRanges(files, events), againstCopy);
    });
  }

  it('fails if a whole HSM is missing', async () => {
    for (const against of [saved, events]) {
      const files = rawFiles(events.filter(({ stream }) => stream !== hsmB));
      const { code, stdout } = await runVerify(files, against);
      assert.equal(code, 1);
      assert.match(
        stdout,
        /^missing +hsm-b6jx3rfdhyu +0x107 +2026-03-02 to \S+ +0x0 to 0x2c +45$/m,
      );
    }
  });

  it('passes a late event and new events at the end, and lists them as added', async () => {
    const earlier = withoutEvents(0x18, 0x2c).filter((event) => !isEvent(event, hsmA, 5));
    for (const against of [await checkpointOf(rawFiles(earlier)), earlier]) {
      const found = await verifyRanges(rawFiles(withoutEvents(0x26, 0x2c)), against);
      assert.deepEqual(found, [0, 'added hsm-a 03-02 0x5 0x5', 'added hsm-a 03-03 0x18 0x25']);
    }
  });

  it('shows the lines that differ from a copy, as text', async () => {
    const files = rawFiles(withEditedEvent(hsmA, 0xd, 'security_officer', 'x\u001b[2J'));
    const { stdout } = await runVerify(files, events);
    assert.match(
      stdout,
      /0xd 2026-03-02T\S+ CN_CREATE_CO\n +- User Name : security_officer\n +\+ User Name : x/,
    );
    assert.ok(!stdout.includes('\u001b'));
  });

  it('says first, and in red, that a log has changed', async () => {
    const files = rawFiles(renamed);
    const args = ['verify', '--color', 'always', '--against', 'saved', ...Object.keys(files)];
    const { stdout } = await runCommand(args, { ...files, saved });
    assert.ok(stdout.startsWith('\x1b[31mChanged: the log differs'), stdout);
    assert.ok(stdout.includes('\n\x1b[31mchanged ') && stdout.includes('\nsame '), stdout);
  });

  it('compares the days that begin before --until, and says that it left out the others', async () => {
    const late = events.findLast(({ stream }) => stream === hsmA)!;
    const files = rawFiles(events.filter((event) => event !== late));
    const day = new Date(late.timestamp).toISOString().slice(0, 10);
    for (const against of [saved, events]) {
      assert.equal((await verifyRanges(files, against, '--until', `${day}T00:00:01Z`))[0], 1);
      const [code, ...ranges] = await verifyRanges(files, against, '--until', day);
      assert.equal(code, 0);
      assert.ok(ranges.some((one) => `${one}`.startsWith(`not-compared hsm-a ${day.slice(5)}`)));
      const { stdout } = await runVerify(files, against, '--until', day);
      assert.match(stdout, /^not compared +hsm-a.* after the chosen period$/m);
      const lead = against === saved ? 'too new to prove anything: the log' : '\nVerified only';
      assert.match(stdout, new RegExp(`${lead} before ${day}\\b.*\n$`));
      const json = await runVerify(files, against, '--until', day, '--format', 'json');
      assert.match(json.stdout, new RegExp(`"Days from ${day} on were not compared`));
      assert.equal((await verifyRanges(files, against, '--until', '2026-03-02'))[0], 2);
    }
  });

  it('reports an event as missing that was moved past --until', async () => {
    const moved = rawFiles(
      withEditedEvent(hsmA, 0xd, /usecs:\d+/, `usecs:${Date.UTC(2026, 5)}000`),
    );
    for (const against of [saved, events]) {
      const found = await verifyRanges(moved, against, '--until', '2026-03-03');
      assert.ok(found[0] === 1 && found.includes('missing hsm-a 03-02 0xd 0xd'), found.join());
    }
  });

  it('compares whole days from --since on, and names the others', async () => {
    for (const against of [saved, events]) {
      const later = await verifyRanges(rawFiles(renamed), against, '--since', '2026-03-03T23:00Z');
      assert.deepEqual(later.slice(0, 2), [0, 'not-compared before-since hsm-a 03-02 0x0 0x12']);
      assert.equal(
        (await verifyRanges(rawFiles(renamed), against, '--since', '2026-03-02T23:00Z'))[0],
        1,
      );
      assert.equal((await verifyRanges(rawFiles(events), against, '--since', '2026-06-01'))[0], 2);
    }
  });

  it('matches a checkpoint that does not name its HSM', async () => {
    const unnamed = await checkpointOf({ 'audit.log': text(eventsOfA) });
    assert.equal((await verifyRanges(rawFiles(events), unnamed))[0], 0);
    assert.equal((await verifyRanges(rawFiles(renamed), unnamed))[0], 1);
  });

  it('does not mistake an unnamed file of a new HSM for a known HSM', async () => {
    const eventsOfB = events.filter(({ stream }) => stream === hsmB);
    assert.equal(
      (await verifyRanges({ ...rawFiles(eventsOfA), 'new.log': text(eventsOfB) }, eventsOfA))[0],
      0,
    );
  });

  it('does not call events missing that may be in a mixed or damaged file', async () => {
    const compressedB = gzipSync(text(events.filter(({ stream }) => stream === hsmB)));
    const damaged = { ...rawFiles(events), [`logs/${hsmB}.log`]: compressedB.subarray(0, 900) };
    for (const [files, reason] of [
      [{ log: text(events) }, 'unnamed'],
      [damaged, 'unread'],
    ] as const) {
      const [code, ...ranges] = await verifyRanges(files, saved);
      assert.equal(code, 2);
      assert.match(ranges.join(), new RegExp(`not-compared ${reason} hsm-b`));
      assert.doesNotMatch(ranges.join(), /missing/);
    }
  });

  it('reads a checkpoint that PowerShell has saved', async () => {
    const bytes = Buffer.from(`\ufeff${saved.replaceAll('\n', '\r\n')}`, 'utf16le');
    assert.deepEqual(await verifyRanges(rawFiles(events), bytes), [0]);
  });

  it('refuses a reference that it cannot use, and says why', async () => {
    for (const [against, message] of [
      [
        saved.replace('sampledemo2', 'otherdemo22'),
        /cannot be compared with .* cluster-otherdemo22/,
      ],
      [saved.slice(0, 500), /cut off/],
      [saved.replace('checkpoint/1', 'checkpoint/2'), /cannot read the format/],
      [saved.replace('"0x12"', '18'), /boots\[0\]\.blocks\[0\]\.last is missing or invalid/],
      [saved.replace('"events": 19', '"events": 3'), /events is missing or invalid/],
      [JSON.stringify({ ...(JSON.parse(saved) as object), boots: [] }), /reference has no events/],
      ['', /reference has no events/],
    ] as const) {
      const { code, stdout, stderr } = await runVerify(rawFiles(events), against);
      assert.deepEqual([code, stdout], [2, '']);
      assert.match(stderr, message);
    }
  });

  describe('with what earlier versions saved', () => {
    const [log, evidence] = [
      `test/fixtures/released/${hsmA}.hsmaudit`,
      'test/fixtures/released/evidence',
    ];

    it('verifies against an evidence folder and a checkpoint', async () => {
      for (const against of [evidence, 'test/fixtures/checkpoints/checkpoint-1.json']) {
        const { code, stdout, stderr } = await runOnDisk(['verify', log, '--against', against]);
        assert.deepEqual([code, stderr], [0, '']);
        assert.match(stdout, /^Events: 4 same\.\nVerified against /m);
      }
    });

    for (const release of ['0.15.2', '0.16.0', '0.16.1'])
      it(`reads the evidence of ${release}, and verifies against it and its checkpoint`, async () => {
        const folder = `test/fixtures/released/evidence-${release}`;
        for (const [logs, against] of [
          [log, folder],
          [log, `${folder}/checkpoint.json`],
          [folder, log],
        ] as const) {
          const { code, stdout, stderr } = await runOnDisk(['verify', logs, '--against', against]);
          assert.deepEqual([code, stderr], [0, '']);
          assert.match(stdout, /^Events: 4 same\.$/m);
        }
      });

    it('verifies against a checkpoint of 0.16.0 that carries an earlier one forward', async () => {
      const against = 'test/fixtures/released/checkpoint-0.16.0.json';
      const { code, stdout } = await runOnDisk(['verify', log, '--against', against]);
      assert.equal(code, 0);
      assert.match(stdout, /^Events: 4 same\.$/m);
      assert.equal(parseCheckpoint(readFileSync(against, 'utf8')).previous?.length, 64);
    });

    it('verifies against a checkpoint of 0.16.1, and reads its retention', async () => {
      const against = 'test/fixtures/released/checkpoint-0.16.1.json';
      const { code, stdout } = await runOnDisk(['verify', log, '--against', against]);
      assert.equal(code, 0);
      assert.match(stdout, /^Events: 4 same\.$/m);
      assert.deepEqual(parseCheckpoint(readFileSync(against, 'utf8')).expiry, {
        days: 400,
        before: Date.parse('2025-12-04T15:29:00.218Z'),
      });
    });

    it('verifies against a checkpoint of 0.12.0, and reads its cluster, predecessor and retention', async () => {
      const against = 'test/fixtures/released/checkpoint-0.12.0.json';
      const { code, stdout } = await runOnDisk(['verify', log, '--against', against]);
      assert.equal(code, 0);
      assert.match(stdout, /^Events: 4 same\.$/m);
      const { cluster, previous, expiry } = parseCheckpoint(readFileSync(against, 'utf8'));
      assert.deepEqual(
        [cluster, previous?.slice(0, 8), expiry],
        [
          'cluster-abcdefghij2',
          '81ec447e',
          { days: 400, before: Date.parse('2025-11-29T01:26:26.792Z') },
        ],
      );
    });

    it('verifies against evidence with a report, whose logs are in two forms', async () => {
      const against = ['--against', `${evidence}WithReport`];
      const both = await runOnDisk([
        'verify',
        log,
        'test/fixtures/released/export.json',
        ...against,
      ]);
      assert.deepEqual([both.code, both.stderr], [0, '']);
      assert.match((await runOnDisk(['verify', log, ...against])).stdout, /4 same, 2 missing/);
    });

    it('refuses to compare logs with themselves, under whatever name', async () => {
      const folder = await temporaryFolder('cloudhsm-verify');
      try {
        const [logs = '', link = ''] = ['logs', 'link'].map((name) => path.join(folder.path, name));
        const file = path.join(logs, `${hsmA}.log`);
        cpSync(log, file);
        symlinkSync(logs, link, 'junction');
        for (const [one, other] of [
          [logs, logs],
          [logs, link],
          [file, logs],
          [file, file],
        ] as const) {
          const { code, stderr } = await runOnDisk(['verify', one, '--against', other]);
          assert.equal(code, 2);
          assert.match(stderr, /compared with itself/);
        }
      } finally {
        await folder.remove();
      }
    });

    it('reads a compressed checkpoint', async () => {
      const logs = rawFiles(events);
      assert.deepEqual(await verifyRanges(logs, gzipSync(await checkpointOf(logs))), [0]);
    });

    it('says which earlier events a checkpoint lacks, in verify and on the report’s first page @slow', async () => {
      const files = {
        ...rawFiles(events),
        hsm: await checkpointOf(rawFiles(events.filter(({ stream }) => stream === hsmA))),
        event: await checkpointOf(rawFiles(withoutEvents(5))),
        end: await checkpointOf(rawFiles(events.slice(0, -10))),
      };
      const later = { nowMs: () => Date.now() + 86_400_000 };
      const report = async (saved: string): Promise<string> =>
        (await runCommand(['audit', 'logs', '--checkpoint', saved, '--format', 'md'], files, later))
          .stdout;
      assert.match(
        await report('hsm'),
        /verified only in part:.* lacks \d+ earlier events of hsm-b6jx/,
      );
      assert.match(
        await report('event'),
        /only in part:.* lacks 1 earlier event of hsm-a4tz\w+ \(2 March/,
      );
      assert.match(await report('end'), /no gaps:.*\n\n.*only in part:(?!.* lacks )/);
      const { stdout } = await runCommand(['verify', 'logs', '--against', 'event'], files);
      assert.match(stdout, /checkpoint lacks are not verified: 1 \(hsm-a4tzqk7wnme, 2026-03-02\)/);
    });

    it('accepts a lone checkpoint file inside the folder of the logs', async () => {
      const logs = { [`logs/${hsmA}.log`]: readFileSync(log, 'utf8') };
      const { stdout } = await runCommand(['checkpoint', 'logs'], logs);
      const files = { ...logs, 'logs/monday.json': stdout };
      const { code } = await runCommand(['verify', 'logs', '--against', 'logs/monday.json'], files);
      assert.equal(code, 0);
    });

    it('rejects evidence inside the log folder, which could hide a truncated log', async () => {
      const folder = await temporaryFolder('cloudhsm-verify');
      try {
        const inside = path.join(folder.path, 'evidence');
        const checkpoint = path.join(inside, 'checkpoint.json');
        cpSync(evidence, inside, { recursive: true });
        cpSync('test/fixtures/checkpoints/checkpoint-1.json', checkpoint);
        const [first = ''] = readFileSync(log, 'utf8').split('\n\n');
        writeFileSync(path.join(folder.path, `${hsmA}.log`), first);
        const respelled = process.platform === 'win32' ? [checkpoint.toUpperCase()] : [];
        for (const against of [inside, checkpoint, ...respelled]) {
          const { code, stderr } = await runOnDisk(['verify', folder.path, '--against', against]);
          assert.equal(code, 2);
          assert.match(stderr, /The reference is inside the folder to verify/);
        }
        const audit = await runOnDisk(['audit', folder.path, '--checkpoint', checkpoint]);
        assert.equal(audit.code, 2);
        assert.match(audit.stderr, /The reference is inside the folder to verify/);
        rmSync(path.join(folder.path, `${hsmA}.log`));
        assert.equal((await runOnDisk(['verify', folder.path, '--against', inside])).code, 2);
        assert.equal((await runOnDisk(['verify', inside, '--against', checkpoint])).code, 0);
      } finally {
        await folder.remove();
      }
    });

    it('exits with 2 if the evidence was truncated along with the log', async () => {
      const folder = await temporaryFolder('cloudhsm-verify');
      try {
        cpSync(evidence, folder.path, { recursive: true });
        const source = path.join(folder.path, `source-1-${hsmA}.hsmaudit`);
        writeFileSync(source, readFileSync(log, 'utf8').split('\n\n')[0]!);
        const cut = await runOnDisk(['verify', source, '--against', folder.path]);
        assert.equal(cut.code, 2);
        assert.match(cut.stderr, /has changed since it was exported/);
        rmSync(source);
        assert.equal((await runOnDisk(['verify', log, '--against', folder.path])).code, 2);
      } finally {
        await folder.remove();
      }
    });
  });
});

describe('verify against a copy that lacks events', () => {
  it('names those before its last event of their HSM, and still exits with 0', async () => {
    const copy = withoutEvents(5, 6).filter((event) => !isEvent(event, hsmA, 0x2c));
    const { code, stdout } = await runVerify(rawFiles(events), copy);
    assert.equal(code, 0);
    assert.match(
      stdout,
      / 3 added\.\nEarlier events that the copy lacks are not verified: 2 \(hsm-a4tzqk7wnme, 2026-03-02\)/,
    );
  });

  it('does not name events that only precede those of another HSM', async () => {
    for (const copy of [withoutEvents(9, 0x2c), withoutEvents(0, 0x2c)]) {
      const { stdout } = await runVerify(rawFiles(events), copy);
      assert.match(stdout, / added\.\nVerified/);
    }
  });
});

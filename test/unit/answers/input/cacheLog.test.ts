import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { FileReading } from '../../../../src/answers/loaders/fileReading';
import { cacheFolder } from '../../../../src/sources/files/pathNames';
import { zipOf } from '../../../fixtures/archives';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { numberedEvent } from '../../../fixtures/clusterTab';
import { projectRoot } from '../../../host/projectPaths';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../../cli/fakeIo';

describe('a cache as an input', () => {
  let folder: TemporaryFolder;
  beforeEach(async () => (folder = await temporaryFolder('cache-input')));
  afterEach(() => folder.remove());

  /** Copies a fixture into the cache. That of 0.1.0 is the folder of one stream. */
  function addFixture(fixture: string): void {
    const target = path.join(folder.path, cacheFolder, fixture === 'cache' ? 'a'.repeat(32) : '');
    fs.cpSync(path.join(projectRoot, 'test/fixtures/released', fixture), target, {
      recursive: true,
    });
  }
  const files = (pattern = /./): string[] =>
    fs
      .readdirSync(folder.path, { recursive: true, encoding: 'utf8' })
      .filter((name) => pattern.test(name))
      .map((name) => path.join(folder.path, name));
  const diskState = () => files().map((file) => [file, fs.statSync(file).ctimeMs]);
  async function decodeAndCount(operand = folder.path) {
    const { stdout, ...rest } = await runOnDisk(['decode', operand, '--format', 'ndjson']);
    return { events: stdout.split('\n').length - 1, ...rest };
  }

  for (const [fixture, expected] of [
    ['cache', 3],
    ['cache-0.4.0', 5],
    ['cache-0.5.0', 4],
    ['cache-0.6.0', 11],
    ['cache-0.7.0', 11],
    ['cache-0.9.0', 10],
    ['cache-0.15.2', 10],
    ['cache-0.17.0', 24],
  ] as const) {
    it(`reads the released ${fixture}, says when it was filled, and changes nothing`, async () => {
      addFixture(fixture);
      const before = diskState();
      for (const operand of [folder.path, path.join(folder.path, cacheFolder)]) {
        const { events, code, stderr } = await decodeAndCount(operand);
        assert.deepEqual([events, code], [expected, 0]);
        assert.match(stderr, /The cache of \S+ was filled up to 20\d\d-/);
      }
      assert.deepEqual(diskState(), before);
    });
  }

  it('takes the name of a stream without a label from --stream', async () => {
    addFixture('cache');
    const { stdout } = await runOnDisk(['count', folder.path, '--by', 'hsm', '--stream', 'hsm-z']);
    assert.match(stdout, /^hsm-z +3 /m);
  });

  it('notes events that expired before they were cached, and does not call them missing', async () => {
    addFixture('cache-0.6.0');
    const { stdout, stderr } = await runOnDisk(['audit', folder.path]);
    assert.match(stderr, /hsm-a+ between 2024-03-02.* expired before they were cached/);
    assert.doesNotMatch(stdout, /events-missing/);
  });

  it('fails the audit for a lapse that 0.15.2 marked, and says in the state that it may be incomplete', async () => {
    addFixture('cache-0.15.2');
    const { stdout, code } = await runOnDisk(['audit', folder.path, '--fail-on', 'high']);
    assert.equal(code, 1);
    assert.match(
      stdout,
      /It\s+lacks\s+6\s+events\s+from\s+2026-02-28\s+18:00\s+to\s+2026-03-04\s+06:00/,
    );
    assert.doesNotMatch(stdout, /events-missing/);
    const state = (...args: readonly string[]) => runOnDisk(['state', folder.path, ...args]);
    assert.match(
      (await state()).stdout,
      /expired before they were cached, so this may be incomplete/,
    );
    assert.doesNotMatch((await state('--at', '2026-02-28T12:00:00Z')).stdout, /expired/);
  });

  it('is not called gapless in a report if the lapse of an HSM is followed by no event', async () => {
    addFixture('cache-0.7.0');
    // This is the one stream whose lapse has left a gap.
    for (const stream of files(/9a1c01ff\w+$/)) fs.rmSync(stream, { recursive: true });
    const { stdout } = await runOnDisk(['audit', folder.path, '--format', 'md']);
    assert.match(stdout, /may be incomplete:\S* the events that expired cannot be counted/);
  });

  for (const [what, damage] of [
    [
      'a changed text file',
      (file: string) => fs.writeFileSync(file, fs.readFileSync(file).fill('x')),
    ],
    ['a missing text file', (file: string) => fs.rmSync(file)],
  ] as const) {
    it(`reports ${what}, reads the rest, and renames nothing`, async () => {
      addFixture('cache-0.6.0');
      files(/70894972.*text$/).forEach(damage);
      const before = diskState();
      const { events, code, stderr } = await decodeAndCount();
      assert.deepEqual([events, code, diskState()], [5, 2, before]);
      assert.match(stderr, /The cache is damaged, and lacks up to 6 events of hsm-a+\./);
    });
  }

  it('detects from the event count that some cache files were deleted', async () => {
    addFixture('cache-0.6.0');
    for (const file of files(/70894972/)) fs.rmSync(file);
    assert.match((await runOnDisk(['audit', folder.path])).stdout, /part of the cache is damaged/);
  });

  it('reports the false damage that overlapping runs of 0.13.0 left, until its tally is removed', async () => {
    addFixture('cache-0.13.0');
    const before = await runOnDisk(['check', folder.path]);
    assert.match(before.stdout, /Checked 8 events: no errors, no warnings, no notes/);
    assert.match(before.stderr, /The cache is damaged, .* of hsm-a+\. Restore .+630164de/);
    for (const file of files(/held-\d+-before-\d+\.damaged$/)) fs.rmSync(file);
    const after = await runOnDisk(['check', folder.path]);
    assert.deepEqual([before.code, after.code, after.stdout], [2, 0, before.stdout]);
  });

  it('exits with 2 if an interrupted run left a time range unfetched', async () => {
    addFixture('cache-0.4.0');
    for (const file of files(/801d5408/)) fs.rmSync(file);
    const { code, stderr } = await decodeAndCount();
    assert.equal(code, 2);
    assert.match(stderr, /hsm-a from the start to 2024-03-01\S+ were never fetched/);
  });

  it('decodes several clusters, and refuses to audit them together', async () => {
    addFixture('cache-0.4.0');
    addFixture('cache-0.5.0');
    assert.equal((await decodeAndCount()).events, 9);
    assert.match((await runOnDisk(['audit', folder.path])).stderr, /from several clusters/);
  });

  it('is read if its folder has other files, or a log @slow', async () => {
    addFixture('cache-0.4.0');
    fs.writeFileSync(path.join(folder.path, 'notes.txt'), 'Kept for the audit of 2024.\n');
    assert.deepEqual([(await decodeAndCount()).events, (await decodeAndCount()).code], [5, 0]);
    fs.writeFileSync(path.join(folder.path, 'hsm-b.log'), numberedEvent(1e12, 0).message);
    assert.equal((await decodeAndCount()).events, 6);
  });

  it('calls no cached HSM silent for the time of a later file', async () => {
    addFixture('cache-0.4.0');
    const afterFillingUsecs = Date.UTC(2027, 0, 1) * 1000;
    const later = path.join(folder.path, 'hsm-bbbbbbbbbbb.log');
    const script = Array.from(
      { length: 9 },
      (_, hour) => `${hour * 3600} b ${hour + 1}.1 LOGIN bob`,
    );
    fs.writeFileSync(later, [...scriptedTexts(script, afterFillingUsecs).values()].join(''));
    const { stdout } = await runOnDisk(['audit', path.join(folder.path, cacheFolder), later]);
    assert.doesNotMatch(stdout, /\[[^\]]*hsm-silent/);
    assert.match(stdout, /Some of the time was not fetched/);
  });

  const addTicket = (): string => {
    const ticket = path.join(folder.path, 'ticket.txt');
    fs.writeFileSync(ticket, `See this event:\n\n${numberedEvent(1e12, 0).message}`);
    return ticket;
  };
  const unread = /The cache in \S+cloudhsm-logs-cache was not read, because there are log files/;

  it('is read with a log beside it, by commands and by the explorer', async () => {
    addFixture('cache-0.17.0');
    addTicket();
    assert.equal((await decodeAndCount()).events, 25);
    const reading = new FileReading(new AbortController().signal);
    const release = reading.hold();
    await reading.read([folder.path]);
    assert.deepEqual(
      reading.logs.map(({ log }) => log.length),
      [24, 1],
    );
    release();
  });

  it('fails a gate with a log beside it as it does alone', async () => {
    addFixture('cache-0.7.0');
    addTicket();
    assert.equal((await runOnDisk(['audit', folder.path, '--fail-on', 'high'])).code, 1);
  });

  it('is left out of a check or a checkpoint of the log beside it, with a note', async () => {
    addFixture('cache-0.17.0');
    addTicket();
    for (const command of ['check', 'checkpoint']) {
      const { stdout, stderr } = await runOnDisk([command, folder.path]);
      assert.match(stderr, unread);
      assert.match(stdout, command === 'check' ? /Checked 1 event:/ : /"events": ?1\b/);
    }
  });

  it('is read once if it is also given by its own path', async () => {
    addFixture('cache-0.4.0');
    addTicket();
    const cache = path.relative(process.cwd(), path.join(folder.path, cacheFolder));
    const { stdout, stderr } = await runOnDisk([
      'decode',
      folder.path,
      cache,
      '--format',
      'ndjson',
    ]);
    assert.equal(stdout.split('\n').length - 1, 6);
    assert.doesNotMatch(stderr, /was not read|duplicates/);
  });

  it('exits with 2 if it is in an archive, unless it is a backup of a cache that is read', async () => {
    const archive = path.join(folder.path, 'kept.zip');
    const members = {
      [`${cacheFolder}/${'a'.repeat(32)}/stream.json`]: '{}',
      'hsm-b.log': numberedEvent(1e12, 0).message,
    };
    fs.writeFileSync(archive, zipOf(members));
    const { events, code, stderr } = await decodeAndCount(archive);
    assert.deepEqual([events, code], [1, 2]);
    assert.match(stderr, /The cache in \S+kept\.zip\S+ was not read\. To read it, unpack/);
    addFixture('cache');
    assert.equal((await decodeAndCount()).code, 0, 'It is now a backup of the cache beside it');
  });

  it('exits with 2 if a stream has a tally but no stream.json, and still reads its events', async () => {
    addFixture('cache-0.7.0');
    const [label = ''] = files(/9a1c01ff\w+.stream\.json$/);
    fs.rmSync(label);
    for (const [operand, expected] of [
      [folder.path, 11],
      [path.dirname(label), 3],
    ] as const) {
      const { events, code, stderr } = await decodeAndCount(operand);
      assert.deepEqual([events, code], [expected, 2]);
      assert.match(stderr, /stream\.json in \S+9a1c01ff\w+ is damaged or missing/);
    }
  });

  it('keeps the incident that 0.7.0 found in it, and adds one for each HSM with a lapse', async () => {
    addFixture('cache-0.7.0');
    const { stdout } = await runOnDisk(['audit', folder.path]);
    const [kept, ...added] = stdout.match(/not-audited-\w+/g)!;
    assert.deepEqual([kept, added.length], ['not-audited-dce9947f', 2]);
    assert.equal(stdout.match(/^high: .* expired before they were cached/gm)!.length, 2);
  });

  it('fails a medium gate for a deleted stream without an end marker, until that is reviewed', async () => {
    addFixture('cache-0.7.0');
    const [marker = ''] = files(/-unexpired$/);
    fs.renameSync(marker, marker.replace(/unexpired$/, 'unended'));
    const rules = path.join(folder.path, 'rules.json');
    const where = { kind: 'expired-unseen' };
    const exceptions = [{ rule: 'not-audited', where, reason: 'Paused', until: '2024-03-14' }];
    fs.writeFileSync(rules, JSON.stringify({ exceptions }));
    const audit = (...args: readonly string[]) =>
      runOnDisk([
        'audit',
        path.join(folder.path, cacheFolder),
        '--rules',
        rules,
        '--fail-on',
        ...args,
      ]);
    const { code, stdout } = await audit('medium');
    const review = {
      incident: /not-audited-\w+/.exec(stdout)![0],
      through: new Date(),
      reason: 'Planned',
    };
    const high = await audit('high');
    fs.writeFileSync(rules, JSON.stringify({ exceptions, reviews: [review] }));
    assert.deepEqual([code, high.code, (await audit('medium')).code], [1, 0, 0]);
  });

  it('refuses to be verified against itself under another path', async () => {
    addFixture('cache-0.4.0');
    const other = path.relative(process.cwd(), folder.path);
    const { stderr } = await runOnDisk(['verify', folder.path, '--against', other]);
    assert.match(stderr, /compared with itself/);
  });

  it('opens in the explorer, with its notes', async () => {
    addFixture('cache-0.6.0');
    const reading = new FileReading(new AbortController().signal);
    const release = reading.hold();
    await reading.read([folder.path]);
    assert.equal(reading.logs[0]!.log.length, 11);
    assert.match(JSON.stringify(reading.pageNotes), /filled up to .* expired before/);
    release();
  });
});

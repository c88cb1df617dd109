import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import type { EvidenceManifest } from '../../../../src/answers/export/manifest';
import { cliCommands } from '../../../../src/cli/commands';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { skipOnWindows } from '../../../host/skips';
import { until } from '../../../host/until';
import { runOnDisk } from '../fakeIo';
import { ExpiringGroup, hsms } from './expiringGroup';

const [first, second] = hsms;

describe('audit --evidence @slow', () => {
  let group: ExpiringGroup;
  let folder: string;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    folder = group.pathOf('evidence');
  });
  afterEach(() => group.stop());

  const read = (name: string): string => readFileSync(group.pathOf('evidence', name), 'utf8');

  /** Checks that the checksums are right, and cover every other file. */
  function readManifest(): EvidenceManifest {
    const sums = readdirSync(folder)
      .filter((name) => name !== 'SHA256SUMS')
      .map((name) => `${createHash('sha256').update(read(name)).digest('hex')}  ${name}`);
    assert.deepEqual(read('SHA256SUMS').trimEnd().split('\n').sort(), sums.sort());
    return JSON.parse(read('manifest.json')) as EvidenceManifest;
  }

  for (const [format, isVerifiable] of [
    ['cloudwatch', true],
    ['ndjson', false],
  ] as const) {
    it(`gives a command to verify evidence of ${format} only if that works`, async () => {
      group.goTo(5);
      const saved = group.pathOf('saved.jsonl');
      await runOnDisk(['fetch', logGroup, '--format', format, '-o', saved]);
      await runOnDisk(['audit', saved, '--evidence', folder]);
      const { code } = await runOnDisk(['verify', logGroup, '--against', folder]);
      assert.equal(code, isVerifiable ? 0 : 2);
      assert.equal(/cloudhsm-logs verify|Verify Logs/.test(read('README.txt')), isVerifiable);
      assert.equal(read('README.txt').includes('cannot show whether'), !isVerifiable);
      assert.match(read('README.txt'), /sha256sum -c/);
    });
  }

  it('copies files byte for byte, names their gaps, and decodes only the period', async () => {
    group.remove(first, 3, 4);
    const files = group.saveFiles(10);
    mkdirSync(folder);
    const { code } = await runOnDisk([
      'audit',
      files,
      '--since',
      '2026-03-09',
      '--evidence',
      folder,
    ]);
    assert.equal(code, 0);
    const { sources, decoded } = readManifest();
    assert.deepEqual(
      sources.map(({ file }) => read(file)),
      hsms.map((hsm) => readFileSync(group.pathOf('files', `${hsm}.log`), 'utf8')),
    );
    assert.deepEqual(
      sources.map(({ complete, gaps, fromCache }) => [complete, gaps?.[0]?.count, fromCache]),
      [
        [false, 2, undefined],
        [true, undefined, undefined],
        [true, undefined, undefined],
      ],
    );
    assert.deepEqual([decoded.events, read('events.ndjson').split('\n').length - 1], [12, 12]);
  });

  it('has each stream of a log group, its cached part, and the verdict of the audit', async () => {
    await group.writeCheckpoints(9, 18);
    await group.fillCache([9, 18]);
    group.edit(first, 15);
    group.goTo(20);
    assert.equal((await group.auditWithCache('--evidence', folder)).code, 1);
    const [source, ...others] = readManifest().sources;
    assert.deepEqual(
      [source?.file, source?.logGroup, source?.events, others.length],
      [`source-1-${first}.hsmaudit`, logGroup, 40, 2],
    );
    assert.deepEqual(source?.fromCache, {
      events: 20,
      first: '2026-03-01T06:00:00.000000Z',
      last: '2026-03-10T18:00:00.000000Z',
    });
    assert.match(read(source.file), /singer/);
    assert.match(read('report.html'), /The log has changed:/);
    assert.match(read('README.txt'), /"fromCache"/);
    assert.equal((await runOnDisk(['verify', logGroup, '--against', folder])).code, 0);
  });

  it('does not call a stream complete whose end was cut', async () => {
    await group.writeCheckpoints(9);
    group.remove(first, 7, 40);
    group.goTo(10);
    assert.equal((await group.audit('--evidence', folder)).code, 1);
    const [cut, ...others] = readManifest().sources;
    assert.deepEqual(
      [cut?.complete, cut?.missing],
      [false, 'Events that are gone: 4. See the report.'],
    );
    assert.deepEqual(
      others.map(({ complete }) => complete),
      [true, true],
    );
    assert.doesNotMatch(read('report.html'), /Not read completely/);
  });

  it('does not call a stream complete whose last events may have expired unseen', async () => {
    group.remove(first, 12, 40);
    await group.fillCache([9, 27]);
    const cached = [logGroup, '--no-cloudtrail', '--cache', group.pathOf('cache')];
    await runOnDisk(['audit', ...cached, '--evidence', folder]);
    assert.notEqual(readManifest().sources[0]?.complete, true);
  });

  for (const [since, complete] of [
    ['2026-03-22', true],
    ['2026-03-20', false],
  ] as const) {
    it(`counts a lost beginning as ${complete ? 'no gap before' : 'a gap within'} the period`, async () => {
      group.goTo(30);
      await runOnDisk([
        'audit',
        logGroup,
        '--no-cloudtrail',
        '--since',
        since,
        '--evidence',
        folder,
      ]);
      const [source] = readManifest().sources;
      assert.deepEqual(
        [source?.complete, source?.gaps?.[0]?.count],
        [complete, complete ? undefined : 40],
      );
      assert.equal(read('README.txt').includes('"gaps" can name more'), !complete);
    });
  }

  /** Exports the evidence of one file with these events. */
  async function exportFile(messages: readonly string[]): Promise<void> {
    writeFileSync(group.pathOf('audit.log'), messages.join('\n'));
    await runOnDisk(['audit', group.pathOf('audit.log'), '--evidence', folder]);
  }
  const listMessages = (hsm: string) => group.streams.get(hsm)!.map(({ message }) => message);

  it('does not call a file complete whose HSMs cannot be told apart', async () => {
    const others = listMessages(second).map((text) =>
      text.replace('counter : 0x2', 'counter : 0x1'),
    );
    await exportFile(listMessages(first).flatMap((text, at) => [text, others[at]!]));
    assert.match(read('report.html'), /cannot be told apart/);
    assert.equal(readManifest().sources[0]?.complete, undefined);
  });

  for (const [name, isPassword] of [
    ['Hunt3r!Zx88', true],
    ['admin', false],
  ] as const) {
    it(`${isPassword ? 'warns' : 'does not warn'} of a password if ${name} was refused`, async () => {
      const messages = listMessages(first);
      const refused = messages[9]!
        .replace('signer', name)
        .replace('0:HSM Return: SUCCESS', "206:HSM Error: This user doesn't exist");
      await exportFile(messages.with(9, refused));
      assert.equal(read('README.txt').includes('looks like a password'), isPassword);
      assert.ok(!read('README.txt').includes(name));
    });
  }

  describe('and the retention', () => {
    const exportGroup = (...args: readonly string[]) =>
      runOnDisk(['audit', logGroup, ...args, '--no-cloudtrail', '--evidence', folder]);
    const verifyGroup = () =>
      runOnDisk(['verify', logGroup, '--against', group.pathOf('evidence', 'checkpoint.json')]);
    const readRetention = () =>
      (JSON.parse(read('checkpoint.json')) as { retention?: { days: number; before: string } })
        .retention;

    it('records it, so that a later raise is no change', async () => {
      group.goTo(20.5);
      await exportGroup();
      assert.match(read('README.txt'), /retention at the time of the export: 10 days/);
      assert.match(
        read('README.txt'),
        /Saved files of CloudTrail, the lists .* rules file are not copied/,
      );
      group.retentionDays = 365;
      group.goTo(25, 13);
      assert.equal((await verifyGroup()).code, 0);
    });

    it('records it, so that a later shortening is reported', async () => {
      group.goTo(20.5);
      await exportGroup();
      group.retentionDays = 3;
      group.goTo(21);
      assert.match((await verifyGroup()).stdout, /shortened from 10 days to 3 days/);
    });

    it('does not take it from the audit’s checkpoint if AWS refuses to tell', async () => {
      await group.writeCheckpoints(9);
      group.endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });
      await group.audit('--evidence', folder);
      assert.equal(readRetention(), undefined);
      assert.match(read('README.txt'), /No retention period of a log group was read/);
    });

    it('knows from the audit’s checkpoint what had expired before a raise', async () => {
      await group.writeCheckpoints(9, 18);
      await group.fillCache([9, 18]);
      group.retentionDays = 365;
      group.goTo(19, 8);
      await group.auditWithCache('--evidence', folder);
      assert.equal(readRetention()?.days, 365);
      assert.equal((await verifyGroup()).code, 0);
    });

    it('knows from the compared cache what had expired before the first checkpoint', async () => {
      await group.fillCache([9, 18]);
      group.retentionDays = 365;
      group.goTo(18, 8);
      writeFileSync(
        group.pathOf('checkpoint.json'),
        (await runOnDisk(['checkpoint', logGroup])).stdout,
      );
      group.goTo(19, 8);
      await group.auditWithCache('--evidence', folder);
      assert.match(read('checkpoint.json'), /2026-03-01/);
      assert.equal((await verifyGroup()).code, 0);
    });

    it('excuses no day that the log group still had after a raise', async () => {
      await group.writeCheckpoints(5);
      group.retentionDays = 365;
      group.goTo(30);
      await group.auditWithCache('--evidence', folder);
      group.remove(first, 0, 1);
      group.goTo(31);
      assert.equal((await verifyGroup()).code, 1);
    });

    it('goes by CloudWatch’s times, although an expired event is dated ahead', async () => {
      const events = group.streams.get(first)!;
      const { timestamp, message } = events[2]!;
      const later = events[70]!.message.split('\n')[0]!;
      events[2] = { timestamp, message: message.replace(/.*/, later) };
      await group.writeCheckpoints(9, 18);
      await group.fillCache([9, 18]);
      await group.auditWithCache('--evidence', folder);
      assert.match(readRetention()?.before ?? '', /^2026-03-09T00:00/);
    });

    it('suggests no earlier retention for a first checkpoint that the log group alone gave', async () => {
      group.retentionDays = 365;
      await group.writeCheckpoints(20);
      group.goTo(21, 10);
      const against = ['--against', group.pathOf('checkpoint.json')];
      const { code, stdout } = await runOnDisk(['verify', logGroup, ...against]);
      assert.equal(code, 1);
      assert.doesNotMatch(stdout, /Only the oldest events are missing/);
    });

    it('does not take the older events of files for a sign of expiry', async () => {
      group.retentionDays = 365;
      group.goTo(19, 8);
      await exportGroup(group.saveFiles(12));
      assert.equal((await verifyGroup()).code, 1);
    });

    it('knows from a cache what had expired before a raise, even without a checkpoint', async () => {
      await group.fillCache([9, 18]);
      group.retentionDays = 365;
      group.goTo(19, 8);
      await exportGroup('--cache', group.pathOf('cache'));
      assert.equal(readRetention()?.before, '2026-03-09T06:00:00.000Z');
      assert.equal(readManifest().expiredBefore, '2026-03-09T06:00:00.000Z');
      assert.equal((await verifyGroup()).code, 0);
    });
  });

  describe('for an auditor who has the checkpoint', () => {
    const verify = (...args: readonly string[]) =>
      runOnDisk(['verify', folder, '--against', group.pathOf('checkpoint.json'), ...args]);
    const plainCommand = /^ {2}cloudhsm-logs verify \. --against KEPT_CHECKPOINT$/m;
    beforeEach(() => group.writeCheckpoints(9, 18));

    it('gives the command that verifies the days after the expired ones', async () => {
      group.goTo(22.5);
      const { code, stderr } = await group.audit('--evidence', folder);
      assert.equal(code, 0);
      for (const text of [stderr, read('README.txt')]) {
        assert.match(text, /gives up the days before 2026-03-14, with 78 events of the checkpoint/);
        assert.match(text, /cloudhsm-logs verify \S+ --against \S+ --since 2026-03-14$/m);
      }
      assert.equal((await verify('--since', '2026-03-14')).code, 0);
      assert.equal((await verify('--since', '2026-03-13')).code, 1);
      assert.equal((await verify()).code, 1);
    });

    it('names a retention that was shortened beside that command', async () => {
      group.retentionDays = 7;
      group.goTo(22.5);
      const { stderr } = await group.audit('--evidence', folder);
      for (const text of [stderr, read('README.txt')])
        assert.match(text, /retention was shortened from 10 days to 7 days\..* gives up the days/);
    });

    it('gives up no day if the cache has every expired event', async () => {
      await group.fillCache([9, 18]);
      group.goTo(22);
      const { stderr } = await group.auditWithCache('--evidence', folder);
      assert.match(read('README.txt'), plainCommand);
      assert.doesNotMatch(stderr + read('README.txt'), /--since/);
      assert.equal((await verify()).code, 0);
    });

    it('gives up no day if that would hide a change that the audit found', async () => {
      group.edit(first, 2);
      await group.fillCache([5]);
      group.goTo(22);
      const { code, stderr } = await group.auditWithCache('--evidence', folder);
      assert.equal(code, 1);
      assert.match(stderr, /would also hide a change/);
      assert.match(read('README.txt'), plainCommand);
    });

    it('asks for a newer checkpoint if events of its last day had expired', async () => {
      group.remove(first, 0, 17.5);
      group.goTo(27.5, 17);
      const { code, stderr } = await group.audit('--evidence', folder);
      assert.equal(code, 0);
      assert.match(stderr, /no later day is left to compare/);
      assert.doesNotMatch(stderr, /--since/);
    });

    it('says how to give up expired days if the audit had no checkpoint', async () => {
      await runOnDisk(['audit', logGroup, '--no-cloudtrail', '--evidence', folder]);
      assert.match(read('README.txt'), /count as missing\. .* add --since and the day after/);
      assert.match(read('README.txt'), plainCommand);
    });
  });

  it('says that all events are from the cache if CloudWatch was not compared with it', async () => {
    await group.fillCache([9]);
    const cache = group.pathOf('cache');
    for (const input of [[cache], [logGroup, '--no-cloudtrail', '--cache', cache]]) {
      const target = group.pathOf(`evidence-${input.length}`);
      assert.equal((await runOnDisk(['audit', ...input, '--evidence', target])).code, 0);
      const text = readFileSync(`${target}/manifest.json`, 'utf8');
      const { sources } = JSON.parse(text) as EvidenceManifest;
      assert.equal(
        sources.reduce((sum, { fromCache }) => sum + (fromCache?.events ?? 0), 0),
        54,
      );
    }
  });

  it('refuses a folder that is not empty before it asks AWS', async () => {
    mkdirSync(folder);
    writeFileSync(group.pathOf('evidence', 'report.html'), 'signed');
    const { code, stderr } = await runOnDisk(['audit', logGroup, '--evidence', folder]);
    assert.deepEqual([code, group.endpoint.requests.length], [2, 0]);
    assert.match(stderr, /No evidence was written to .*: it is not empty/);
    assert.deepEqual([readdirSync(folder), read('report.html')], [['report.html'], 'signed']);
  });

  it('writes nothing if a log could not be read', async () => {
    const operands = [group.saveFiles(10), group.pathOf('absent.log')];
    const { code, stderr } = await runOnDisk(['audit', ...operands, '--evidence', folder]);
    assert.deepEqual([code, existsSync(folder)], [2, false]);
    assert.match(stderr, /No evidence was written to .*: the audit failed/);
  });

  it('writes nothing if it is interrupted after the last event was fetched', async () => {
    group.goTo(12);
    const release = group.endpoint.faults.hold({ operation: 'DescribeLogGroups' });
    const handlers: (() => void)[] = [];
    const running = runOnDisk(
      ['audit', logGroup, '--no-cloudtrail', '--since', '2026-03-01', '--evidence', folder],
      undefined,
      {
        onInterrupt(handler) {
          handlers.push(handler);
          return () => undefined;
        },
      },
    );
    await until('the retention is asked for', () =>
      group.endpoint.requests.some(({ operation }) => operation === 'DescribeLogGroups'),
    );
    for (const interrupt of handlers) interrupt();
    release();
    const { code, stderr } = await running;
    assert.deepEqual([code, existsSync(folder)], [2, false]);
    assert.match(stderr, /It was interrupted/);
  });

  async function assertRefused(target: string, ...inputs: readonly string[]): Promise<void> {
    const { code, stdout, stderr } = await runOnDisk(['audit', ...inputs, '--evidence', target]);
    assert.deepEqual([code, stdout, existsSync(target)], [2, '', false], target);
    assert.match(stderr, /a later run would read its files as logs/);
  }

  it('refuses a folder inside one that it reads, but not one beside that or beside named files', async () => {
    const files = group.saveFiles(10);
    await assertRefused(group.pathOf('files', '2026', 'q1'), files);
    for (const [input, target] of [
      [files, `${files}-q1`],
      [group.pathOf('files', `${first}.log`), group.pathOf('files', 'q1')],
    ] as const)
      assert.equal((await runOnDisk(['audit', input, '--evidence', target])).code, 0, target);
  });

  it('refuses a folder inside that of the cache before it fetches anything', async () => {
    await assertRefused(group.pathOf('cache', 'q1'), logGroup, '--cache', group.pathOf('cache'));
    assert.deepEqual([group.endpoint.requests, existsSync(group.pathOf('cache'))], [[], false]);
  });

  it('takes a folder beside a cache in the working folder', async () => {
    group.saveFiles(10);
    const home = process.cwd();
    process.chdir(group.pathOf('files'));
    try {
      await assertRefused('cloudhsm-logs-cache/q1', logGroup, '--cache', '.');
      const { stderr } = await runOnDisk(['audit', logGroup, '--cache', '.', '--evidence', 'q1']);
      assert.doesNotMatch(stderr, /a later run would read/);
    } finally {
      process.chdir(home);
    }
  });

  it('refuses a folder to which a link leads from the logs, or that leads to them', async function () {
    skipOnWindows(this, 'links');
    const files = group.saveFiles(10);
    const link = group.pathOf('link');
    symlinkSync(files, link);
    mkdirSync(group.pathOf('older'));
    symlinkSync(files, group.pathOf('files', 'cycle'));
    symlinkSync(group.pathOf('older'), group.pathOf('files', 'more'));
    await assertRefused(group.pathOf('files', 'q1'), link);
    await assertRefused(group.pathOf('link', 'q1'), files);
    await assertRefused(group.pathOf('older', 'q1'), files);
    await assertRefused(group.pathOf('files', 'q1'), logGroup, '--cache', link);
  });

  it('refuses a pipe, a search, and an output file among the evidence', async () => {
    const { code, stderr } = await runOnDisk(['audit', '-', '--evidence', folder]);
    assert.equal(code, 2);
    assert.match(stderr, /a pipe cannot be copied/);
    const refusal = (...args: readonly string[]): string =>
      JSON.stringify(
        parseCommandLine(['audit', 'a.log', '--evidence', 'q1', ...args], cliCommands),
      );
    assert.match(refusal('--where', 'failed'), /leave out --where/);
    assert.match(refusal('-o', 'q1/report.html'), /needs a folder of its own/);
  });
});

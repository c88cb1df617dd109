import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, renameSync, truncateSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { createNodeDisk } from '../../../../src/answers/input/disk';
import { keyListFile, trailFile, userListFile } from '../../../../src/sources/sample/sampleFiles';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runCommand, runOnDisk } from '../fakeIo';
import { sampleTexts } from '../../../../generators/sample/sampleTexts';
import { program } from '../program';

const hsms = clusterStory().hsms.map(({ name, events }) => ({
  name,
  events: events.map(({ text }) => text),
}));
const joinEvents = (events: readonly string[]): string => `${events.join('\n\n')}\n`;

const timeOf = (event: string): number => Number(/usecs:(\d+)/.exec(event)?.[1]);

/** The events of each HSM of the sample, and of all by time. */
function sampleEvents() {
  const byHsm = [...sampleTexts()]
    .filter(([name]) => name.includes('hsm-'))
    .map(([file, text]) => ({
      name: path.basename(file, '.log.gz'),
      events: text.trim().split(/\n+(?=Time:)/),
    }));
  const all = byHsm
    .flatMap(({ events }) => events)
    .sort((one, other) => timeOf(one) - timeOf(other));
  return { byHsm, all };
}

describe('the result of a command on files', () => {
  let scratch: TemporaryFolder;
  let logs: string;

  function write(name: string, content: string | Uint8Array): string {
    const file = path.join(scratch.path, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, content);
    return file;
  }

  beforeEach(async () => {
    scratch = await temporaryFolder('cloudhsm-answers');
    logs = path.join(scratch.path, 'logs');
    for (const { name, events } of hsms) write(`logs/${name}.log`, joinEvents(events));
  });
  afterEach(() => scratch.remove());

  describe('in a folder that also holds other files', () => {
    for (const format of ['html', 'md', 'json', 'csv', 'sarif', 'text']) {
      it(`is not changed by its own report as ${format} @slow`, async () => {
        const before = await runOnDisk(['state', logs]);
        write('logs/report', (await runOnDisk(['audit', '--format', format, logs])).stdout);
        const { stdout, stderr, code } = await runOnDisk(['state', logs]);
        assert.deepEqual([stdout, code], [before.stdout, 0]);
        assert.match(stderr, /report: skipped: /);
      });
    }

    for (const args of [
      ['--format', 'json', '--user', 'admin'],
      ['--format', 'csv', '--user', 'admin'],
      ['--format', 'json', '--key', '262155'],
      ['--format', 'csv', '--key', '262155'],
    ]) {
      it(`is not changed by the output of life ${args.join(' ')}`, async () => {
        const before = await runOnDisk(['state', logs]);
        write('logs/history', (await runOnDisk(['life', ...args, '--sample'])).stdout);
        const { stdout, stderr } = await runOnDisk(['state', logs]);
        assert.equal(stdout, before.stdout);
        assert.match(stderr, /history: skipped: it is the history/);
      });
    }

    it('skips a report in the folder of an HSM', async () => {
      write(
        'logs/hsm-zzzzzzzzzzz/report',
        (await runOnDisk(['audit', '--format=md', logs])).stdout,
      );
      assert.match((await runOnDisk(['state', logs])).stderr, /report: skipped: /);
    });

    it('skips a note, a picture and an empty file, and names each', async () => {
      const before = await runOnDisk(['audit', logs]);
      write('logs/note.txt', 'Called at\nTime: 03:12\nOpcode : CN_LOGIN\n');
      write('logs/chart.png', Buffer.from('89504e470d0a1a0a0000000d49484452', 'hex'));
      write('logs/empty', '');
      const { stdout, stderr, code } = await runOnDisk(['audit', logs]);
      assert.deepEqual([stdout, code], [before.stdout, 0]);
      assert.equal(
        stderr,
        `cloudhsm-logs: ${logs}: skipped 3 files that are not audit logs: chart.png, empty, note.txt.\n`,
      );
    });

    it('fails on a file without events that is named explicitly, or named after an HSM', async () => {
      const note = write('logs/note.txt', 'Call the team.');
      assert.equal((await runOnDisk(['audit', logs, note])).code, 1);
      write('logs/hsm-zzzzzzzzzzz.log', 'Call the team.');
      assert.equal((await runOnDisk(['audit', logs])).code, 1);
    });

    it('fails on a compressed file that breaks off before its first event', async () => {
      write('logs/delivery', gzipSync(joinEvents(hsms[0]!.events)).subarray(0, 30));
      assert.equal((await runOnDisk(['audit', logs])).code, 2);
    });

    it('reads a log whose events come after megabytes of other text @slow', async () => {
      const { name, events } = hsms[0]!;
      const late = `${'a line of something else\n'.repeat(100_000)}\n${joinEvents(events)}`;
      write('late/export.gz', gzipSync(`${events[0]!.split('\n')[0]}\n\n${late}`));
      const { stdout } = await runOnDisk([
        'summary',
        '--format',
        'json',
        path.join(scratch.path, 'late'),
      ]);
      assert.ok((JSON.parse(stdout) as { events: number }).events >= events.length, name);
    });

    it('does not pass if the folder holds no log at all', async () => {
      const { stderr, code } = await runOnDisk(['check', path.dirname(write('x/a.txt', 'Hello'))]);
      assert.match(stderr, /there are no audit events in this folder/);
      assert.equal(code, 1);
    });
  });

  describe('from overlapping exports', () => {
    const commands = [['audit'], ['state'], ['count', '--by', 'who,opcode']];

    for (const args of commands) {
      it(`is the same for ${args[0]} as from one export`, async () => {
        for (const { name, events } of hsms) {
          write(`both/monday/${name}.log`, joinEvents(events.slice(0, -5)));
          write(`both/tuesday/${name}.log`, joinEvents(events.slice(5)));
        }
        const { stdout, stderr } = await runOnDisk([...args, path.join(scratch.path, 'both')]);
        assert.equal(stdout, (await runOnDisk([...args, logs])).stdout);
        const twice = hsms.reduce((sum, { events }) => sum + Math.max(0, events.length - 10), 0);
        assert.match(stderr, new RegExp(`${twice} events are duplicates`));
      });
    }

    it('is the same for life as from one export, even if only one names its streams @slow', async () => {
      const args = ['life', '--user', 'admin'];
      for (const { name, events } of sampleEvents().byHsm) {
        write(`both/${name}.log`, joinEvents(events));
        const records = events.map((message) => ({ logStreamName: name, message }));
        write(`both/${name}.json`, JSON.stringify({ events: records }));
      }
      const { stdout } = await runOnDisk([...args, path.join(scratch.path, 'both')]);
      assert.equal(stdout, (await runOnDisk([...args, '--sample'])).stdout);
    });

    it('assigns an unnamed file to the HSM with which it shares events', async () => {
      const before = await runOnDisk(['state', logs]);
      write('logs/again.log', joinEvents(hsms[0]!.events.slice(3)));
      assert.equal((await runOnDisk(['state', logs])).stdout, before.stdout);
    });

    for (const name of ['console.txt', 'whole-cluster.txt']) {
      it(`assigns the events of ${name}, which mixes HSMs, to the logs of these HSMs @slow`, async () => {
        const { byHsm, all } = sampleEvents();
        const early = new Set(all.slice(0, 600));
        for (const hsm of byHsm)
          write(`both/${hsm.name}.log`, joinEvents(hsm.events.filter((event) => early.has(event))));
        write(`both/${name}`, joinEvents(all.slice(100)));
        const both = path.join(scratch.path, 'both');
        const { stdout } = await runOnDisk(['audit', both, keyListFile, userListFile, trailFile]);
        // Only the sample's folder names its cluster, which the first line and the proposed review give.
        const sample = await runOnDisk(['audit', '--sample']);
        const untitled = sample.stdout.replace(' · cluster-sampledemo2', '');
        assert.equal(stdout, untitled.replace('["cluster-sampledemo2",', '['));
      });
    }
  });

  for (const args of [['state'], ['life', '--user', 'admin']]) {
    it(`has no tables from ${args[0]} if nothing could be read`, async () => {
      const { stdout, code } = await runOnDisk([...args, path.join(logs, 'absent.log')]);
      assert.deepEqual([stdout, code], ['', 2]);
    });
  }

  it('follows a rules file in UTF-16, as PowerShell writes it', async () => {
    const rules = '\ufeff{"levels":{"key-created":"critical"}}';
    const file = write('rules.json', Buffer.from(rules, 'utf16le'));
    const { code } = await runOnDisk(['audit', '--rules', file, '--fail-on=critical', logs]);
    assert.equal(code, 1);
  });

  it('finds the gap that a lost file leaves among rotated files that name no HSM @slow', async () => {
    const { events } = sampleEvents().byHsm[0]!;
    write('rotated/audit.log.2', joinEvents(events.slice(0, 100)));
    write('rotated/audit.log', joinEvents(events.slice(130)));
    const { stdout } = await runOnDisk([
      'audit',
      '--format=md',
      path.join(scratch.path, 'rotated'),
    ]);
    assert.match(stdout, /30 sequence numbers are missing/);
  });

  it('treats unnamed rotated files as one HSM', async () => {
    const { events } = hsms[0]!;
    write('rotated/audit.log.1', joinEvents(events.slice(0, 12)));
    write('rotated/audit.log', joinEvents(events.slice(12)));
    const { stdout } = await runOnDisk([
      'state',
      '--format',
      'json',
      path.join(scratch.path, 'rotated'),
    ]);
    assert.equal((JSON.parse(stdout) as { hsms: unknown[] }).hsms.length, 1);
  });

  describe('from an archive', () => {
    const record = (
      logGroup: string,
      logStream: string,
      messages: readonly string[],
      messageType = 'DATA_MESSAGE',
    ) =>
      JSON.stringify({
        messageType,
        logGroup,
        logStream,
        logEvents: messages.map((message) => ({ message })),
      });
    const clusterRecords = (group = '/aws/cloudhsm/cluster-aaaaaaaaaaa'): string =>
      hsms.map(({ name, events }) => record(group, name, events)).join('');
    const lambda = record('/aws/lambda/orders', 'a', ['START RequestId: 1']);

    it('counts control records and other log groups, and does not fail on them', async () => {
      write('s3/1', gzipSync(lambda + clusterRecords('/centralized/111122223333/audit') + lambda));
      write('s3/2', gzipSync(record('', '', ['CWL CONTROL MESSAGE'], 'CONTROL_MESSAGE')));
      write('s3/3', gzipSync(lambda));
      const { stdout, stderr, code } = await runOnDisk(['check', path.join(scratch.path, 's3')]);
      const expected = await runOnDisk(['check', logs]);
      assert.deepEqual(
        [stdout.split('\n').at(-2), code],
        [expected.stdout.split('\n').at(-2), expected.code],
      );
      assert.deepEqual(stderr.match(/Skipped \d \w+ \w+/g), [
        'Skipped 1 control record',
        'Skipped 3 records of',
      ]);
    });

    it('tells HSMs apart across S3 objects that lack stream names @slow', async () => {
      const { all } = sampleEvents();
      for (let at = 0; at < all.length; at += 25)
        write(`s3/${1000 + at}`, joinEvents(all.slice(at, at + 25)));
      const archive = path.join(scratch.path, 's3');
      const totals = async (...operands: string[]) =>
        /^Findings: .*/m.exec((await runOnDisk(['audit', ...operands])).stdout)![0];
      assert.equal(await totals(archive, userListFile, trailFile), await totals('--sample'));
      assert.doesNotMatch((await runOnDisk(['check', archive])).stdout, /error:|missing/);
    });

    it('tells HSMs apart if each object has one event @slow', async () => {
      const { all } = sampleEvents();
      for (const [at, event] of all.slice(330, 400).entries()) write(`s3/${1000 + at}`, event);
      const { stdout } = await runOnDisk(['state', '--format=json', path.join(scratch.path, 's3')]);
      assert.equal((JSON.parse(stdout) as { hsms: unknown[] }).hsms.length, 3);
    });

    it('says that missing events cannot be counted if the objects of two HSMs look alike @slow', async () => {
      const { events } = sampleEvents().byHsm[0]!;
      for (let at = 0; at < 60; at += 10) {
        const text = joinEvents(events.slice(at, at + 10));
        write(`s3/${100 + at}-a`, text);
        write(
          `s3/${100 + at}-b`,
          text.replace(/usecs:(\d+)/g, (_, time) => `usecs:${Number(time) + 1}`),
        );
      }
      const { stdout } = await runOnDisk(['audit', '--format=md', path.join(scratch.path, 's3')]);
      assert.match(stdout, /missing events cannot be counted/);
    });

    it('accepts more objects than the limit of 1,000 HSMs @slow', async () => {
      const { all } = sampleEvents();
      for (let at = 0; at < 1001; at++) write(`s3/${1000 + at}`, all[at % all.length]!);
      const { stdout } = await runOnDisk(['state', '--format=json', path.join(scratch.path, 's3')]);
      assert.equal((JSON.parse(stdout) as { hsms: unknown[] }).hsms.length, 3);
    });

    it('checks objects of one event each as one log @slow', async () => {
      for (const [at, event] of sampleEvents().byHsm[0]!.events.slice(0, 40).entries())
        if (at !== 35) write(`s3/${100 + at}`, event);
      const { stdout } = await runOnDisk(['check', path.join(scratch.path, 's3')]);
      assert.deepEqual(stdout.match(/(?<=warning: .*\[)[\w-]+/g), ['sequence-gap']);
    });

    it('is refused if one object holds two clusters', async () => {
      const file = write(
        's3/1',
        clusterRecords() + clusterRecords('/aws/cloudhsm/cluster-bbbbbbbbbbb'),
      );
      const { stderr, code } = await runOnDisk(['audit', file]);
      assert.match(stderr, /several clusters/);
      assert.equal(code, 2);
    });
  });

  describe('that change while they are read', () => {
    const text = joinEvents(hsms[0]!.events);
    const forged = text.replace(/(User Name\s*: )\w/, '$1X');
    const changes: Readonly<Record<string, (file: string) => void>> = {
      replaced: (file) => renameSync(write('new', text), file),
      rewritten: (file) => writeFileSync(file, forged),
      'rewritten and longer': (file) => writeFileSync(file, `${forged}\n${text}`),
      cut: (file) => truncateSync(file, 500),
    };

    /** Changes the first log when the last one is opened. */
    function runWith(change: (file: string) => void, ...args: string[]) {
      const [first, last] = [hsms[0]!, hsms.at(-1)!].map(({ name }) =>
        path.join(logs, `${name}.log`),
      );
      const disk = createNodeDisk();
      let isChanged = false;
      const openRaw = (file: string) => {
        if (file === last && !isChanged) change(first!);
        isChanged ||= file === last;
        return disk.openRaw(file);
      };
      return runCommand([...args, logs], {}, { ...disk, openRaw });
    }

    for (const [what, change] of Object.entries(changes)) {
      for (const args of [['audit'], ['audit', '--format', 'html'], ['decode', '--who']]) {
        it(`is exit code 2 from ${args.join(' ')} if a log is ${what}`, async () => {
          const { stdout, stderr, code } = await runWith(change, ...args);
          assert.match(stderr, /while it was read/);
          assert.equal(code, 2);
          if (args[0] === 'audit') assert.equal(stdout, '');
        });
      }
    }

    it('gives the checksum of what was read if a log only grows', async () => {
      const { stdout, code } = await runWith(
        (file) => appendFileSync(file, `\n${text}`),
        'audit',
        '--format',
        'md',
      );
      assert.ok(stdout.includes(createHash('sha256').update(text).digest('hex')));
      assert.equal(code, 0);
    });
  });

  for (const format of ['text', 'html']) {
    it(`still honours --fail-on if the pipe for its ${format} is closed @slow`, async () => {
      const child = spawn(process.execPath, [
        program,
        'audit',
        '--format',
        format,
        '--fail-on',
        'low',
        logs,
      ]);
      child.stdout.destroy();
      child.stderr.destroy();
      await once(child, 'close');
      assert.equal(child.exitCode, 1);
    });
  }
});

import assert from 'node:assert/strict';
import { copyFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { ExpiringGroup, hsms } from '../audit/expiringGroup';
import { type Outcome, runOnDisk } from '../fakeIo';

const [first, second, third] = hsms;

/** The whole log of day 15, as 0.19.0 saved it. */
const releasedFile = 'test/fixtures/released/saved-0.19.0.jsonl';

describe('a repeated fetch with --format cloudwatch and --output @slow', () => {
  let group: ExpiringGroup;
  let file: string;
  let isStderrTerminal: boolean;
  beforeEach(async () => {
    isStderrTerminal = true;
    group = await ExpiringGroup.start();
    file = group.pathOf('cluster.jsonl');
  });
  afterEach(() => group.stop());

  const fetch = (...args: readonly string[]): Promise<Outcome> =>
    runOnDisk(['fetch', logGroup, '--format', 'cloudwatch', ...args], undefined, {
      status: isStderrTerminal ? () => undefined : undefined,
    });

  async function saveOn(day: number, ...args: readonly string[]): Promise<void> {
    group.goTo(day);
    assert.equal((await fetch(...args, '-o', file)).code, 0);
  }

  function deleteStream(name: string): void {
    group.streams.delete(name);
    group.endpoint.store.deleteStream(logGroup, name);
  }

  /** Deletes a stream, and creates an empty one of its name. */
  function recreateStream(name: string): void {
    const { store } = group.endpoint;
    store.deleteStream(logGroup, name);
    store.createStream(store.group(logGroup), name, Date.now());
  }

  /** @returns standard error */
  async function assertKept(...args: readonly string[]): Promise<string> {
    const before = readFileSync(file);
    const { code, stderr } = await fetch(...args, '-o', file);
    assert.deepEqual([code, readFileSync(file).equals(before)], [2, true], stderr);
    return stderr;
  }

  /** @returns standard error */
  async function assertReplaced(...args: readonly string[]): Promise<string> {
    const { code, stderr } = await fetch(...args, '-o', file);
    assert.equal(code, 0, stderr);
    assert.equal(readFileSync(file, 'utf8'), (await fetch(...args)).stdout);
    return stderr;
  }

  it('keeps the events of a deleted stream until the file is moved away', async () => {
    await saveOn(15);
    deleteStream(third);
    group.goTo(16);
    const stderr = await assertKept();
    assert.match(stderr, /return: 20 events of hsm-c+ \(2026-03-06 to 2026-03-15\)\. .* Was a/);
    assert.match(stderr, /move the file/);
    renameSync(file, group.pathOf('kept.jsonl'));
    await assertReplaced();
  });

  for (const part of [
    '--since 4d',
    '--tail 12',
    '--limit 40',
    `--since 3d --stream ${first} --stream ${second}`,
  ]) {
    it(`keeps the file of “${part}” if a stream of the same name lacks its events`, async () => {
      await saveOn(15, ...part.split(' '));
      group.goTo(16);
      recreateStream(second);
      assert.match(
        await assertKept(...part.split(' ')),
        /return: \d+ events of hsm-b+ \([^)]*\)\./,
      );
    });
  }

  it('keeps the oldest events of a deleted or recreated stream, which the retention still covers', async () => {
    group.retentionDays = 30;
    group.remove(third, 1, 40);
    await saveOn(15);
    deleteStream(third);
    group.goTo(20);
    assert.match(await assertKept(), /2 events of hsm-c+ \(2026-03-01\)/);
    group.endpoint.store.seed(logGroup, third, []);
    recreateStream(third);
    assert.match(await assertKept(), /2 events of hsm-c+ \(2026-03-01\)/);
  });

  it('keeps the file of “--limit” from a log that begins earlier, as in another region', async () => {
    await saveOn(15, '--limit', '6');
    group.retentionDays = 30;
    group.goTo(16);
    assert.match(await assertKept('--limit', '6'), /may be the only copy/);
  });

  it('keeps the file after the retention was shortened, also if it was raised again', async () => {
    await saveOn(15);
    for (const days of [3, 10]) {
      group.retentionDays = days;
      group.goTo(16, 13);
      assert.match(await assertKept(), /16 events of hsm-a+ .*hsm-b+ .*hsm-c+ /);
    }
  });

  it('keeps a fixed period that has ended, even from expiry', async () => {
    const period = ['--since', '2026-03-06', '--until', '2026-03-09'];
    await saveOn(14, ...period);
    group.goTo(15);
    assert.doesNotMatch(await assertReplaced(...period), /has lost/);
    for (const day of [16, 30]) {
      group.goTo(day);
      assert.match(await assertKept(...period), /events of hsm-a+ .* The period has ended/);
    }
  });

  for (const part of ['', '--until 2d', '--until yesterday', '--until 2026-04-01', '--limit 20']) {
    it(`replaces the file of “fetch ${part}” when events expire, and counts them`, async () => {
      const args = part.match(/\S+/g) ?? [];
      await saveOn(15, ...args);
      group.goTo(17);
      assert.match(
        await assertReplaced(...args),
        /cluster\.jsonl: it was replaced, and has lost 12 events \(2026-03-06 to 2026-03-07\).* --cache/,
      );
    });
  }

  for (const part of ['--since 4d', '--tail 11']) {
    it(`says nothing of events that have left the period of “${part}”`, async () => {
      await saveOn(15, ...part.split(' '));
      group.goTo(16);
      assert.doesNotMatch(await assertReplaced(...part.split(' ')), /has lost/);
    });
  }

  it('replaces the file after a raise, although a stream that had expired was deleted', async () => {
    group.remove(third, 6, 40);
    await saveOn(15);
    deleteStream(third);
    group.retentionDays = 365;
    group.goTo(18, 7);
    assert.match(await assertReplaced(), /has lost 10 events \(2026-03-06 to 2026-03-07\)/);
  });

  const forms: Readonly<Record<string, (text: string) => string | Buffer>> = {
    'CRLF and empty lines': (text) => text.replaceAll('\n', '\r\n\r\n'),
    'a byte order mark': (text) => `\ufeff${text}`,
    'UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
    'the same fetch appended many times': (text) => text.repeat(20),
    'its lines reversed': (text) => text.split('\n').toReversed().join('\n').trim(),
    'a last line that is cut off': (text) => text + text.slice(0, 200),
  };
  for (const [name, rewrite] of Object.entries(forms)) {
    it(`compares a file with ${name} like any other`, async () => {
      await saveOn(5);
      const content = rewrite(readFileSync(file, 'utf8'));
      writeFileSync(file, content);
      group.goTo(6);
      assert.equal(await assertReplaced(), '');
      writeFileSync(file, content);
      deleteStream(first);
      assert.match(
        await assertKept(),
        /return: 10 events of hsm-a+ \(2026-03-01 to 2026-03-05\)\./,
      );
    });
  }

  it('keeps appended fetches that reach back further than one can', async () => {
    await saveOn(10);
    group.goTo(20);
    writeFileSync(file, (await fetch()).stdout, { flag: 'a' });
    assert.match(await assertKept(), /20 events of hsm-a+ \(2026-03-01 to 2026-03-10\)/);
  });

  it('names a damaged line, and keeps the file', async () => {
    await saveOn(5);
    const text = readFileSync(file, 'utf8');
    writeFileSync(file, text + text.slice(0, 200) + text.repeat(100));
    assert.match(await assertKept(), /line 31 is damaged/);
  });

  describe('and the retention that the file records', () => {
    /** The distinct records of the file's lines. */
    function readRecords(): unknown[] {
      const lines = readFileSync(file, 'utf8').trim().split('\n');
      const entries = lines.map((line) => JSON.parse(line) as { savedRetentionDays?: unknown });
      return [...new Set(entries.map(({ savedRetentionDays }) => savedRetentionDays))];
    }

    function editFile(edit: (text: string) => string | Buffer): void {
      writeFileSync(file, edit(readFileSync(file, 'utf8')));
    }

    const withRecord = (record: string) => (text: string) =>
      text.replaceAll(/(?<="savedRetentionDays":)\d+/g, record);

    const denyRetention = (): unknown =>
      group.endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });

    /** Saves nine days under 365, and cuts that to 7. The file's span alone would not show the cut. */
    async function saveAndCut(...args: readonly string[]): Promise<void> {
      group.retentionDays = 365;
      await saveOn(9, ...args);
      group.retentionDays = 7;
      group.goTo(10);
    }

    for (const part of ['', '--since 9d', '--limit 30', '--tail 60', `--stream ${first}`]) {
      it(`keeps the file of “fetch ${part}” after a cut, and names both retentions`, async () => {
        const args = part.match(/\S+/g) ?? [];
        await saveAndCut(...args);
        assert.match(await assertKept(...args), /was set to 365 days\. It is now set to 7 days\./);
        renameSync(file, group.pathOf('kept.jsonl'));
        await assertReplaced(...args);
        assert.deepEqual(readRecords(), [7]);
      });
    }

    it('keeps a week after a cut to five days, also if that was raised again', async () => {
      group.retentionDays = 365;
      await saveOn(20, '--since', '7d');
      for (const days of [5, 365]) {
        group.retentionDays = days;
        group.goTo(21, 16);
        assert.match(await assertKept('--since', '7d'), /4 events of hsm-a+ /);
      }
    });

    it('goes on after a first retention until that removes events', async () => {
      group.goTo(5);
      group.endpoint.store.group(logGroup).retentionInDays = undefined;
      await assertReplaced();
      await saveOn(10);
      assert.deepEqual(readRecords(), [null]);
      group.goTo(11);
      assert.match(await assertKept(), /was set to never expire\. It is now set to 10 days\./);
    });

    it('does not lower the record while events linger, or for another selection', async () => {
      await saveAndCut('--since', '9d');
      group.goTo(10, 0);
      assert.equal((await fetch('-o', file)).code, 0);
      assert.equal((await fetch('-o', file)).code, 0);
      assert.deepEqual(readRecords(), [365]);
      group.goTo(11);
      await assertKept();
    });

    it('raises the record with the retention', async () => {
      await saveOn(15);
      group.retentionDays = 14;
      for (const day of [16, 21]) {
        group.goTo(day, Math.max(6, day - 14));
        await assertReplaced();
        assert.deepEqual(readRecords(), [14]);
      }
    });

    it('asks once for the retention, and records none for matches', async () => {
      await saveOn(5);
      const { requests } = group.endpoint;
      const earlier = requests.length;
      await saveOn(6);
      const asked = requests.slice(earlier).filter((one) => one.operation === 'DescribeLogGroups');
      assert.equal(asked.length, 1);
      const { stdout } = await fetch('--where', 'opcode:login');
      assert.match(stdout, /^\{"saved":"matches"/);
      assert.doesNotMatch(stdout, /savedRetentionDays/);
    });

    const edits: Readonly<Record<string, (text: string) => string | Buffer>> = {
      ...forms,
      'its first line removed': (text) => text.slice(text.indexOf('\n') + 1),
      'lower records around it': (text) => withRecord('7')(text) + text + withRecord('7')(text),
    };
    for (const [name, edit] of Object.entries(edits)) {
      it(`finds the record in a file with ${name}`, async () => {
        await saveAndCut();
        editFile(edit);
        assert.match(await assertKept(), /was set to 365 days/);
      });
    }

    it('takes no record from the text of an event', async () => {
      const events = group.streams.get(first)!;
      events[2] = { ...events[2]!, message: '{"a":1,"savedRetentionDays":null}' };
      await saveOn(5);
      await saveOn(6);
      assert.deepEqual(readRecords(), [10]);
    });

    it('keeps a file whose span is longer than its record', async () => {
      await saveOn(15);
      editFile(withRecord('1'));
      group.retentionDays = 1;
      group.goTo(16);
      await assertKept();
    });

    it('treats an invalid record as none, and reports the loss', async () => {
      isStderrTerminal = false;
      for (const record of ['0', '-10', '10.5', '1e999', '9'.repeat(400), '"10"', '[10]', 'true']) {
        await saveOn(15);
        editFile(withRecord(record));
        group.goTo(16);
        assert.match(await assertReplaced(), /has lost 6 events/, record);
        renameSync(file, group.pathOf('kept.jsonl'));
      }
    });

    it('replaces a file of 0.19.0 after expiry, and keeps it after a cut that its span shows', async () => {
      isStderrTerminal = false;
      copyFileSync(releasedFile, file);
      group.retentionDays = 3;
      group.goTo(16);
      assert.match(await assertKept(), /\)\. Was a stream deleted/);
      group.retentionDays = 10;
      group.goTo(16);
      assert.match(await assertReplaced(), /has lost 6 events/);
      assert.deepEqual(readRecords(), [10]);
    });

    it('only adds the record to the lines of 0.19.0, which read the same', async () => {
      await saveOn(15);
      const released = readFileSync(releasedFile, 'utf8');
      assert.equal(
        readFileSync(file, 'utf8'),
        released.replaceAll('"timestamp"', '"savedRetentionDays":10,"timestamp"'),
      );
      const decode = (log: string) => runOnDisk(['decode', log, '--format', 'table']);
      assert.deepEqual(await decode(file), await decode(releasedFile));
    });

    it('lets the record excuse nothing in an audit or a verification', async () => {
      group.retentionDays = 365;
      await group.writeCheckpoints(9);
      group.retentionDays = 7;
      await saveOn(10);
      assert.deepEqual(readRecords(), [7]);
      const checkpoint = group.pathOf('checkpoint.json');
      assert.equal((await runOnDisk(['audit', file, '--checkpoint', checkpoint])).code, 1);
      assert.equal((await runOnDisk(['verify', file, '--against', checkpoint])).code, 1);
    });

    it('reports expiry outside a terminal only if the retention has changed or is unknown', async () => {
      isStderrTerminal = false;
      await saveOn(15);
      group.goTo(16);
      assert.equal(await assertReplaced(), '');
      group.retentionDays = 14;
      group.goTo(17, 7);
      assert.match(await assertReplaced(), /has lost 6 events/);
      denyRetention();
      group.goTo(22);
      assert.match((await fetch('-o', file)).stderr, /has lost 6 events/);
      assert.deepEqual(readRecords(), [14]);
    });

    describe('if reading the retention is denied', () => {
      it('still keeps the file after a cut', async () => {
        await saveAndCut();
        denyRetention();
        assert.match(await assertKept(), /365 days\. The present retention could not be read\./);
      });

      it('keeps a deleted stream while other streams have all their older events', async () => {
        denyRetention();
        group.remove(third, 2, 40);
        group.retentionDays = 365;
        await saveOn(30);
        assert.deepEqual(readRecords(), [undefined]);
        deleteStream(third);
        group.goTo(31);
        assert.match(await assertKept(), /return: 4 events of hsm-c+ \([^)]*\)\. Was a/);
      });

      for (const hasRecord of [false, true]) {
        it(`lets a deleted stream be three days ahead of the others, ${hasRecord ? 'with' : 'without'} a record`, async () => {
          if (!hasRecord) denyRetention();
          group.remove(third, 10, 40);
          await saveOn(15);
          denyRetention();
          deleteStream(third);
          group.goTo(21, 6);
          assert.match(await assertKept(), /return: 10 events of hsm-c+ \([^)]*\)\./);
          group.goTo(21, 7);
          assert.equal((await fetch('-o', file)).code, 0);
        });
      }
    });
  });
});

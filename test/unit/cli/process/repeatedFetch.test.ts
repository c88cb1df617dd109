import assert from 'node:assert/strict';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { ExpiringGroup, hsms } from '../audit/expiringGroup';
import { type Outcome, runOnDisk } from '../fakeIo';

const [first, second, third] = hsms;

describe('a repeated fetch with --format cloudwatch and --output @slow', () => {
  let group: ExpiringGroup;
  let file: string;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    file = group.pathOf('cluster.jsonl');
  });
  afterEach(() => group.stop());

  const fetch = (...args: readonly string[]): Promise<Outcome> =>
    runOnDisk(['fetch', logGroup, '--format', 'cloudwatch', ...args]);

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
    assert.match(stderr, /return: 20 events of hsm-c+ \(2026-03-06 to 2026-03-15\)\. Was a/);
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
});

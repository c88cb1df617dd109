import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { archiveNotes } from '../../../../src/answers/input/archiveNotes';
import { ArchivedStreams } from '../../../../src/sources/archive/archivedStreams';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { clusterFromLogGroup } from '../../../../src/sources/model/logGroup';
import { listAllStreams } from '../../../../src/sources/model/logSource';
import {
  type CacheFiles,
  durableCacheFiles,
  nodeCacheFiles,
} from '../../../../src/sources/cache/cacheFiles';
import type { Endpoint } from '../../../endpoint/server';
import { clientRecord } from '../../../fixtures/clientLines';
import { numberedEvent, numberedEvents } from '../../../fixtures/clusterTab';
import { EagerClock } from '../../../fixtures/eagerClock';
import { eagerRates } from '../../../fixtures/eagerRates';
import { projectRoot } from '../../../host/projectPaths';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../../cli/cloudwatch/groupEndpoint';
import { faultyDisk } from './faultyDisk';
import { cacheFolder } from '../../../../src/sources/files/pathNames';

const group = '/aws/cloudhsm/cluster-a';
const dayMs = 86_400_000;

describe('an archive whose events have expired in CloudWatch', () => {
  let endpoint: Endpoint;
  let folder: TemporaryFolder;
  let backup: TemporaryFolder;
  let clock: EagerClock;
  const { run } = useGroupEndpoint(group, (started) => (endpoint = started), {
    pageLimits: { events: 10 },
  });

  beforeEach(async () => {
    [folder, backup] = await Promise.all([temporaryFolder('archive'), temporaryFolder('backup')]);
    clock = new EagerClock(Date.now() - 30 * dayMs);
    endpoint.store.seed(group, 'hsm-a', numberedEvents(30, clock.time - 1000, 1000));
    await read();
    fs.cpSync(folder.path, backup.path, { recursive: true });
    endpoint.store.group(group).streams.get('hsm-a')!.events.expire(clock.time);
    clock.time += 10 * dayMs;
  });
  afterEach(() => Promise.all([folder.remove(), backup.remove()]));

  /** One run, a day after the last. */
  async function read(
    files = nodeCacheFiles,
    { logGroup = group, url = endpoint.url, signal = new AbortController().signal } = {},
  ) {
    clock.time += dayMs;
    const connection = { name: 'test', region: 'us-east-1', endpoint: endpoint.url };
    const source = new CloudWatchSource(connection, { rates: eagerRates() });
    source.service = () => Promise.resolve({ ...connection, endpoint: url });
    const cluster = clusterFromLogGroup(logGroup);
    const listed = await listAllStreams(source, cluster);
    const messages: string[] = [];
    const cache = new ArchivedStreams({
      ...{ source, cluster, clock, files, listed, signal, folder: folder.path },
      key: [connection.region, url],
      random: () => 0.5,
      tell: (sentence) => messages.push(sentence),
    });
    let count = 0;
    for await (const events of cache.events()) count += events.length;
    const { unread, report } = cache;
    const notes = archiveNotes(report);
    const damage = notes.filter(({ code }) => code === 'damaged-cache');
    messages.push(...notes.map(({ sentence }) => sentence));
    const { lapses, deleted } = report;
    return { count, messages: messages.join('\n'), unread, lapses, damage, deleted };
  }

  const filesEnding = (ending: string): string[] =>
    fs
      .readdirSync(folder.path, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith(ending))
      .map((name) => path.join(folder.path, name));
  const restore = (): void => fs.cpSync(backup.path, folder.path, { recursive: true });
  const backdate = (file: string): void => fs.utimesSync(file, 1, 1);

  function append(firstSequence: number, count: number, boot = 1): void {
    const events = Array.from({ length: count }, (_, at) => {
      const { timestamp, message } = numberedEvent(clock.time + at, firstSequence + at);
      return { timestamp, message: message.replace('counter : 0x1', `counter : 0x${boot}`) };
    });
    endpoint.store.seed(group, 'hsm-a', events);
  }

  it('keeps its events when another cluster fills the disk @slow', async () => {
    const logGroup = '/aws/cloudhsm/cluster-b';
    endpoint.store.seed(logGroup, 'hsm-b', numberedEvents(30, clock.time, 1000));
    const writesBeforeFetch = 3;
    const { unread } = await read(faultyDisk('full', writesBeforeFetch), { logGroup });
    assert.match(unread[0]!.reason!.message, /The disk is full/);
    assert.equal((await read()).count, 30);
  });

  it('stops if it is cancelled while it fetches, instead of returning a part @slow', async () => {
    append(30, 40);
    const abort = new AbortController();
    const files: CacheFiles = {
      ...nodeCacheFiles,
      append(file, bytes) {
        abort.abort();
        return nodeCacheFiles.append(file, bytes);
      },
    };
    await assert.rejects(read(files, { signal: abort.signal }), { name: 'AbortError' });
    assert.equal((await read()).count, 70);
  });

  for (const [after, file] of ['stream.json', 'retention-', '.index', '.text'].entries()) {
    it(`names an unreadable ${file} file in the error, and changes nothing`, async () => {
      const before = filesEnding('');
      const message = new RegExp(`\\(EACCES\\).* permission .*${file}`);
      await assert.rejects(read(faultyDisk('denied', after)), message);
      assert.deepEqual(filesEnding(''), before);
    });
  }

  const overwrite = (file: string): void =>
    fs.writeFileSync(file, fs.readFileSync(file).fill('x', 0, 8));
  for (const [what, endings, spoil] of [
    ['a changed text', ['.text'], overwrite],
    ['a changed index', ['.index'], overwrite],
    ['a missing text', ['.text'], (file: string) => fs.rmSync(file)],
    ['a missing index', ['.index'], (file: string) => fs.rmSync(file)],
    ['missing files', ['.text', '.index'], (file: string) => fs.rmSync(file)],
    ['emptied files', ['.text', '.index'], (file: string) => fs.truncateSync(file)],
  ] as const) {
    it(`reports ${what} in every run, until a backup is copied over it @slow`, async () => {
      for (const file of endings.flatMap(filesEnding)) spoil(file);
      const indexes = filesEnding('.index');
      const segments = indexes.length === 0 ? [] : [...filesEnding('.text'), ...indexes];
      append(30, 40);
      for (const { damage, lapses } of [await read(), await read()]) {
        assert.match(damage[0]!.sentence, /up to 30 events of hsm-a could not be fetched again/);
        assert.deepEqual(lapses, []);
      }
      assert.equal(filesEnding('.damaged').length, segments.length + 1); // and the tally
      restore();
      for (const { count, damage } of [await read(), await read()])
        assert.deepEqual([count, damage], [70, []]);
    });
  }

  it('counts the events of a damaged file as lost even if no tally has counted them', async () => {
    for (const file of filesEnding(''))
      if (path.basename(file).startsWith('held-')) fs.rmSync(file);
    filesEnding('.text').forEach(overwrite);
    const { damage } = await read();
    assert.match(damage[0]!.sentence, /up to 30 events of hsm-a could not be fetched again/);
  });

  it('reports each further loss with a new hash, until the .damaged files are deleted @slow', async () => {
    const loseAll = async (): Promise<string | undefined> => {
      for (const file of ['.text', '.index'].flatMap(filesEnding)) fs.rmSync(file);
      return (await read()).damage[0]!.sha256;
    };
    append(30, 5);
    const first = await loseAll();
    assert.equal((await read()).damage[0]!.sha256, first);
    endpoint.store.group(group).streams.get('hsm-a')!.events.expire(clock.time);
    assert.notEqual(await loseAll(), first);
    for (const file of filesEnding('.damaged')) fs.rmSync(file);
    assert.deepEqual((await read()).damage, []);
  });

  it('reports damage as a high finding in audit, and exits with 2 even with decode --limit @slow', async () => {
    filesEnding('.text').forEach(overwrite);
    append(30, 5);
    const audit = await run(['audit', '--fail-on', 'high', '--cache', folder.path]);
    assert.match(audit.stdout, /high: .*part of the cache is damaged/);
    const decode = await run(['decode', '--limit', '1', '--cache', folder.path]);
    assert.deepEqual([audit.code, decode.code], [2, 2]);
  });

  it('keeps and reports a text file that has lost its index, but removes a duplicate', async () => {
    const [text = ''] = filesEnding('.text');
    const duplicate = path.join(path.dirname(text), 'killed.text');
    fs.copyFileSync(text, duplicate);
    backdate(duplicate);
    assert.deepEqual([(await read()).messages, fs.existsSync(duplicate)], ['', false]);

    const texts = filesEnding('.text');
    texts.forEach(backdate);
    for (const index of filesEnding('.index')) fs.rmSync(index);
    assert.match(
      (await read()).messages,
      /events of hsm-a are left out, because their file has no index/,
    );
    assert.deepEqual(filesEnding('.text'), texts);
  });

  it('reports a deleted stream even if its folder is damaged', async () => {
    endpoint.store.deleteStream(group, 'hsm-a');
    for (const text of filesEnding('.text')) fs.truncateSync(text);
    assert.equal((await read()).deleted[0]!.state, 'unexpired');
    filesEnding('stream.json').forEach(overwrite);
    assert.match((await read()).damage[0]!.sentence, /may hold a deleted log stream/);
  });

  it('reports a deleted stream even if the run fails', async () => {
    endpoint.store.seed(group, 'hsm-b', numberedEvents(3, clock.time, 1000));
    const earlier = filesEnding('.index');
    await read();
    endpoint.store.deleteStream(group, 'hsm-a');
    const index = filesEnding('.index').find((one) => !one.startsWith(path.dirname(earlier[0]!)))!;
    fs.rmSync(index);
    fs.symlinkSync(index, index, 'junction'); // a loop, which not even root can open
    const { code, stderr } = await run(['summary', '--cache', folder.path]);
    assert.equal(code, 2);
    assert.match(stderr, /cannot be used[^]*hsm-a was deleted after it was cached/);
  });

  it('counts an event that a concurrent run could not fetch when its stream is deleted @slow', async () => {
    retain(7);
    let other: Promise<unknown> | undefined;
    const files: CacheFiles = {
      ...nodeCacheFiles,
      async write(file, bytes) {
        if (file.endsWith('.index') && other === undefined) {
          append(30, 1);
          endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
          endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'FilterLogEvents' });
          await (other = read().catch(() => undefined));
          endpoint.faults.clear();
        }
        return nodeCacheFiles.write(file, bytes);
      },
    };
    assert.deepEqual((await read(files)).unread, []);
    endpoint.store.deleteStream(group, 'hsm-a');
    const { count, deleted } = await read();
    assert.deepEqual([count, deleted[0]!.state], [30, 'unexpired']);
  });

  it('rewrites a damaged stream.json if the stream is still listed', async () => {
    filesEnding('stream.json').forEach(overwrite);
    const { count, damage } = await read();
    assert.deepEqual([count, damage, filesEnding('.damaged').length], [30, [], 1]);
  });

  const retain = (days: number | undefined): void =>
    void (endpoint.store.group(group).retentionInDays = days);
  const denyRetention = () =>
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });

  for (const [what, sequence, boot, message] of [
    ['the next event', 30, 1, /^$/],
    ['a restart', 0, 2, /^Events of hsm-a between .* may have expired before/],
    ['a later event', 31, 1, /^The events of hsm-a between .* expired before/],
    ['a later event of the next boot', 30, 2, /^The events of hsm-a/],
    ['a second restart', 0, 3, /^The events of hsm-a/],
  ] as const) {
    it(`tells whether events expired uncached when the stream resumes with ${what} @slow`, async () => {
      retain(7);
      append(sequence, 3, boot);
      for (const { messages } of [await read(), await read()]) assert.match(messages, message);
    });
  }

  it('warns that an idle stream may have lost events, until its next sequence number arrives', async () => {
    retain(7);
    assert.match((await read()).messages, /may have expired before they were cached/);
    append(30, 1);
    assert.equal((await read()).messages, '');
  });

  it('reports no expired events within the retention period, even if events are missing', async () => {
    retain(14);
    append(70, 3);
    assert.deepEqual((await read()).lapses, []);
  });

  it('assumes that missing events expired if the retention period is unknown', async () => {
    denyRetention();
    append(70, 3);
    assert.equal((await read()).lapses.length, 1);
  });

  it('reports no expired events if the retention is unknown and another stream still has older ones', async () => {
    denyRetention();
    endpoint.store.seed(group, 'hsm-b', numberedEvents(1, clock.time - 11 * dayMs, 0));
    append(70, 3);
    assert.deepEqual((await read()).lapses, []);
  });

  it('decides once whether a deleted stream had expired, and forgets that if it is listed again', async () => {
    retain(14);
    const { streams } = endpoint.store.group(group);
    const stream = streams.get('hsm-a')!;
    streams.delete('hsm-a');
    for (const _night of [1, 2]) {
      const { count, deleted } = await read();
      assert.deepEqual([count, deleted[0]!.state], [30, 'unexpired']);
      clock.time += 10 * dayMs;
    }
    streams.set('hsm-a', stream);
    await read();
    assert.deepEqual(filesEnding('expired'), []);
  });

  it('still counts events as expired after the retention period is raised', async () => {
    retain(7);
    await read();
    retain(365);
    await read();
    endpoint.store.deleteStream(group, 'hsm-a');
    assert.equal((await read()).deleted[0]!.state, 'unended');
  });

  const endMarker = (text: string): string =>
    text.replace(/CN_MGMT.*/, 'SPECIAL (0xffff)').replace(/CN_APP.*/, 'END_MARKER_OPCODE (0xffff)');
  const unchanged = (text: string): string => text;
  const clientLine = (): string => clientRecord();
  for (const [what, rewrites, state] of [
    ['an end marker', [unchanged, endMarker], 'expired'],
    ['an end marker before other text', [endMarker, clientLine], 'expired'],
    ['only a client’s lines', [clientLine], 'expired'],
    ['no events', [], 'expired'],
    ['no end marker', [unchanged, clientLine], 'unended'],
    ['an event after its end marker', [endMarker, unchanged], 'unended'],
    [
      'an end marker in a user name',
      [(text: string) => `${text}\nUser Name : x\nOpcode : END_MARKER_OPCODE (0xffff)`],
      'unended',
    ],
  ] as const) {
    it(`judges a deleted stream with ${what} as ${state}, once its known events have expired @slow`, async () => {
      retain(3);
      const events = rewrites.map((rewrite, at) => {
        const { timestamp, message } = numberedEvent(clock.time + at, at);
        return { timestamp, message: rewrite(message) };
      });
      endpoint.store.seed(group, 'hsm-b', events);
      await read();
      clock.time += 3 * dayMs;
      endpoint.store.deleteStream(group, 'hsm-b');
      const { deleted, messages } = await read();
      assert.equal(deleted[0]!.state, state);
      assert.equal(
        /hsm-b was deleted between .* no end marker/.test(messages),
        state === 'unended',
      );
    });
  }

  it('reports a deleted stream whose stream.json is lost, and writes that of a listed one again', async () => {
    const loseLabel = (): void => fs.rmSync(filesEnding('stream.json')[0]!);
    loseLabel();
    const { count, damage } = await read();
    assert.deepEqual([count, damage], [30, []]);
    loseLabel();
    endpoint.store.deleteStream(group, 'hsm-a');
    assert.match((await read()).damage[0]!.sentence, /stream\.json in .* is damaged or missing/);
  });

  it('gives new files the group permissions of the existing cache', async function () {
    if (process.platform === 'win32') this.skip();
    const before = filesEnding('');
    for (const file of before) fs.chmodSync(file, 0o770);
    endpoint.store.seed(group, 'hsm-b', numberedEvents(3, clock.time, 1000));
    await read(durableCacheFiles);
    const added = filesEnding('').filter((file) => !before.includes(file));
    assert.deepEqual(
      new Set(added.map((file) => fs.statSync(file).mode & 0o062)),
      new Set([0o060]),
    );
  });

  it('reports events that expired uncached in the next run, wherever the first run failed @slow', async () => {
    retain(7);
    append(70, 25);
    endpoint.store.seed(group, 'hsm-b', numberedEvents(30, clock.time, 1000));
    for (let after = 0; after < 10; after++) {
      for (const isKilled of [false, true]) {
        fs.rmSync(path.join(folder.path, cacheFolder), { recursive: true });
        restore();
        if (!isKilled) endpoint.faults.add({ kind: 'expiredToken' }, { after: after + 1 });
        await read(faultyDisk('killed', isKilled ? after : Infinity)).catch(() => undefined);
        endpoint.faults.clear();
        const { count, lapses } = await read();
        const gaps = lapses.filter(({ gap }) => gap !== undefined);
        assert.deepEqual([count, gaps.length], [85, 1], `after ${after}`);
      }
    }
  });

  it('opens a cache written by 0.5.0, with all its events and its lapse', async () => {
    const released = path.join(projectRoot, 'test/fixtures/released/cache-0.5.0');
    fs.cpSync(released, path.join(folder.path, cacheFolder), { recursive: true });
    const logGroup = '/aws/cloudhsm/cluster-b';
    const created = Date.UTC(2024, 2, 1);
    endpoint.store.createStream(endpoint.store.createGroup(logGroup), 'hsm-b', created);
    const { count, lapses } = await read(nodeCacheFiles, {
      logGroup,
      url: 'http://127.0.0.1:42635',
    });
    assert.deepEqual([count, lapses[0]!.gap], [4, { from: created + 2000, to: created + dayMs }]);
  });

  it('opens a cache written by 0.6.0, and afterwards works without its empty marker files @slow', async () => {
    const released = path.join(projectRoot, 'test/fixtures/released/cache-0.6.0');
    fs.cpSync(released, path.join(folder.path, cacheFolder), { recursive: true });
    const where = { logGroup: '/aws/cloudhsm/cluster-abcdefghijk', url: 'http://127.0.0.1:41049' };
    const created = Date.UTC(2024, 2, 1);
    const storedGroup = endpoint.store.createGroup(where.logGroup);
    storedGroup.retentionInDays = 7;
    // The other stream, whose damage was repaired, has expired and is deleted without an end marker.
    endpoint.store.createStream(storedGroup, 'hsm-aaaaaaaaaaa', created);
    clock.time = created + 12 * dayMs;
    for (const _night of [1, 2]) {
      const { count, lapses, damage, deleted } = await read(nodeCacheFiles, where);
      assert.deepEqual(
        [count, lapses.map(({ gap }) => gap), damage, deleted[0]!.state],
        [11, [{ from: created + dayMs, to: created + 5 * dayMs }], [], 'unended'],
      );
      for (const file of filesEnding('')) if (fs.statSync(file).size === 0) fs.rmSync(file);
    }
  });

  it('opens a cache written by 0.7.0 whole, and keeps what that version judged', async () => {
    const released = path.join(projectRoot, 'test/fixtures/released/cache-0.7.0');
    fs.cpSync(released, path.join(folder.path, cacheFolder), { recursive: true });
    const where = { logGroup: '/aws/cloudhsm/cluster-abcdefghijk', url: 'http://127.0.0.1:44927' };
    const created = Date.UTC(2024, 2, 1);
    const storedGroup = endpoint.store.createGroup(where.logGroup);
    endpoint.store.createStream(storedGroup, 'hsm-aaaaaaaaaaa', created);
    // The stored retention of 7 days has passed for the cached events of hsm-d…, but not for its listed one.
    clock.time = created + 17 * dayMs;
    const { count, lapses, damage, deleted } = await read(nodeCacheFiles, where);
    assert.deepEqual([count, damage], [11, []]);
    assert.deepEqual(deleted.map(({ stream, state }) => `${stream} ${state}`).sort(), [
      'hsm-bbbbbbbbbbb expired',
      'hsm-ccccccccccc unexpired',
      'hsm-ddddddddddd unexpired',
    ]);
    assert.deepEqual(
      lapses.flatMap(({ gap }) => gap ?? []),
      [{ from: created + dayMs + 97, to: created + 10 * dayMs + 97 }],
    );
    const stored = fs.readFileSync(filesEnding('26cd.json')[0]!, 'utf8');
    const { expiredBefore } = JSON.parse(stored) as { expiredBefore: number };
    assert.equal(Math.round((expiredBefore - created) / dayMs), 11);
  });
});

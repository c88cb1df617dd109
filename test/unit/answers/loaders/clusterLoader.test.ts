import assert from 'node:assert/strict';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { sampleClusterName } from '../../../../src/sources/sample/sampleFiles';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { LoaderWithClients } from '../../../../src/answers/loaders/loaderWithClients';
import { FileLoader } from '../../../../src/answers/loaders/fileLoader';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { findMissingEvents } from '../../../../src/answers/explorerModel/missingEvents';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../src/log/collections/slices';
import { joinMessages } from '../../../../src/sources/model/storedEvents';
import {
  ClusterLoader,
  type ClusterLoaderHost,
  type ClusterMemory,
} from '../../../../src/answers/loaders/clusterLoader';
import { tailNotes } from '../../../../src/answers/loaders/clusterNotes';
import type { LoadedLogs, LogLoader } from '../../../../src/answers/loaders/logLoader';
import { RangeReader } from '../../../../src/sources/fetch/rangeReader';
import { HumanError } from '../../../../src/sources/humanError';
import type { LogSource } from '../../../../src/sources/model/logSource';
import type { ListPage } from '../../../../src/sources/model/listPage';
import type { LogStream, StoredEvent } from '../../../../src/sources/model/logGroup';
import { systemClock } from '../../../../src/sources/clock';
import type { TailState } from '../../../../src/sources/tail/tail';
import { toMsRange, allTime, endOfTimeMs } from '../../../../src/sources/model/timeRange';
import { clientRecord } from '../../../fixtures/clientLines';
import { textOf } from '../../../fixtures/exploredCluster';
import { toSearch } from '../../../fixtures/filters';
import { generateSampleStreams } from '../../../../generators/sample/story';
import { MemorySource } from '../../sources/fetch/memorySource';
import { scratchCache, stream, type ScratchCache } from '../../sources/fetch/scratchCache';

const { signal } = new AbortController();

/** A cluster with one HSM. */
class OneHsm extends MemorySource {
  failure: HumanError | undefined;

  constructor(private readonly all: readonly StoredEvent[]) {
    super(all, 100);
  }

  // oxlint-disable-next-line typescript/require-await -- the contract is asynchronous
  override async *streams(): AsyncIterable<never> {
    if (this.failure !== undefined) throw this.failure;
    const lastEventTime = this.all.at(-1)?.timestamp;
    const items: LogStream[] = [{ ...stream, kind: 'hsm', arn: undefined, lastEventTime }];
    yield { items, hasMore: false } satisfies ListPage<LogStream> as never;
  }
}

describe('the logs of a cluster in the explorer', () => {
  let scratch: ScratchCache;
  let memory: ClusterMemory;
  beforeEach(() => (memory = {}));
  beforeEach(async () => (scratch = await scratchCache(systemClock)));
  afterEach(() => scratch.remove());

  const stored = generateSampleStreams(1)[0]!.events;
  const all = toSearch('');
  /** A tenth of the log. */
  const smallAllowance = joinMessages(stored).length / 10;
  const storedText = ({ logs }: LoadedLogs): string => logs[0]!.log.text;
  const notesText = (logs: LogLoader, search = all): string =>
    logs
      .notes(search)
      .map(({ content, action }) => `${textOf(content)} [${action?.label ?? ''}]`)
      .join(' ');

  const openReader = (source: LogSource) =>
    new RangeReader(scratch.cache, systemClock, () => 0.5).openGroup({
      source,
      cluster: stream.cluster,
      alias: ({ name }) => [name],
    });

  function createLoader(source: LogSource, more: Partial<ClusterLoaderHost> = {}): ClusterLoader {
    return new ClusterLoader({
      cluster: stream.cluster,
      source: () => source,
      createFetcher: () => openReader(source),
      memory: { get: () => memory, update: (change) => (memory = { ...memory, ...change }) },
      clock: systemClock,
      isActive: () => true,
      ...more,
    });
  }

  it('include the sample’s lists of keys and users', async () => {
    const source = new SampleSource();
    const cluster = { ...stream.cluster, logGroup: `/aws/cloudhsm/${sampleClusterName}` };
    let set = new LogSet([]);
    await createLoader(source, { cluster, listings: await source.listings() }).read(
      all,
      ({ logs }) => (set = new LogSet(logs)),
      new AbortController().signal,
    );
    const { names, lastUsecs } = atOnce(set.record());
    assert.equal(names.text(262155, lastUsecs), 'release-signing 262155');
  });

  function createLimitedLoader(): ClusterLoader {
    memory = { allowance: smallAllowance };
    return createLoader(new OneHsm(stored));
  }

  async function read(
    logs: LogLoader,
    search = all,
    updates: LoadedLogs[] = [],
  ): Promise<LoadedLogs> {
    assert.ok(logs.needsRead(search));
    await logs.read(search, (now) => updates.push(now), signal);
    assert.ok(!logs.needsRead(search));
    return updates.at(-1)!;
  }

  it('are read as client logs if the log group belongs to an application', async () => {
    const events = ['START RequestId: 1', clientRecord()].map((message, at) => ({
      ...stored[at]!,
      message,
    }));
    const { clients = [] } = await read(createLoader(new OneHsm(events)));
    assert.deepEqual(
      clients.map(({ log }) => log.length),
      [2],
    );
  });

  it('are shown with client logs even if the HSMs cannot be listed', async () => {
    const document = { log: AuditLog.of(clientRecord()), name: undefined, origin: 'untitled:1' };
    const files = new FileLoader(() => [() => Promise.resolve(document)]);
    const denyAccess = () => Promise.reject(new HumanError('Access denied.'));
    const both = new LoaderWithClients(createLoader(new OneHsm(stored)), files, denyAccess, signal);
    const loaded = await read(both);
    assert.equal(storedText(loaded), joinMessages(stored));
    assert.equal(loaded.clients?.[0]?.log.length, 1);
    assert.equal(notesText(both), 'Addresses are not linked to HSMs. Access denied. []');
  });

  it('arrive newest first, and end up exactly as stored', async () => {
    const logs = createLoader(new OneHsm(stored));
    const updates: LoadedLogs[] = [];
    assert.equal(storedText(await read(logs, all, updates)), joinMessages(stored));
    const first = storedText(updates.find((one) => one.logs.length > 0)!);
    assert.ok(joinMessages(stored).endsWith(first) && first !== joinMessages(stored));
    assert.equal(notesText(logs), '');
  });

  it('say which part of a long log is unread, and read more on request', async () => {
    const logs = createLimitedLoader();
    let now = await read(logs);
    assert.match(notesText(logs), /^Not read: before 2026-04-\d\d \d\d:\d\d\. \[Read more\]$/);
    while (notesText(logs) !== '') {
      logs.request({ kind: 'readMore' }, all);
      now = await read(logs);
    }
    assert.equal(storedText(now), joinMessages(stored));
  });

  it('read the rest on request, whatever time is searched @slow', async () => {
    const logs = createLimitedLoader();
    const search = toSearch('since:2026-04-17');
    await read(logs, search);
    assert.notDeepEqual(logs.unread(), []);
    logs.request({ kind: 'readRest' }, search);
    assert.equal(storedText(await read(logs, search)), joinMessages(stored));
  });

  it('read the searched time, and do not report the unread time in between as missing', async () => {
    const logs = createLimitedLoader();
    await read(logs);
    const search = toSearch('since:2026-03-12T03:00Z until:2026-03-12T04:00Z');
    const now = await read(logs, search);
    const { from, to } = toMsRange(search.time);
    const wanted = stored.filter(({ timestamp }) => timestamp >= from && timestamp < to);
    assert.ok(wanted.length > 0 && storedText(now).startsWith(joinMessages(wanted)));
    assert.equal(notesText(logs, search), '');
    const record = atOnce(ClusterRecord.buildInSteps(now.logs.map(toExploredLog)));
    assert.notDeepEqual(findMissingEvents(record), []);
    assert.deepEqual(
      findMissingEvents(record, () => now.logs[0]!.unread!),
      [],
    );
  });

  for (const text of ['is:failed', 'failed']) {
    it(`are searched for ${text} in the unread time range`, async () => {
      const logs = createLimitedLoader();
      const search = toSearch(text);
      await read(logs);
      const failures = (log: string) => log.match(/HSM Error/g)?.length;
      assert.equal(failures(storedText(await read(logs, search))), failures(joinMessages(stored)));
      assert.match(notesText(logs, search), /^Searched by event text only/);
      const nextWindow = await read(createLoader(new OneHsm(stored)), search);
      assert.equal(failures(storedText(nextWindow)), failures(joinMessages(stored)));
      assert.equal(logs.contiguousText(stream.name, allTime), undefined);
      const { text: newest = '?' } =
        logs.contiguousText(stream.name, { from: stored.at(-1)!.timestamp, to: endOfTimeMs }) ?? {};
      assert.ok(joinMessages(stored).endsWith(newest), 'evidence has no search results in it');
    });
  }

  it('are searched without a filter pattern on request, once a stream is too long to read on @slow', async () => {
    memory = { allowance: smallAllowance };
    const source = new OneHsm(stored);
    const fetcher = await openReader(source);
    const logs = createLoader(source, { createFetcher: () => Promise.resolve(fetcher) });
    const search = toSearch('wrong');
    await read(logs, search);
    const tooLong = [{ ...stored[0]!, message: 'x'.repeat(400_000_000) }];
    const result = { events: new Map([[stream.name, tooLong]]), isTooLong: false, unread: [] };
    fetcher.read = () => Promise.resolve({ ...result, failure: undefined });
    logs.request({ kind: 'readRest' }, search);
    await assert.rejects(read(logs, search), /holds 400 MB of a stream at most/);
    assert.match(notesText(logs, search), /^Not read: .*\[Search that time\]$/);

    await read(logs, toSearch('is:failed until:2026-03-12'));
    logs.request({ kind: 'searchUnread' }, search);
    const refusals = (log: string) => log.match(/RET_USER_LOGIN_FAILURE/g)?.length;
    assert.equal(refusals(storedText(await read(logs, search))), refusals(joinMessages(stored)));
    const nextWindow = await read(createLoader(new OneHsm(stored)), search);
    assert.equal(refusals(storedText(nextWindow)), refusals(joinMessages(stored)));
  });

  it('are read in shorter steps if one step has too many events', async () => {
    const source = new OneHsm(stored);
    const fetcher = await openReader(source);
    fetcher.read = ({ range: { from, to } }) => {
      const events = stored.filter(({ timestamp }) => timestamp >= from && timestamp < to);
      return Promise.resolve({
        events: new Map([[stream.name, events.slice(0, 40)]]),
        isTooLong: events.length > 40,
        unread: [],
        failure: undefined,
      });
    };
    const logs = createLoader(source, { createFetcher: () => Promise.resolve(fetcher) });
    assert.equal(storedText(await read(logs)), joinMessages(stored));
  });

  it('fill a gap when it is fetched again, or report that CloudWatch lacks those events too', async () => {
    const source = new OneHsm(stored.filter((_, index) => index < 100 || index > 103));
    const logs = createLoader(source);
    const { edition } = await read(logs);
    const gap = {
      kind: 'fetchGaps',
      gaps: [{ hsm: stream.name, from: stored[99]!.timestamp, to: stored[104]!.timestamp + 1 }],
    } as const;
    logs.request(gap, all);
    await read(logs);
    assert.match(notesText(logs), /missing in CloudWatch, too/);
    source.add(stored.slice(100, 104));
    logs.request(gap, all);
    const now = await read(logs);
    assert.equal(storedText(now), joinMessages(stored));
    assert.notEqual(now.edition, edition);
    assert.equal(notesText(logs), '');
  });

  it('are read from the cache when offline, and the error is still reported', async () => {
    const source = new OneHsm(stored);
    await read(createLoader(source));
    const { requestCount } = source;
    source.failure = new HumanError('No network.');
    const updates: LoadedLogs[] = [];
    await assert.rejects(read(createLoader(source), all, updates), /No network/);
    assert.equal(storedText(updates.at(-1)!), joinMessages(stored));
    assert.deepEqual(
      [updates.at(-1)!.progressText, source.requestCount],
      ['As fetched earlier', requestCount],
    );
  });

  it('receive each new event once in Live, with a note that it is polling', async () => {
    const shiftMs = Date.now() - stored.at(-1)!.timestamp;
    const recent = stored.map((event) => ({ ...event, timestamp: event.timestamp + shiftMs }));
    const source = new OneHsm(recent.slice(0, -3));
    const logs = createLoader(source);
    const before = storedText(await read(logs));
    const stopping = new AbortController();
    source.add(recent.slice(-3));
    let text = '';
    let notes = '';
    await logs.follow(
      { wantsLive: () => true, isVisible: () => true },
      (now) => {
        if (stopping.signal.aborted || storedText(now) === before) return;
        text = storedText(now);
        notes = notesText(logs);
        stopping.abort();
      },
      stopping.signal,
    );
    assert.equal(text, joinMessages(stored));
    assert.match(notes, /^Polling\. There is no Live Tail here/);
  });

  it('are read up to the service’s current time, which advances even while a tail is idle', async () => {
    const clockAhead = -3 * 86_400_000;
    const source = Object.assign(new OneHsm(stored), {
      clockAhead,
      settings: () => Promise.resolve(undefined),
    });
    const startMs = Date.now();
    let now = startMs;
    const logs = createLoader(source, { clock: { ...systemClock, nowMs: () => now } });
    assert.equal((await read(logs)).logs[0]?.readAtMs, startMs + clockAhead);
    now += 3_600_000;
    const stopping = new AbortController();
    await logs.follow(
      { wantsLive: () => true, isVisible: () => true },
      ({ logs: [log] }) => log?.readAtMs === now + clockAhead && stopping.abort(),
      stopping.signal,
    );
  });

  it('are dated by the last successful read or poll, also after Live has failed @slow', async () => {
    const source = new OneHsm(stored);
    const startMs = Date.now();
    let now = startMs;
    const logs = createLoader(source, { clock: { ...systemClock, nowMs: () => now } });
    await read(logs);
    assert.deepEqual(logs.lastRead, { serviceMs: startMs, localMs: startMs });
    now += 3_600_000;
    const polledMs = now;
    const following = logs.follow(
      { wantsLive: () => true, isVisible: () => true },
      () => {
        if (logs.lastRead?.localMs !== polledMs || source.failure !== undefined) return;
        source.failure = new HumanError('Refused.');
        now += 3_600_000;
      },
      signal,
    );
    await assert.rejects(following, /Refused/);
    await assert.rejects(read(logs), /Refused/);
    assert.equal(logs.lastRead.localMs, polledMs);
  });
});

describe('the notes on a tail', () => {
  const live: TailState = { way: 'live', reason: undefined, trouble: undefined, isSampled: false };
  const viewer = { wantsLive: () => true, isVisible: () => true };
  for (const [what, following, expected] of [
    ['its cost', { state: live }, /AWS charges for each minute/],
    [
      'the error that is being retried',
      { state: { ...live, trouble: new HumanError('Sign in.') } },
      /^Sign in\. Retrying/,
    ],
    [
      'that Live Tail delivers only a sample of the events',
      { state: { ...live, isSampled: true } },
      /Above 500 events/,
    ],
    ['that late events may be missing', { state: { ...live, tooBusy: 'Too busy.' } }, /Too busy/],
    [
      'late events',
      { state: live, late: { count: 2000, lastMs: 0 } },
      /2,000 events arrived late.*1970/,
    ],
  ] as const) {
    it(`mention ${what}`, () => {
      assert.match(
        tailNotes({ viewer, ...following })
          .map((note) => textOf(note.content))
          .join(' '),
        expected,
      );
    });
  }
});

import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { toExploredLog } from '../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import type { ClusterMemory } from '../../../src/answers/loaders/clusterLoader';
import { atOnce } from '../../../src/log/collections/slices';
import { systemClock } from '../../../src/sources/clock';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import type { StoredEvent } from '../../../src/sources/model/logGroup';
import { listAllStreams } from '../../../src/sources/model/logSource';
import { tailEvents, type TailOptions } from '../../../src/sources/tail/tail';
import type { Endpoint } from '../../endpoint/server';
import { ClusterTab, numberedEvent, numberedEvents } from '../../fixtures/clusterTab';
import { EagerClock } from '../../fixtures/eagerClock';
import { eagerRates } from '../../fixtures/eagerRates';
import { labHsm } from '../../fixtures/labStreams';
import { useGroupEndpoint } from '../cli/cloudwatch/groupEndpoint';
import { type ScratchCache, scratchCache, stream } from '../sources/fetch/scratchCache';

const { cluster } = stream;
const minuteMs = 60_000;
const dayMs = 86_400_000;

describe('a log group with several streams @slow', () => {
  let endpoint: Endpoint;
  let source: CloudWatchSource;
  let scratch: ScratchCache;
  let nowMs: number;
  const groupEndpoint = useGroupEndpoint(cluster.logGroup, (started) => (endpoint = started));
  beforeEach(async () => {
    const connection = { name: 'test', region: 'us-east-1', endpoint: endpoint.url };
    source = new CloudWatchSource(connection, { rates: eagerRates() });
    scratch = await scratchCache(systemClock);
    nowMs = Date.now();
  });
  afterEach(() => scratch.remove());

  const seed = (hsm: number, events: readonly StoredEvent[]): void =>
    endpoint.store.seed(cluster.logGroup, labHsm(hsm), events);
  const tabOf = (search = '', memory: ClusterMemory = {}): ClusterTab =>
    new ClusterTab({ source, cluster, cache: scratch.other(), clock: systemClock, memory }, search);
  const denySearch = () =>
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'FilterLogEvents' });
  const timesIn = (output: string): string[] => output.match(/usecs:\d+|"time":"[^"]+/g) ?? [];

  /** The number of events that a minute of polling brings. */
  async function pollForAMinute(
    options: Pick<TailOptions, 'sinceMs' | 'onCurrent'>,
  ): Promise<number> {
    const batches = tailEvents({
      ...options,
      source,
      cluster,
      untilMs: () => nowMs + minuteMs,
      whyNotLive: () => 'It costs money.',
      clock: new EagerClock(nowMs),
      signal: new AbortController().signal,
    });
    let events = 0;
    for await (const { length } of batches) events += length;
    return events;
  }

  /** Delivers an event of an ended stream at its first call. */
  function deliverOnce(time: number): () => void {
    const events = [numberedEvent(time, 3)];
    return () => seed(100, events.splice(0));
  }

  /** Counts from the previous call. */
  function assertRequests(maxRequests: number): void {
    const { length } = endpoint.requests.splice(0);
    assert.ok(length <= maxRequests, `${length} requests`);
  }

  describe('of which two are busy', () => {
    const retired = `hsm:"${labHsm(0)}"`;
    beforeEach(() => {
      seed(0, numberedEvents(7, nowMs - 200 * dayMs, minuteMs).toSpliced(3, 1));
      seed(1, numberedEvents(8000, nowMs - 2 * minuteMs, minuteMs));
      seed(2, numberedEvents(4000, nowMs - 2 * minuteMs, 3 * minuteMs));
    });

    it('shows a retired HSM with the first request, and no unread time while it loads', async () => {
      const tab = tabOf(retired);
      const seen: { count: number; notes: string }[] = [];
      tab.onChange = () => seen.push({ count: tab.count(), notes: tab.notes });
      await tab.read();
      const first = endpoint.requests.find(({ operation }) => operation.endsWith('LogEvents'));
      assert.ok(JSON.stringify(first?.input).includes(labHsm(0)));
      assert.deepEqual([seen[0]?.count, tab.count()], [6, 12_006]);
      assert.equal(seen.map(({ notes }) => notes).join(''), '');
    });

    it('shows the gap of a retired HSM, although the other streams are not read that far back', async () => {
      const tab = await tabOf(retired, { allowance: 100_000 }).read();
      assert.match(tab.notes, /^Not read in the other streams: before [\d :-]+\.$/);
      const model = new ExplorerModel({ nowMs: () => nowMs, locale: 'en', zone: undefined });
      atOnce(model.setLogs(tab.loaded.logs.map(toExploredLog), true, tab.loaded));
      model.setState({ ...model.facts.state, isReading: false, unread: tab.loaded.unread ?? [] });
      atOnce(model.replay());
      atOnce(model.search(retired));
      assert.match(JSON.stringify(model.overview.coverage.notes), /"1 missing"/);
    });

    it('opens from the cache, and picks up a late event that fills no gap on reload', async () => {
      await tabOf().read();
      seed(1, [numberedEvent(nowMs - 5 * dayMs + 1, 9000), numberedEvent(nowMs, 8000)]);
      const listed = await listAllStreams(source, cluster);
      const items = listed.map((one) => ({ ...one, lastIngestionTime: Date.now() }));
      source.streams = () => Readable.from([{ items, hasMore: false }]);
      const tab = await tabOf().read();
      assert.equal(tab.count(), 12_007);
      assert.equal((await tab.reload()).count(), 12_008);
    });

    it('says that a stream was deleted, and shows only the recreated one', async () => {
      const tab = await tabOf().read();
      endpoint.store.deleteStream(cluster.logGroup, labHsm(0));
      seed(0, [numberedEvent(nowMs, 0)]);
      assert.equal((await tab.reload()).count(labHsm(0)), 1);
      assert.match(tab.notes, /^The stream hsm-0000\w+ was deleted/);
    });

    it('is still tailed after the retired one is deleted', async () => {
      const onCurrent = (): void =>
        void endpoint.store.group(cluster.logGroup).streams.delete(labHsm(0));
      assert.equal(await pollForAMinute({ sinceMs: () => nowMs - 2 * minuteMs, onCurrent }), 2);
    });

    it('is tailed in time order, over several pages', async () => {
      const times = timesIn(
        (await groupEndpoint.run(['tail', '--since', '1y', '--until', '1m'])).stdout,
      );
      assert.equal(times.length, 12_006);
      assert.deepEqual(times, times.toSorted());
    });

    it('reads its small streams together, in few requests', async () => {
      for (let hsm = 3; hsm < 60; hsm++)
        seed(hsm, numberedEvents(2, nowMs - hsm * dayMs, minuteMs));
      assert.equal(timesIn((await groupEndpoint.run(['fetch'])).stdout).length, 12_006 + 2 * 57);
      assertRequests(25);
    });
  });

  describe('that have all ended', () => {
    const count = 120;
    beforeEach(() => {
      for (let hsm = 0; hsm < count; hsm++)
        seed(hsm, numberedEvents(3, nowMs - (hsm + 3) * dayMs, hsm * dayMs));
    });

    for (const [how, maxRequests] of [
      ['a few requests', 20],
      ['two requests per stream if FilterLogEvents is denied', 2 * count + 20],
    ] as const) {
      it(`is read with ${how}, also again from a cache`, async () => {
        if (maxRequests > 20) denySearch();
        for (const search of [
          `until:${new Date(nowMs - 30 * dayMs).toISOString()}`,
          `hsm:"${labHsm(50)}"`,
        ]) {
          assert.equal((await tabOf(search).read()).count(), 3 * count);
          assertRequests(maxRequests);
        }
        const cached = ['decode', '--format', 'ndjson', '--cache', scratch.folder];
        for (const args of [['fetch'], cached, cached]) {
          assert.equal(timesIn((await groupEndpoint.run(args)).stdout).length, 3 * count);
          assertRequests(maxRequests);
        }
      });
    }

    it('shows the new event of a stream that resumed, before the stream list shows it', async () => {
      const tab = await tabOf().read();
      seed(100, [numberedEvent(nowMs - 5 * minuteMs, 3)]);
      const listed = await listAllStreams(source, cluster);
      assert.equal(listed[100]?.lastEventTime, nowMs - 103 * dayMs);
      assertRequests(20);
      assert.equal((await tab.reload()).count(labHsm(100)), 4);
      assertRequests(20);
      for (const command of ['fetch', 'tail']) {
        const { stdout } = await groupEndpoint.run([command, '--since', '1h', '--until', '1m']);
        assert.equal(timesIn(stdout).length, 1, command);
        assertRequests(20);
      }
    });

    it('is polled for a minute without a request for each stream in each round', async () => {
      assert.equal(
        await pollForAMinute({ sinceMs: () => 0, onCurrent: deliverOnce(nowMs) }),
        3 * count + 1,
      );
      assertRequests(count + 60);
    });

    it('is polled for a late event from before the start, despite empty pages', async () => {
      endpoint.faults.add({ kind: 'emptyPage' }, { operation: 'FilterLogEvents', next: 12 });
      assert.equal(
        await pollForAMinute({
          sinceMs: () => nowMs,
          onCurrent: deliverOnce(nowMs - 20 * minuteMs),
        }),
        1,
      );
    });

    it('says how many streams tail skips if FilterLogEvents is denied', async () => {
      denySearch();
      const { stderr } = await groupEndpoint.run(['tail', '--since', '1h', '--until', '1m']);
      assert.match(stderr, /not asked for new events: 100\..*logs:FilterLogEvents/);
    });

    it('names the kind of policy that makes tail skip streams', async () => {
      const reason = 'with an explicit deny in a session policy';
      endpoint.faults.add({ kind: 'accessDenied', reason }, { operation: 'FilterLogEvents' });
      const { stderr } = await groupEndpoint.run(['tail', '--since', '1h', '--until', '1m']);
      assert.match(stderr, /new events: 100\. A session policy denies logs:FilterLogEvents/);
    });
  });
});

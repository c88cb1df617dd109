import assert from 'node:assert/strict';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { auditLogs } from '../../../../src/answers/questions/audit';
import { defaultRules } from '../../../../src/cluster/findings/rules/rule';
import { atOnce } from '../../../../src/log/collections/slices';
import { dayMs, hourMs } from '../../../../src/log/time/units';
import { systemClock } from '../../../../src/sources/clock';
import { RangeReader } from '../../../../src/sources/fetch/rangeReader';
import type { LogStream, StoredEvent } from '../../../../src/sources/model/logGroup';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { allTime } from '../../../../src/sources/model/timeRange';
import { ClusterTab, numberedEvents } from '../../../fixtures/clusterTab';
import { MemorySource } from '../../sources/fetch/memorySource';
import { scratchCache, stream, type ScratchCache } from '../../sources/fetch/scratchCache';

describe('visits to a cluster that keeps its events for 14 days', () => {
  const { cluster } = stream;
  const [a, b] = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb'] as const;
  const dayToMs = (day: number): number => Date.UTC(2026, 2, 1) + day * dayMs;
  /** An event every six hours, the first after three. */
  const life = (from: number, to: number) =>
    numberedEvents((to - from) * 4, dayToMs(to) - 3 * hourMs, 6 * hourMs);
  let nowMs: number;
  let logged: Record<string, readonly StoredEvent[]>;
  let isRetentionDenied: boolean;
  let keptDays: number;
  let scratch: ScratchCache;
  const clock = { ...systemClock, nowMs: () => nowMs };

  beforeEach(async () => {
    [nowMs, logged, isRetentionDenied] = [dayToMs(0), { [a]: life(-13, 30) }, false];
    keptDays = 14;
    scratch = await scratchCache(clock);
  });
  afterEach(() => scratch.remove());

  const pastEvents = (name: string) => logged[name]!.filter(({ timestamp }) => timestamp < nowMs);
  const keptEvents = (name: string) =>
    pastEvents(name).filter(({ timestamp }) => timestamp >= nowMs - keptDays * dayMs);

  function listStream(name: string): LogStream {
    const lastMs = pastEvents(name).at(-1)!.timestamp;
    const creationTime = logged[name]![0]!.timestamp;
    return {
      cluster,
      name,
      kind: 'hsm',
      arn: undefined,
      creationTime,
      lastEventTime: lastMs,
      lastIngestionTime: lastMs,
    };
  }

  const source: LogSource = {
    clusters: () => new MemorySource([], 1).clusters(),
    settings: () =>
      Promise.resolve(
        isRetentionDenied ? undefined : { retentionDays: 14, hasDeletionProtection: true },
      ),
    async *streams() {
      const names = Object.keys(logged).filter((name) => pastEvents(name).length > 0);
      yield await Promise.resolve({ items: names.map(listStream), hasMore: false });
    },
    read: ({ name }, options) => new MemorySource(keptEvents(name), 1000).read(name, options),
  };

  /** Opens the explorer, and returns its findings about events that the log lacks. */
  async function explore(day: number): Promise<readonly string[]> {
    nowMs = dayToMs(day);
    const tab = await new ClusterTab({ source, cluster, cache: scratch.cache, clock }).read();
    const { findings } = atOnce(auditLogs(new LogSet(tab.loaded.logs), defaultRules.rules));
    return findings
      .filter(({ rule }) => rule.id === 'not-audited' || rule.id === 'events-missing')
      .map(({ sentence }) => sentence.replace(/The log of (\S+) .* were cached\./, '$1 lapsed.'))
      .sort();
  }

  /** Caches all that CloudWatch has of a stream, as its raw tab does. */
  async function openRaw(day: number, name: string): Promise<void> {
    nowMs = dayToMs(day);
    const reader = new RangeReader(scratch.cache, clock, () => 0.5);
    const fetcher = await reader.openGroup({ source, cluster, alias: (one) => [one.name] });
    await fetcher.keep(listStream(name), { events: keptEvents(name), range: allTime }, nowMs);
  }

  const lapseOfA = `${a} lapsed. It lacks 24 events from 2026-02-28 21:00 to 2026-03-07 03:00 UTC.`;

  it('report a lapse after a pause of 20 days, and on each later visit', async () => {
    assert.deepEqual(
      [await explore(0), await explore(20), await explore(21)],
      [[], [lapseOfA], [lapseOfA]],
    );
  });

  it('report it if a raw tab was the first to read after the pause', async () => {
    await explore(0);
    await openRaw(20, a);
    assert.deepEqual(await explore(20), [lapseOfA]);
  });

  it('report it if the retention cannot be read', async () => {
    isRetentionDenied = true;
    await explore(0);
    assert.deepEqual(await explore(20), [lapseOfA]);
  });

  it('report it for an HSM that joined during the lapse too', async () => {
    logged[b] = life(3, 30);
    await explore(0);
    assert.deepEqual(await explore(20), [
      lapseOfA,
      `${b} lapsed. It cannot show what happened from 2026-03-04 03:00 to 2026-03-07 00:00 UTC.`,
    ]);
  });

  it('report none for a stream that had ended before the pause', async () => {
    logged[b] = life(-13, -5);
    await explore(0);
    assert.deepEqual(await explore(20), [lapseOfA]);
  });

  it('report none at the first visit to a stream, although raw tabs have long read another', async () => {
    logged[b] = life(-13, 30);
    await openRaw(0, a);
    await openRaw(10, a);
    assert.deepEqual(await explore(20), []);
  });

  it('report none while CloudWatch still has older events, so that a gap stays missing events', async () => {
    logged[a] = life(-13, 30).toSpliced(52, 4);
    await explore(0);
    keptDays = 365;
    assert.match((await explore(20)).join(), /^4 events are missing [^.]*\.$/);
  });

  it('keep reporting a gap that was seen in time as missing events', async () => {
    logged[a] = life(-13, 30).toSpliced(40, 4);
    await explore(0);
    await explore(10);
    assert.match((await explore(20)).join(), /^4 events are missing [^.]*\.$/);
  });
});

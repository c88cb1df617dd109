import assert from 'node:assert/strict';
import { generateSampleStreams } from '../../../../generators/sample/story';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { ClusterLoader, type ClusterMemory } from '../../../../src/answers/loaders/clusterLoader';
import type { LoadedLogs } from '../../../../src/answers/loaders/logLoader';
import { readUserRows } from '../../../../src/cluster/findings/activity/tables/userTable';
import { atOnce } from '../../../../src/log/collections/slices';
import { dayMs, minuteMs, type MsRange, msToUsecs } from '../../../../src/log/time/units';
import { systemClock } from '../../../../src/sources/clock';
import { RangeReader } from '../../../../src/sources/fetch/rangeReader';
import { HumanError } from '../../../../src/sources/humanError';
import type { LogStream } from '../../../../src/sources/model/logGroup';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { endOfTimeMs } from '../../../../src/sources/model/timeRange';
import { textOf } from '../../../fixtures/exploredCluster';
import { toSearch } from '../../../fixtures/filters';
import { MemorySource } from '../../sources/fetch/memorySource';
import { scratchCache, stream, type ScratchCache } from '../../sources/fetch/scratchCache';

describe('a cached cluster that AWS refuses to read @slow', () => {
  const { cluster } = stream;
  const stored = generateSampleStreams(1);
  const listed = stored.map(({ name }): LogStream => ({
    cluster,
    name,
    kind: 'hsm',
    arn: undefined,
    lastEventTime: undefined,
  }));
  const endMs = Math.max(...stored.map(({ events }) => events.at(-1)!.timestamp)) + minuteMs;
  let nowMs: number;
  let refused: 'nothing' | 'events' | 'everything';
  let memory: ClusterMemory;
  let scratch: ScratchCache;
  const clock = { ...systemClock, nowMs: () => nowMs };

  beforeEach(async () => {
    [nowMs, refused, memory] = [endMs, 'nothing', {}];
    scratch = await scratchCache(clock);
  });
  afterEach(() => scratch.remove());

  const eventsOf = (name: string, fromMs = 0) =>
    stored
      .find((one) => one.name === name)!
      .events.filter(({ timestamp }) => timestamp >= fromMs && timestamp < nowMs);

  const source: LogSource = {
    clusters: () => new MemorySource([], 1).clusters(),
    settings: () => Promise.resolve(undefined),
    async *streams() {
      if (refused === 'everything') throw new HumanError('Expired.');
      yield await Promise.resolve({ items: listed, hasMore: false });
    },
    async *read({ name }, options) {
      if (refused !== 'nothing') throw new HumanError('Expired.');
      yield* new MemorySource(eventsOf(name), 10_000).read(name, options);
    },
  };

  const createFetcher = () =>
    new RangeReader(scratch.cache, clock, () => 0.5).openGroup({
      source,
      cluster,
      alias: ({ name }) => [name],
    });

  const createLoader = (): ClusterLoader =>
    new ClusterLoader({
      cluster,
      source: () => source,
      createFetcher,
      memory: { get: () => memory, update: (change) => (memory = { ...memory, ...change }) },
      clock,
      isActive: () => true,
    });

  async function audit(loader = createLoader(), search = toSearch('')) {
    let loaded!: LoadedLogs;
    const reading = loader.read(search, (now) => (loaded = now), new AbortController().signal);
    await (refused === 'nothing' ? reading : assert.rejects(reading, /Expired/));
    const model = new ExplorerModel({ nowMs: clock.nowMs, locale: 'en-GB' });
    model.setState({ ...model.facts.state, canFetch: true, unread: loaded.unread ?? [] });
    atOnce(model.setLogs(loaded.logs.map(toExploredLog)));
    atOnce(model.replay());
    atOnce(model.checkRules());
    const verdict = model.facts.verdict!;
    const notes = loader.notes(search).map(({ content }) => textOf(content));
    return {
      verdict,
      notes,
      incidents: verdict.incidents.map(({ id, level }) => `${id} ${level}`),
    };
  }

  /** Caches some times of each stream, and audits them while AWS refuses. */
  async function auditCached(rangesOf: (name: string) => readonly MsRange[]) {
    memory = { streams: listed.map(({ name }) => name) };
    const fetcher = await createFetcher();
    for (const one of listed) {
      for (const range of rangesOf(one.name)) {
        const events = eventsOf(one.name, range.from).filter(
          ({ timestamp }) => timestamp < range.to,
        );
        await fetcher.keep(one, { events, range }, nowMs);
      }
    }
    refused = 'everything';
    return audit();
  }

  for (const what of ['everything', 'events'] as const) {
    it(`has the same incidents days later, and says up to when it was fetched (${what} refused)`, async () => {
      const before = await audit();
      assert.ok(before.incidents.length > 3);
      [nowMs, refused] = [endMs + 3 * dayMs, what];
      const loader = createLoader();
      const { incidents, verdict, notes } = await audit(loader, toSearch('since:2026-04-16'));
      assert.deepEqual(incidents, before.incidents);
      assert.deepEqual([verdict.endsAt, verdict.context.nowUsecs], ['log', msToUsecs(endMs)]);
      const time = new Date(endMs).toISOString().slice(0, 16).replace('T', ' ');
      assert.deepEqual(notes, [
        `The cached events were fetched up to ${time} UTC. Later deliveries are absent.`,
      ]);
      assert.deepEqual(loader.unread(), [{ from: endMs, to: endOfTimeMs }]);

      refused = 'nothing';
      const after = await audit(loader);
      assert.deepEqual([after.notes, after.verdict.endsAt], [[], 'now']);
      assert.deepEqual(after.incidents, (await audit()).incidents);
    });
  }

  for (const holeDays of [0, 2]) {
    it(`reports later events of one stream, but no silence or gap among them (a hole of ${holeDays} days)`, async () => {
      const untilMs = (nowMs = Date.parse('2026-04-05T12:00Z'));
      await audit();
      nowMs = endMs;
      const range = { from: untilMs + holeDays * dayMs, to: endOfTimeMs };
      const exporter = listed.find(({ name }) =>
        eventsOf(name, range.from).some(({ message }) => /CN_WRAP_KEY[^]*262155/.test(message)),
      )!;
      const events = eventsOf(exporter.name, range.from);
      await (await createFetcher()).keep(exporter, { events, range }, nowMs);
      refused = 'everything';
      const { verdict } = await audit();
      const later = verdict.findings.filter(({ lastUsecs }) => lastUsecs > msToUsecs(untilMs));
      const rules = later.map(({ rule }) => rule.id);
      assert.ok(rules.includes('key-exported'), rules.join());
      assert.deepEqual(
        rules.filter((id) => /silent|stopped|missing|assumption/.test(id)),
        [],
      );
      assert.match(verdict.warnings.join(), /Events after 2026-04-05 12:00 UTC may be missing/);
    });
  }

  it('is complete until its last reading, although a stream ended weeks before', async () => {
    const loader = createLoader();
    for (nowMs of [endMs - 20 * dayMs, endMs]) await audit(loader);
    [nowMs, refused] = [endMs + dayMs, 'everything'];
    assert.equal((await audit()).verdict.context.nowUsecs, msToUsecs(endMs));
  });

  it('does not take unread weeks for the silence of an account', async () => {
    const { verdict } = await auditCached((name) => [
      { from: 0, to: name === 'hsm-c2pmvg5lsoa' ? endOfTimeMs : endMs - 40 * dayMs },
    ]);
    assert.equal(verdict.isPart, false);
    assert.doesNotMatch(
      verdict.findings.map(({ sentence }) => sentence).join(),
      /of silence|first time in/,
    );
  });

  it('measures the silence of users alike with and without a later hole', async () => {
    const complete = { from: 0, to: endMs - 9 * dayMs };
    const silenceWith = async (...ranges: MsRange[]) => {
      const { verdict } = await auditCached(() => ranges);
      const rows = [...readUserRows(verdict.facts)];
      return Math.max(...rows.map((row) => Number(row?.value('silence') ?? 0)));
    };
    const without = await silenceWith(complete);
    assert.ok(without > msToUsecs(20 * dayMs));
    const withHole = await silenceWith({ from: endMs - 4 * dayMs, to: endMs - 3 * dayMs });
    assert.ok(Math.abs(withHole - without) < msToUsecs(dayMs), `${withHole} and ${without}`);
  });

  it("still finds text that no HSM wrote in the cluster's own stream", async () => {
    await audit();
    const own = listed.find(({ name }) => name.startsWith('cluster-'))!;
    const events = [{ timestamp: endMs - 60 * dayMs, message: 'Nothing to see here' }];
    const range = { from: 0, to: endMs - 59 * dayMs };
    await (await createFetcher()).keep(own, { events, range }, nowMs + 1);
    refused = 'everything';
    const { faults } = (await audit()).verdict.facts;
    assert.deepEqual(
      faults.map(({ kind }) => kind),
      ['stray-text'],
    );
  });

  it('stays a partial log if it has a hole before its oldest event', async () => {
    const { verdict } = await auditCached(() => [
      { from: 0, to: endMs - 900 * dayMs },
      { from: endMs - 9 * dayMs, to: endOfTimeMs },
    ]);
    assert.ok(verdict.isPart);
  });

  it('stays a partial log if a listed stream is not cached', async () => {
    await audit();
    memory = { streams: [...memory.streams!, 'hsm-uncachedaaa'] };
    refused = 'everything';
    assert.ok((await audit()).verdict.isPart);
  });

  it('stays a partial log if only its newest events are cached', async () => {
    const { verdict, notes } = await auditCached(() => [
      { from: endMs - 9 * dayMs, to: endOfTimeMs },
    ]);
    assert.ok(verdict.isPart);
    assert.match(notes.join(), /^Not read: before .*; since /);
  });
});

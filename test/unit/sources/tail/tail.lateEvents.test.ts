import assert from 'node:assert/strict';
import { hourMs, minuteMs } from '../../../../src/log/time/units';
import { tailEvents, type TailOptions } from '../../../../src/sources/tail/tail';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { VirtualClock } from '../../../fixtures/virtualClock';
import { MemorySource } from '../fetch/memorySource';
import { event, nowMs } from './busyStream';
import { cluster, LiveSource } from './liveSource';

describe('a tail that looks back for late events', () => {
  let clock: VirtualClock;
  let source: LiveSource;
  /** When the last hour of `hsm-a` was requested, in seconds since the start. */
  let hourLooks: number[];
  /** The warning that late events may be missing. */
  let tooBusy: string | undefined;
  beforeEach(() => {
    clock = new VirtualClock(nowMs);
    source = new LiveSource(clock);
    hourLooks = [];
    tooBusy = undefined;
    const read = source.read.bind(source);
    source.read = (stream, options) => {
      const isHour = options.direction === 'newer' && options.range!.from < nowMs - 30 * minuteMs;
      if (isHour && stream.name === 'hsm-a') hourLooks.push((clock.nowMs() - nowMs) / 1000);
      return read(stream, options);
    };
  });

  /** Fills the hour before the start. */
  function fill(count: number, pageSize = 10_000): void {
    const events = Array.from({ length: count }, (_, at) =>
      event(nowMs - 1 - (at * 59 * minuteMs) / count, `old ${at}`),
    );
    source.streamsByName.set('hsm-a', new MemorySource(events, pageSize));
  }

  function addAfter(delayMs: number, create: () => StoredEvent, name = 'hsm-a'): void {
    void clock.sleep(delayMs).then(() => source.add(name, create()));
  }

  /** Polls for a while. Returns each event with the time at which it came, in ms since the start. */
  async function runTail(
    durationMs: number,
    options: Partial<TailOptions> = {},
  ): Promise<[string, number][]> {
    const stopping = new AbortController();
    const watch = clock.sleep(durationMs).then(() => stopping.abort());
    const received: [string, number][] = [];
    for await (const events of tailEvents({
      source,
      cluster,
      clock,
      signal: stopping.signal,
      streams: ['hsm-a'],
      sinceMs: () => nowMs,
      whyNotLive: () => 'Not asked for.',
      interval: () => 10_000,
      onState: (state) => (tooBusy = state.tooBusy),
      ...options,
    })) {
      for (const { event: one } of events) received.push([one.message, clock.nowMs() - nowMs]);
    }
    await watch;
    return received;
  }

  const textsOf = (received: readonly [string, number][]): string[] =>
    received.map(([text]) => text);

  for (const [count, pageSize, waitSeconds] of [
    [50, 10_000, 20 * 2],
    [600, 10_000, 120],
    [1800, 10_000, 300],
    [1800, 100, 20 * 19],
  ] as const) {
    it(`waits ${waitSeconds} s to read an hour of ${count} events again, in pages of ${pageSize}`, async () => {
      fill(count, pageSize);
      await runTail(25_000 + waitSeconds * 1000);
      // The last page is empty.
      assert.deepEqual(hourLooks, [20, 20 + waitSeconds]);
    });
  }

  it('finds an event that is under a minute late within 20 s', async () => {
    fill(1800);
    for (let at = 1000; at < 150_000; at += 1000)
      addAfter(at, () => event(clock.nowMs(), `new ${at}`));
    addAfter(81_500, () => event(clock.nowMs() - 59_000, 'late'));
    const received = await runTail(150_000);
    assert.deepEqual(
      received.filter(([text]) => text === 'late'),
      [['late', 100_000]],
    );
  });

  it('finds an event that is older than an hour by the next look, and repeats no other @slow', async () => {
    fill(3000);
    const times = Array.from({ length: 64 }, (_, at) => 5000 + at * 10_000);
    for (const at of times) addAfter(at, () => event(clock.nowMs(), `new ${at}`));
    addAfter(321_000, () => event(clock.nowMs() - hourMs + 1000, 'late'));
    const texts = textsOf(await runTail(660_000));
    assert.deepEqual(texts.sort(), ['late', ...times.map((at) => `new ${at}`)].sort());
  });

  describe('in a flood @slow', () => {
    const maxKnown = 50_000;

    /** Stores 70,000 events within two minutes, and returns their texts. */
    function flood(fromMs: number): readonly string[] {
      const events = Array.from({ length: 70_000 }, (_, at) =>
        event(nowMs + fromMs + Math.floor((at * 12) / 7), `new ${at}`),
      );
      for (let part = 0; part < 14; part++) {
        const some = events.slice(part * 5000, (part + 1) * 5000);
        const stream = source.streamsByName.get('hsm-a')!;
        void clock.sleep(some.at(-1)!.timestamp - nowMs).then(() => stream.add(some));
      }
      return events.map(({ message }) => message);
    }

    for (const [way, whyNotLive] of [
      ['polling', 'Not asked for.'],
      ['a session that leaves events out', undefined],
    ] as const) {
      it(`finds a late event that comes after the flood, and repeats none, with ${way}`, async () => {
        fill(1800, 3000);
        source.sessions = [() => ({ sent: [], sampled: true })];
        const texts = flood(5000);
        addAfter(3 * minuteMs, () => event(nowMs + 10_000, 'late'));
        const received = await runTail(7 * minuteMs, { whyNotLive: () => whyNotLive });
        assert.deepEqual(textsOf(received).sort(), ['late', ...texts].sort());
        assert.equal(tooBusy, undefined);
      });

      it(`finds one that came before more events than it remembers, and warns, with ${way}`, async () => {
        fill(1800, 3000);
        source.sessions = [() => ({ sent: [], sampled: true })];
        addAfter(50_000, () => event(clock.nowMs() - 5 * minuteMs, 'late'));
        const texts = flood(55_000);
        const received = await runTail(7 * minuteMs, { whyNotLive: () => whyNotLive, maxKnown });
        assert.deepEqual(textsOf(received).sort(), ['late', ...texts].sort());
        assert.match(tooBusy ?? '', /late events, so some may be missing/);
      });
    }

    it('does not repeat a late event that is just older than all that it remembers', async () => {
      const repeat = (count: number, name: string, timeOf: (at: number) => number) =>
        Array.from({ length: count }, (_, at) => event(nowMs + timeOf(at), `${name} ${at}`));
      const old = repeat(3000, 'old', (at) => -10 * minuteMs - at);
      const burst = repeat(20_000, 'burst', () => -2 * minuteMs);
      const stream = new MemorySource([...old, ...burst], 10_000);
      source.streamsByName.set('hsm-a', stream);
      const fresh = [event(nowMs - 5 * minuteMs, 'late'), ...repeat(50_000, 'new', (at) => at)];
      void clock.sleep(55_000).then(() => stream.add(fresh));
      const texts = textsOf(await runTail(2 * minuteMs, { maxKnown }));
      assert.deepEqual(
        texts.filter((text) => !text.startsWith('new')),
        ['late'],
      );
    });

    it('reads a backlog only once', async () => {
      const events = Array.from({ length: 90_000 }, (_, at) => event(nowMs - 1 - at, `old ${at}`));
      const stream = new MemorySource(events, 3000);
      source.streamsByName.set('hsm-a', stream);
      const received = await runTail(5000, { sinceMs: () => nowMs - 2 * minuteMs, maxKnown });
      assert.equal(received.length, 90_000);
      assert.ok(stream.requestCount <= 33, `${stream.requestCount} requests`);
    });

    it('does not warn of a backlog that is over an hour old', async () => {
      const events = Array.from({ length: 90_000 }, (_, at) => event(nowMs - 2 * hourMs - at, 'a'));
      source.streamsByName.set('hsm-a', new MemorySource(events, 10_000));
      const received = await runTail(5000, { sinceMs: () => nowMs - 3 * hourMs, maxKnown });
      assert.deepEqual([received.length, tooBusy], [90_000, undefined]);
    });

    it('checks the quiet hour before a large backlog, and does not warn', async () => {
      const burst = Array.from({ length: 60_000 }, (_, at) => event(nowMs - 1 - at, 'a'));
      const earlier = event(nowMs - 10 * minuteMs, 'earlier');
      source.streamsByName.set('hsm-a', new MemorySource([earlier, ...burst], 10_000));
      addAfter(5000, () => event(nowMs - 20 * minuteMs, 'late'));
      const texts = textsOf(await runTail(25_000, { sinceMs: () => nowMs - 2 * minuteMs }));
      assert.deepEqual([texts.slice(burst.length), tooBusy], [['late'], undefined]);
    });

    it('warns if it does not read the whole hour before its start', async () => {
      fill(70_000);
      assert.deepEqual(await runTail(5000), []);
      assert.notEqual(tooBusy, undefined);
    });
  });

  it('does not end a look at the last hour at a short page with a late event', async () => {
    const startMs = nowMs - 50 * minuteMs;
    const burst = Array.from({ length: 1800 }, (_, at) => event(startMs + at, `old ${at}`));
    const stream = new MemorySource(burst, 100);
    stream.beforePage = () => clock.sleep(200);
    source.streamsByName.set('hsm-a', stream);
    addAfter(8000, () => event(nowMs, 'new'));
    addAfter(15_000, () => event(startMs + 150, 'late'));
    addAfter(15_000, () => event(startMs + 1500, 'late too'));
    assert.deepEqual(textsOf(await runTail(minuteMs)), ['new', 'late', 'late too']);
  });

  it('reads the last hour once more at its end time', async () => {
    fill(1800);
    addAfter(50_000, () => event(nowMs - 50 * minuteMs, 'late'));
    assert.deepEqual(textsOf(await runTail(100_000, { untilMs: () => nowMs + minuteMs })), [
      'late',
    ]);
  });

  it('does not read it again when it is stopped', async () => {
    fill(1800);
    await runTail(100_000);
    assert.deepEqual(hourLooks, [20]);
  });

  it('reads the last hour once more before it drops a stream that has gone quiet', async () => {
    const lastMs = nowMs - hourMs + 65_000;
    const burst = Array.from({ length: 1800 }, (_, at) => event(lastMs - at, `old ${at}`));
    source.streamsByName.set('hsm-a', new MemorySource(burst, 10_000));
    const others = ['hsm-b', 'hsm-c', 'hsm-d', 'hsm-e'];
    for (const name of others) source.add(name);
    const items = [...source.streamsByName.keys()].map((name) => ({
      cluster,
      name,
      kind: 'hsm' as const,
      arn: undefined,
      lastEventTime: name === 'hsm-a' ? lastMs : nowMs,
    }));
    // oxlint-disable-next-line typescript/require-await -- the contract is asynchronous
    source.streams = async function* () {
      yield { items, hasMore: false };
    };
    addAfter(55_000, () => event(lastMs - 5000, 'late'));
    const texts = textsOf(await runTail(100_000, { streams: undefined }));
    assert.deepEqual(texts, ['late']);
  });

  it('finds a late event that a session left out, although the stream has gone quiet', async () => {
    fill(1800);
    source.sessions = [
      (second) => {
        if (second !== 5) return { sent: [] };
        source.add('hsm-a', event(nowMs - 50 * minuteMs, 'late'));
        return { sent: [], sampled: true };
      },
    ];
    const texts = textsOf(await runTail(6 * minuteMs, { whyNotLive: () => undefined }));
    assert.deepEqual(texts, ['late']);
  });

  it('goes on with a session if a stream is deleted before its last hour is read again', async () => {
    fill(1800);
    source.add('hsm-b');
    source.sessions = [
      (second) => {
        if (second === 120) source.streamsByName.delete('hsm-a');
        if (![30, 60, 400].includes(second)) return { sent: [] };
        const name = second < 120 ? 'hsm-a' : 'hsm-b';
        const sent = event(clock.nowMs(), `new ${second}`);
        source.add(name, sent);
        return { sent: [[name, sent]] };
      },
    ];
    const options = { streams: undefined, whyNotLive: () => undefined };
    const texts = textsOf(await runTail(7 * minuteMs, options));
    assert.deepEqual(texts, ['new 30', 'new 60', 'new 400']);
  });
});

import assert from 'node:assert/strict';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { tailEvents, type TailOptions } from '../../../../src/sources/tail/tail';
import { HumanError } from '../../../../src/sources/humanError';
import { EndlessPagesError } from '../../../../src/sources/pageGuard';
import { EagerClock } from '../../../fixtures/eagerClock';
import { MemorySource } from '../fetch/memorySource';
import { cluster, LiveSource } from './liveSource';
import { nowMs, event, busyStream } from './busyStream';

/** Heap bytes in use after a full garbage collection. */
function usedHeap(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}

describe('a tail by polling', () => {
  let clock: EagerClock;
  let stopping: AbortController;
  beforeEach(() => {
    clock = new EagerClock(nowMs);
    stopping = new AbortController();
  });

  /** Collects events while the source changes. `change` receives the number of pages requested. */
  async function runTail(
    source: MemorySource,
    change: (requestCount: number) => void,
    options: Partial<TailOptions> = {},
  ): Promise<string[]> {
    const texts: string[] = [];
    source.beforePage = change;
    const { signal } = stopping;
    for await (const events of tailEvents({
      source,
      cluster,
      streams: ['hsm-a'],
      sinceMs: () => nowMs - 5000,
      clock,
      signal,
      ...options,
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    return texts;
  }

  it('yields the events since a time, then new ones, each once', async () => {
    const source = new MemorySource([event(nowMs - 9000, 'old'), event(nowMs - 1000, 'a')], 2);

    const texts = await runTail(source, (requestCount) => {
      if (requestCount === 4)
        source.add([event(nowMs, 'b'), event(nowMs, 'b'), event(nowMs + 5, 'c')]);
      if (requestCount === 12) source.add([event(nowMs + 5, 'd')]);
      if (requestCount > 30) stopping.abort();
    });

    assert.deepEqual(texts, ['a', 'b', 'b', 'c', 'd']);
  });

  it('merges the backlogs of several streams in order, even if a page fails', async () => {
    const source = new LiveSource(clock);
    source.sessionErrors = [new HumanError('Not here.', undefined, { nature: 'unavailable' })];
    for (const [index, time] of [4000, 3000, 2000, 1000].entries()) {
      source.add(`hsm-${index % 2}`, event(nowMs - time, `${index}`));
    }
    source.add('hsm-2', event(nowMs, 'last'));
    source.beforePage = () => {
      if (source.reads === 3) throw new HumanError('No network.', 'retry', { nature: 'passing' });
      if (source.reads > 9) stopping.abort();
    };
    const batches: string[][] = [];
    const { signal } = stopping;
    for await (const events of tailEvents({
      source,
      cluster,
      sinceMs: () => nowMs - 5000,
      ordersBacklog: true,
      clock,
      signal,
    })) {
      batches.push(events.map(({ event: { message } }) => message));
    }
    assert.deepEqual(batches, [['0', '1', '2', '3', 'last']]);
  });

  describe('with one stream whose pages never end', () => {
    /** Returns the events and the notes, in the order in which they came. */
    async function followBoth(options: Partial<TailOptions>): Promise<string[]> {
      const source = new LiveSource(clock);
      const expired = new MemorySource([event(nowMs, 'recovered')], 10);
      expired.beforePage = () => {
        if (clock.nowMs() < nowMs + 60_000) throw new EndlessPagesError('GetLogEvents', 100);
      };
      source.streamsByName.set('hsm-a', expired);
      source.add('hsm-b', event(nowMs, 'other'));
      const seen = new Set<string>();
      for await (const events of tailEvents({
        source,
        cluster,
        clock,
        signal: stopping.signal,
        sinceMs: () => nowMs - 5000,
        whyNotLive: () => 'Not asked for.',
        onState: ({ unasked }) => unasked && seen.add(unasked.replace(/\..*/, '')),
        onCurrent: () => stopping.abort(),
        ...options,
      })) {
        for (const { event: one } of events) seen.add(one.message);
      }
      return [...seen];
    }

    it('warns of it, follows the other streams, and catches up only once that stream is read', async () => {
      const seen = await followBoth({});
      assert.deepEqual(seen, ['Events of hsm-a may be missing', 'other', 'recovered']);
    });

    it('fails if it has an end time', () =>
      assert.rejects(followBoth({ untilMs: () => nowMs + 1000 }), EndlessPagesError));
  });

  it('finds a late event within a minute', async () => {
    const source = new MemorySource([event(nowMs, 'a')], 10);

    const texts = await runTail(source, (requestCount) => {
      if (requestCount === 5) source.add([event(nowMs - 3000, 'late')]);
      if (requestCount > 60) stopping.abort();
    });

    assert.deepEqual(texts, ['a', 'late']);
  });

  it('finds events up to an hour late, even from before its start, and marks them as late', async () => {
    const minuteMs = 60_000;
    const from = nowMs - 5000;
    const source = new MemorySource([event(nowMs - 30 * minuteMs, 'old'), event(nowMs, 'a')], 10);
    source.beforePage = (requestCount) => {
      if (requestCount === 20) source.add([event(nowMs - 20 * minuteMs, 'late')]);
      if (requestCount === 60) source.add([event(clock.nowMs() - 59 * minuteMs, 'later')]);
      if (requestCount === 90) source.add([event(clock.nowMs() - 70 * minuteMs, 'too late')]);
      if (requestCount === 120) source.add([event(clock.nowMs(), 'b')]);
      if (requestCount > 200) stopping.abort();
    };
    const received: [string, boolean][] = [];
    const { signal } = stopping;
    const options = { source, cluster, streams: ['hsm-a'], clock, signal };
    for await (const events of tailEvents({ ...options, sinceMs: () => from })) {
      received.push(...events.map((one): [string, boolean] => [one.event.message, one.isLate]));
    }
    assert.deepEqual(received, [
      ['a', false],
      ['late', true],
      ['later', true],
      ['b', false],
    ]);
  });

  it('keeps polling every stream even if one stream’s pages never end', async () => {
    const source = new LiveSource(clock);
    source.sessionErrors = [new HumanError('Not here.', undefined, { nature: 'unavailable' })];
    const busy = busyStream(source, clock);
    const end = nowMs + 30_000;
    const texts: string[] = [];
    const { signal } = stopping;
    for await (const events of tailEvents({
      source,
      cluster,
      sinceMs: () => nowMs,
      clock,
      signal,
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
      const second = Math.floor((clock.nowMs() - nowMs) / 1000);
      if (busy.seconds < second)
        source.add('quiet', event(clock.nowMs(), `quiet ${busy.seconds++}`));
      if (clock.nowMs() > end || texts.length > 2000) stopping.abort();
    }

    const quiet = texts.filter((text) => text.startsWith('quiet'));
    assert.ok(quiet.length > 5, `${quiet.length} of the quiet stream`);
    assert.equal(new Set(texts).size, texts.length);
    assert.ok(busy.pages < 120, `${busy.pages} pages of the busy stream in half a minute`);
  });

  it('waits out a temporary failure, reports it, and fills the gap', async () => {
    const source = new MemorySource([event(nowMs, 'a')], 10);
    const troubles: (string | undefined)[] = [undefined];

    const texts = await runTail(
      source,
      (requestCount) => {
        if (requestCount > 60) stopping.abort();
        if (requestCount < 5 || requestCount > 9) return;
        source.add([event(nowMs + requestCount, `gap ${requestCount}`)]);
        throw new HumanError('No network.', 'retry', { nature: 'passing' });
      },
      {
        onState: ({ trouble }) => {
          if (trouble?.message !== troubles.at(-1)) troubles.push(trouble?.message);
        },
      },
    );

    assert.deepEqual(texts, ['a', 'gap 5', 'gap 6', 'gap 7', 'gap 8', 'gap 9']);
    assert.deepEqual(troubles, [undefined, 'No network.', undefined]);
  });

  it('ends on a lasting failure', async () => {
    const source = new MemorySource([], 10);

    const ending = runTail(source, () => {
      throw new HumanError('Gone.');
    });

    await assert.rejects(ending, { message: 'Gone.' });
  });

  it('keeps its memory flat over ten minutes of 500 events a second, and loses none @slow', async () => {
    let received = 0;
    let last = '';
    // Generate events on demand, as the whole log would be too large to hold.
    const perSecond = 500;
    const source = new MemorySource([], 1);
    source.read = async function* (_stream, { range = { from: 0, to: 0 } }) {
      await Promise.resolve();
      const first = Math.max(0, Math.ceil(((range.from - nowMs) * perSecond) / 1000));
      const end = Math.floor(((Math.min(range.to, clock.nowMs()) - nowMs) * perSecond) / 1000);
      for (let from = first; from < end; from += 10_000) {
        const events = [];
        for (let index = from; index < Math.min(end, from + 10_000); index++) {
          events.push(event(nowMs + (index * 1000) / perSecond, `event ${index}`));
        }
        yield { events, next: 'next' };
      }
      if (clock.nowMs() > nowMs + 600_000) stopping.abort();
    };
    const heaps: number[] = [];
    const { signal } = stopping;
    for await (const events of tailEvents({
      source,
      cluster,
      streams: ['hsm-a'],
      sinceMs: () => nowMs,
      maxKnown: 50_000,
      clock,
      signal,
    })) {
      for (const {
        event: { message },
      } of events) {
        assert.equal(message, `event ${received++}`);
        last = message;
      }
      if (received >= (heaps.length + 1) * 75_000) heaps.push(usedHeap());
    }

    assert.equal(last, `event ${received - 1}`);
    assert.ok(received >= 600 * perSecond, `${received} events`);
    // The look-back window is already full at the first measurement.
    const growth = heaps.at(-1)! - heaps[0]!;
    assert.ok(heaps.length >= 4);
    assert.ok(growth < 4e6, `${Math.round(growth / 1e6)} MB more`);
  });
});

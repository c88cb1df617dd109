/** Soak test: tails 500 events per second for an hour on a virtual clock. */
import type { LogSource } from '../../src/sources/model/logSource';
import type { StoredEvent } from '../../src/sources/model/logGroup';
import { tailEvents } from '../../src/sources/tail/tail';
import { usedMemory } from '../fixtures/usedMemory';
import { VirtualClock } from '../fixtures/virtualClock';
import { auditEvents } from './fixtures/auditLog';
import { amount } from './measure';
import { countWords, printReport, runBench, timeWords } from './report';

const perSecond = amount(500, 5);
const durationSeconds = 3600;
const startMs = 1_750_000_000_000;
const seed = 20_210_304;
const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined };
/** The allowed memory growth from minute 10 to minute 60. */
const maxGrowth = 1.1;

/** A stream that generates events on demand. */
function endlessSource(clock: VirtualClock): LogSource {
  const texts: string[] = [];
  for (const text of auditEvents(seed)) {
    if (texts.push(text) === perSecond) break;
  }
  const event = (index: number): StoredEvent => ({
    timestamp: startMs + (index * 1000) / perSecond,
    message: `${texts[index % perSecond] ?? ''}\nNo ${index}`,
  });
  const nothing = (): AsyncIterable<never> => {
    throw new Error('Only the stream is asked for.');
  };
  return {
    clusters: nothing,
    streams: nothing,
    async *read(_stream, { range = { from: startMs, to: startMs } }) {
      await Promise.resolve();
      const first = Math.max(0, Math.ceil(((range.from - startMs) * perSecond) / 1000));
      const end = Math.floor(((Math.min(range.to, clock.nowMs()) - startMs) * perSecond) / 1000);
      for (let from = first; from < end; from += 3000) {
        const count = Math.min(3000, end - from);
        yield { events: Array.from({ length: count }, (_, at) => event(from + at)), next: 'next' };
      }
    },
    async *liveTail(_cluster, { signal }) {
      yield { events: [], isSampled: false };
      for (;;) {
        const first = Math.floor(((clock.nowMs() - startMs) * perSecond) / 1000);
        await clock.sleep(1000, signal);
        yield {
          events: Array.from({ length: perSecond }, (_, at) => ({
            streamName: 'hsm-a',
            event: event(first + at),
          })),
          isSampled: false,
        };
      }
    },
  };
}

async function soak(): Promise<void> {
  const clock = new VirtualClock(startMs);
  const stopping = new AbortController();
  let received = 0;
  const heaps: number[] = [];
  const began = performance.now();
  const { signal } = stopping;
  const source = endlessSource(clock);
  const streams = ['hsm-a'];
  for await (const batch of tailEvents({
    source,
    cluster,
    streams,
    sinceMs: () => startMs,
    clock,
    signal,
  })) {
    received += batch.length;
    const minutes = Math.floor((clock.nowMs() - startMs) / 60_000);
    if (minutes >= 10 * (heaps.length + 1)) heaps.push(usedMemory());
    if (minutes >= durationSeconds / 60) stopping.abort();
  }
  const [first = 0] = heaps;
  const last = heaps.at(-1) ?? 0;
  const due = Math.floor(((clock.nowMs() - startMs) * perSecond) / 1000);
  printReport(
    'Tail',
    [`${perSecond} events a second for an hour, live, on a clock that does not wait.`],
    [
      {
        what: 'Memory after an hour',
        measured: `${countWords(last / 1e6)} MB`,
        beside: {
          what: 'After ten minutes',
          measured: `${countWords(first / 1e6)} MB`,
          ratio: last / first,
        },
        goal: { words: `≤ ${maxGrowth} times`, met: last / first <= maxGrowth },
      },
      {
        what: 'Events that came, each once',
        measured: countWords(received),
        beside: { what: 'Events there were', measured: countWords(due), ratio: received / due },
        goal: { words: 'all', met: received === due },
      },
      { what: 'Time for the hour', measured: timeWords(performance.now() - began) },
    ],
  );
}

runBench(soak);

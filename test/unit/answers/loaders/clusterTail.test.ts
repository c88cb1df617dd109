import assert from 'node:assert/strict';
import { followCluster } from '../../../../src/answers/loaders/clusterTail';
import { StreamIndexes } from '../../../../src/answers/loaders/streamIndexes';
import type { Clock } from '../../../../src/sources/clock';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import type { LiveOptions, LiveUpdate, LogSource } from '../../../../src/sources/model/logSource';
import { clientRecord } from '../../../fixtures/clientLines';
import { steadyEvent } from '../../../fixtures/steadyCluster';
import { VirtualClock } from '../../../fixtures/virtualClock';
import { MemorySource } from '../../sources/fetch/memorySource';
import { stream } from '../../sources/fetch/scratchCache';

const startMs = Date.UTC(2026, 2, 2);

/** A stream that gains an event every second. */
class TickingSource extends MemorySource {
  sessions = 0;

  constructor(
    private readonly clock: Clock,
    private readonly eventAt: (sequence: number, timestamp: number) => StoredEvent,
  ) {
    super([], 100);
  }

  // oxlint-disable-next-line typescript/require-await -- the contract is asynchronous
  override async *streams(): AsyncIterable<never> {
    yield { items: [{ ...stream, kind: 'hsm' }], hasMore: false } as never;
  }

  async *liveTail(_cluster: unknown, { signal }: LiveOptions): AsyncIterable<LiveUpdate> {
    this.sessions++;
    yield { events: [], isSampled: false };
    for (let sequence = 0; ; sequence++) {
      await this.clock.sleep(1000, signal);
      const event = this.eventAt(sequence, this.clock.nowMs());
      yield { events: [{ streamName: stream.name, event }], isSampled: false };
    }
  }
}

describe('Live in a cluster’s tab', () => {
  function follow(
    logs: StreamIndexes,
    source: LogSource,
    clock: Clock,
    onEvents: () => Promise<unknown>,
    signal: AbortSignal,
  ): Promise<void> {
    const viewer = { wantsLive: () => true, isVisible: () => true, isViewed: () => true };
    return followCluster(
      logs,
      { viewer },
      {
        ...{ cluster: stream.cluster, source: () => source, clock, signal },
        isActive: () => true,
        readAtMs: startMs,
        onStatus: () => undefined,
        onEvents: () => onEvents().then(() => undefined),
      },
    );
  }

  it('stops after two million events, keeps them, and starts no further session', async () => {
    const clock = new VirtualClock(startMs);
    const source = new TickingSource(clock, (sequence, ms) => steadyEvent(0, sequence, ms));
    const logs = new StreamIndexes();
    logs.countLiveEvents(2_000_000 - 3);
    const { signal } = new AbortController();
    for (let times = 0; times < 2; times++) {
      await assert.rejects(
        follow(logs, source, clock, () => logs.index(), signal),
        /Live has stopped, because it has added 2 million events/,
      );
    }
    assert.deepEqual([logs.indexed.logs[0]?.log.length, source.sessions], [3, 1]);
  });

  it('publishes client lines together if indexing them takes long', async () => {
    const virtual = new VirtualClock(startMs);
    let workedMs = 0;
    const clock: Clock = {
      nowMs: () => virtual.nowMs() + workedMs,
      sleep: (ms, signal) => virtual.sleep(ms, signal),
    };
    const source = new TickingSource(clock, (_, timestamp) => ({
      timestamp,
      message: clientRecord(),
    }));
    const logs = new StreamIndexes();
    const stopping = new AbortController();
    const published: number[] = [];
    const onEvents = async (): Promise<void> => {
      workedMs += 450;
      await logs.index();
      if (published.push(logs.indexed.clients?.[0]?.log.length ?? 0) === 4) stopping.abort();
    };
    await follow(logs, source, clock, onEvents, stopping.signal);
    assert.ok(published[3]! >= 12, published.join());
  });
});

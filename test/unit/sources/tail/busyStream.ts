import type { Clock } from '../../../../src/sources/clock';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import type { LiveSource } from './liveSource';

export const nowMs = 1_750_000_000_000;

export const event = (timestamp: number, message: string): StoredEvent => ({ timestamp, message });

/** An endless stream: each page takes 100 ms and adds an event. */
export function busyStream(source: LiveSource, clock: Clock): { pages: number; seconds: number } {
  const busy = { pages: 0, seconds: 0 };
  const stored: StoredEvent[] = [];
  const read = source.read.bind(source);
  source.add('busy');
  source.add('quiet');
  source.read = async function* (stream, options) {
    if (stream.name !== 'busy') {
      yield* read(stream, options);
      return;
    }
    // The stream has no events before the tail.
    if (options.direction === 'older') return;
    for (let from = options.range?.from ?? 0; ;) {
      options.signal?.throwIfAborted();
      await clock.sleep(100);
      stored.push(event(clock.nowMs(), `busy ${busy.pages++}`));
      const events = stored.filter(({ timestamp }) => timestamp >= from);
      from = clock.nowMs() + 1;
      yield { events, next: String(busy.pages) };
    }
  };
  return busy;
}

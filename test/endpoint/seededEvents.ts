import { seededRandom } from './seededRandom';
import type { SeedEvent } from './store';

/** Generates events 0 to 2 s apart, from `start` (Unix ms). Some share a millisecond. */
export function seededEvents(count: number, start: number, seed = 1): SeedEvent[] {
  const random = seededRandom(seed);
  let timestamp = start;
  return Array.from({ length: count }, (_, i) => {
    if (i > 0 && random() > 0.2) timestamp += Math.floor(random() * 2000);
    return { timestamp, message: `event ${i}\nseed ${seed}` };
  });
}

/** The fields of an event that every read operation returns. */
export function timeAndMessage(event: {
  readonly timestamp?: number | undefined;
  readonly message?: string | undefined;
}) {
  return { timestamp: event.timestamp, message: event.message };
}

import { setTimeout as sleep } from 'node:timers/promises';

/** The time source, replaceable in tests. */
export interface Clock {
  nowMs(): number;
  /** Rejects with an `AbortError` if the signal aborts first. */
  sleep(milliseconds: number, signal?: AbortSignal): Promise<void>;
}

export const systemClock: Clock = {
  nowMs: () => Date.now(),
  sleep: (milliseconds, signal) => sleep(milliseconds, undefined, { signal }),
};

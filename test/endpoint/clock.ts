import { setTimeout as sleep } from 'node:timers/promises';

export interface Clock {
  nowMs(): number;
  /** Rejects if the signal aborts first. */
  sleep(milliseconds: number, signal: AbortSignal): Promise<void>;
}

/** The real clock. Its timers do not keep the process alive; the waiting client does. */
export const systemClock: Clock = {
  nowMs: () => Date.now(),
  sleep: (milliseconds, signal) => sleep(milliseconds, undefined, { signal, ref: false }),
};

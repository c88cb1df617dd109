import { setTimeout as sleep } from 'node:timers/promises';
import { waitMs } from './timeouts';

/**
 * Waits until a condition holds.
 * @param what the condition in words, for the error
 * @throws Error if it does not hold in time
 */
export async function until(
  what: string,
  holds: () => boolean | Promise<boolean>,
  withinMs = waitMs,
): Promise<void> {
  const deadline = Date.now() + withinMs;
  while (!(await holds())) {
    if (Date.now() > deadline) throw new Error(`Not within ${withinMs} ms: ${what}.`);
    await sleep(20);
  }
}

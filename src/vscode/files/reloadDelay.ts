/** The minimum delay before a changed log is reloaded. */
export const minReloadDelayMs = 300;

/** Spend at most a fifth of the time reloading a file that keeps growing. */
const delayFactor = 5;

/** A build that appears to need more was interrupted by system sleep. */
const maxDelayMs = 30_000;

/** The start and end of a view's build, including reading its logs, in Unix ms. */
export interface BuildTime {
  readonly sinceMs: number;
  readonly untilMs: number;
}

/**
 * The delay in ms before the views of a changed file are rebuilt.
 * @param builds the last completed build of each view
 * @param begunMs the start of a later build, which may still be running, in Unix ms
 */
export function reloadDelayMs(
  builds: readonly BuildTime[],
  begunMs: number | undefined,
  nowMs: number,
): number {
  const delays = builds.map(
    ({ sinceMs, untilMs }) =>
      Math.min(delayFactor * (untilMs - sinceMs), maxDelayMs) -
      (nowMs - Math.max(sinceMs, begunMs ?? sinceMs)),
  );
  return Math.min(Math.max(minReloadDelayMs, ...delays), maxDelayMs);
}

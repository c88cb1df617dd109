/** How long a log that changes rests before it is read anew, in ms. */
export const restMs = 300;

/** A file that grows all the time is read and decoded anew for a fifth of it at most. */
const share = 5;

/** What seemed to take longer was interrupted: the machine slept. In ms. */
const mostRestMs = 30_000;

/** When a view was made, in Unix ms: from the reading of its logs to its text. */
export interface MadeIn {
  readonly since: number;
  readonly until: number;
}

/**
 * How long to wait, in ms, before views of a file that was written to are made anew.
 *
 * @param made when each of them was made the last time
 * @param begun when the last making of them began, which may not be done yet; undefined for none since those
 * @param now both in Unix ms
 */
export function restBeforeReading(
  made: readonly MadeIn[],
  begun: number | undefined,
  now: number,
): number {
  const rests = made.map(
    ({ since, until }) =>
      Math.min(share * (until - since), mostRestMs) - (now - Math.max(since, begun ?? since)),
  );
  return Math.min(Math.max(restMs, ...rests), mostRestMs);
}

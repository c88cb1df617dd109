/** About 1 ms of work. */
const eventsPerStep = 131_072;

/**
 * Processes a range of events in batches, yielding after each. `work` is a plain function because
 * V8 runs loops inside generators many times slower.
 * @param work receives each range [from, to)
 * @param size events per batch; lower it if the work is more than comparing numbers
 */
export function* inBatches(
  from: number,
  to: number,
  work: (from: number, to: number) => void,
  size = eventsPerStep,
): Generator<undefined, void, undefined> {
  for (let next = from; next < to; next += size) {
    work(next, Math.min(next + size, to));
    yield;
  }
}

/** So many events are worked on between two steps: about a millisecond. */
const eventsOfStep = 131_072;

/**
 * Works on very many events in steps. The work itself is a plain function, as the engine runs loops within generators many
 * times slower.
 *
 * @param work is told from which event on, and up to which one without that
 * @param size how many events are one step, where the work on each is more than comparing numbers
 */
export function* inParts(
  from: number,
  to: number,
  work: (from: number, to: number) => void,
  size = eventsOfStep,
): Generator<undefined, void, undefined> {
  for (let next = from; next < to; next += size) {
    work(next, Math.min(next + size, to));
    yield;
  }
}

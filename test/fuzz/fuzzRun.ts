import { seededRandom } from '../../generators/sample/random';
import { checkContainer, mutatedContainer } from './checkContainer';
import { checkIndex } from './checkIndex';
import { eventPool, mutatedLog } from './mutatedLog';

/** A failing log and how to reproduce it. */
export interface Fault {
  readonly seed: number;
  readonly log: number;
  /** For containers, one character per byte. */
  readonly text: string;
  readonly message: string;
}

/** The event pool is regenerated after this many logs. */
const logsPerPool = 20_000;

/** One in this many logs is wrapped in a container. */
const logsPerContainer = 8;

/** Checks mutated logs endlessly. Log `n` is deterministic for a given seed. */
export function* fuzzRun(
  seed: number,
  first = 0,
): Generator<{ readonly log: number; readonly events: number } | Fault, never, undefined> {
  let pool = eventPool(seed + Math.floor(first / logsPerPool));
  for (let log = first; ; log++) {
    if (log % logsPerPool === 0) pool = eventPool(seed + log / logsPerPool);
    const random = seededRandom(seed + Math.imul(log, 0x2545f491));
    const isContainer = log % logsPerContainer === logsPerContainer - 1;
    const input = isContainer ? mutatedContainer(random, pool) : mutatedLog(random, pool);
    try {
      const events =
        typeof input === 'string' ? checkIndex(input, random) : checkContainer(input, random);
      yield { log, events };
    } catch (error) {
      const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
      const text = typeof input === 'string' ? input : input.bytes.toString('latin1');
      yield { seed, log, text, message };
    }
  }
}

/** Tests on a sample of events whether they contradict the id of one HSM. */
import { getOrAdd } from '../../../log/collections/maps';
import { partitionOf } from '../../../log/event/sessionHandle';
import type { EventTable } from '../../../log/table/eventTable';
import { maxClockSetbackUsecs } from './singleHsm';

export interface SampledEvent {
  /** As its record has it. */
  readonly stream: string | undefined;
  readonly boot: number;
  readonly sequence: number;
  readonly partition: number;
  readonly timeUsecs: number;
  readonly isEndMarker: boolean;
}

/** Every HSM is sampled at the same sequence numbers, so that a number that is used twice shows. */
const samplingInterval = 64;
/** Each boot and partition in a piece also gives this many events from its beginning, and its last. */
const leadingSamples = 16;

export function* sampleEvents(table: EventTable): Iterable<SampledEvent> {
  for (const { piece, rows, first } of table.parts()) {
    const samples = new Map<number, number[]>();
    for (let at = 0; at < rows; at++) {
      const key = (piece.reboots[at] ?? 0) * 256 + partitionOf(piece.sessions[at] ?? 0);
      const own = getOrAdd(samples, key, () => []);
      const sequence = piece.sequences[own.at(-1) ?? 0] ?? 0;
      if (own.length > leadingSamples && sequence % samplingInterval !== 0) own.pop();
      own.push(at);
    }
    for (const at of [...samples.values()].flat()) {
      const row = first + at;
      const [boot, timeUsecs] = [Number(table.rebootCounter(row)), table.timeUsecs(row)];
      const sequence = Number(table.sequence(row));
      // An event that is cut before its response may have lost digits.
      if (table.responseCode(row) === undefined || Number.isNaN(boot + sequence + timeUsecs))
        continue;
      const partition = partitionOf(table.exactSession(row) ?? 0);
      const isEndMarker = table.opcode(row) === 'END_MARKER_OPCODE';
      yield { stream: table.stream(row), boot, sequence, partition, timeUsecs, isEndMarker };
    }
  }
}

/**
 * Whether another partition logs at the same time, after an end marker, or with a lower reboot
 * counter. Partitions that share one run of numbers are one HSM's, as with a damaged handle.
 */
export function hasOtherPartition(events: SampledEvent[]): boolean {
  events.sort((one, other) => one.timeUsecs - other.timeUsecs || one.boot - other.boot);
  const left = new Set<string>();
  let before: SampledEvent | undefined;
  let [hasEnded, takeTurns, numbersFall] = [false, false, false];
  for (const event of events) {
    const { boot, partition, sequence } = event;
    if (before !== undefined && partition !== 0 && partition !== before.partition) {
      takeTurns ||= left.add(`${before.boot} ${before.partition}`).has(`${boot} ${partition}`);
      numbersFall ||= boot === before.boot && sequence <= before.sequence;
      if (hasEnded || boot < before.boot || (takeTurns && numbersFall)) return true;
    }
    if (partition !== 0) before = event;
    hasEnded ||= event.isEndMarker;
  }
  return false;
}

/** The stricter test for a word: boots follow each other, and each has one partition and uses each number once. */
export function fitOneHsm(events: SampledEvent[]): boolean {
  events.sort((one, other) => one.boot - other.boot || one.sequence - other.sequence);
  return events.every(({ boot, sequence, partition, timeUsecs }, at) => {
    const before = events[at - 1];
    if (before === undefined) return true;
    if (before.boot !== boot) return before.timeUsecs <= timeUsecs;
    if (partition !== 0 && before.partition !== 0 && partition !== before.partition) return false;
    if (before.sequence === sequence) return before.timeUsecs === timeUsecs;
    return before.timeUsecs <= timeUsecs + maxClockSetbackUsecs;
  });
}

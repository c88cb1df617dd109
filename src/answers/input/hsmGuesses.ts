/** An id that is found by its form is a guess, since `hsm-investigation` has that form too. */
import { maxClockSetbackUsecs } from '../../cluster/record/replay/singleHsm';
import { enterStreams } from '../../log/containers/unwrappedPart';
import { hsmIdIn, isUsualHsmId } from '../../log/syntax/hsmId';
import { partitionOf } from '../../log/event/sessionHandle';
import { addTo, getOrAdd } from '../../log/collections/maps';
import type { EventTable } from '../../log/table/eventTable';
import type { LogPart } from '../../log/table/logPart';

/** What names the events of a file, besides their records. The object identifies the file. */
export interface FileNames {
  /** A name that is no guess: that of a saved log stream, or the one that the user gave. */
  readonly known?: string | undefined;
  readonly inPath?: string | undefined;
  /** Whether `inPath` is from the file's own name, not from a folder or an archive. */
  readonly isOwn?: boolean;
}

interface SampledEvent {
  /** As its record has it. */
  readonly stream: string | undefined;
  readonly boot: number;
  readonly sequence: number;
  readonly partition: number;
  readonly timeUsecs: number;
}

interface SampledFile {
  readonly events: SampledEvent[];
  readonly guesses: Set<string | undefined>;
}

/** Tests guessed ids against the events. One that would join different HSMs names none of them. */
export class HsmGuesses {
  private readonly files = new Map<FileNames, SampledFile>();
  private readonly refuted = new Set<string | undefined>();

  add(file: FileNames, { log, guesses }: LogPart): void {
    const own = getOrAdd(this.files, file, (): SampledFile => ({ events: [], guesses: new Set() }));
    for (const event of sampleEvents(log.table)) own.events.push(event);
    for (const guess of guesses ?? []) own.guesses.add(guess);
  }

  /** Tests all that was added. Events that lose an id may get another, which is tested in turn. */
  test(): void {
    for (let count = -1; count < this.refuted.size;) {
      count = this.refuted.size;
      for (const id of [...this.findWrongIds()]) this.refuted.add(id);
    }
  }

  /** The stream of the events whose records name none. */
  defaultName({ known, inPath, isOwn }: FileNames): string | undefined {
    const id = this.refuted.has(inPath) ? undefined : inPath;
    return isOwn ? (id ?? known) : (known ?? id);
  }

  /** Removes the refuted ids from a part. Do not use the given part afterwards. */
  correct(file: FileNames, part: LogPart): LogPart {
    const { log, guesses = [] } = part;
    if ([...guesses].every((id) => this.keptStream(file, id) === id)) return part;
    return {
      ...part,
      log: enterStreams(log, (row) => this.keptStream(file, log.table.stream(row))),
    };
  }

  /** A record's stream, unless it is a refuted guess, or the same guess throughout a file named after another HSM. */
  private keptStream(file: FileNames, stream: string | undefined): string | undefined {
    const guesses = this.files.get(file)?.guesses;
    if (!guesses?.has(stream)) return stream;
    const ownId = hsmIdIn((file.isOwn ? this.defaultName(file) : file.known) ?? '');
    const isBeaten = guesses.size === 1 && ownId !== undefined && ownId !== stream;
    return isBeaten || this.refuted.has(stream) ? undefined : stream;
  }

  private *findWrongIds(): Iterable<string> {
    const byId = new Map<string, SampledEvent[]>();
    const firstIds = new Map<string, string>();
    for (const [file, { events, guesses }] of this.files) {
      // The replay would give a file's only remaining id to the events that have lost theirs.
      const [left, other] = [...guesses].filter((id) => !this.refuted.has(id));
      const hasUnnamed = guesses.size > 1 && this.defaultName(file) === undefined;
      if (hasUnnamed && left !== undefined && other === undefined) yield left;
      for (const event of events) {
        const id = hsmIdIn(this.keptStream(file, event.stream) ?? this.defaultName(file) ?? '');
        if (id === undefined) continue;
        addTo(byId, id, event);
        // A folder is not one HSM's if it also holds the events of another, whatever their name.
        if (file.inPath !== undefined && file.inPath !== id) addTo(byId, file.inPath, event);
        const key = [event.boot, event.sequence, event.partition, event.timeUsecs].join();
        const idOfCopy = getOrAdd(firstIds, key, () => id);
        // A copy under a word must not cost the original its id. Under two real ids, it is a fault.
        if (idOfCopy !== id) yield* [id, idOfCopy].filter((one) => !isUsualHsmId(one));
      }
    }
    for (const [id, events] of byId) if (!fitOneHsm(events)) yield id;
  }
}

/** Every HSM is sampled at the same sequence numbers, so that a number that is used twice shows. */
const samplingInterval = 64;
/** This many events are also taken from the beginning of each boot and partition in a piece. */
const leadingSamples = 16;

function* sampleEvents(table: EventTable): Iterable<SampledEvent> {
  let row = 0;
  for (const { piece, rows } of table.parts()) {
    const counts = new Map<number, number>();
    for (let at = 0; at < rows; at++, row++) {
      const sequence = piece.sequences[at] ?? 0;
      const partition = partitionOf(piece.sessions[at] ?? 0);
      const key = (piece.reboots[at] ?? 0) * 256 + partition;
      const count = counts.get(key) ?? 0;
      if (count < leadingSamples) counts.set(key, count + 1);
      else if (sequence % samplingInterval !== 0 && at < rows - 1) continue;
      const [boot, timeUsecs] = [Number(table.rebootCounter(row)), table.time(row)];
      // An event that is cut before its response may have lost digits.
      const isWhole = table.sequence(row) !== undefined && table.responseCode(row) !== undefined;
      if (isWhole && !Number.isNaN(boot + timeUsecs))
        yield { stream: table.stream(row), boot, sequence, partition, timeUsecs };
    }
  }
}

export function mayBeOfOneHsm(table: EventTable): boolean {
  return fitOneHsm([...sampleEvents(table)]);
}

/** An HSM's boots follow each other, and each has one partition and uses each number once. */
function fitOneHsm(events: SampledEvent[]): boolean {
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

/** An id that is found by its form is a guess, since `hsm-investigation` has that form too. */
import {
  fitOneHsm,
  hasOtherPartition,
  type SampledEvent,
  sampleEvents,
} from '../../cluster/record/replay/hsmSamples';
import { enterStreams } from '../../log/containers/unwrappedPart';
import { hasHsmId, hsmIdIn, isUsualHsmId } from '../../log/syntax/hsmId';
import { addTo, getOrAdd } from '../../log/collections/maps';
import type { LogPart } from '../../log/table/logPart';
import { hsmInPath, namesInPath, streamOfFileName } from '../../sources/files/pathNames';

/** What names the events of a file, besides their records. The object identifies the file. */
export interface FileNames {
  /** A name that is no guess: that of a saved log stream, or the one that the user gave. */
  readonly known?: string | undefined;
  readonly inPath?: string | undefined;
  /** Whether the file itself is named after `inPath`, and not only its folder or archive. */
  readonly isOwn?: boolean;
}

interface SampledFile {
  readonly events: SampledEvent[];
  readonly guesses: Set<string | undefined>;
  /** Whether any event has no guessed stream. */
  hasOthers?: boolean;
}

/** Tests guessed ids against the events. One that would join different HSMs names none of them. */
export class HsmGuesses {
  private readonly files = new Map<FileNames, SampledFile>();
  private readonly refuted = new Set<string | undefined>();

  add(file: FileNames, { log, guesses }: Pick<LogPart, 'log' | 'guesses'>): void {
    const own = getOrAdd(this.files, file, (): SampledFile => ({ events: [], guesses: new Set() }));
    for (const event of sampleEvents(log.table)) {
      own.events.push(event);
      own.hasOthers ||= guesses?.has(event.stream) !== true;
    }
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
  correct<Part extends Pick<LogPart, 'log' | 'guesses'>>(file: FileNames, part: Part): Part {
    const { log, guesses = [] } = part;
    if ([...guesses].every((id) => this.keptStream(file, id) === id)) return part;
    return {
      ...part,
      log: enterStreams(log, (row) => this.keptStream(file, log.table.stream(row))),
    };
  }

  /**
   * A record's stream, unless it is a refuted guess. If all records of a file have the same guess, and the file
   * is named after another HSM, the name wins, because the guess may be a fixed tag that was added to every record.
   */
  private keptStream(file: FileNames, stream: string | undefined): string | undefined {
    const { guesses, hasOthers } = this.files.get(file) ?? {};
    // A word before only some events is no fixed tag.
    if (!guesses?.has(stream) || (hasOthers && !hasHsmId(stream ?? ''))) return stream;
    const ownId = hsmIdIn((file.isOwn ? this.defaultName(file) : file.known) ?? '');
    const isBeaten = guesses.size === 1 && ownId !== undefined && ownId !== stream;
    return isBeaten || this.refuted.has(stream) ? undefined : stream;
  }

  private *findWrongIds(): Iterable<string> {
    const byId = new Map<string, SampledEvent[]>();
    const firstIds = new Map<string, string>();
    for (const [file, { events, guesses }] of this.files) {
      // The replay gives a file's only id to the events that have none.
      const [left, other] = [...guesses].filter((id) => !this.refuted.has(id));
      const otherwise = this.defaultName(file) ?? (other === undefined ? left : undefined);
      for (const event of events) {
        const id = hsmIdIn(this.keptStream(file, event.stream) ?? otherwise ?? '');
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
    for (const [id, events] of byId)
      if (hasOtherPartition(events) || (!isUsualHsmId(id) && !fitOneHsm(events))) yield id;
  }
}

/** @param given the stream name to use if the file name gives none */
export function findFileNames(file: string, given: string | undefined): FileNames {
  const known = namesInPath(file).stream ?? given;
  const inPath = hsmInPath(file);
  return { known, inPath, isOwn: !!inPath && inPath === streamOfFileName(file) };
}

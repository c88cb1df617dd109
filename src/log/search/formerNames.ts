/** The names that HSMs had in earlier versions, which stored rules, reviews, baselines and searches use. */
import { lastPathPart } from '../syntax/streamNames';
import { guessedHsm, hsmIdIn } from '../syntax/hsmId';
import { partitionOf } from '../event/sessionHandle';
import { addTo, getOrAdd } from '../collections/maps';
import type { EventTable } from '../table/eventTable';
import type { FormerReadings } from '../table/formerReading';
import { tallyOf } from '../table/pieceTally';
import { formatHex } from '../text/exactNumber';

export interface NamedTable {
  readonly table: EventTable;
  readonly name: string;
  /** Undefined for a log that was fetched. */
  readonly fileName?: string | undefined;
  /** An event's HSM, if the table lacks it. */
  readonly streamOf?: ((row: number) => string | undefined) | undefined;
  readonly formerOf?: FormerReadings | undefined;
}

/** A file that has events of an HSM, and is not named after it. */
export interface FormerSource {
  readonly file: string;
  readonly partition: string;
  readonly timeUsecs: number;
}

/** Up to version 0.5.0, an HSM whose id was not recognised had one of these names. */
export const formerNamings: readonly ((source: FormerSource, id: string) => string)[] = [
  ({ file }) => file,
  ({ partition }) => guessedHsm(partition),
  ({ partition, file }) => guessedHsm(partition, file),
  ({ partition, file }) => `${file} ${partition}`,
  (_, id) => `${id}]`,
  (_, id) => `[${id}]`,
];

export class FormerNames {
  private sources: Map<string, FormerSource[]> | undefined;
  private words: Map<string, Set<string>> | undefined;
  private readonly answers = new Map<string, boolean>();

  constructor(private readonly logs: readonly NamedTable[]) {}

  of(hsm: string): readonly string[] {
    // Up to version 0.3.0, a guessed HSM was named after its log: `all.log 0x7`.
    const [, partition, own] = /^hsm-(0x[\da-f]{1,2})(?: \((.*)\))?$/s.exec(hsm) ?? [];
    const names = partition
      ? this.logs.map(({ name }) => `${own ?? name} ${partition}`)
      : this.sourcesOf(hsm).flatMap((source) => formerNamings.map((name) => name(source, hsm)));
    return [...names, ...this.wordsOf(hsm)];
  }

  /** Up to version 0.15.2, any word before its events was taken for an HSM's name, such as `INFO`. */
  wordsOf(hsm: string): readonly string[] {
    return [...((this.words ??= findWords(this.logs)).get(hsm) ?? [])];
  }

  /** Whether a former name passes a test. Cached by `key`, because a search asks again for each file. */
  matches(hsm: string, key: string, test: (name: string) => boolean): boolean {
    return getOrAdd(this.answers, `${key} ${hsm}`, () => this.of(hsm).some(test));
  }

  /** In time order. The files of one HSM went by the name of the first. */
  sourcesOf(hsm: string): readonly FormerSource[] {
    return (this.sources ??= findSources(this.logs)).get(hsm) ?? [];
  }
}

function findWords(logs: readonly NamedTable[]): Map<string, Set<string>> {
  const words = new Map<string, Set<string>>();
  for (const { table, name, streamOf, formerOf } of logs) {
    // The first event decides whether words are taken out of a log's prefixes.
    if (table.length === 0 || formerOf?.(0) === undefined) continue;
    for (let row = 0; row < table.length; row++) {
      const word = formerOf(row)?.stream;
      const hsm = streamOf?.(row) ?? table.stream(row) ?? name;
      if (word !== undefined && word !== hsm) getOrAdd(words, hsm, () => new Set()).add(word);
    }
  }
  return words;
}

function findSources(logs: readonly NamedTable[]): Map<string, FormerSource[]> {
  const sources = new Map<string, FormerSource[]>();
  for (const { table, name, fileName: file } of logs) {
    if (file === undefined) continue;
    for (const { piece, rows } of table.parts()) {
      for (const { number, at } of tallyOf(piece, rows).boots) {
        const hsm = piece.vocabulary.boot(number)?.stream ?? name;
        if (hsmIdIn(hsm) !== hsm || lastPathPart(file).includes(hsm)) continue;
        const session = piece.sessions.find(
          (one, row) => piece.reboots[row] === number && partitionOf(one) !== 0,
        );
        const partition = formatHex(partitionOf(session ?? 0));
        addTo(sources, hsm, { file, partition, timeUsecs: piece.times[at] ?? NaN });
      }
    }
  }
  for (const own of sources.values()) own.sort((one, other) => one.timeUsecs - other.timeUsecs);
  return sources;
}

import { EventTable } from './eventTable';
import { Indexer } from '../scan/indexer';
import type { LogBytes } from '../scan/logBytes';
import { Scanner } from '../scan/scanner';
import type { TablePiece } from '../scan/tablePiece';
import type { Vocabulary } from '../scan/vocabulary';
import { atOnce, type Steps } from '../collections/slices';

/** The thread's only scanner (see `instantiateWasm`), and the indexer whose rows it holds. */
let shared: Scanner | undefined;
let holder: Indexer | undefined;

/**
 * Logs that are indexed one after the other and share a vocabulary: the files of a folder, the parts of a pipe. In a
 * small log, learning the opcodes and names takes longer than scanning.
 */
export class LogSeries {
  private vocabulary: Vocabulary | undefined;

  /** @param maxWords a new vocabulary starts at this size, by default long before the scanner runs out of numbers */
  constructor(private readonly maxWords = 2048) {}

  /**
   * Indexes a range, as `Indexer` does. Other logs may be indexed between its steps.
   * @returns the line number at its end
   */
  *index(
    log: LogBytes,
    from: number,
    to: number,
    line: number,
    add: (piece: TablePiece) => void,
  ): Steps<number> {
    const scanner = (shared ??= new Scanner());
    const indexer = new Indexer(log, from, to, scanner, line, add);
    try {
      for (;;) {
        if (holder !== indexer) {
          holder?.pause();
          holder = indexer;
          this.prepare(scanner);
        }
        if (!indexer.step()) return indexer.line;
        yield;
      }
    } finally {
      if (holder === indexer) holder = undefined;
    }
  }

  private prepare(scanner: Scanner): void {
    const { vocabulary } = scanner;
    if (vocabulary === this.vocabulary && vocabulary.size < this.maxWords) scanner.clearRows();
    else scanner.begin();
    this.vocabulary = scanner.vocabulary;
  }
}

/** Where to resume indexing. */
export interface IndexFrom {
  /** New rows are appended to this table. */
  readonly table: EventTable;
  /** The start of a line outside any event, and its line number. */
  readonly offset: number;
  readonly line: number;
  readonly series?: LogSeries | undefined;
  /** Whether the table has the rows of an earlier version of the log. See `EventTable.extend`. */
  readonly isGrowing?: boolean;
}

/** Indexes a log in one pass, without keeping its text. `length` is in the log's units: bytes or code units */
export function indexBytes(log: LogBytes, length: number, from?: Partial<IndexFrom>): EventTable {
  return atOnce(indexSteps(log, length, from));
}

/** Like `indexBytes`, but in steps of about 512 KiB. */
export function* indexSteps(
  log: LogBytes,
  length: number,
  {
    table = new EventTable(),
    offset = 0,
    line = 0,
    series = new LogSeries(),
    isGrowing = false,
  }: Partial<IndexFrom> = {},
): Steps<EventTable> {
  yield* series.index(log, offset, length, line, (piece) => {
    if (isGrowing) table.extend(piece);
    else table.add(piece);
  });
  return table;
}

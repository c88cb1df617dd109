import { EventTable } from './eventTable';
import { Indexer } from '../scan/indexer';
import type { LogBytes } from '../scan/logBytes';
import { Scanner } from '../scan/scanner';
import { compiledScan } from '../scan/scanMemory';
import type { Vocabulary } from '../scan/vocabulary';
import { atOnce } from '../slices';

/** Scanners are pooled because creating one takes longer than indexing a small log. */
const idleScanners: Scanner[] = [];

/** A series starts a new vocabulary at this size, long before the scanner runs out of numbers. */
const maxWords = 2048;

/**
 * Logs that are indexed one after the other and share a vocabulary: the files of a folder, the parts of a pipe. In a
 * small log, learning the opcodes and names takes longer than scanning.
 */
export class LogSeries {
  private vocabulary: Vocabulary | undefined;

  /** Prepares a scanner for the next log. */
  prepare(scanner: Scanner): void {
    const { vocabulary } = scanner;
    if (vocabulary === this.vocabulary && vocabulary.size < maxWords) scanner.clearRows();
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
}

/** Indexes a log in one pass, without keeping its text. `length` is in the log's units: bytes or code units */
export function indexBytes(log: LogBytes, length: number, from?: Partial<IndexFrom>): EventTable {
  return atOnce(indexSteps(log, length, from));
}

/** Like `indexBytes`, but yields the growing table about every 512 KiB. */
export function* indexSteps(
  log: LogBytes,
  length: number,
  {
    table = new EventTable(),
    offset = 0,
    line = 0,
    series = new LogSeries(),
  }: Partial<IndexFrom> = {},
): Generator<EventTable, EventTable, undefined> {
  const scanner = idleScanners.pop() ?? new Scanner(compiledScan());
  try {
    series.prepare(scanner);
    const indexing = new Indexer(log, offset, length, scanner, line, (piece) => {
      table.add(piece);
    });
    while (indexing.step()) yield table;
  } finally {
    if (idleScanners.length < 2) idleScanners.push(scanner);
  }
  return table;
}

import { EventTable } from './eventTable';
import { Indexing } from '../scan/indexing';
import { TextBytes, type LogBytes } from '../scan/logBytes';
import { Scanner } from '../scan/scanner';
import { compiledScan } from '../scan/scanMemory';
import { Vocabulary } from '../scan/vocabulary';
import { atOnce } from '../slices';

/** Scanners that wait for work: making one takes longer than indexing a small log. */
class IdleScanners {
  private module: object | undefined;
  private readonly idle: Scanner[] = [];

  /** Lends a scanner for as long as the work takes. */
  lend(): Scanner {
    return this.idle.pop() ?? new Scanner((this.module ??= compiledScan()));
  }

  giveBack(scanner: Scanner): void {
    if (this.idle.length < 2) this.idle.push(scanner);
  }
}

/** The only thing here that outlives a call. It holds nothing of a log. */
const scanners = new IdleScanners();

/** A series starts a new vocabulary at this size, long before the scanner runs out of numbers. */
const mostWords = 2048;

/**
 * Logs that are indexed one after the other and share a vocabulary: the files of a folder, the parts of a pipe. In a
 * small log, learning the opcodes and names takes longer than scanning.
 */
export class LogSeries {
  private vocabulary: Vocabulary | undefined;

  /** Prepares a scanner for the next log. */
  vocabularyFor(scanner: Scanner): Vocabulary {
    const { vocabulary } = this;
    if (vocabulary && vocabulary === scanner.vocabulary && vocabulary.size < mostWords) {
      scanner.clearRows();
      return vocabulary;
    }
    this.vocabulary = new Vocabulary();
    scanner.begin(this.vocabulary);
    return this.vocabulary;
  }
}

/** Indexes a text in one pass: a row an event, nothing kept of the text. */
export function indexLog(text: string): EventTable {
  return indexBytes(new TextBytes(text), text.length);
}

/** Where a part of a log begins that is indexed behind the rows of a table. */
export interface IndexFrom {
  /** Gets the rows; those it has already stay before them. */
  readonly table: EventTable;
  /** The beginning of a line with no event open, and the number of that line. */
  readonly offset: number;
  readonly line: number;
  readonly series?: LogSeries | undefined;
}

/** Indexes a log of so many units (bytes or code units). */
export function indexBytes(log: LogBytes, length: number, from?: Partial<IndexFrom>): EventTable {
  return atOnce(indexSteps(log, length, from));
}

/** The same in steps of about half a megabyte. After each the table has the rows found so far. */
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
  const scanner = scanners.lend();
  try {
    const vocabulary = series.vocabularyFor(scanner);
    const indexing = new Indexing(log, offset, length, scanner, vocabulary, line, (piece) => {
      table.add(piece);
    });
    while (indexing.step()) yield table;
  } finally {
    scanners.giveBack(scanner);
  }
  return table;
}

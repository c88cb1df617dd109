import { Indexer } from '../../audit/scan/indexer';
import type { LogBytes } from '../../audit/scan/logBytes';
import type { Scanner } from '../../audit/scan/scanner';
import type { PieceParts, TablePiece } from '../../audit/scan/tablePiece';
import type { Vocabulary, VocabularyDelta } from '../../audit/scan/vocabulary';
import type { FilePart, FileParts, PartPlan } from './fileParts';

/** A worker's `workerData`. */
export interface WorkerTask {
  /** The compiled scanner. */
  readonly module: object;
  readonly descriptor: number;
  readonly plan: PartPlan;
  /** Shared by all threads: see `Counter`. */
  readonly counters: Int32Array;
}

/** Indexes into `counters`. */
export const Counter = {
  /** The next unclaimed part. */
  nextPart: 0,
  isStopped: 1,
  /** The number of parts consumed. */
  read: 2,
  /** How far workers may run ahead of `read`. */
  ahead: 3,
} as const;

/** What a worker sends for each part that it has indexed. */
export interface PartMessage {
  readonly number: number;
  readonly part: FilePart;
  readonly lines: number;
  readonly pieces: readonly Omit<PieceParts, 'vocabulary'>[];
  readonly news: VocabularyDelta;
}

/** The rows of a part. Lines are relative to its start. */
export interface IndexedPart {
  readonly part: FilePart;
  readonly pieces: readonly PieceParts[];
  /** The number of newlines in the part. */
  readonly lines: number;
}

/** Claims the next part; undefined if none is left or indexing has stopped. */
export function takePart(counters: Int32Array, parts: FileParts): number | undefined {
  if (Atomics.load(counters, Counter.isStopped) !== 0) return undefined;
  const part = Atomics.add(counters, Counter.nextPart, 1);
  return part < parts.count ? part : undefined;
}

/** Backpressure: blocks a worker so that parts do not pile up for a slow consumer. */
export function waitForTurn(counters: Int32Array, part: number): void {
  for (;;) {
    const read = Atomics.load(counters, Counter.read);
    const isWanted = part < read + Atomics.load(counters, Counter.ahead);
    if (isWanted || Atomics.load(counters, Counter.isStopped) !== 0) return;
    Atomics.wait(counters, Counter.read, read);
  }
}

/** Indexes a part in steps. */
export function* indexPart(
  log: LogBytes,
  part: FilePart,
  scanner: Scanner,
  vocabulary: Vocabulary,
): Generator<undefined, IndexedPart, undefined> {
  const pieces: TablePiece[] = [];
  const { from, to } = part;
  const indexing = new Indexer(log, from, to, scanner, vocabulary, 0, (piece) =>
    pieces.push(piece),
  );
  while (indexing.step()) yield;
  return { part, pieces, lines: indexing.line };
}

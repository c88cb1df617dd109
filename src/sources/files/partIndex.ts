import { certainStart } from '../../audit/scan/certainStart';
import { Indexer } from '../../audit/scan/indexer';
import type { LogBytes } from '../../audit/scan/logBytes';
import { compiledScan } from '../../audit/scan/scanMemory';
import { Scanner } from '../../audit/scan/scanner';
import type { PieceParts, TablePiece } from '../../audit/scan/tablePiece';
import { Vocabulary, type VocabularyDelta } from '../../audit/scan/vocabulary';
import type { FilePart } from './fileParts';
import type { PartJob } from './partJob';

/** What a worker sends for each part that it has indexed. */
interface PartMessage {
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

/**
 * Indexes the parts of an audit log.
 * @param module the compiled scanner
 */
export function auditJob(module = compiledScan()): PartJob<IndexedPart, PartMessage> {
  const vocabulary = new Vocabulary();
  const scanner = new Scanner(module);
  scanner.begin(vocabulary);
  return {
    worker: 'indexWorker.js',
    setup: module,
    partStart: certainStart,
    index: (log, part) => indexPart(log, part, scanner, vocabulary),
    send: ({ part, pieces, lines }) => ({
      message: {
        part,
        lines,
        pieces: pieces.map(({ form, buffer }) => ({ form, buffer })),
        news: vocabulary.takeDelta(),
      },
      buffers: pieces.map(({ buffer }) => buffer),
    }),
    receiver() {
      const theirs = new Vocabulary();
      return ({ part, lines, pieces, news }) => {
        theirs.add(news);
        return { part, lines, pieces: pieces.map((piece) => ({ ...piece, vocabulary: theirs })) };
      };
    },
  };
}

/** Indexes a part in steps. */
function* indexPart(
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

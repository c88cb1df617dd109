import { certainStart } from '../../log/scan/certainStart';
import { Indexer } from '../../log/scan/indexer';
import type { LogBytes } from '../../log/scan/logBytes';
import { compiledScan } from '../../log/scan/scanMemory';
import { Scanner } from '../../log/scan/scanner';
import type { PieceParts, TablePiece } from '../../log/scan/tablePiece';
import { Vocabulary, type VocabularyDelta } from '../../log/scan/vocabulary';
import type { Steps } from '../../log/slices';
import type { FilePart } from './fileParts';
import type { PartJob } from './partJob';

/** What a worker sends for each part that it has indexed. */
interface PartMessage {
  readonly part: FilePart;
  readonly lines: number;
  readonly pieces: readonly PieceMessage[];
}

interface PieceMessage extends Omit<PieceParts, 'vocabulary'> {
  /** Whether `news` add to the vocabulary of the previous piece, or start another. */
  readonly isSameVocabulary: boolean;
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
  const scanner = new Scanner(module);
  let sent: Vocabulary | undefined;
  const packed = ({ form, buffer, vocabulary }: PieceParts): PieceMessage => {
    const isSameVocabulary = vocabulary === sent;
    sent = vocabulary;
    return { form, buffer, isSameVocabulary, news: vocabulary.takeDelta() };
  };
  return {
    worker: 'indexWorker.js',
    setup: module,
    partStart: certainStart,
    index: (log, part) => indexPart(log, part, scanner),
    send: ({ part, pieces, lines }) => ({
      message: { part, lines, pieces: pieces.map(packed) },
      buffers: pieces.map(({ buffer }) => buffer),
    }),
    receiver() {
      let vocabulary = new Vocabulary();
      const unpacked = ({ form, buffer, isSameVocabulary, news }: PieceMessage): PieceParts => {
        if (!isSameVocabulary) vocabulary = new Vocabulary();
        vocabulary.add(news);
        return { form, buffer, vocabulary };
      };
      return ({ part, lines, pieces }) => ({ part, lines, pieces: pieces.map(unpacked) });
    },
  };
}

/** Indexes a part in steps. */
function* indexPart(log: LogBytes, part: FilePart, scanner: Scanner): Steps<IndexedPart> {
  const pieces: TablePiece[] = [];
  const { from, to } = part;
  const indexing = new Indexer(log, from, to, scanner, 0, (piece) => pieces.push(piece));
  while (indexing.step()) yield;
  return { part, pieces, lines: indexing.line };
}

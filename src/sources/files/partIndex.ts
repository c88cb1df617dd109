import { findSplitPoint } from '../../log/scan/splitPoints';
import type { LogBytes } from '../../log/scan/logBytes';
import type { PieceParts, TablePiece } from '../../log/scan/tablePiece';
import { Vocabulary, type VocabularyDelta } from '../../log/scan/vocabulary';
import type { Steps } from '../../log/collections/slices';
import { LogSeries } from '../../log/table/indexLog';
import type { FilePart } from './fileParts';
import { hasEscapeByte } from './lateColours';
import type { PartJob } from './partJob';

/** What a worker sends for each part that it has indexed. */
interface PartMessage {
  readonly part: FilePart;
  readonly lines: number;
  readonly hasEscape: boolean;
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
  /** Whether it may have colour codes. */
  readonly hasEscape: boolean;
}

/** Indexes the parts of an audit log. */
export function createAuditJob(): PartJob<IndexedPart, PartMessage> {
  const series = new LogSeries(Infinity);
  let sent: Vocabulary | undefined;
  const pack = ({ form, buffer, vocabulary }: PieceParts): PieceMessage => {
    const isSameVocabulary = vocabulary === sent;
    sent = vocabulary;
    return { form, buffer, isSameVocabulary, news: vocabulary.takeDelta() };
  };
  return {
    worker: 'indexWorker.js',
    setup: {},
    partStart: findSplitPoint,
    index: (log, part) => indexPart(log, part, series),
    send: ({ pieces, ...others }) => ({
      message: { ...others, pieces: pieces.map(pack) },
      buffers: pieces.map(({ buffer }) => buffer),
    }),
    receiver() {
      let vocabulary = new Vocabulary();
      const unpack = ({ form, buffer, isSameVocabulary, news }: PieceMessage): PieceParts => {
        if (!isSameVocabulary) vocabulary = new Vocabulary();
        vocabulary.add(news);
        return { form, buffer, vocabulary };
      };
      return ({ pieces, ...others }) => ({ ...others, pieces: pieces.map(unpack) });
    },
  };
}

/** Indexes a part in steps. */
function* indexPart(log: LogBytes, part: FilePart, series: LogSeries): Steps<IndexedPart> {
  const pieces: TablePiece[] = [];
  let hasEscape = false;
  // Searching what the indexer reads saves a second pass over the file.
  const searched: LogBytes = {
    fill(target, offset) {
      const length = log.fill(target, offset);
      hasEscape ||= hasEscapeByte(target);
      return length;
    },
    text(start, end) {
      const decoded = log.text(start, end);
      hasEscape ||= decoded.text.includes('\u001b');
      return decoded;
    },
  };
  const lines = yield* series.index(searched, part.from, part.to, 0, (piece) => pieces.push(piece));
  return { part, pieces, lines, hasEscape };
}

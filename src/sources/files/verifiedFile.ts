import { pageSize, type ClientMemory } from '../../client/indexing/clientMemory';
import type { PieceBytes } from '../../client/indexing/pieceBytes';
import { replacedFileError, type ReopenedBytes } from './fileBytes';

/** Bytes of a file, and the checksums they had when their lines were classified. */
export interface SummedRange {
  readonly offset: number;
  readonly length: number;
  readonly checksums: Int32Array;
}

const maxReadAhead = 1 << 16;

/**
 * Rereads a client log, and returns only bytes that have not changed. After a rewrite in place
 * (logrotate's copytruncate), a password could be where a harmless line was.
 */
export class VerifiedFile {
  private buffer = new Uint8Array(0);
  /** The part of a range that is in `buffer`. */
  private window: { range: SummedRange; from: number; to: number } | undefined;
  private last: SummedRange | undefined;

  constructor(
    private readonly file: ReopenedBytes,
    private readonly memory: Pick<ClientMemory, 'checksums'>,
  ) {}

  /**
   * Adds the next range of the file.
   * @throws ChangedFile if the previous one has changed: this one might start inside a new line
   */
  add(range: SummedRange): PieceBytes {
    if (this.last !== undefined) this.load(this.last, this.last.length - 1, this.last.length);
    this.window = undefined;
    const { offset, length } = (this.last = range);
    return { offset, length, read: (start, end) => this.read(range, start, end) };
  }

  private read(range: SummedRange, start: number, end: number): Uint8Array {
    let { from, to } = this.window?.range === range ? this.window : { from: 0, to: 0 };
    if (start < from || end > to) {
      // The window grows while reading moves forward.
      const ahead = Math.min(2 * (to - from), maxReadAhead);
      const isNext = start >= from && start < to + ahead;
      ({ from, to } = this.load(range, start, isNext ? Math.max(end, start + ahead) : end));
    }
    return this.buffer.subarray(start - from, Math.min(end, to) - from);
  }

  private load(range: SummedRange, start: number, end: number): { from: number; to: number } {
    const page = Math.floor(Math.max(0, start) / pageSize);
    const from = page * pageSize;
    const to = Math.min(range.length, Math.ceil(end / pageSize) * pageSize);
    this.window = undefined;
    if (this.buffer.length < to - from) this.buffer = new Uint8Array(to - from);
    const bytes = this.buffer.subarray(0, to - from);
    this.file.fill(bytes, range.offset + from);
    if (this.memory.checksums(bytes).some((sum, at) => sum !== range.checksums[page + at]))
      throw replacedFileError(this.file.path);
    this.window = { range, from, to };
    return this.window;
  }
}

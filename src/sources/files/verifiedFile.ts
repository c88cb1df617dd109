import { pageSize, type ClientMemory } from '../../log/client/indexing/clientMemory';
import type { PieceBytes } from '../../log/client/indexing/pieceBytes';
import { replacedFileError, type ReopenedBytes } from './fileBytes';

/** Bytes of a file, and the checksums they had when their lines were classified. */
export interface ChecksummedRange {
  readonly offset: number;
  readonly length: number;
  readonly checksums: Int32Array;
}

/** Verified bytes of a range. */
interface Window {
  readonly from: number;
  readonly bytes: Uint8Array;
}

const maxReadAhead = 1 << 16;
/** Sorted by time, the concatenated logs of several hosts are read in as many places. */
const maxWindows = 32;
const empty: Window = { from: 0, bytes: new Uint8Array(0) };

/**
 * Rereads a client log, and returns only bytes that have not changed. After a rewrite in place
 * (logrotate's copytruncate), a password could be where a harmless line was. So client text must
 * never be reread in any other way.
 */
export class VerifiedFile {
  private readonly windows = new Map<ChecksummedRange, Window>();
  private last: ChecksummedRange | undefined;

  constructor(
    private readonly file: ReopenedBytes,
    private readonly memory: Pick<ClientMemory, 'checksums'>,
  ) {}

  /**
   * Adds the next range of the file.
   * @throws ChangedFile if the previous one has changed: this one might start inside a new line
   */
  add(range: ChecksummedRange): PieceBytes {
    if (this.last !== undefined) this.load(this.last, this.last.length - 1, this.last.length);
    const { offset, length } = (this.last = range);
    return { offset, length, read: (start, end) => this.read(range, start, end) };
  }

  private read(range: ChecksummedRange, start: number, end: number): Uint8Array {
    const { windows } = this;
    let { from, bytes } = windows.get(range) ?? empty;
    if (start < from || end > from + bytes.length) {
      // The window grows while reading moves forward.
      const ahead = Math.min(2 * bytes.length, maxReadAhead);
      const isNext = start >= from && start < from + bytes.length + ahead;
      const to = isNext ? Math.max(end, start + ahead) : end;
      const [replaced = range] =
        windows.has(range) || windows.size < maxWindows ? [] : windows.keys();
      const spare = windows.get(replaced)?.bytes.buffer;
      windows.delete(replaced);
      ({ from, bytes } = this.load(range, start, to, spare));
      windows.set(range, { from, bytes });
    }
    return bytes.subarray(start - from, end - from);
  }

  /** Reads whole pages, into `spare` if they fit. */
  private load(
    range: ChecksummedRange,
    start: number,
    end: number,
    spare = empty.bytes.buffer,
  ): Window {
    const page = Math.floor(Math.max(0, start) / pageSize);
    const from = page * pageSize;
    const length = Math.min(range.length, Math.ceil(end / pageSize) * pageSize) - from;
    const bytes = new Uint8Array(
      length > spare.byteLength ? new ArrayBuffer(length + pageSize) : spare,
      0,
      length,
    );
    this.file.fill(bytes, range.offset + from);
    if (this.memory.checksums(bytes).some((sum, at) => sum !== range.checksums[page + at]))
      throw replacedFileError(this.file.path);
    return { from, bytes };
  }
}

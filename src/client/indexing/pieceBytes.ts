import type { LogBytes } from '../../audit/scan/logBytes';
import { textOf } from './rowTexts';

/** Reading this many lines one by one takes about as long as reading all. */
const maxSingleReads = 64;

/** The bytes of a piece, in memory or still in their file. Offsets are within the piece. */
export class PieceBytes {
  private reads = 0;

  /** @param offset where they are in the file */
  constructor(
    private source: Uint8Array | LogBytes,
    readonly offset: number,
    readonly length: number,
  ) {}

  fill(target: Uint8Array, start: number): Uint8Array {
    const { source } = this;
    if (source instanceof Uint8Array) target.set(source.subarray(start, start + target.length));
    else source.fill(target, this.offset + start);
    return target;
  }

  slice(start = 0, end = this.length): Uint8Array {
    if (this.source instanceof Uint8Array) return this.source.subarray(start, end);
    if (++this.reads === maxSingleReads) this.source = this.fill(new Uint8Array(this.length), 0);
    return this.fill(new Uint8Array(end - start), start);
  }

  text(start: number, end: number): string {
    return textOf(this.slice(start, end));
  }

  upTo(end: number): PieceBytes {
    return new PieceBytes(this.source, this.offset, end);
  }
}

import { compileWasm, instantiateWasm } from '../../wasm';
import { clientModule } from '../clientModule';

type Area = 'learned' | 'source' | 'output' | 'clock';
type Column = 'ids' | 'unmatched' | 'kinds' | 'starts' | 'lengths' | 'lines' | 'times' | 'threads';
type Count =
  | 'maxRows'
  | 'plainIds'
  | 'rowCount'
  | 'kindCount'
  | 'unmatchedCount'
  | 'frequent'
  | 'hasUnreadTimes';

/** The exports of assembly/client.ts. */
type ClientExports = Readonly<
  Record<Area | `${Area}Room` | Column | Count, { readonly value: number }>
> & {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly begin: (lineEnd: number, zoneMs: number) => void;
  readonly match: (from: number, to: number) => number;
  readonly checksum: (from: number, to: number) => number;
  readonly addClue: (length: number, set: number) => void;
  readonly addPattern: (at: number, bucket: number) => void;
  readonly forgetPatterns: () => void;
  readonly print: (
    template: number,
    start: number,
    line: number,
    offset: number,
    ms: number,
    to: number,
  ) => number;
};

/** Bytes per checksum. */
export const pageSize = 1 << 12;

let program: object | undefined;

/** An instance of assembly/client.ts, and views of its memory. */
export class ClientMemory {
  readonly exports = instantiateWasm((program ??= compileWasm(clientModule))) as ClientExports;
  readonly source = this.area('source');
  readonly output = this.area('output');
  /** The minute that templates print, as `2026-03-12T03:12`. */
  readonly clock = this.area('clock');
  private readonly learned = this.area('learned');
  private used = 0;

  /**
   * Stores a pattern or template.
   * @returns its offset; undefined if the memory is full
   */
  store(parts: readonly (Uint8Array | Int32Array)[]): number | undefined {
    const length = parts.reduce((sum, { byteLength }) => sum + byteLength, 0);
    if (this.used + length > this.learned.length) return undefined;
    for (const { buffer, byteOffset, byteLength } of parts) {
      this.learned.set(new Uint8Array(buffer, byteOffset, byteLength), this.used);
      this.used += byteLength;
    }
    return this.used - length;
  }

  /** Forgets all patterns and templates. */
  clear(): void {
    this.used = 0;
    this.exports.forgetPatterns();
  }

  /** Computes a checksum for each page. Overwrites `source`, unless the bytes already are at its start. */
  checksums(bytes: Uint8Array): Int32Array {
    const { source } = this;
    const sums = new Int32Array(Math.ceil(bytes.length / pageSize));
    for (let from = 0; from < bytes.length; from += source.length) {
      const some = bytes.subarray(from, from + source.length);
      if (some.buffer !== source.buffer) source.set(some);
      source.fill(0, some.length, some.length + pageSize);
      for (let at = 0; at < some.length; at += pageSize)
        sums[(from + at) / pageSize] = this.exports.checksum(at, at + pageSize);
    }
    return sums;
  }

  column<View>(
    name: Column,
    type: new (buffer: ArrayBuffer, offset: number, length: number) => View,
  ): View {
    const { exports } = this;
    return new type(exports.memory.buffer, exports[name].value, exports.maxRows.value);
  }

  private area(name: Area): Uint8Array {
    const { exports } = this;
    return new Uint8Array(exports.memory.buffer, exports[name].value, exports[`${name}Room`].value);
  }
}

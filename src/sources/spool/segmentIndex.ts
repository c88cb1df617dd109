/** Locates each event of a segment. Parallel arrays, in log order. */
export interface SegmentIndex {
  /** Unix ms. */
  readonly timestamps: Float64Array;
  /** Bytes from the start of the text file. */
  readonly offsets: Uint32Array;
  readonly lengths: Uint32Array;
}

export const bytesAnEvent = 16;

export function encodeIndex({ timestamps, offsets, lengths }: SegmentIndex): Uint8Array {
  const parts = [timestamps, offsets, lengths];
  return Buffer.concat(
    parts.map(({ buffer, byteOffset, byteLength }) => Buffer.from(buffer, byteOffset, byteLength)),
  );
}

export function decodeIndex(bytes: Uint8Array, events: number): SegmentIndex {
  // Copy to get 8-byte alignment.
  const { buffer } = Uint8Array.from(bytes);
  return {
    timestamps: new Float64Array(buffer, 0, events),
    offsets: new Uint32Array(buffer, 8 * events, events),
    lengths: new Uint32Array(buffer, 12 * events, events),
  };
}

/** Returns the first row at or after a time, or the row count if there is none. */
export function rowAtTime({ timestamps }: SegmentIndex, time: number): number {
  let low = 0;
  let high = timestamps.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((timestamps[middle] ?? 0) < time) low = middle + 1;
    else high = middle;
  }
  return low;
}

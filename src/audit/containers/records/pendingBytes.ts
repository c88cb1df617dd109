/**
 * Bytes decoded at a time. A string above 128 kB needs fresh pages from the kernel, which is slow.
 */
const maxPortionLength = 1 << 16;

/** A buffer of unread chunks, concatenated lazily. */
export class PendingBytes {
  private parts: Uint8Array[] = [];
  private total = 0;
  /** The chunk being added, and how much of it has been. */
  private chunk: Uint8Array = new Uint8Array(0);
  private added = 0;

  get length(): number {
    return this.total;
  }

  /**
   * Appends in portions, so the buffer never exceeds `limit`.
   * @param onPortion called after each portion; must drop bytes if the buffer is full
   */
  add(bytes: Uint8Array, limit: number, onPortion: () => void): void {
    this.chunk = bytes;
    for (this.added = 0; this.added < bytes.length;) {
      const at = this.added;
      const size = Math.min(maxPortionLength - (at % maxPortionLength), limit - this.total);
      const portion = bytes.subarray(at, at + size);
      // No copy is needed if all pending bytes come from this chunk.
      if (this.total <= at) this.parts = [bytes.subarray(at - this.total, at + portion.length)];
      else this.parts.push(portion);
      this.total += portion.length;
      this.added += portion.length;
      onPortion();
    }
  }

  get bytes(): Uint8Array {
    const [first, ...more] = this.parts;
    if (first === undefined) return new Uint8Array(0);
    if (more.length === 0) return first;
    const joined = new Uint8Array(this.total);
    let at = 0;
    for (const part of this.parts) {
      joined.set(part, at);
      at += part.length;
    }
    this.parts = [joined];
    return joined;
  }

  /** Like `bytes`, but includes the coming portions of the chunk if that needs no copy. */
  get available(): Uint8Array {
    return this.total <= this.added ? this.chunk.subarray(this.added - this.total) : this.bytes;
  }

  /** Discards the first `count` available bytes. */
  drop(count: number): void {
    this.added += Math.max(0, count - this.total);
    const rest = this.bytes.subarray(count);
    this.parts = rest.length === 0 ? [] : [rest];
    this.total = rest.length;
  }
}

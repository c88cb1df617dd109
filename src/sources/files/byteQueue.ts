import { appendBytes } from '../../log/syntax/byteText';

/** A buffered reader over a stream of byte chunks. */
export class ByteQueue {
  private rest: Uint8Array = new Uint8Array(0);
  private ended = false;
  private taken = 0;
  private arriving: Promise<void> | undefined;
  private readonly chunks: AsyncIterator<Uint8Array>;

  constructor(source: AsyncIterable<Uint8Array>) {
    this.chunks = source[Symbol.asyncIterator]();
  }

  /** The number of bytes consumed. */
  get offset(): number {
    return this.taken;
  }

  /** The number of bytes consumed or buffered. */
  get arrived(): number {
    return this.taken + this.rest.length;
  }

  /** Returns the next `count` bytes, or fewer at the end, without consuming them. */
  async peek(count: number): Promise<Uint8Array> {
    while (!this.ended && this.rest.length < count) await this.arrival();
    return this.rest.subarray(0, count);
  }

  /**
   * Waits for the next chunk. Callers share one promise, so an abandoned peek cannot lose a chunk.
   */
  private arrival(): Promise<void> {
    this.arriving ??= this.chunks.next().then((next) => {
      this.arriving = undefined;
      if (next.done === true) this.ended = true;
      else this.rest = appendBytes(this.rest, next.value);
    });
    return this.arriving;
  }

  /** Peeks at the buffered bytes, waiting only if there are none. Empty at the end. */
  async some(most: number): Promise<Uint8Array> {
    if (this.rest.length === 0) await this.peek(1);
    return this.rest.subarray(0, most);
  }

  /** Like `some`, but never waits. */
  buffered(most: number): Uint8Array {
    return this.rest.subarray(0, most);
  }

  take(count: number): void {
    this.rest = this.rest.subarray(count);
    this.taken += count;
  }

  /** Streams the remaining bytes, then closes the source. */
  async *all(): AsyncGenerator<Uint8Array, void, undefined> {
    try {
      while ((await this.some(1)).length > 0) {
        const next = this.rest;
        this.take(next.length);
        yield next;
      }
    } finally {
      await this.close();
    }
  }

  /** Closes the source. If a chunk is on its way, that happens once it arrives, and is not waited for. */
  async close(): Promise<void> {
    const closing = this.chunks.return?.();
    // A pipe may stay silent for ever, and nobody is left to hear of an error.
    if (this.arriving === undefined) await closing;
    else closing?.catch(() => undefined);
  }
}

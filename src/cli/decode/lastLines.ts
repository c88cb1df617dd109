import { LastChunks } from '../../log/collections/lastChunks';
import type { Io } from '../io';

const lineFeed = 0x0a;

/** Holds back the last lines of an output. Every format but raw prints an event as one line. */
export class LastLines implements Pick<Io, 'write'> {
  private readonly last: LastChunks<Buffer>;

  constructor(private readonly count: number) {
    // One more line end marks where the first line begins.
    this.last = new LastChunks(count + 1);
  }

  write(text: string | Uint8Array): Promise<void> {
    const bytes = Buffer.from(text);
    let lines = 0;
    for (let at = bytes.indexOf(lineFeed); at >= 0; at = bytes.indexOf(lineFeed, at + 1)) lines++;
    this.last.add(bytes, lines);
    return Promise.resolve();
  }

  async writeTo(io: Pick<Io, 'write'>): Promise<void> {
    const [first = Buffer.alloc(0), ...rest] = this.last.chunks;
    let start = 0;
    for (let lines = this.last.items; lines > this.count; lines--)
      start = first.indexOf(lineFeed, start) + 1;
    for (const bytes of [first.subarray(start), ...rest]) await io.write(bytes);
  }
}

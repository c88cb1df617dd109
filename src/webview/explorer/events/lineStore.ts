import type { LinesRequest } from '../messages';

/** Lines per request. */
const blockLength = 128;
/** The cache limit: a few hundred screens. */
const maxCachedLines = 100 * blockLength;

/** Caches the lines and requests of the table's current version. */
export class LineStore<Line> {
  private lines = new Map<number, Line>();
  private requested = new Set<number>();
  private count = 0;
  version = -1;

  /** @param send requests lines, some of which may be cached already */
  constructor(private readonly send: (request: LinesRequest) => void) {}

  reset(version: number): void {
    this.version = version;
    this.lines = new Map();
    this.requested = new Set();
  }

  /** Sets the number of lines. The block that was the last may have more now. */
  resize(count: number): void {
    this.requested.delete(Math.floor(this.count / blockLength));
    this.count = count;
  }

  get(line: number): Line | undefined {
    return this.lines.get(line);
  }

  add(version: number, first: number, lines: readonly Line[]): boolean {
    if (version !== this.version) return false;
    if (this.lines.size > maxCachedLines) this.reset(version);
    lines.forEach((line, index) => {
      if (!this.lines.has(first + index)) this.lines.set(first + index, line);
    });
    return true;
  }

  /** Requests the missing lines of [first, end) and prefetches a screen on each side. */
  request(first: number, end: number): void {
    const ahead = end - first;
    const from = Math.max(0, first - ahead);
    const to = Math.min(this.count, end + ahead);
    for (let line = from; line < to; line++) {
      const block = Math.floor(line / blockLength);
      if (this.lines.has(line) || this.requested.has(block)) continue;
      this.requested.add(block);
      const start = block * blockLength;
      const count = Math.min(blockLength, this.count - start);
      this.send({ type: 'lines', version: this.version, first: start, count });
    }
  }
}

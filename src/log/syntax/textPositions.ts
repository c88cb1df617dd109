import type { TextSpan } from './auditEvent';

/** A text position. Zero-based and in UTF-16 code units. */
export interface TextPosition {
  readonly offset: number;
  readonly line: number;
  readonly column: number;
}

/** Converts offsets in an excerpt that contains an event to spans in the whole log. */
export class SpanLocator {
  /** The line starts found so far, from the event's first line. */
  private readonly starts: number[];
  /** How far the text has been scanned for newlines. */
  private seen: number;

  /**
   * @param start where the event begins in `text`
   * @param position where it begins in the log
   */
  constructor(
    private readonly text: string,
    private readonly start: number,
    private readonly position: TextPosition,
  ) {
    this.starts = [start - position.column];
    this.seen = start;
  }

  /** The span of [start, end). Scans lazily, and never the same text twice. */
  span(start: number, end: number): TextSpan {
    for (; this.seen < start; this.seen++) {
      if (this.text.charCodeAt(this.seen) === 0x0a) this.starts.push(this.seen + 1);
    }
    let index = this.starts.length - 1;
    while (index > 0 && (this.starts[index] ?? 0) > start) index--;
    return {
      offset: this.position.offset + start - this.start,
      length: end - start,
      line: this.position.line + index,
      column: start - (this.starts[index] ?? 0),
    };
  }
}

/** Counts the newlines in [start, end). */
export function countLineEnds(text: string, start: number, end: number): number {
  // Bound the search: the next newline may be far beyond `end`.
  const part = text.slice(0, end);
  let count = 0;
  for (let at = part.indexOf('\n', start); at >= 0; at = part.indexOf('\n', at + 1)) count++;
  return count;
}

/** Tracks the line number for increasing offsets in a single pass. */
export class LineCounter {
  /** Zero-based. */
  line = 0;
  lineStart = 0;
  private nextEnd: number;

  constructor(private readonly text: string) {
    this.nextEnd = text.indexOf('\n');
  }

  /** Advances to an offset, which must not decrease. */
  goTo(offset: number): void {
    while (this.nextEnd >= 0 && this.nextEnd < offset) {
      this.line++;
      this.lineStart = this.nextEnd + 1;
      this.nextEnd = this.text.indexOf('\n', this.lineStart);
    }
  }
}

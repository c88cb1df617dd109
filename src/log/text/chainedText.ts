import { appendCompactly } from '../collections/maps';
import { lastAtOrBefore } from '../collections/binarySearch';
import type { LogText } from './logText';

/** Concatenates texts without copying them. */
export class ChainedText implements LogText {
  length = 0;
  private texts: LogText[] = [];
  private starts: number[] = [];
  private whole: string | undefined;

  add(text: LogText): void {
    this.whole = undefined;
    this.texts = appendCompactly(this.texts, text);
    this.starts = appendCompactly(this.starts, this.length);
    this.length += text.length;
  }

  /** Returns a copy with `last` appended. */
  followedBy(last: LogText): ChainedText {
    const longer = new ChainedText();
    for (const text of [...this.texts, last]) longer.add(text);
    return longer;
  }

  /** @param replace returns the same text in other storage, such as a file */
  replaceEach(replace: (text: LogText) => LogText): void {
    this.whole = undefined;
    this.texts = this.texts.map(replace);
  }

  charCodeAt(at: number): number {
    const index = lastAtOrBefore(this.starts, at);
    return this.texts[index]?.charCodeAt(at - (this.starts[index] ?? 0)) ?? NaN;
  }

  slice(start = 0, end = this.length): string {
    let text = '';
    this.eachPart(start, end, (part, from) => {
      text += part.slice(Math.max(0, start - from), end - from);
    });
    return text;
  }

  /** Visits the texts that overlap [start, end), each with its offset. */
  eachPart(start: number, end: number, visit: (part: LogText, from: number) => void): void {
    for (let index = lastAtOrBefore(this.starts, start); ; index++) {
      const from = this.starts[index] ?? end;
      if (from >= end) return;
      visit(this.texts[index] ?? '', from);
    }
  }

  toString(): string {
    return (this.whole ??= this.slice());
  }
}

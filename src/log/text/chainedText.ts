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

  /** Like `add`, but joins the text to the last one while that is shorter than `minLength`. */
  extend(text: string, minLength: number): void {
    const last = this.texts.at(-1);
    if (last === undefined || last.length >= minLength) {
      this.add(text);
      return;
    }
    this.truncate(this.length - last.length);
    // Unlike `+`, this makes a flat string, and not a tree with a node for each addition.
    this.add([last.toString(), text].join(''));
  }

  /** Removes everything from an offset on. */
  truncate(length: number): void {
    if (length >= this.length) return;
    const index = lastAtOrBefore(this.starts, length);
    const start = this.starts[index] ?? 0;
    const rest = this.slice(start, length);
    this.texts.length = this.starts.length = index;
    this.length = start;
    this.whole = undefined;
    if (rest !== '') this.add(rest);
  }

  /** A copy that shares the texts. */
  copy(): ChainedText {
    const copy = new ChainedText();
    copy.texts = this.texts.slice();
    copy.starts = this.starts.slice();
    copy.length = this.length;
    return copy;
  }

  /** Returns a copy with `last` appended. */
  followedBy(last: LogText): ChainedText {
    const longer = this.copy();
    longer.add(last);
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

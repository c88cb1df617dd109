/** The subset of `string` needed to read a log. `toString()` may be slow if it is not a string. */
export type LogText = Pick<string, 'length' | 'charCodeAt' | 'slice' | 'toString'>;

/** Concatenates texts without copying them. */
export class ChainedText implements LogText {
  length = 0;
  private readonly texts: LogText[] = [];
  private readonly starts: number[] = [];
  private whole: string | undefined;

  add(text: LogText): void {
    this.whole = undefined;
    this.texts.push(text);
    this.starts.push(this.length);
    this.length += text.length;
  }

  charCodeAt(at: number): number {
    const index = lastAtOrBefore(this.starts, at);
    return this.texts[index]?.charCodeAt(at - (this.starts[index] ?? 0)) ?? NaN;
  }

  slice(start = 0, end = this.length): string {
    let text = '';
    for (let index = lastAtOrBefore(this.starts, start); ; index++) {
      const from = this.starts[index] ?? end;
      if (from >= end) return text;
      text += this.texts[index]?.slice(Math.max(0, start - from), end - from) ?? '';
    }
  }

  toString(): string {
    return (this.whole ??= this.slice());
  }
}

/** Binary search: the last index whose number is at most `value`, or 0 if there is none. */
export function lastAtOrBefore(numbers: ArrayLike<number>, value: number): number {
  let low = 0;
  let high = numbers.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if ((numbers[middle] ?? 0) <= value) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Comparing whole chunks is fast. Only the first differing chunk is compared by character. */
const piece = 1 << 16;

/** The length of the common prefix. */
export function commonPrefixLength(one: string, other: string): number {
  const length = Math.min(one.length, other.length);
  let at = 0;
  while (at < length && one.slice(at, at + piece) === other.slice(at, at + piece)) at += piece;
  at = Math.min(at, length);
  while (at < length && one.charCodeAt(at) === other.charCodeAt(at)) at++;
  return at;
}

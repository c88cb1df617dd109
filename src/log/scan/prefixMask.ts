import { readPrefix } from '../syntax/linePrefix';
import { skipBlanks } from '../syntax/fieldLine';

const oneByte = new TextDecoder('latin1');
const blank = 0x20;
const ascii = /^[\0-\x7f]*$/;

/**
 * Replaces the prefixes that tools put before events with spaces, so that the scanner sees indented
 * events and stays on the fast path. Stream names from the prefixes are kept here.
 */
export class PrefixMask {
  /** Log offsets of the lines whose prefix names a stream, ascending. */
  private lines: number[] = [];
  private streams: string[] = [];
  private taken = 0;

  /**
   * Masks prefixes that are followed by `Time`. Others are left to the decoder.
   * @param input whole lines
   * @param offset the log offset of `input`
   * @returns the number of prefixes masked
   */
  blank(input: Uint8Array, offset: number): number {
    const text = oneByte.decode(input);
    let count = 0;
    let next: number;
    for (let time = text.indexOf('Time'); time >= 0; time = text.indexOf('Time', next)) {
      const line = text.lastIndexOf('\n', time) + 1;
      const end = text.indexOf('\n', time);
      // Check each line once: a malicious one may repeat the word endlessly.
      next = end < 0 ? text.length : end;
      const first = skipBlanks(text, line, time);
      const prefix = readPrefix(text, first);
      if (prefix === undefined || !text.startsWith('Time', prefix.end)) continue;
      if (!ascii.test(text.slice(first, prefix.end))) continue;
      input.fill(blank, first, prefix.end);
      count++;
      if (prefix.stream === undefined) continue;
      this.lines.push(offset + line);
      this.streams.push(prefix.stream);
    }
    return count;
  }

  /** Whether no stream names are pending. */
  get isEmpty(): boolean {
    return this.lines.length === 0;
  }

  /** The stream named on the line that starts at `offset`. Call with ascending offsets. */
  streamAt(offset: number): string | undefined {
    let line = this.lines[this.taken];
    while (line !== undefined && line < offset) line = this.lines[++this.taken];
    return line === offset ? this.streams[this.taken] : undefined;
  }

  /** Discards the entries before `offset`. */
  drop(offset: number): void {
    let count = this.taken;
    for (let line; (line = this.lines[count]) !== undefined && line < offset;) count++;
    this.lines.splice(0, count);
    this.streams.splice(0, count);
    this.taken = 0;
  }
}

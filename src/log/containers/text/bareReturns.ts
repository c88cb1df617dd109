import type { Unwrapper } from '../unwrapper';
import { ByteText, appendBytes } from '../../syntax/byteText';

/** Bytes sampled to detect CR-only line endings. */
const lineEndSample = 1 << 16;
/**
 * More CRs than this before the first LF must be line endings: a first line holds only the time.
 */
const maxInText = 4;

const lineFeed = 0x0a;
const carriageReturn = 0x0d;

/**
 * Whether a log uses CR-only line endings. A stray CR in an LF log is text, and a final LF added to
 * a CR log is ignored.
 * @param head the log's first bytes
 * @param isWhole whether the sample is complete
 * @returns undefined if more input is needed
 */
export function hasBareReturns(head: Uint8Array, isWhole: boolean): boolean | undefined {
  const sample = head.subarray(0, lineEndSample);
  const feed = sample.indexOf(lineFeed);
  if (feed < 0 && !isWhole && sample.length < lineEndSample) return undefined;
  const { text } = new ByteText(feed < 0 ? sample : sample.subarray(0, feed + 1));
  return withLineFeeds(text) !== text;
}

/** Converts CR-only line endings to LF in the start of a log. */
export function withLineFeeds(head: string): string {
  const feed = head.indexOf('\n');
  const first = feed < 0 ? head : head.slice(0, Math.max(0, feed - 1));
  const least = feed < 0 ? 1 : maxInText + 1;
  return first.split('\r', least + 1).length > least ? head.replaceAll('\r', '\n') : head;
}

/** Converts CR-only line endings to LF in a stream. Offsets do not change. */
export class LineFeeds implements Unwrapper {
  private hasBareReturns: boolean | undefined;
  /** Input buffered from the first CR until the line ending is known. */
  private held: Uint8Array = new Uint8Array(0);

  constructor(private readonly to: Unwrapper) {}

  push(bytes: Uint8Array): void {
    if (this.hasBareReturns !== undefined) {
      this.pass(bytes);
      return;
    }
    this.held = appendBytes(this.held, bytes);
    this.decide(false);
  }

  end(): void {
    this.decide(true);
    this.to.end();
  }

  private decide(isWhole: boolean): void {
    this.hasBareReturns = hasBareReturns(this.held, isWhole);
    if (this.hasBareReturns === undefined && this.held.includes(carriageReturn)) return;
    if (this.held.length > 0) this.pass(this.held);
    this.held = new Uint8Array(0);
  }

  private pass(bytes: Uint8Array): void {
    this.to.push(
      this.hasBareReturns === true
        ? bytes.map((byte) => (byte === carriageReturn ? lineFeed : byte))
        : bytes,
    );
  }
}

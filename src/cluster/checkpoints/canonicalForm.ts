/**
 * The bytes that a checkpoint hashes (docs/verify.md). Checkpoints are kept for years, so this form
 * must never change: test/fixtures/checkpoints/ holds its test vectors.
 */
import { readPrefix } from '../../log/syntax/linePrefix';
import { fieldLabels } from '../../log/syntax/labels';

/** An incremental SHA-256, such as that of `node:crypto`. */
export type HashFactory = () => {
  update(bytes: Uint8Array): unknown;
  digest(encoding: 'hex'): string;
};

const tab = 0x09;
const lineFeed = 0x0a;
const carriageReturn = 0x0d;
const space = 0x20;

function isBlank(code: number | undefined): boolean {
  return code === space || code === tab || code === carriageReturn;
}

function trimLine(line: string): string {
  let start = 0;
  let end = line.length;
  while (start < end && isBlank(line.charCodeAt(start))) start++;
  while (end > start && isBlank(line.charCodeAt(end - 1))) end--;
  return line.slice(start, end);
}

function withoutPrefix(line: string): string {
  return trimLine(line.slice(readPrefix(`${line} `, 0)?.end ?? 0));
}

const stringOrBlanks = /("(?:[^"\\]|\\.?)*"?)|[ \t\r]+/g;

/** An event's own lines, trimmed, each ending in LF. A certificate event is one line of compact JSON. */
export function canonicalText(eventText: string, isCertificate: boolean): string {
  let lines = eventText.split('\n').map(trimLine);
  const [first = ''] = lines;
  if (withoutPrefix(first) !== first) lines = lines.map(withoutPrefix);
  // A message that begins with a line break leaves its prefix below the event before it.
  else if (withoutPrefix(lines.at(-1) ?? '') === '') lines.pop();
  lines = lines.filter((line) => line !== '');
  return isCertificate
    ? `${lines.map((line) => line.replace(stringOrBlanks, '$1')).join('')}\n`
    : `${lines.join('\n')}\n`;
}

/**
 * Whether an audit event is no longer the text that the HSM wrote: it was rebuilt from columns,
 * which puts a space after `Time`, or it has lost its line breaks.
 */
export function isRebuilt(eventText: string): boolean {
  return /^Time : |^Time:[^\n]{0,40}usecs:\d+[^\S\n]+[A-Z][\w ]+ :/.test(
    canonicalText(eventText, false),
  );
}

const encoder = new TextEncoder();

/** Orders texts by their UTF-8 bytes. */
export function byBytes(one: string, other: string): number {
  const left = encoder.encode(one);
  const right = encoder.encode(other);
  const at = left.findIndex((byte, index) => byte !== right[index]);
  return at < 0 ? left.length - right.length : (left[at] ?? 0) - (right[at] ?? -1);
}

/** The most bytes that `BlockHasher.input` takes. */
export const hasherInputBytes = 1 << 17;
/** Spare bytes for an event's length, two line feeds, and copying four bytes at a time. */
const margin = 16;

/** The first four bytes of each label. No tool's prefix begins with these, or with a capital. */
const labelStarts: ReadonlySet<number> = new Set(
  fieldLabels.map(({ text }) => new DataView(encoder.encode(text).buffer).getInt32(0)),
);

/** Hashes one block after another. Each event is its length in decimal, LF, and its canonical text. */
export class BlockHasher {
  /** Where the caller puts the events for `addPlain`. */
  readonly input = new Uint8Array(hasherInputBytes + margin);
  private readonly output = new Uint8Array(hasherInputBytes + 2 * margin);
  private readonly inputWords = new DataView(this.input.buffer);
  private readonly outputWords = new DataView(this.output.buffer);
  private used = 0;
  private hash: ReturnType<HashFactory>;

  constructor(private readonly newHash: HashFactory) {
    this.hash = newHash();
  }

  /** @param text from `canonicalText` */
  add(text: string): void {
    const bytes = encoder.encode(text);
    this.flush();
    this.hash.update(encoder.encode(`${bytes.length}\n`));
    this.hash.update(bytes);
  }

  /**
   * The fast path: adds the audit event at [start, end) of `input` without making a string.
   * @returns false, having added nothing, unless it is ASCII and each line begins with a capital or a label
   */
  addPlain(start: number, end: number): boolean {
    if (this.used + end - start > hasherInputBytes) this.flush();
    const { input, output, inputWords, outputWords } = this;
    const text = this.used + digitsOf(end - start + 1) + 1;
    let to = text;
    for (let at = start; at < end; at++) {
      let code = input[at] ?? 0;
      if (code === lineFeed || isBlank(code)) continue;
      if ((code < 0x41 || code > 0x5a) && !labelStarts.has(inputWords.getInt32(at))) return false;
      for (; ; at++) {
        while (at + 4 <= end) {
          const word = inputWords.getInt32(at, true);
          outputWords.setInt32(to, word, true);
          // The lowest set bit is in the first byte that is a control character or not ASCII.
          const odd = ((word - 0x20202020) | word) & 0x80808080;
          if (odd !== 0) {
            const plain = (31 - Math.clz32(odd & -odd)) >> 3;
            at += plain;
            to += plain;
            break;
          }
          at += 4;
          to += 4;
        }
        code = at < end ? (input[at] ?? 0) : lineFeed;
        if (code === lineFeed) break;
        if (code > 0x7f) return false;
        output[to++] = code;
      }
      while (isBlank(output[to - 1])) to--;
      output[to++] = lineFeed;
    }
    const length = to - text;
    const lengthEnd = this.used + digitsOf(length);
    if (lengthEnd + 1 !== text) output.copyWithin(lengthEnd + 1, text, to);
    for (let at = lengthEnd - 1, rest = length; at >= this.used; at--, rest = (rest / 10) | 0)
      output[at] = 0x30 + (rest % 10);
    output[lengthEnd] = lineFeed;
    this.used = lengthEnd + 1 + length;
    return true;
  }

  /** Ends the block, and returns its hash in hexadecimal. */
  end(): string {
    this.flush();
    const digest = this.hash.digest('hex');
    this.hash = this.newHash();
    return digest;
  }

  private flush(): void {
    if (this.used > 0) this.hash.update(this.output.subarray(0, this.used));
    this.used = 0;
  }
}

function digitsOf(number: number): number {
  let digits = 1;
  for (let limit = 10; number >= limit; limit *= 10) digits++;
  return digits;
}

import { wideBlanks } from '../../text/blanks';
import { skipBlanks } from '../../text/fieldLine';

/**
 * Bytes as a text with one character a byte: what is looked for in it is ASCII, and its offsets are those
 * of the file, whatever its bytes mean or fail to mean. What has been found is decoded from the bytes.
 */
export class ByteText {
  /** Whether a character is a byte in UTF-8 too. */
  readonly isAscii: boolean;
  readonly text: string;

  /** @param ascii their text, where it is known to be ASCII */
  constructor(
    readonly bytes: Uint8Array,
    ascii?: string,
  ) {
    // ASCII, which most logs are, is decoded as UTF-8 many times sooner.
    const text = ascii ?? utf8.decode(bytes);
    // Any other character takes more bytes than it has units, and what is none becomes U+FFFD.
    this.isAscii = text.length === bytes.length && !text.includes('\ufffd');
    this.text = this.isAscii
      ? text
      : oneByte.decode(bytes).replace(blankBytes, (blank) => ' '.repeat(blank.length));
  }

  /** The text of [start, end); bytes that are no UTF-8 become U+FFFD. */
  decode(start = 0, end = this.bytes.length): string {
    return this.isAscii
      ? this.text.slice(start, end)
      : utf8.decode(this.bytes.subarray(start, end));
  }

  /** Whether [start, end) is blank, line ends included. */
  isBlank(start: number, end: number): boolean {
    for (let at = start; at < end; at++) {
      at = skipBlanks(this.text, at, end);
      if (at < end && this.text.charCodeAt(at) !== 0x0a) return false;
    }
    return true;
  }
}

// windows-1252 by another name: every byte is one character, and those below 0x80 are themselves.
const oneByte = new TextDecoder('latin1');
/** What is blank in text that was decoded is blank here too. */
const blankBytes = new RegExp(
  Array.from(wideBlanks, (one) => oneByte.decode(new TextEncoder().encode(one))).join('|'),
  'g',
);
const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });
const beyondAscii = /[^\0-\x7f]/;

const byteOf: ReadonlyMap<string, number> = new Map(
  Array.from(oneByte.decode(Uint8Array.from({ length: 256 }, (_, byte) => byte)), (one, byte) => [
    one,
    byte,
  ]),
);

/** What a piece of such a text says, where nobody knows its place any more. */
export function textOfBytes(piece: string): string {
  if (!beyondAscii.test(piece)) return piece;
  return utf8.decode(Uint8Array.from(piece, (one) => byteOf.get(one) ?? 0x3f));
}

/** Joins what is left over with what has arrived. */
export function joined(first: Uint8Array, second: Uint8Array): Uint8Array {
  if (first.length === 0) return second;
  const both = new Uint8Array(first.length + second.length);
  both.set(first);
  both.set(second, first.length);
  return both;
}

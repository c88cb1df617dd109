import { wideBlanks } from '../text/blanks';
import { skipBlanks } from './fieldLine';
import { concatArrays } from '../collections/typedArrays';

/**
 * A view of bytes with one character per byte, so string offsets equal file offsets whatever the
 * encoding. Search `text` for ASCII, then `decode` the range found.
 */
export class ByteText {
  readonly isAscii: boolean;
  readonly text: string;

  constructor(readonly bytes: Uint8Array) {
    // Most logs are ASCII, which the UTF-8 decoder handles many times faster.
    const text = utf8.decode(bytes);
    // Non-ASCII characters have more bytes than code units, and invalid bytes become U+FFFD.
    this.isAscii = text.length === bytes.length && !text.includes('\ufffd');
    this.text = this.isAscii
      ? text
      : oneByte.decode(bytes).replace(blankBytes, (blank) => ' '.repeat(blank.length));
  }

  /** Decodes [start, end). Invalid UTF-8 becomes U+FFFD. */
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

// Really windows-1252: one character per byte, with ASCII unchanged.
const oneByte = new TextDecoder('latin1');
/** The bytes of Unicode spaces, which must count as blank here too. */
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

/** Decodes a substring of `ByteText.text` whose offset is no longer known. */
export function decodeByteText(piece: string): string {
  if (!beyondAscii.test(piece)) return piece;
  return utf8.decode(Uint8Array.from(piece, (one) => byteOf.get(one) ?? 0x3f));
}

/** The size of a text in UTF-8. */
export function utf8Length(text: string): number {
  return beyondAscii.test(text) ? new TextEncoder().encode(text).length : text.length;
}

/** Concatenates two buffers, without copying if the first is empty. */
export function appendBytes(first: Uint8Array, second: Uint8Array): Uint8Array {
  return first.length === 0 ? second : concatBytes([first, second]);
}

export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  return concatArrays(Uint8Array, parts);
}

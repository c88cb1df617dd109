export interface TextEncoding {
  /** A `TextDecoder` label. */
  readonly name: 'utf-8' | 'utf-16le' | 'utf-16be';
  /** The length of the byte order mark in bytes, or 0. */
  readonly mark: number;
}

/** Bytes needed to detect the encoding. */
export const encodingSample = 64;

const marks = [
  { bytes: [0xef, 0xbb, 0xbf], name: 'utf-8' },
  { bytes: [0xff, 0xfe], name: 'utf-16le' },
  { bytes: [0xfe, 0xff], name: 'utf-16be' },
] as const;

/** Detects the encoding from a byte order mark or the zero bytes of UTF-16. Defaults to UTF-8. */
export function textEncoding(head: Uint8Array): TextEncoding {
  const marked = marks.find(({ bytes }) => bytes.every((byte, at) => head[at] === byte));
  return marked === undefined
    ? { name: unmarked(head.subarray(0, encodingSample)), mark: 0 }
    : { name: marked.name, mark: marked.bytes.length };
}

/** ASCII in UTF-16: every second byte is 0, the others are not. */
function unmarked(sample: Uint8Array): TextEncoding['name'] {
  const half = Math.floor(sample.length / 2);
  if (half < 4 || !sample.includes(0)) return 'utf-8';
  const zeroes = (from: number): number =>
    sample.filter((byte, at) => at % 2 === from && byte === 0).length;
  const [even, odd] = [zeroes(0), zeroes(1)];
  if (even === 0 && odd === half) return 'utf-16le';
  return odd === 0 && even >= half ? 'utf-16be' : 'utf-8';
}

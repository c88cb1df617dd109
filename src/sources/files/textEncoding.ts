import { isAscii, isUtf8 } from 'node:buffer';
import * as l10n from '@vscode/l10n';
import { wideLetters } from '../../log/text/otherEncoding';
import { HumanError } from '../humanError';
import type { ByteQueue } from './byteQueue';

/** Streams UTF-8 or UTF-16 input as UTF-8. */
export class Utf8 {
  /** The error that ended `chunks` early, to be reported after the readable text. */
  fault: { readonly error: unknown } | undefined;
  readonly chunks: AsyncGenerator<Uint8Array, void, undefined>;

  private constructor(
    chunks: AsyncIterable<Uint8Array>,
    /** False if the input was transcoded, so that offsets do not match the file. */
    readonly isOriginal: boolean,
    /** The length of the byte order mark, which is stripped from the chunks. */
    readonly mark: number,
  ) {
    this.chunks = this.upToFault(chunks);
  }

  /**
   * Takes the encoding from the byte order mark.
   * @param isMixed passes on any UTF-16 within UTF-8 as it is
   */
  static async of(bytes: ByteQueue, isMixed = false): Promise<Utf8> {
    const { name, mark } = detectEncoding(await bytes.peek(longestMark));
    bytes.take(mark);
    const chunks = bytes.all();
    if (name !== 'utf-8') return new Utf8(transcodeToUtf8(chunks, name), false, mark);
    return new Utf8(isMixed ? chunks : stopAtUtf16(chunks, mark), true, mark);
  }

  private async *upToFault(
    chunks: AsyncIterable<Uint8Array>,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    try {
      yield* chunks;
    } catch (error) {
      this.fault = { error };
    }
  }
}

async function* transcodeToUtf8(
  chunks: AsyncIterable<Uint8Array>,
  encoding: string,
): AsyncGenerator<Uint8Array, void, undefined> {
  const decoder = new TextDecoder(encoding);
  const encoder = new TextEncoder();
  for await (const chunk of chunks) yield encoder.encode(decoder.decode(chunk, { stream: true }));
  yield encoder.encode(decoder.decode());
}

/** Shorter runs also occur in binaries. */
const wideText = wideLetters(12);

/** The offset at which UTF-16 starts in a text decoded as Latin-1, if any. */
export function findUtf16Start(text: string): number | undefined {
  const at = text.search(wideText);
  return at < 0 ? undefined : at;
}

export class ChangedEncoding extends HumanError {
  /** @param offset the byte offset at which UTF-16 starts */
  constructor(offset: number) {
    super(
      offset === 0
        ? l10n.t(
            'it is written in UTF-16 without a byte order mark. Save it as UTF-8, and read it again.',
          )
        : l10n.t(
            'from byte {0} on it is written in UTF-16, as PowerShell appends it. Save all of it as UTF-8, and read it again.',
            offset,
          ),
    );
  }
}

/** Passes UTF-8 through, and throws if the file switches to UTF-16. */
async function* stopAtUtf16(
  chunks: AsyncIterable<Uint8Array>,
  start: number,
): AsyncGenerator<Uint8Array, void, undefined> {
  let offset = start;
  for await (const chunk of chunks) {
    const at = chunk.includes(0)
      ? findUtf16Start(Buffer.from(chunk).toString('latin1'))
      : undefined;
    if (at !== undefined) {
      yield chunk.subarray(0, at);
      throw new ChangedEncoding(offset + at);
    }
    offset += chunk.length;
    yield chunk;
  }
}

export interface TextEncoding {
  /** A `TextDecoder` label. */
  readonly name: 'utf-8' | 'utf-16le' | 'utf-16be';
  /** The length of the byte order mark in bytes, or 0. */
  readonly mark: number;
}

/** In bytes. */
const longestMark = 3;

const marks = [
  { bytes: [0xef, 0xbb, 0xbf], name: 'utf-8' },
  { bytes: [0xff, 0xfe], name: 'utf-16le' },
  { bytes: [0xfe, 0xff], name: 'utf-16be' },
] as const;

/** The encoding that a byte order mark names. Text without one is UTF-8. */
export function detectEncoding(head: Uint8Array): TextEncoding {
  const marked = marks.find(({ bytes }) => bytes.every((byte, at) => head[at] === byte));
  return { name: marked?.name ?? 'utf-8', mark: marked?.bytes.length ?? 0 };
}

/**
 * Decodes UTF-8, UTF-16, UTF-16 that PowerShell appended to UTF-8, and the Windows-1252 of spreadsheets.
 * @throws ChangedEncoding for UTF-16 without a byte order mark
 */
export function decodeFileText(whole: Uint8Array): string {
  const bytes = Buffer.from(whole.buffer, whole.byteOffset, whole.length);
  const { name, mark } = detectEncoding(bytes);
  if (name !== 'utf-8') return new TextDecoder(name).decode(bytes);
  // Several times as fast as the general case.
  if (isAscii(bytes) && !bytes.includes(0)) return bytes.toString('latin1');
  const wide = bytes.includes(0) ? findUtf16Start(bytes.toString('latin1')) : undefined;
  if (wide === 0) throw new ChangedEncoding(wide);
  const narrow = bytes.subarray(mark, wide);
  // The last character may be cut.
  const lastAscii = narrow.findLastIndex((byte) => byte < 0x80);
  const text = isUtf8(narrow.subarray(0, lastAscii + 1))
    ? narrow.toString()
    : fromWindows1252(narrow);
  return wide === undefined ? text : text + bytes.toString('utf16le', wide);
}

/** Without `stream`, Node.js 22 decodes Latin-1, which lacks the euro sign, dashes and curly quotes. */
export function fromWindows1252(bytes: Uint8Array): string {
  return new TextDecoder('windows-1252').decode(bytes, { stream: true });
}

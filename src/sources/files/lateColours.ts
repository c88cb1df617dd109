/**
 * Removes the colour codes that a tool has put into a raw log after the head that showed its form, as
 * `grep --color` does for a rare opcode. Blanks after an event make up for its codes, so that every event
 * keeps its offset and its line, and the log is still read in place.
 */
import { lastAtOrBefore } from '../../log/collections/binarySearch';
import { findToolColours } from '../../log/containers/lines/colouredText';
import { decodeWithOffsets, type LogBytes, type TextWithOffsets } from '../../log/scan/logBytes';
import { findLine, lineEnd } from '../../log/syntax/fieldLine';
import { alwaysStartsEvent } from '../../log/syntax/segments';
import { ByteText } from '../../log/syntax/byteText';
import { isInUserName } from '../../log/syntax/freeText';
import { terminalCodes } from '../../log/text/printable';

const escape = 0x1b;

/** Other bytes for a range of the same length. */
interface Patch {
  readonly offset: number;
  /** One character per byte. */
  readonly text: string;
}

/** A native search, which takes a small fraction of the time of indexing. */
export function hasEscapeByte(bytes: Uint8Array): boolean {
  return toBuffer(bytes).includes(escape);
}

/** @returns `bytes` itself if no tool has coloured them */
export function withoutToolColours(bytes: Uint8Array): Uint8Array {
  const patches = findPatches(bytes);
  if (patches.length === 0) return bytes;
  const copy = Buffer.from(bytes);
  for (const { offset, text } of patches) copy.write(text, offset, 'latin1');
  return copy;
}

/** A file without the colours of the ranges that were passed to `uncolour`. It keeps only the changed events. */
export class UncolouredBytes implements LogBytes {
  private readonly offsets: number[] = [];
  private readonly texts: Buffer[] = [];

  constructor(readonly file: LogBytes) {}

  /**
   * Call with ascending ranges of whole events.
   * @returns whether the range had a tool's colours
   */
  uncolour(from: number, to: number): boolean {
    const bytes = Buffer.allocUnsafe(to - from);
    this.file.fill(bytes, from);
    const patches = findPatches(bytes);
    for (const { offset, text } of patches) {
      this.offsets.push(from + offset);
      this.texts.push(Buffer.from(text, 'latin1'));
    }
    return patches.length > 0;
  }

  fill(target: Uint8Array, offset: number): number {
    const length = this.file.fill(target, offset);
    const { offsets, texts } = this;
    for (let index = Math.max(0, lastAtOrBefore(offsets, offset)); index < texts.length; index++) {
      const at = (offsets[index] ?? 0) - offset;
      if (at >= length) break;
      const part = texts[index]?.subarray(Math.max(0, -at), length - at) ?? [];
      target.set(part, Math.max(0, at));
    }
    return length;
  }

  text(start: number, end: number): TextWithOffsets {
    const bytes = new Uint8Array(end - start);
    this.fill(bytes, start);
    return decodeWithOffsets(bytes, start);
  }
}

/** Each patch runs from a coloured line to the next event. Codes in a user name may have been typed, and stay. */
function findPatches(bytes: Uint8Array): readonly Patch[] {
  if (!hasEscapeByte(bytes)) return [];
  const log = toBuffer(bytes).toString('latin1');
  const spaced = new ByteText(bytes).text;
  const patches: Patch[] = [];
  for (let offset = findToolColours(spaced); offset !== undefined;) {
    const end = findLine(spaced, startsEvent, lineEnd(spaced, offset) + 1) ?? log.length;
    const from = offset;
    const plain = log
      .slice(from, end)
      .replace(terminalCodes, (code, at: number) => (isInUserName(spaced, from + at) ? code : ''));
    const lastLineEnd = /\r?\n$/.exec(plain.slice(-2))?.[0] ?? '';
    const body = plain.slice(0, plain.length - lastLineEnd.length);
    patches.push({ offset, text: body.padEnd(end - offset - lastLineEnd.length) + lastLineEnd });
    offset = findToolColours(spaced, end);
  }
  return patches;
}

function startsEvent(log: string, start: number, end: number): boolean {
  const line = log.slice(start, end).replace(terminalCodes, '');
  return alwaysStartsEvent(`${line}\n`, 0, line.length);
}

function toBuffer({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}

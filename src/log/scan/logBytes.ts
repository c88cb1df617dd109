import type { LogText } from '../text/logText';
import { mapUtf8Offsets } from './utf8Offsets';

/** Decoded text with a mapping back to source offsets. */
export interface TextWithOffsets {
  readonly text: string;
  /** Converts a text offset (UTF-16 code units) to a source offset. */
  sourceOffsetOf(offset: number): number;
}

/** Random access to a log. Offsets are bytes for a file and UTF-16 code units for a string. */
export interface LogBytes {
  /**
   * Fills `target` from `offset`, one byte per unit. Non-ASCII units become bytes of 0x80 or more.
   * @returns the number of units copied, which is less than requested only at the end
   */
  fill(target: Uint8Array, offset: number): number;
  /** Decodes [start, end). A character split by `end` may be garbled. */
  text(start: number, end: number): TextWithOffsets;
}

/** Code units copied at a time: enough to amortise the calls. */
const blockLength = 1 << 16;
const notAscii = 0x80;

/** A string, addressed by UTF-16 code units. */
export class TextBytes implements LogBytes {
  private readonly encoder = new TextEncoder();

  constructor(private readonly content: LogText) {}

  fill(target: Uint8Array, offset: number): number {
    const end = Math.min(this.content.length, offset + target.length);
    for (let start = offset; start < end; start += blockLength) {
      const stop = Math.min(end, start + blockLength);
      this.fillStretch(target.subarray(start - offset, stop - offset), start, stop);
    }
    return end - offset;
  }

  private fillStretch(target: Uint8Array, start: number, end: number): void {
    const part = this.content.slice(start, end);
    // Equal lengths mean pure ASCII.
    const { read, written } = this.encoder.encodeInto(part, target);
    if (read === part.length && written === part.length) return;
    for (let at = 0; at < part.length; at++) {
      const code = part.charCodeAt(at);
      target[at] = code < notAscii ? code : notAscii;
    }
  }

  text(start: number, end: number): TextWithOffsets {
    return { text: this.content.slice(start, end), sourceOffsetOf: (offset) => start + offset };
  }
}

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

/** Decodes UTF-8 bytes read from offset `start`. Keeps a byte order mark as a character. */
export function decodeWithOffsets(bytes: Uint8Array, start: number): TextWithOffsets {
  const text = utf8.decode(bytes);
  if (text.length === bytes.length) return { text, sourceOffsetOf: (offset) => start + offset };
  let offsets: Uint32Array | undefined;
  const sourceOffsetOf = (offset: number): number => {
    offsets ??= mapUtf8Offsets(bytes, text.length);
    return start + (offsets[offset] ?? bytes.length);
  };
  return { text, sourceOffsetOf };
}

/** UTF-8 bytes in memory. */
export class MemoryBytes implements LogBytes {
  constructor(readonly bytes: Uint8Array) {}

  fill(target: Uint8Array, offset: number): number {
    const part = this.bytes.subarray(offset, offset + target.length);
    target.set(part);
    return part.length;
  }

  text(start: number, end: number): TextWithOffsets {
    return decodeWithOffsets(this.bytes.subarray(start, end), start);
  }
}

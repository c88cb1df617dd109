import { strayLength } from '../../table/logPart';
import { ByteText, appendBytes } from '../../syntax/byteText';
import type { ContainerNote } from '../unwrapper';
import type { Locate, SourceLocation } from '../sourceLocation';

const maxHeadLength = 4096;

/** The start of a stray text. Long padding is shortened, or it would be all that is left of a wide table. */
export function strayStart(text: string): string {
  const head = text.slice(0, maxHeadLength);
  return head.replace(/([- ])\1{48,}/g, (padding) => padding.slice(0, 32)).slice(0, strayLength);
}

const blank = /[\t-\r ]/;

/** Accumulates foreign text into one trimmed note, regardless of chunk boundaries. */
export class ForeignTextBuffer {
  private location: SourceLocation | undefined;
  private head: Uint8Array = new Uint8Array(0);
  /** Length including trailing whitespace. */
  private total = 0;
  private trimmedLength = 0;

  /** @param significant matches a character worth reporting, unlike whitespace or array brackets */
  constructor(private readonly significant: RegExp) {}

  /** In bytes, excluding trailing whitespace. */
  get length(): number {
    return this.trimmedLength;
  }

  /** Appends [start, end). */
  add({ bytes, text }: ByteText, start: number, end: number, locate: Locate): void {
    const piece = text.slice(start, end);
    let from = 0;
    if (this.trimmedLength === 0) {
      from = piece.search(this.significant);
      if (from < 0) return;
      this.location = locate(start + from, end);
    }
    let last = piece.length;
    while (last > from && blank.test(piece.charAt(last - 1))) last--;
    if (last > from) this.trimmedLength = this.total + last - from;
    this.total += piece.length - from;
    const missing = maxHeadLength - this.head.length;
    if (missing > 0) {
      this.head = appendBytes(
        this.head,
        bytes.subarray(start + from, Math.min(end, start + from + missing)),
      );
    }
  }

  /**
   * Returns the note, if there was any text, and resets.
   * @param length how many bytes to report
   */
  take(length = this.trimmedLength): ContainerNote | undefined {
    const { location, head } = this;
    this.head = new Uint8Array(0);
    this.total = this.trimmedLength = 0;
    if (length === 0) return undefined;
    const start = new ByteText(head.subarray(0, length)).decode();
    return {
      kind: 'foreign',
      location: location && { ...location, length },
      bytes: length,
      text: strayStart(start),
      whole: length <= head.length ? start : undefined,
    };
  }
}

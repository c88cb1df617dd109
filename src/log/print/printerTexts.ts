import type { EventOrigin } from '../export/exportedEvent';
import type { SenderView } from '../table/sender';
import type { PrintMemory } from './printMemory';
import { RowText, textsPerRow, type RowFormat } from './textTemplate';

/** In bytes. Ensures that an event's output fits in the reserved space. */
const maxTextLength = 1 << 14;
/** A text's length comes before it, and a SIMD load may read past its end. */
const overhead = 4 + 16;
const noRoom = -1;

const encoder = new TextEncoder();

/**
 * Gives the printer what a row shows but its event does not contain: sender, cluster, stream, file and local time.
 * Templates refer to these, so all files share them. The setters return false if a text does not fit.
 */
export class PrinterTexts {
  private readonly offsets = new Map<SenderView | string, number>();
  private readonly lengths: DataView;
  private end = 0;

  constructor(
    private readonly memory: Pick<PrintMemory, 'rowTexts' | 'texts'>,
    private readonly format: RowFormat,
  ) {
    this.lengths = new DataView(memory.texts.buffer, memory.texts.byteOffset);
  }

  /** Call when no row is waiting to be printed. */
  makeRoom(): void {
    if (8 * this.end < this.memory.texts.length) return;
    this.offsets.clear();
    this.end = 0;
  }

  setSender(row: number, who: SenderView): boolean {
    const offset = this.offsets.get(who) ?? this.remember(who, this.format.printWho?.(who));
    this.memory.rowTexts[textsPerRow * row + RowText.who] = offset;
    return offset !== noRoom;
  }

  setTime(row: number, usecs: number): boolean {
    const offset = this.add(this.format.printTime?.(usecs));
    this.memory.rowTexts[textsPerRow * row + RowText.time] = offset;
    return offset !== noRoom;
  }

  /** Sets the rows [from, to). */
  setNames(from: number, to: number, origin: EventOrigin): boolean {
    const { rowTexts } = this.memory;
    const cluster = this.offsetOf(origin.cluster);
    const stream = this.offsetOf(origin.stream);
    const file = this.offsetOf(origin.source?.file);
    for (let row = from; row < to; row++) {
      rowTexts[textsPerRow * row + RowText.cluster] = cluster;
      rowTexts[textsPerRow * row + RowText.stream] = stream;
      rowTexts[textsPerRow * row + RowText.file] = file;
    }
    return Math.min(cluster, stream, file) !== noRoom;
  }

  private offsetOf(name: string | undefined): number {
    if (name === undefined) return 0;
    return this.offsets.get(name) ?? this.remember(name, this.format.printName?.(name));
  }

  private remember(value: SenderView | string, text: string | undefined): number {
    const offset = this.add(text);
    if (offset !== noRoom) this.offsets.set(value, offset);
    return offset;
  }

  private add(text = ''): number {
    const { texts } = this.memory;
    const offset = this.end;
    // A code unit takes at most three bytes in UTF-8.
    if (3 * text.length > Math.min(maxTextLength, texts.length - offset - overhead)) return noRoom;
    const { written } = encoder.encodeInto(text, texts.subarray(offset + 4));
    this.lengths.setUint32(offset, written, true);
    this.end += 4 + written;
    return offset;
  }
}

import type { DecodedParts, DecodedView } from './decodedView';
import { growArray } from '../../log/collections/typedArrays';

/** How many lines are joined at a time. */
const chunkLength = 512;

/** Assembles a decoded view from new lines and ranges reused from an earlier view. */
export class ViewLines {
  private readonly pieces: string[] = [];
  /** Lines not yet joined. A single join at the end would block for too long. */
  private pendingLines: string[] = [];
  private characters = 0;
  private starts = new Uint32Array(1024);
  private entries = new Int32Array(1024);
  private lines = 0;
  private readonly lineOfEntry: Int32Array;
  eventCount = 0;

  /** @param maxCharacters in UTF-16 code units */
  constructor(
    maxEvents: number,
    private readonly maxCharacters: number,
  ) {
    this.lineOfEntry = new Int32Array(maxEvents);
  }

  get isFull(): boolean {
    return this.characters > this.maxCharacters;
  }

  addNote(text: string): void {
    this.addLine(text, -1);
  }

  /** Adds the line of the next entry. */
  addEvent(text: string): void {
    this.lineOfEntry[this.eventCount] = this.lines;
    this.addLine(text, this.eventCount++);
  }

  /**
   * Copies lines from an earlier view. Their entries must directly follow the existing ones.
   * @param shift added to each old entry number
   */
  copyLines({ parts }: DecodedView, from: number, to: number, shift: number): void {
    const start = parts.lineStarts[from] ?? 0;
    const end = parts.lineStarts[to + 1] ?? parts.text.length;
    const moved = this.characters - start;
    this.makeRoom(to - from + 1);
    for (let line = from; line <= to; line++) {
      const entry = parts.entryOfLine[line] ?? -1;
      this.starts[this.lines] = (parts.lineStarts[line] ?? 0) + moved;
      this.entries[this.lines] = entry < 0 ? -1 : entry + shift;
      if (entry >= 0) this.lineOfEntry[this.eventCount++] = this.lines;
      this.lines++;
    }
    this.closeChunk();
    this.pieces.push(parts.text.slice(start, end));
    this.characters += end - start;
  }

  finish(): Pick<DecodedParts, 'text' | 'lineStarts' | 'entryOfLine' | 'lineOfEntry'> {
    this.closeChunk();
    return {
      text: this.pieces.join(''),
      lineStarts: this.starts.slice(0, this.lines),
      entryOfLine: this.entries.slice(0, this.lines),
      lineOfEntry: this.lineOfEntry.slice(0, this.eventCount),
    };
  }

  private closeChunk(): void {
    this.pieces.push(this.pendingLines.join(''));
    this.pendingLines = [];
  }

  private addLine(text: string, entry: number): void {
    this.makeRoom(1);
    this.starts[this.lines] = this.characters;
    this.entries[this.lines++] = entry;
    this.pendingLines.push(`${text}\n`);
    if (this.pendingLines.length === chunkLength) this.closeChunk();
    this.characters += text.length + 1;
  }

  private makeRoom(lines: number): void {
    const needed = this.lines + lines;
    if (needed <= this.starts.length) return;
    const length = Math.max(needed, this.starts.length * 2);
    this.starts = growArray(this.starts, length);
    this.entries = growArray(this.entries, length);
  }
}

import { MemoryBytes, type LogBytes } from '../../log/scan/logBytes';
import { blankLine } from '../../log/table/joinedLog';
import { AsciiBytes } from '../../log/text/asciiBytes';
import { ChainedText } from '../../log/text/chainedText';
import type { LogText } from '../../log/text/logText';
import { BytesFrom } from './fileBytes';
import { FileText } from './fileText';
import { ScratchFile } from './scratchFile';

/** A shorter text takes less memory than the objects around it. */
const minSpilledLength = 256;

/** Moves log text from memory to a temporary file, to be read back on demand. */
export class TextSpill {
  private readonly file = new ScratchFile();

  /** @param room bytes of text to keep in memory before spilling */
  constructor(private room = 16 << 20) {}

  /** Spills a text once the memory budget is used up. File-backed text is left alone. */
  add(text: LogText): void {
    if (text instanceof FileText && text.bytes instanceof MemoryBytes) {
      if (!this.stays(text)) text.readFrom(this.write(text.bytes.bytes) ?? text.bytes);
    } else if (text instanceof ChainedText && !this.stays(text)) {
      text.replaceEach((part) => this.spillPart(part));
    }
  }

  /** Frees the file at once. The texts in it cannot be read afterwards. */
  close(): void {
    this.file.close();
  }

  private stays({ length }: LogText): boolean {
    this.room -= length;
    return this.room >= 0 || length < minSpilledLength;
  }

  private spillPart(text: LogText): LogText {
    const isString = typeof text === 'string';
    if (isString ? text.length <= blankLine.length : !(text instanceof AsciiBytes)) return text;
    const encoding = isString && /[^\0-\xff]/.test(text) ? 'utf16le' : 'latin1';
    const bytes = this.write(
      text instanceof AsciiBytes ? text.bytes : Buffer.from(text.toString(), encoding),
    );
    return bytes === undefined ? text : new SpilledString(bytes, text.length, encoding);
  }

  private write(bytes: Uint8Array): LogBytes | undefined {
    if (this.room === Infinity) return undefined;
    try {
      this.file.append(bytes);
    } catch {
      // The disk is full or read-only, as in many containers: the rest stays in memory.
      this.room = Infinity;
      return undefined;
    }
    return new BytesFrom(this.file.bytes, this.file.size - bytes.length);
  }
}

/** A string in an encoding of fixed width, so that its offsets stay the same. */
class SpilledString implements LogText {
  constructor(
    private readonly bytes: LogBytes,
    readonly length: number,
    private readonly encoding: 'latin1' | 'utf16le',
  ) {}

  charCodeAt(at: number): number {
    return at < 0 ? NaN : this.slice(at, at + 1).charCodeAt(0);
  }

  slice(start = 0, end = this.length): string {
    const width = this.encoding === 'latin1' ? 1 : 2;
    const part = Buffer.allocUnsafe(width * Math.max(0, Math.min(end, this.length) - start));
    this.bytes.fill(part, width * start);
    return part.toString(this.encoding);
  }

  toString(): string {
    return this.slice();
  }
}

import { isAscii } from 'node:buffer';
import { closeSync, fstatSync, openSync } from 'node:fs';
import { FileBytes } from './fileBytes';

const carriageReturn = 0x0d;

/** A slower read suggests a slow disk: the page cache delivers 512 KiB in about 0.1 ms. */
const slowMs = 20;

/**
 * Opens a saved file as a faster source for a document's text.
 * @param allowsCarriageReturn whether the document's text can contain `\r`
 * @returns undefined if the file cannot be read
 */
export function openSavedText(path: string, allowsCarriageReturn: boolean): SavedText | undefined {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    return new SavedText(descriptor, fstatSync(descriptor).size, allowsCarriageReturn);
  } catch {
    // The caller falls back to the document.
    if (descriptor !== undefined) closeSync(descriptor);
    return undefined;
  }
}

/** Reads never throw: missing bytes become zeros and clear `isGood`. */
class SavedText extends FileBytes {
  /** True while every read was complete, fast, ASCII and free of unexpected `\r`. */
  isGood = true;

  /** @param size in bytes */
  constructor(
    descriptor: number,
    readonly size: number,
    private readonly allowsCarriageReturn: boolean,
  ) {
    super(descriptor);
  }

  override fill(target: Uint8Array, offset: number): number {
    const bytes = Buffer.from(target.buffer, target.byteOffset, target.length);
    const start = performance.now();
    const read = this.read(bytes, offset);
    bytes.fill(0, read);
    // The editor normalises line endings, so its text would differ at a stray `\r`.
    const isText = isAscii(bytes) && (this.allowsCarriageReturn || !bytes.includes(carriageReturn));
    this.isGood &&= read === bytes.length && isText && performance.now() - start < slowMs;
    return bytes.length;
  }

  protected override read(target: Uint8Array, offset: number): number {
    try {
      return super.read(target, offset);
    } catch {
      return 0;
    }
  }

  close(): void {
    closeSync(this.descriptor);
  }
}

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import * as l10n from '@vscode/l10n';
import { placedText, type LogBytes, type PlacedText } from '../../audit/scan/logBytes';
import { HumanError } from '../humanError';
import { shorter } from './byteChunks';

/** A file is no longer the one that was indexed: what is still to be read of it is gone. */
export class ChangedFile extends HumanError {
  constructor(
    message: string,
    readonly path: string,
  ) {
    super(message);
  }
}

/** A file's bytes, read where they are needed. Threads may share its descriptor. */
export class FileBytes implements LogBytes {
  constructor(readonly descriptor: number) {}

  fill(target: Uint8Array, offset: number): number {
    // The size was known before: whoever writes the file has cut it meanwhile.
    const read = this.read(target, offset);
    if (read < target.length) throw shorter(offset + read);
    return target.length;
  }

  /** @returns how many bytes there were: fewer than wanted where the file ends */
  protected read(target: Uint8Array, offset: number): number {
    return readAt(this.descriptor, target, offset);
  }

  text(start: number, end: number): PlacedText {
    const bytes = new Uint8Array(end - start);
    this.fill(bytes, start);
    return placedText(bytes, start);
  }
}

/** What was read of a file first is not there any more. */
export function replaced(path: string): ChangedFile {
  return new ChangedFile(
    l10n.t(
      'the file was deleted or replaced while it was read. Read it again; a log that is rotated has its older part in another file.',
    ),
    path,
  );
}

/** The bytes from a place of a file on, by places that count from there. */
export class BytesFrom implements LogBytes {
  constructor(
    private readonly bytes: LogBytes,
    private readonly from: number,
  ) {}

  fill(target: Uint8Array, offset: number): number {
    return this.bytes.fill(target, this.from + offset);
  }

  text(start: number, end: number): PlacedText {
    const part = this.bytes.text(this.from + start, this.from + end);
    return { text: part.text, placeOf: (offset) => part.placeOf(offset) - this.from };
  }
}

/** The bytes of a file that is opened again for each look at it once it is closed: thousands may be looked at together. */
export class ReopenedBytes extends FileBytes {
  /** The file's size in bytes when it was opened. */
  readonly size: number;
  private readonly inode: number;
  /** When it was written to last, in ms. */
  private readonly written: number;
  private isOpen = true;
  private begin: Uint8Array = new Uint8Array(0);

  constructor(
    descriptor: number,
    readonly path: string,
  ) {
    super(descriptor);
    const { size, ino, mtimeMs } = fstatSync(descriptor);
    this.size = size;
    this.inode = ino;
    this.written = mtimeMs;
  }

  /** So many of the first bytes, or all. What was read before is not read again. */
  head(length: number): Uint8Array {
    const wanted = Math.min(length, this.size);
    const { length: known } = this.begin;
    if (known < wanted) {
      const bytes = Buffer.allocUnsafe(wanted);
      bytes.set(this.begin);
      this.fill(bytes.subarray(known), known);
      this.begin = bytes;
    }
    return this.begin.subarray(0, wanted);
  }

  close(): void {
    if (this.isOpen) closeSync(this.descriptor);
    this.isOpen = false;
  }

  override fill(target: Uint8Array, offset: number): number {
    const read = this.read(target, offset);
    if (read < target.length) throw new ChangedFile(shorter(offset + read).message, this.path);
    return read;
  }

  protected override read(target: Uint8Array, offset: number): number {
    if (this.isOpen) return super.read(target, offset);
    const descriptor = this.reopened();
    try {
      const { size, ino, mtimeMs } = fstatSync(descriptor);
      // Where a log was rotated its name is that of another file; one that goes on has grown.
      const isOverwritten = size === this.size && mtimeMs !== this.written;
      if (ino !== this.inode || isOverwritten) throw replaced(this.path);
      return readAt(descriptor, target, offset);
    } finally {
      closeSync(descriptor);
    }
  }

  private reopened(): number {
    try {
      return openSync(this.path, 'r');
    } catch (error) {
      throw (error as NodeJS.ErrnoException).code === 'ENOENT' ? replaced(this.path) : error;
    }
  }
}

function readAt(descriptor: number, target: Uint8Array, offset: number): number {
  let read = 0;
  for (let got = -1; read < target.length && got !== 0; read += got) {
    got = readSync(descriptor, target, read, target.length - read, offset + read);
  }
  return read;
}

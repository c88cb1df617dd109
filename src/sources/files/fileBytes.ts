import { closeSync, existsSync, fstatSync, openSync, readSync } from 'node:fs';
import * as l10n from '@vscode/l10n';
import { decodeWithOffsets, type LogBytes, type TextWithOffsets } from '../../log/scan/logBytes';
import { HumanError } from '../humanError';
import { readFileChunks, readChunksAt, truncatedFileError } from './byteChunks';
import type { UnpackBudget } from './unpackBudget';

/** The file has changed since it was indexed, so its text can no longer be read. */
export class ChangedFile extends HumanError {
  constructor(
    message: string,
    readonly path: string,
  ) {
    super(message);
  }
}

/** Replaces the descriptor of a temporary file that was freed, whose number another file may get. */
export const freedDescriptor = -1;

/** Reads a file's bytes on demand. Threads may share the descriptor. */
export class FileBytes implements LogBytes {
  /** @param start the place in the file at which offsets begin */
  constructor(
    public descriptor: number,
    readonly start = 0,
  ) {}

  fill(target: Uint8Array, offset: number): number {
    // Callers stay within the known size, so a short read means truncation.
    const read = this.read(target, offset);
    if (read < target.length) throw truncatedFileError(offset + read);
    return target.length;
  }

  /** @returns the number of bytes read, which is short only at the end of the file */
  protected read(target: Uint8Array, offset: number): number {
    if (this.descriptor === freedDescriptor)
      throw new ChangedFile(l10n.t('The logs were closed or reloaded. Try again.'), '');
    return readAt(this.descriptor, target, this.start + offset);
  }

  text(start: number, end: number): TextWithOffsets {
    const bytes = new Uint8Array(end - start);
    this.fill(bytes, start);
    return decodeWithOffsets(bytes, start);
  }
}

export function replacedFileError(path: string): ChangedFile {
  return new ChangedFile(
    l10n.t(
      'the file was deleted or replaced while it was read. Read it again; a rotated log has its older part in another file.',
    ),
    path,
  );
}

/** A view of `bytes` that starts at offset `from`. */
export class BytesFrom implements LogBytes {
  constructor(
    private readonly bytes: LogBytes,
    private readonly from: number,
  ) {}

  fill(target: Uint8Array, offset: number): number {
    return this.bytes.fill(target, this.from + offset);
  }

  text(start: number, end: number): TextWithOffsets {
    const part = this.bytes.text(this.from + start, this.from + end);
    return { text: part.text, sourceOffsetOf: (offset) => part.sourceOffsetOf(offset) - this.from };
  }
}

/**
 * Stays readable after `close` by reopening the file for each read, so that thousands of files need
 * no descriptors.
 */
export class ReopenedBytes extends FileBytes {
  /** The file's size in bytes when it was opened. */
  readonly size: number;
  private readonly inode: number;
  private readonly written: number;
  private isOpen = true;
  private keptDescriptor: number | undefined;
  private cachedHead: Uint8Array = new Uint8Array(0);

  constructor(
    descriptor: number,
    readonly path: string,
    private readonly member?: ArchiveMember,
  ) {
    super(descriptor, member?.start);
    const { size, ino, mtimeMs } = fstatSync(descriptor);
    this.size = member?.size ?? size;
    this.inode = ino;
    this.written = mtimeMs;
  }

  /** The first `length` bytes, or the whole file if it is shorter. Cached. */
  head(length: number): Uint8Array {
    const wanted = Math.min(length, this.size);
    const { length: known } = this.cachedHead;
    if (known < wanted) {
      const bytes = Buffer.allocUnsafe(wanted);
      bytes.set(this.cachedHead);
      this.fill(bytes.subarray(known), known);
      this.cachedHead = bytes;
    }
    return this.cachedHead.subarray(0, wanted);
  }

  close(): void {
    // Members share their descriptor.
    if (this.member !== undefined) return;
    if (this.isOpen) closeSync(this.descriptor);
    this.isOpen = false;
  }

  /**
   * Keeps a closed file readable even if it is deleted. Not on Windows, where an open file can block other programs.
   * @returns a function that releases it
   */
  keep(): () => void {
    if (this.isOpen || process.platform === 'win32') return () => undefined;
    try {
      this.reopen();
      this.keptDescriptor = this.descriptor;
      this.isOpen = false;
    } catch {
      // The next read reports it.
    }
    return () => {
      if (this.keptDescriptor !== undefined) closeSync(this.keptDescriptor);
      this.keptDescriptor = undefined;
    };
  }

  override fill(target: Uint8Array, offset: number): number {
    const read = this.read(target, offset);
    if (read < target.length)
      throw new ChangedFile(truncatedFileError(offset + read).message, this.path);
    return read;
  }

  protected override read(target: Uint8Array, offset: number): number {
    if (this.member !== undefined) this.descriptor = this.member.file.descriptor;
    if (this.isOpen) return super.read(target, offset);
    if (this.keptDescriptor !== undefined && !existsSync(this.path))
      return readAt(this.keptDescriptor, target, offset);
    // `fill` reports where a truncated file ends.
    this.reopen(0);
    try {
      return super.read(target, offset);
    } finally {
      this.close();
    }
  }

  /** @throws ChangedFile if it is no longer the same file */
  reopen(minSize = this.size): void {
    if (this.isOpen) return;
    this.descriptor = this.reopened();
    this.isOpen = true;
    const { size, ino, mtimeMs } = fstatSync(this.descriptor);
    // Rotation changes the inode. Appending is fine, and changes the size.
    const isOverwritten = size === this.size && mtimeMs !== this.written;
    const isSame = ino === this.inode && (ino !== 0 || this.beginsAsBefore());
    if (isSame && size >= minSize && !isOverwritten) return;
    this.close();
    throw replacedFileError(this.path);
  }

  /** Recognises the file on a drive without inodes. */
  private beginsAsBefore(): boolean {
    const before = this.cachedHead.subarray(0, 1024);
    const now = Buffer.alloc(before.length);
    super.read(now, 0);
    return now.equals(before);
  }

  private reopened(): number {
    try {
      return openSync(this.path, 'r');
    } catch (error) {
      throw (error as NodeJS.ErrnoException).code === 'ENOENT'
        ? replacedFileError(this.path)
        : error;
    }
  }
}

/** A file of an archive, unpacked to a range of a scratch file. */
export interface ArchiveMember {
  /** ARCHIVE/PATH, which is no path on the disk. */
  readonly path: string;
  readonly archive: string;
  readonly file: FileBytes;
  readonly start: number;
  readonly size: number;
  /** For gzip in the member. All members of the outermost archive share it. */
  readonly budget: UnpackBudget;
}

/** A path on the disk, or a member. */
export type StoredFile = string | ArchiveMember;

/** @throws a file system error */
export function openBytes(stored: StoredFile): ReopenedBytes {
  return typeof stored === 'string'
    ? new ReopenedBytes(openSync(stored, 'r'), stored)
    : new ReopenedBytes(stored.file.descriptor, stored.path, stored);
}

export function readStoredChunks(
  stored: StoredFile,
  signal?: AbortSignal,
  start?: number,
): AsyncIterable<Uint8Array> {
  return typeof stored === 'string'
    ? readFileChunks(stored, signal, start)
    : readChunksAt(openBytes(stored), start);
}

function readAt(descriptor: number, target: Uint8Array, offset: number): number {
  let read = 0;
  for (let got = -1; read < target.length && got !== 0; read += got) {
    got = readSync(descriptor, target, read, target.length - read, offset + read);
  }
  return read;
}

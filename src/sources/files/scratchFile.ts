import { closeSync, ftruncateSync, openSync, unlinkSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';
import { FileBytes, freedDescriptor } from './fileBytes';

/** Frees a file that nobody closes, once no text refers to it any more. */
const unused = new FinalizationRegistry<number>(closeSync);

/**
 * A temporary file, created on first use. It is private to the user and unlinked before the first
 * write, so nothing remains however the process ends.
 */
export class ScratchFile {
  size = 0;
  private file: FileBytes | undefined;

  /** @throws HumanError if the disk is full or read-only */
  get bytes(): FileBytes {
    return (this.file ??= explainWriteError(createNamelessFile));
  }

  /** @throws HumanError if the disk is full or read-only */
  append(bytes: Uint8Array): void {
    const { descriptor } = this.bytes;
    for (let at = 0; at < bytes.length;)
      at += explainWriteError(() =>
        writeSync(descriptor, bytes, at, bytes.length - at, this.size + at),
      );
    this.size += bytes.length;
  }

  truncate(size: number): void {
    if (this.file !== undefined) ftruncateSync(this.file.descriptor, size);
    this.size = size;
  }

  /** Frees the file at once. Reading its texts then throws `ChangedFile`. */
  close(): void {
    if (this.file === undefined) return;
    unused.unregister(this.file);
    closeSync(this.file.descriptor);
    this.file.descriptor = freedDescriptor;
    this.file = undefined;
    this.size = 0;
  }
}

function createNamelessFile(): FileBytes {
  const path = join(tmpdir(), `cloudhsm-logs-${crypto.randomUUID()}`);
  const descriptor = openSync(path, 'wx+', 0o600);
  unlinkSync(path);
  const file = new FileBytes(descriptor);
  unused.register(file, descriptor, file);
  return file;
}

function explainWriteError<Result>(write: () => Result): Result {
  try {
    return write();
  } catch (cause) {
    throw temporaryFolderError(cause);
  }
}

export function temporaryFolderError(cause: unknown): HumanError {
  const message = l10n.t(
    'the temporary folder {0} is full or not writable. Free some space, or set TMPDIR (TEMP on Windows) to another folder.',
    tmpdir(),
  );
  return new HumanError(message, undefined, { cause });
}

import * as fs from 'node:fs';
import { pipeline } from 'node:stream/promises';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../../humanError';
import { FileBytes } from '../fileBytes';
import type { TemporaryPath } from '../temporaryPath';

/**
 * Writes a complete copy into a file, a device or a pipe that no rename can replace.
 * @throws HumanError that names the copy, which is then kept
 */
export async function overwriteFile(file: string, copy: TemporaryPath): Promise<void> {
  try {
    // Ctrl-C must wait until a file is whole, but not for the reader of a pipe.
    if (fs.statSync(file).isFile()) overwriteSync(file, copy.path);
    else await pipeline(fs.createReadStream(copy.path), fs.createWriteStream(file));
  } catch (cause) {
    const { code = '' } = cause as NodeJS.ErrnoException;
    const sentence =
      'it could not be written ({0}), and may be incomplete. Copy the new content from {1}';
    throw new HumanError(l10n.t(sentence, code, keepCopy(copy)), undefined, { cause });
  }
}

function overwriteSync(file: string, copy: string): void {
  const [oldSize, newSize] = [fs.statSync(file).size, fs.statSync(copy).size];
  const source = new FileBytes(fs.openSync(copy, 'r'));
  try {
    try {
      // Claims the room first, so that a full disk damages nothing.
      copyRange(source, file, oldSize, newSize);
    } catch (error) {
      fs.truncateSync(file, oldSize);
      throw error;
    }
    copyRange(source, file, 0, Math.min(oldSize, newSize));
    fs.truncateSync(file, newSize);
  } finally {
    fs.closeSync(source.descriptor);
  }
}

/** Copies the bytes [from, to) to the same offsets of an existing file, and flushes it. */
export function copyRange(source: FileBytes, file: string, from: number, to: number): void {
  const buffer = Buffer.allocUnsafe(1 << 20);
  const target = fs.openSync(file, fs.constants.O_WRONLY);
  try {
    for (let at = from; at < to;) {
      const length = source.fill(buffer.subarray(0, to - at), at);
      at += fs.writeSync(target, buffer, 0, length, at);
    }
    fs.fsyncSync(target);
  } finally {
    fs.closeSync(target);
  }
}

/** Renames the copy if possible, because the next run would remove it as a stale lock. Returns its path. */
function keepCopy(copy: TemporaryPath): string {
  copy.keep();
  const kept = copy.path.replace(/lock$/, `copy-${crypto.randomUUID().slice(0, 8)}`);
  try {
    fs.renameSync(copy.path, kept);
    return kept;
  } catch {
    return copy.path;
  }
}

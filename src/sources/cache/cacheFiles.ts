import { randomUUID } from 'node:crypto';
import { constants } from 'node:fs';
import {
  access,
  appendFile,
  chmod,
  lchown,
  mkdir,
  open,
  readdir,
  rm,
  stat,
  truncate,
  utimes,
  writeFile,
} from 'node:fs/promises';
import * as path from 'node:path';
import { msToSeconds } from '../../log/time/units';
import { renameFile } from '../files/writing/renameFile';

/** The cache's file system, replaceable so that tests can simulate a full disk. Paths are absolute. */
export interface CacheFiles {
  /** Returns an empty list if the folder does not exist. */
  list(folder: string): Promise<readonly string[]>;
  makeFolder(folder: string): Promise<void>;
  append(file: string, bytes: Uint8Array): Promise<void>;
  truncate(file: string, length: number): Promise<void>;
  /** Writes atomically, by renaming a temporary file. */
  write(file: string, bytes: Uint8Array): Promise<void>;
  rename(file: string, newPath: string): Promise<void>;
  /** @throws FileTooShort */
  read(file: string, position: number, length: number): Promise<Buffer>;
  /** In bytes. Rejects if the file does not exist. */
  size(file: string): Promise<number>;
  /** Returns the modification time in Unix ms, or 0 if the file does not exist. */
  touchedMs(file: string): Promise<number>;
  /** Sets the modification time (Unix ms), creating the file if needed. */
  touch(file: string, timeMs: number): Promise<void>;
  /** Removes a file or folder, if it exists. */
  remove(path: string): Promise<void>;
}

export class FileTooShort extends RangeError {}

export const nodeCacheFiles: CacheFiles = {
  list: (folder) => readdir(folder).catch(ifMissing([])),
  makeFolder: async (folder) => {
    await mkdir(folder, { recursive: true });
  },
  append: (file, bytes) => appendFile(file, bytes),
  truncate: (file, length) => truncate(file, length),
  write: (file, bytes) => writeByRenaming(file, bytes, { flush: false }),
  rename: (file, newPath) => renameFile(file, newPath),
  read: async (file, position, length) => {
    const handle = await open(file, constants.O_RDONLY);
    try {
      const buffer = Buffer.allocUnsafe(length);
      const { bytesRead } = await handle.read(buffer, 0, length, position);
      if (bytesRead < length) throw new FileTooShort(`${file} ends early`);
      return buffer;
    } finally {
      await handle.close();
    }
  },
  size: async (file) => (await stat(file)).size,
  touchedMs: async (file) => {
    const found = await stat(file).catch(ifMissing(undefined));
    return found?.mtimeMs ?? 0;
  },
  touch: async (file, time) => {
    const seconds = msToSeconds(time);
    await access(file).catch(() => writeFile(file, ''));
    await utimes(file, seconds, seconds);
  },
  remove: (file) => rm(file, { recursive: true, force: true, maxRetries: 3 }),
};

/** For the window's cache, which only its user may open: logs name users, and a client's may hold a password. */
export function createPrivateCacheFiles(root: string): CacheFiles {
  return {
    ...nodeCacheFiles,
    async makeFolder(folder) {
      await nodeCacheFiles.makeFolder(folder);
      // The root may exist already. Not every file system has permissions.
      await chmod(root, 0o700).catch(() => undefined);
    },
  };
}

/**
 * For an archive. Flushes each write, so that a power failure cannot lose both a segment and its replacement. Nothing
 * is evicted from it, so no use is recorded.
 */
export const durableCacheFiles: CacheFiles = {
  ...nodeCacheFiles,
  async makeFolder(folder) {
    if ((await mkdir(folder, { recursive: true })) === undefined) return;
    await share(folder, 0o7);
    if (process.getuid?.() !== 0) return;
    // After a run as root, the cache's owner must still be able to write there. Not every file system has owners.
    const { uid, gid } = await stat(path.dirname(folder));
    await lchown(folder, uid, gid).catch(() => undefined);
  },
  async append(file, bytes) {
    await appendFile(file, bytes, { flush: true });
    await share(file, 0o6);
  },
  async write(file, bytes) {
    await writeByRenaming(file, bytes, { flush: true });
    await share(file, 0o6);
  },
  touch: () => Promise.resolve(),
};

/** Whoever may write to a folder gets these permissions on what is created in it, whatever the umask. */
async function share(file: string, permissions: number): Promise<void> {
  const { mode } = await stat(path.dirname(file));
  const added = (mode & 0o020 ? permissions << 3 : 0) | (mode & 0o002 ? permissions : 0);
  if (added === 0) return;
  try {
    await chmod(file, (await stat(file)).mode | added);
  } catch {
    // Not every file system has permissions.
  }
}

async function writeByRenaming(
  file: string,
  bytes: Uint8Array,
  options: { readonly flush: boolean },
): Promise<void> {
  const temporary = path.join(path.dirname(file), `${randomUUID()}.part`);
  try {
    await writeFile(temporary, bytes, options);
    await renameFile(temporary, file);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
}

/** Reads a file again if another process has replaced it by one of another size, which would look like damage. */
export async function readWholeText(files: CacheFiles, file: string): Promise<string> {
  const size = await files.size(file);
  const reading = files.read(file, 0, size);
  await Promise.allSettled([reading]);
  const isReplaced = (await files.size(file).catch(ifMissing(size))) !== size;
  return isReplaced ? readWholeText(files, file) : String(await reading);
}

/** Creates a file whose name is the record. It has content, because some tools leave empty files out of a copy. */
export function createMarker(files: CacheFiles, folder: string, name: string): Promise<void> {
  return files.write(path.join(folder, name), Buffer.from(`${name}\n`));
}

const maxOpenFiles = 32;

/** Maps items concurrently, in batches that are small enough not to run out of file handles. */
export async function mapFiles<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let start = 0; start < items.length; start += maxOpenFiles)
    results.push(...(await Promise.all(items.slice(start, start + maxOpenFiles).map(work))));
  return results;
}

/** Makes a `catch` handler that returns a value if the file does not exist. */
export function ifMissing<Value>(value: Value): (error: unknown) => Value {
  return (error) => {
    const { code } = Object(error) as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return value;
    throw error;
  };
}

export function isFileGone(error: unknown): boolean {
  return (Object(error) as { readonly code?: unknown }).code === 'ENOENT';
}

export function isDiskFull(error: unknown): boolean {
  const { code } = Object(error) as { readonly code?: unknown };
  return code === 'ENOSPC' || code === 'EDQUOT' || code === 'EFBIG';
}

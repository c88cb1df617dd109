import * as path from 'node:path';
import { type CacheFiles, nodeCacheFiles as disk } from '../cache/cacheFiles';

/**
 * Shows the disk with changes that stay in memory. Through it, one stream's folders are checked and put in order just as
 * by `--cache`, without permission to write.
 */
export function createOverlayFiles(): CacheFiles {
  /** For each changed path: its bytes, the path on disk that has them, or undefined if it was removed. */
  const changes = new Map<string, Buffer | string | undefined>();
  const find = (file: string): Buffer | string => {
    const found = changes.has(file) ? changes.get(file) : file;
    if (found === undefined) throw Object.assign(new Error(`${file} is gone`), { code: 'ENOENT' });
    return found;
  };
  const set = (file: string, content: Buffer | string | undefined): Promise<void> => {
    changes.set(file, content);
    return Promise.resolve();
  };
  const ignore = (): Promise<void> => Promise.resolve();
  return {
    async list(folder) {
      const names = new Set(await disk.list(folder));
      for (const [file, content] of changes) {
        if (path.relative(folder, path.dirname(file)) !== '') continue;
        if (content === undefined) names.delete(path.basename(file));
        else names.add(path.basename(file));
      }
      return [...names];
    },
    async read(file, position, length) {
      const found = find(file);
      if (typeof found === 'string') return disk.read(found, position, length);
      return found.subarray(position, position + length);
    },
    async size(file) {
      const found = find(file);
      return typeof found === 'string' ? disk.size(found) : found.length;
    },
    async rename(file, newPath) {
      await this.size(file);
      await set(newPath, find(file));
      await set(file, undefined);
    },
    append(file, bytes) {
      const start = changes.get(file);
      return set(file, Buffer.concat(Buffer.isBuffer(start) ? [start, bytes] : [bytes]));
    },
    write: (file, bytes) => set(file, Buffer.from(bytes)),
    remove: (file) => set(file, undefined),
    touchedMs: (file) => disk.touchedMs(file),
    makeFolder: ignore,
    truncate: ignore,
    touch: ignore,
  };
}

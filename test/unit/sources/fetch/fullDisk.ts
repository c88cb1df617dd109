import { nodeCacheFiles, type CacheFiles } from '../../../../src/sources/cache/cacheFiles';

/** A disk that is full after `room` bytes, until space is freed. */
export function diskFullAfter(room: number): CacheFiles & {
  readonly isFull: () => boolean;
  readonly makeRoom: (bytes: number) => void;
} {
  let left = room;
  return {
    ...nodeCacheFiles,
    append: async (file, bytes) => {
      left -= bytes.length;
      if (left < 0) throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
      await nodeCacheFiles.append(file, bytes);
    },
    isFull: () => left < 0,
    makeRoom: (bytes) => (left += bytes),
  };
}

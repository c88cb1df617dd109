import { nodeCacheFiles, type CacheFiles } from '../../../../src/sources/cache/cacheFiles';

/** A disk that is `briefly full` refuses only a few writes. A `killed` process does nothing more. */
export type DiskFault = 'full' | 'briefly full' | 'denied' | 'killed';

const codes = { full: 'ENOSPC', 'briefly full': 'ENOSPC', denied: 'EACCES', killed: 'EIO' };

/** The real disk, until the fault has let `after` operations through. A failed append writes half. */
export function faultyDisk(fault: DiskFault, after = 0): CacheFiles {
  let left = after;
  const affected: readonly string[] = {
    full: ['append', 'write'],
    'briefly full': ['append', 'write'],
    denied: ['read'],
    killed: ['append', 'write', 'truncate', 'rename', 'remove'],
  }[fault];
  const operations = Object.entries(nodeCacheFiles) as [string, (...args: unknown[]) => unknown][];
  const faulty = operations.map(([syscall, operation]) => {
    const attempt = async (path: string, ...args: unknown[]): Promise<unknown> => {
      const fails = affected.includes(syscall) && left-- <= 0;
      if (!fails || (fault === 'briefly full' && left < -2)) return operation(path, ...args);
      const bytes = args[0] as Uint8Array;
      if (syscall === 'append' && left === -1)
        await operation(path, bytes.subarray(0, bytes.length / 2));
      throw Object.assign(new Error(fault), { code: codes[fault], syscall, path });
    };
    return [syscall, attempt];
  });
  return Object.fromEntries(faulty) as CacheFiles;
}

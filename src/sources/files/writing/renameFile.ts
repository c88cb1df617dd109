import { rename } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';

/** The waits between tries. Together they stay below the age at which `replaceFile` takes over a lock. */
const pausesMs = [10, 40, 150, 300, 500, 1000, 1000, 1000];
const lockedCodes = ['EPERM', 'EACCES', 'EBUSY'];

/**
 * Renames a file, replacing any other of that name. It keeps trying for four seconds, because virus scanners
 * briefly lock new files on Windows and on its shares.
 * @throws the error of the file system
 */
export async function renameFile(
  from: string,
  to: string,
  pause: (ms: number) => Promise<unknown> = setTimeout,
): Promise<void> {
  for (const ms of pausesMs) {
    try {
      await rename(from, to);
      return;
    } catch (error) {
      if (!lockedCodes.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
    await pause(ms);
  }
  await rename(from, to);
}

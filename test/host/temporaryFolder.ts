import { rmSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import * as path from 'node:path';

/** The environment variable that `tmpdir` reads first. */
export const temporaryVariable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';

/** A folder that is deleted after use, or at process exit at the latest. */
export interface TemporaryFolder {
  /** Absolute. */
  readonly path: string;
  remove(): Promise<void>;
}

/** A server or extension host may still write while it shuts down. */
const removal = { recursive: true, force: true, maxRetries: 5, retryDelay: 100 } as const;

export async function temporaryFolder(prefix: string): Promise<TemporaryFolder> {
  const folder = await mkdtemp(path.join(tmpdir(), `${prefix}-`));
  const removeNow = (): void => removeFolder(folder);
  process.once('exit', removeNow);
  return {
    path: folder,
    remove: async () => {
      process.off('exit', removeNow);
      await rm(folder, removal).catch(removeNow);
    },
  };
}

/** A folder that stays is no reason to fail. */
function removeFolder(folder: string, attempts = 2): void {
  try {
    rmSync(folder, removal);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // Its own retries do not look for files that were written meanwhile.
    if (attempts > 1) removeFolder(folder, attempts - 1);
    else
      console.error(
        `The temporary folder ${folder} could not be removed (${code}). You can delete it.`,
      );
  }
}

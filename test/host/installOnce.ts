import { existsSync, rmSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, stat } from 'node:fs/promises';
import * as path from 'node:path';

const partSuffix = '.part-';
/** No install takes this long, so anything older was left by a killed process. */
const abandonedMs = 60 * 60_000;
const remedy =
  'Check that "npm ping" reaches your registry and that the disk has room, then run this again.';

/**
 * Creates a folder atomically: fills a temporary sibling, then renames it.
 * @param what its contents, to begin a sentence
 * @param folder absolute; untouched if it exists
 * @param fill receives the temporary folder
 * @throws Error with the cause, and below it what failed and what to try
 */
export async function installOnce(
  what: string,
  folder: string,
  fill: (temporary: string) => Promise<void>,
): Promise<void> {
  if (existsSync(folder)) return;
  await mkdir(path.dirname(folder), { recursive: true });
  await removeAbandoned(folder);
  const temporary = await mkdtemp(folder + partSuffix);
  const removeNow = (): void => rmSync(temporary, { recursive: true, force: true });
  process.once('exit', removeNow);
  try {
    await fill(temporary);
    await rename(temporary, folder);
  } catch (error) {
    // If another process won the race, use its folder.
    if (existsSync(folder)) return;
    const output = error instanceof Error ? error.message : String(error);
    throw new Error(`${output}\n\n${what} could not be installed. ${remedy}`, { cause: error });
  } finally {
    process.off('exit', removeNow);
    await rm(temporary, { recursive: true, force: true });
  }
}

async function removeAbandoned(folder: string): Promise<void> {
  const parent = path.dirname(folder);
  for (const name of await readdir(parent)) {
    if (!name.startsWith(path.basename(folder) + partSuffix)) continue;
    const part = path.join(parent, name);
    const { mtimeMs } = await stat(part);
    if (Date.now() - mtimeMs > abandonedMs) await rm(part, { recursive: true, force: true });
  }
}

import * as fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';
import { renameFile } from './renameFile';

/** A lock that has not been written for this many ms was left by a process that was killed. */
const staleLock = 5000;

/**
 * Replaces a file all at once, or creates it. It keeps its permissions and its group, and a link stays a link.
 * As in Git, the new content is written to a lock file, so that no edit overwrites another.
 * @param fill writes the new content
 * @throws HumanError if the file cannot be written, or whatever `fill` throws. The file is then unchanged.
 */
export async function replaceFile(
  file: string,
  fill: (temporary: string) => void | Promise<void>,
  move: (temporary: string, file: string) => Promise<void> = renameFile,
): Promise<void> {
  let held: string | undefined;
  try {
    const path = fs.lstatSync(file, { throwIfNoEntry: false }) ? fs.realpathSync(file) : file;
    const before = fs.statSync(path, { throwIfNoEntry: false });
    if (before?.isFile() === false) throw new HumanError(l10n.t('it is not a regular file.'));
    if (before) fs.accessSync(path, fs.constants.W_OK);
    // A plain `.lock` may be the user's own, such as that of `flock`.
    held = await lock(`${path}.cloudhsm-lock`);
    if (before) copyAccess(before, held);
    await fill(held);
    await move(held, path);
  } catch (error) {
    if (held !== undefined) fs.rmSync(held, { force: true });
    throw writeError(error);
  }
}

/** Turns an error of the system into a `HumanError`, and returns any other as it is. */
export function writeError(error: unknown): unknown {
  const { code = '', syscall } = error as NodeJS.ErrnoException;
  const sentence =
    'it cannot be written ({0}). Check its folder, its permissions and the free disk space.';
  return syscall === undefined ? error : new HumanError(l10n.t(sentence, code));
}

function copyAccess({ mode, uid, gid }: fs.Stats, file: string): void {
  fs.chmodSync(file, mode);
  try {
    fs.chownSync(file, -1, gid);
    fs.chownSync(file, uid, -1);
  } catch {
    // Only its members may choose a group, and only root an owner.
  }
}

/** Creates a lock file as soon as no running process has it. */
async function lock(file: string): Promise<string> {
  for (;;) {
    try {
      fs.writeFileSync(file, '', { flag: 'wx' });
      return file;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const taken = fs.lstatSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Math.abs(Date.now() - taken) > staleLock) fs.rmSync(file, { force: true });
    else await setTimeout(20);
  }
}

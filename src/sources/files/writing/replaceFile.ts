import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../../humanError';
import { overwriteFile } from './overwriteFile';
import { renameFile } from './renameFile';
import { temporaryFolderError } from '../scratchFile';
import { TemporaryPath } from '../temporaryPath';

/** A lock that has not been written for this many ms was left by a process that was killed. */
const staleLockMs = 5000;

/** Error codes for a refusal to change a folder's entries, although a file in it may be writable. */
const refusals: readonly unknown[] = ['EACCES', 'EPERM', 'EROFS', 'EBUSY', 'EXDEV'];

/** Error codes of a file system that lacks an operation. */
const unsupported: readonly unknown[] = ['ENOSYS', 'ENOTSUP'];

/**
 * Replaces a file all at once, or creates it. It keeps its permissions and its group, and a link stays a link.
 * As in Git, the new content is written to a lock file, so that no edit overwrites another.
 * It is copied into the file instead for a device, a mounted file, a read-only folder, or a share that refuses `chmod`.
 * @param fill writes the new content
 * @param mayRename whether the new file can stand in for the old one
 * @throws HumanError if the file cannot be written, or whatever `fill` throws. The file is then unchanged,
 * unless the error names a complete copy.
 */
export async function replaceFile(
  file: string,
  fill: (temporary: string) => Promise<void> | void,
  mayRename: (before: fs.Stats, after: fs.Stats) => boolean = () => true,
): Promise<void> {
  let copy: TemporaryPath | undefined;
  try {
    const before = fs.statSync(file, { throwIfNoEntry: false });
    if (before) fs.accessSync(file, fs.constants.W_OK);
    if (before?.isFile() === false) {
      copy = await lockInTemporaryFolder(crypto.randomUUID());
      await fill(copy.path);
      await overwriteFile(file, copy);
      return;
    }
    const path = fs.lstatSync(file, { throwIfNoEntry: false }) ? fs.realpathSync(file) : file;
    const ignoreRefusal = (error: unknown): undefined => {
      if (!before || !refusals.includes((error as NodeJS.ErrnoException).code)) throw error;
    };
    // Private until it has the permissions of the file, which it may never get.
    const beside = await lock(path, before && 0o600).catch(async (error: unknown) => {
      // In a bucket that refuses deletion, the lock of an earlier run is still there.
      if (fs.existsSync(lockFileOf(path)))
        await assertCanRename(dirname(path)).catch(throwIfOfRename);
      ignoreRefusal(error);
      return undefined;
    });
    copy = beside ?? (await lockInTemporaryFolder(`${before?.dev}-${before?.ino}`));
    const hasSameAccess = before && beside && copyAccess(before, beside.path);
    // A bucket refuses `chmod` too, but unlike on a share, its files must not be written in place.
    if (hasSameAccess === false) await assertCanRename(dirname(path));
    await fill(copy.path);
    const isInPlace =
      before && (!hasSameAccess || isMounted(path) || !mayRename(before, fs.statSync(copy.path)));
    if (!isInPlace && (await renameFile(copy.path, path).then(() => true, ignoreRefusal)))
      copy.keep();
    else await overwriteFile(path, copy);
  } catch (error) {
    discard(copy);
    throw writeError(error);
  } finally {
    copy?.remove();
  }
}

/** @throws HumanError if the file cannot be written. Call it before long work on the content. */
export function assertReplaceable(file: string): void {
  try {
    fs.accessSync(fs.existsSync(file) ? file : dirname(file), fs.constants.W_OK);
  } catch (error) {
    throw writeError(error);
  }
}

/** @throws the error of the file system if an empty file cannot be renamed in the folder */
async function assertCanRename(folder: string): Promise<void> {
  const scratch = await lock(join(folder, crypto.randomUUID()));
  const renamed = new TemporaryPath(() => `${scratch.path}-renamed`);
  try {
    await renameFile(scratch.path, renamed.path);
  } finally {
    discard(scratch);
    discard(renamed);
  }
}

function throwIfOfRename(error: unknown): void {
  if ((error as NodeJS.ErrnoException).syscall === 'rename') throw error;
}

/** Removes a file if it can. A bucket may refuse that too, which must not hide the first error. */
function discard(temporary: TemporaryPath | undefined): void {
  try {
    temporary?.remove();
  } catch {
    temporary?.keep();
  }
}

/** Whether Linux lists a file as a mount point, which `renameFile` would retry for seconds. */
function isMounted(path: string): boolean {
  try {
    const mounts = fs.readFileSync('/proc/self/mounts', 'utf8').split('\n');
    return mounts.some((mount) => mount.split(' ')[1] === path.replaceAll(' ', '\\040'));
  } catch {
    return false;
  }
}

/** Turns an error of the system into a `HumanError`, and returns any other as it is. */
export function writeError(error: unknown): unknown {
  const { code = '', syscall } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return error;
  if (syscall !== 'rename' || ![...unsupported, ...refusals].includes(code)) {
    const sentence =
      'it cannot be written ({0}). Check its folder, its permissions and the free disk space.';
    const advice = l10n.t(sentence, code);
    // A bucket may refuse to write the lock file a second time, before anything is renamed.
    if (code !== 'EPERM' || process.platform === 'win32') return new HumanError(advice);
    const bucket = l10n.t(
      'If the folder is a mounted bucket, write to a local disk, then copy the file.',
    );
    return new HumanError(`${advice} ${bucket}`);
  }
  const sentence =
    process.platform === 'win32' && !unsupported.includes(code)
      ? 'it was not written ({0}). Another program, such as a virus scanner, may be using it. Check the permissions of its folder, then try again.'
      : 'it was not written, because files cannot be renamed there ({0}), as in a mounted bucket. Write it to a local disk, then copy it.';
  return new HumanError(l10n.t(sentence, code));
}

/** @returns false if the file system refuses to set permissions */
function copyAccess({ mode, uid, gid }: fs.Stats, file: string): boolean {
  try {
    fs.chmodSync(file, mode);
  } catch (error) {
    if ([...unsupported, ...refusals].includes((error as NodeJS.ErrnoException).code)) return false;
    throw error;
  }
  try {
    fs.chownSync(file, -1, gid);
    fs.chownSync(file, uid, -1);
  } catch {
    // Only a group's members may assign it, and only root may change the owner.
  }
  return true;
}

function lockInTemporaryFolder(name: string): Promise<TemporaryPath> {
  return lock(join(tmpdir(), name), 0o600).catch((cause: unknown) => {
    throw temporaryFolderError(cause);
  });
}

/** A plain `.lock` may be the user's own, such as that of `flock`. */
function lockFileOf(path: string): string {
  return `${path}.cloudhsm-lock`;
}

/** Creates the lock file for a path as soon as no running process has it. */
async function lock(path: string, mode = 0o666): Promise<TemporaryPath> {
  const file = lockFileOf(path);
  for (;;) {
    try {
      return new TemporaryPath(() => {
        fs.writeFileSync(file, '', { flag: 'wx', mode });
        return file;
      });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const taken = fs.lstatSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Math.abs(Date.now() - taken) > staleLockMs) fs.rmSync(file, { force: true });
    else await setTimeout(20);
  }
}

import * as fs from 'node:fs';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';
import { textOf } from './textEncoding';

/** An edit takes milliseconds, so a lock of this age, in ms, was left by one that was killed. */
const staleLock = 5000;

/**
 * Replaces the text of a file all at once, or creates the file. It keeps its permissions, and a link stays
 * a link. As in Git, the new text is written to a lock file, so that no edit overwrites another.
 * @throws HumanError if the file cannot be written, or whatever `change` throws. The file is then unchanged.
 */
export function editFile(file: string, change: (text: string) => string): void {
  let held: string | undefined;
  try {
    const path = fs.lstatSync(file, { throwIfNoEntry: false }) ? fs.realpathSync(file) : file;
    const before = fs.statSync(path, { throwIfNoEntry: false });
    if (before?.isFile() === false) throw new HumanError(l10n.t('it is not a regular file.'));
    if (before) fs.accessSync(path, fs.constants.W_OK);
    held = lock(`${path}.lock`);
    if (before) fs.chmodSync(held, before.mode);
    if (before && process.getuid?.() === 0) fs.chownSync(held, before.uid, before.gid);
    const read = (): string => (fs.existsSync(path) ? textOf(fs.readFileSync(path)) : '');
    const text = read();
    fs.writeFileSync(held, change(text), { flush: true });
    // An editor takes no lock.
    if (read() !== text)
      throw new HumanError(l10n.t('something else changed it at the same time. Try again.'));
    fs.renameSync(held, path);
  } catch (error) {
    if (held !== undefined) fs.rmSync(held, { force: true });
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const sentence =
      'it cannot be written ({0}). Check its folder, its permissions and the free disk space.';
    throw new HumanError(l10n.t(sentence, code ?? ''));
  }
}

/** Creates a lock file as soon as no running edit has it. */
function lock(file: string): string {
  for (;;) {
    try {
      fs.writeFileSync(file, '', { flag: 'wx' });
      return file;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const taken = fs.lstatSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Math.abs(Date.now() - taken) > staleLock) fs.rmSync(file, { force: true });
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  }
}

import * as fs from 'node:fs';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';
import { editedJson } from './editedJson';
import { renameFile } from './renameFile';
import { replaceFile } from './replaceFile';

/**
 * Changes the text of a JSON file and nothing else about it, or creates the file.
 * @throws HumanError if the file cannot be written, or whatever `change` throws. The file is then unchanged.
 */
export function editFile(file: string, change: (text: string) => string): Promise<void> {
  const read = (): Buffer => (fs.existsSync(file) ? fs.readFileSync(file) : Buffer.alloc(0));
  const fill = (temporary: string): void => {
    const bytes = read();
    fs.writeFileSync(temporary, editedJson(bytes, change), { flush: true });
    // An editor takes no lock.
    if (!read().equals(bytes))
      throw new HumanError(l10n.t('something else changed it at the same time. Try again.'));
  };
  return replaceFile(file, fill, renameOrCopy);
}

/** Writes in place if a rename would change the owner or the group, or break a hard link. */
async function renameOrCopy(temporary: string, file: string): Promise<void> {
  const made = fs.statSync(temporary);
  const { uid, gid, nlink, size } = fs.statSync(file, { throwIfNoEntry: false }) ?? made;
  if (uid === made.uid && gid === made.gid && nlink <= 1) return renameFile(temporary, file);
  const bytes = fs.readFileSync(temporary);
  try {
    // Claims the room first, so that a full disk damages nothing.
    fs.appendFileSync(file, bytes.subarray(size));
  } catch (error) {
    fs.truncateSync(file, size);
    throw error;
  }
  fs.writeFileSync(file, bytes, { flag: 'r+', flush: true });
  fs.truncateSync(file, bytes.length);
  fs.rmSync(temporary);
}

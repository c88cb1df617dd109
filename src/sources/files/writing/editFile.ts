import * as fs from 'node:fs';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../../humanError';
import { editJsonBytes } from './editedJson';
import { replaceFile } from './replaceFile';

/**
 * Changes the text of a JSON file and nothing else about it, or creates the file.
 * @throws as `replaceFile` does, or whatever `change` throws
 */
export function editFile(file: string, change: (text: string) => string): Promise<void> {
  const read = (): Buffer => (fs.existsSync(file) ? fs.readFileSync(file) : Buffer.alloc(0));
  const fill = (temporary: string): void => {
    if (fs.statSync(file, { throwIfNoEntry: false })?.isFile() === false)
      throw new HumanError(l10n.t('it is not a regular file.'));
    const bytes = read();
    fs.writeFileSync(temporary, editJsonBytes(bytes, change), { flush: true });
    // An editor takes no lock.
    if (!read().equals(bytes))
      throw new HumanError(l10n.t('something else changed it at the same time. Try again.'));
  };
  return replaceFile(file, fill, keepsOwnerAndLinks);
}

function keepsOwnerAndLinks(before: fs.Stats, after: fs.Stats): boolean {
  return before.uid === after.uid && before.gid === after.gid && before.nlink <= 1;
}

/** Writes files into a folder that is new or empty. The errors are written to follow the folder's name. */
import { appendFileSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../../humanError';
import { TemporaryPath } from '../temporaryPath';
import { writeError } from './replaceFile';

/** @throws HumanError unless the folder is empty or does not exist */
export function assertEmptyFolder(folder: string): void {
  let names: readonly string[] = [];
  try {
    names = readdirSync(folder);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw writeError(error);
  }
  if (names.length > 0) throw new HumanError(l10n.t('it is not empty. Name a new folder.'));
}

/**
 * Writes all files or none, and replaces nothing. It writes in place, because the folder may be a mounted volume.
 * @param files by name, in the order of writing. The last should show that the folder is complete, in case the process is killed.
 * @throws HumanError
 */
export function fillEmptyFolder(folder: string, files: ReadonlyMap<string, Uint8Array>): void {
  assertEmptyFolder(folder);
  const created: TemporaryPath[] = [];
  try {
    mkdirSync(folder, { recursive: true });
    for (const [name, bytes] of files) {
      const file = join(folder, name);
      created.push(
        new TemporaryPath(() => {
          writeFileSync(file, '', { flag: 'wx' });
          return file;
        }),
      );
      appendFileSync(file, bytes);
    }
  } catch (error) {
    for (const file of created) file.remove();
    throw writeError(error);
  }
  for (const file of created) file.keep();
}

import { createHash } from 'node:crypto';
import * as l10n from '@vscode/l10n';
import { readWhole } from '../../answers/input/wholeFile';
import { formatFileName } from '../../answers/input/note';
import { readRules } from '../../cluster/findings/rules/readRules';
import { defaultRules, type LoadedRules } from '../../cluster/findings/rules/rule';
import { RulesError } from '../../cluster/findings/rules/ruleReader';
import { readErrorMessage } from '../../sources/files/readErrors';
import { decodeFileText } from '../../sources/files/textEncoding';
import type { CliOption } from '../command';
import { type Io, printNote } from '../io';

export const rulesOption: CliOption = {
  value: 'FILE',
  about: () => l10n.t('a JSON file with your rules, exceptions and reviews'),
};

/**
 * Reads the `--rules` file.
 * @returns the bundled rules if no file is given; undefined after printing an error
 */
export async function readRulesFile(
  file: string | undefined,
  io: Pick<Io, 'read' | 'complain'>,
): Promise<LoadedRules | undefined> {
  if (file === undefined) return defaultRules;
  const name = formatFileName(file);
  try {
    const bytes = await readWhole(file, io);
    const sha256 = createHash('sha256').update(bytes).digest('hex');
    return { rules: readRules(decodeFileText(bytes)), rulesFile: { name: file, sha256 } };
  } catch (error) {
    const reason =
      error instanceof RulesError
        ? `${name}:${error.line}:${error.column}: ${error.message}`
        : `${name}: ${readErrorMessage(error, file)}`;
    printNote(io, l10n.t('these rules cannot be used: {0}', reason));
    return undefined;
  }
}

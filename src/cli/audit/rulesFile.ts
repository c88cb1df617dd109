import { createHash } from 'node:crypto';
import * as l10n from '@vscode/l10n';
import { readRules } from '../../audit/findings/readRules';
import { type LoadedRules, defaultRules } from '../../audit/findings/rule';
import { RulesError } from '../../audit/findings/ruleReader';
import { shownName } from '../complaints';
import type { Io } from '../io';
import { readErrorMessage } from '../../sources/files/unreadable';

/**
 * Reads the `--rules` file.
 * @returns the bundled rules if no file is given; undefined after printing an error
 */
export async function readRulesFile(
  file: string | undefined,
  io: Pick<Io, 'read' | 'complain'>,
): Promise<LoadedRules | undefined> {
  if (file === undefined) return defaultRules;
  const name = shownName(file);
  try {
    const pieces: Uint8Array[] = [];
    for await (const piece of io.read(file)) pieces.push(Uint8Array.from(piece));
    const bytes = Buffer.concat(pieces);
    const sha256 = createHash('sha256').update(bytes).digest('hex');
    return { rules: readRules(bytes.toString()), rulesFile: { name: file, sha256 } };
  } catch (error) {
    const said =
      error instanceof RulesError
        ? `${name}:${error.line}:${error.column}: ${error.message}`
        : `${name}: ${readErrorMessage(error, file)}`;
    io.complain(`cloudhsm-logs: ${l10n.t('these rules cannot be used: {0}', said)}\n`);
    return undefined;
  }
}

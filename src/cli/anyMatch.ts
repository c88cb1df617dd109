import * as l10n from '@vscode/l10n';
import type { Option } from './command';
import { exitCodes } from './exitCodes';

/** Makes the exit code work like that of grep. */
export const exitCodeOption: Option = {
  about: () =>
    l10n.t(
      'exit with 0 if anything matched, 1 if nothing did, and 2 if nothing did and some input could not be read',
    ),
};

/** @param isWhole whether all input could be read */
export function matchCode(hasMatch: boolean, isWhole: boolean): number {
  if (hasMatch) return exitCodes.done;
  return isWhole ? exitCodes.found : exitCodes.failed;
}

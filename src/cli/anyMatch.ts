import * as l10n from '@vscode/l10n';
import type { Option } from './command';
import { exitCodes } from './exitCodes';

/** Makes the exit code work like that of grep. */
export const exitCodeOption: Option = {
  about: () =>
    l10n.t(
      'end with 0 where anything matched, with 1 where nothing did, and with 2 where nothing did of what could be read',
    ),
};

/** @param isWhole whether all input could be read */
export function matchCode(hasMatch: boolean, isWhole: boolean): number {
  if (hasMatch) return exitCodes.done;
  return isWhole ? exitCodes.found : exitCodes.failed;
}

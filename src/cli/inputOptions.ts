import * as l10n from '@vscode/l10n';
import { sampleLogFolder } from '../sources/sample/sampleFiles';
import { type CommandArgs, type Option, exitCodes } from './command';

export const fileStreamOption: Option = {
  value: 'NAME',
  about: () => l10n.t('the log stream (HSM) to assume for files that name none'),
};

export const sampleOption: Option = {
  operand: sampleLogFolder,
  about: () => l10n.t('read the logs of the bundled sample cluster'),
};

/** The `--format` of a command that prints a report. */
export function reportFormatOption(more?: () => Readonly<Record<string, string>>): Option {
  return {
    choices: () => ({
      text: l10n.t('readable text (the default)'),
      json: l10n.t('one JSON object, for programs'),
      ...more?.(),
    }),
  };
}

/** Validates the file operands. */
export function validateFiles({ words }: CommandArgs): string | undefined {
  if (words.length === 0) return l10n.t('specify a file');
  if (words.indexOf('-') !== words.lastIndexOf('-')) {
    return l10n.t('standard input can be read only once');
  }
  return undefined;
}

/** Makes the exit code work like that of grep. */
export const exitCodeOption: Option = {
  about: () =>
    l10n.t(
      'exit with 0 if anything matched, 1 if nothing did, and 2 if nothing did and some input could not be read',
    ),
};

/** @param isWhole whether all input could be read */
export function matchExitCode(hasMatch: boolean, isWhole: boolean): number {
  if (hasMatch) return exitCodes.done;
  return isWhole ? exitCodes.found : exitCodes.failed;
}

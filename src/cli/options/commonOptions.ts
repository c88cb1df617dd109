import * as l10n from '@vscode/l10n';
import { quoted } from '../../log/text/printable';
import type { CliCommand, CliOption } from '../command';

/** The options that every command has. */
export const commonOptions: Readonly<Record<string, CliOption>> = {
  color: {
    about: () => l10n.t('default: on a terminal, unless NO_COLOR is set'),
    choices: () => ({
      auto: l10n.t('colours on a terminal, unless NO_COLOR is set (the default)'),
      always: l10n.t('colours in a pipe too'),
      never: l10n.t('no colours'),
    }),
  },
};

/** Users of the AWS CLI expect `--output` to choose the format. */
const formats = /^(?:(?:nd)?json|text|table|yaml|csv|html|md|sarif|raw)$/;

const output: CliOption = {
  short: 'o',
  value: 'FILE',
  selects: true,
  about: () =>
    l10n.t(
      'write to this file, replacing it only when the command has finished; an ending such as .csv replaces a default format of text or table',
    ),
  validate: (file) =>
    formats.test(file) || file.startsWith('--')
      ? l10n.t('takes the name of a file, not {0}. To choose a format, use --format', quoted(file))
      : undefined,
};

/** A command's own options, and `--output` if it prints a document. */
export function optionsOf({
  options,
  hasNoDocument,
}: CliCommand): Readonly<Record<string, CliOption>> {
  return hasNoDocument ? options : { ...options, output };
}

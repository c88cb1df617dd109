import * as l10n from '@vscode/l10n';
import { suggestColonSyntax } from '../../log/search/colonSyntax';
import { type CliCommand, type CommandArgs, stringValue } from '../command';
import type { Io } from '../io';
import { withSuggestion } from '../terminal/suggestion';
import { appendTerms } from '../../log/search/searchEdits';

/** Suggests `--where opcode:X` if the user typed `opcode=X` as an operand. */
export function suggestSearch({ name, options }: CliCommand, typed: CommandArgs, io: Io): void {
  if (options.where === undefined) return;
  const terms = typed.operands.filter((word) => suggestColonSyntax(word) && !io.identify?.(word));
  if (terms.length === 0) return;
  const where = suggestColonSyntax(appendTerms(...terms, stringValue(typed, 'where') ?? ''));
  if (where === undefined) return;
  const operands = typed.operands.filter((word) => !terms.includes(word));
  const meant: CommandArgs = { operands, values: { ...typed.values, where } };
  const sentence = l10n.t('to search a field, write a colon instead of “=”:');
  io.complain(`cloudhsm-logs: ${withSuggestion(sentence, name, meant)}\n`);
}

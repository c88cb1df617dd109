import * as l10n from '@vscode/l10n';
import { meantSearch } from '../../log/search/meantSearch';
import { allOf } from '../../log/search/search';
import { type Command, type CommandArgs, stringValue } from '../command';
import type { Io } from '../io';
import { withSuggestion } from '../suggestion';

/** Suggests `--where opcode:X` if the user typed `opcode=X`, in `--where` or as an operand. */
export function suggestSearch({ name, options }: Command, typed: CommandArgs, io: Io): void {
  if (options.where === undefined) return;
  const terms = typed.words.filter((word) => meantSearch(word) && !io.identify?.(word));
  const where = meantSearch(allOf(...terms, stringValue(typed, 'where') ?? ''));
  if (where === undefined) return;
  const words = typed.words.filter((word) => !terms.includes(word));
  const meant: CommandArgs = { words, values: { ...typed.values, where } };
  const sentence = l10n.t('to search a field, write a colon instead of “=”:');
  io.complain(`cloudhsm-logs: ${withSuggestion(sentence, name, meant)}\n`);
}

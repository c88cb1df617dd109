/** Finds the command that was meant if `fetch`, `search` or `tail` gets anything but one log group. */
import { existsSync, statSync } from 'node:fs';
import * as l10n from '@vscode/l10n';
import { suggestColonSyntax } from '../../log/search/colonSyntax';
import { quoteSearchValue } from '../../log/search/searchTokens';
import { quoted } from '../../log/text/printable';
import { type CommandArgs, stringValue, stringValues } from '../command';
import { printOptions } from '../decode/printOptions';
import { logGroupPattern } from '../input/operands';
import { withSuggestion } from '../terminal/suggestion';
import { validateGroups } from '../connection/groupOperands';
import { buildSearchQuery } from './searchOptions';
import { appendTerms } from '../../log/search/searchEdits';

/** The options that mean the same to `decode`. */
const decodeOptions = ['sample', 'since', 'until', 'tail', 'format', 'exit-code', 'output'];

const asTerm = (word: string): string => suggestColonSyntax(word) ?? word;

/** The `decode` command that does the same with the operands, if they exist on this machine. */
export function suggestDecode(args: CommandArgs): string | undefined {
  const operands = args.operands.filter((word) => existsSync(word) && !logGroupPattern.test(word));
  const isSample = args.values.sample === true;
  if (!isSample && (operands.length === 0 || operands[0] !== args.operands[0])) return undefined;
  const { filter, text, pattern = '' } = buildSearchQuery(args);
  const where = appendTerms(
    filter?.text ?? '',
    text === undefined ? '' : quoteSearchValue(text),
    pattern,
    stringValue(args, 'where') ?? '',
    ...args.operands.filter((word) => !operands.includes(word)).map(asTerm),
  );
  const options = Object.entries(args.values).filter(
    ([name, value]) => (decodeOptions.includes(name) || name in printOptions) && value !== 'raw',
  );
  const sentence = isSample
    ? l10n.t('the sample is not in CloudWatch. To read it, run:')
    : l10n.t(
        'this command reads only CloudWatch. To read {0} on this machine, run:',
        quoted(operands[0] ?? ''),
      );
  const values = { ...Object.fromEntries(options), ...(where !== '' && { where }) };
  const follows = args.values.follow === true || args.values.tail === '0';
  if (!follows) return withSuggestion(sentence, 'decode', { operands, values });
  // `decode --tail` prints nothing until its input ends.
  const all = { ...values, tail: undefined };
  const [file = '', other] = operands;
  return other === undefined && existsSync(file) && statSync(file).isFile()
    ? withSuggestion(sentence, 'decode', { operands: [], values: all }, file)
    : withSuggestion(sentence, 'decode', { operands, values: all });
}

/**
 * Validates the operand of `fetch`, `search` and `tail`. Any name that could be a log group's passes,
 * because log groups are often named after the files that they collect.
 */
export function validateOperand(command: string, args: CommandArgs): string | undefined {
  const [group = '', ...rest] = args.operands;
  const mistake = validateGroups(args);
  const isPath = mistake !== undefined || args.values.sample === true || /^\.|\/$/.test(group);
  return (
    (isPath ? suggestDecode(args) : undefined) ?? suggestOptions(command, args, rest) ?? mistake
  );
}

/** Suggests `--stream` for extra operands, or `--where` in the case of `search`. */
function suggestOptions(
  command: string,
  args: CommandArgs,
  rest: readonly string[],
): string | undefined {
  if (rest.length === 0 || rest.some((word) => logGroupPattern.test(word))) return undefined;
  const streams = rest.filter((word) => command !== 'search' || word.startsWith('hsm-'));
  const terms = rest.filter((word) => !streams.includes(word)).map(asTerm);
  const values = {
    ...args.values,
    stream: [...stringValues(args, 'stream'), ...streams],
    ...(terms.length > 0 && { where: appendTerms(stringValue(args, 'where') ?? '', ...terms) }),
  };
  const sentence = l10n.t('it takes one log group, and everything else as an option. Run:');
  return withSuggestion(sentence, command, { operands: args.operands.slice(0, 1), values });
}

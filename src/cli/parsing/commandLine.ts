import { parseArgs } from 'node:util';
import * as l10n from '@vscode/l10n';
import { distance as editDistance } from 'fastest-levenshtein';
import { quoted } from '../../log/text/printable';
import { commonOptions, optionsOf } from '../options/commonOptions';
import {
  stringValue,
  stringValues,
  type CliCommand,
  type CommandArgs,
  type CliOption,
} from '../command';
import { formatCommandHelp, formatUsage } from './help';
import { answerOtherCommand, answerOtherOption } from './otherTools';
import { suggestionLine } from '../terminal/suggestion';

export type CommandLine =
  | { readonly kind: 'run'; readonly command: CliCommand; readonly args: CommandArgs }
  | { readonly kind: 'help'; readonly text: string }
  | { readonly kind: 'version' }
  | {
      readonly kind: 'mistake';
      readonly message: string;
      readonly usage: string;
      /** By default that of a usage error. */
      readonly exitCode?: number;
      /** What was typed, if only its operands or a combination of options are wrong. */
      readonly typed?: { readonly command: CliCommand; readonly args: CommandArgs };
      /** The command line to use instead if there is no operand, but standard input has data. */
      readonly piped?: CommandLine;
    };

/** @param args the arguments after the program name */
export function parseCommandLine(
  args: readonly string[],
  commands: readonly CliCommand[],
  width?: number,
): CommandLine {
  const [name, ...rest] = args;
  if (name === undefined || name === '--help' || name === '-h') {
    return { kind: 'help', text: formatUsage(commands, width) };
  }
  if (name === '--version') return { kind: 'version' };
  const isHelp = name === 'help';
  const asked = isHelp ? rest[0] : name;
  if (asked === undefined) return { kind: 'help', text: formatUsage(commands, width) };
  const command = commands.find((one) => one.name === asked);
  if (command === undefined) {
    const hint = l10n.t('Run “cloudhsm-logs --help” for a list of commands.\n');
    return { kind: 'mistake', message: explainUnknownCommand(asked, commands), usage: hint };
  }
  return isHelp
    ? { kind: 'help', text: formatCommandHelp(command, width) }
    : parseCommandArgs(command, rest, width);
}

function explainUnknownCommand(name: string, commands: readonly CliCommand[]): string {
  if (name === '-' || /^[^-].*[./]/.test(name)) {
    return l10n.t('the command comes first: cloudhsm-logs decode {0}', quoted(name));
  }
  const answer = answerOtherCommand(name);
  if (answer !== undefined) return `${l10n.t('there is no command {0}', quoted(name))}. ${answer}`;
  return name.startsWith('-')
    ? l10n.t('the command comes first, not {0}', quoted(name)) + suggestClosest(name, builtIn)
    : l10n.t('there is no command {0}', quoted(name)) +
        suggestClosest(name, [...commands.map((one) => one.name), 'help', ...builtIn]);
}

const builtIn = ['--help', '--version'];

/** Returns ". Did you mean …?" with the closest known word, or nothing. `--json` finds `--format json`. */
function suggestClosest(typed: string, known: readonly string[]): string {
  const bare = (word: string): string => word.toLowerCase().replace(/^\S+ |^-+/, '');
  const own = bare(typed);
  const typosIn = (word: string): number =>
    own.length > 2 && word !== own && word.startsWith(own) ? 1 : editDistance(own, word);
  const sorted = (word: string): string => Array.from(word).sort().join('');
  const isShuffled = (word: string): boolean => sorted(bare(word)) === sorted(own);
  const [closest] = known
    .map((word) => ({ word, typos: typosIn(bare(word)) }))
    // In a short word, two changes make another word, unless they only swap letters.
    .filter(({ word, typos }) => typos <= (own.length > 5 || isShuffled(word) ? 2 : 1))
    .filter(({ typos }) => typos <= own.length / 2)
    .sort((one, other) => one.typos - other.typos);
  return closest === undefined ? '' : `. ${l10n.t('Did you mean {0}?', quoted(closest.word))}`;
}

function parseCommandArgs(
  command: CliCommand,
  args: readonly string[],
  width?: number,
): CommandLine {
  const known = { ...optionsOf(command), ...commonOptions };
  const parsed: ParsedArgs = { values: {}, operands: [] };
  const { values, operands } = parsed;
  let wrong: string | undefined;
  const tokens = tokenize(args, known);
  for (const token of tokens) {
    if (token.kind === 'positional') operands.push(token.value);
    if (token.kind !== 'option') continue;
    const word = args[token.index] ?? '';
    // Pasted text may begin with dashes, as that of “go test” does.
    if (/^-{2,}\s/.test(word)) {
      operands.push(word);
      continue;
    }
    const isKnown = (one: (typeof tokens)[number]): boolean =>
      one.index !== token.index || (one.kind === 'option' && Object.hasOwn(known, one.name));
    // Short options may be joined, as in `-fn 20`.
    if (/^-[^-]./.test(word) && !tokens.every(isKnown)) {
      wrong ??= explainUnknownOption(word, args[token.index + 1], command);
      continue;
    }
    if (token.name === 'help') return { kind: 'help', text: formatCommandHelp(command, width) };
    if (token.name === 'version') return { kind: 'version' };
    const option = Object.hasOwn(known, token.name) ? known[token.name] : undefined;
    wrong ??=
      option === undefined
        ? explainUnknownOption(token.rawName, token.value ?? args[token.index + 1], command)
        : addOption(parsed, token, option);
  }
  if (wrong !== undefined) return usageError(command, wrong);
  const asked = validateCommand(command, { values, operands });
  // The standard input of a server is its connection.
  const readsPipe = /FILE…|TEXT…/.test(command.operands ?? '') && command.name !== 'mcp';
  return asked.kind === 'mistake' && operands.length === 0 && readsPipe
    ? { ...asked, piped: validateCommand(command, { values, operands: ['-'] }) }
    : asked;
}

function tokenize(args: readonly string[], known: CliCommand['options']) {
  return parseArgs({
    args: [...args],
    options: {
      ...Object.fromEntries(
        Object.entries(known).map(([name, option]) => {
          const type = isSwitch(option) ? ('boolean' as const) : ('string' as const);
          return [name, { type, ...(option.short !== undefined && { short: option.short }) }];
        }),
      ),
      help: { type: 'boolean', short: 'h' },
      version: { type: 'boolean' },
    },
    allowPositionals: true,
    strict: false,
    tokens: true,
  }).tokens;
}

interface ParsedArgs {
  readonly values: Record<string, string | boolean | readonly string[]>;
  readonly operands: string[];
}

/** Returns an error message if the option or its value is invalid. */
function addOption(
  parsed: ParsedArgs,
  token: { name: string; rawName: string; value: string | undefined },
  option: CliOption,
): string | undefined {
  const { values, operands } = parsed;
  const { name, rawName, value = '' } = token;
  if (isSwitch(option)) {
    if (option.operand !== undefined && !(name in values)) operands.push(option.operand);
    values[name] = true;
    return token.value === undefined ? undefined : l10n.t('{0} takes no value', rawName);
  }
  const mistake = validateValue(option, rawName, value);
  if (mistake !== undefined) return mistake;
  const before = stringValue(parsed, name) ?? value;
  values[name] = option.multiple === true ? [...stringValues(parsed, name), value] : value;
  if (option.selects !== true || before === value) return undefined;
  const sentence = '{0} takes one value, and has two: {1} and {2}';
  return l10n.t(sentence, rawName, quoted(before), quoted(value));
}

/** @param next the word after it */
function explainUnknownOption(
  typed: string,
  next: string | undefined,
  command: CliCommand,
): string {
  const fact = l10n.t('there is no option {0}', quoted(typed));
  const answer = answerOtherOption(typed, next, command);
  if (answer !== undefined) return `${fact}. ${answer}`;
  const known = { ...optionsOf(command), ...commonOptions };
  const spellings = Object.entries(known).flatMap(([name, { choices }]) => [
    `--${name}`,
    ...Object.keys(choices?.() ?? {}).map((choice) => `--${name} ${choice}`),
  ]);
  const hint = /^-[^-]./.test(typed)
    ? l10n.t('; a file whose name begins with - goes after --')
    : '';
  return fact + hint + suggestClosest(typed, [...spellings, ...builtIn]);
}

function validateCommand(command: CliCommand, args: CommandArgs): CommandLine {
  const wrong = command.validate(args);
  return wrong === undefined
    ? { kind: 'run', command, args }
    : { ...usageError(command, wrong), typed: { command, args } };
}

export function usageError(
  { name }: CliCommand,
  message: string,
): CommandLine & { kind: 'mistake' } {
  return {
    kind: 'mistake',
    message: `${name}: ${message}`,
    // The full help would push the error off the screen.
    usage: suggestionLine.test(message)
      ? ''
      : l10n.t('Run “cloudhsm-logs {0} --help” for its options.\n', name),
  };
}

function isSwitch({ value, choices }: CliOption): boolean {
  return value === undefined && choices === undefined;
}

/** Validates an option's value. A missing value is passed as an empty string. */
function validateValue(option: CliOption, name: string, value: string): string | undefined {
  if (value === '') return l10n.t('{0} needs a value', name);
  const choices = Object.keys(option.choices?.() ?? {});
  if (option.value === undefined && !choices.includes(value)) {
    return l10n.t('{0} cannot be {1}; it is one of: {2}', name, quoted(value), choices.join(', '));
  }
  const mistaken = option.validate?.(value);
  return mistaken === undefined ? undefined : `${name} ${mistaken}`;
}

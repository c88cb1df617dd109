import * as l10n from '@vscode/l10n';
import { commonOptions } from './colours';
import type { Command, Option } from './command';
import { wrappedLines } from '../log/text/wrappedLines';

const lineWidth = 80;

export function usage(commands: readonly Command[]): string {
  return [
    l10n.t('usage: cloudhsm-logs COMMAND [OPTION…] FILE… or GROUP'),
    '',
    wrapped(
      l10n.t(
        'Reads audit logs of AWS CloudHSM, from files or from CloudWatch. FILE - is standard input, a folder means all files in it, and anything after -- is a file even if it begins with -. GROUP is a log group or the id of a cluster.',
      ),
    ),
    '',
    rows(commands.map((command) => [command.name, command.summary()])),
    '',
    l10n.t('Every command takes:'),
    '',
    optionsHelp(commonOptions),
    '',
    wrapped(
      l10n.t(
        'cloudhsm-logs COMMAND --help explains a command, cloudhsm-logs --version prints the version.',
      ),
    ),
    '',
  ].join('\n');
}

export function commandHelp(command: Command): string {
  const { name, operands = '', options } = command;
  const hasOptions = Object.keys(options).length > 0;
  const called = [
    'usage: cloudhsm-logs',
    name,
    ...(hasOptions ? [l10n.t('[OPTION…]')] : []),
    operands,
  ];
  return [
    called.join(' ').trimEnd(),
    '',
    ...command
      .about()
      .split('\n\n')
      .flatMap((paragraph) => [wrapped(paragraph), '']),
    ...(hasOptions ? [optionsHelp(options), ''] : []),
    l10n.t('exit code:'),
    rows(command.exits().map((meaning, code) => [String(code), meaning])),
    '',
  ].join('\n');
}

type Row = readonly [term: string, meaning: string];

function optionsHelp(options: Readonly<Record<string, Option>>): string {
  return rows(Object.entries(options).flatMap(([name, option]) => optionRows(`--${name}`, option)));
}

/** One row per choice, and one for the option itself. */
function optionRows(name: string, { about, value, choices }: Option): readonly Row[] {
  return [
    ...Object.entries(choices?.() ?? {}).map(([word, meaning]): Row => [
      `${name} ${word}`,
      meaning,
    ]),
    ...(about === undefined ? [] : [[`${name} ${value ?? ''}`.trimEnd(), about()] as const]),
  ];
}

/** Lays out terms and descriptions in two columns. */
function rows(pairs: readonly Row[]): string {
  const indent = Math.max(...pairs.map(([term]) => term.length)) + 4;
  return pairs
    .map(([term, meaning]) => `  ${term.padEnd(indent - 2)}${wrapped(meaning, indent)}`)
    .join('\n');
}

/** @param indent the column at which every line starts */
function wrapped(text: string, indent = 0): string {
  const lines = wrappedLines(text, (line) => indent + line.length <= lineWidth);
  return lines.join(`\n${' '.repeat(indent)}`);
}

import * as l10n from '@vscode/l10n';
import { commonOptions, optionsOf } from '../options/commonOptions';
import type { CliCommand, CliOption } from '../command';
import { wrapParagraph } from '../terminal/terminalText';

const maxWidth = 80;

/** A longer term has its description on the next line. */
const maxTerm = 22;

type Row = readonly [term: string, meaning: string];

/** @param room the width of the terminal */
export function formatUsage(commands: readonly CliCommand[], room = maxWidth): string {
  const width = Math.min(room, maxWidth);
  const tasks = [
    [l10n.t('Investigate:'), ['audit', 'review', 'life', 'state', 'explain']],
    [l10n.t('Read events:'), ['decode', 'summary', 'count']],
    [l10n.t('Check integrity:'), ['check', 'checkpoint', 'verify']],
    [l10n.t('Read from CloudWatch:'), ['clusters', 'streams', 'fetch', 'tail', 'search', 'query']],
  ] as const;
  const grouped = new Set<string>(tasks.flatMap(([, names]) => names));
  const others = commands.map(({ name }) => name).filter((name) => !grouped.has(name));
  const column = Math.max(...commands.map(({ name }) => name.length));
  const rowsOf = (names: readonly string[]): readonly Row[] =>
    commands.flatMap((one) =>
      names.includes(one.name) ? [[one.name.padEnd(column), one.summary()]] : [],
    );
  return paragraphs([
    section(
      width,
      l10n.t('Examples:'),
      [
        ['cloudhsm-logs audit --sample', l10n.t('what needs attention?')],
        ['cloudhsm-logs life --sample --key 262155', l10n.t('who touched this key?')],
        ['cloudhsm-logs decode --sample --where failed', l10n.t('which commands failed?')],
      ],
      width < maxWidth ? 0 : width,
    ),
    wrapParagraph({ width }, l10n.t('cloudhsm-logs COMMAND [OPTION…] FILE…|GROUP'), 'usage: '),
    wrapParagraph(
      { width },
      l10n.t(
        'Reads AWS CloudHSM logs. FILE is a file, a folder, or - for standard input; without one, a pipe is read. GROUP is a CloudWatch log group or a cluster id. --sample reads a bundled cluster instead.',
      ),
    ),
    ...tasks.map(([title, names]) => section(width, title, rowsOf(names))),
    section(width, l10n.t('Set up:'), rowsOf(others)),
    section(width, l10n.t('Options of every command:'), [
      ...optionRows(commonOptions),
      ['--help', l10n.t('show an example and the options of a command')],
      ['--version', l10n.t('print the version')],
    ]),
  ]);
}

export function formatCommandHelp(command: CliCommand, room = maxWidth): string {
  const width = Math.min(room, maxWidth);
  const { name, operands = '', example } = command;
  const options = optionsOf(command);
  const hasOptions = Object.keys(options).length > 0;
  const called = [name, ...(hasOptions ? [l10n.t('[OPTION…]')] : []), operands];
  const about = command.about().split('\n');
  return paragraphs([
    wrapParagraph({ width }, `cloudhsm-logs ${called.join(' ')}`, 'usage: '),
    // An indented line is a command, which must stay whole to be copied.
    about.map((line) => (line.startsWith(' ') ? line : wrapParagraph({ width }, line))).join('\n'),
    `${l10n.t('Example:')}\n  cloudhsm-logs ${name} ${example}`,
    section(width, l10n.t('Options:'), optionRows(options)),
    section(
      width,
      l10n.t('Exit codes:'),
      command.exits().map((meaning, code) => [String(code), meaning]),
    ),
  ]);
}

function optionRows(options: Readonly<Record<string, CliOption>>): readonly Row[] {
  return Object.entries(options).map(([name, { about, value, choices, short }]) => {
    const term = short === undefined ? `--${name}` : `-${short}, --${name}`;
    const choiceNames = Object.keys(choices?.() ?? {});
    const meaning = about?.() ?? l10n.t('default: {0}', choiceNames[0] ?? '');
    return value === undefined
      ? [`${term} ${choiceNames.join('|')}`.trimEnd(), meaning]
      : [`${term} ${value}`, [...choiceNames, meaning].join(', ')];
  });
}

/** Lays out terms and descriptions in two columns. Empty without rows. */
function section(width: number, title: string, rows: readonly Row[], longest = maxTerm): string {
  const column = Math.max(0, ...rows.map(([{ length }]) => (length > longest ? 0 : length)));
  const lines = rows.flatMap(([term, meaning]) => {
    const line = (head: string): string =>
      wrapParagraph({ width }, meaning, `  ${head.padEnd(column)}  `);
    return term.length > column ? [`  ${term}`, line('')] : line(term);
  });
  return rows.length === 0 ? '' : [title, ...lines].join('\n');
}

function paragraphs(texts: readonly string[]): string {
  return `${texts.filter((text) => text !== '').join('\n\n')}\n`;
}

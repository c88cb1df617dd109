import { commonOptions, optionsOf } from '../options/commonOptions';
import { type CliCommand, type CliOption, takesPath } from '../command';

export type CompletionWord = readonly [word: string, meaning: string];

/** The completions for one position on the command line. */
export interface CompletionList {
  /** Omitted when completing the command itself. */
  readonly command?: string;
  /**
   * The option whose value is completed, such as `--format`. Omitted for option names and operands.
   */
  readonly option?: string;
  /** Empty for free text. */
  readonly words: readonly CompletionWord[];
  readonly takesFiles: boolean;
  /** Whether several words can be joined by commas. */
  readonly isList?: boolean;
  /** Whether the words only begin a value, so that no space may follow them. */
  readonly arePrefixes?: boolean;
}

/** Derives the completions for every position from the command table. */
export function buildCompletionLists(commands: readonly CliCommand[]): readonly CompletionList[] {
  return [
    { words: commands.map((command) => [command.name, command.summary()]), takesFiles: false },
    ...commands.flatMap((command) => {
      const { name, operands = '' } = command;
      // `bash|zsh` are literals; `CODE|TEXT…` are placeholders.
      const choices = /^[a-z|]+$/.test(operands) ? operands.split('|') : [];
      const all = Object.entries({ ...optionsOf(command), ...commonOptions });
      const values = all.flatMap(
        ([option, { choices, items, prefixes, value }]): readonly CompletionList[] =>
          choices === undefined && value === undefined
            ? []
            : [
                {
                  command: name,
                  option: `--${option}`,
                  words: Object.entries((choices ?? items ?? prefixes)?.() ?? {}),
                  takesFiles: takesPath(value),
                  isList: items !== undefined,
                  arePrefixes: prefixes !== undefined,
                },
              ],
      );
      return [
        ...values,
        {
          command: name,
          words: [
            ...choices.map((word): CompletionWord => [word, word]),
            ...all.map(([option, its]): CompletionWord => [`--${option}`, meaning(its)]),
          ],
          takesFiles: operands.startsWith('FILE…'),
        },
      ];
    }),
  ];
}

function meaning({ about, choices }: CliOption): string {
  return about?.() ?? Object.keys(choices?.() ?? {}).join(', ');
}

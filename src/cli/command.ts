import type { Io } from './io';

/** An option of a command: its help, its completion and what it takes. Without a value or choices it is a switch. */
export interface Option {
  /** What it does, in a few words. Left out where its choices say it. */
  readonly about?: () => string;
  /** What stands for its value in the help, such as `NAME`. It may then have any value. */
  readonly value?: string;
  /** The words that it may have, each with what it means. */
  readonly choices?: () => Readonly<Record<string, string>>;
  readonly short?: string;
  /** For a switch: the file or folder that it stands for. */
  readonly operand?: string;
  /** What is wrong with a value, said behind the option's name; undefined where nothing is. */
  readonly mistake?: (value: string) => string | undefined;
  /** It may be given several times. */
  readonly multiple?: boolean;
  /** It selects events and takes one value: of two, one would be left out in silence. Of other options the last counts. */
  readonly selects?: boolean;
}

/** What was asked for behind the command's name. */
export interface CommandWords {
  readonly values: Readonly<Record<string, string | boolean | readonly string[] | undefined>>;
  /** What is no option: files, as a rule. */
  readonly words: readonly string[];
}

/** A command of the command line. A new one is a file of its own and a row in `commands.ts`. */
export interface Command {
  readonly name: string;
  /** What stands behind its options: `FILE…`, `GROUP`, `bash|zsh`; left out where nothing does. */
  readonly operands?: string;
  readonly options: Readonly<Record<string, Option>>;
  /** What it does, in a few words. */
  summary(): string;
  /** What it does, in paragraphs. */
  about(): string;
  /** When it ends with 0, with 1 and with 2. */
  exits(): readonly [done: string, found: string, failed: string];
  /** What is wrong with the words; undefined where nothing is. */
  mistake(words: CommandWords): string | undefined;
  /** Does it and gives the exit code. */
  run(words: CommandWords, io: Io): Promise<number>;
}

/** A string option's value. */
export function stringValue({ values }: CommandWords, name: string): string | undefined {
  const value = values[name];
  return typeof value === 'string' ? value : undefined;
}

/** The values of an option that may be given several times, in their order. */
export function stringValues({ values }: CommandWords, name: string): readonly string[] {
  const value = values[name];
  if (typeof value === 'string') return [value];
  return typeof value === 'object' ? value : [];
}

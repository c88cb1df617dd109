import { HumanError } from '../sources/humanError';
import type { Io } from './io';

/** An option, for parsing, help and completion. Without `value` or `choices` it is a switch. */
export interface CliOption {
  /** A short description. Without it, the help says that the first choice is the default. */
  readonly about?: () => string;
  /** The placeholder in the help, such as `NAME`. If set, values are not limited to `choices`. */
  readonly value?: string;
  /** The allowed values, and their descriptions for completion. */
  readonly choices?: () => Readonly<Record<string, string>>;
  /** For a comma-separated list: its items and their descriptions, for completion. */
  readonly items?: () => Readonly<Record<string, string>>;
  /** How a value can begin, with descriptions, for completion. */
  readonly prefixes?: () => Readonly<Record<string, string>>;
  readonly short?: string;
  /** For a switch: the file or folder that it stands for. */
  readonly operand?: string;
  /** Returns an error message to follow the option's name, or undefined if the value is valid. */
  readonly validate?: (value: string) => string | undefined;
  /** Whether it can be repeated. */
  readonly multiple?: boolean;
  /**
   * A single-valued filter: a second value is an error rather than silently dropped. For other
   * options the last value wins.
   */
  readonly selects?: boolean;
}

/** The parsed arguments after the command name. */
export interface CommandArgs {
  readonly values: Readonly<Record<string, string | boolean | readonly string[] | undefined>>;
  /** The operands, usually files. */
  readonly operands: readonly string[];
}

/** A subcommand. To add one, create its file and list it in `commands.ts`. */
export interface CliCommand {
  readonly name: string;
  /** The operands in the usage line: `FILE…`, `GROUP`, `bash|zsh`. */
  readonly operands?: string;
  readonly options: Readonly<Record<string, CliOption>>;
  /** Whether its output never ends or is only a message, so that it has no `--output`. */
  readonly hasNoDocument?: true;
  /** The arguments of a typical call, for its help. A test runs it. */
  readonly example: string;
  /** One line for the list of commands. */
  summary(): string;
  /** The paragraphs of its help. */
  about(): string;
  /** The meanings of exit codes 0, 1 and 2. */
  exits(): readonly [done: string, found: string, failed: string];
  /** Whether scripts rely on its exit code, so that it must outlast a closed pipe: `audit --fail-on high | head`. */
  isGate?(args: CommandArgs): boolean;
  /** Returns an error message, or undefined if the arguments are valid. */
  validate(args: CommandArgs): string | undefined;
  /** Replaces an option's value `-` with the text on standard input, for `--output` to see before the command runs. */
  withPipedValues?(args: CommandArgs, io: Io): Promise<CommandArgs>;
  /** @returns the exit code */
  run(args: CommandArgs, io: Io): Promise<number>;
  /** For a command that has `--format cloudwatch` and `--output`. */
  readonly findSavedScope?: (args: CommandArgs) => SavedScope;
}

/** What a file in `--format cloudwatch` was saved from. */
export interface SavedScope {
  /** `matches`, `all`, or the options that chose a part of the log, such as `since=7d tail=20`. */
  readonly saved: string;
  readonly logGroupName: string;
}

/** Whether an option with this placeholder takes a file or a folder. */
export function takesPath(placeholder: CliOption['value']): boolean {
  return placeholder === 'FILE' || placeholder === 'DIR';
}

export function stringValue({ values }: CommandArgs, name: string): string | undefined {
  const value = values[name];
  return typeof value === 'string' ? value : undefined;
}

/** The values of a repeatable option, in order. */
export function stringValues({ values }: CommandArgs, name: string): readonly string[] {
  const value = values[name];
  if (typeof value === 'string') return [value];
  return typeof value === 'object' ? value : [];
}

/** With several files, the highest code wins. */
export const exitCodes = {
  /** Success; for `check`, no errors or warnings. */
  done: 0,
  /** A file has no audit events, or `check` found a problem. */
  found: 1,
  /** A read error or a usage error. */
  failed: 2,
} as const;

/** Thrown if an option does not fit the logs, such as a label that no key has. An empty result would mislead. */
export class UnusableOption extends HumanError {}

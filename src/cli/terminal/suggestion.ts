import { printable, shellQuote } from '../../log/text/printable';
import { sampleLogFolder } from '../../sources/sample/sampleFiles';
import { type CommandArgs, stringValues } from '../command';

/** Begins a line of a message that must stay whole, so that it can be copied. */
export const suggestionStart = '  cloudhsm-logs ';

/** Follows a sentence with the command that would work, on a line of its own. */
export function withSuggestion(sentence: string, command: string, args: CommandArgs): string {
  const options = Object.entries(args.values).flatMap(([name, value]) =>
    value === true ? `--${name}` : stringValues(args, name).flatMap((one) => [`--${name}`, one]),
  );
  const typed = args.operands.filter((word) => word !== sampleLogFolder || !args.values.sample);
  const line = [command, ...typed, ...options].map(shellQuote).join(' ');
  return `${sentence}\n${suggestionStart}${printable(line, Infinity)}`;
}

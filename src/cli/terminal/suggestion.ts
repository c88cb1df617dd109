import { printable, shellQuote } from '../../log/text/printable';
import { sampleLogFolder } from '../../sources/sample/sampleFiles';
import { type CommandArgs, stringValues } from '../command';

/** A line of a message that must stay whole, so that it can be copied. */
export const suggestionLine = /^ {2}(?:tail -f .* \| )?cloudhsm-logs /m;

/**
 * Follows a sentence with the command that would work, on a line of its own.
 * @param followed a file whose new lines are piped into the command
 */
export function withSuggestion(
  sentence: string,
  command: string,
  args: CommandArgs,
  followed?: string,
): string {
  const options = Object.entries(args.values).flatMap(([name, value]) =>
    value === true ? `--${name}` : stringValues(args, name).flatMap((one) => [`--${name}`, one]),
  );
  const typed = args.operands.filter((word) => word !== sampleLogFolder || !args.values.sample);
  const line = [command, ...typed, ...options].map(shellQuote).join(' ');
  const pipe = followed === undefined ? '' : `tail -f ${shellQuote(followed)} | `;
  return `${sentence}\n  ${printable(`${pipe}cloudhsm-logs ${line}`, Infinity)}`;
}

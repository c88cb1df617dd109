import { withColours } from './colours';
import { parseCommandLine } from './commandLine';
import { type Command, exitCodes, UnusableOption } from './command';
import type { Io } from './io';
import { OutOfMemory } from '../answers/input/memory';
import { withPatternsExpanded } from './patternArguments';
import { version } from './version';

/**
 * Runs the command line and returns the exit code.
 * @param words the arguments after the program name
 * @param onLoaded called just before the command starts, with the result of its `isGate`
 */
export async function runProgram(
  words: readonly string[],
  io: Io,
  onLoaded?: (isGate: boolean) => void,
): Promise<number> {
  const typed = parseCommandLine(words, await commandsFor(words[0]), io.width);
  const asked = await withPatternsExpanded(typed, io.platform);
  onLoaded?.(asked.kind === 'run' && asked.command.isGate?.(asked.words) === true);
  switch (asked.kind) {
    case 'help':
      await io.write(asked.text);
      return exitCodes.done;
    case 'version':
      await io.write(`cloudhsm-logs ${version}\n`);
      return exitCodes.done;
    case 'mistake':
      io.complain(`cloudhsm-logs: ${asked.message}\n${asked.usage}`);
      return exitCodes.failed;
    case 'run':
      return asked.command
        .run(asked.words, withColours(io, asked.words))
        .catch((error: unknown) => {
          if (!(error instanceof OutOfMemory || error instanceof UnusableOption)) throw error;
          io.complain(`cloudhsm-logs: ${error.message}\n`);
          return exitCodes.failed;
        })
        .finally(() => io.status?.(''));
  }
}

/** Loads the speed-critical commands individually: loading all takes as long as reading 50 MB. */
async function commandsFor(name: string | undefined): Promise<readonly Command[]> {
  switch (name) {
    case 'decode':
      return [(await import(/* webpackMode: "eager" */ './decode/decodeCommand.js')).decode];
    case 'summary':
      return [(await import(/* webpackMode: "eager" */ './summary/summaryCommand.js')).summary];
    case 'check':
      return [(await import(/* webpackMode: "eager" */ './check/checkCommand.js')).check];
    default:
      return (await import(/* webpackMode: "eager" */ './commands.js')).commands;
  }
}

import { withColours } from './colours';
import { parseCommandLine } from './commandLine';
import { type Command, type CommandArgs, exitCodes, stringValue, UnusableOption } from './command';
import type { Io } from './io';
import { OutOfMemory } from '../answers/input/memory';
import { withPatternsExpanded } from './patternArguments';
import { version } from './version';
import { suggestSearch } from './where/searchHint';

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
  const piped = typed.kind === 'mistake' ? typed.piped : undefined;
  const meant = await withPatternsExpanded(piped ?? typed, io.platform);
  onLoaded?.(meant.kind === 'run' && meant.command.isGate?.(meant.words) === true);
  // An empty standard input does not replace a missing operand, so that a broken script still fails.
  const asked = piped === undefined || (await io.hasPipedInput?.()) === true ? meant : typed;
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
    case 'run': {
      const run = (to: Io): Promise<number> => runCommand(asked.command, asked.words, to);
      const file = stringValue(asked.words, 'output') ?? '-';
      if (file === '-' || file === '/dev/stdout') return run(io);
      const { writingTo } = await import(/* webpackMode: "eager" */ './outputFile.js');
      return writingTo(file, asked, io, run);
    }
  }
}

async function runCommand(command: Command, words: CommandArgs, io: Io): Promise<number> {
  try {
    suggestSearch(command, words, io);
    return await command.run(words, withColours(io, words));
  } catch (error) {
    if (!(error instanceof OutOfMemory || error instanceof UnusableOption)) throw error;
    io.markIncomplete?.();
    io.complain(`cloudhsm-logs: ${error.message}\n`);
    return exitCodes.failed;
  } finally {
    io.status?.('');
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

import { withColours } from './terminal/colours';
import { parseCommandLine } from './parsing/commandLine';
import {
  type CliCommand,
  type CommandArgs,
  exitCodes,
  stringValue,
  UnusableOption,
} from './command';
import type { Io } from './io';
import { OutOfMemory } from '../answers/input/memory';
import { expandHome } from './parsing/homeArguments';
import { expandPatterns } from './parsing/patternArguments';
import { trackOpenLogs } from './process/openLogs';
import { version } from './version';
import { suggestSearch } from './parsing/searchHint';
import { withoutCachesNamedAsClusters } from './input/operands';
import { refuseMistakenGroup } from './input/meantGroup';

/**
 * Runs the command line and returns the exit code.
 * @param args the arguments after the program name
 * @param onLoaded called just before the command starts, with the result of its `isGate`
 */
export async function runProgram(
  args: readonly string[],
  io: Io,
  onLoaded?: (isGate: boolean) => void,
): Promise<number> {
  const typed = parseCommandLine(args, await loadCommands(args[0]), io.width);
  const piped = typed.kind === 'mistake' ? typed.piped : undefined;
  const meant = await expandPatterns(await expandHome(piped ?? typed, io.platform), io.platform);
  onLoaded?.(meant.kind === 'run' && meant.command.isGate?.(meant.args) === true);
  // An empty standard input does not replace a missing operand, so that a broken script still fails.
  const isMeant = piped === undefined || (await io.hasPipedInput?.()) === true;
  const commandLine = await refuseMistakenGroup(isMeant ? meant : typed, io);
  switch (commandLine.kind) {
    case 'help':
      await io.write(commandLine.text);
      return exitCodes.done;
    case 'version':
      await io.write(`cloudhsm-logs ${version}\n`);
      return exitCodes.done;
    case 'mistake':
      io.complain(`cloudhsm-logs: ${commandLine.message}\n${commandLine.usage}`);
      return commandLine.exitCode ?? exitCodes.failed;
    case 'run': {
      const { command } = commandLine;
      const file = stringValue(commandLine.args, 'output') ?? '-';
      if (file === '-' || file === '/dev/stdout') return runCommand(command, commandLine.args, io);
      const { runWithOutputFile } = await import(
        /* webpackMode: "eager" */ './process/outputFile.js'
      );
      return runWithOutputFile(file, commandLine, io, (chosen, to) =>
        runCommand(command, chosen, to),
      );
    }
  }
}

async function runCommand(command: CliCommand, typed: CommandArgs, io: Io): Promise<number> {
  const { open, closeAll } = trackOpenLogs(io);
  try {
    const takesFiles = command.operands?.startsWith('FILE…') === true;
    const args = takesFiles ? await withoutCachesNamedAsClusters(typed, io) : typed;
    suggestSearch(command, args, io);
    return await command.run(args, withColours({ ...io, open }, args));
  } catch (error) {
    if (!(error instanceof OutOfMemory || error instanceof UnusableOption)) throw error;
    io.markIncomplete?.();
    io.complain(`cloudhsm-logs: ${error.message}\n`);
    return exitCodes.failed;
  } finally {
    io.status?.('');
    await closeAll();
  }
}

/** Loads the speed-critical commands individually: loading all takes as long as reading 50 MB. */
async function loadCommands(name: string | undefined): Promise<readonly CliCommand[]> {
  switch (name) {
    case 'decode':
      return [(await import(/* webpackMode: "eager" */ './decode/decodeCommand.js')).decodeCommand];
    case 'summary':
      return [
        (await import(/* webpackMode: "eager" */ './summary/summaryCommand.js')).summaryCommand,
      ];
    case 'check':
      return [(await import(/* webpackMode: "eager" */ './check/checkCommand.js')).checkCommand];
    default:
      return (await import(/* webpackMode: "eager" */ './commands.js')).cliCommands;
  }
}

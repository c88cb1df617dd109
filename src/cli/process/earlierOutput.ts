import * as l10n from '@vscode/l10n';
import { probeFile } from '../../answers/input/logFile';
import { findEnclosingArchive } from '../../sources/files/archives/archives';
import { HumanError } from '../../sources/humanError';
import { type CliCommand, type CommandArgs, stringValues } from '../command';
import type { Io } from '../io';

/** Recognises this program's own output, which would be taken for a client log if it quotes an error. */
const outputStarts = [
  /^From \d{4}-.* to \d{4}-/, // audit, state --compare
  /^At \d{4}-.*: .*\busers?\b/, // state
  /^(?:Events +\d|Failures of the client, in |No failure was found in )/, // summary, state
  /^Time \(.{1,40}\) +(?:Outcome|Level) /, // decode
  /^.*(?: Events +Commands|,events,commands)\r?\n/, // count
  /^\{"v":\d+,"(?:at|events|rows)":/,
  /^table,name,role,/,
];

/**
 * Finds the paths by which a folder or a pattern such as `*` makes the output file an input. They are not
 * read, so that a second run gives the same result as the first.
 * @throws HumanError if the command needs the file, or it is among the inputs and may hold events
 */
export async function findEarlierOutput(
  file: string,
  command: CliCommand,
  args: CommandArgs,
  io: Io,
): Promise<readonly string[]> {
  const id = io.identify?.(file)?.id;
  if (id === undefined) return [];
  const isTarget = (path: string): boolean =>
    io.identify?.(findEnclosingArchive(path) ?? path)?.id === id;
  const refusal = (input: string): HumanError =>
    new HumanError(
      isTarget(input)
        ? l10n.t('this command reads it. Choose another file for --output.')
        : l10n.t(
            'this command reads it as part of {0}, and it may hold events. Choose another file for --output.',
            input,
          ),
    );
  const operands = command.operands?.startsWith('FILE…') === true ? args.operands : [];
  const ofOptions = Object.entries(command.options).flatMap(([name, { value }]) =>
    value === 'FILE' ? stringValues(args, name) : [],
  );
  const isOnlyOperand = operands.length > 0 && operands.every(isTarget);
  if (isOnlyOperand || [...ofOptions, '/dev/stdin'].some(isTarget)) throw refusal(file);
  const inputs = [...operands, ...ofOptions];
  const paths: string[] = [];
  for (const input of inputs) {
    const files = await io.filesOf(input, inputs);
    const found = files.filter(isTarget);
    const [path] = found;
    if (path === undefined) continue;
    if (findEnclosingArchive(path) !== undefined || !(await isReplaceable(path, io)))
      throw refusal(input);
    // A folder with nothing else in it must still be reported as having no logs.
    if (found.length < files.length || path === input) paths.push(...found);
  }
  return paths;
}

async function isReplaceable(file: string, io: Io): Promise<boolean> {
  const role = await probeFile(file, io);
  if (role !== 'client-log') return role === 'other';
  const opened = await io.open(file);
  await opened.close();
  const head = new TextDecoder().decode(opened.head.subarray(0, 1024));
  return outputStarts.some((start) => start.test(head));
}

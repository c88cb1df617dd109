import { lstat } from 'node:fs/promises';
import { homedir } from 'node:os';
import * as path from 'node:path';
import { stringValue, takesPath } from '../command';
import { optionsOf } from '../options/commonOptions';
import type { CommandLine } from './commandLine';

/**
 * Expands `~` in the arguments that name a file or folder, because an assistant's client starts no shell. If the
 * working folder has an entry named `~`, that is meant instead: it may hold a cache.
 */
export async function expandHome(
  commandLine: CommandLine,
  platform: NodeJS.Platform | undefined,
): Promise<CommandLine> {
  if (commandLine.kind !== 'run') return commandLine;
  const localEntry = await lstat('~').catch(() => undefined);
  if (localEntry !== undefined) return commandLine;
  const tilde = platform === 'win32' ? /^~(?:$|[\\/])/ : /^~(?:$|\/)/;
  const expand = (word: string): string =>
    tilde.test(word) ? path.join(homedir(), word.slice(2)) : word;
  const { command, args } = commandLine;
  const values = { ...args.values };
  for (const [name, option] of Object.entries(optionsOf(command))) {
    const word = stringValue(args, name);
    if (word !== undefined && takesPath(option.value)) values[name] = expand(word);
  }
  const takesFiles = command.operands?.startsWith('FILE…') === true;
  const operands = takesFiles ? args.operands.map(expand) : args.operands;
  return { ...commandLine, args: { values, operands } };
}

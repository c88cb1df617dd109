import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { isFilePattern, expandFilePattern } from '../../sources/files/filePatterns';
import { stringValue } from '../command';
import { type CommandLine, usageError } from './commandLine';

/**
 * Expands the patterns among the file arguments on Windows, where no shell does. As in a POSIX
 * shell, one without a match stays, and is reported like any other missing file.
 */
export async function expandPatterns(
  commandLine: CommandLine,
  platform: NodeJS.Platform | undefined,
): Promise<CommandLine> {
  if (platform !== 'win32' || commandLine.kind !== 'run') return commandLine;
  const { command } = commandLine;
  const values = { ...commandLine.args.values };
  for (const [name, option] of Object.entries(command.options)) {
    const word = option.value === 'FILE' ? stringValue(commandLine.args, name) : undefined;
    if (word === undefined) continue;
    const files = await expandPattern(word);
    if (files.length > 1) {
      return usageError(
        command,
        l10n.t(
          '--{0} takes one path, but {1} matches {2} of them. Specify one, such as {3}',
          name,
          printable(word),
          files.length,
          printable(files[0] ?? ''),
        ),
      );
    }
    values[name] = files[0];
  }
  const takesFiles = command.operands?.startsWith('FILE…') === true;
  const { operands } = commandLine.args;
  return {
    ...commandLine,
    args: {
      values,
      operands: takesFiles ? (await Promise.all(operands.map(expandPattern))).flat() : operands,
    },
  };
}

async function expandPattern(word: string): Promise<readonly string[]> {
  const files = isFilePattern(word) ? await expandFilePattern(word) : [];
  return files.length > 0 ? files : [word];
}

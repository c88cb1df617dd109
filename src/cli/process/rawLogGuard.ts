/** Keeps `--output` from replacing a raw log with anything but a raw log. */
import * as l10n from '@vscode/l10n';
import { probeFile } from '../../answers/input/logOperands';
import { HumanError } from '../../sources/humanError';
import type { CliCommand, CommandArgs } from '../command';
import type { Io } from '../io';
import { writesRawEvents } from './outputFormat';
import {
  beginsAnswer,
  beginsExport,
  beginsQueryResult,
  hasTableHeader,
  readHead,
} from './outputHeads';

/** @throws HumanError if the file is a raw log, or an archive with one, and the command writes something else */
export async function assertKeepsRawLog(
  file: string,
  command: CliCommand,
  args: CommandArgs,
  io: Io,
): Promise<void> {
  // Only a regular file has an id. A pipe must not be read.
  if (io.identify?.(file)?.id === undefined || writesRawEvents(command, args)) return;
  for (const member of await io.filesOf(file)) {
    if (await isRawLog(member, io))
      throw new HumanError(
        l10n.t(
          'it holds a log, and may be the only copy. Give --output another file, or delete this one first.',
        ),
      );
  }
}

/** Output of this program can be read as a log too, but can be made again. */
async function isRawLog(file: string, io: Io): Promise<boolean> {
  const role = await probeFile(file, io);
  if (role !== 'audit-log' && role !== 'client-log') return false;
  const head = await readHead(file, io);
  if (beginsExport(head) || beginsAnswer(head) || beginsQueryResult(head)) return false;
  return role === 'audit-log' || !hasTableHeader(head);
}

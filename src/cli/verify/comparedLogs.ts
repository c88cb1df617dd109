import * as l10n from '@vscode/l10n';
import type { ExpiringLog } from '../../answers/input/groupLog';
import { resolveLogFiles } from '../../answers/input/logOperands';
import { startOfDayMs } from '../../answers/questions/verify';
import type { UsecsRange } from '../../log/time/units';
import { ChangedFile } from '../../sources/files/fileBytes';
import { printHumanError, connectionOptions } from '../connection/connectionOptions';
import { fetchMarginMs } from '../input/periodFetch';
import { openGroupLog } from '../input/groupLog';
import { validateTimeRange } from '../options/timeOption';
import { type CommandArgs, exitCodes, type CliOption, stringValue } from '../command';
import { fileStreamOption, sampleOption, validateFiles } from '../options/inputOptions';
import type { InputProblems } from '../input/inputProblems';
import type { Io } from '../io';
import { splitOperands } from '../input/operands';
import { toMsRange } from '../../sources/model/timeRange';

/** There is no `--cache`: it would vouch for events that are no longer in the log group. */
export const comparedOptions: Readonly<Record<string, CliOption>> = {
  stream: fileStreamOption,
  sample: sampleOption,
  ...connectionOptions,
};

/** @param option names a further input */
export function validateComparedInputs(args: CommandArgs, option: string): string | undefined {
  if (args.operands.length === 0) return l10n.t('specify a file or a log group');
  return (
    validateTimeRange(args) ??
    validateFiles({ ...args, operands: [...args.operands, stringValue(args, option) ?? ''] })
  );
}

/**
 * Resolves operands to logs. A log group is read with all its streams.
 * @param period counted from now, because a log that is in doubt must not choose what is compared
 */
export async function openComparedLogs(
  operands: readonly string[],
  args: CommandArgs,
  io: Io,
  problems: InputProblems,
  period: UsecsRange,
): Promise<readonly ExpiringLog[]> {
  const { groups, files } = await splitOperands({ ...args, operands }, io, problems);
  const from = Math.max(0, startOfDayMs(toMsRange(period).from) - fetchMarginMs);
  const allStreams = { ...args, values: { ...args.values, stream: undefined } };
  return [
    ...groups.map((group) => openGroupLog(group, allStreams, io, { sinceMs: from })),
    ...(await resolveLogFiles(files, io, stringValue(args, 'stream'), problems)),
  ];
}

/** Prints the error that ended a command, and returns the exit code. */
export function reportCommandError(error: unknown, problems: InputProblems, io: Io): number {
  if (error instanceof ChangedFile) problems.reportChangedFile(error);
  else printHumanError(io, error);
  return exitCodes.failed;
}

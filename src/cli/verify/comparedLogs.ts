import * as l10n from '@vscode/l10n';
import { namedLogs } from '../../answers/input/logFile';
import type { ExpiringLog } from '../../answers/questions/filedLogs';
import { startOfDay } from '../../answers/questions/verify';
import { ChangedFile } from '../../sources/files/fileBytes';
import { complain, connectionOptions } from '../cloudwatch/connectionOptions';
import { marginMs } from '../cloudwatch/fetchedPeriod';
import { groupLog } from '../cloudwatch/groupLog';
import { validateTimeRange } from '../cloudwatch/timeOption';
import { type CommandArgs, exitCodes, type Option, stringValue } from '../command';
import { fileStreamOption, sampleOption, validateFiles } from '../inputOptions';
import type { InputProblems } from '../inputProblems';
import type { Io } from '../io';
import { groupsAndFiles } from '../operands';
import type { SearchedTime } from '../../log/search/searchTimes';
import { searchedRange } from '../../sources/timeRange';

/** There is no `--cache`: it would vouch for events that are no longer in the log group. */
export const comparedOptions: Readonly<Record<string, Option>> = {
  stream: fileStreamOption,
  sample: sampleOption,
  ...connectionOptions,
};

/** @param option names a further input */
export function validateInputs(words: CommandArgs, option: string): string | undefined {
  if (words.words.length === 0) return l10n.t('specify a file or a log group');
  return (
    validateTimeRange(words) ??
    validateFiles({ ...words, words: [...words.words, stringValue(words, option) ?? ''] })
  );
}

/**
 * Resolves operands to logs. A log group is read with all its streams.
 * @param period counted from now, because a log that is in doubt must not choose what is compared
 */
export async function comparedLogs(
  operands: readonly string[],
  words: CommandArgs,
  io: Io,
  complaints: InputProblems,
  period: SearchedTime,
): Promise<readonly ExpiringLog[]> {
  const { groups, files } = await groupsAndFiles({ ...words, words: operands }, io, complaints);
  const from = Math.max(0, startOfDay(searchedRange(period).from) - marginMs);
  const allStreams = { ...words, values: { ...words.values, stream: undefined } };
  return [
    ...groups.map((group) => groupLog(group, allStreams, io, { since: from })),
    ...(await namedLogs(files, io, stringValue(words, 'stream'), complaints)),
  ];
}

/** Prints the error that ended a command, and returns the exit code. */
export function failure(error: unknown, complaints: InputProblems, io: Io): number {
  if (error instanceof ChangedFile) complaints.changed(error);
  else complain(io, error);
  return exitCodes.failed;
}

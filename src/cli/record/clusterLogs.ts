import * as l10n from '@vscode/l10n';
import { connectionOptions } from '../cloudwatch/connectionOptions';
import { groupLog, isGroup } from '../cloudwatch/groupLog';
import { type CommandWords, type Option, stringValue } from '../command';
import type { Complaints } from '../complaints';
import { sampleOption } from '../fileWords';
import { namedLogs, type LogFile } from '../input/logFile';
import type { Io } from '../io';

export const clusterOperands = 'FILE…|GROUP';

export const clusterOptions: Readonly<Record<string, Option>> = {
  stream: {
    value: 'NAME',
    about: () =>
      l10n.t(
        'the log stream (HSM) of files that do not name theirs; for a log group, the only stream to read',
      ),
  },
  sample: sampleOption,
  ...connectionOptions,
};

/**
 * Resolves operands to a cluster's logs. `cluster-…` and `/aws/…` are log groups, read from their
 * first event, unless a file of that name exists.
 * @param hasClients whether to read client logs too
 */
export async function clusterLogs(
  words: CommandWords,
  io: Io,
  complaints: Complaints,
  hasClients = false,
): Promise<readonly LogFile[]> {
  const groups = [...new Set(words.words.filter((word) => isGroup(word, io)))];
  const files = words.words.filter((word) => !isGroup(word, io));
  return [
    ...groups.map((group) => groupLog(group, words, io)),
    ...(await namedLogs(files, io, stringValue(words, 'stream'), complaints, hasClients)),
  ];
}

import * as l10n from '@vscode/l10n';
import { connectionOptions } from '../cloudwatch/connectionOptions';
import { groupLog, isGroup } from '../cloudwatch/groupLog';
import { type CommandWords, type Option, stringValue } from '../command';
import type { Complaints } from '../complaints';
import { sampleOption } from '../fileWords';
import { namedLogs, type LogFile } from '../input/logFile';
import type { Io } from '../io';

/** What a command takes that reads the logs of a cluster: files, or a log group. */
export const clusterOperands = 'FILE…|GROUP';

/** The options that say where they are. */
export const clusterOptions: Readonly<Record<string, Option>> = {
  stream: {
    value: 'NAME',
    about: () =>
      l10n.t(
        'the log stream (HSM) of files that do not name theirs; of a log group, the only one to read',
      ),
  },
  sample: sampleOption,
  ...connectionOptions,
};

/**
 * The logs of a cluster that the words of a command name. `cluster-…` and `/aws/…` are log groups in CloudWatch, unless
 * there is such a file; they are read from the first event on.
 *
 * @param hasClients whether files may be logs of the client too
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

import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { trailFile } from '../../sources/sample/sampleFiles';
import { type CommandArgs, exitCodes, type Option, stringValue } from '../command';
import type { InputProblems } from '../inputProblems';
import type { Batch } from '../../answers/input/eventBatch';
import { type LogFile, namedLogs } from '../../answers/input/logFile';
import { tell, type Io } from '../io';
import { localOption, validateLocal } from '../localClock';
import { readingProgress, watched } from '../progress';
import { cacheOption, connectionOptions, refetchOption } from '../cloudwatch/connectionOptions';
import { groupLog, isGroup } from '../cloudwatch/groupLog';
import { formatOption, sampleOption, validateFiles } from '../inputOptions';
import { validateTimeRange } from '../cloudwatch/timeOption';
import type { LogSet } from '../../answers/logSet';
import { listedAtOption, listedSet } from '../listings';
import type { NamedLog } from '../../answers/namedLog';
import { whyNoRecord } from '../../answers/questions/audit';
import { readLog } from '../../answers/input/readLog';
import { TextSpill } from '../../sources/files/textSpill';
import { periodOptions } from '../where/periodOptions';
import { atOnce } from '../../log/slices';

export const clusterOperands = 'FILE…|GROUP';

export const clusterOptions: Readonly<Record<string, Option>> = {
  stream: {
    value: 'NAME',
    about: () =>
      l10n.t(
        'the log stream (HSM) to assume for files that name none; for a log group, the only stream to read',
      ),
  },
  'listed-at': listedAtOption,
  sample: sampleOption,
  cache: cacheOption,
  refetch: refetchOption,
  ...connectionOptions,
};

/**
 * Resolves operands to a cluster's logs. A log group is read from its first event.
 * @param hasClients whether to read client logs too
 * @param isStreamed whether a pipe's lines are printed as they arrive
 */
export async function clusterLogs(
  words: CommandArgs,
  io: Io,
  complaints: InputProblems,
  hasClients = false,
  isStreamed = false,
): Promise<readonly LogFile[]> {
  const groups = [...new Set(words.words.filter((word) => isGroup(word, io)))];
  const files = words.words.filter((word) => !isGroup(word, io));
  return [
    ...groups.map((group) => groupLog(group, words, io, hasClients)),
    ...(await namedLogs(files, io, stringValue(words, 'stream'), complaints, hasClients, {
      hasOthers: groups.length > 0,
      isStreamed,
    })),
  ];
}

/** Validates what all commands that read events share: the times, `--local` and the inputs. */
export function validateReading(words: CommandArgs): string | undefined {
  return validateLocal(words) ?? validateTimeRange(words) ?? validateFiles(words);
}

/** The options of every command that prints the record of a cluster. */
export const recordOptions: Readonly<Record<string, Option>> = {
  format: formatOption('text', 'json', 'csv'),
  local: localOption,
  ...periodOptions,
  ...clusterOptions,
};

interface LogSetOptions {
  /** Receives every batch. */
  readonly onBatch?: (file: LogFile, batch: Batch) => void;
  /** Whether client logs are read too. */
  readonly hasClients?: boolean;
}

/** Reads the operands into a log set. */
export async function readLogSet(
  words: CommandArgs,
  io: Io,
  complaints: InputProblems,
  { onBatch, hasClients }: LogSetOptions = {},
): Promise<LogSet> {
  const operands = words.values.sample === true ? [...words.words, trailFile] : words.words;
  const files = await clusterLogs({ ...words, words: operands }, io, complaints, hasClients);
  const progress = await readingProgress(io, files);
  const spill = new TextSpill();
  const logs: NamedLog[] = [];
  for (const file of files) {
    const log = await readLog(file, complaints, {
      spill,
      onBatch(batch) {
        progress(batch);
        onBatch?.(file, batch);
      },
    });
    if (log !== undefined) logs.push(log);
  }
  const set = listedSet(logs, words, complaints);
  try {
    complaints.repeated(watched(set.repeats(), l10n.t('Looking for duplicates'), io));
  } catch (error) {
    complaints.changed(error);
  }
  return set;
}

/**
 * Like `readLogSet`, for the logs of one cluster, which it replays.
 * @returns undefined, after printing an error, if nothing could be read, or if the logs come from
 * several clusters or too many HSMs
 */
export async function readCluster(
  ...request: Parameters<typeof readLogSet>
): Promise<{ readonly set: LogSet; readonly record: ClusterRecord } | undefined> {
  const [, io, complaints] = request;
  const set = await readLogSet(...request);
  if (complaints.events === 0 && complaints.exitCode === exitCodes.failed) {
    complaints.end(false);
    return undefined;
  }
  const { refusal } = set;
  if (refusal !== undefined) {
    tell(io, refusal);
    return undefined;
  }
  const record = watched(set.record(), l10n.t('Replaying the events'), io);
  for (const note of atOnce(set.recordNotes())) complaints.show(note);
  const hasEvents = set.logs.some(({ log }) => log.table.length > 0);
  if (hasEvents && !Number.isFinite(record.first)) tell(io, whyNoRecord(set.logs));
  return { set, record };
}

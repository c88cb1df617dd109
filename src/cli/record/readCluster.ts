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
import { groupLog } from '../cloudwatch/groupLog';
import { clusterOf } from '../cloudwatch/groupOperands';
import { groupsAndFiles } from '../operands';
import { allTime, searchedRange } from '../../sources/timeRange';
import { formatOption, sampleOption, validateFiles } from '../inputOptions';
import type { LogSet } from '../../answers/logSet';
import { listedAtOption, listedSet } from '../listings';
import type { NamedLog } from '../../answers/namedLog';
import { whyNoRecord } from '../../answers/questions/audit';
import { readLog } from '../../answers/input/readLog';
import { TextSpill } from '../../sources/files/textSpill';
import { periodOptions, periodIn } from '../where/periodOptions';
import { atOnce } from '../../log/slices';
import { findTypedConflict, possiblePeriods } from '../where/period';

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

interface ReadingOptions {
  /** Whether client logs are read too. */
  readonly hasClients?: boolean | undefined;
  /** Whether a pipe's lines are printed as they arrive. */
  readonly isStreamed?: boolean;
  /** Whether events outside the period can affect the output. By default they can. */
  readonly needsHistory?: boolean;
}

/** Resolves operands to a cluster's logs. */
export async function clusterLogs(
  words: CommandArgs,
  io: Io,
  complaints: InputProblems,
  { hasClients = false, isStreamed = false, needsHistory = true }: ReadingOptions = {},
): Promise<readonly LogFile[]> {
  const { groups, files } = await groupsAndFiles(words, io, complaints);
  const { cache, checkpoint } = words.values;
  // A cache would vouch for events that are no longer in the log group.
  const own =
    checkpoint === undefined ? words : { ...words, values: { ...words.values, cache: undefined } };
  const couldCache = cache === undefined && checkpoint === undefined;
  const range = groups.length > 0 ? searchedRange(periodIn(words, io).time) : allTime;
  const hasPeriod = range.from > allTime.from || range.to < allTime.to;
  const onFetched = couldCache ? cacheHint(io, hasPeriod ? 1 : manyEvents) : undefined;
  const logOf = (group: string): LogFile => {
    // The lines of a client log are numbered from the start of their stream.
    const isOfHsms = clusterOf(group).name.startsWith('cluster-');
    const isPartial = hasPeriod && isOfHsms && cache === undefined && !needsHistory;
    return groupLog(
      group,
      own,
      io,
      isPartial ? { hasClients, period: range } : { hasClients, onFetched },
    );
  };
  return [
    ...groups.map(logOf),
    ...(await namedLogs(files, io, stringValue(words, 'stream'), complaints, hasClients, {
      hasOthers: groups.length > 0,
      isStreamed,
    })),
  ];
}

/** About 10 MB. */
const manyEvents = 25_000;

/** Returns a callback that suggests `--cache` once `least` events have been fetched. */
function cacheHint(io: Io, least: number): (events: number) => void {
  let left = least;
  return (events) => {
    if (left > 0 && events >= left)
      tell(
        io,
        l10n.t('This output needs the whole log group. Add --cache DIR to fetch less next time.'),
      );
    left -= events;
  };
}

/** Validates what all commands that read events share: the times, `--local` and the inputs. */
export function validateReading(words: CommandArgs, areMoments = false): string | undefined {
  const [recent, old] = possiblePeriods(words, areMoments);
  // Reject only a period that is invalid for both recent and old logs. Others are checked after reading.
  return (
    validateLocal(words) ??
    (old.mistake && recent.mistake) ??
    (old.conflict && findTypedConflict(words, Date.now())) ??
    validateFiles(words)
  );
}

/** The options of every command that prints the record of a cluster. */
export const recordOptions: Readonly<Record<string, Option>> = {
  format: formatOption('text', 'json', 'csv'),
  local: localOption,
  ...periodOptions,
  ...clusterOptions,
};

interface LogSetOptions extends Pick<ReadingOptions, 'hasClients'> {
  /** Receives every batch. */
  readonly onBatch?: (file: LogFile, batch: Batch) => void;
}

/** Reads the operands into a log set. */
export async function readLogSet(
  words: CommandArgs,
  io: Io,
  complaints: InputProblems,
  { onBatch, hasClients }: LogSetOptions = {},
): Promise<LogSet> {
  const operands = words.values.sample === true ? [...words.words, trailFile] : words.words;
  const files = await clusterLogs({ ...words, words: operands }, io, complaints, { hasClients });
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

export interface ReplayedCluster {
  readonly set: LogSet;
  readonly record: ClusterRecord;
}

/**
 * Like `readLogSet`, for the logs of one cluster, which it replays.
 * @returns undefined, after printing an error, if nothing could be read, or if the logs come from
 * several clusters or too many HSMs
 */
export async function readCluster(
  ...request: Parameters<typeof readLogSet>
): Promise<ReplayedCluster | undefined> {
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

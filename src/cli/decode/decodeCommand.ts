import * as l10n from '@vscode/l10n';
import { systemClock } from '../../sources/clock';
import { ClientClocks } from '../client/clientClocks';
import { stringValue, type Command, type CommandArgs, exitCodes } from '../command';
import { InputProblems } from '../inputProblems';
import { formatOption, exitCodeOption, matchExitCode } from '../inputOptions';
import type { EventRun } from '../../answers/input/timeOrder';
import type { EventBatch, Batch } from '../../answers/input/eventBatch';
import type { LogFile } from '../../answers/input/logFile';
import { mergedEvents } from '../../answers/input/mergedEvents';
import type { Io } from '../io';
import { whoFiles } from '../../answers/input/whoLogs';
import { asksForNames } from '../../answers/input/searchedNames';
import { needsLabels, noSearch } from '../../log/search/search';
import { SearchedFiles } from '../where/searchedFiles';
import { parseWhere, whereOption } from '../where/whereOption';
import { formatEventProgress, Progress, readingProgress, watching } from '../progress';
import type { Format } from './format';
import { FormattedOutput } from './formattedOutput';
import { eventFormat, eventLimit, validatePrintOptions, printOptions } from './printOptions';
import { namesAhead } from '../listings';
import {
  clusterLogs,
  clusterOperands,
  clusterOptions,
  validateReading,
} from '../record/readCluster';
import { periodOptions } from '../where/periodOptions';

export const decode: Command = {
  name: 'decode',
  operands: clusterOperands,
  options: {
    format: formatOption('table', 'ndjson', 'csv'),
    where: whereOption,
    ...periodOptions,
    ...printOptions,
    ...clusterOptions,
    'exit-code': exitCodeOption,
  },
  example: '--sample --where "failed user:admin"',
  summary: () => l10n.t('print decoded events as a table, JSON lines or CSV'),
  about: () =>
    l10n.t(
      'Decodes and prints the events of audit logs. One file keeps its own order; several are merged by time.',
    ),
  exits: () => [
    l10n.t('all files were read'),
    l10n.t('a file has no audit events'),
    l10n.t('a file could not be read completely, or the arguments are invalid'),
  ],
  validate: (words) => validatePrintOptions(words) ?? validateReading(words),
  async run(words, io) {
    const complaints = new InputProblems(io);
    const given = await clusterLogs(words, io, complaints, {
      hasClients: true,
      isStreamed: true,
      needsHistory: needsHistory(words, io),
    });
    const format = eventFormat(stringValue(words, 'format'), words, io, given.length);
    const ahead = await namesAhead(given, words, io, complaints, format.showsLabels);
    const { files: named, names } = ahead;
    if (names !== undefined) format.useLabels?.(names.labelAt);
    const where = await SearchedFiles.of(words, ahead, io, format.needsWho);
    const files =
      where?.files ??
      (format.needsWho ? whoFiles(named, format.needsEvidence === true, watching(io)) : named);
    for (const { name } of files) complaints.begin(name);
    try {
      await print(files, format, eventLimit(words), complaints, io, where !== undefined);
      // Only --who fails if a file has changed, as its output is evidence. A table tolerates log rotation.
      if (words.values.who === true) for (const file of files) await file.assertUnchanged?.();
    } catch (error) {
      complaints.changed(error);
    }
    for (const file of given) complaints.addNotesOf(file);
    where?.end();
    complaints.reportIrregularities(format.shows);
    const isShown = where === undefined && files.length === 1 && format.between !== undefined;
    complaints.end(isShown);
    const code = complaints.exitCode;
    if (words.values['exit-code'] !== true) return code;
    return matchExitCode(where?.hasFound ?? complaints.events > 0, code < exitCodes.failed);
  },
};

/** Whether events before the period are needed: senders come from logins, and labels from a key's history. */
function needsHistory(words: CommandArgs, io: Io): boolean {
  const { needsWho, showsLabels = false } = eventFormat(stringValue(words, 'format'), words, io);
  const search = parseWhere(words, Date.now()) ?? noSearch;
  const mayHaveKeyList = words.words.length > 1;
  return (
    needsWho || asksForNames(search) || (mayHaveKeyList && (showsLabels || needsLabels(search)))
  );
}

async function print(
  files: readonly LogFile[],
  format: Format,
  limit: number,
  complaints: InputProblems,
  io: Io,
  isReadBefore: boolean,
): Promise<void> {
  const [only] = files;
  const isMerged = files.length > 1;
  if (only !== undefined && !isMerged && !only.isOnce && format.needsWho && !isReadBefore) {
    await readBefore(only, await readingProgress(io, files));
  }
  const reading = await readingProgress(io, files);
  const clocks = new ClientClocks();
  const output = new FormattedOutput(format, io);
  /** Gives the table its columns if a merge begins with client lines. */
  let firstEvents: EventBatch | undefined;
  const runs = isMerged
    ? mergedEvents(files, {
        onBatch({ name }, batch) {
          complaints.read(name, batch);
          clocks.add(name, batch);
          if (batch.client === undefined && batch.length > 0) firstEvents ??= batch;
          reading(batch);
        },
        failed: ({ name }, error) => complaints.failed(name, error),
        flush: () => output.flush(),
      })
    : only === undefined
      ? []
      : fileRuns(only, complaints, reading);
  let printed = 0;
  const printing = new Progress(io, systemClock, formatEventProgress);
  let all: number | undefined;
  let isShown = false;
  for await (const some of runs) {
    for (const { batch, from, to } of some) {
      // A merge has read all files before it yields, so the total is known.
      if (isMerged) all ??= complaints.events;
      if (batch.client === undefined || firstEvents === undefined) output.begin(batch, from, to);
      else output.begin(firstEvents);
      const last = Math.min(to, from + limit - printed);
      if (!isMerged || !output.tryWrite(batch, from, last)) {
        await output.write(batch, from, last, output.hasBegun && !isMerged, (row) => {
          const sum = printed + row - from;
          if (all !== undefined) printing.reached(sum, sum / all);
        });
      }
      printed += last - from;
      if (printed >= limit) return output.flush();
    }
    // Show the first events at once, and piped input as it arrives.
    if (!isShown || only?.isOnce === true) await output.flush();
    isShown = output.hasBegun;
  }
  await output.flush();
  clocks.warn(complaints);
}

/** A first pass over the file, because later events can reveal who sent earlier ones. */
async function readBefore(file: LogFile, reading: (batch: Batch) => void): Promise<void> {
  try {
    for await (const batch of file.batches()) {
      if (batch.client !== undefined) return;
      reading(batch);
    }
  } catch {
    // The second pass reports the error.
  }
}

/** The events of one file, in file order. */
async function* fileRuns(
  file: LogFile,
  complaints: InputProblems,
  reading: (batch: Batch) => void,
): AsyncGenerator<readonly EventRun[], void, undefined> {
  try {
    for await (const batch of file.batches()) {
      complaints.read(file.name, batch);
      reading(batch);
      yield [{ batch, from: 0, to: batch.length }];
    }
  } catch (error) {
    complaints.failed(file.name, error);
  }
}

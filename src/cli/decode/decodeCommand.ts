import * as l10n from '@vscode/l10n';
import { systemClock } from '../../sources/clock';
import { ClientClocks } from '../client/clientClocks';
import { stringValue, type CliCommand, type CommandArgs, exitCodes } from '../command';
import { InputProblems } from '../input/inputProblems';
import { formatOption, exitCodeOption, matchExitCode } from '../options/inputOptions';
import type { BatchRun } from '../../answers/input/timeOrder';
import type { EventBatch, Batch } from '../../answers/input/eventBatch';
import type { LogFile } from '../../answers/input/logFile';
import { mergeFileEvents } from '../../answers/input/mergedEvents';
import type { Io } from '../io';
import { type ReplayedFile, withSenders } from '../../answers/logSet/senderAttribution';
import { asksForNames } from '../../answers/input/searchedNames';
import { needsLabels, noSearch } from '../../log/search/search';
import { SearchedFiles } from '../input/searchedFiles';
import { withSettledSenders } from '../input/settledSenders';
import { parseWhere, whereOption } from '../options/whereOption';
import { formatEventProgress, Progress, trackReading, statusRunner } from '../terminal/progress';
import { type OutputFormat, senderShownBy } from './format';
import { FormattedOutput } from './formattedOutput';
import { chooseOutputFormat, eventLimit, validatePrintOptions, printOptions } from './printOptions';
import { tailCount, tailOption, validateTail } from './tailOption';
import { lastEventsOfGroup } from './groupTail';
import { PipePreview } from './pipePreview';
import { preloadNames } from '../input/listings';
import {
  openOperands,
  clusterOperands,
  clusterOptions,
  validateReading,
} from '../input/readCluster';
import { periodOptions } from '../input/periodOptions';

export const decodeCommand: CliCommand = {
  name: 'decode',
  operands: clusterOperands,
  options: {
    format: formatOption('table', 'ndjson', 'csv'),
    where: whereOption,
    ...periodOptions,
    ...printOptions,
    tail: tailOption,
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
  validate: (args) => validatePrintOptions(args) ?? validateTail(args) ?? validateReading(args),
  async run(args, io) {
    const problems = new InputProblems(io);
    const preview = createPreview(args);
    const given = await openOperands(args, preview?.listenTo(io) ?? io, problems, {
      hasClients: true,
      isStreamed: true,
      notesExpiry: true,
      needsHistory: needsHistory(args, io),
      last: lastEventsOfGroup(args, io, (batch) => where?.observeFetched(batch)),
    });
    const format = chooseOutputFormat(stringValue(args, 'format'), args, io, given.length);
    const ahead = await preloadNames(given, args, io, problems, format.showsLabels);
    const { files: named, names } = ahead;
    if (names !== undefined) format.useLabels?.(names.labelAt);
    const where: SearchedFiles | undefined = await SearchedFiles.of(
      args,
      ahead,
      io,
      senderShownBy(format),
    );
    const limit = eventLimit(args);
    const files = where?.files ?? withShownSenders(named, format, limit, io);
    for (const { name } of files) problems.begin(name);
    const output = new FormattedOutput(format, io, tailCount(args));
    try {
      await print({ files, format, output, limit, where, preview }, problems, io);
      // Only --who fails if a file has changed, as its output is evidence. A table tolerates log rotation.
      if (args.values.who === true) for (const file of files) await file.assertUnchanged?.();
    } catch (error) {
      problems.reportChangedFile(error);
    }
    for (const file of given) problems.addNotesOf(file);
    await where?.finish();
    problems.reportIrregularities(format.shows);
    problems.end(where === undefined && files.length === 1 && output.showsStrayText);
    const code = problems.exitCode;
    if (args.values['exit-code'] !== true) return code;
    return matchExitCode(where?.hasFound ?? problems.events > 0, code < exitCodes.failed);
  },
};

function withShownSenders(
  files: readonly LogFile[],
  format: OutputFormat,
  limit: number,
  io: Io,
): readonly ReplayedFile[] {
  if (!format.needsWho) return files;
  const need = { search: noSearch, shows: senderShownBy(format), limit };
  return withSenders(files, format.needsEvidence === true, statusRunner(io)).map((file) =>
    withSettledSenders(file, need, io),
  );
}

/** Whether events before the period are needed: senders come from logins, and labels from a key's history. */
function needsHistory(args: CommandArgs, io: Io): boolean {
  const { needsWho, showsLabels = false } = chooseOutputFormat(
    stringValue(args, 'format'),
    args,
    io,
  );
  const search = parseWhere(args, Date.now()) ?? noSearch;
  const mayHaveKeyList = args.operands.length > 1;
  return (
    needsWho || asksForNames(search) || (mayHaveKeyList && (showsLabels || needsLabels(search)))
  );
}

/** Only a table that someone may be watching shows an event before it is known to be whole. */
function createPreview(args: CommandArgs): PipePreview | undefined {
  const { format = 'table', output = '-', tail } = args.values;
  const isWatched = format === 'table' && output === '-' && tail === undefined;
  return isWatched ? new PipePreview(stringValue(args, 'stream')) : undefined;
}

interface PrintRequest {
  readonly files: readonly ReplayedFile[];
  readonly format: OutputFormat;
  readonly output: FormattedOutput;
  readonly limit: number;
  /** A search has made the first pass. */
  readonly where: SearchedFiles | undefined;
  readonly preview: PipePreview | undefined;
}

async function print(
  { files, format, output, limit, where, preview }: PrintRequest,
  problems: InputProblems,
  io: Io,
): Promise<void> {
  const [only] = files;
  const isMerged = files.length > 1;
  if (only !== undefined && !isMerged && !only.isSingleUse && format.needsWho && !where) {
    await runFirstPass(only, await trackReading(io, files));
  }
  const reading = await trackReading(io, files);
  const clocks = new ClientClocks();
  /** Gives the table its columns if a merge begins with client lines. */
  let firstEvents: EventBatch | undefined;
  const runs = isMerged
    ? mergeFileEvents(files, {
        onBatch({ name }, batch) {
          problems.read(name, batch);
          clocks.add(name, batch);
          if (batch.client === undefined && batch.length > 0) firstEvents ??= batch;
          reading(batch);
        },
        failed: ({ name }, error) => problems.failed(name, error),
        flush: () => output.flush(),
      })
    : fileRuns(files, problems, reading);
  let printed = 0;
  const printing = new Progress(io, systemClock, formatEventProgress);
  let all: number | undefined;
  let hasFlushed = false;
  const showEarly = async (held: EventBatch): Promise<void> => {
    const attributed = only?.preview?.(held) ?? held;
    const batch = where?.preview(attributed) ?? attributed;
    const from = preview?.markShown(batch) ?? 0;
    const to = Math.min(batch.length, limit - printed);
    if (from >= to) return;
    output.begin(batch, from, to);
    await output.write(batch, from, to, false);
    await output.flush();
  };
  const isPipe = !isMerged && only?.isSingleUse === true;
  for await (const some of isPipe && preview ? preview.watch(runs, showEarly) : runs) {
    for (const { batch, from, to } of some) {
      // A merge has read all files before it yields, so the total is known.
      if (isMerged) all ??= problems.events;
      if (batch.client === undefined || firstEvents === undefined) output.begin(batch, from, to);
      else output.begin(firstEvents);
      const last = Math.min(to, from + limit - printed);
      if (!isMerged || !output.tryWrite(batch, from, last)) {
        const first = Math.min(last, preview?.skipShown(batch, from) ?? from);
        await output.write(batch, first, last, output.hasBegun && !isMerged, (row) => {
          const sum = printed + row - from;
          if (all !== undefined) printing.update(sum, sum / all);
        });
      }
      printed += last - from;
      if (printed < limit) continue;
      // The output may still need the files, which leaving the loop closes.
      await output.flush();
      return;
    }
    // Show the first events at once, and piped input as it arrives.
    if (!hasFlushed || only?.isSingleUse === true) await output.flush();
    hasFlushed = output.hasBegun;
  }
  await output.end();
  clocks.warn(problems);
}

/** A first pass over the file, because later events can reveal who sent earlier ones. */
async function runFirstPass(file: LogFile, reading: (batch: Batch) => void): Promise<void> {
  try {
    for await (const batch of file.batches()) {
      if (batch.client !== undefined) return;
      reading(batch);
    }
  } catch {
    // The second pass reports the error.
  }
}

/** The events of the only file, if there is one, in file order. */
async function* fileRuns(
  [file]: readonly LogFile[],
  problems: InputProblems,
  reading: (batch: Batch) => void,
): AsyncGenerator<readonly BatchRun[], void, undefined> {
  if (file === undefined) return;
  try {
    for await (const batch of file.batches()) {
      problems.read(file.name, batch);
      reading(batch);
      yield [{ batch, from: 0, to: batch.length }];
    }
  } catch (error) {
    problems.failed(file.name, error);
  }
}

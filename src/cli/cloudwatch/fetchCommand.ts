import * as l10n from '@vscode/l10n';
import { buildFilterPattern } from '../../log/cloudwatchSearch/searchQuery';
import { systemClock } from '../../sources/clock';
import { unreadMessages } from '../../sources/fetch/fetchMessages';
import type { CliCommand, CommandArgs } from '../command';
import { validatePrintOptions } from '../decode/printOptions';
import { tailCount, tailOption, validateTail } from '../decode/tailOption';
import { filterEntries } from '../../sources/fetch/newestEvents';
import { exitCodeOption } from '../options/inputOptions';
import { printNote, type Io } from '../io';
import { formatEventProgress, Progress } from '../terminal/progress';
import {
  type CommandResult,
  resolveEventRequest,
  streamsOption,
  runUntilInterrupted,
  warnOfWholeRead,
} from './eventRequest';
import {
  connectionOptions,
  listRequestedStreams,
  retryReporter,
} from '../connection/connectionOptions';
import { findAbsence, printAbsence } from '../connection/absenceNote';
import { allTime } from '../../sources/model/timeRange';
import { bufferUntilRecognised } from '../../answers/input/clientLineSplitter';
import { validateOperand } from './operandAdvice';
import { fetchedOptions } from './eventPrinter';
import { searchAndPrint } from './searchCommand';
import { searchWarnings, buildSearchQuery } from './searchOptions';
import { OrderedFetch } from '../../sources/fetch/orderedFetch';
import { validateNoLabels, whereOption } from '../options/whereOption';
import {
  clockSkewNotes,
  printRange,
  sinceOption,
  validateTimeRange,
  untilOption,
} from '../options/timeOption';
import { FetchDiagnosis } from './fetchDiagnosis';

export const fetchCommand: CliCommand = {
  name: 'fetch',
  operands: 'GROUP',
  options: {
    where: whereOption,
    stream: streamsOption,
    since: sinceOption(),
    until: untilOption,
    ...fetchedOptions,
    tail: tailOption,
    'exit-code': exitCodeOption,
    ...connectionOptions,
  },
  example: 'cluster-production2 --format ndjson -o cluster.ndjson',
  summary: () => l10n.t('print a cluster’s events, raw or decoded'),
  about: () =>
    l10n.t(
      'Prints the events of a log group, ordered by time and sequence number. GROUP is a log group or a cluster id.',
    ),
  exits: () => [
    l10n.t('all requested events were printed'),
    l10n.t('some of the log could not be read'),
    l10n.t(
      'the arguments are invalid, or the log has no events, so an existing --output file was not replaced',
    ),
  ],
  validate: (args) =>
    validateOperand('fetch', args) ??
    validateNoLabels(args) ??
    validateTimeRange(args) ??
    validateTail(args) ??
    validatePrintOptions(args),
  run: (args, io) => runUntilInterrupted(args, io, ({ signal }) => run(args, io, signal)),
};

async function run(args: CommandArgs, io: Io, signal: AbortSignal): Promise<CommandResult> {
  const query = buildSearchQuery(args);
  // Filtering on the server transfers less.
  if (buildFilterPattern(query) !== '') return searchAndPrint(args, io, signal, Infinity);
  printNote(io, ...searchWarnings(args, { isDiagnosed: true }));
  const { source, cluster, range, printer } = await resolveEventRequest(
    args,
    io,
    systemClock.nowMs(),
    signal,
  );
  printRange(args, io, range);
  warnOfWholeRead(args, io, printer);
  const progress = new Progress(io, systemClock, formatEventProgress);
  const streams = await progress.during(() => listRequestedStreams(args, source, cluster, signal));
  const diagnosis = query.where && new FetchDiagnosis(query.where);
  const last = printer.needsWho ? undefined : printer.lastEvents(cluster, query);
  const fetched = new OrderedFetch({
    source,
    streams,
    range,
    signal,
    last: last && {
      ...last,
      onRead: (entries) => diagnosis?.observe(entries, filterEntries(query, entries).length),
    },
    onRetry: retryReporter(io),
    onProgress: ({ events, pages, pagesLeft }) =>
      progress.update(events, pagesLeft === undefined ? undefined : pages / (pages + pagesLeft)),
  });
  let firstMs = Infinity;
  await progress.during(async () => {
    for await (const events of bufferUntilRecognised(fetched.events())) {
      firstMs = Math.min(firstMs, events[0]?.event.timestamp ?? Infinity);
      if (fetched.unread.length > 0) io.requireExitCode?.();
      const found = filterEntries(query, events);
      diagnosis?.observe(events, found.length);
      await printer.print(found);
      if (printer.isFull) break;
    }
  });
  const { unread } = fetched;
  await printer.end();
  const hasStopped = printer.isFull || printer.count >= (tailCount(args) ?? Infinity);
  const isWhole = unread.length === 0 && !hasStopped;
  const doubts = diagnosis?.conclude(isWhole, io) ?? '';
  if (doubts !== '') printNote(io, doubts);
  if (printer.count === 0 && unread.length === 0 && !(isWhole && doubts !== '')) {
    const { since, until, where } = args.values;
    const isPart = (since ?? until) !== undefined;
    const sentence =
      where !== undefined
        ? l10n.t('No event matches.')
        : isPart
          ? l10n.t(
              'There are no events in this time range. “cloudhsm-logs streams” shows when each HSM last wrote.',
            )
          : l10n.t('There are no events.');
    printNote(io, sentence);
    // An empty result for a period or search is valid, so it must replace an earlier output file.
    if (!isPart && where === undefined) io.markNothingRead?.();
  }
  if (unread.length === 0) {
    const isPartial = last !== undefined || range.from > allTime.from || range.to < allTime.to;
    const request = { source, cluster, streams, range, firstMs, isPartial, signal };
    printAbsence(io, await findAbsence(request));
  }
  printNote(io, ...clockSkewNotes(args, source), ...unreadMessages(unread));
  return { isWhole: unread.length === 0, hasMatch: printer.count > 0 };
}

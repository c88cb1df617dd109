import * as l10n from '@vscode/l10n';
import { matching, queryPattern } from '../../log/cloudwatchSearch/searchQuery';
import { systemClock } from '../../sources/clock';
import { unreadMessages } from '../../sources/fetch/fetchMessages';
import type { Command, CommandArgs } from '../command';
import { validatePrintOptions } from '../decode/printOptions';
import { exitCodeOption } from '../inputOptions';
import { tell, type Io } from '../io';
import { formatEventProgress, Progress } from '../progress';
import {
  type CommandResult,
  resolveEventRequest,
  streamsOption,
  untilInterrupted,
} from './eventRequest';
import { connectionOptions, requestedStreams, retryReporter } from './connectionOptions';
import { withRecognisedStart } from './fetchedClients';
import { validateOperand } from './operandAdvice';
import { fetchedOptions } from './eventPrinter';
import { printFound } from './searchCommand';
import { searchWarnings, searchQuery } from './searchOptions';
import { FetchedRange } from '../../sources/fetch/fetchedRange';
import { validateNoLabels, whereOption } from '../where/whereOption';
import { clockNotes, printRange, sinceOption, validateTimeRange, untilOption } from './timeOption';

export const fetch: Command = {
  name: 'fetch',
  operands: 'GROUP',
  options: {
    where: whereOption,
    stream: streamsOption,
    since: sinceOption(),
    until: untilOption,
    ...fetchedOptions,
    'exit-code': exitCodeOption,
    ...connectionOptions,
  },
  example: 'cluster-production2 --since 2026-04-01 -o april.log',
  summary: () => l10n.t('print a cluster’s events, raw or decoded'),
  about: () =>
    l10n.t(
      'Prints the events of a log group, ordered by time and sequence number. GROUP is a log group or a cluster id.',
    ),
  exits: () => [
    l10n.t('all requested events were printed'),
    l10n.t('some of the log could not be read'),
    l10n.t('the arguments are invalid'),
  ],
  validate: (words) =>
    validateOperand('fetch', words) ??
    validateNoLabels(words) ??
    validateTimeRange(words) ??
    validatePrintOptions(words),
  run: (words, io) => untilInterrupted(words, io, ({ signal }) => run(words, io, signal)),
};

async function run(words: CommandArgs, io: Io, signal: AbortSignal): Promise<CommandResult> {
  const query = searchQuery(words);
  // Filtering on the server transfers less.
  if (queryPattern(query) !== '') return printFound(words, io, signal, Infinity);
  tell(io, ...searchWarnings(words));
  const { source, cluster, range, printer } = await resolveEventRequest(
    words,
    io,
    systemClock.now(),
    signal,
  );
  printRange(words, io, range);
  const progress = new Progress(io, systemClock, formatEventProgress);
  const streams = await progress.during(() => requestedStreams(words, source, cluster, signal));
  const fetched = new FetchedRange({
    source,
    streams,
    range,
    signal,
    onTrouble: retryReporter(io),
    onProgress: ({ events, pages, pagesLeft }) =>
      progress.reached(events, pagesLeft === undefined ? undefined : pages / (pages + pagesLeft)),
  });
  await progress.during(async () => {
    for await (const events of withRecognisedStart(fetched.events())) {
      if (fetched.unread.length > 0) io.requireExitCode?.();
      await printer.print(
        query.where === undefined
          ? events
          : matching(
              query,
              events,
              ({ event }) => event.message,
              ({ stream }) => stream.name,
            ),
      );
      if (printer.isFull) break;
    }
  });
  const { unread } = fetched;
  printer.reportLeftOut();
  if (printer.count === 0 && unread.length === 0) {
    const { since, until, where } = words.values;
    const isPart = (since ?? until) !== undefined;
    const sentence =
      where !== undefined
        ? l10n.t('No event matches.')
        : isPart
          ? l10n.t(
              'There are no events in this time range. “cloudhsm-logs streams” shows when each HSM last wrote.',
            )
          : l10n.t('There are no events.');
    tell(io, sentence);
    // An empty result for a period or search is valid, so it must replace an earlier output file.
    if (!isPart && where === undefined) io.markNothingRead?.();
  }
  tell(io, ...clockNotes(words, source), ...unreadMessages(unread));
  return { isWhole: unread.length === 0, hasMatch: printer.count > 0 };
}

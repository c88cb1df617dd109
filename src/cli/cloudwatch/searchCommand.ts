import * as l10n from '@vscode/l10n';
import { dayMs } from '../../log/time/units';
import { systemClock } from '../../sources/clock';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import {
  maxSearchResults,
  searchableRange,
  searchLogs,
  type SearchResult,
} from '../../sources/search/logSearch';
import type { CliCommand, CommandArgs } from '../command';
import { validatePrintOptions } from '../decode/printOptions';
import { exitCodeOption } from '../options/inputOptions';
import { printNote, type Io } from '../io';
import { formatEventProgress, Progress } from '../terminal/progress';
import {
  type CommandResult,
  resolveEventRequest,
  streamsOption,
  runUntilInterrupted,
} from './eventRequest';
import { connectionOptions, retryReporter } from '../connection/connectionOptions';
import { suggestDecode, validateOperand } from './operandAdvice';
import { fetchedOptions } from './eventPrinter';
import { searchWarnings, validateSearch, searchOptions, buildSearchQuery } from './searchOptions';
import {
  clockSkewNotes,
  printRange,
  sinceOption,
  validateTimeRange,
  untilOption,
} from '../options/timeOption';
import { formatIsoRange } from '../../sources/model/timeRange';

const defaultLookbackMs = dayMs;

export const searchCommand: CliCommand = {
  name: 'search',
  operands: 'GROUP',
  options: {
    ...searchOptions,
    stream: streamsOption,
    since: sinceOption(() => '1d'),
    until: untilOption,
    ...fetchedOptions,
    'exit-code': exitCodeOption,
    sample: { about: () => l10n.t('not for this command: use “decode --sample --where”') },
    ...connectionOptions,
  },
  example: 'cluster-production2 --user admin --since 2026-03-01',
  summary: () => l10n.t('find events by user, key, opcode, failure or text'),
  about: () =>
    l10n.t(
      'Prints the events of a log group that match, ordered by time and sequence number. GROUP is a log group or a cluster id. An event must match every option, and any one value of a repeated option.',
    ),
  exits: () => [
    l10n.t('the whole time range was searched'),
    l10n.t('part of the time range could not be searched'),
    l10n.t('the arguments are invalid'),
  ],
  validate(args) {
    const mistake = validateSearch(args);
    return (
      validateOperand('search', args) ??
      (mistake && (suggestDecode(args) ?? mistake)) ??
      validateTimeRange(args) ??
      validatePrintOptions(args)
    );
  },
  run: (args, io) =>
    runUntilInterrupted(args, io, ({ signal }) =>
      searchAndPrint(args, io, signal, defaultLookbackMs),
    ),
};

/**
 * Searches CloudWatch and prints the matches.
 * @param lookbackMs how far back to search without `--since`
 */
export async function searchAndPrint(
  args: CommandArgs,
  io: Io,
  signal: AbortSignal,
  lookbackMs: number,
): Promise<CommandResult> {
  const now = systemClock.now();
  const request = await resolveEventRequest(args, io, now, signal, {
    since: Math.max(0, now - lookbackMs),
  });
  const { source, cluster, streams, printer } = request;
  printNote(io, ...searchWarnings(args));
  const range = searchableRange(request.range);
  printRange(args, io, range);
  const progress = new Progress(io, systemClock, formatEventProgress);
  const result = await progress.during(() =>
    searchLogs(
      source,
      { cluster, streams, query: buildSearchQuery(args), range },
      {
        clock: systemClock,
        random: () => Math.random(),
        signal,
        onProgress: ({ part, found }) => progress.update(found, part),
        onRetry: retryReporter(io),
      },
    ),
  );
  if (result.unread.length > 0) io.requireExitCode?.();
  await printer.print(
    result.events.map(({ stream, ...event }): StreamEvent => ({
      stream: { cluster, name: stream },
      event,
    })),
  );
  printer.reportLeftOut();
  if (printer.count === 0 && result.unread.length === 0) {
    printNote(
      io,
      l10n.t(
        'Nothing was found. --since searches further back; text is case-sensitive, and CloudWatch finds a name only as you typed it or in lower case.',
      ),
    );
  }
  printNote(io, ...clockSkewNotes(args, source, lookbackMs), ...describeUnsearched(result));
  return { isWhole: result.unread.length === 0, hasMatch: printer.count > 0 };
}

/** What was not searched, and why. */
function* describeUnsearched({ unread, failure, isCapped }: SearchResult): Generator<string> {
  if (failure !== undefined) yield failure.message;
  if (isCapped) {
    yield l10n.t(
      'The search stopped at {0} events. Narrow the time range or the search.',
      maxSearchResults.toLocaleString('en-US'),
    );
  }
  for (const range of unread) yield l10n.t('Not searched to the end: {0}.', formatIsoRange(range));
}

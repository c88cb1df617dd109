import * as l10n from '@vscode/l10n';
import { systemClock } from '../../sources/clock';
import type { StreamEvent } from '../../sources/fetch/eventMerge';
import {
  maxFound,
  searchableRange,
  searchLogs,
  type SearchResult,
} from '../../sources/search/logSearch';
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
import { connectionOptions, retryReporter } from './connectionOptions';
import { localAdvice, validateOperand } from './operandAdvice';
import { fetchedOptions } from './eventPrinter';
import { searchWarnings, validateSearch, searchOptions, searchQuery } from './searchOptions';
import { clockNotes, printRange, sinceOption, validateTimeRange, untilOption } from './timeOption';
import { formatIsoRange } from '../../sources/timeRange';

const defaultBack = 86_400_000;

export const search: Command = {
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
  validate(words) {
    const wrong = validateSearch(words);
    return (
      validateOperand('search', words) ??
      (wrong && (localAdvice(words) ?? wrong)) ??
      validateTimeRange(words) ??
      validatePrintOptions(words)
    );
  },
  run: (words, io) =>
    untilInterrupted(words, io, ({ signal }) => printFound(words, io, signal, defaultBack)),
};

/**
 * Searches CloudWatch and prints the matches.
 * @param back the default lookback, in ms
 */
export async function printFound(
  words: CommandArgs,
  io: Io,
  signal: AbortSignal,
  back: number,
): Promise<CommandResult> {
  const now = systemClock.now();
  const asked = await resolveEventRequest(words, io, now, signal, {
    since: Math.max(0, now - back),
  });
  const { source, cluster, streams, printer } = asked;
  tell(io, ...searchWarnings(words));
  const range = searchableRange(asked.range);
  printRange(words, io, range);
  const progress = new Progress(io, systemClock, formatEventProgress);
  const result = await progress.during(() =>
    searchLogs(
      source,
      { cluster, streams, query: searchQuery(words), range },
      {
        clock: systemClock,
        random: () => Math.random(),
        signal,
        onProgress: ({ part, found }) => progress.reached(found, part),
        onTrouble: retryReporter(io),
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
    tell(
      io,
      l10n.t(
        'Nothing was found. --since searches further back; text is case-sensitive, and CloudWatch finds a name only as you typed it or in lower case.',
      ),
    );
  }
  tell(io, ...clockNotes(words, source, back), ...missing(result));
  return { isWhole: result.unread.length === 0, hasMatch: printer.count > 0 };
}

/** What was not searched, and why. */
function* missing({ unread, failure, isCapped }: SearchResult): Generator<string> {
  if (failure !== undefined) yield failure.message;
  if (isCapped) {
    yield l10n.t(
      'The search stopped at {0} events. Narrow the time range or the search.',
      maxFound.toLocaleString('en-US'),
    );
  }
  for (const range of unread) yield l10n.t('Not searched to the end: {0}.', formatIsoRange(range));
}

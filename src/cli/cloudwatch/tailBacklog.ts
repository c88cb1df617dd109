/** What `tail` says or prints about the events before its start. */
import * as l10n from '@vscode/l10n';
import { buildFilterPattern } from '../../log/cloudwatchSearch/searchQuery';
import { groupBy } from '../../log/collections/maps';
import { createKnownEventFilter } from '../../sources/model/knownEvents';
import { type MsRange, msToUsecs } from '../../log/time/units';
import { systemClock } from '../../sources/clock';
import { unreadMessages } from '../../sources/fetch/fetchMessages';
import { filterEntries, type LastEvents } from '../../sources/fetch/newestEvents';
import { OrderedFetch } from '../../sources/fetch/orderedFetch';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import { HumanError } from '../../sources/humanError';
import { Retries } from '../../sources/retries';
import { searchableRange } from '../../sources/search/logSearch';
import { searchEntries } from '../../sources/search/newestSearch';
import { joinSentences } from '../../cluster/phrases';
import { findAbsence } from '../connection/absenceNote';
import type { CommandArgs } from '../command';
import { listRequestedStreams, retryReporter } from '../connection/connectionOptions';
import type { Io } from '../io';
import { formatSecond } from '../terminal/moments';
import type { EventRequest } from './eventRequest';
import { describeUnsearched } from './eventReading';
import { buildSearchQuery } from './searchOptions';
import type { KnownStream } from '../../sources/model/logGroup';

export interface BacklogRequest extends Omit<EventRequest, 'printer'> {
  readonly args: CommandArgs;
  readonly io: Io;
  readonly signal: AbortSignal;
}

interface Backlog {
  /** Oldest first. There may be more than were asked for. */
  readonly entries: readonly StreamEvent[];
  /** Sentences on what could not be read. */
  readonly unread: readonly string[];
}

/** Reads the last events that match. */
export async function readBacklog(request: BacklogRequest, last: LastEvents): Promise<Backlog> {
  const { source, cluster, streams, range, signal, io, args } = request;
  const query = buildSearchQuery(args);
  if (buildFilterPattern(query) !== '') {
    const search = { cluster, streams, query, range: searchableRange(range) };
    const context = { clock: systemClock, random: Math.random, signal, onRetry: retryReporter(io) };
    const result = await searchEntries(source, search, context, last);
    // A tail does not need the permission to search.
    if (source.searchDenial === undefined)
      return { entries: result.entries, unread: [...describeUnsearched(result)] };
  }
  const select = (entries: readonly StreamEvent[]) => filterEntries(query, entries);
  const { entries, unread } = await fetchLast(request, range, { ...last, select });
  return { entries: select(entries), unread };
}

async function fetchLast(
  { source, cluster, signal, io, args }: BacklogRequest,
  range: MsRange,
  last: LastEvents,
): Promise<Backlog> {
  const onRetry = retryReporter(io);
  const streams = await new Retries(systemClock, Math.random, onRetry).run(
    () => listRequestedStreams(args, source, cluster, signal),
    signal,
  );
  const fetched = new OrderedFetch({ source, streams, range, signal, onRetry, last });
  const batches = await Array.fromAsync(fetched.events());
  return { entries: batches.flat(), unread: unreadMessages(fetched.unread) };
}

/** Returns a filter that drops each of some known entries once. */
export function createKnownEntryFilter(
  known: readonly StreamEvent[],
): <Entry extends StreamEvent>(entries: readonly Entry[]) => readonly Entry[] {
  const filters = new Map(
    Array.from(
      groupBy(known, ({ stream }) => stream.name),
      ([name, entries]) => [name, createKnownEventFilter(entries.map(({ event }) => event))],
    ),
  );
  return (entries) =>
    entries.filter(({ stream, event }) => filters.get(stream.name)?.([event]).length !== 0);
}

/**
 * For a tail that has nothing to show so far: says when the last event was, and how to see earlier ones.
 * @param isRetentionNamed whether a note has said which events have expired
 */
export async function describeQuiet(
  request: BacklogRequest,
  isRetentionNamed: boolean,
): Promise<string> {
  const { range, args } = request;
  const format = (ms: number): string => formatSecond(msToUsecs(ms), args.values.local === true);
  const nothing = l10n.t('Nothing to show since {0}.', format(range.from));
  const advice =
    args.values.since === undefined
      ? l10n.t('To begin with the last 10 events that match, add --tail 10.')
      : l10n.t('To begin with the last 10 events that match, use --tail 10 instead of --since.');
  try {
    const { entries, unread } = await fetchLast(request, { ...range, from: 0 }, { count: 1 });
    const last = entries.at(-1)?.event.timestamp;
    if (unread.length > 0) return `${nothing} ${advice}`;
    if (last === undefined) return await describeEmpty(request, format, isRetentionNamed);
    const fact =
      last < range.from
        ? l10n.t('The last event was at {0}.', format(last))
        : l10n.t('The last event, at {0}, does not match.', format(last));
    return `${nothing} ${fact} ${advice}`;
  } catch (error) {
    // The tail reports its own problems.
    if (!(error instanceof HumanError) && !request.signal.aborted) throw error;
    return `${nothing} ${advice}`;
  }
}

/** For a log without any event up to the tail's end. The list of streams still has the time of an expired one. */
async function describeEmpty(
  { source, cluster, range, signal, args }: BacklogRequest,
  format: (ms: number) => string,
  isRetentionNamed: boolean,
): Promise<string> {
  const streams: readonly KnownStream[] = await listRequestedStreams(args, source, cluster, signal);
  const last = streams.reduce((most, { lastEventTime = 0 }) => Math.max(most, lastEventTime), 0);
  const isPartial = last >= range.to;
  const read = { source, cluster, streams, range, firstMs: Infinity, isPartial, signal };
  const absence = isRetentionNamed ? undefined : await findAbsence(read);
  if (isPartial)
    return joinSentences(
      l10n.t('There are no events before {0}.', format(range.to)),
      absence?.sentence,
    );
  // The last event has a sentence here, in the zone that was asked for.
  const cause = absence?.cause === 'last event' ? undefined : absence?.sentence;
  const hasExpired =
    isRetentionNamed || absence?.cause === 'retention' || absence?.cause === 'last event';
  if (last > 0 && (hasExpired || last < range.from))
    return joinSentences(
      l10n.t('The last event was at {0}, and has expired.', format(last)),
      cause,
    );
  const none = hasExpired ? l10n.t('There are no events.') : l10n.t('There are no events yet.');
  return joinSentences(none, cause);
}

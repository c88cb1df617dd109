import type { StoredEvent } from '../../sources/logSource';
import type { TimeRange } from '../../sources/timeRange';
import type { StreamAddress } from './streamAddress';
import * as l10n from '@vscode/l10n';
import { HumanError } from '../../sources/humanError';

/**
 * The fetched part of a stream or time range. Events are kept as stored, separated by blank lines.
 */
export interface FetchedLog {
  readonly address: StreamAddress;
  readonly text: string;
  readonly eventCount: number;
  /** Whether it is limited to a time range. */
  readonly isRange: boolean;
  /** Whether older events may exist. */
  readonly hasOlder: boolean;
  /** A sentence describing what could not be fetched. */
  readonly missing: string | undefined;
  /** Whether the connection has changed since the fetch. */
  readonly isOutdated: boolean;
  /** When the text last changed, in Unix ms. */
  readonly changed: number;
  /** Does the initial fetch. Later calls wait for the same one. */
  load(signal?: AbortSignal): Promise<void>;
  /** @returns the number of events prepended */
  loadOlder(signal?: AbortSignal): Promise<number>;
  /** @returns the number of events appended or inserted */
  loadNewer(signal?: AbortSignal): Promise<number>;
  /**
   * Refetches a time range to pick up events that were delivered late.
   * @returns the number of new events
   */
  fetchAgain(part: TimeRange, signal?: AbortSignal): Promise<number>;
  /**
   * Call when its last tab closes. The next window will not restore it, even if a fetch is still
   * running.
   */
  close(): void;
}

/** Joins events with blank lines. */
export function eventTexts(events: readonly StoredEvent[]): string {
  return events
    .map(({ message }) => (message.endsWith('\n') ? `${message}\n` : `${message}\n\n`))
    .join('');
}

/** The error for an event that has disappeared from its stream. */
export function eventGone(): HumanError {
  return new HumanError(
    l10n.t(
      'The event is no longer in its stream: it has passed the retention period, or the stream was replaced.',
    ),
  );
}

/** For a longer stream, only its first day is opened. */
const maxPages = 10;

/**
 * Loads a stream back to its first event or, if it is long, opens its first day. That day may have
 * expired.
 * @param firstDay opens that day; undefined if it is unknown
 * @param grown called if events were added, even when a later page fails
 * @returns which of the two has the first event, or `gone`
 */
export async function readToStart(
  stream: Pick<FetchedLog, 'loadOlder'>,
  firstDay: (() => Promise<Pick<FetchedLog, 'eventCount' | 'missing'>>) | undefined,
  grown: () => void,
  signal?: AbortSignal,
): Promise<'stream' | 'firstDay' | 'gone'> {
  let pages = 0;
  try {
    while (pages < maxPages && (await stream.loadOlder(signal)) > 0) pages += 1;
  } finally {
    if (pages > 0) grown();
  }
  if (pages < maxPages) return 'stream';
  if (firstDay === undefined) return 'gone';
  const { eventCount, missing } = await firstDay();
  // A day that could not be read shows its own error.
  return eventCount > 0 || missing !== undefined ? 'firstDay' : 'gone';
}

import * as l10n from '@vscode/l10n';
import { formatEventCount } from '../../log/text/quantities';
import { groupBy } from '../../log/collections/maps';
import { printable } from '../../log/text/printable';
import type { ReadingPace } from '../model/logSource';
import type { UnreadRange } from './rangeFetch';
import { formatIsoRange } from '../model/timeRange';

/** Missing ranges listed per stream. */
const maxNamed = 5;

/** Returns one message per incomplete stream. */
export function unreadMessages(unread: readonly UnreadRange[]): readonly string[] {
  const byStream = groupBy(unread, ({ stream }) => stream);
  return [...byStream].map(([{ name }, parts]) => {
    const reason = parts[0].reason?.message ?? l10n.t('It was cancelled.');
    const times = parts.slice(0, maxNamed).map(({ range }) => formatIsoRange(range));
    const rest = parts.length - maxNamed;
    const all = rest > 0 ? [...times, l10n.t('{0} more parts', rest)] : times;
    return printable(
      l10n.t('{0} was not fully read. {1} Missing: {2}.', name, reason, all.join('; ')),
      2048,
    );
  });
}

export interface FetchTotals {
  readonly events: number;
  /** Completed requests. */
  readonly pages: number;
}

/** `1,200 events, GetLogEvents in eu-central-1: 23.4 requests/s, throttled`. */
export function formatFetchProgress(
  { events, pages }: FetchTotals,
  seconds: number,
  pace: ReadingPace | undefined,
): string {
  const count = formatEventCount(events);
  if (pace === undefined) return count;
  const rate = (pages / Math.max(1, seconds)).toFixed(1);
  const { operation, region } = pace;
  return pace.isThrottled
    ? l10n.t('{0}, {1} in {2}: {3} requests/s, throttled', count, operation, region, rate)
    : l10n.t('{0}, {1} in {2}: {3} requests/s', count, operation, region, rate);
}

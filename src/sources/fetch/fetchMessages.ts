import * as l10n from '@vscode/l10n';
import { formatEventCount } from '../../log/text/quantities';
import { groupBy } from '../../log/collections/maps';
import { printable } from '../../log/text/printable';
import type { UnreadRange } from './rangeFetch';
import { formatIsoRange, formatMoreParts } from '../model/timeRange';

/** Missing ranges listed per stream. */
const maxNamed = 5;

/** Returns one message per incomplete stream. */
export function unreadMessages(unread: readonly UnreadRange[]): readonly string[] {
  const byStream = groupBy(unread, ({ stream }) => stream);
  return [...byStream].map(([{ name }, parts]) => {
    const reason = parts[0].reason?.message ?? l10n.t('It was cancelled.');
    const times = parts.slice(0, maxNamed).map(({ range }) => formatIsoRange(range));
    const rest = parts.length - maxNamed;
    const all = rest > 0 ? [...times, formatMoreParts(rest)] : times;
    return printable(
      l10n.t('{0} was not fully read. {1} Missing: {2}.', name, reason, all.join('; ')),
      2048,
    );
  });
}

/** `1,200 events read`. Throttling is named, because it explains a slow fetch. */
export function formatFetchProgress(events: number, isThrottled = false): string {
  const count = formatEventCount(events);
  return isThrottled ? l10n.t('{0} read, throttled by AWS', count) : l10n.t('{0} read', count);
}

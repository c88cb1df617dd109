import * as l10n from '@vscode/l10n';
import type { SearchClock } from '../../log/search/searchTimes';
import { parseTimeRange } from '../../log/time/timeRange';
import { msToUsecs, secondUsecs, type UsecsRange } from '../../log/time/units';
import type { TimeFormatter } from './timeFormatter';

/**
 * Parses any form that `parseTimeRange` accepts, in the time zone that a tab shows. A period that
 * reaches to the end of the log stays open, so that new events join it.
 * @returns undefined if the text is invalid
 */
export function parseTypedPeriod(
  text: string,
  clock: SearchClock,
  format: TimeFormatter,
): UsecsRange | undefined {
  const offsetMinutes = (ms: number): number => format.offsetMinutes(msToUsecs(ms));
  const span = parseTimeRange(text, {
    ...clock,
    clock: offsetMinutes,
    ...(format.zone !== undefined && { offsetMinutes }),
  });
  // A search has no term for a time before 1970.
  if (span === undefined || span.from < 0) return undefined;
  const { from, to } = span;
  if (to === clock.lastUsecs) return { from, to: Infinity };
  // A search excludes its end. "To 04:00" is written as that, and not as a microsecond later.
  return { from, to: to > from && to % secondUsecs === 0 ? to : to + 1 };
}

/** Says how a typed period was understood. */
export function describePeriod({ from, to }: UsecsRange, format: TimeFormatter): string {
  const start = format.full(from, 'seconds');
  return to === Infinity
    ? l10n.t('Since {0}', start)
    : l10n.t('From {0} to {1}', start, format.full(to, 'seconds'));
}

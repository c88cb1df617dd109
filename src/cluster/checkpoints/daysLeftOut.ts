/**
 * Files of one period lack the other days of a checkpoint of the whole log. That never changes a verdict, since a cut
 * looks the same, and what a file says of its own period can be edited.
 */
import { dayUsecs, type UsecsRange } from '../../log/time/units';
import { formatDayNumber } from './checkpoint';
import type { ComparedRange } from './ranges';
import { touchesDay } from './verifiedShare';

/** Whether the files lack only whole days before their first or after their last, and none of the period. */
export function lacksOnlyOtherDays(ranges: readonly ComparedRange[], period: UsecsRange): boolean {
  const isFound = ({ verdict }: ComparedRange): boolean =>
    verdict === 'same' || verdict === 'added';
  const found = ranges.filter(isFound);
  const first = found.reduce((least, { day }) => Math.min(least, day), Infinity);
  const last = found.reduce((most, { day }) => Math.max(most, day), -Infinity);
  const isLeftOut = ({ verdict, day }: ComparedRange): boolean =>
    verdict === 'missing' && (day < first || day > last) && !touchesDay(period, day);
  return ranges.every((range) => isFound(range) || isLeftOut(range));
}

/** The days that `verify` needs to compare a period, such as `2026-03-04`. Undefined if the checkpoint has none of them. */
export function findComparableDays(
  ranges: readonly ComparedRange[],
  period: UsecsRange,
): { readonly since: string | undefined; readonly until: string | undefined } | undefined {
  if (!ranges.some(({ verdict, day }) => verdict === 'same' && touchesDay(period, day)))
    return undefined;
  const format = (day: number): string | undefined =>
    Number.isFinite(day) ? formatDayNumber(day) : undefined;
  return {
    since: format(Math.floor(period.from / dayUsecs)),
    until: format(Math.ceil(period.to / dayUsecs)),
  };
}

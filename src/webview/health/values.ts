import type { Clock } from '../../answers/explorerModel/clock';
import { formatDecimal, formatMetricValue } from '../../log/text/quantities';
import type { Chart, Words } from './messages';
import type { TimeRange } from './timelineScale';

/** Formats a value: `412`, `48.3 °C`, `1.2 kB/s`, `healthy`, or `-` for none. */
export function valueText(
  format: Chart['format'],
  value: number | undefined,
  words: Pick<Words, 'healthy' | 'unhealthy'>,
): string {
  if (value === undefined) return '-';
  if (format === 'yes or no') return value > 0 ? words.unhealthy : words.healthy;
  return format === 'count' ? formatDecimal(value) : formatMetricValue({ unit: format }, value);
}

/** The labels of a metric's own thresholds, without alarms, on one line. */
export function ownMarks({ marks }: Pick<Chart, 'marks'>): string {
  return marks
    .filter(({ kind }) => kind !== 'alarm')
    .map(({ label }) => label)
    .join(' · ');
}

/** Formats Unix ms as the explorer does, to the second. */
export function timeText(clock: Clock, ms: number): string {
  return clock.full(ms * 1000, 'seconds');
}

export function timeRangeText(clock: Clock, { from, to }: TimeRange): string {
  return `${timeText(clock, from)} – ${timeText(clock, to)}`;
}

/** Summary statistics of a series. */
export function summary(values: readonly (number | null)[]) {
  const known = values.filter((value) => value !== null);
  const sorted = known.toSorted((one, other) => one - other);
  return { newest: known.at(-1), lowest: sorted[0], highest: sorted.at(-1), points: known.length };
}

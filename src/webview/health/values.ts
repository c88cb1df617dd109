import { formatDecimal, formatMetricValue } from '../../log/text/quantities';
import type { Chart, Words } from './messages';

/** Formats a value: `412`, `48.3 °C`, `1.2 kB/s`, `healthy`, or `-` for none. */
export function valueText(
  format: Chart['format'],
  value: number | undefined,
  words: Pick<Words, 'healthy' | 'unhealthy'>,
): string {
  if (value === undefined) return '-';
  if (format === 'yes or no') return value > 0 ? words.unhealthy : words.healthy;
  return format === 'count' ? formatDecimal(value, 1) : formatMetricValue({ unit: format }, value);
}

/** The labels of a metric's own thresholds, without alarms, on one line. */
export function ownMarks({ marks }: Pick<Chart, 'marks'>): string {
  return marks
    .filter(({ kind }) => kind !== 'alarm')
    .map(({ label }) => label)
    .join(' · ');
}

/** Unix ms as `2026-03-26 06:47:52` in UTC. */
export function timeText(time: number): string {
  return new Date(time).toISOString().slice(0, 19).replace('T', ' ');
}

/** Formats Unix ms for an axis: `06:00`, or the date at midnight and for steps of a day or more. */
export function axisText(time: number, step: number): string {
  const text = timeText(time);
  if (step >= 86_400_000) return text.slice(5, 10);
  const clock = step >= 60_000 ? text.slice(11, 16) : text.slice(11, 19);
  return clock === '00:00' || clock === '00:00:00' ? text.slice(5, 10) : clock;
}

/** Summary statistics of a series. */
export function summary(values: readonly (number | null)[]) {
  const known = values.filter((value) => value !== null);
  const sorted = known.toSorted((one, other) => one - other);
  return { newest: known.at(-1), lowest: sorted[0], highest: sorted.at(-1), points: known.length };
}

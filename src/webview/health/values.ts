import type { TimeFormatter } from '../../answers/explorerModel/timeFormatter';
import { formatMetricValue } from '../../log/reference/metricValues';
import { formatDecimal } from '../../log/text/quantities';
import type { MetricChart, HealthStrings } from './messages';
import { type MsRange, msToUsecs } from '../../log/time/units';

/** Formats a value: `412`, `48.3 °C`, `1.2 kB/s`, `healthy`, or `-` for none. */
export function formatChartValue(
  format: MetricChart['format'],
  value: number | undefined,
  strings: Pick<HealthStrings, 'healthy' | 'unhealthy'>,
): string {
  if (value === undefined) return '-';
  if (format === 'yes or no') return value > 0 ? strings.unhealthy : strings.healthy;
  return format === 'count' ? formatDecimal(value) : formatMetricValue({ unit: format }, value);
}

/** The labels of a metric's own thresholds, without alarms, on one line. */
export function formatThresholds({ marks }: Pick<MetricChart, 'marks'>): string {
  return marks
    .filter(({ kind }) => kind !== 'alarm')
    .map(({ label }) => label)
    .join(' · ');
}

/** Formats Unix ms as the explorer does, to the second. */
export function formatChartTime(format: TimeFormatter, ms: number): string {
  return format.full(msToUsecs(ms), 'seconds');
}

export function formatChartRange(format: TimeFormatter, { from, to }: MsRange): string {
  return `${formatChartTime(format, from)} – ${formatChartTime(format, to)}`;
}

/** Summary statistics of a series. */
export function summariseSeries(values: readonly (number | null)[]) {
  const known = values.filter((value) => value !== null);
  const sorted = known.toSorted((one, other) => one - other);
  return { newest: known.at(-1), lowest: sorted[0], highest: sorted.at(-1), points: known.length };
}

import * as l10n from '@vscode/l10n';
import type { Metric } from '../reference/metrics';

const sizeUnits = ['B', 'KB', 'MB', 'GB', 'TB', 'PB'] as const;

/** Formats bytes in decimal units: `1.2 GB`. */
export function formatBytes(bytes: number): string {
  let size = bytes;
  let unit = 0;
  while (size >= 999.5 && unit < sizeUnits.length - 1) {
    size /= 1000;
    unit++;
  }
  return `${formatDecimal(size, unit === 0 || size >= 10 ? 0 : 1)} ${sizeUnits[unit] ?? ''}`;
}

/** Formats an integer as `1,234,567`. Avoids `toLocaleString`, whose first call takes 15 ms. */
export function formatInteger(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3})+$)/g, ',');
}

const kilo = 1000;

/** A metric value with its unit: `412 connections`, `48.3 °C`, `1.2 kB/s`, `healthy`. */
export function formatMetricValue(metric: Pick<Metric, 'unit'>, value: number): string {
  switch (metric.unit) {
    case 'yes or no':
      return value > 0 ? l10n.t('unhealthy') : l10n.t('healthy');
    case '°C':
      return `${formatDecimal(value, 1)} °C`;
    case 'bytes/s':
      return formatRate(value);
    case 'keys':
      return value === 1 ? l10n.t('1 key') : l10n.t('{0} keys', formatDecimal(value));
    case 'channels':
      return value === 1 ? l10n.t('1 channel') : l10n.t('{0} channels', formatDecimal(value));
    case 'connections':
      return value === 1 ? l10n.t('1 connection') : l10n.t('{0} connections', formatDecimal(value));
    case 'users':
      return value === 1 ? l10n.t('1 user') : l10n.t('{0} users', formatDecimal(value));
  }
}

/** A metric value for a chart axis: `412`, `48.3`, `1.2 kB/s`. */
export function formatAxisValue(metric: Pick<Metric, 'unit'>, value: number): string {
  return metric.unit === 'bytes/s'
    ? formatRate(value)
    : formatDecimal(value, metric.unit === '°C' ? 1 : 0);
}

/** Formats a number with thousands separators and at most `decimals` decimals. */
export function formatDecimal(value: number, decimals = 0): string {
  return value.toLocaleString('en-US', { maximumFractionDigits: decimals });
}

function formatRate(value: number): string {
  const units = ['B/s', 'kB/s', 'MB/s', 'GB/s'];
  let step = 0;
  let rate = value;
  while (Math.abs(rate) >= kilo && step < units.length - 1) {
    rate /= kilo;
    step += 1;
  }
  return `${formatDecimal(rate, step === 0 ? 0 : 1)} ${units[step] ?? ''}`;
}

/** Translates one of three forms: `no keys`, `1 key`, `{0} keys`. */
export function pluraliseOrNone(count: number, none: string, one: string, many: string): string {
  return count === 0 ? l10n.t(none) : pluralise(count, one, many);
}

/** Translates one of two forms. `{0}` is the count, and `more` follows it. */
export function pluralise(count: number, one: string, many: string, ...more: string[]): string {
  return l10n.t(count === 1 ? one : many, formatInteger(count), ...more);
}

export function formatEventCount(count: number): string {
  return pluralise(count, '1 event', '{0} events');
}

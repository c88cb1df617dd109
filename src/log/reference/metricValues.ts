import * as l10n from '@vscode/l10n';
import { formatDecimal } from '../text/quantities';
import type { Metric } from './metrics';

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

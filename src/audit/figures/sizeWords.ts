import { digits } from './metricWords';

const units = ['B', 'KB', 'MB', 'GB', 'TB', 'PB'] as const;

/** Formats bytes in decimal units: `1.2 GB`. */
export function sizeWords(bytes: number): string {
  let size = bytes;
  let unit = 0;
  while (size >= 999.5 && unit < units.length - 1) {
    size /= 1000;
    unit++;
  }
  return `${digits(size, unit === 0 || size >= 10 ? 0 : 1)} ${units[unit] ?? ''}`;
}

/** Formats an integer as `1,234,567`. Avoids `toLocaleString`, whose first call takes 15 ms. */
export function countDigits(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3})+$)/g, ',');
}

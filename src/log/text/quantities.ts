import * as l10n from '@vscode/l10n';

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

/** Formats a number with thousands separators and at most `decimals` decimals. */
export function formatDecimal(value: number, decimals = 0): string {
  return value.toLocaleString('en-US', { maximumFractionDigits: decimals });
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

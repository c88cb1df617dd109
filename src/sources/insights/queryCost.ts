import * as l10n from '@vscode/l10n';
import { formatBytes } from '../../log/text/quantities';
import { keptFromMs } from '../../log/retention/periods';
import type { MsRange } from '../../log/time/units';
import { intersectRanges } from '../model/timeRange';
import type { StoredLogs } from '../model/insightsSource';
import type { QueryStatistics } from '../model/insightsTable';

/** US dollars per `billedBytes` scanned. */
export interface QueryPrice {
  readonly dollars: number;
  /** Other regions cost up to about twice as much. */
  readonly region: string;
  /** When it was looked up. */
  readonly date: string;
}

/** Source: Amazon CloudWatch pricing, Logs Insights queries, June 2026. */
export const queryPrice: QueryPrice = { dollars: 0.005, region: 'us-east-1', date: '2026-06' };
/** What AWS bills as a gigabyte. */
const billedBytes = 2 ** 30;

/** Returns the cost of a scan in US dollars. */
export function queryCost(bytes: number): number {
  return (bytes / billedBytes) * queryPrice.dollars;
}

/**
 * Stored bytes per ingested byte. Source: the examples in Amazon CloudWatch pricing. Audit logs may
 * compress better.
 */
const compression = 0.15;

/**
 * Estimates an upper bound on the bytes scanned: everything stored, or the range's share of the
 * retention period if there is one.
 * @returns undefined if a log group's size is unknown
 */
export function estimateBytes(
  logs: readonly StoredLogs[],
  range: MsRange,
  nowMs: number,
): number | undefined {
  let bytes = 0;
  for (const { storedBytes, retentionDays } of logs) {
    if (storedBytes === undefined) return undefined;
    bytes += (storedBytes / compression) * shareOf(range, retentionDays, nowMs);
  }
  return Math.ceil(bytes);
}

function shareOf(range: MsRange, retentionDays: number | undefined, now: number): number {
  if (retentionDays === undefined) return range.from < now && range.from < range.to ? 1 : 0;
  const kept = { from: keptFromMs(now, retentionDays), to: now };
  const common = intersectRanges(range, kept);
  return common === undefined ? 0 : (common.to - common.from) / (kept.to - kept.from);
}

/** Formats the cost of a scan: `about $0.12`. */
export function formatCost(bytes: number): string {
  const dollars = queryCost(bytes);
  if (dollars < 0.01) return l10n.t('less than $0.01');
  return l10n.t('about ${0}', dollars.toFixed(2));
}

export function formatEstimate(bytes: number | undefined): string {
  return bytes === undefined
    ? l10n.t('scan size unknown')
    : l10n.t('scans at most about {0}, {1}', formatBytes(bytes), formatCost(bytes));
}

/** Reports the actual scan size and cost. */
export function scannedMessage(statistics: QueryStatistics | undefined): string {
  if (statistics === undefined) {
    return l10n.t('Scan size and cost are unknown: the service did not report them.');
  }
  const { bytesScanned } = statistics;
  const size = formatBytes(bytesScanned);
  return l10n.t('Scanned {0}: {1} ({2}).', size, formatCost(bytesScanned), priceMessage());
}

/** Names the region and date of the price. */
export function priceMessage(): string {
  return l10n.t(
    'at the price of {0} in {1}; your region may differ',
    queryPrice.region,
    queryPrice.date,
  );
}

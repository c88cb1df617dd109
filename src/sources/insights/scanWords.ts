import * as l10n from '@vscode/l10n';
import { sizeWords } from '../../audit/figures/sizeWords';
import type { QueryStatistics } from './insightsTable';
import { queryCost, queryPrice } from './queryCost';

/** Formats the cost of a scan: `about $0.12`. */
export function costWords(bytes: number): string {
  const dollars = queryCost(bytes);
  if (dollars < 0.01) return l10n.t('less than $0.01');
  return l10n.t('about ${0}', dollars.toFixed(2));
}

/** Formats the estimated scan size and cost. */
export function estimateWords(bytes: number | undefined): string {
  return bytes === undefined
    ? l10n.t('scan size unknown')
    : l10n.t('scans at most about {0}, {1}', sizeWords(bytes), costWords(bytes));
}

/** Reports the actual scan size and cost. */
export function scannedWords(statistics: QueryStatistics | undefined): string {
  if (statistics === undefined) {
    return l10n.t('Scan size and cost are unknown: the service did not report them.');
  }
  const { bytesScanned } = statistics;
  const size = sizeWords(bytesScanned);
  return l10n.t('Scanned {0}: {1} ({2}).', size, costWords(bytesScanned), priceWords());
}

/** Names the region and date of the price. */
export function priceWords(): string {
  return l10n.t(
    'at the price of {0} in {1}; your region may differ',
    queryPrice.region,
    queryPrice.date,
  );
}

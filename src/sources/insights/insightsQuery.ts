import type { TimeRange } from '../timeRange';

/** Rows per query. Source: CloudWatch Logs API Reference, StartQuery. */
export const mostRows = 100_000;
/** Source: CloudWatch Logs API Reference, GetQueryResults. */
export const rowsOfPage = 10_000;
/** Log groups per query. Source: CloudWatch Logs API Reference, StartQuery. */
export const mostLogGroups = 50;

export interface InsightsQuery {
  /** Names of log groups: 1 to `mostLogGroups`. */
  readonly logGroups: readonly string[];
  /** In the Logs Insights query language. */
  readonly text: string;
  /** Applies to CloudWatch timestamps. */
  readonly range: TimeRange;
  /** From 1 to `mostRows`, which is the default. */
  readonly limit?: number;
}

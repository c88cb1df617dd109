import { HumanError } from '../humanError';
import type { Cluster, StoredEvent } from './logGroup';
import type { MsRange } from '../../log/time/units';
import type { InsightsRow, QueryStatistics } from './insightsTable';

/** Source: CloudWatch Logs API Reference, StartQuery. */
export const maxQueryRows = 100_000;
/** Source: CloudWatch Logs API Reference, GetQueryResults. */
export const rowsPerPage = 10_000;
/** Log groups per query. Source: CloudWatch Logs API Reference, StartQuery. */
export const maxLogGroups = 50;

export interface InsightsQuery {
  /** Names of log groups: 1 to `maxLogGroups`. */
  readonly logGroups: readonly string[];
  /** In the Logs Insights query language. */
  readonly text: string;
  /** Applies to CloudWatch timestamps. */
  readonly range: MsRange;
  /** From 1 to `maxQueryRows`, which is the default. */
  readonly limit?: number;
}

/** `unknown` is transient. */
export type QueryState =
  | 'scheduled'
  | 'running'
  | 'complete'
  | 'failed'
  | 'cancelled'
  | 'timeout'
  | 'unknown';

/** A page of results, which are partial until the query completes. */
export interface ResultPage {
  readonly state: QueryState;
  readonly rows: readonly InsightsRow[];
  /** Totals so far, if the service reports them. */
  readonly statistics: QueryStatistics | undefined;
  /** Pagination token. Undefined on the last page. */
  readonly next: string | undefined;
}

/** The inputs for estimating a query's cost. */
export type StoredLogs = Pick<Cluster, 'storedBytes' | 'retentionDays'>;

/** The event that a row points to. */
export interface InsightsRecord {
  /** Undefined if the service omits it. */
  readonly logGroup: string | undefined;
  readonly account?: string;
  readonly stream: string;
  readonly event: StoredEvent;
}

/** The Logs Insights operations. Methods throw `HumanError` for problems that a user can fix. */
export interface InsightsSource {
  /** See `LogSource.clockAhead`. */
  readonly clockAhead?: number;
  /**
   * Starts a query and returns its ID. The range is widened to whole seconds.
   * @param signal ignored once the request is sent, as the ID is needed to stop the query
   * @throws QuerySyntaxError if the query is invalid
   * @throws OutsideRetentionError if no log group retains events in the range
   */
  start(query: InsightsQuery, signal?: AbortSignal): Promise<string>;
  /** @param from the `next` of an earlier page */
  results(id: string, from?: string, signal?: AbortSignal): Promise<ResultPage>;
  /**
   * Does nothing if the query has already ended.
   * @throws HumanError if it may still be running
   */
  stop(id: string): Promise<void>;
  /** Returns the size and retention of any log group, or undefined if it does not exist. */
  stored(logGroup: string, signal?: AbortSignal): Promise<StoredLogs | undefined>;
  /** Fetches the full event for a row. */
  record(pointer: string, signal?: AbortSignal): Promise<InsightsRecord>;
}

/** The service could not parse a query. */
export class QuerySyntaxError extends HumanError {
  override readonly name = 'QuerySyntaxError';

  /** @param span character offsets (`to` exclusive), if the service reports them */
  constructor(
    message: string,
    readonly span: { readonly from: number; readonly to: number } | undefined,
    options?: ErrorOptions,
  ) {
    super(message, undefined, options);
  }
}

/** The whole range is older than the log groups or their retention. */
export class OutsideRetentionError extends HumanError {
  override readonly name = 'OutsideRetentionError';
}

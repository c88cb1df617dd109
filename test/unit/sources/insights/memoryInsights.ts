import { HumanError } from '../../../../src/sources/humanError';
import {
  type InsightsRecord,
  type InsightsSource,
  type QueryState,
  type ResultPage,
  type StoredLogs,
  type InsightsQuery,
  rowsPerPage,
} from '../../../../src/sources/model/insightsSource';

/** An event's time and result row. */
export interface KnownEvent {
  readonly timestamp: number;
  readonly message: string;
}

/** Fake Logs Insights: a query returns the events in its range, newest first. */
export class MemoryInsights implements InsightsSource {
  readonly started: InsightsQuery[] = [];
  readonly stopped: string[] = [];
  /** Row limit per query. */
  maxRows = 100_000;
  hasStatistics = true;
  /** Polls that report `running` before the query ends. */
  runningPolls = 1;
  /** The final state of every query. */
  end: QueryState = 'complete';
  /** Thrown by the next calls, one each. */
  readonly failures: Record<'start' | 'results', Error[]> = { start: [], results: [] };
  private readonly left = new Map<string, number>();

  constructor(readonly events: readonly KnownEvent[]) {}

  start(query: InsightsQuery): Promise<string> {
    const failure = this.failures.start.shift();
    if (failure !== undefined) return Promise.reject(failure);
    const id = String(this.started.push(query) - 1);
    this.left.set(id, this.runningPolls);
    return Promise.resolve(id);
  }

  results(id: string, from = '0'): Promise<ResultPage> {
    const failure = this.failures.results.shift();
    if (failure !== undefined) return Promise.reject(failure);
    const query = this.started[Number(id)];
    if (query === undefined) throw new Error(`no query ${id}`);
    const { range, limit = this.maxRows } = query;
    const found = this.events
      .filter(({ timestamp }) => timestamp >= range.from && timestamp < range.to)
      .sort((one, other) => other.timestamp - one.timestamp)
      .slice(0, limit);
    const end = Number(from) + rowsPerPage;
    const left = this.left.get(id) ?? 0;
    this.left.set(id, left - 1);
    const state = left > 0 ? 'running' : this.end;
    if (state !== 'running') this.left.delete(id);
    return Promise.resolve({
      state,
      rows: found.slice(Number(from), end).map(({ timestamp, message }) => ({
        fields: [
          ['@timestamp', String(timestamp)],
          ['@message', message],
        ],
        pointer: message,
      })),
      statistics: this.hasStatistics
        ? {
            recordsMatched: found.length,
            recordsScanned: found.length,
            bytesScanned: found.length * 100,
          }
        : undefined,
      next: end < found.length ? String(end) : undefined,
    });
  }

  stop(id: string): Promise<void> {
    this.stopped.push(id);
    this.left.delete(id);
    return Promise.resolve();
  }

  stored(): Promise<StoredLogs> {
    return Promise.resolve({ storedBytes: this.events.length * 100 });
  }

  record(pointer: string): Promise<InsightsRecord> {
    return Promise.reject(new HumanError(`no record ${pointer}`));
  }
}

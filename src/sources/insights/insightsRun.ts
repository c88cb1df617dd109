import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { minuteMs } from '../../log/time/units';
import type { Clock } from '../clock';
import { type RetryListener, Retries } from '../retries';
import { HumanError } from '../humanError';
import { PageGuard } from '../pageGuard';
import { maxFutureMs } from '../model/timeRange';
import {
  type InsightsSource,
  OutsideRetentionError,
  QuerySyntaxError,
  type ResultPage,
  type InsightsQuery,
  rowsPerPage,
} from '../model/insightsSource';
import { type InsightsTable, type QueryStatistics, tabulateRows } from '../model/insightsTable';
import { RangeQuery } from './rangeQuery';

/** Polling interval in ms. Most queries finish in seconds; some take minutes. */
const firstPauseMs = 250;
const maxPauseMs = 4000;
const pauseGrowth = 1.4;
/** Polling interval while waiting for a sign-in, in ms. */
const loginPauseMs = 5000;
const defaultLoginTimeoutMs = 15 * minuteMs;
/** Attempts to run a query that fails at the service, and to stop one. */
const maxTries = 2;

export interface RunContext {
  readonly clock: Clock;
  /** In [0, 1). */
  readonly random: () => number;
  /** Aborting it stops the query at the service. */
  readonly signal: AbortSignal;
  /**
   * How long to wait for a new sign-in if credentials expire mid-query, in ms. Defaults to 15
   * minutes.
   */
  readonly loginTimeout?: number;
  readonly onRetry?: RetryListener;
}

export interface InsightsProgress {
  /** Totals so far, if the service reports them. */
  readonly statistics: QueryStatistics | undefined;
  /** Rows found so far; the query may still drop or group them. */
  readonly rows: number;
  /** The error being retried while the query keeps running. */
  readonly trouble: HumanError | undefined;
}

/**
 * Runs a query and stops it at the service, however the run ends. On abort, returns
 * the rows so far and sets `unread`.
 * @throws HumanError if the query is invalid or fails
 */
export async function* runInsights(
  source: InsightsSource,
  query: InsightsQuery,
  context: RunContext,
): AsyncGenerator<InsightsProgress, InsightsTable> {
  const rangeQuery = new RangeQuery(query.text);
  // Events can be dated in the future. Use the local clock until the skew is known.
  const latest = context.clock.nowMs() + (source.clockAhead ?? 0) + maxFutureMs;
  const range = { from: query.range.from, to: Math.min(query.range.to, latest) };
  const run = new RunningQuery(
    source,
    { ...query, range, text: rangeQuery.textFor(range) },
    context,
  );
  let reason: string | undefined;
  try {
    if (range.from < range.to) yield* run.toCompletion();
    const { rows, state } = run.found;
    if (state === 'timeout') reason = timedOut();
    else if (query.limit === undefined && !rangeQuery.hasLimit && mayBeCutOff(rows.length)) {
      reason = tooMany(rows.length);
    }
  } catch (error) {
    if (context.signal.aborted) reason = run.stopWarning ?? l10n.t('The query was stopped.');
    else if (error instanceof QuerySyntaxError) throw rangeQuery.mapErrorToOriginal(error, range);
    else if (!(error instanceof OutsideRetentionError)) throw error;
  }
  return {
    ...tabulateRows(run.found.rows),
    statistics: run.found.statistics,
    unread: reason === undefined ? [] : [{ range: query.range, reason }],
  };
}

/** The result before a query starts. */
const emptyResult: Pick<ResultPage, 'rows' | 'state' | 'statistics'> = {
  rows: [],
  state: 'scheduled',
  statistics: { recordsMatched: 0, recordsScanned: 0, bytesScanned: 0 },
};

class RunningQuery {
  /** The result so far. */
  found = emptyResult;
  /** Set if the query could not be stopped. */
  stopWarning: string | undefined;
  private readonly retries: Retries;

  constructor(
    private readonly source: InsightsSource,
    private readonly query: InsightsQuery,
    private readonly context: RunContext,
  ) {
    const { clock, random, onRetry } = context;
    this.retries = new Retries(clock, random, onRetry);
  }

  /** @throws HumanError if the query fails, or the abort reason */
  async *toCompletion(): AsyncGenerator<InsightsProgress, void> {
    for (let tries = 1; ; tries++) {
      yield* this.runOnce();
      const { state } = this.found;
      if (state === 'cancelled') throw stoppedElsewhere();
      if (state !== 'failed') return;
      if (tries === maxTries) throw notFinished();
    }
  }

  /** Starts the query, polls until it ends and reads its rows. */
  private async *runOnce(): AsyncGenerator<InsightsProgress, void> {
    const { clock, signal } = this.context;
    const id = await this.retries.run(() => this.source.start(this.query, signal), signal);
    const guard = new PageGuard('GetQueryResults');
    let hasEnded = false;
    try {
      for (let pause = firstPauseMs; !hasEnded; pause = Math.min(maxPauseMs, pause * pauseGrowth)) {
        await clock.sleep(pause, signal);
        let page = yield* this.readPage(id);
        hasEnded = !activeStates.has(page.state);
        this.found = page;
        yield this.progress();
        while (hasEnded && page.next !== undefined) {
          guard.check(page.rows);
          page = yield* this.readPage(id, page.next);
          this.found = { ...this.found, rows: [...this.found.rows, ...page.rows] };
          yield this.progress();
        }
      }
    } finally {
      if (!hasEnded) await this.stop(id);
    }
  }

  /**
   * Reads a result page. Waits for a new sign-in if needed, as the query keeps running and is
   * billed anyway.
   */
  private async *readPage(id: string, from?: string): AsyncGenerator<InsightsProgress, ResultPage> {
    const { clock, signal, loginTimeout = defaultLoginTimeoutMs } = this.context;
    const deadline = clock.nowMs() + loginTimeout;
    for (;;) {
      try {
        return await this.retries.run(() => this.source.results(id, from, signal), signal);
      } catch (error) {
        const isLogin = error instanceof HumanError && error.nature === 'signIn';
        if (signal.aborted || !isLogin || clock.nowMs() >= deadline) throw error;
        yield this.progress(error);
        await clock.sleep(loginPauseMs, signal);
      }
    }
  }

  private progress(trouble?: HumanError): InsightsProgress {
    const { rows, statistics } = this.found;
    return { statistics, rows: rows.length, trouble };
  }

  /** Does not throw a failure, which would hide the error that ended the run. */
  private async stop(id: string, tries = 1): Promise<void> {
    try {
      await this.source.stop(id);
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      if (error.nature === 'passing' && tries < maxTries) await this.stop(id, tries + 1);
      else this.stopWarning = notStopped(id, error);
    }
  }
}

const activeStates: ReadonlySet<ResultPage['state']> = new Set(['scheduled', 'running', 'unknown']);

/**
 * AWS returns up to ten full pages and some emulators just one, so a full last page may mean
 * truncation.
 */
function mayBeCutOff(rows: number): boolean {
  return rows > 0 && rows % rowsPerPage === 0;
}

function notStopped(id: string, { message }: HumanError): string {
  return l10n.t(
    'The query could not be stopped, so it may still run and be billed. Cancel it in the CloudWatch console, under Logs Insights. Its id is {0}. {1}',
    printable(id, 256),
    message,
  );
}

function notFinished(): HumanError {
  return new HumanError(
    l10n.t('CloudWatch Logs could not finish the query. Run it again.'),
    'retry',
  );
}

function stoppedElsewhere(): HumanError {
  return new HumanError(
    l10n.t('The query was stopped at the service by another user or program. Run it again.'),
    'retry',
  );
}

function tooMany(rows: number): string {
  return l10n.t(
    'The query returned {0} rows, and there may be more. Choose a shorter time range or a narrower filter.',
    rows.toLocaleString('en-US'),
  );
}

function timedOut(): string {
  return l10n.t(
    'The query timed out after an hour. Choose a shorter time range or a narrower filter.',
  );
}

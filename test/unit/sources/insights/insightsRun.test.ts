import assert from 'node:assert/strict';
import { HumanError } from '../../../../src/sources/humanError';
import {
  type InsightsProgress,
  runInsights,
  type RunContext,
} from '../../../../src/sources/insights/insightsRun';
import {
  OutsideRetentionError,
  QuerySyntaxError,
  type InsightsQuery,
} from '../../../../src/sources/model/insightsSource';
import type { InsightsTable } from '../../../../src/sources/model/insightsTable';
import { endOfTimeMs } from '../../../../src/sources/model/timeRange';
import { EagerClock } from '../../../fixtures/eagerClock';
import { type KnownEvent, MemoryInsights } from './memoryInsights';

const startMs = Date.UTC(2026, 2, 12);
const plain: InsightsQuery = {
  logGroups: ['/aws/cloudhsm/cluster-a'],
  text: 'fields @timestamp, @message',
  range: { from: startMs, to: startMs + 1000 },
};

/** Events at the given offsets (ms) from the start, each with a unique message. */
function eventsAt(times: readonly number[]): readonly KnownEvent[] {
  return times.map((time, index) => ({ timestamp: startMs + time, message: `event ${index}` }));
}

interface RunResult {
  readonly table: InsightsTable;
  readonly progress: readonly InsightsProgress[];
}

async function runQuery(
  source: MemoryInsights,
  query: Partial<InsightsQuery> = {},
  signal: AbortSignal = new AbortController().signal,
  onProgress: (progress: InsightsProgress) => void = () => undefined,
  loginTimeout = 60_000,
): Promise<RunResult> {
  const clock = new EagerClock(startMs + 10_000);
  const context: RunContext = { clock, random: () => 0, signal, loginTimeout };
  const run = runInsights(source, { ...plain, ...query }, context);
  const progress: InsightsProgress[] = [];
  for (;;) {
    const { done, value } = await run.next();
    if (done === true) return { table: value, progress };
    progress.push(value);
    onProgress(value);
  }
}

const messages = ({ rows }: InsightsTable): readonly (string | undefined)[] =>
  rows.map(([, message]) => message);

describe('a run of Logs Insights', () => {
  it('returns the table once the query is done', async () => {
    const source = new MemoryInsights(eventsAt([5, 7]));
    source.runningPolls = 3;
    const { table, progress } = await runQuery(source);

    assert.deepEqual(table, {
      columns: ['@timestamp', '@message'],
      rows: [
        [String(startMs + 7), 'event 1'],
        [String(startMs + 5), 'event 0'],
      ],
      pointers: ['event 1', 'event 0'],
      statistics: { recordsMatched: 2, recordsScanned: 2, bytesScanned: 200 },
      unread: [],
    });
    assert.ok(progress.length > 1);
    assert.deepEqual(progress.at(-1), {
      statistics: table.statistics,
      rows: 2,
      trouble: undefined,
    });
    assert.deepEqual(source.stopped, []);
  });

  const many = (count: number): readonly KnownEvent[] =>
    eventsAt(Array.from({ length: count }, (_, at) => at % 1000));

  it('returns 25,000 rows in pages from a single query', async () => {
    const source = new MemoryInsights(many(25_000));
    const { table, progress } = await runQuery(source);

    assert.equal(new Set(messages(table)).size, 25_000);
    assert.deepEqual(table.unread, []);
    assert.equal(source.started.length, 1);
    assert.equal(table.statistics?.recordsScanned, 25_000);
    assert.ok(progress.some(({ rows }) => rows === 20_000));
  });

  it('warns that there may be more rows if the service’s limit is reached @slow', async () => {
    for (const [maxOfService, count] of [
      [100_000, '100,000'],
      [10_000, '10,000'],
    ] as const) {
      const source = new MemoryInsights(many(110_000));
      source.maxRows = maxOfService;
      const { table } = await runQuery(source);
      assert.equal(table.rows.length, maxOfService);
      assert.deepEqual(table.unread, [
        {
          range: plain.range,
          reason: `The query returned ${count} rows, and there may be more. Choose a shorter time range or a narrower filter.`,
        },
      ]);
    }
  });

  it('reports no missing rows if the query or the caller set the limit', async () => {
    for (const query of [{ text: 'fields @message | limit 10000' }, { limit: 10_000 }]) {
      const source = new MemoryInsights(many(20_000));
      source.maxRows = 10_000;
      const { table } = await runQuery(source, query);
      assert.deepEqual([table.rows.length, table.unread], [10_000, []]);
    }
  });

  it('ends an open range at the latest possible event, by the service’s clock', async () => {
    const dayMs = 86_400_000;
    for (const clockAhead of [dayMs, 0, -dayMs]) {
      const source = Object.assign(new MemoryInsights([]), { clockAhead });
      await runQuery(source, { range: { from: startMs - 2 * dayMs, to: endOfTimeMs } });
      assert.equal(source.started[0]?.range.to, startMs + 10_000 + clockAhead + 7_200_000);
    }
  });

  it('retries temporary failures', async () => {
    const source = new MemoryInsights(eventsAt([5]));
    const temporaryError = (): HumanError => new HumanError('busy', 'retry', { nature: 'passing' });
    source.failures.start.push(temporaryError(), temporaryError());
    source.failures.results.push(temporaryError());
    const { table } = await runQuery(source);

    assert.deepEqual(messages(table), ['event 0']);
    assert.equal(source.started.length, 1);
  });

  describe('whose login expires', () => {
    const expiredError = (): HumanError =>
      new HumanError('Sign in.', 'signIn', { nature: 'signIn', terminal: 'aws sso login' });
    const expiredErrors = (count: number): HumanError[] =>
      Array.from({ length: count }, expiredError);

    it('continues the same query once the user has signed in', async () => {
      const source = new MemoryInsights(eventsAt([5, 7]));
      source.runningPolls = 2;
      source.failures.results.push(...expiredErrors(7));
      const { table, progress } = await runQuery(source);

      assert.deepEqual(messages(table), ['event 1', 'event 0']);
      assert.deepEqual([source.started.length, source.stopped], [1, []]);
      assert.ok(progress.some(({ trouble }) => trouble?.message === 'Sign in.'));
      assert.equal(progress.at(-1)?.trouble, undefined);
    });

    it('fails if nobody signs in, or if it may not wait', async () => {
      for (const waited of [60_000, 0]) {
        const source = new MemoryInsights(eventsAt([5]));
        source.failures.results.push(...expiredErrors(100));
        await assert.rejects(runQuery(source, {}, undefined, undefined, waited), {
          message: 'Sign in.',
        });
        assert.deepEqual(source.stopped, ['0']);
      }
    });

    it('can be stopped while it waits for the sign-in', async () => {
      const source = new MemoryInsights(eventsAt([5]));
      source.failures.results.push(...expiredErrors(100));
      const stop = new AbortController();
      const { table } = await runQuery(source, {}, stop.signal, ({ trouble }) => {
        if (trouble !== undefined) stop.abort();
      });
      assert.deepEqual(
        table.unread.map(({ reason }) => reason),
        ['The query was stopped.'],
      );
    });
  });

  it('throws the error that blocks the query, and stops the query', async () => {
    const source = new MemoryInsights(eventsAt([5]));
    source.failures.results.push(new HumanError('not allowed'));
    await assert.rejects(runQuery(source), { message: 'not allowed' });
    assert.deepEqual(source.stopped, ['0']);
  });

  for (const [state, message] of [
    ['failed', /could not finish the query/],
    ['cancelled', /was stopped at the service/],
  ] as const) {
    it(`throws an error if the query ends as ${state}`, async () => {
      const source = new MemoryInsights(eventsAt([5]));
      source.end = state;
      await assert.rejects(runQuery(source), message);
      assert.deepEqual(source.stopped, []);
      assert.equal(source.started.length, state === 'failed' ? 2 : 1);
    });
  }

  it('keeps the results of a query that timed out, and says so', async () => {
    const source = new MemoryInsights(eventsAt([0, 1]));
    source.end = 'timeout';
    const { table } = await runQuery(source);
    assert.equal(table.rows.length, 2);
    assert.match(table.unread[0]?.reason ?? '', /timed out after an hour/);
  });

  it('ends the query at the service when stopped, and keeps its rows and cost so far', async () => {
    const source = new MemoryInsights(eventsAt([5, 7]));
    source.runningPolls = 1000;
    const stop = new AbortController();
    const { table } = await runQuery(source, {}, stop.signal, () => stop.abort());

    assert.deepEqual(messages(table), ['event 1', 'event 0']);
    assert.equal(table.statistics?.bytesScanned, 200);
    assert.deepEqual(table.unread, [{ range: plain.range, reason: 'The query was stopped.' }]);
    assert.deepEqual(source.stopped, ['0']);
  });

  it('leaves the scanned size unknown if the service does not report it', async () => {
    const source = new MemoryInsights(eventsAt([5]));
    source.hasStatistics = false;
    const { table } = await runQuery(source);
    assert.deepEqual([table.rows.length, table.statistics], [1, undefined]);
  });

  it('stops its queries when the caller stops iterating', async () => {
    const source = new MemoryInsights(eventsAt([5]));
    source.runningPolls = 1000;
    const clock = new EagerClock(startMs + 10_000);
    const { signal } = new AbortController();
    const run = runInsights(source, plain, { clock, random: () => 0, signal });
    await run.next();
    await run.return(undefined as never);
    assert.deepEqual(source.stopped, ['0']);
  });

  it('reports a syntax error at its position in the original text', async () => {
    const source = new MemoryInsights([]);
    const text = '# all\nfields @message\n| filter ==';
    const sent =
      'filter toMillis(@timestamp) >= 1773273600000 and toMillis(@timestamp) < 1773273601000 | ';
    const at = text.indexOf('==');
    const span = { from: at + sent.length, to: at + sent.length + 2 };
    source.failures.start.push(new QuerySyntaxError('unexpected', span));
    await assert.rejects(runQuery(source, { text }), (error) => {
      assert.ok(error instanceof QuerySyntaxError);
      assert.deepEqual(error.span, { from: at, to: at + 2 });
      return true;
    });
  });

  it('returns no rows if the range is outside the log groups’ retention', async () => {
    const source = new MemoryInsights([]);
    source.failures.start.push(new OutsideRetentionError('too old'));
    const { table } = await runQuery(source);
    assert.deepEqual([table.rows, table.unread], [[], []]);
  });

  it('makes no request for an empty or future range', async () => {
    const source = new MemoryInsights([]);
    const later = startMs + 86_400_000;
    const { table } = await runQuery(source, { range: { from: later, to: later + 1 } });
    assert.deepEqual([source.started, table.rows, table.unread], [[], [], []]);
  });

  it('rejects an empty query', async () => {
    await assert.rejects(
      runQuery(new MemoryInsights([]), { text: ' # nothing\n' }),
      /query is empty/,
    );
  });
});

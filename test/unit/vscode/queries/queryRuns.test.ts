import assert from 'node:assert/strict';
import { QueryRuns } from '../../../../src/vscode/queries/queryRuns';
import { runInsights } from '../../../../src/sources/insights/insightsRun';
import type { InsightsTable } from '../../../../src/sources/model/insightsTable';
import { EagerClock } from '../../../fixtures/eagerClock';
import { MemoryInsights } from '../../sources/insights/memoryInsights';

const startMs = Date.UTC(2026, 2, 12);

describe('running queries', () => {
  /** Runs a query that finishes after the given number of polls. */
  async function runQuery(
    source: MemoryInsights,
    signal: AbortSignal,
    onProgress: () => void = () => undefined,
  ): Promise<InsightsTable> {
    const query = {
      logGroups: ['/aws/cloudhsm/cluster-a'],
      text: 'fields @message',
      range: { from: startMs, to: startMs + 1000 },
      limit: 10,
    };
    const clock = new EagerClock(startMs + 10_000);
    const running = runInsights(source, query, { clock, random: () => 0, signal });
    for (;;) {
      const { done, value } = await running.next();
      if (done === true) return value;
      onProgress();
    }
  }
  const neverAborted = new AbortController().signal;
  const slowSource = (): MemoryInsights => {
    const source = new MemoryInsights([{ timestamp: startMs, message: 'event' }]);
    source.runningPolls = Infinity;
    return source;
  };

  it('return their results', async () => {
    const source = new MemoryInsights([{ timestamp: startMs, message: 'event' }]);
    const { rows } = await new QueryRuns().run(neverAborted, (signal) => runQuery(source, signal));
    assert.equal(rows.length, 1);
  });

  it('are stopped at the service before stop() resolves', async () => {
    const runs = new QueryRuns();
    const sources = [slowSource(), slowSource()];
    const ended: Promise<void>[] = [];
    const started = sources.map(
      (source) =>
        new Promise<void>((resolve) => {
          const run = runs.run(neverAborted, (signal) => runQuery(source, signal, resolve));
          ended.push(assert.rejects(run, { name: 'AbortError' }));
        }),
    );
    await Promise.all(started);
    await runs.stop();
    assert.deepEqual(
      sources.map(({ stopped }) => stopped),
      [['0'], ['0']],
    );
    await Promise.all(ended);
  });

  it('are no longer tracked once they have failed, so stop() does not abort them', async () => {
    const runs = new QueryRuns();
    let querySignal: AbortSignal | undefined;
    const failingQuery = (signal: AbortSignal) => {
      querySignal = signal;
      return Promise.reject(new Error('failed'));
    };
    await assert.rejects(runs.run(neverAborted, failingQuery), /failed/);
    await runs.stop();
    assert.equal(querySignal?.aborted, false);
  });

  it('return a partial result when cancelled', async () => {
    const cancel = new AbortController();
    const source = slowSource();
    const { unread } = await new QueryRuns().run(cancel.signal, (signal) =>
      runQuery(source, signal, () => cancel.abort()),
    );
    assert.equal(unread.length, 1);
    assert.deepEqual(source.stopped, ['0']);
  });
});

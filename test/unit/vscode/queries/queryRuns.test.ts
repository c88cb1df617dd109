import assert from 'node:assert/strict';
import { QueryRuns } from '../../../../src/vscode/queries/queryRuns';
import { runInsights } from '../../../../src/sources/insights/insightsRun';
import type { InsightsTable } from '../../../../src/sources/model/insightsTable';
import { EagerClock } from '../../../fixtures/eagerClock';
import { MemoryInsights } from '../../sources/insights/memoryInsights';

const start = Date.UTC(2026, 2, 12);

describe('running queries', () => {
  /** Runs a query that finishes after the given number of polls. */
  async function table(
    source: MemoryInsights,
    signal: AbortSignal,
    onProgress: () => void = () => undefined,
  ): Promise<InsightsTable> {
    const query = {
      logGroups: ['/aws/cloudhsm/cluster-a'],
      text: 'fields @message',
      range: { from: start, to: start + 1000 },
      limit: 10,
    };
    const clock = new EagerClock(start + 10_000);
    const running = runInsights(source, query, { clock, random: () => 0, signal });
    for (;;) {
      const { done, value } = await running.next();
      if (done === true) return value;
      onProgress();
    }
  }
  const never = new AbortController().signal;
  const slow = (): MemoryInsights => {
    const source = new MemoryInsights([{ timestamp: start, message: 'event' }]);
    source.looks = Infinity;
    return source;
  };

  it('return their results', async () => {
    const source = new MemoryInsights([{ timestamp: start, message: 'event' }]);
    const { rows } = await new QueryRuns().run(never, (signal) => table(source, signal));
    assert.equal(rows.length, 1);
  });

  it('are stopped at the service before stop() resolves', async () => {
    const runs = new QueryRuns();
    const sources = [slow(), slow()];
    const ended: Promise<void>[] = [];
    const begun = sources.map(
      (source) =>
        new Promise<void>((resolve) => {
          const run = runs.run(never, (signal) => table(source, signal, resolve));
          ended.push(assert.rejects(run, { name: 'AbortError' }));
        }),
    );
    await Promise.all(begun);
    await runs.stop();
    assert.deepEqual(
      sources.map(({ stopped }) => stopped),
      [['0'], ['0']],
    );
    await Promise.all(ended);
  });

  it('are no longer tracked once they have failed, so stop() does not abort them', async () => {
    const runs = new QueryRuns();
    let given: AbortSignal | undefined;
    const failing = (signal: AbortSignal) => {
      given = signal;
      return Promise.reject(new Error('failed'));
    };
    await assert.rejects(runs.run(never, failing), /failed/);
    await runs.stop();
    assert.equal(given?.aborted, false);
  });

  it('return a partial result when cancelled', async () => {
    const cancel = new AbortController();
    const source = slow();
    const { unread } = await new QueryRuns().run(cancel.signal, (signal) =>
      table(source, signal, () => cancel.abort()),
    );
    assert.equal(unread.length, 1);
    assert.deepEqual(source.stopped, ['0']);
  });
});

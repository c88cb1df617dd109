import assert from 'node:assert/strict';
import { atOnce } from '../../../../../src/log/collections/slices';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { busyDays } from '../../../../fixtures/cluster/clusterStory';
import { eventLinesOf, exploredCluster, linesOf } from '../../../../fixtures/exploredCluster';

describe('the top of a large table @slow', () => {
  let whole: ExplorerModel;
  let model: ExplorerModel;
  before(() => {
    const cluster = busyDays();
    [whole, model] = [exploredCluster(cluster), exploredCluster(cluster)];
  });

  function search(text: string, order: 'newest' | 'oldest' = 'newest', lines = 3): void {
    for (const one of [whole, model]) one.sort(order);
    atOnce(whole.search(text));
    assert.equal(atOnce(model.search(text, { lines, events: 1 })).hasMoreLines, true, text);
  }

  it('has the same first rows and counts as the whole table, and equals it once finished', () => {
    for (const order of ['newest', 'oldest'] as const) {
      for (const text of ['', 'login', '-logout', 'is:failed', 'app', 'key']) {
        for (const wanted of [1, 5]) {
          search(text, order, wanted);
          const { lines } = model.overview;
          assert.deepEqual(linesOf(model), whole.lines(0, lines), `${text} ${order}`);
          assert.deepEqual(model.overview, {
            ...whole.overview,
            lines,
            hasMoreLines: true,
            marks: [],
          });
          atOnce(model.finishTable());
          assert.deepEqual(model.overview, whole.overview);
        }
      }
    }
  });

  it('is completed first by any operation that needs later rows', () => {
    search('login');
    const last = whole.overview.lines - 1;
    const id = eventLinesOf(whole).at(-1)?.id ?? '';
    const operations: readonly ((one: ExplorerModel) => unknown)[] = [
      (one) => one.events(undefined).events.length,
      (one) => atOnce(one.text(Infinity)),
      (one) => one.copy([last]),
      (one) => one.details(last),
      (one) => one.lineOf(id),
      (one) => one.sort('oldest').lines,
    ];
    for (const operation of operations) {
      search('login');
      assert.deepEqual(operation(model), operation(whole));
    }
  });
});

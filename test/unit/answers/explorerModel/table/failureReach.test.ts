import assert from 'node:assert/strict';
import { seededRandom } from '../../../../../generators/sample/random';
import { EventFolds } from '../../../../../src/answers/explorerModel/table/eventFolds';
import { atOnce } from '../../../../../src/log/collections/slices';
import { scriptedLogs } from '../../../../fixtures/cluster/scriptedLog';
import { eventLinesOf, exploredLogs } from '../../../../fixtures/exploredCluster';

const failure = (key = 1): string => `WRAP_KEY ${key} !168`;
const otherRows = (count: number): string[] =>
  Array.from({ length: count }, (_, at) => `WRAP_KEY ${100 + at}`);

function explore(commands: readonly string[]) {
  return exploredLogs(scriptedLogs(...commands.map((one, at) => `${at * 10} a 1.1 ${one}`)));
}

const countRows = (...commands: readonly string[]): number =>
  eventLinesOf(explore(commands)).length;

describe('a fold of failures', () => {
  it('reaches across ten other rows in all, and no more', () => {
    const start = [failure(), ...otherRows(5), failure()];
    assert.equal(countRows(...start, ...otherRows(5), failure()), 10 + 1);
    assert.equal(countRows(...start, ...otherRows(6), failure()), 11 + 2);
  });

  it('takes consecutive failures, however many users take turns', () => {
    const attempts = Array.from({ length: 60 }, (_, at) => `LOGIN user${at % 20} !163`);
    assert.equal(countRows(...attempts), 20);
  });

  it('has at most ten rows within its time in either order, also among other folds @slow', () => {
    const random = seededRandom(3);
    const model = explore(
      otherRows(400).flatMap((row) => [row, `WRAP_KEY 1 !${random.integer(1, 6)}`]),
    );
    for (const order of ['oldest', 'newest'] as const) {
      const folds = atOnce(
        EventFolds.build(model.facts, model.selection.found, { order, alone: new Set() }),
      );
      const times = Array.from({ length: folds.length }, (_, fold) => folds.usecsOf(fold));
      const crossed = times.map((_, fold) => {
        const { from, to } = folds.summarise(fold);
        return times.filter((time) => time > from && time < to).length;
      });
      assert.equal(Math.max(...crossed), 10, order);
    }
  });
});

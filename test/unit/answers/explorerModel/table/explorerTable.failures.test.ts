import assert from 'node:assert/strict';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { atOnce } from '../../../../../src/log/collections/slices';
import { clientRecord } from '../../../../fixtures/clientLines';
import { recordLogs, smallCluster } from '../../../../fixtures/cluster/clusterStory';
import { emptyExplorer, linesOf } from '../../../../fixtures/exploredCluster';

/** Four wrong passwords, of which three fold. Between them are a stack trace, and a client's failure that comes twice. */
function buildExplorer(hasEvents: boolean): ExplorerModel {
  const cluster = smallCluster();
  const time = (): string => {
    cluster.pass(1);
    return new Date(Number(cluster.now / 1000n)).toISOString();
  };
  const working = (): string => clientRecord({ time: time(), level: 'INFO', message: 'Working' });
  const lines = [working()];
  cluster.pass(1);
  cluster.tryPassword('nobody', cluster.hsms[0]!);
  lines.push(
    `${time()} ERROR cannot sign`,
    'com.amazonaws.cloudhsm.jce.jni.exception.InternalException: The HSM could not queue the request for processing.',
    '\tat com.amazonaws.cloudhsm.jce.provider.Signer.sign(Signer.java:40)',
    'Caused by: com.amazonaws.cloudhsm.jce.jni.exception.ProviderException: CKR_DEVICE_ERROR',
    working(),
  );
  for (let attempt = 0; attempt < 3; attempt++) {
    cluster.pass(7);
    cluster.tryPassword('signing_app', cluster.hsms[0]!);
  }
  lines.push(clientRecord({ time: time() }), working(), clientRecord({ time: time() }), working());
  const clients = [{ log: atOnce(indexClientLog(lines.join('\n'))), name: 'app.log' }];
  const model = emptyExplorer(cluster);
  atOnce(model.setLogs(hasEvents ? recordLogs(cluster.events) : [], false, { clients }));
  atOnce(model.replay());
  return model;
}

/** The red lines. The heading of an open fold is left out, because its failures follow it. */
function failedLines(model: ExplorerModel): readonly number[] {
  return linesOf(model).flatMap((line, at) =>
    line.kind === 'event' && line.isFailed && line.fold !== 'open' ? at : [],
  );
}

function assertReachedFromEveryLine(model: ExplorerModel, count: number): void {
  const failed = failedLines(model);
  assert.equal(failed.length, count);
  const reach = (from: number, direction: 'next' | 'previous'): number | undefined => {
    const failure = model.findFailure(from, direction);
    return failure && model.lineOf(failure.line.id);
  };
  for (const from of linesOf(model).keys()) {
    const below = failed.find((line) => line > from);
    const above = failed.findLast((line) => line < from);
    assert.deepEqual([reach(from, 'next'), reach(from, 'previous')], [below, above], `at ${from}`);
  }
}

describe('the next and the previous failure in the explorer', () => {
  for (const order of ['newest', 'oldest'] as const) {
    it(`are the nearest red lines of a client log, ${order} first`, () => {
      const model = buildExplorer(false);
      model.sort(order);
      assertReachedFromEveryLine(model, 2);
    });

    it(`are events or client lines in a merged view, also inside open folds, ${order} first`, () => {
      const model = buildExplorer(true);
      model.sort(order);
      assertReachedFromEveryLine(model, 4);
      for (const [at, line] of [...linesOf(model).entries()].reverse())
        if (line.kind === 'event' && line.fold === 'closed') model.fold(at, true);
      assertReachedFromEveryLine(model, 7);
    });
  }

  it('are only those that the search shows', () => {
    const model = buildExplorer(true);
    atOnce(model.search('Working OR C_OpenSession OR user:nobody'));
    assertReachedFromEveryLine(model, 2);
    atOnce(model.search('Working'));
    assertReachedFromEveryLine(model, 0);
  });

  it('are numbered from the top, with each repetition but not each line of an error', () => {
    const model = buildExplorer(true);
    const numbers = failedLines(model).map((line) => {
      const { number, count } = model.findFailure(line - 1, 'next')!;
      return `${number} of ${count}`;
    });
    assert.deepEqual(numbers, ['1 of 7', '3 of 7', '6 of 7', '7 of 7']);
  });
});

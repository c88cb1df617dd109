import assert from 'node:assert/strict';
import type { TreeNode } from '../../../../src/vscode/tree/nodes';
import { SlowRows } from '../../../../src/vscode/tree/slowRows';
import { VirtualClock } from '../../../fixtures/virtualClock';

const connection = { kind: 'connection', name: 'prod', aws: {} } as TreeNode;
const cluster = { kind: 'cluster', connection } as TreeNode;
const health = { kind: 'health', parent: cluster } as TreeNode;

describe('a row whose fetch is slow', () => {
  let clock: VirtualClock;
  let rows: SlowRows;
  /** The second of each redraw, and whether the row was waiting. */
  let redraws: [second: number, isWaiting: boolean][];

  beforeEach(() => {
    clock = new VirtualClock(0);
    redraws = [];
    rows = new SlowRows(clock, (node) =>
      redraws.push([clock.nowMs() / 1000, rows.isWaiting(node)]),
    );
  });

  const hang = (): Promise<TreeNode[]> => new Promise(() => undefined);

  it('waits from the tenth second until the fetch ends', async () => {
    await rows.watch(connection, clock.sleep(25_000));
    assert.deepEqual(redraws, [
      [10, true],
      [25, false],
    ]);
  });

  it('is not redrawn if the fetch ends sooner', async () => {
    await rows.watch(connection, clock.sleep(9000));
    await clock.sleep(60_000);
    assert.deepEqual(redraws, []);
  });

  it('stops waiting if the fetch fails, and passes on the error', async () => {
    const fetch = clock.sleep(15_000).then(() => Promise.reject(new Error('No network')));
    await assert.rejects(rows.watch(connection, fetch), /No network/);
    assert.deepEqual(redraws.at(-1), [15, false]);
  });

  it('waits until a refresh ends, even if the replaced fetch never does', async () => {
    void rows.watch(connection, hang());
    await clock.sleep(12_000);
    await rows.watch(connection, clock.sleep(20_000));
    assert.deepEqual(redraws, [
      [10, true],
      [32, false],
    ]);
  });

  it('does not begin to wait for a fetch that a finished refresh has replaced', async () => {
    void rows.watch(connection, hang());
    await rows.watch(connection, clock.sleep(1000));
    await clock.sleep(60_000);
    assert.deepEqual(redraws, []);
  });

  it('answers with no children once its first fetch is overdue', async () => {
    assert.deepEqual(await rows.childrenOf(connection, hang), []);
    assert.deepEqual(redraws, [[10, true]]);
    assert.deepEqual(await rows.childrenOf(connection, hang), []);
  });

  it('keeps all rows below it while a refresh is overdue', async () => {
    await rows.childrenOf(connection, () => Promise.resolve([cluster]));
    await rows.childrenOf(cluster, () => Promise.resolve([health]));
    const refresh = rows.watch(connection, clock.sleep(20_000));
    await clock.sleep(11_000);
    assert.deepEqual(await rows.childrenOf(connection, hang), [cluster]);
    assert.deepEqual(await rows.childrenOf(cluster, hang), [health]);
    await refresh;
    assert.deepEqual(await rows.childrenOf(connection, () => Promise.resolve([])), []);
  });

  it('never waits in the sample, which does not ask AWS', async () => {
    const sample = { kind: 'connection', name: 'sample', aws: undefined } as TreeNode;
    await rows.watch(sample, clock.sleep(25_000));
    assert.deepEqual(redraws, []);
  });
});

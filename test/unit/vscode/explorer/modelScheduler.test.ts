import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { bundledRules } from '../../../../src/cluster/findings/rules/rule';
import { atOnce } from '../../../../src/log/collections/slices';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { ModelScheduler } from '../../../../src/vscode/explorer/modelScheduler';
import type { NamedClientLog } from '../../../../src/answers/explorerModel/client/clientTimeline';
import { clientRecord } from '../../../fixtures/clientLines';
import { busyDays, clusterStory, recordLogs } from '../../../fixtures/cluster/clusterStory';
import { emptyExplorer, exploredCluster, linesOf } from '../../../fixtures/exploredCluster';

describe('the scheduler of the explorer’s model', () => {
  const cluster = clusterStory();
  const logs = recordLogs(cluster.events).map(({ log, name }) => ({ log, name, origin: name }));
  const client = { name: 'app.log', log: atOnce(indexClientLog(clientRecord())) };

  /** Work that pauses after every step, and is done by the next turn of the event loop. */
  function createScheduler(
    inBackground = (): void => undefined,
    rest = () => Promise.resolve(),
    logError: (error: unknown) => void = assert.ifError,
  ) {
    const model = emptyExplorer(cluster);
    const clients: NamedClientLog[] = [];
    const inputs = { logs, clients, isReading: false, isTrailReloading: false, now: 0 };
    const foreground = { nowMs: () => inputs.now, pause: () => Promise.resolve(), sliceMs: 0 };
    const background = { ...foreground, pause: () => Promise.resolve().then(inBackground) };
    const scheduler = new ModelScheduler(
      model,
      {
        logs: () => ({ logs: inputs.logs, clients: inputs.clients, edition: 0, progressText: '' }),
        state: () => ({
          isReading: inputs.isReading,
          isTrailReloading: inputs.isTrailReloading,
          canFetch: false,
          progressText: '',
          live: 'unavailable',
        }),
        rules: () => Promise.resolve({ rules: bundledRules, exceptions: [] }),
        changed: () => undefined,
        logError,
      },
      { foreground, background },
      { events: 1, pause: rest },
    );
    const update = async (change: Partial<typeof inputs>): Promise<number> => {
      Object.assign(inputs, change);
      scheduler.update();
      await setImmediate();
      return model.overview.coverage.shown;
    };
    return { model, scheduler, update };
  }

  it('answers a search between any two steps of the background analysis, which still finishes @slow', async () => {
    const typed = [''];
    const answered: string[] = [];
    const { model, scheduler, update } = createScheduler(() => {
      answered.push(model.overview.search);
      const text = typed.length % 2 === 0 ? 'by:admin' : 'by:payments_app';
      if (typed.push(text) > 2000) scheduler.dispose();
      else scheduler.search(text);
    });
    await update({});
    assert.deepEqual([...answered, model.overview.search], typed);
    const undisturbed = exploredCluster(cluster);
    const { findings } = atOnce(undisturbed.search(model.overview.search));
    assert.deepEqual(linesOf(model), linesOf(undisturbed));
    assert.deepEqual(model.overview.findings, findings);
  });

  it('shows the top of a large table first, and then builds the rest automatically @slow', async () => {
    const duringRests: unknown[] = [];
    const { model, scheduler, update } = createScheduler(undefined, () => {
      duringRests.push(model.overview.hasMoreLines);
      return Promise.resolve();
    });
    await update({
      logs: recordLogs(busyDays().events).map(({ log, name }) => ({ log, name, origin: name })),
    });
    scheduler.search('-logout');
    await setImmediate();
    assert.deepEqual([duringRests.at(-1), model.overview.hasMoreLines], [true, false]);
  });

  it('sends the counts to the page before it starts the background analysis', async () => {
    let steps = 0;
    let resume = (): void => undefined;
    const { update } = createScheduler(
      () => steps++,
      () => new Promise((resolve) => (resume = resolve)),
    );
    assert.equal(await update({}), cluster.events.flat().length);
    assert.equal(steps, 0);
    resume();
    await setImmediate();
    assert.notEqual(steps, 0);
  });

  it('waits for a reload of CloudTrail until the rules have been checked with its answer', async () => {
    const { model, scheduler, update } = createScheduler();
    await update({});
    await update({ isTrailReloading: true });
    scheduler.recheckRules();
    await setImmediate();
    assert.equal(model.facts.state.isTrailReloading, true);
    // The rules are not checked while the log is being read.
    await update({ isTrailReloading: false, isReading: true, now: 2000 });
    scheduler.recheckRules();
    await setImmediate();
    assert.equal(model.facts.state.isTrailReloading, true);
    await update({ isReading: false });
    assert.equal(model.facts.state.isTrailReloading, false);
  });

  it('retries a search that failed once the file is reloaded', async () => {
    const errors: unknown[] = [];
    const { model, scheduler, update } = createScheduler(undefined, undefined, (error) =>
      errors.push(error),
    );
    const log = { ...client.log, searchedText: () => assert.fail('rotated') };
    await update({ logs: [], clients: [{ ...client, log }] });
    scheduler.search('4711');
    await update({ clients: [client] });
    assert.deepEqual([errors.length, model.overview.search], [1, '4711']);
  });

  it('passes client logs to the model only every two seconds while files are being read', async () => {
    const { update } = createScheduler();
    assert.equal(await update({ logs: [], clients: [client], isReading: true }), 1);
    assert.equal(await update({ clients: [client, client], now: 1999 }), 1);
    assert.equal(await update({ now: 2000 }), 2);
  });

  it('passes on the first and the last events at once, and those in between every two seconds @slow', async () => {
    const [first = 0, second = 0] = logs.map(({ log }) => log.length);
    const { update } = createScheduler();
    await update({ logs: [], isReading: true });
    assert.equal(await update({ logs: logs.slice(0, 1) }), first);
    assert.equal(await update({ logs: logs.slice(0, 2), now: 1999 }), first);
    assert.equal(await update({ now: 2000 }), first + second);
    assert.equal(await update({ logs, isReading: false }), cluster.events.flat().length);
  });
});

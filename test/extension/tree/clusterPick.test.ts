import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { pickCluster } from '../../../src/vscode/commands/pickers/clusterPick';
import type { ViewedCluster } from '../../../src/vscode/health/healthView';
import { HumanError } from '../../../src/sources/humanError';
import type { ClusterFacts, HealthSource } from '../../../src/sources/model/healthSource';
import type { LogSource } from '../../../src/sources/model/logSource';
import type { ListPage } from '../../../src/sources/model/listPage';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { FakeSource } from '../fakeSource';
import { activateExtension, waitForWindow } from '../openDocuments';

describe('the cluster picker', () => {
  const warnings: string[] = [];
  before(() => activateExtension());
  beforeEach(() => warnings.splice(0));

  /** Asks for a cluster of these connections, and presses keys once all are listed. */
  async function pickWithKeys(
    sources: Readonly<Record<string, LogSource>>,
    ...keys: readonly ('Next' | 'Enter' | 'Escape')[]
  ): Promise<ViewedCluster | undefined> {
    const all = () =>
      Object.keys(sources)
        .filter((name) => name !== 'sample')
        .map((name) => ({ name, region: 'us-east-1' }));
    const context = {
      connections: { all },
      healthViews: () => assert.fail('No health view is open.'),
      sourceOf: (name: string) => sources[name] ?? assert.fail(name),
      log: { warn: (message: string) => warnings.push(message) },
    };
    const withSample = 'sample' in sources;
    const title = 'Which cluster?';
    const answer = pickCluster(context, { title, withSample, withUnlogged: true });
    const commands = {
      Next: 'workbench.action.quickOpenSelectNext',
      Enter: 'workbench.action.acceptSelectedQuickOpenItem',
      Escape: 'workbench.action.closeQuickOpen',
    };
    const press = async (): Promise<void> => {
      for (const key of keys) {
        await waitForWindow();
        await vscode.commands.executeCommand(commands[key]);
      }
    };
    const [cluster] = await Promise.all([answer, press()]);
    return cluster;
  }
  const expiredSource = (): FakeSource => {
    const source = new FakeSource([['cluster-x']]);
    source.failure = new HumanError('The sign-in has expired.', 'signIn');
    return source;
  };

  it('offers the clusters of all connections', async () => {
    const sources = {
      prod: new FakeSource([['cluster-a'], ['cluster-b']]),
      test: new FakeSource([['cluster-c']]),
      sample: new SampleSource(),
    };
    const answer = await pickWithKeys(sources, 'Next', 'Next', 'Enter');
    assert.deepEqual([answer?.connection, answer?.cluster.name], ['test', 'cluster-c']);
  });

  it('still offers other connections when one sign-in has expired', async () => {
    const sources = { old: expiredSource(), prod: new FakeSource([['cluster-a']]) };
    const answer = await pickWithKeys(sources, 'Next', 'Enter');
    assert.deepEqual([answer?.connection, answer?.cluster.name], ['prod', 'cluster-a']);
  });

  it('reports the error and its remedy when a failing connection is picked', async () => {
    const sources = { old: expiredSource(), prod: new FakeSource([['cluster-a']]) };
    await assert.rejects(pickWithKeys(sources, 'Enter'), {
      message: 'The sign-in has expired.',
      remedy: 'signIn',
    });
  });

  /** A source with one cluster that has logs. `allFacts` may list more. */
  function withFacts(allFacts: () => AsyncIterable<ListPage<ClusterFacts>>): LogSource {
    const health = { allFacts } as Partial<HealthSource> as HealthSource;
    return Object.assign(new FakeSource([['cluster-a']]), {
      health: () => Promise.resolve(health),
    });
  }

  it('offers clusters without logs, but not deleted ones', async () => {
    const prod = withFacts(async function* () {
      await Promise.resolve();
      const facts = [
        ['cluster-a', 'ACTIVE'],
        ['cluster-gone', 'DELETED'],
        ['cluster-new', 'ACTIVE'],
      ] as const;
      const items = facts.map(([id, state]) => ({ id, state }) as ClusterFacts);
      yield { items, hasMore: false };
    });
    const answer = await pickWithKeys({ prod }, 'Next', 'Enter');
    assert.deepEqual(answer?.cluster, {
      logGroup: '/aws/cloudhsm/cluster-new',
      name: 'cluster-new',
      arn: undefined,
    });
  });

  it('offers the clusters with logs and logs a warning if DescribeClusters is denied', async () => {
    // oxlint-disable-next-line require-yield -- it is refused
    const prod = withFacts(async function* () {
      await Promise.resolve();
      throw new HumanError('cloudhsm:DescribeClusters is not allowed.');
    });
    const answer = await pickWithKeys({ prod }, 'Next', 'Enter');
    assert.equal(answer?.cluster.name, 'cluster-a');
    assert.deepEqual(warnings, ['cloudhsm:DescribeClusters is not allowed.']);
  });

  it('returns nothing on Escape', async () => {
    assert.equal(
      await pickWithKeys({ prod: new FakeSource([['cluster-a']]) }, 'Escape'),
      undefined,
    );
  });

  it('suggests adding a connection if there is none', async () => {
    await assert.rejects(pickWithKeys({}), { remedy: 'addConnection' });
  });
});

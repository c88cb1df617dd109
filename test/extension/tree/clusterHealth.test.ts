import * as assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { ClusterTree } from '../../../src/vscode/tree/clusterTree';
import { Favourites } from '../../../src/vscode/tree/favourites';
import { parentNodeOf, type TreeNode } from '../../../src/vscode/tree/nodes';
import { TreeTimeFormat } from '../../../src/vscode/tree/itemText';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import type { LogSource } from '../../../src/sources/model/logSource';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { createMemento } from './treeRows';

function treeOf(source: LogSource) {
  const reported: unknown[] = [];
  const tree = new ClusterTree(
    {
      all: () => [{ name: 'prod', region: 'us-east-1' }],
      problems: () => [],
      source: () => source,
    },
    { value: false },
    { command: 'cloudhsm.openStream', title: 'Open' },
    (error) => reported.push(error),
    new TreeTimeFormat(() => Date.UTC(2026, 5, 1), 'en'),
    new Favourites(createMemento()),
  );
  const children = (node?: TreeNode): Promise<TreeNode[]> => tree.getChildren(node);
  const item = (node: TreeNode): vscode.TreeItem => tree.getTreeItem(node);
  /** The health node of the first cluster. */
  const health = async (): Promise<TreeNode> => {
    const [connection] = await children();
    const [cluster] = await children(connection);
    const found = (await children(cluster)).find(({ kind }) => kind === 'health');
    assert.ok(found);
    assert.equal(parentNodeOf(found), cluster);
    return found;
  };
  const rows = async (node: TreeNode): Promise<readonly string[]> =>
    (await children(node)).map((child) => {
      assert.equal(parentNodeOf(child), node);
      const { label, description } = item(child);
      assert.equal(typeof label, 'string');
      return `${label as string}: ${description as string}`;
    });
  return { tree, children, item, health, rows, reported };
}

describe('the health of a cluster in the tree', () => {
  const endpoints: Endpoint[] = [];
  afterEach(async () => {
    await Promise.all(endpoints.splice(0).map(({ stop }) => stop()));
  });

  async function start(): Promise<{ endpoint: Endpoint; source: LogSource }> {
    const endpoint = await startEndpoint();
    endpoints.push(endpoint);
    endpoint.store.seed('/aws/cloudhsm/cluster-abcdefghij2', 'hsm-a', []);
    const source = new CloudWatchSource({
      name: 'prod',
      region: 'us-east-1',
      endpoint: endpoint.url,
    });
    return { endpoint, source };
  }

  /** Serves a cluster whose HSMs have these states, and publish these values. */
  async function startCluster(
    states: Readonly<Record<string, string>>,
    values: Readonly<Record<string, Readonly<Record<string, number>>>>,
  ) {
    const { endpoint, source } = await start();
    const ClusterId = 'cluster-abcdefghij2';
    endpoint.surroundings.clusters.push({
      ClusterId,
      State: 'ACTIVE',
      HsmType: 'hsm1.medium',
      CreateTimestamp: new Date(0),
      Hsms: Object.entries(states).map(([HsmId, State]) => ({ HsmId, State })),
    });
    for (const [HsmId, hsmValues] of Object.entries(values)) {
      for (const [name, value] of Object.entries(hsmValues)) {
        endpoint.surroundings.metrics.push({
          namespace: 'AWS/CloudHSM',
          name,
          dimensions: { ClusterId, HsmId },
          points: [[Date.now() - 120_000, value]],
        });
      }
    }
    return { endpoint, ...treeOf(source) };
  }

  const startHealthy = () => startCluster({ 'hsm-a': 'ACTIVE' }, { 'hsm-a': { HsmUnhealthy: 0 } });

  it('lists only the sample’s active alarm, and opens the health page on a click', async () => {
    const { health, rows, children, item } = treeOf(new SampleSource());
    const node = await health();
    assert.deepEqual(await rows(node), ['In alarm: payments-hsm-no-clients']);
    const { tooltip, command } = item((await children(node))[0]!);
    assert.match(
      tooltip as string,
      /in alarm since 2026-04-17 18:25 UTC\. Condition: HsmSessionCount/,
    );
    assert.deepEqual([command?.command, command?.arguments], ['cloudhsm.showHealth', [node]]);
  });

  it('has one row if nothing needs attention, which speaks only of the HSMs and alarms', async () => {
    const { health, rows } = await startHealthy();
    assert.deepEqual(await rows(await health()), ['The HSMs are healthy: No alarms are set up.']);
  });

  it('lists unhealthy, degraded, silent and strained HSMs, each with the reason first', async () => {
    const { health, rows } = await startCluster(
      { 'hsm-a': 'ACTIVE', 'hsm-b': 'ACTIVE', 'hsm-c': 'DEGRADED', 'hsm-d': 'ACTIVE' },
      {
        'hsm-a': { HsmUnhealthy: 0, HsmTemperature: 95, HsmSessionCount: 2 },
        'hsm-c': { HsmUnhealthy: 0 },
        'hsm-d': { HsmUnhealthy: 1 },
      },
    );
    assert.deepEqual(await rows(await health()), [
      'Unhealthy: hsm-d',
      'Degraded: hsm-c',
      'No recent data: hsm-b',
      'Warning level: Temperature: 95 °C, limit 110 °C',
    ]);
  });

  it('does not call the HSMs healthy if none has published its status', async () => {
    const { health, rows } = treeOf((await start()).source);
    assert.deepEqual(await rows(await health()), [
      'Health is unknown: CloudHSM does not list this cluster.',
    ]);
  });

  it('names what could not be read in its summary row, with the missing permissions below it', async () => {
    const { endpoint, tree, health, rows, children, item, reported } = await startHealthy();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeAlarms' });
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
    const node = await health();
    assert.deepEqual(await rows(node), [
      'The HSMs are healthy: Not read: the alarms and the list of HSMs.',
    ]);
    const below = await children((await children(node))[0]);
    assert.deepEqual(
      below.map((row) => item(row).label),
      ['Allow cloudwatch:DescribeAlarms', 'Allow cloudhsm:DescribeClusters'],
    );
    assert.equal(new Set(below.map((row) => item(row).id)).size, 2);
    assert.equal(reported.length > 0, true);

    endpoint.faults.clear();
    await tree.refresh(below[0]);
    assert.match((await rows(node)).join(), /^The HSMs are healthy: No alarms/);
  });

  it('has one quiet row for a role that may read only logs', async () => {
    const { endpoint, health, rows, children, item } = await startHealthy();
    for (const operation of ['GetMetricData', 'DescribeAlarms', 'DescribeClusters'] as const)
      endpoint.faults.add({ kind: 'accessDenied' }, { operation });
    const node = await health();
    assert.deepEqual(await rows(node), [
      'No permission: Not read: the metrics, the alarms and the list of HSMs.',
    ]);
    const [row] = await children(node);
    const { id, color } = item(row!).iconPath as vscode.ThemeIcon;
    assert.deepEqual([id, color], ['info', undefined]);
    assert.deepEqual(
      (await children(row)).map((one) => item(one).label),
      [
        'Allow cloudwatch:GetMetricData',
        'Allow cloudwatch:DescribeAlarms',
        'Allow cloudhsm:DescribeClusters',
      ],
    );
  });

  it('lists what could not be read after the rows that need attention', async () => {
    const { endpoint, health, rows } = await startCluster(
      { 'hsm-a': 'ACTIVE' },
      { 'hsm-a': { HsmUnhealthy: 1 } },
    );
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeAlarms' });
    assert.deepEqual(await rows(await health()), [
      'Unhealthy: hsm-a',
      'Incomplete: Not read: the alarms.',
    ]);
  });

  it('retries after an error, but not once it has read metrics, which cost money', async () => {
    const { endpoint, source } = await start();
    const { tree, health, rows, children, item } = treeOf(source);
    const node = await health();
    const firstLabel = async () => item((await children(node))[0]!).label;
    endpoint.faults.add({ kind: 'expiredToken' });
    assert.equal(await firstLabel(), 'AWS credentials expired');
    endpoint.faults.clear();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeAlarms' });
    await tree.retryFailed(() => false);
    assert.equal(await firstLabel(), 'AWS credentials expired');
    await tree.retryFailed(() => true);
    assert.match((await rows(node)).join(), /Not read: the alarms/);
    endpoint.faults.clear();
    await tree.retryFailed(() => true);
    assert.match((await rows(node)).join(), /Not read: the alarms/);
  });

  it('requests nothing until it is expanded, and then only once', async () => {
    const { endpoint, source } = await start();
    const { health, children } = treeOf(source);
    const node = await health();
    const operations = (): readonly string[] => endpoint.requests.map(({ operation }) => operation);
    assert.deepEqual(operations(), ['DescribeLogGroups', 'DescribeLogStreams']);
    await children(node);
    await children(node);
    assert.equal(operations().filter((operation) => operation === 'ListMetrics').length, 1);
  });

  it('shows an alarm on several metrics once, and names all its metrics', async () => {
    const { endpoint, source } = await start();
    const query = (id: string, MetricName: string) => ({
      Id: id,
      MetricStat: {
        Metric: {
          Namespace: 'AWS/CloudHSM',
          MetricName,
          Dimensions: [{ Name: 'ClusterId', Value: 'cluster-abcdefghij2' }],
        },
        Period: 300,
        Stat: 'Maximum',
      },
      ReturnData: false,
    });
    endpoint.surroundings.alarms.push({
      AlarmName: 'keys',
      StateValue: 'ALARM',
      ComparisonOperator: 'GreaterThanOrEqualToThreshold',
      Threshold: 2500,
      Metrics: [
        query('m1', 'HsmKeysSessionOccupied'),
        query('m2', 'HsmKeysTokenOccupied'),
        { Id: 'sum', Expression: 'm1 + m2', ReturnData: true },
      ],
    });
    const { health, children, item } = treeOf(source);
    const alarms = (await children(await health())).filter((row) => item(row).label === 'In alarm');
    assert.equal(alarms.length, 1);
    assert.equal(
      (item(alarms[0]!).tooltip as string).split('Condition: ')[1],
      'HsmKeysSessionOccupied, HsmKeysTokenOccupied: m1 + m2 ≥ 2,500',
    );
  });

  it('shows when it was read, and reloads if it is expanded again after five minutes', async () => {
    const sample = new SampleSource();
    const sampleHealth = await sample.health();
    let now = sampleHealth.nowMs();
    let metricRequests = 0;
    const health = Object.assign(Object.create(sampleHealth) as typeof sampleHealth, {
      nowMs: () => now,
      metrics: (...of: Parameters<typeof sampleHealth.metrics>) => {
        metricRequests += 1;
        return sampleHealth.metrics(...of);
      },
    });
    const source: LogSource = Object.assign(Object.create(sample) as LogSource, {
      health: () => Promise.resolve(health),
    });
    const { tree, health: healthNode, children, item } = treeOf(source);
    const node = await healthNode();
    assert.equal(item(node).description, undefined);
    await tree.trackExpansion(node);
    assert.equal(metricRequests, 0, 'nothing was read that could be old');

    const isDrawnAgain = new Promise<void>((resolve) => {
      tree.onDidChangeTreeData((changed) => (changed === node ? resolve() : undefined));
    });
    await children(node);
    await isDrawnAgain;
    assert.equal(item(node).description, 'as of Apr 17, 18:40 UTC');
    now += 4 * 60_000;
    await tree.trackExpansion(node);
    await children(node);
    assert.equal(metricRequests, 1);

    now += 2 * 60_000;
    await tree.trackExpansion(node);
    await children(node);
    assert.equal(metricRequests, 2);
    assert.equal(item(node).description, 'as of Apr 17, 18:46 UTC');
  });

  it('shows the name of an alarm as plain text, whatever is in it', async () => {
    const { endpoint, source } = await start();
    endpoint.surroundings.alarms.push({
      AlarmName: 'a\u202eb\n$(flame)<img src=x>',
      Namespace: 'AWS/CloudHSM',
      MetricName: 'HsmUnhealthy',
      Dimensions: [{ Name: 'ClusterId', Value: 'cluster-abcdefghij2' }],
      StateValue: 'ALARM',
    });
    const { health, rows } = treeOf(source);
    const shown = await rows(await health());
    assert.equal(shown[0], 'In alarm: a\\u202eb\\n$(flame)<img src=x>');
  });
});

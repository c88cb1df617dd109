import * as assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { dayMs, hourMs } from '../../../src/log/time/units';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import { TreeTimeFormat } from '../../../src/vscode/tree/itemText';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { useShortBackoff } from '../../fixtures/shortBackoff';
import { labels, treeOf } from './treeRows';

const id = 'cluster-abcdefghij2';
const logGroup = `/aws/cloudhsm/${id}`;

describe('the tree with data from DescribeClusters', () => {
  useShortBackoff();
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
  });
  afterEach(() => endpoint.stop());

  /** A tree on the local endpoint, with its connection expanded and cluster facts loaded. */
  async function openTree(nowMs = Date.UTC(2026, 5, 1)) {
    const source = new CloudWatchSource({
      name: 'prod',
      region: 'us-east-1',
      endpoint: endpoint.url,
    });
    const { tree, row, rows, reported, changed } = treeOf({ prod: source }, { nowMs });
    const prod = await row('prod');
    const known = new Promise<void>((resolve) => {
      tree.onDidChangeTreeData(() => resolve());
    });
    await rows(prod);
    return { tree, prod, row, rows, reported, changed, known };
  }

  function seedCluster(
    Hsms: readonly {
      HsmId: string;
      AvailabilityZone?: string;
      EniIp?: string;
      EniIpV6?: string;
    }[],
    changes: Partial<Omit<Endpoint['surroundings']['clusters'][number], 'Hsms'>> = {},
  ): void {
    endpoint.surroundings.clusters.push({
      ClusterId: id,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      Mode: 'FIPS',
      NetworkType: 'DUALSTACK',
      HsmTypeRollbackExpiration: new Date(Date.UTC(2026, 5, 9)),
      CreateTimestamp: new Date(Date.UTC(2024, 0, 1)),
      ...changes,
      Hsms: Hsms.map((hsm) => ({ State: 'ACTIVE', ...hsm })),
    });
  }

  it('shows state, type, mode, HSMs, retention and size of a cluster', async () => {
    const at = Date.UTC(2026, 2, 1, 3, 12);
    for (const hsm of ['hsm-live', 'hsm-gone']) {
      endpoint.store.seed(logGroup, hsm, [{ timestamp: at, message: 'Time: ' }]);
    }
    seedCluster([
      {
        HsmId: 'hsm-live',
        AvailabilityZone: 'us-east-1a',
        EniIp: '10.0.0.7',
        EniIpV6: '2001:db8::7',
      },
      { HsmId: 'hsm-new', AvailabilityZone: 'us-east-1b', EniIp: '10.0.1.7' },
    ]);
    const { prod, row, rows, known, changed } = await openTree();
    await known;
    const cluster = await row(id, prod);
    // Refreshing the parent would make VS Code drop pending requests for its rows.
    assert.deepEqual(changed, [cluster.node]);
    assert.match(cluster.item.description as string, /^2 HSMs · \d+ B$/);
    const tooltip = cluster.item.tooltip as string;
    for (const line of [
      'Events never expire.',
      'State: ACTIVE',
      'Type: hsm2m.medium',
      'The type change can be rolled back until 2026-06-09 (UTC).',
      'Network: DUALSTACK',
      'Mode: FIPS',
      'hsm-live · us-east-1a · 10.0.0.7 · 2001:db8::7 · ACTIVE',
    ]) {
      assert.ok(tooltip.split('\n').includes(line), `${line} is not in ${tooltip}`);
    }
    const shown = (await rows(cluster)).slice(1);
    assert.deepEqual(
      Object.fromEntries(shown.map(({ label, item }) => [label, item.description])),
      {
        'hsm-live': 'Mar 1, 03:12 UTC · us-east-1a',
        'hsm-gone': 'ended · Mar 1, 03:12 UTC',
        'hsm-new': 'no log stream',
      },
    );
    const [added] = shown.filter(({ label }) => label === 'hsm-new');
    assert.match(added!.item.tooltip as string, /may be new, or its stream may have been deleted/);
    const [live] = shown.filter(({ label }) => label === 'hsm-live');
    assert.match(
      live!.item.tooltip as string,
      /\nIP address: 10\.0\.0\.7\nIPv6 address: 2001:db8::7$/,
    );
  });

  it('labels a cluster with its name, puts its id after any warning, and orders by id', async () => {
    const names = {
      'cluster-aaaaaaaaaa2': 'staging',
      'cluster-bbbbbbbbbb2': 'payments-card-issuing-eu-production',
      'cluster-cccccccccc2': 'a\u202eb',
    };
    for (const [ClusterId, Value] of Object.entries(names))
      seedCluster([], { ClusterId, TagList: [{ Key: 'Name', Value }] });
    for (const [at, days] of [400, 30].entries()) {
      const group = `/aws/cloudhsm/${Object.keys(names)[at]}`;
      endpoint.store.seed(group, 'hsm-a', []);
      endpoint.store.group(group).retentionInDays = days;
    }
    const { prod, rows, known } = await openTree();
    await known;
    const shown = await rows(prod);
    assert.deepEqual(
      shown.map(({ label, item }) => [label, String(item.description).split(' · 0 HSMs')[0]]),
      [
        ['staging', 'cluster-aaaaaaaaaa2 · expires after 400 days'],
        ['payments-ca…u-production', 'expires after 30 days · cluster-bbbbbbbbbb2'],
        ['a\\u202eb', 'no logs · cluster-cccccccccc2'],
      ],
    );
    assert.match(
      shown[1]?.item.accessibilityInformation?.label ?? '',
      /^payments-card-issuing-eu-production, .*cluster-bbbbbbbbbb2/,
    );
  });

  it('puts a last event’s time first only on the same day in UTC', () => {
    const midnightMs = Date.UTC(2027, 0, 4);
    const formatAt = (nowMs: number, timeMs: number): string =>
      new TreeTimeFormat(() => nowMs, 'en').short(timeMs);
    assert.equal(formatAt(midnightMs + dayMs - 1, midnightMs), '00:00 UTC, Jan 4');
    assert.equal(formatAt(midnightMs, midnightMs - 1), 'Jan 3, 23:59 UTC');
    // This computer's clock is a little behind.
    assert.equal(formatAt(midnightMs - 1, midnightMs), 'Jan 4, 00:00 UTC');
  });

  it('keeps a last event’s time for 300 days, also across New Year, and then gives its year', async () => {
    const nowMs = Date.UTC(2027, 0, 1, 1, 15);
    const ages = { 'hsm-a': 3 * hourMs, 'hsm-b': 300 * dayMs, 'hsm-c': 301 * dayMs };
    for (const [hsm, ageMs] of Object.entries(ages))
      endpoint.store.seed(logGroup, hsm, [{ timestamp: nowMs - ageMs, message: 'Time: ' }]);
    const { prod, row, rows } = await openTree(nowMs);
    assert.deepEqual(
      (await rows(await row(id, prod))).slice(1).map(({ item }) => item.description),
      ['Dec 31, 22:15 UTC', 'Mar 7, 01:15 UTC', 'Mar 6, 2026 UTC'],
    );
  });

  it('marks a deleted cluster and its HSMs as ended for their menus', async () => {
    endpoint.store.seed(logGroup, 'hsm-a', []);
    seedCluster([], { State: 'DELETED' });
    const { prod, row, known } = await openTree();
    await known;
    const cluster = await row(id, prod);
    assert.equal(cluster.item.contextValue, 'cluster.arn.ended');
    assert.equal((await row('hsm-a', cluster)).item.contextValue, 'stream.arn.ended');
  });

  it('warns of a log group whose events expire', async () => {
    endpoint.store.seed(logGroup, 'hsm-a', []);
    const [group] = endpoint.store.groups;
    group!.retentionInDays = 30;
    seedCluster([]);
    const { prod, row } = await openTree();
    const { item } = await row(id, prod);
    assert.match(item.description as string, /^expires after 30 days/);
    assert.match(item.tooltip as string, /\nEvents expire after 30 days\./);
    const icon = item.iconPath as vscode.ThemeIcon;
    assert.equal(icon.color?.id, 'problemsWarningIcon.foreground');
  });

  it('shows a cluster without a log group, with possible causes and a link to the check', async () => {
    seedCluster([{ HsmId: 'hsm-a' }]);
    const { prod, rows, known } = await openTree();
    await known;
    const [cluster, ...others] = await rows(prod);
    assert.equal(cluster!.label, id);
    assert.deepEqual(others, []);
    assert.match(cluster!.item.description as string, /^no logs · 1 HSM$/);
    const requestCount = endpoint.requests.length;
    const shown = (await rows(cluster)).slice(1);
    assert.equal(
      endpoint.requests.length,
      requestCount,
      'the streams of a group that is not there',
    );
    const rowText = shown
      .map(({ label, item }) => `${label} ${String(item.description)}`)
      .join('\n');
    assert.match(
      rowText,
      /^Cluster too new\? .*\nService role missing\? .*\nWrong region\? .* reads us-east-1\./,
    );
    const commands = shown.flatMap(({ item }) => item.command ?? []);
    assert.deepEqual(
      commands.map(({ command, arguments: args }) => [command, args]),
      [['cloudhsm.checkLogs', [cluster!.node]]],
    );
    assert.equal(labels(shown).at(-1), 'hsm-a');
  });

  it('marks an unlisted cluster as deleted or copied, and does not mark its HSMs as ended', async () => {
    endpoint.store.seed(logGroup, 'hsm-a', []);
    seedCluster([], { ClusterId: 'cluster-zzzzzzzzzz2', State: 'DELETED' });
    const { prod, row, rows, known } = await openTree();
    await known;
    assert.deepEqual(labels(await rows(prod)), [id], 'a deleted cluster without logs is no row');
    const cluster = await row(id, prod);
    assert.match(cluster.item.description as string, /^copy or deleted/);
    assert.match(cluster.item.tooltip as string, /deleted, or the log group may be a copy/);
    const [, stream] = await rows(cluster);
    assert.equal(stream!.item.description, 'no events listed');
  });

  for (const kind of ['accessDenied', 'throttling', 'internalFailure'] as const) {
    it(`falls back to the log groups if DescribeClusters fails: ${kind}`, async () => {
      endpoint.store.seed(logGroup, 'hsm-a', []);
      endpoint.faults.add({ kind }, { operation: 'DescribeClusters' });
      const { prod, row, rows, known, reported } = await openTree();
      await known;
      const cluster = await row(id, prod);
      assert.match(cluster.item.tooltip as string, /\nState and HSMs are not known: .+\.$/);
      const [, stream] = await rows(cluster);
      assert.equal(stream!.item.description, 'no events listed');
      assert.equal(reported.length, 1, 'the log has it');
      assert.equal((await rows(prod)).length, 1, 'it is no failure of the tree');
    });
  }

  it('calls DescribeClusters once, and again after a refresh', async () => {
    endpoint.store.seed(logGroup, 'hsm-a', []);
    const { tree, prod, rows, known } = await openTree();
    await known;
    await rows(prod);
    const count = (): number =>
      endpoint.requests.filter(({ operation }) => operation === 'DescribeClusters').length;
    assert.equal(count(), 1);
    const again = new Promise<void>((resolve) => {
      let changes = 0;
      tree.onDidChangeTreeData(() => ++changes === 2 && resolve());
    });
    await tree.refresh(prod.node);
    await rows(prod);
    await again;
    assert.equal(count(), 2);
  });
});

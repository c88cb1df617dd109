import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { CommandContext } from '../../../src/vscode/commands/context';
import { refresh } from '../../../src/vscode/commands/tree';
import type { ConnectionNode, MoreNode } from '../../../src/vscode/tree/nodes';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import { HumanError } from '../../../src/sources/humanError';
import type { LogSource } from '../../../src/sources/model/logSource';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { freePort } from '../../host/freePort';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { useShortBackoff } from '../../fixtures/shortBackoff';
import { FakeSource } from '../fakeSource';
import { icon, labels, treeOf, type Row } from './treeRows';

describe('the tree of clusters', () => {
  it('shows the sample, its cluster and its streams, the newest first', async () => {
    const { row, rows } = treeOf({ sample: new SampleSource() }, { showSample: true });
    const sample = await row('Sample cluster');
    assert.equal(sample.item.contextValue, 'sample');
    assert.equal(sample.item.collapsibleState, vscode.TreeItemCollapsibleState.Expanded);
    const [cluster] = await rows(sample);
    assert.ok(cluster);
    assert.match(cluster.label, /^cluster-/);
    assert.equal(cluster.item.contextValue, 'cluster', 'the sample has no ARN to copy');
    const [health, ...streams] = await rows(cluster);
    assert.equal(health?.label, 'Health');
    assert.equal(streams.length, 4);
    const times = streams.map(({ node }) => node.kind === 'stream' && node.stream.lastEventTime);
    assert.deepEqual(times, times.toSorted().reverse());
    for (const { item } of streams) {
      assert.match(item.contextValue ?? '', /^stream(\.ended)?$/);
      assert.equal(item.collapsibleState, vscode.TreeItemCollapsibleState.None);
      assert.equal(item.command?.command, 'cloudhsm.openStream');
      assert.match(
        item.tooltip as string,
        /\nLast event: \d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC or later$/m,
      );
    }
  });

  it('dates the sample’s streams by the sample’s clock, however late it is', async () => {
    const settings = { showSample: true, nowMs: Date.UTC(2040, 0, 1) };
    const { row, rows } = treeOf({ sample: new SampleSource() }, settings);
    const [cluster] = await rows(await row('Sample cluster'));
    const newest = (await rows(cluster)).find(({ label }) => label.startsWith('hsm-'));
    assert.match(newest?.item.description as string, /^\d\d:\d\d UTC, Apr 17/);
  });

  it('shows an endpoint that an environment variable sets', async () => {
    const url = 'http://127.0.0.1:4566';
    const set = { url, setBy: 'AWS_ENDPOINT_URL', services: ['CloudWatch Logs', 'CloudTrail'] };
    const source = Object.assign(new FakeSource([['cluster-a']]), {
      endpoints: () => Promise.resolve([set]),
    });
    const { row, rows, changed } = treeOf({ prod: source });
    const prod = await row('prod');
    const [endpoint = assert.fail(), ...clusters] = await rows(prod);
    assert.deepEqual(labels(clusters), ['cluster-a']);
    const { description, label, tooltip } = endpoint.item;
    assert.deepEqual([label, description], [url, 'AWS_ENDPOINT_URL']);
    assert.equal(
      tooltip,
      `Requests to CloudWatch Logs, CloudTrail go to ${url}, because AWS_ENDPOINT_URL says so.`,
    );
    assert.deepEqual(changed, [], 'no branch is asked for again');
  });

  it('shows an endpoint from the environment even if listing clusters fails', async () => {
    const set = { url: 'http://127.0.0.1:4566', setBy: 'AWS_ENDPOINT_URL', services: ['CloudHSM'] };
    const source = Object.assign(new FakeSource([]), {
      endpoints: () => Promise.resolve([set]),
      clusters: () => {
        throw new HumanError('Nothing answers.');
      },
    });
    const { row, rows } = treeOf({ prod: source });
    assert.deepEqual(labels(await rows(await row('prod'))), [
      set.url,
      'Nothing answers.',
      'Try again',
    ]);
  });

  it('distinguishes certificate streams and other streams from HSM streams', async () => {
    const streams = [
      { name: 'hsm-a', kind: 'hsm', lastEventTime: Date.UTC(2026, 2, 12, 3, 12) },
      { name: 'cluster-a', kind: 'certificates', lastEventTime: 0 },
      { name: 'made by hand', kind: 'other' },
      { name: 'hsm-old', kind: 'hsm', lastEventTime: Date.UTC(2024, 3, 17) },
      { name: 'hsm-empty', kind: 'hsm' },
    ] as const;
    const { row, rows } = treeOf({ prod: new FakeSource([['cluster-a']], [streams]) });
    const cluster = await row('cluster-a', await row('prod'));
    const shown = await rows(cluster);
    const [hsm, certificates, other] = shown as [Row, Row, Row];
    assert.deepEqual(
      shown.map(({ item }) => item.description),
      ['Mar 12, 03:12 UTC', 'certificates', 'other stream', 'Apr 17, 2024 UTC', 'no events listed'],
    );
    assert.match(
      hsm.item.tooltip as string,
      /\nLast event: 2026-03-12 03:12:00 UTC or later\nThis time can lag/,
    );
    assert.equal(new Set([hsm, certificates, other].map(icon)).size, 3);
    assert.match(
      hsm.item.accessibilityInformation?.label ?? '',
      /hsm-a, HSM audit log, last event/,
    );
  });

  it('requests nothing until a branch is expanded, and each page only once', async () => {
    const source = new FakeSource([['cluster-a', 'cluster-b']], [[{ name: 'hsm-a' }]]);
    const { row, rows } = treeOf({ prod: source });
    const prod = await row('prod');
    assert.equal(prod.item.collapsibleState, vscode.TreeItemCollapsibleState.Collapsed);
    assert.deepEqual(source.requests, []);
    const cluster = await row('cluster-b', prod);
    assert.deepEqual(source.requests, ['clusters 0']);
    await rows(cluster);
    await rows(cluster);
    await rows(prod);
    assert.deepEqual(source.requests.slice(1), ['streams cluster-b 0']);
  });

  it('ends an incomplete list with a row that loads the next page', async () => {
    const pages = [['cluster-a'], [], ['cluster-b', 'cluster-c']];
    const source = new FakeSource(pages);
    const { tree, row, rows, changed } = treeOf({ prod: source });
    const prod = await row('prod');
    const more = await row('Load more…', prod);
    assert.deepEqual(labels(await rows(prod)), ['cluster-a', 'Load more…']);
    assert.deepEqual(source.requests, ['clusters 0']);
    assert.equal(more.item.command?.command, 'cloudhsm.loadMore');

    const { parent } = more.node as MoreNode;
    await Promise.all([tree.loadMore(parent), tree.loadMore(parent)]);
    assert.deepEqual(changed.at(-1), prod.node);
    assert.deepEqual(labels(await rows(prod)), ['cluster-a', 'cluster-b', 'cluster-c']);
    assert.deepEqual(source.requests, ['clusters 0', 'clusters 1', 'clusters 2']);
  });

  it('keeps the pages of clusters and of streams through a refresh', async () => {
    const source = new FakeSource(
      [['cluster-a'], ['cluster-b'], ['cluster-c']],
      [[{ name: 'hsm-a' }], [{ name: 'hsm-b' }], [{ name: 'hsm-c' }]],
    );
    const { tree, row, rows } = treeOf({ prod: source });
    const prod = await row('prod');
    for (const parent of [prod, await row('cluster-a', prod)])
      await tree.loadMore(((await row('Load more…', parent)).node as MoreNode).parent);
    await tree.refresh();
    assert.deepEqual(labels(await rows(prod)), ['cluster-a', 'cluster-b', 'Load more…']);
    const streams = await rows(await row('cluster-a', prod));
    assert.deepEqual(labels(streams), ['hsm-a', 'hsm-b', 'Load more…']);
  });

  it('keeps its row ids when a refresh reloads the rows', async () => {
    const source = new FakeSource([['cluster-a']], [[{ name: 'hsm-a' }, { name: 'hsm-b' }]]);
    const { tree, row, rows, changed } = treeOf({ prod: source });
    const ids = async (): Promise<unknown> => {
      const prod = await row('prod');
      const cluster = await row('cluster-a', prod);
      return [prod, cluster, ...(await rows(cluster))].map(({ item }) => item.id);
    };
    const before = await ids();
    assert.equal(new Set(before as string[]).size, 4);
    await tree.refresh();
    assert.deepEqual(changed, tree.connectionNodes());
    assert.deepEqual(await ids(), before);
    assert.equal(source.requests.filter((request) => request === 'clusters 0').length, 2);
  });

  it('replaces its rows only once the new ones are there, so that their menus keep working', async () => {
    const source = new FakeSource([['cluster-a', 'cluster-b']], [[{ name: 'hsm-a' }]]);
    const closed = new FakeSource([['cluster-c']]);
    const { tree, row, rows } = treeOf({ prod: source, closed });
    const prod = await row('prod');
    await rows(await row('cluster-a', prod));
    source.requests.length = 0;
    tree.onDidChangeTreeData((node) => node === prod.node && source.requests.push('redrawn'));
    await tree.refresh();
    await rows(await row('cluster-a', prod));
    assert.deepEqual(source.requests, ['clusters 0', 'streams cluster-a 0', 'redrawn']);
    assert.deepEqual(closed.requests, []);
  });

  it('reloads the streams of a cluster only while it is expanded', async () => {
    const source = new FakeSource([['cluster-a']], [[{ name: 'hsm-a' }]]);
    const { tree, row, rows } = treeOf({ prod: source });
    const cluster = await row('cluster-a', await row('prod'));
    await rows(cluster);
    source.requests.length = 0;
    await tree.trackExpansion(cluster.node, false);
    await tree.refresh();
    assert.deepEqual(source.requests.splice(0), ['clusters 0']);
    await tree.trackExpansion(cluster.node, true);
    await tree.refresh();
    assert.deepEqual(source.requests, ['clusters 0', 'streams cluster-a 0']);
  });

  it('expands a connection that was just added, and keeps the rows of the others', async () => {
    const sources = { prod: new FakeSource([['cluster-a']]), test: new FakeSource([]) };
    const settings = [{ name: 'prod', region: 'us-east-1' }];
    const { tree, row, rows } = treeOf(sources, { settings });
    await rows(await row('prod'));
    tree.expand('test');
    settings.push({ name: 'test', region: 'us-east-1' }, { name: 'other', region: 'us-east-1' });
    tree.connectionsChanged();
    const { Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
    assert.deepEqual(
      (await rows()).map(({ item }) => item.collapsibleState),
      [Expanded, Expanded, Collapsed],
    );
    await rows(await row('prod'));
    assert.deepEqual(sources.prod.requests, ['clusters 0']);
  });

  it('shows a connection collapsed after it is removed and added again', async () => {
    const settings = [{ name: 'prod', region: 'us-east-1' }];
    const { tree, row, rows } = treeOf({ prod: new FakeSource([]) }, { settings });
    await rows(await row('prod'));
    const removed = settings.splice(0);
    tree.connectionsChanged();
    settings.push(...removed);
    tree.connectionsChanged();
    const { item } = await row('prod');
    assert.equal(item.collapsibleState, vscode.TreeItemCollapsibleState.Collapsed);
  });

  it('shows the current region in a connection name that an earlier release proposed, and keeps its id', async () => {
    const settings = [
      { name: 'default@us-east-1' },
      { name: 'team-audit@us-gov-west-1', profile: 'team/audit' },
      { name: 'prod@us-east-1', profile: 'audit' },
      { name: 'audit@home', profile: 'audit' },
    ].map((connection) => ({ ...connection, region: 'eu-west-1' }));
    const shown = await treeOf({}, { settings }).rows();
    assert.deepEqual(labels(shown), [
      'default@eu-west-1',
      'team-audit@eu-west-1',
      'prod@us-east-1',
      'audit@home',
    ]);
    assert.equal(shown[0]?.item.id, '["default@us-east-1"]');
  });

  it('requests only the refreshed list again', async () => {
    const source = new FakeSource([['cluster-a']], [[{ name: 'hsm-a' }]]);
    const { tree, row, rows } = treeOf({ prod: source });
    const cluster = await row('cluster-a', await row('prod'));
    const [stream] = await rows(cluster);
    await tree.refresh(stream!.node);
    await rows(cluster);
    assert.deepEqual(source.requests, ['clusters 0', 'streams cluster-a 0', 'streams cluster-a 0']);
  });

  it('refreshes every connection from the button above it, whichever row has the focus', async () => {
    const sources = { prod: new FakeSource([['a']]), test: new FakeSource([['b']]) };
    const { tree, row, rows } = treeOf(sources);
    const prod = await row('prod');
    const test = await row('test');
    for (const connection of [prod, test]) await rows(connection);
    const retries: CommandContext['retries'] = { request: () => undefined };
    await refresh({ tree, retries, renewCredentials: () => undefined } as CommandContext)(
      prod.node as never,
    );
    assert.deepEqual(sources.test.requests, ['clusters 0', 'clusters 0']);
  });

  it('loses no rows when it is refreshed during a fetch', async () => {
    const source = new FakeSource([['cluster-a'], ['cluster-b']]);
    const { tree, row, rows } = treeOf({ prod: source });
    const prod = await row('prod');
    const first = rows(prod);
    await tree.refresh(prod.node);
    assert.deepEqual(labels(await rows(prod)), ['cluster-a', 'Load more…']);
    await first;
    await tree.loadMore(prod.node as ConnectionNode);
    assert.deepEqual(labels(await rows(prod)), ['cluster-a', 'cluster-b']);
  });

  it('shows a stream once even if the service returns it on two pages', async () => {
    const pages = [
      [{ name: 'hsm-a' }, { name: 'hsm-b' }],
      [{ name: 'hsm-b' }, { name: 'hsm-c' }],
    ];
    const { tree, row, rows } = treeOf({ prod: new FakeSource([['c']], pages) });
    const cluster = await row('c', await row('prod'));
    const more = await row('Load more…', cluster);
    await tree.loadMore((more.node as MoreNode).parent);
    assert.deepEqual(labels(await rows(cluster)), ['hsm-a', 'hsm-b', 'hsm-c']);
  });

  it('offers to connect until there is a connection, and then collapses the sample', async () => {
    const settings: unknown[] = [];
    const { tree, rows } = treeOf({}, { settings, showSample: true });
    const states = async () =>
      (await rows()).map(({ label, item }) => [label, item.collapsibleState]);
    const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
    assert.deepEqual(await states(), [
      ['Connect to AWS…', None],
      ['Sample cluster', Expanded],
    ]);
    settings.push({ name: 'prod', region: 'us-east-1' });
    tree.connectionsChanged();
    assert.deepEqual(await states(), [
      ['prod', Collapsed],
      ['Sample cluster', Collapsed],
    ]);
  });

  it('forgets an error when its connection is collapsed', async () => {
    const source = new FakeSource([['cluster-a']]);
    const { tree, row, rows } = treeOf({ prod: source });
    const prod = await row('prod');
    source.failure = new HumanError('The network is gone.');
    await row('The network is gone.', prod);
    await tree.trackExpansion(prod.node, false);
    assert.deepEqual(labels(await rows(prod)), ['cluster-a']);
  });

  it('retries only the lists whose error may have been resolved', async () => {
    const sources = { prod: new FakeSource([['a']]), test: new FakeSource([['b']]) };
    sources.prod.failure = new HumanError('Signed out.', 'signIn');
    sources.test.failure = new HumanError('Denied.');
    const { tree, rows, changed } = treeOf(sources);
    const firstRows = async () =>
      Promise.all((await rows()).map(async (root) => labels(await rows(root))[0]));
    assert.deepEqual(await firstRows(), ['Signed out.', 'Denied.']);
    await tree.retryFailed(({ remedy }) => remedy === 'signIn');
    assert.deepEqual(await firstRows(), ['a', 'Denied.']);
    sources.test.failure = new HumanError('Denied.');
    await tree.retryFailed(() => true);
    assert.deepEqual(changed, tree.connectionNodes().slice(0, 1), 'the same error is not redrawn');
  });

  it('ignores a list that fails after its connection was removed', async () => {
    const source = new FakeSource([['cluster-a']]);
    const settings = [{ name: 'prod', region: 'us-east-1' }];
    const { tree, row, rows, reported } = treeOf({ prod: source }, { settings });
    const prod = await row('prod');
    source.failure = new HumanError('The network is gone.', 'retry');
    const late = rows(prod);
    settings.pop();
    tree.connectionsChanged();
    assert.deepEqual(await late, []);
    assert.deepEqual(reported, []);
  });

  it('gives different ids to two invalid connections with the same label', async () => {
    const settings = ['prod', 'prod', 'prod'].map((name) => ({ name, region: 'us-east-1' }));
    const { rows } = treeOf({}, { settings });
    const [, second, , third] = await rows();
    assert.equal(second!.label, third!.label);
    assert.notEqual(second!.item.id, third!.item.id);
  });

  it('explains why a list is empty', async () => {
    const { row, rows } = treeOf({ prod: new FakeSource([[]]), test: new FakeSource([['c']]) });
    const [message] = await rows(await row('prod'));
    assert.equal(message!.label, 'No clusters in this region');
    assert.equal(message!.item.contextValue, 'message');
    const [none] = await rows(await row('c', await row('test')));
    assert.match(none!.label, /^No log streams yet/);
  });

  it('offers to sign in when signed out, and to search all regions when a region has no clusters', async () => {
    const failure = new HumanError('Signed out.', 'signIn', { terminal: 'aws login' });
    const { row, rows } = treeOf({
      empty: new FakeSource([[]]),
      out: Object.assign(new FakeSource([[]]), { failure }),
    });
    for (const [name, label, command] of [
      ['empty', 'Look in all regions…', 'cloudhsm.findClusters'],
      ['out', 'Sign in…', 'cloudhsm.signIn'],
    ] as const) {
      const [message, offer] = await rows(await row(name));
      assert.deepEqual([offer?.label, offer?.item.command?.command], [label, command]);
      assert.notEqual(offer?.item.id, message?.item.id);
    }
  });

  it('offers no search of all regions to a connection with its own endpoint', async () => {
    const settings = [{ name: 'prod', region: 'us-east-1', endpoint: 'http://127.0.0.1:4566' }];
    const { row, rows } = treeOf({ prod: new FakeSource([[]]) }, { settings });
    assert.deepEqual(labels(await rows(await row('prod'))).slice(1), ['Change the region…']);
  });

  it('keeps its rows when a later page fails, and retries on refresh', async () => {
    const source = new FakeSource([['cluster-a'], ['cluster-b']]);
    const { tree, row, rows } = treeOf({ prod: source });
    const prod = await row('prod');
    const more = await row('Load more…', prod);
    source.failure = new HumanError('The network is gone.', 'retry');
    await tree.loadMore((more.node as MoreNode).parent);
    const [, message] = await rows(prod);
    assert.deepEqual(labels(await rows(prod)), ['cluster-a', 'The network is gone.', 'Try again']);
    await tree.refresh(message!.node);
    await rows(prod);
    await tree.loadMore((more.node as MoreNode).parent);
    assert.deepEqual(labels(await rows(prod)), ['cluster-a', 'cluster-b']);
  });

  it('shows an error for each invalid connection in the settings', async () => {
    const settings = [{ name: 'prod', region: 'us-east-1' }, { name: 'x' }, 'y'];
    const { rows } = treeOf({}, { settings });
    const [prod, noRegion, remedy, noObject] = await rows();
    assert.equal(prod!.item.contextValue, 'connection');
    assert.equal(
      noRegion!.label,
      'Connection "x" has no region. Give it one, such as eu-central-1.',
    );
    assert.equal(remedy!.item.command?.command, 'cloudhsm.editConnections');
    assert.match(noObject!.label, /^Connection 3 is not an object/);
    assert.notEqual(noRegion!.item.id, noObject!.item.id);
  });

  it('logs an unexpected error and shows only a generic message', async () => {
    const source = new FakeSource([['cluster-a']]);
    const { row, rows, reported } = treeOf({ prod: source });
    const error = new TypeError("Cannot read properties of undefined (reading 'x')");
    source.failure = error;
    const [message, remedy] = await rows(await row('prod'));
    assert.equal(
      message!.item.tooltip,
      'Something went wrong unexpectedly. The log has the details.',
    );
    assert.equal(remedy!.item.command?.command, 'cloudhsm.showLog');
    assert.deepEqual(reported, [error]);
  });

  describe('when the service fails', () => {
    useShortBackoff();
    let endpoint: Endpoint;
    before(async () => {
      endpoint = await startEndpoint();
      endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', []);
    });
    afterEach(() => endpoint.faults.clear());
    after(() => endpoint.stop());

    const at = (url: string): LogSource =>
      new CloudWatchSource({ name: 'prod', region: 'us-east-1', endpoint: url });
    const failureOf = async (source: LogSource) => {
      const { row, rows, reported } = treeOf({ prod: source });
      const children = await rows(await row('prod'));
      const [{ item }] = children as [Row];
      const label = item.tooltip as string;
      assert.doesNotMatch(label, /\n|\bat .*:\d+:\d+|Exception|arn:aws|Error:/);
      assert.match(
        label,
        /^[A-Z\d].*(\.|: aws [\w -]+)$/,
        'a sentence, or one that ends in a command',
      );
      assert.equal(reported.length, 1, 'the log has it');
      return { label, rows: labels(children).join(' / ') };
    };

    for (const [kind, sentence, rows] of [
      [
        'accessDenied',
        /^The credentials in use do not allow logs:DescribeLogGroups on the log groups of region us-east-1\. Ask for that permission/,
        'No permission / Allow logs:DescribeLogGroups',
      ],
      [
        'expiredToken',
        /^The AWS credentials of the environment have expired\. Put new ones into/,
        'AWS credentials expired / Renew them, restart VS Code',
      ],
      [
        'unrecognizedClient',
        /^AWS does not accept the access key/,
        'AWS credentials rejected / Renew them, then try again / Change the region…',
      ],
      [
        'throttling',
        /sends too many .* Wait a minute, then try again\.$/,
        'Too many requests / Try again in a minute',
      ],
      [
        'internalFailure',
        /internal error\. Try again in a minute/,
        'The service failed / Try again in a minute',
      ],
      [
        'serviceUnavailable',
        /internal error\. Try again in a minute/,
        'The service failed / Try again in a minute',
      ],
      [
        'dropBeforeAnswer',
        /then try again\.$/,
        'Network not responding / Check it, then try again',
      ],
    ] as const) {
      it(`says what is wrong and what to do: ${kind}`, async () => {
        endpoint.faults.add({ kind });
        const shown = await failureOf(at(endpoint.url));
        assert.match(shown.label, sentence);
        assert.equal(shown.rows, rows);
      });
    }

    it('names the missing permission and the log group when listing streams is denied', async () => {
      endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogStreams' });
      const { row, rows } = treeOf({ prod: at(endpoint.url) });
      const [, message] = await rows(await row('cluster-a', await row('prod')));
      assert.equal(message!.label, 'No permission');
      assert.match(
        message!.item.tooltip as string,
        /allow logs:DescribeLogStreams on \/aws\/cloudhsm\/cluster-a\./,
      );
    });

    it('names the address that does not answer', async () => {
      const port = await freePort();
      const { label, rows } = await failureOf(at(`http://127.0.0.1:${port}`));
      assert.match(
        label,
        new RegExp(`^Nothing answers at 127\\.0\\.0\\.1:${port}\\. Start the server`),
      );
      assert.equal(rows, 'Network connection refused / Edit the connection…');
    });

    it('says that there is no network when no name resolves', async () => {
      const offline = Object.assign(new Error('getaddrinfo'), { code: 'ENOTFOUND' });
      const open = () => Promise.reject(offline);
      const source = new CloudWatchSource({ name: 'prod', region: 'us-east-1' }, { open });
      assert.equal((await failureOf(source)).rows, 'No network / Reconnect, then try again');
    });

    it('says how to sign in when the sign-in has expired', async () => {
      const expired = Object.assign(
        new Error(
          'The SSO session associated with this profile has expired. To refresh this SSO session run aws sso login with the corresponding profile.',
        ),
        { name: 'CredentialsProviderError' },
      );
      const source = new CloudWatchSource(
        { name: 'prod', region: 'us-east-1', profile: 'audit' },
        {
          open: () => Promise.reject(expired),
          findProfile: () =>
            Promise.resolve({
              name: 'audit',
              named: true,
              found: { name: 'audit', region: undefined, signIn: 'sso' },
              signIn: 'sso',
            }),
        },
      );
      const { label, rows } = await failureOf(source);
      assert.match(
        label,
        /sign-in of profile "audit" has expired\. Run: aws sso login --profile audit/,
      );
      assert.equal(rows, 'Sign-in expired / Sign in…');
    });

    it('recovers after a refresh', async () => {
      const off = endpoint.faults.add({ kind: 'expiredToken' });
      const { tree, row, rows } = treeOf({ prod: at(endpoint.url) });
      const prod = await row('prod');
      const [message] = await rows(prod);
      off();
      await tree.refresh(message!.node);
      assert.deepEqual(labels(await rows(prod)), ['cluster-a']);
    });
  });
});

import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import { AddedListings } from '../../../src/vscode/listings/addedListings';
import {
  clusterUri,
  parseExplorerUri,
  streamsTabUri,
} from '../../../src/vscode/addresses/explorerAddress';
import { parseStreamUri, streamUri } from '../../../src/vscode/addresses/streamAddress';
import { locateRowEvent, type RowSources } from '../../../src/vscode/queries/rowEvents';
import type { ResultRow } from '../../../src/vscode/queries/resultDocuments';
import type { ClusterNode } from '../../../src/vscode/tree/nodes';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { icon, labels, createMemento, treeOf } from './treeRows';

const name = '/aws/cloudhsm/cluster-b';
const arnOf = (account: string, group = name): string =>
  `arn:aws:logs:us-east-1:${account}:log-group:${group}`;
const [first, second] = ['111122223333', '444455556666'];

describe('one log group name in two linked accounts', () => {
  let endpoint: Endpoint;
  let source: CloudWatchSource;
  const seed = (account: string): void =>
    endpoint.store.seed(`${account}:${name}`, `hsm-${account}`, [
      { timestamp: 1, message: account },
    ]);
  beforeEach(async () => {
    endpoint = await startEndpoint();
    source = new CloudWatchSource({
      name: 'all',
      region: 'us-east-1',
      endpoint: endpoint.url,
      linkedAccounts: true,
    });
    seed(first);
  });
  afterEach(() => endpoint.stop());

  it('shows as two rows with separate streams and favourites, and keeps an earlier favourite', async () => {
    endpoint.store.createGroup('/aws/cloudhsm/cluster-a');
    const { tree, row, rows } = treeOf({ all: source });
    const all = await row('all');
    const stars = async () => (await rows(all)).map((one) => icon(one) === 'star-full');
    await tree.setFavourites([(await row('cluster-b', all)).node as ClusterNode], true);
    seed(second);
    await tree.refresh();
    assert.deepEqual(await stars(), [true, true, false]);
    const [one, other] = await rows(all);
    assert.equal(labels(await rows(one)).at(-1), `hsm-${first}`);
    assert.equal(labels(await rows(other)).at(-1), `hsm-${second}`);
    await tree.setFavourites([one!.node as ClusterNode], false);
    await tree.setFavourites([other!.node as ClusterNode], true);
    assert.deepEqual(await stars(), [true, false, false]);
    assert.equal((await rows(all))[0]?.node, other?.node);
  });

  it('keeps its account in the addresses of tabs', () => {
    for (const group of [name, '/central/hsm', 'audit']) {
      const cluster = { connection: 'all', logGroup: arnOf(second, group) };
      const uri = clusterUri('all', cluster.logGroup);
      for (const tab of [uri, streamsTabUri(uri, ['hsm-a'])])
        assert.deepEqual(parseExplorerUri(tab), { kind: 'cluster', ...cluster });
      const stream = { ...cluster, stream: 'hsm-a' };
      assert.deepEqual(parseStreamUri(vscode.Uri.parse(streamUri(stream).toString())), stream);
    }
  });

  it('keeps the key and user lists that were added without an account', async () => {
    const listings = new AddedListings(createMemento());
    await listings.add(clusterUri('all', name), '/missing/keys.json');
    await listings.add(clusterUri('all', arnOf(second)), '/missing/users.json');
    const counts = [first, second].map((one) => listings.of(clusterUri('all', arnOf(one))).length);
    listings.dispose();
    assert.deepEqual(counts, [1, 2]);
  });

  it('opens the event of a query’s row in its own account', async () => {
    seed(second);
    const logGroups = [arnOf(first), arnOf(second)];
    const text = `fields @message | filter @message like /${second}/`;
    const query = { connection: 'all', logGroups, text, range: { from: 0, to: 1000 } };
    const id = await source.insights.start(query);
    let page = await source.insights.results(id);
    while (page.state !== 'complete') page = await source.insights.results(id);
    const table = { pointers: page.rows.map(({ pointer }) => pointer) };
    const streams = { openWith: () => Promise.resolve({ text: second }) };
    const found = await locateRowEvent(
      { sourceOf: () => source, streams } as unknown as RowSources,
      { result: { query, table }, index: 0 } as unknown as ResultRow,
      new AbortController().signal,
    );
    assert.equal(parseStreamUri(found!.uri)?.logGroup, arnOf(second));
  });
});

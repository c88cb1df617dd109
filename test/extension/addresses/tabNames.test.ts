import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { clusterUri, parseExplorerUri } from '../../../src/vscode/addresses/explorerAddress';
import {
  storageKeyOf,
  parseStreamUri,
  streamUri,
} from '../../../src/vscode/addresses/streamAddress';

describe('the names in the address of a tab', () => {
  const logGroup = '/aws/cloudhsm/cluster-a';
  const range = { from: Date.UTC(2026, 2, 12), to: Date.UTC(2026, 2, 13) };
  const roundTrip = (uri: vscode.Uri): vscode.Uri => vscode.Uri.parse(uri.toString());

  it('stay readable, without percent-encoding', () => {
    for (const connection of ['local endpoint', 'default@eu-west-1', 'Zürich #2']) {
      assert.equal(clusterUri(connection, logGroup).path, `/${connection}/cluster-a`);
      const { path } = streamUri({ connection, logGroup, stream: 'my hsm' });
      assert.equal(path, `/${connection}${logGroup}/my\u00a0hsm.hsmaudit`);
    }
  });

  it('survive a round trip, and keep the storage keys of fully encoded addresses', () => {
    for (const name of [
      'a b',
      'a\u00a0b',
      'a%20b',
      'a/b c',
      '$(zap)',
      'a\u3164\u202e',
      'C:',
      'é@?',
    ]) {
      const place = { connection: name, logGroup: `/my logs/${name.replace('/', '')}` };
      const cluster = roundTrip(clusterUri(place.connection, place.logGroup));
      assert.deepEqual(parseExplorerUri(cluster), { kind: 'cluster', ...place });
      assert.doesNotMatch(cluster.path, /[$\u3164\u202e]/);
      for (const address of [
        { ...place, stream: name },
        { ...place, stream: name, range },
      ]) {
        const uri = roundTrip(streamUri(address));
        assert.deepEqual(parseStreamUri(uri), address);
        const segments = [name, ...place.logGroup.split('/').slice(1), name].map(
          encodeURIComponent,
        );
        const end = /(?: 2026.*)?\.hsmaudit$/.exec(uri.path)?.[0] ?? '';
        const encoded = uri.with({ path: `/${segments.join('/')}${end}` });
        assert.deepEqual(parseStreamUri(encoded), address);
        assert.deepEqual([uri, encoded].map(storageKeyOf), [encoded, encoded].map(String));
      }
    }
  });
});

import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { decodedViewUri } from '../../../src/vscode/addresses/decodedAddress';
import { clusterUri, logsUri } from '../../../src/vscode/addresses/explorerAddress';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { activateExtension, decodedUri } from '../openDocuments';

interface Manifest {
  readonly contributes: {
    readonly menus: {
      readonly 'editor/title': readonly { readonly command: string; readonly when: string }[];
    };
  };
}

describe('the title bar of a fetched log', () => {
  const place = { connection: 'prod', logGroup: '/aws/cloudhsm/cluster-a', stream: 'hsm-a b' };
  const range = { from: 1, to: 2 };
  const [stream, part] = [streamUri(place), streamUri({ ...place, range })];
  const file = vscode.Uri.file('/tmp/cloudhsm-log/hsm from.log');
  const since = 'since:2026-03-12';
  const mergedUri = (...sources: readonly vscode.Uri[]) =>
    decodedViewUri({ sources, search: since });

  /** Evaluates the command's condition on the URI. */
  async function isOffered(command: string, uri: vscode.Uri): Promise<boolean> {
    const { contributes } = (await activateExtension()).packageJSON as Manifest;
    const entry = contributes.menus['editor/title'].find((one) => one.command === command);
    const [, pattern] = /^resource =~ \/(.*)\/$/.exec(entry?.when ?? '') ?? [];
    assert.ok(pattern, entry?.when);
    return new RegExp(pattern).test(uri.toString());
  }

  it('offers older events for a stream, but not for a time range', async () => {
    const offersOlder = (uri: vscode.Uri) => isOffered('cloudhsm.openOlderEvents', uri);
    for (const uri of [
      stream,
      decodedUri(stream),
      decodedUri(stream, since),
      mergedUri(part, stream),
    ])
      assert.ok(await offersOlder(uri), uri.toString());
    for (const uri of [
      part,
      decodedUri(part),
      decodedUri(file, since),
      mergedUri(part, file, part),
    ])
      assert.ok(!(await offersOlder(uri)), uri.toString());
  });

  it('offers newer events for a stream, a time range and a cluster, but not for files', async () => {
    const offersNewer = (uri: vscode.Uri) => isOffered('cloudhsm.openNewerEvents', uri);
    const cluster = decodedUri(clusterUri('prod', '/aws/cloudhsm/cluster-a'));
    for (const uri of [stream, part, decodedUri(part), mergedUri(file, part), cluster])
      assert.ok(await offersNewer(uri), uri.toString());
    for (const uri of [file, decodedUri(file), decodedUri(logsUri([file]))])
      assert.ok(!(await offersNewer(uri)), uri.toString());
  });
});

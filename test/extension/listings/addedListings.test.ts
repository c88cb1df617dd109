import * as assert from 'node:assert/strict';
import { rm, writeFile } from 'node:fs/promises';
import * as vscode from 'vscode';
import { AddedListings } from '../../../src/vscode/listings/addedListings';
import { clusterUri, logsUri } from '../../../src/vscode/addresses/explorerAddress';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { keyList, plainKey } from '../../fixtures/listings';
import { writeWorkspaceFile, until } from '../openDocuments';

function memento(): vscode.Memento {
  const values = new Map<string, string>();
  return {
    keys: () => [...values.keys()],
    get: (key: string, otherwise?: unknown) =>
      values.has(key) ? (JSON.parse(values.get(key)!) as unknown) : otherwise,
    update: (key, value) => Promise.resolve(void values.set(key, JSON.stringify(value))),
  };
}

describe('an added listing', () => {
  const logGroup = '/aws/cloudhsm/cluster-a';
  const cluster = clusterUri('local', logGroup);
  const instances: AddedListings[] = [];
  const createListings = (state = memento()): AddedListings =>
    instances[instances.push(new AddedListings(state)) - 1]!;
  afterEach(() => instances.splice(0).forEach((one) => one.dispose()));

  it('is remembered for its cluster or folder, with its time, until it is removed', async () => {
    const list = await writeWorkspaceFile(
      'added/keys-2026-04-17.json',
      keyList([plainKey(7, 'root')]),
    );
    const folder = vscode.Uri.joinPath(list, '..', 'logs');
    const state = memento();
    await createListings(state).add(cluster, list.fsPath);
    await createListings(state).add(logsUri([folder]), list.fsPath);
    const listings = createListings(state);
    const sources = (logs: vscode.Uri) => listings.of(logs).map(({ time }) => time?.source);
    assert.deepEqual(sources(streamUri({ connection: 'local', logGroup, stream: 'hsm-a' })), [
      'name',
    ]);
    assert.deepEqual(sources(vscode.Uri.joinPath(folder, 'hsm-a.log')), ['name']);
    assert.deepEqual(sources(clusterUri('local', `${logGroup}b`)), []);
    assert.deepEqual(sources(clusterUri('other', logGroup)), []);
    await listings.add(cluster, list.fsPath, { from: 1, at: 1, source: 'given' });
    assert.deepEqual(sources(cluster), ['given']);
    await listings.remove(cluster, list.fsPath);
    assert.deepEqual([sources(cluster), sources(folder)], [[], ['given']]);
  });

  it('is read again when its file changes, and reports a truncated or deleted file', async () => {
    const text = keyList([plainKey(7, 'root'), plainKey(8, 'second')]);
    const { fsPath } = await writeWorkspaceFile('added/changing.json', text);
    const listings = createListings();
    await listings.add(cluster, fsPath);
    const listing = () => listings.of(cluster)[0]!;
    assert.equal(listing().keys.length, 2);
    await until('the cut file is read', async () => {
      await writeFile(fsPath, text.slice(0, text.indexOf('second')));
      return listing().keys.length === 1;
    });
    assert.match(listing().problems.join(), /cut off or damaged/);
    await rm(fsPath);
    await until('the loss is noticed', () =>
      listing().problems.join().includes('the file is gone'),
    );
  });
});

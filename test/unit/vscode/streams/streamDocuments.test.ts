import assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import type { Connections } from '../../../../src/sources/connections/connections';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { streamScheme } from '../../../../src/vscode/addresses/schemes';
import type { StreamDocuments } from '../../../../src/vscode/streams/streamDocuments';
import { LoadedExtents } from '../../../../src/vscode/streams/streamStore';
import { loadWithFakeVscode } from '../../../bench/fakeVscode';
import { MemorySource } from '../../sources/fetch/memorySource';
import { FakeWorkspaceState } from './fakeStreamStore';
import { emptyListings, events, nowMs } from './storedEvents';

const path = '/prod/aws/cloudhsm/cluster-a/hsm-a.hsmaudit';
const parts: Partial<vscode.Uri> = { scheme: streamScheme, path, query: '', toString: () => path };
const uri = parts as vscode.Uri;

describe('the request for the start of a short stream', () => {
  let documents: StreamDocuments;
  let region: string;
  /** The signals of those requests, which get no answer. */
  let waiting: (AbortSignal | undefined)[];
  const listStopped = () => waiting.map((signal) => signal?.aborted);

  beforeEach(async () => {
    region = 'us-east-1';
    waiting = [];
    const stored = new MemorySource(events(20), 2000);
    const source: LogSource = {
      ...emptyListings,
      async *read(stream, options) {
        if (options.pageEvents === 1) await new Promise(() => waiting.push(options.signal));
        yield* stored.read(stream, options);
      },
    };
    const connections: Pick<Connections, 'byName' | 'source'> = {
      byName: (name) => ({ name, region }),
      source: () => source,
    };
    const loaded = loadWithFakeVscode(
      require.resolve('../../../../src/vscode/streams/streamDocuments'),
    ) as { StreamDocuments: typeof StreamDocuments };
    documents = new loaded.StreamDocuments(
      { connections: connections as Connections, allowPrompts: () => undefined },
      {
        read: () => assert.fail('Nothing is restored.'),
        cachePage: () => Promise.resolve(0),
        extents: new LoadedExtents(new FakeWorkspaceState(), assert.ifError),
      },
      () => nowMs,
      assert.ifError,
    );
    documents.owners.isShown = () => true;
    await documents.open(uri);
  });

  it('ends when the stream is reloaded, and the new one asks again', async () => {
    await documents.reload(uri);
    assert.deepEqual(listStopped(), [true, false]);
  });

  it('ends when its own connection is edited', () => {
    documents.connectionsChanged();
    assert.deepEqual(listStopped(), [false]);
    region = 'eu-west-1';
    documents.connectionsChanged();
    assert.deepEqual(listStopped(), [true]);
  });
});

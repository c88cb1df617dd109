import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { LoadedLogs } from '../../../src/answers/loaders/logLoader';
import { dayMs, hourMs } from '../../../src/log/time/units';
import { systemClock } from '../../../src/sources/clock';
import { KeptSafety } from '../../../src/sources/clusterHealth/keptSafety';
import { RangeReader } from '../../../src/sources/fetch/rangeReader';
import type { LogSource } from '../../../src/sources/model/logSource';
import { parseExplorerUri } from '../../../src/vscode/addresses/explorerAddress';
import {
  type ExplorerSourceHost,
  openExplorerSource,
} from '../../../src/vscode/explorer/explorerSource';
import { ConnectionRetries } from '../../../src/vscode/platform/connectionRetries';
import { numberedEvent } from '../../fixtures/clusterTab';
import { toSearch } from '../../fixtures/filters';
import { MemorySource } from '../../unit/sources/fetch/memorySource';
import { type ScratchCache, scratchCache, stream } from '../../unit/sources/fetch/scratchCache';

describe('a cluster’s tab that has not yet shown all that was read', () => {
  const count = 240;
  let scratch: ScratchCache;
  beforeEach(async () => (scratch = await scratchCache(systemClock)));
  afterEach(() => scratch.remove());

  /** Opens a cluster whose one HSM has logged every hour for ten days. */
  function open() {
    const creationTime = Date.now() - 10 * dayMs;
    const events = Array.from({ length: count }, (_, at) =>
      numberedEvent(creationTime + at * hourMs, at),
    );
    const memory = new MemorySource(events, 1000);
    const listed = {
      ...stream,
      kind: 'hsm',
      arn: undefined,
      creationTime,
      lastEventTime: events.at(-1)!.timestamp,
    } as const;
    const source: LogSource = {
      clusters: () => assert.fail('No cluster is listed.'),
      read: memory.read.bind(memory),
      async *streams() {
        yield await Promise.resolve({ items: [listed], hasMore: false });
      },
    };
    const reader = new RangeReader(scratch.cache, systemClock, () => 0.5);
    const never = new vscode.EventEmitter().event;
    const host = {
      connections: { byName: () => ({ name: 'Mock' }), source: () => source, onDidChange: never },
      createFetcher: () =>
        reader.openGroup({ source, cluster: stream.cluster, alias: ({ name }) => [name] }),
      listings: { of: () => [], onDidChange: never },
      retries: new ConnectionRetries(),
      keptSafety: new KeptSafety(),
      globalState: { get: () => ({}), update: () => Promise.resolve() },
      logError: assert.ifError,
    };
    const address = parseExplorerUri(vscode.Uri.parse('cloudhsm:/Mock/cluster-abcdefghijk'))!;
    return openExplorerSource(address, host as unknown as ExplorerSourceHost);
  }

  it('gives evidence the whole stream, and not the part that it shows', async () => {
    const source = await open();
    const search = toSearch('');
    const published: LoadedLogs[] = [];
    await source.loading.loader.read(
      search,
      (one) => published.push(one),
      new AbortController().signal,
    );
    const early = published.flatMap(({ logs }) => logs).find(({ log }) => log.length > 0)!;
    const shown = source.sourceLog(early, search);
    const { log, leftOut, isPart } = shown.contiguousPart?.() ?? shown;
    source.dispose();
    assert.ok(early.log.length < count);
    assert.deepEqual([log.length, leftOut, isPart], [count, [], false]);
  });
});

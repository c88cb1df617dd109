import assert from 'node:assert/strict';
import { HumanError } from '../../../../src/sources/humanError';
import type { StreamReadOptions } from '../../../../src/sources/model/logSource';
import type { Cluster, LogStream } from '../../../../src/sources/model/logGroup';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { listedItems } from '../../../fixtures/listedItems';

async function open(source: SampleSource): Promise<{ cluster: Cluster; streams: LogStream[] }> {
  const [cluster] = await listedItems(source.clusters());
  return { cluster: cluster!, streams: await listedItems(source.streams(cluster!)) };
}

describe('sample source', () => {
  it('lists one cluster and its streams, the one with the newest event first', async () => {
    const { cluster, streams } = await open(new SampleSource());
    assert.equal(cluster.logGroup, '/aws/cloudhsm/cluster-sampledemo2');
    assert.deepEqual(
      streams.map(({ kind }) => kind),
      ['hsm', 'hsm', 'certificates', 'hsm'],
    );
    const times = streams.map(({ lastEventTime }) => lastEventTime!);
    assert.deepEqual(
      times,
      times.toSorted((one, other) => other - one),
    );
  });

  it('gives the newest page first, its events oldest first', async () => {
    const source = new SampleSource({ pageSize: 7 });
    const { streams } = await open(source);
    const [page] = await Array.fromAsync(source.read(streams[0]!, { direction: 'older' }));
    assert.equal(page!.events.length, 7);
    assert.equal(page!.events.at(-1)!.timestamp, streams[0]!.lastEventTime);
    assert.ok(page!.events[0]!.timestamp <= page!.events[1]!.timestamp);
  });

  for (const pageSize of [1, 7, 100, 10_000]) {
    it(`reads the same events in both directions in pages of ${pageSize}`, async () => {
      const source = new SampleSource({ pageSize });
      const { streams } = await open(source);
      for (const stream of streams) {
        const older = await Array.fromAsync(source.read(stream, { direction: 'older' }));
        const newer = await Array.fromAsync(source.read(stream, { direction: 'newer' }));
        const forwards = newer.flatMap(({ events }) => events);
        assert.deepEqual(
          older.toReversed().flatMap(({ events }) => events),
          forwards,
        );
        assert.equal(older.at(-1)!.next, undefined);
        assert.equal(newer.at(-1)!.next, undefined);
        assert.equal(older.filter(({ next }) => next === undefined).length, 1);
      }
    });
  }

  it('resumes from the token of an earlier page', async () => {
    const source = new SampleSource({ pageSize: 50 });
    const { streams } = await open(source);
    const pages = await Array.fromAsync(source.read(streams[0]!, { direction: 'older' }));
    const from = pages[0]!.next!;
    const rest = await Array.fromAsync(source.read(streams[0]!, { direction: 'older', from }));
    assert.deepEqual(rest, pages.slice(1));
  });

  it('rejects an invalid page token', async () => {
    const source = new SampleSource();
    const { streams } = await open(source);
    for (const options of [
      { direction: 'older', from: 'newer:10' },
      { direction: 'older', from: 'older:99999999' },
      { direction: 'newer', from: '' },
      { direction: 'newer', from: 'newer' },
    ] satisfies StreamReadOptions[]) {
      await assert.rejects(Array.fromAsync(source.read(streams[0]!, options)), HumanError);
    }
  });

  it('rejects an unknown cluster or stream', async () => {
    const source = new SampleSource();
    const { cluster } = await open(source);
    const other = { ...cluster, logGroup: '/aws/cloudhsm/other' };
    await assert.rejects(Array.fromAsync(source.streams(other)), HumanError);
    await assert.rejects(
      Array.fromAsync(source.read({ cluster, name: 'hsm-none' }, { direction: 'older' })),
      /hsm-none/,
    );
  });

  it('stops when aborted', async () => {
    const source = new SampleSource({ pageSize: 1 });
    const { streams } = await open(source);
    const stopping = new AbortController();
    let pages = 0;
    await assert.rejects(
      async () => {
        const { signal } = stopping;
        for await (const page of source.read(streams[0]!, { direction: 'older', signal })) {
          assert.equal(page.events.length, 1);
          if (++pages === 3) stopping.abort();
        }
      },
      { name: 'AbortError' },
    );
    assert.equal(pages, 3);
  });
});

import assert from 'node:assert/strict';
import { StreamSamples } from '../../../../src/sources/fetch/streamSamples';
import { HumanError } from '../../../../src/sources/humanError';
import type { KnownStream } from '../../../../src/sources/model/logGroup';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { MemorySource } from './memorySource';
import { stream } from './scratchCache';

const range = { from: 0, to: 100 };

/** Samples of streams with events at these times. One without times cannot be read. */
function samplesOf(times: Readonly<Record<string, readonly number[] | undefined>>) {
  const eventsOf = (name: string) =>
    (times[name] ?? []).map((timestamp) => ({ timestamp, message: `${name}${timestamp}` }));
  const read: LogSource['read'] = ({ name }, options) => {
    if (times[name] === undefined) throw new HumanError('Denied.');
    return new MemorySource(eventsOf(name), 100).read(name, options);
  };
  const streams = Object.keys(times).map((name) => ({
    ...stream,
    name,
    lastEventTime: times[name]?.at(-1) ?? 0,
  }));
  const { signal } = new AbortController();
  const samples = new StreamSamples({ source: { read } as LogSource, streams, signal });

  async function readFrom(from: number) {
    const fetched: string[] = [];
    // oxlint-disable-next-line typescript/require-await -- the events are in memory
    async function* fetchOthers(others: readonly KnownStream[]) {
      for (const other of others) {
        fetched.push(other.name);
        const events = eventsOf(other.name).filter(({ timestamp }) => timestamp >= from);
        yield events.map((event) => ({ stream: other, event }));
      }
    }
    const entries = (await Array.fromAsync(samples.read({ ...range, from }, fetchOthers))).flat();
    return { fetched, messages: entries.map(({ event }) => event.message) };
  }
  return { samples, readFrom };
}

describe('a sample of the newest events of some streams', () => {
  it('has the times of the last page of the four streams that were last active', async () => {
    const { samples } = samplesOf({ a: [1], b: [2, 20, 21], c: [30], d: [40], e: [50] });
    assert.deepEqual(new Set(await samples.sample(range, 2)), new Set([20, 21, 30, 40, 50]));
  });

  it('tells an empty range from one that could not be read', async () => {
    const sample = (...args: Parameters<typeof samplesOf>) =>
      samplesOf(...args).samples.sample(range, 2);
    assert.deepEqual(await sample({ a: [], b: [] }), []);
    assert.equal(await sample({ a: [], b: undefined }), undefined);
    assert.deepEqual(await sample({ a: [7], b: undefined }), [7]);
  });

  it('spares the fetch of a stream whose page reaches back beyond the window', async () => {
    // The page of b begins with the window, so it may lack an earlier event of the same time.
    const { samples, readFrom } = samplesOf({ a: [10, 60, 90], b: [50, 50, 60, 70] });
    await samples.sample(range, 3);
    assert.deepEqual(await readFrom(50), {
      fetched: ['b'],
      messages: ['b50', 'b50', 'a60', 'b60', 'b70', 'a90'],
    });
  });
});

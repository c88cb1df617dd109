import assert from 'node:assert/strict';
import type { MsRange } from '../../../../src/log/time/units';
import {
  type LastEvents,
  readNewestEvents,
  type WindowReader,
} from '../../../../src/sources/fetch/newestEvents';
import { clusterFromLogGroup } from '../../../../src/sources/model/logGroup';
import { allTime } from '../../../../src/sources/model/timeRange';

const nowMs = Date.UTC(2026, 3, 1);
const stream = { cluster: clusterFromLogGroup('/aws/cloudhsm/cluster-a'), name: 'hsm-a' };
/** One event a minute, until a week ago. */
const times = Array.from({ length: 5000 }, (_, at) => nowMs - (10_080 + 5000 - at) * 60_000);
const within = ({ from, to }: MsRange) => times.filter((time) => time >= from && time < to);

async function read(last: LastEvents, changes: Partial<WindowReader> = {}) {
  const windows: MsRange[] = [];
  const reader: WindowReader = {
    sample: (range, count) => Promise.resolve(within(range).slice(-count)),
    async *read(range) {
      windows.push(range);
      await Promise.resolve();
      yield within(range).map((timestamp) => ({ stream, event: { timestamp, message: '' } }));
    },
    hasFailed: () => false,
    ...changes,
  };
  const batches = await readNewestEvents(allTime, last, reader, nowMs);
  return { found: batches.flat().map(({ event }) => event.timestamp), windows };
}

describe('reading a log from its end', () => {
  it('returns exactly the last 20 events from a single time window', async () => {
    const { found, windows } = await read({ count: 20 });
    assert.deepEqual(found, times.slice(-20));
    assert.equal(windows.length, 1);
  });

  it('goes back in a few windows until enough events match', async () => {
    const wanted = [times[3], times[40], times[4990]];
    const { found, windows } = await read({
      count: 3,
      select: (entries) => entries.filter(({ event }) => wanted.includes(event.timestamp)),
    });
    assert.deepEqual(found, wanted);
    assert.ok(windows.length <= 5, String(windows.length));
  });

  for (const [what, sample] of [
    ['is unknown', () => undefined],
    ['is empty', () => []],
    ['has only one event', (range: MsRange) => within(range).slice(-1)],
    ['has the oldest events', (range: MsRange) => within(range).slice(0, 20)],
  ] as const) {
    it(`finds the last events if the sample ${what}`, async () => {
      const changes = { sample: (range: MsRange) => Promise.resolve(sample(range)) };
      assert.deepEqual((await read({ count: 20 }, changes)).found.slice(-20), times.slice(-20));
    });
  }

  it('returns the whole log if it has fewer events than requested', async () => {
    assert.deepEqual((await read({ count: 1e9 })).found, times);
  });

  it('stops at a window that could not be read', async () => {
    let samples = 0;
    const { windows } = await read(
      { count: 1, select: () => [] },
      { sample: () => Promise.resolve([nowMs - ++samples]), hasFailed: () => samples > 0 },
    );
    assert.equal(windows.length, 1);
  });
});

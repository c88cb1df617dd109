import assert from 'node:assert/strict';
import { SeenEvents } from '../../../../src/sources/tail/seenEvents';
import { event, nowMs } from './busyStream';

describe('the events that a tail has seen @slow', () => {
  const createEvents = (count: number, stepMs: number) =>
    Array.from({ length: count }, (_, at) => event(nowMs + at * stepMs, `line ${at}`));

  it('are each new once, however many share a second', () => {
    const seen = new SeenEvents(nowMs);
    const events = createEvents(30_000, 0);
    assert.equal(seen.takeNew(events, nowMs).length, events.length);
    seen.beginReading();
    const added = [events[0]!, events.at(-1)!, event(nowMs, 'late')];
    assert.deepEqual(seen.takeNew([...events, ...added], nowMs), added);
    assert.ok(!events.some((one) => seen.isNewLive(one)));
  });

  it('take no longer to remember if they share a second', () => {
    const measure = (stepMs: number): number => {
      const events = createEvents(120_000, stepMs);
      const start = process.cpuUsage();
      new SeenEvents(nowMs).takeNew(events, nowMs);
      return process.cpuUsage(start).user;
    };
    const ratio = measure(0) / measure(1);
    assert.ok(ratio < 4, `${ratio.toFixed(1)} times as long`);
  });
});

import assert from 'node:assert/strict';
import { Clock } from '../../../src/explorerModel/clock';
import { textOf } from '../../fixtures/exploredCluster';

const usecs = (time: string): number => Date.parse(time) * 1000;

function clockAt(now: string, timeZone?: string): Clock {
  const options = { now: () => Date.parse(now), locale: 'en-GB' };
  return new Clock(timeZone === undefined ? options : { ...options, timeZone });
}

describe('the clock of the explorer', () => {
  it('says today and yesterday, and the year unless it is the current one', () => {
    const clock = clockAt('2026-04-18T03:14:20Z');
    const heading = (time: string): string => textOf(clock.heading(usecs(time)));
    assert.equal(heading('2026-04-18T00:00:00Z'), 'Saturday 18 Apriltoday');
    assert.equal(heading('2026-04-17T23:59:59Z'), 'Friday 17 Aprilyesterday');
    assert.equal(heading('2026-04-16T12:00:00Z'), 'Thursday 16 April');
    assert.match(heading('2025-12-31T12:00:00Z'), /2025/);
    assert.equal(clock.at(usecs('2026-03-12T03:12:07Z')), 'on 12 March at 03:12');
  });

  it('begins a day at midnight of its zone, even when clocks change', () => {
    const clock = clockAt('2026-04-18T03:14:20Z', 'Europe/Berlin');
    const day = (time: string): string =>
      new Date(clock.dayStart(usecs(time)) / 1000).toISOString();
    assert.equal(day('2026-03-28T23:30:00Z'), '2026-03-28T23:00:00.000Z');
    assert.equal(day('2026-03-29T21:59:00Z'), '2026-03-28T23:00:00.000Z');
    assert.equal(day('2026-03-29T22:01:00Z'), '2026-03-29T22:00:00.000Z');
    const next = clock.nextDay(usecs('2026-03-29T12:00:00Z'));
    assert.equal(new Date(next / 1000).toISOString(), '2026-03-29T22:00:00.000Z');
    assert.equal(clock.time(usecs('2026-03-29T12:00:00Z')), '14:00:00');
  });
});

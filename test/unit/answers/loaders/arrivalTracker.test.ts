import assert from 'node:assert/strict';
import { ArrivalTracker } from '../../../../src/answers/loaders/arrivalTracker';
import type { LoadedLogs } from '../../../../src/answers/loaders/logLoader';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { loginOf } from '../../../extension/auditTexts';

const usecsOf = (minute: number): number => Date.UTC(2026, 2, 2, 5, minute) * 1000;

/** Streams with logins at these minutes after 05:00, read at `readMinute`. */
function loadedLogs(
  readMinute: number,
  streams: Readonly<Record<string, readonly number[]>>,
): LoadedLogs {
  const logs = Object.entries(streams).map(([name, minutes]) => {
    const texts = minutes.map((minute, sequence) =>
      loginOf('signer', { sequence, usecs: BigInt(usecsOf(minute)) }),
    );
    return {
      name,
      origin: name,
      log: AuditLog.of(texts.join('\n\n')),
      readAtMs: usecsOf(readMinute) / 1000,
    };
  });
  return { logs, edition: 0, progressText: '' };
}

/** Starts Live at a minute, and shows it each state of the logs. `undefined` stands for a read in progress. */
function track(
  startMinute: number,
  states: readonly (LoadedLogs | undefined)[],
  streams?: readonly string[],
) {
  const tracker = new ArrivalTracker(usecsOf(startMinute), streams);
  for (const state of states) tracker.update(state ?? loadedLogs(0, {}), state === undefined);
  return tracker.arrivals;
}

describe('the point from which Live marks events as new', () => {
  it('is just after the newest event, and is labelled with the time of the last read', () => {
    assert.deepEqual(track(40, [loadedLogs(24, { a: [0, 20] })]), {
      sinceUsecs: usecsOf(24),
      fromUsecs: usecsOf(20) + 1,
    });
  });

  it('is after the events of an earlier live session, which are newer than the last reading', () => {
    assert.deepEqual(track(40, [loadedLogs(24, { a: [20, 30] })]), {
      sinceUsecs: usecsOf(30),
      fromUsecs: usecsOf(30) + 1,
    });
  });

  it('moves back to an event that a lagging stream delivers late', () => {
    const states = [loadedLogs(24, { a: [23], b: [10] }), loadedLogs(24, { a: [23], b: [10, 22] })];
    assert.equal(track(24, states).fromUsecs, usecsOf(22));
    assert.equal(track(24, states, ['a']).fromUsecs, usecsOf(23) + 1);
  });

  it('stays before the first new event when later ones arrive', () => {
    const states = [[23], [23, 25], [23, 25, 30]].map((a) => loadedLogs(24, { a }));
    assert.equal(track(24, states).fromUsecs, usecsOf(23) + 1);
  });

  it('does not move if older events are loaded', () => {
    const states = [loadedLogs(24, { a: [23] }), loadedLogs(24, { a: [5, 23], b: [10, 22] })];
    assert.equal(track(24, states).fromUsecs, usecsOf(23) + 1);
  });

  it('precedes the events that arrive during the first read', () => {
    assert.equal(
      track(24, [undefined, loadedLogs(24, { a: [20, 25] })]).fromUsecs,
      usecsOf(24) + 1,
    );
  });
});

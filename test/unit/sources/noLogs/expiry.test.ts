import assert from 'node:assert/strict';
import { clusterFromLogGroup, type KnownStream } from '../../../../src/sources/model/logGroup';
import { allTime } from '../../../../src/sources/model/timeRange';
import {
  describeExpiry,
  isWorthExplaining,
  type StreamsRead,
} from '../../../../src/sources/noLogs/expiry';

const nowMs = Date.UTC(2027, 0, 4, 12);
const ago = (days: number): number => nowMs - days * 86_400_000;
const cluster = clusterFromLogGroup('/aws/cloudhsm/cluster-abcdefghij2');

/** All times are days ago. */
interface Reading {
  readonly created: number;
  readonly listedLast?: number;
  /** The oldest event that was read, if there is one. */
  readonly first?: number;
  readonly since?: number;
  readonly until?: number;
}

function sentenceOf(reading: Reading, retentionDays: number): string | undefined {
  const { created, listedLast, first, since, until } = reading;
  const lastEventTime = listedLast === undefined ? undefined : ago(listedLast);
  const read = {
    streams: [{ cluster, name: 'hsm-a', creationTime: ago(created), lastEventTime }],
    range: {
      from: since === undefined ? allTime.from : ago(since),
      to: until === undefined ? allTime.to : ago(until),
    },
    firstMs: first === undefined ? Infinity : ago(first),
    nowMs,
  };
  return describeExpiry(read, retentionDays)?.sentence;
}

describe('the sentence on expired events', () => {
  const of30Days =
    'The log group keeps events for 30 days, so those before 2026-12-05 12:00 UTC have expired.';

  it('names the retention for a period before it, and for a stream that has nothing left', () => {
    const busy = { created: 60, listedLast: 0, first: 29.9 };
    assert.equal(sentenceOf({ ...busy, since: 50, until: 40 }, 30), of30Days);
    assert.equal(sentenceOf({ ...busy, since: 50 }, 30), of30Days);
    assert.equal(sentenceOf({ created: 100, listedLast: 90 }, 30), of30Days);
    assert.equal(sentenceOf({ created: 100, listedLast: 90, since: 1 }, 30), of30Days);
    const ofOneDay = sentenceOf({ created: 100, listedLast: 90 }, 1);
    assert.match(ofOneDay!, /for 1 day, so those before 2027-01-03 12:00/);
  });

  it('ends at the oldest event that a cache still has, and names no days if that is over three days earlier', () => {
    const cached = { created: 60, listedLast: 0, since: 50 };
    assert.equal(
      sentenceOf({ ...cached, first: 33 }, 30),
      'The log group keeps events for 30 days, so those before 2026-12-02 12:00 UTC have expired.',
    );
    assert.equal(
      sentenceOf({ ...cached, first: 33.5 }, 30),
      'The oldest event that is left is from 2026-12-02 00:00 UTC. Earlier ones have expired.',
    );
  });

  for (const retentionDays of [30, 400, Infinity])
    it(`names no days if a listed event is gone that a retention of ${retentionDays} would keep`, () => {
      assert.equal(
        sentenceOf({ created: 60, listedLast: 10 }, retentionDays),
        'The last event was at 2026-12-25 12:00 UTC, and has expired.',
      );
    });

  it('names the stream of a last event if another was created after the period', () => {
    const streams = [
      { cluster, name: 'hsm-a', creationTime: ago(100), lastEventTime: ago(90) },
      { cluster, name: 'hsm-b', creationTime: ago(70), lastEventTime: ago(60) },
    ];
    const read = { streams, range: { from: ago(99), to: ago(80) }, firstMs: Infinity, nowMs };
    assert.equal(
      describeExpiry(read, 365)?.sentence,
      'The last event of hsm-a was at 2026-10-06 12:00 UTC, and has expired.',
    );
  });

  it('says nothing of a period between the lives of two HSMs', () => {
    const streams = [
      { cluster, name: 'hsm-a', creationTime: ago(100), lastEventTime: ago(90) },
      { cluster, name: 'hsm-b', creationTime: ago(50), lastEventTime: ago(40) },
    ];
    const read = { streams, range: { from: ago(80), to: ago(60) }, firstMs: Infinity, nowMs };
    assert.equal(describeExpiry(read, 30), undefined);
  });

  it('is worth saying of an empty period, even if a later time was not read', () => {
    const read = { streams: [], range: { ...allTime, to: ago(40) }, isPartial: true, nowMs };
    assert.equal(isWorthExplaining({ ...read, firstMs: ago(1) }), true);
    assert.equal(isWorthExplaining({ ...read, firstMs: Infinity }), false);
  });

  const unexpired: readonly [string, Reading][] = [
    ['a period in which events were read', { created: 60, listedLast: 0, first: 55, since: 50 }],
    [
      'a period before the stream was created',
      { created: 35, listedLast: 0, first: 29, since: 50, until: 40 },
    ],
    [
      'a stream that is younger than the retention',
      { created: 20, listedLast: 0, first: 20, since: 50 },
    ],
    [
      'a log that a cache has from its beginning',
      { created: 60.001, listedLast: 0, first: 60, since: 70 },
    ],
    ['a period as long as the retention', { created: 60, listedLast: 0, first: 29, since: 30.001 }],
    ['a period after the stream ended', { created: 90, listedLast: 80, first: 5, since: 50 }],
    ['a new stream without events', { created: 3 }],
    ['an old stream that has never logged', { created: 60 }],
    ['an old stream whose first event is not listed yet', { created: 60, first: 0.01, since: 50 }],
    [
      'a new stream whose first event is listed but not yet readable',
      { created: 0.01, listedLast: 0.01 },
    ],
  ];
  for (const [name, reading] of unexpired)
    it(`says nothing of ${name}`, () => assert.equal(sentenceOf(reading, 30), undefined));
});

describe('the sentence on expired events, after a retention of 8 days was raised', () => {
  const oldest =
    'The oldest event that is left is from 2026-12-27 12:00 UTC. Earlier ones have expired.';
  const of90Days =
    'The log group keeps events for 90 days, so those before 2026-10-06 12:00 UTC have expired.';

  /** A stream as AWS lists it, by the days ago of its first and last event. */
  function listed(first: number, last: number): KnownStream {
    const times = { firstEventTime: ago(first), lastEventTime: ago(last) };
    return { cluster, name: 'hsm-a', kind: 'hsm', creationTime: ago(first), ...times };
  }

  function period(since: number, until?: number): Pick<StreamsRead, 'range'> {
    return { range: { from: ago(since), to: until === undefined ? allTime.to : ago(until) } };
  }

  function sentenceAfterRaise(changes: Partial<StreamsRead>, days = 90): string | undefined {
    const read = { streams: [listed(200, 0)], ...period(120), firstMs: ago(8), nowMs };
    return describeExpiry({ ...read, ...changes }, days)?.sentence;
  }

  it('names the oldest event for each period that reaches into the lost days, whatever the retention is now', () => {
    for (const days of [14, 90, 400, Infinity])
      for (const range of [{ range: allTime }, period(120), period(60, 30), period(9)])
        assert.equal(sentenceAfterRaise(range, days), oldest);
  });

  it('names the retention while the oldest event is at most three days later', () => {
    assert.equal(sentenceAfterRaise({ firstMs: ago(87) }), of90Days);
    assert.match(sentenceAfterRaise({ firstMs: ago(86.9) })!, /^The oldest event/);
  });

  it('names a last event that is gone only if no stream that lost events has outlived it', () => {
    const replaced = { ...listed(100, 40), name: 'hsm-b' };
    const lost = period(60, 30);
    assert.equal(sentenceAfterRaise({ ...lost, streams: [replaced, listed(200, 0)] }), oldest);
    assert.equal(
      sentenceAfterRaise({ ...lost, streams: [replaced, listed(8, 0)] }),
      'The last event of hsm-b was at 2026-11-25 12:00 UTC, and has expired.',
    );
  });

  const unproven: readonly [string, Partial<StreamsRead>][] = [
    ['older events may not have been read', { isPartial: true }],
    ['only certificates are gone', { streams: [{ ...listed(200, 0), kind: 'certificates' }] }],
    [
      'only the stream’s creation is earlier',
      { streams: [{ ...listed(8, 0), creationTime: ago(200) }] },
    ],
    [
      'the cluster had no HSM where the retention ends',
      { streams: [listed(200, 100), listed(8, 0)] },
    ],
    ['a tail gives its own start', { streams: [listed(200, 40)], firstMs: nowMs }],
  ];
  for (const [name, changes] of unproven)
    it(`names the retention if ${name}`, () => assert.equal(sentenceAfterRaise(changes), of90Days));

  const unexpired: readonly [string, Partial<StreamsRead>][] = [
    ['a period after the loss', period(7)],
    ['a period that begins a moment before the oldest event', period(8.01)],
    [
      'a period between a stream’s creation and its first event',
      { ...period(55, 45), streams: [{ ...listed(40, 0), creationTime: ago(60) }] },
    ],
    ['the last day, which every retention keeps', { ...period(0.5), firstMs: ago(0.1) }],
  ];
  for (const [name, changes] of unexpired)
    it(`says nothing of ${name}`, () => assert.equal(sentenceAfterRaise(changes), undefined));
});

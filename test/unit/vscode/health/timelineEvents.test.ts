import assert from 'node:assert/strict';
import { readSampleStreams } from '../../../../src/sources/sample/sampleFiles';
import type { AuditLog } from '../../../../src/log/table/auditLog';
import { parseTrailEvent } from '../../../../src/log/trail/trailEvent';
import { buildTimelineEvents } from '../../../../src/vscode/health/timelineEvents';
import { loadTimelineEvents } from '../../../../src/vscode/health/timelineLoading';
import { HumanError } from '../../../../src/sources/humanError';
import { sampleNowMs } from '../../../../src/sources/sample/sampleHealth';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { trailRecords } from '../../../../generators/sample/trailStory';
import { minuteMs } from '../../../fixtures/healthPages';
import { waitForever, lastOf } from '../../../fixtures/lastOf';
import { listedItems } from '../../../fixtures/listedItems';

describe('the timeline of a health view', () => {
  const source = new SampleSource();
  const month = { from: sampleNowMs - 45 * 24 * 60 * minuteMs, to: sampleNowMs };

  async function load(from: SampleSource = source) {
    const [cluster] = await listedItems(from.clusters());
    const { signal } = new AbortController();
    const health = await from.health();
    return (await lastOf(loadTimelineEvents(from, health, cluster!, month, signal, waitForever)))!;
  }

  it('puts failures, users, keys, backups and initialisation on lanes, and CloudTrail below', async () => {
    const { streams, trail } = await load();
    const { timeline } = buildTimelineEvents(streams, trail);
    assert.deepEqual(timeline.lanes, [
      'Failures',
      'Users',
      'Keys',
      'Backups',
      'Initialising',
      'CloudTrail',
    ]);
    const counts = timeline.lanes.map(
      (_, lane) => timeline.lane.filter((eventLane) => eventLane === lane).length,
    );
    assert.ok(
      counts.every((count) => count > 0),
      counts.join(),
    );
    assert.equal(
      counts[5],
      trailRecords().filter(({ eventTime }) => Date.parse(String(eventTime)) >= month.from).length,
    );
    assert.deepEqual(
      [...timeline.times],
      [...timeline.times].sort((one, other) => one - other),
    );
    const failures = readSampleStreams()
      .flatMap(({ events }) => events)
      .filter(({ message, timestamp }) => timestamp >= month.from && message.includes('HSM Error'));
    assert.equal(counts[0], failures.length);
    const users = timeline.lanes.indexOf('Users');
    const duplicateCount = timeline.isDuplicate.filter((one) => one === 1).length;
    const failedUsers = timeline.failed.filter(
      (one, row) => one === 1 && timeline.lane[row] === users,
    ).length;
    assert.equal(
      duplicateCount,
      failedUsers,
      'what failed and has a lane of its own stands on two',
    );
  });

  it('maps each row to its event', async () => {
    const { streams, trail } = await load();
    const events = buildTimelineEvents(streams, trail);
    const { timeline } = events;
    for (let row = 0; row < timeline.times.length; row++) {
      const location = events.locate(row);
      assert.ok(location);
      if (location.kind === 'trail') continue;
      const log: AuditLog = streams.find(({ stream }) => stream === location.stream)!.log;
      const found = [...Array(log.length).keys()].find(
        (one) =>
          log.table.timeUsecs(one) === location.timeUsecs &&
          log.table.sequence(one) === location.sequence,
      );
      assert.equal(log.table.opcode(found!), timeline.kinds[timeline.kind[row]!]);
    }
    assert.equal(events.locate(timeline.times.length), undefined);
  });

  it('knows which sources have events in a time range', async () => {
    const { streams, trail } = await load();
    const events = buildTimelineEvents(streams, trail);
    const all = events.sourcesWithin(month);
    assert.deepEqual(all, { streams: streams.map(({ stream }) => stream), hasTrail: true });
    const [first] = events.timeline.times;
    const early = events.sourcesWithin({ from: first!, to: first! + 1 });
    assert.equal(early.streams.length + Number(early.hasTrail), 1);
    assert.deepEqual(events.sourcesWithin({ from: 0, to: 1 }), { streams: [], hasTrail: false });
  });

  it('assumes that an unread time range may have events', async () => {
    const { streams, trail } = await load();
    const cut = streams.map((one) => ({ ...one, cutAtMs: 10_000 }));
    const events = buildTimelineEvents(cut, trail, 5000);
    const all = cut.map(({ stream }) => stream);
    assert.deepEqual(events.sourcesWithin({ from: 0, to: 1 }), { streams: all, hasTrail: true });
    assert.deepEqual(events.sourcesWithin({ from: 6000, to: 7000 }), {
      streams: all,
      hasTrail: false,
    });
    assert.deepEqual(events.sourcesWithin({ from: 10_000, to: 10_001 }).streams, []);
  });

  it('leaves out the CloudTrail events of other clusters', async () => {
    const record = (clusterId: string): string =>
      JSON.stringify({
        eventName: 'CreateHsm',
        eventSource: 'cloudhsm.amazonaws.com',
        eventTime: '2026-04-01T08:41:07Z',
        requestParameters: { clusterId },
      });
    const busy = Object.create(source) as SampleSource;
    const realHealth = await source.health();
    const health = Object.create(realHealth) as typeof realHealth;
    // oxlint-disable-next-line typescript/require-await -- the contract is asynchronous, this is at hand
    health.trail = async function* () {
      yield { records: [record('cluster-sampledemo2'), record('cluster-other')], hasMore: false };
    };
    busy.health = () => Promise.resolve(health);
    const { trail } = await load(busy);
    assert.deepEqual(
      trail.map(({ targets }) => targets),
      [['cluster-sampledemo2']],
    );
  });

  it('escapes invisible characters in a CloudTrail event name', () => {
    const event = parseTrailEvent({
      eventName: 'a\u202eb',
      eventSource: 'x',
      eventTime: '2026-03-02T08:41:07Z',
    });
    assert.deepEqual(buildTimelineEvents([], [event]).timeline.kinds, ['a\\u202eb']);
  });

  it('keeps 70,000 distinct event names apart @slow', () => {
    const count = 70_000;
    const call = parseTrailEvent({ eventName: 'Call', eventSource: 'x' });
    const events = Array.from({ length: count }, (_, index) => ({
      ...call,
      name: `Call${index}`,
      timeMs: index * 1000,
    }));
    const { kind, kinds } = buildTimelineEvents([], events).timeline;
    assert.equal(kinds[kind[count - 1]!], `Call${count - 1}`);
  });

  it('says what could not be read, and shows the rest', async () => {
    const denied = new HumanError('No cloudtrail:LookupEvents.', 'editConnection');
    const health = await source.health();
    const broken = Object.create(source) as SampleSource;
    const failing = Object.create(health) as typeof health;
    failing.trail = () => {
      throw denied;
    };
    broken.health = () => Promise.resolve(failing);
    const { streams, trail, notes } = await load(broken);
    assert.equal(streams.length, 3);
    assert.equal(trail.length, 0);
    assert.deepEqual(notes, [denied.message]);
  });
});

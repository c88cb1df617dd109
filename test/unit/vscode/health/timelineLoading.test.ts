import assert from 'node:assert/strict';
import { loadTimelineEvents } from '../../../../src/vscode/health/timelineLoading';
import type { HealthSource } from '../../../../src/sources/model/healthSource';
import { HumanError } from '../../../../src/sources/humanError';
import type { LogSource } from '../../../../src/sources/model/logSource';
import type { Cluster, LogStream } from '../../../../src/sources/model/logGroup';
import { waitForever, lastOf } from '../../../fixtures/lastOf';
import { auditLogText } from '../../../bench/fixtures/auditLog';

const cluster: Cluster = {
  logGroup: '/aws/cloudhsm/cluster-a',
  name: 'cluster-a',
  arn: undefined,
};
const range = { from: 0, to: 10 };
const stream = (name: string): LogStream => ({
  cluster,
  name,
  kind: 'hsm',
  arn: undefined,
  lastEventTime: undefined,
});
const message = auditLogText(1, 7);

/* oxlint-disable typescript/require-await -- the contract is asynchronous, this is at hand */
const source: Partial<LogSource> = {
  async *streams() {
    yield { items: ['hsm-a', 'hsm-b', 'hsm-c'].map(stream), hasMore: false };
  },
  async *read({ name }) {
    yield { events: [{ timestamp: 1, message }], next: undefined };
    if (name === 'hsm-b') throw new HumanError('CloudWatch turns requests away.');
  },
};
const health: Partial<HealthSource> = {
  async *trail() {
    yield* [];
    throw new HumanError('You may not look up CloudTrail events.');
  },
};
/* oxlint-enable typescript/require-await */

describe('the events of a timeline', () => {
  it('include what was read of each stream, with the reason why the rest was not', async () => {
    const { streams, notes } = (await lastOf(
      loadTimelineEvents(
        source as LogSource,
        health as HealthSource,
        cluster,
        range,
        new AbortController().signal,
        waitForever,
      ),
    ))!;
    assert.deepEqual(
      streams.map(({ stream: name, log }) => [name, log.length]),
      [
        ['hsm-a', 1],
        ['hsm-b', 1],
        ['hsm-c', 1],
      ],
    );
    assert.deepEqual(notes, [
      'CloudWatch turns requests away.',
      'You may not look up CloudTrail events.',
    ]);
  });

  it('come with a note on the missing CloudTrail calls if later requests are throttled', async () => {
    const throttled: Partial<HealthSource> = {
      // oxlint-disable-next-line typescript/require-await -- the contract is asynchronous, this is at hand
      async *trail({ name } = {}) {
        if (name === 'DeleteHsm') throw new HumanError('CloudTrail turns requests away.');
        const eventTime = new Date(range.from).toISOString();
        const read = {
          eventID: 'a',
          eventName: 'DescribeClusters',
          eventSource: 'cloudhsm.amazonaws.com',
          eventTime,
        };
        const records = name === undefined ? [JSON.stringify(read)] : [];
        for (;;) yield { records, hasMore: name === undefined };
      },
    };
    const { signal } = new AbortController();
    const whole = { ...throttled } as HealthSource;
    for await (const { notes } of loadTimelineEvents(
      source as LogSource,
      whole,
      cluster,
      range,
      signal,
      () => new Promise(() => undefined),
    )) {
      assert.ok(notes.includes('CloudTrail turns requests away.'));
      assert.match(notes.join(' '), /only CloudTrail calls that change more than tags are shown/);
      assert.match(notes.join(' '), /only partly searched: [^.]*DeleteHsm/);
    }
  });

  it('do not wait for a slow CloudTrail, and are updated when it answers', async () => {
    let release: (() => void) | undefined;
    const slow: Partial<HealthSource> = {
      async *trail() {
        await new Promise<void>((resolve) => (release = resolve));
        yield { records: [], hasMore: false };
      },
    };
    const loaded: (readonly [number, number | undefined, readonly string[]])[] = [];
    const events = loadTimelineEvents(
      source as LogSource,
      slow as HealthSource,
      cluster,
      range,
      new AbortController().signal,
      () => Promise.resolve(),
    );
    for await (const { streams, trailCutAtMs, notes } of events) {
      loaded.push([streams.length, trailCutAtMs, notes.slice(1)]);
      release?.();
    }
    assert.deepEqual(loaded, [
      [3, range.to, ['CloudTrail is still being read.']],
      [3, undefined, []],
    ]);
  });
});

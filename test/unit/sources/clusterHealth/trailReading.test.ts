import assert from 'node:assert/strict';
import { changeNames } from '../../../../src/log/reference/trailEvents';
import type { TrailOptions, TrailPage } from '../../../../src/sources/model/healthSource';
import { lookUpTrailEvents } from '../../../../src/sources/clusterHealth/trailReading';
import { HumanError } from '../../../../src/sources/humanError';

const minuteMs = 60_000;
const endMs = Date.UTC(2026, 2, 2);

function record(id: string, eventName: string, time: number, source = 'cloudhsm'): string {
  return JSON.stringify({
    eventID: id,
    eventName,
    eventSource: `${source}.amazonaws.com`,
    eventTime: new Date(time).toISOString(),
  });
}

/** A trail in which a monitor lists the clusters every minute, plus `others`. */
function busyTrail(others: readonly string[], failingName?: string) {
  const requests: TrailOptions[] = [];
  // oxlint-disable-next-line typescript/require-await -- the contract is asynchronous, this is at hand
  async function* trail(options: TrailOptions = {}): AsyncGenerator<TrailPage> {
    requests.push(options);
    const { name, range } = options;
    if (name !== undefined && name === failingName) throw new HumanError('Too many requests.');
    if (name !== undefined) {
      const records = others.filter((text) => {
        const { eventName, eventTime } = JSON.parse(text) as Record<string, string>;
        return eventName === name && Date.parse(eventTime ?? '') < (range?.to ?? Infinity);
      });
      yield { records, hasMore: false };
      return;
    }
    for (let page = 0; page < 900; page++) {
      const records = Array.from({ length: 50 }, (_, index) => {
        const place = page * 50 + index;
        return record(`read-${place}`, 'DescribeClusters', endMs - place * minuteMs);
      });
      yield { records, hasMore: true };
    }
  }
  return { asked: requests, source: { trail } };
}

describe('reading CloudTrail', () => {
  const deletion = record('deletion', 'DeleteHsm', endMs - 20 * 24 * 60 * minuteMs);
  const other = record('other', 'CreateCluster', endMs - 3 * 24 * 60 * minuteMs, 'eks');
  const known = record('read-1', 'CreateHsm', endMs - 5 * minuteMs);

  it('finds changes to a cluster among many read-only calls', async () => {
    const { asked: requests, source } = busyTrail([deletion, other, known]);
    const range = { from: endMs - 30 * 24 * 60 * minuteMs, to: endMs };

    const { events, cutAtMs, cause } = await lookUpTrailEvents(source, { range }, 3);

    assert.equal(cause, undefined);
    assert.equal(cutAtMs, endMs - 149 * minuteMs);
    assert.deepEqual(
      events.slice(150).map(({ id }) => id),
      ['deletion'],
      'each event once, and none of another service',
    );
    assert.deepEqual(
      requests.slice(1).map(({ name }) => name),
      changeNames,
    );
    assert.ok(changeNames.length < 20 && changeNames.includes('BackupDeletedPermanently'));
    assert.ok(changeNames.includes('PutResourcePolicy'), 'who shares a backup gives keys away');
    for (const { range: part } of requests.slice(1)) {
      assert.deepEqual(part, { from: range.from, to: endMs - 149 * minuteMs + 1 });
    }
  });

  it('pages past the calls of other services, and reports where it gave up', async () => {
    const busy = busyTrail([]);
    let pages = 0;
    const foreign = (page: number): string[] =>
      Array.from({ length: 50 }, (_, index) =>
        record(
          `foreign-${page}-${index}`,
          'ModifyCluster',
          endMs - 4 * 24 * 60 * minuteMs,
          'redshift',
        ),
      );
    const own = record('own', 'DeleteCluster', endMs - 9 * 24 * 60 * minuteMs);

    async function* trail(options: TrailOptions = {}): AsyncGenerator<TrailPage> {
      if (options.name === 'ModifyCluster') {
        for (;;) yield { records: foreign((pages += 1)), hasMore: true };
      }
      if (options.name === 'DeleteCluster') {
        yield { records: foreign(0), hasMore: true };
        yield { records: [own], hasMore: false };
      } else yield* busy.source.trail(options);
    }
    const { events, partNames } = await lookUpTrailEvents({ trail }, {}, 1);
    assert.deepEqual(partNames, ['ModifyCluster']);
    assert.equal(pages, 4);
    assert.deepEqual(
      events.slice(50).map(({ id }) => id),
      ['own'],
    );
  });

  it('keeps what was read when a later request fails', async () => {
    const early = record('early', changeNames[0]!, endMs - 20 * 24 * 60 * minuteMs);
    const { source } = busyTrail([early, deletion], 'DeleteHsm');
    const { events, cutAtMs, partNames, cause } = await lookUpTrailEvents(source, {}, 2);
    assert.ok(changeNames.indexOf('DeleteHsm') > 0);
    assert.deepEqual(partNames, changeNames.slice(changeNames.indexOf('DeleteHsm')));
    assert.deepEqual(
      events.slice(100).map(({ id }) => id),
      ['early'],
      'what was found by the names before stays',
    );
    assert.equal(cutAtMs, endMs - 99 * minuteMs);
    assert.ok(cause instanceof HumanError);
  });
});

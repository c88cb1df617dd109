import assert from 'node:assert/strict';
import { AdaptiveRate } from '../../../../../src/sources/cloudwatch/calls/adaptiveRate';
import { RequestRates } from '../../../../../src/sources/cloudwatch/calls/requestRates';
import { Quotas } from '../../../../endpoint/quotas';
import { EagerClock } from '../../../../fixtures/eagerClock';

const nowMs = 1_750_000_000_000;

interface Load {
  readonly taken: number;
  readonly refused: number;
}

/** Sends requests to a service with a quota, as fast as the limiter allows. */
async function load(
  rate: AdaptiveRate,
  clock: EagerClock,
  service: Quotas,
  seconds: number,
): Promise<Load> {
  const end = clock.nowMs() + seconds * 1000;
  let [taken, refused] = [0, 0];
  for (;;) {
    await rate.acquire();
    if (clock.nowMs() >= end) return { taken, refused };
    const sentAt = clock.nowMs();
    try {
      service.take('GetLogEvents', sentAt);
      taken++;
      rate.succeeded();
    } catch {
      refused++;
      rate.throttled(sentAt);
    }
  }
}

describe('the rate of requests', () => {
  let clock: EagerClock;
  let rate: AdaptiveRate;
  beforeEach(() => {
    clock = new EagerClock(nowMs);
    rate = new AdaptiveRate(clock);
  });

  const quota = (perSecond: number) => new Quotas({ GetLogEvents: { perSecond, burst: 5 } });

  for (const perSecond of [5, 10, 25, 30]) {
    it(`finds a quota of ${perSecond} a second, and uses it with few refusals`, async () => {
      const service = quota(perSecond);
      await load(rate, clock, service, 10);

      const { taken, refused } = await load(rate, clock, service, 60);

      assert.ok(taken >= 0.9 * perSecond * 60, `${taken} taken`);
      assert.ok(refused <= 0.07 * taken, `${refused} refused`);
    });
  }

  for (const perSecond of [5, 10, 25, 30]) {
    it(`starts below a known quota of ${perSecond} a second, and soon uses nearly all of it`, async () => {
      const known = new AdaptiveRate(clock, perSecond);
      assert.ok(known.perSecond <= 0.8 * perSecond);

      const { taken, refused } = await load(known, clock, quota(perSecond), 5);

      assert.ok(taken >= 0.95 * perSecond * 5, `${taken} taken`);
      assert.ok(refused <= 5, `${refused} refused`);
    });
  }

  it('backs off for other clients even if the quota is known', async () => {
    const known = new AdaptiveRate(clock, 25);
    const lowQuota = quota(4);
    await load(known, clock, lowQuota, 10);

    const { taken, refused } = await load(known, clock, lowQuota, 30);

    assert.ok(refused <= 0.15 * taken, `${refused} of ${taken} refused`);
  });

  it('rises above a known quota if the real one is higher', async () => {
    const known = new AdaptiveRate(clock, 10);
    await load(known, clock, quota(25), 10);

    const { taken } = await load(known, clock, quota(25), 30);

    assert.ok(taken >= 0.9 * 25 * 30, `${taken} taken`);
  });

  it('does not rise while it is barely used', async () => {
    const known = new AdaptiveRate(clock, 25);
    for (let minute = 0; minute < 60; minute++) {
      clock.time += 60_000;
      await known.acquire();
      known.succeeded();
    }

    assert.ok(known.perSecond <= 25, `${known.perSecond} a second`);
  });

  it('reports whether any request is waiting', async () => {
    const waiting = Array.from({ length: 12 }, () => rate.acquire());
    assert.ok(rate.isAwaited);

    await Promise.all(waiting);

    assert.ok(!rate.isAwaited);
  });

  it('backs off when other clients use up the quota, and recovers when they stop', async () => {
    await load(rate, clock, quota(25), 20);

    const lowQuota = quota(4);
    await load(rate, clock, lowQuota, 20);
    const busy = await load(rate, clock, lowQuota, 30);
    await load(rate, clock, quota(25), 60);
    const free = await load(rate, clock, quota(25), 30);

    assert.ok(busy.refused <= 0.15 * busy.taken, `${busy.refused} of ${busy.taken} refused`);
    assert.ok(free.taken > 0.85 * 25 * 30, `${free.taken} taken`);
  });

  it('recovers quickly from a single throttled request', async () => {
    rate.throttled(nowMs + 1);
    clock.time += 50;

    const { taken } = await load(rate, clock, quota(25), 6);

    assert.ok(taken >= 0.8 * 25 * 6, `${taken} taken`);
  });

  it('is halved only once when concurrent requests are throttled', () => {
    const before = rate.perSecond;

    for (let request = 0; request < 6; request++) rate.throttled(nowMs);

    assert.equal(rate.perSecond, before / 2);
    assert.ok(rate.isThrottled);
    clock.time += 5000;
    assert.ok(!rate.isThrottled);
  });

  it('never falls under one request a second', () => {
    for (let request = 0; request < 20; request++) {
      clock.time += 1000;
      rate.throttled(clock.nowMs());
    }

    assert.equal(rate.perSecond, 1);
  });

  it('serves requests in order, and drops an aborted one at once', async () => {
    rate.throttled(nowMs);
    const order: string[] = [];
    const stopping = new AbortController();
    const ask = (name: string, signal?: AbortSignal) =>
      rate.acquire(signal).then(() => order.push(name));
    const first = Array.from({ length: 3 }, (_, index) => ask(String(index)));
    const dropped = ask('dropped', stopping.signal);
    const last = ask('last');
    stopping.abort();

    await assert.rejects(dropped, { name: 'AbortError' });
    await Promise.all([...first, last]);

    assert.deepEqual(order, ['0', '1', '2', 'last']);
  });

  it('is separate for each operation, region and profile', () => {
    const rates = new RequestRates(clock);
    const one = rates.for({ region: 'eu-central-1', profile: 'a' });

    assert.equal(
      one.of('GetLogEvents'),
      rates.for({ region: 'eu-central-1', profile: 'a' }).of('GetLogEvents'),
    );
    assert.notEqual(one.of('GetLogEvents'), one.of('FilterLogEvents'));
    assert.notEqual(
      one.of('GetLogEvents'),
      rates.for({ region: 'eu-west-1', profile: 'a' }).of('GetLogEvents'),
    );
    assert.notEqual(
      one.of('GetLogEvents'),
      rates.for({ region: 'eu-central-1' }).of('GetLogEvents'),
    );
  });
});

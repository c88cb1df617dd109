import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { secondMs } from '../../../../src/log/time/units';
import type { Clock } from '../../../../src/sources/clock';
import { RequestRates } from '../../../../src/sources/cloudwatch/calls/requestRates';
import { HumanError } from '../../../../src/sources/humanError';
import { EagerClock } from '../../../fixtures/eagerClock';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { until } from '../../../host/until';
import { ServedHealth } from './servedHealth';

const lookUps = { operation: 'LookupEvents' };
const keys = { accessKeyId: 'AKIDEXAMPLE', secretAccessKey: 'secret' };

/** A clock for one sleeper, whose time passes only when the test says so. */
class SteppedClock implements Pick<Clock, 'sleep'> {
  private wake: (() => void) | undefined;

  get hasSleeper(): boolean {
    return this.wake !== undefined;
  }

  sleep(milliseconds: number, signal?: AbortSignal): Promise<void> {
    assert.equal(milliseconds, secondMs);
    signal?.addEventListener('abort', this.forget);
    return new Promise((resolve) => (this.wake = resolve));
  }

  async passSeconds(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      const { wake } = this;
      this.forget();
      wake?.();
      await setImmediate();
    }
  }

  private readonly forget = (): void => (this.wake = undefined);
}

describe('a look-up in CloudTrail', () => {
  const served = new ServedHealth();
  useShortBackoff();
  let clock: SteppedClock;
  beforeEach(() => {
    clock = new SteppedClock();
  });

  /** @returns 'read', or the error */
  async function lookUp(
    options: Parameters<ServedHealth['source']>[0] = {},
    signal = new AbortController().signal,
  ): Promise<unknown> {
    const source = served.source({ silenceClock: clock, ...options });
    const pages = source.trail({ name: 'DeleteBackup', keepsTrying: true, signal });
    return Array.fromAsync(pages).then(
      () => 'read',
      (error: unknown) => error,
    );
  }

  const untilRequests = (count: number): Promise<void> =>
    until(`there are ${count} requests`, () => served.operations.length >= count);

  function assertGaveUp(outcome: unknown): void {
    assert.ok(outcome instanceof HumanError);
    assert.match(outcome.message, /^CloudTrail did not answer within 50 seconds\./);
    assert.equal(outcome.nature, 'passing');
  }

  it('gives up if its request is accepted and never answered', async () => {
    const release = served.endpoint.faults.hold(lookUps);
    const outcome = lookUp();
    await untilRequests(1);
    await clock.passSeconds(50);
    release();
    assertGaveUp(await outcome);
  });

  for (const [kind, isAnswer] of [
    ['dropBeforeAnswer', false],
    ['throttling', true],
    ['serviceUnavailable', true],
  ] as const) {
    it(`${isAnswer ? 'starts the count anew' : 'goes on counting'} after the fault ${kind}`, async () => {
      const { faults } = served.endpoint;
      faults.add({ kind }, { ...lookUps, next: 1 });
      const releaseFirst = faults.hold({ ...lookUps, next: 1 });
      const releaseSecond = faults.hold({ ...lookUps, after: 1 });
      const outcome = lookUp();
      for (const [index, release] of [releaseFirst, releaseSecond].entries()) {
        await untilRequests(index + 1);
        await clock.passSeconds(40);
        release();
      }
      if (isAnswer) assert.equal(await outcome, 'read');
      else assertGaveUp(await outcome);
    });
  }

  it('does not count the time of a sign-in, also of one between two attempts', async () => {
    // The SDK makes four attempts. After that, a new client signs in again.
    served.endpoint.faults.add({ kind: 'dropBeforeAnswer' }, { ...lookUps, next: 4 });
    let signIns = 0;
    const credentials = async () => {
      signIns++;
      await clock.passSeconds(300);
      return keys;
    };
    assert.equal(await lookUp({ credentials }), 'read');
    assert.equal(signIns, 2);
  });

  it('ends at once if it is cancelled, and leaves no timer', async () => {
    const release = served.endpoint.faults.hold(lookUps);
    const cancel = new AbortController();
    const outcome = lookUp({}, cancel.signal);
    await untilRequests(1);
    assert.ok(clock.hasSleeper);
    cancel.abort();
    assert.equal(((await outcome) as Error).name, 'AbortError');
    assert.ok(!clock.hasSleeper);
    release();
  });

  it('keeps to two requests a second when the SDK repeats a throttled one', async () => {
    served.endpoint.faults.add({ kind: 'throttling' }, { ...lookUps, next: 3 });
    const ratesClock = new EagerClock(0);
    const rates = new RequestRates(ratesClock).for({ region: 'eu-central-1' });
    assert.equal(await lookUp({ rates }), 'read');
    assert.deepEqual(ratesClock.sleeps, [500, 500, 500]);
  });

  it('keeps to that rate when several look-ups have waited for one sign-in', async () => {
    const ratesClock = new EagerClock(0);
    const rates = new RequestRates(ratesClock).for({ region: 'eu-central-1' });
    const signIn = Promise.withResolvers<typeof keys>();
    let waiting = 0;
    const credentials = () => {
      waiting++;
      return signIn.promise;
    };
    const outcomes = [1, 2, 3].map(() => lookUp({ rates, credentials }));
    await until('all wait for the sign-in', () => waiting === 3);
    ratesClock.sleeps.length = 0;
    signIn.resolve(keys);
    assert.deepEqual(await Promise.all(outcomes), ['read', 'read', 'read']);
    assert.deepEqual(ratesClock.sleeps, [500, 500]);
  });
});

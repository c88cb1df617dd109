import assert from 'node:assert/strict';
import { liveForOneSession } from '../../../../src/sources/tail/livePolicy';
import { tailEvents, type TailState } from '../../../../src/sources/tail/tail';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { HumanError } from '../../../../src/sources/humanError';
import { endOfTimeMs } from '../../../../src/sources/model/timeRange';
import { EagerClock } from '../../../fixtures/eagerClock';
import { VirtualClock } from '../../../fixtures/virtualClock';
import { MemorySource } from '../fetch/memorySource';
import { cluster, LiveSource, type SessionStep } from './liveSource';
import { nowMs, event, busyStream } from './busyStream';

const hourMs = 3_600_000;

describe('a live tail', () => {
  let clock: VirtualClock;
  let source: LiveSource;
  let stopping: AbortController;
  const states: TailState[] = [];
  let whyNotLive: () => string | undefined;
  let hasEndedItself: boolean;
  let waitsForServer: boolean;
  beforeEach(() => {
    waitsForServer = false;
    whyNotLive = () => undefined;
    clock = new VirtualClock(nowMs);
    source = new LiveSource(clock);
    stopping = new AbortController();
    states.length = 0;
  });

  /** Collects the events of a tail that runs for `milliseconds`. */
  async function runTail(
    milliseconds: number,
    since = nowMs - 60_000,
    until = endOfTimeMs,
  ): Promise<string[]> {
    const texts: string[] = [];
    const { signal } = stopping;
    const watch = clock.sleep(milliseconds).then(() => stopping.abort());
    const onState = (state: TailState): void => void states.push(state);
    for await (const events of tailEvents({
      source,
      cluster,
      sinceMs: () => since,
      untilMs: () => until,
      clock,
      signal,
      onState,
      waitsForServer,
      whyNotLive: () => whyNotLive(),
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    hasEndedItself = !signal.aborted;
    await watch;
    return texts;
  }

  const temporaryError = (message: string) =>
    new HumanError(message, 'retry', { nature: 'passing' });
  const deliver = (name: string, text: string, time = clock.nowMs()): SessionStep => {
    source.add(name, event(time, text));
    return { sent: [[name, event(time, text)]] };
  };

  for (const nature of ['signIn', 'passing'] as const) {
    it(`fails soon after its end time if a ${nature} error persists`, async () => {
      source.add('hsm-a', event(nowMs - 1000, 'before'));
      source.beforePage = () => {
        if (clock.nowMs() > nowMs + 5000) throw new HumanError('No.', undefined, { nature });
      };
      const reading = runTail(180_000, nowMs - 60_000, nowMs + 10_000);
      await assert.rejects(reading, /could not be read up to the end time.* No\.$/);
    });
  }

  it('yields existing events, then live ones, from all streams including new ones', async () => {
    source.add('hsm-a', event(nowMs - 1000, 'before'));
    source.sessions = [
      (second) => {
        if (second === 2) return deliver('hsm-a', 'a');
        if (second === 3) return deliver('hsm-new', 'new');
        return { sent: [] };
      },
    ];

    assert.deepEqual(await runTail(90_000), ['before', 'a', 'new']);
    assert.deepEqual([states.at(-1)?.way, source.sessionCount], ['live', 1]);
  });

  it('ends after its end time, including earlier events that arrived late or were never sent', async () => {
    source.add('hsm-a', event(nowMs - 1000, 'before'));
    source.sessions = [
      (second) => {
        if (second === 5) return deliver('hsm-a', 'at the end');
        if (second === 8) return deliver('hsm-a', 'slow', nowMs + 4000);
        if (second === 9) source.add('hsm-new', event(nowMs + 4500, 'unsent'));
        return { sent: [] };
      },
    ];

    assert.deepEqual(await runTail(hourMs, nowMs - 60_000, nowMs + 5000), [
      'before',
      'slow',
      'unsent',
    ]);
    assert.deepEqual([hasEndedItself, source.sessionCount], [true, 1]);
  });

  it('reads all pages of a past range without starting a session', async () => {
    const many = Array.from({ length: 450 }, (_, at) => event(nowMs - hourMs + at, `${at}`));
    source.add('hsm-a', ...many, event(nowMs - 1000, 'later'));
    source.pageMs = 500;

    const texts = await runTail(hourMs, nowMs - hourMs, nowMs - 60_000);
    assert.deepEqual(
      texts,
      many.map(({ message }) => message),
    );
    assert.deepEqual([hasEndedItself, source.sessionCount], [true, 0]);
  });

  it('sorts the events of an update, and drops one that is sent twice', async () => {
    const one = event(nowMs + 1, 'one');
    const two = event(nowMs + 2, 'two');
    source.add('hsm-a');
    source.sessions = [
      (second) => {
        if (second === 5) source.add('hsm-a', one, two);
        if (second === 5) return { sent: [two, one].map((sent) => ['hsm-a', sent] as const) };
        return { sent: second === 6 ? [['hsm-a', one] as const] : [] };
      },
    ];

    assert.deepEqual(await runTail(60_000), ['one', 'two']);
  });

  it('keeps two identical events if both are stored', async () => {
    source.add('hsm-a');
    source.sessions = [
      (second) => {
        if (second !== 5) return { sent: [] };
        deliver('hsm-a', 'twin');
        return deliver('hsm-a', 'twin');
      },
    ];

    assert.deepEqual(await runTail(60_000), ['twin', 'twin']);
  });

  it('fetches events that the session did not send', async () => {
    source.add('hsm-a');
    source.sessions = [
      (second) => {
        if (second === 4) source.add('hsm-a', event(clock.nowMs(), 'left out'));
        return second === 5 ? deliver('hsm-a', 'sent') : { sent: [] };
      },
    ];

    assert.deepEqual(await runTail(60_000), ['sent', 'left out']);
  });

  for (const [what, end] of [
    ['the service ends the session', 'ends'],
    ['the network breaks', temporaryError('No network.')],
    ['the session goes silent', 'silent'],
  ] as const) {
    it(`reconnects when ${what}, and fills the gap`, async () => {
      source.add('hsm-a');
      source.sessions = [
        (second) => {
          if (second === 2) return deliver('hsm-a', 'a');
          if (second < 4) return { sent: [] };
          source.add('hsm-a', event(clock.nowMs(), 'in the gap'));
          return end;
        },
        (second) => (second === 3 ? deliver('hsm-a', 'b') : { sent: [] }),
      ];

      assert.deepEqual(await runTail(120_000), ['a', 'in the gap', 'b']);
      assert.equal(source.sessionCount, 2);
      assert.deepEqual([states.at(-1)?.way, states.at(-1)?.trouble], ['live', undefined]);
      const troubles = states.flatMap(({ trouble }) => trouble?.message ?? []);
      assert.equal(troubles.length > 0, end !== 'ends');
    });
  }

  it('yields live events while it reads a stream whose pages never end', async () => {
    const busy = busyStream(source, clock);
    source.sessions = [(second) => deliver('quiet', `quiet ${second}`)];

    const texts = await runTail(20_500);

    const quiet = texts.filter((text) => text.startsWith('quiet'));
    assert.deepEqual(
      quiet,
      Array.from({ length: 20 }, (_, index) => `quiet ${index + 1}`),
    );
    assert.ok(busy.pages < 40, `${busy.pages} pages of the busy stream`);
  });

  it('yields the backlog first, then the events that arrived while it was read', async () => {
    const old = (_: unknown, index: number): StoredEvent =>
      event(nowMs - 59_000 + index * 190, `${index}`);
    source.add('hsm-a', ...Array.from({ length: 300 }, old));
    source.pageMs = 800;
    source.sessions = [(second) => deliver('hsm-a', `live ${second}`)];

    const texts = await runTail(12_500);

    const before = Array.from({ length: 300 }, (_, index) => `${index}`);
    const live = Array.from({ length: 12 }, (_, index) => `live ${index + 1}`);
    assert.deepEqual(texts.slice(0, 300), before);
    // Events that arrived during the last request are fetched afterwards.
    assert.deepEqual(texts.slice(300).sort(), live.sort());
  });

  it('yields a whole backlog whose pages take longer to fetch than the time they span @slow', async () => {
    const old = (_: unknown, index: number): StoredEvent =>
      event(nowMs - 590_000 + index, `${index}`);
    source.add('hsm-a', ...Array.from({ length: 1000 }, old));
    source.pageMs = 800;
    source.sessions = [() => ({ sent: [] })];

    const texts = await runTail(240_000, nowMs - 600_000);

    assert.equal(texts.length, 1000);
  });

  it('yields a live event once, however late it is', async () => {
    source.add('hsm-a', event(nowMs - 30_000, 'a'), event(nowMs, 'b'));
    const since = nowMs - 600_000;
    const late = event(nowMs - 90_000, '90 s late');
    source.sessions = [
      (second) => {
        if (second === 2) source.add('hsm-a', late);
        return { sent: second === 2 || second === 70 ? [['hsm-a', late]] : [] };
      },
    ];

    assert.deepEqual(await runTail(90_000, since), ['a', 'b', '90 s late']);
  });

  it('yields events sent twenty minutes late, even from before its start or from a gap', async () => {
    source.add('hsm-a', event(nowMs, 'a'));
    const minuteMs = 60_000;
    source.sessions = [
      (second) => {
        if (second === 30) return deliver('hsm-a', 'sent', clock.nowMs() - 20 * minuteMs);
        if (second < 60) return { sent: [] };
        source.add('hsm-a', event(clock.nowMs() - 30 * minuteMs, 'in the gap'));
        return 'ends';
      },
    ];

    assert.deepEqual(await runTail(120_000), ['a', 'sent', 'in the gap']);
  });

  it('yields a late event that is sent while it reads the backlog', async () => {
    source.add('hsm-a', event(nowMs - 10 * 60_000, 'old'), event(nowMs, 'a'));
    source.pageMs = 800;
    const late = nowMs - 20 * 60_000;
    source.sessions = [(second) => (second === 2 ? deliver('hsm-a', 'sent', late) : { sent: [] })];

    assert.deepEqual(await runTail(60_000), ['a', 'sent']);
  });

  it('polls without a gap while live tail is not allowed, and then starts a new session', async () => {
    source.add('hsm-a');
    source.sessions = [(second) => (second < 9 ? { sent: [] } : deliver('hsm-a', `${second}`))];
    const times = [12_000, 60_000].map((time) => nowMs + time) as [number, number];
    whyNotLive = () =>
      clock.nowMs() > times[0] && clock.nowMs() < times[1] ? 'It costs.' : undefined;
    void clock.sleep(30_000).then(() => source.add('hsm-a', event(clock.nowMs(), 'polled')));

    const texts = await runTail(90_000);
    assert.deepEqual(texts.slice(0, 6), ['9', '10', '11', '12', '13', 'polled']);
    assert.deepEqual(
      states.map(({ way, reason }) => `${way} ${reason}`),
      ['live undefined', 'polling It costs.', 'live undefined'],
    );
    assert.equal(source.sessionCount, 2);
  });

  it('does not repeat an event from a page, however late the session sends it', async () => {
    const old = event(nowMs - 90_000, 'old');
    source.add('hsm-a', old, event(nowMs, 'b'));
    source.sessions = [(second) => ({ sent: second === 2 ? [['hsm-a', old]] : [] })];

    assert.deepEqual(await runTail(30_000, nowMs - 600_000), ['old', 'b']);
  });

  it('reports when sampling starts and ends, and fetches the dropped events', async () => {
    source.add('hsm-a');
    source.sessions = [
      (second) => {
        if (second !== 3) return { sent: [] };
        const all = Array.from({ length: 5 }, (_, index) =>
          event(clock.nowMs() + index, `${index}`),
        );
        source.add('hsm-a', ...all);
        return { sent: [['hsm-a', all[0]!]], sampled: true };
      },
    ];

    assert.deepEqual(await runTail(60_000), ['0', '1', '2', '3', '4']);
    assert.deepEqual(
      states.map(({ isSampled }) => isSampled).filter((one, index, all) => one !== all[index - 1]),
      [false, true, false],
    );
  });

  it('polls if live tail is unavailable, and says why', async () => {
    source.add('hsm-a', event(nowMs, 'a'));
    source.sessionErrors = [new HumanError('Not here.', undefined, { nature: 'unavailable' })];

    assert.deepEqual(await runTail(10_000), ['a']);
    assert.deepEqual(
      [states.at(-1)?.way, states.at(-1)?.reason, source.sessionCount],
      ['polling', 'Not here.', 1],
    );
    assert.ok(source.reads > 3);
  });

  it('reports only the read error if neither live tail nor reading works', async () => {
    source.add('hsm-a');
    source.sessionErrors = [new HumanError('Not here.', undefined, { nature: 'unavailable' })];
    source.beforePage = () => {
      throw new HumanError('There is no such log group.');
    };

    await assert.rejects(runTail(10_000), { message: 'There is no such log group.' });
    assert.deepEqual(states, []);
  });

  it('switches to polling for good after three hours if it cannot tell that anyone is watching @slow', async () => {
    source.add('hsm-a');
    whyNotLive = liveForOneSession(clock);
    void clock.sleep(3.5 * hourMs).then(() => source.add('hsm-a', event(clock.nowMs(), 'polled')));

    assert.deepEqual(await runTail(4 * hourMs), ['polled']);
    assert.deepEqual(
      states.map(({ way }) => way),
      ['live', 'polling'],
    );
    assert.match(states.at(-1)?.reason ?? '', /after three hours\. AWS charges for each minute/);
    assert.equal(source.sessionCount, 1);
  });

  it('polls if the service keeps refusing sessions but still returns pages', async () => {
    source.add('hsm-a', event(nowMs, 'a'));
    source.sessionErrors = Array<Error>(9).fill(temporaryError('Too many sessions.'));

    assert.deepEqual(await runTail(60_000), ['a']);
    assert.deepEqual([states.at(-1)?.reason, source.sessionCount], ['Too many sessions.', 3]);
  });

  it('stays live through a long network outage', async () => {
    source.add('hsm-a');
    const isOffline = () => clock.nowMs() > nowMs + 3000 && clock.nowMs() < nowMs + 300_000;
    source.beforePage = () => {
      if (isOffline()) throw temporaryError('No network.');
    };
    source.sessions = [(second) => (second < 4 ? { sent: [] } : temporaryError('No network.'))];
    source.sessionErrors = [undefined, ...Array<Error>(4).fill(temporaryError('No network.'))];

    await runTail(600_000);
    assert.deepEqual([states.at(-1)?.way, states.at(-1)?.trouble], ['live', undefined]);
  });

  describe('whose connections are refused for a minute', () => {
    const cause = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
    const refusal = new HumanError('Nothing answers.', 'editConnection', { cause });

    /** @param fromMs how long after the start the server stops */
    async function assertRecovers(fromMs: number): Promise<void> {
      source.add('hsm-a');
      source.beforePage = () => {
        const elapsedMs = clock.nowMs() - nowMs;
        if (elapsedMs >= fromMs && elapsedMs < fromMs + 60_000) throw refusal;
      };
      void clock.sleep(20_000).then(() => source.add('hsm-a', event(clock.nowMs(), 'meanwhile')));
      assert.deepEqual(await runTail(300_000), ['meanwhile']);
      assert.ok(states.some(({ trouble }) => trouble === refusal));
      assert.deepEqual([states.at(-1)?.way, states.at(-1)?.trouble], ['live', undefined]);
    }

    it('says so, and then is live again and fills the gap', async () => {
      source.sessions = [(second) => (second < 4 ? { sent: [] } : refusal)];
      source.sessionErrors = [undefined, refusal, refusal, refusal];
      await assertRecovers(3000);
    });

    it('ends at once if the server has never answered', async () => {
      source.sessionErrors = [refusal];
      await assert.rejects(assertRecovers(0), refusal);
    });

    it('waits for a server that has never answered, if it is told to', async () => {
      waitsForServer = true;
      source.sessionErrors = [refusal, refusal, refusal];
      await assertRecovers(0);
    });
  });

  it('waits for new credentials when they expire, and continues', async () => {
    const expired = new HumanError('Expired.', 'signIn', { nature: 'signIn' });
    source.add('hsm-a', event(nowMs, 'a'));
    source.sessions = [(second) => (second < 3 ? { sent: [] } : expired)];
    source.sessionErrors = [undefined, expired, expired];
    const texts = runTail(300_000);
    source.beforePage = () => {
      if (source.sessionCount === 2) source.add('hsm-a', event(nowMs + 10, 'meanwhile'));
    };
    source.sessions[3] = () => ({ sent: [] });
    void clock.sleep(20_000).then(() => source.add('hsm-a', event(clock.nowMs(), 'meanwhile')));

    assert.deepEqual(await texts, ['a', 'meanwhile']);
    assert.ok(states.some(({ trouble }) => trouble?.message === 'Expired.'));
    assert.deepEqual([states.at(-1)?.way, states.at(-1)?.trouble], ['live', undefined]);
  });

  it('ends at once when nobody is signed in', async () => {
    source.sessionErrors = [new HumanError('Signed out.', 'signIn', { nature: 'signIn' })];

    await assert.rejects(runTail(1000), { message: 'Signed out.' });
  });
});

describe('a tail with a wrong local clock', () => {
  it('starts at the service’s time if the local clock is ahead', async () => {
    const aheadMs = 1_200_000;
    const clock = new VirtualClock(nowMs + aheadMs);
    const stopping = new AbortController();
    const source = Object.assign(new LiveSource(clock), { clockAhead: -aheadMs });
    source.add('hsm-a', event(nowMs - 100_000, 'old'));
    source.sessions = [
      (second) => ({ sent: [['hsm-a', event(clock.nowMs() - aheadMs, `live ${second}`)]] }),
    ];
    const texts: string[] = [];
    const { signal } = stopping;
    const watch = clock.sleep(10_500).then(() => stopping.abort());
    for await (const events of tailEvents({
      source,
      cluster,
      sinceMs: (time) => time - 5000,
      clock,
      signal,
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    await watch;
    assert.equal(texts.length, 10, texts.join());
  });

  it('yields a new stream’s live event once, even if the clock offset then changes slightly', async () => {
    const aheadMs = 7_200_000;
    const clock = new VirtualClock(nowMs + aheadMs);
    const stopping = new AbortController();
    const source = Object.assign(new LiveSource(clock), { clockAhead: -aheadMs });
    source.sessions = [
      (second) => {
        if (second !== 3) return { sent: [] };
        const live = event(clock.nowMs() - aheadMs, 'live');
        source.add('hsm-new', live);
        return { sent: [['hsm-new', live]] };
      },
    ];
    source.beforePage = () => (source.clockAhead = -aheadMs - 700);
    const texts: string[] = [];
    const watch = clock.sleep(60_000).then(() => stopping.abort());
    for await (const events of tailEvents({
      source,
      cluster,
      sinceMs: (time) => time - 5000,
      clock,
      signal: stopping.signal,
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    await watch;
    assert.deepEqual(texts, ['live']);
  });

  it('uses the clock offset of the first response to start a named stream, with one more request', async () => {
    const aheadMs = 7_200_000;
    const clock = new EagerClock(nowMs + aheadMs);
    const stopping = new AbortController();
    const source: MemorySource & { clockAhead?: number } = new MemorySource(
      [event(nowMs - 9000, 'old'), event(nowMs - 1000, 'a')],
      10,
    );
    source.beforePage = (requestCount) => {
      source.clockAhead = -aheadMs;
      if (requestCount === 5) source.add([event(nowMs + 8000, 'b')]);
      if (requestCount === 9) stopping.abort();
    };
    const texts: string[] = [];
    for await (const events of tailEvents({
      source,
      cluster,
      streams: ['hsm-a'],
      sinceMs: (time) => time - 5000,
      clock,
      signal: stopping.signal,
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    assert.deepEqual(texts, ['a', 'b']);
  });
});

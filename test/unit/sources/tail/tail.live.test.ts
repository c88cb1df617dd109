import assert from 'node:assert/strict';
import { liveForOneSession } from '../../../../src/sources/tail/livePolicy';
import { tailEvents, type TailState } from '../../../../src/sources/tail/tail';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { HumanError } from '../../../../src/sources/humanError';
import { endOfTime } from '../../../../src/sources/model/timeRange';
import { EagerClock } from '../../../fixtures/eagerClock';
import { VirtualClock } from '../../../fixtures/virtualClock';
import { MemorySource } from '../fetch/memorySource';
import { cluster, LiveSource, type Second } from './liveSource';
import { now, event, busyStream } from './busyStream';

const hour = 3_600_000;

describe('a live tail', () => {
  let clock: VirtualClock;
  let source: LiveSource;
  let stopping: AbortController;
  const states: TailState[] = [];
  let whyNotLive: () => string | undefined;
  let hasEndedItself: boolean;
  beforeEach(() => {
    whyNotLive = () => undefined;
    clock = new VirtualClock(now);
    source = new LiveSource(clock);
    stopping = new AbortController();
    states.length = 0;
  });

  /** Collects the events of a tail that runs for `milliseconds`. */
  async function tailed(
    milliseconds: number,
    since = now - 60_000,
    until = endOfTime,
  ): Promise<string[]> {
    const texts: string[] = [];
    const { signal } = stopping;
    const watch = clock.sleep(milliseconds).then(() => stopping.abort());
    const onState = (state: TailState): void => void states.push(state);
    for await (const events of tailEvents({
      source,
      cluster,
      since: () => since,
      until: () => until,
      clock,
      signal,
      onState,
      whyNotLive: () => whyNotLive(),
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    hasEndedItself = !signal.aborted;
    await watch;
    return texts;
  }

  const passing = (message: string) => new HumanError(message, 'retry', { nature: 'passing' });
  const arriving = (name: string, text: string, time = clock.now()): Second => {
    source.add(name, event(time, text));
    return { sent: [[name, event(time, text)]] };
  };

  for (const nature of ['signIn', 'passing'] as const) {
    it(`fails soon after its end time if a ${nature} error persists`, async () => {
      source.add('hsm-a', event(now - 1000, 'before'));
      source.beforePage = () => {
        if (clock.now() > now + 5000) throw new HumanError('No.', undefined, { nature });
      };
      const reading = tailed(180_000, now - 60_000, now + 10_000);
      await assert.rejects(reading, /could not be read up to the end time.* No\.$/);
    });
  }

  it('yields existing events, then live ones, from all streams including new ones', async () => {
    source.add('hsm-a', event(now - 1000, 'before'));
    source.sessions = [
      (second) => {
        if (second === 2) return arriving('hsm-a', 'a');
        if (second === 3) return arriving('hsm-new', 'new');
        return { sent: [] };
      },
    ];

    assert.deepEqual(await tailed(90_000), ['before', 'a', 'new']);
    assert.deepEqual([states.at(-1)?.way, source.begun], ['live', 1]);
  });

  it('ends after its end time, including earlier events that arrived late or were never sent', async () => {
    source.add('hsm-a', event(now - 1000, 'before'));
    source.sessions = [
      (second) => {
        if (second === 5) return arriving('hsm-a', 'at the end');
        if (second === 8) return arriving('hsm-a', 'slow', now + 4000);
        if (second === 9) source.add('hsm-new', event(now + 4500, 'unsent'));
        return { sent: [] };
      },
    ];

    assert.deepEqual(await tailed(hour, now - 60_000, now + 5000), ['before', 'slow', 'unsent']);
    assert.deepEqual([hasEndedItself, source.begun], [true, 1]);
  });

  it('reads all pages of a past range without starting a session', async () => {
    const many = Array.from({ length: 450 }, (_, at) => event(now - hour + at, `${at}`));
    source.add('hsm-a', ...many, event(now - 1000, 'later'));
    source.pageMs = 500;

    const texts = await tailed(hour, now - hour, now - 60_000);
    assert.deepEqual(
      texts,
      many.map(({ message }) => message),
    );
    assert.deepEqual([hasEndedItself, source.begun], [true, 0]);
  });

  it('sorts the events of an update, and drops one that is sent twice', async () => {
    const one = event(now + 1, 'one');
    const two = event(now + 2, 'two');
    source.add('hsm-a');
    source.sessions = [
      (second) => {
        if (second === 5) source.add('hsm-a', one, two);
        if (second === 5) return { sent: [two, one].map((sent) => ['hsm-a', sent] as const) };
        return { sent: second === 6 ? [['hsm-a', one] as const] : [] };
      },
    ];

    assert.deepEqual(await tailed(60_000), ['one', 'two']);
  });

  it('keeps two identical events if both are stored', async () => {
    source.add('hsm-a');
    source.sessions = [
      (second) => {
        if (second !== 5) return { sent: [] };
        arriving('hsm-a', 'twin');
        return arriving('hsm-a', 'twin');
      },
    ];

    assert.deepEqual(await tailed(60_000), ['twin', 'twin']);
  });

  it('fetches events that the session did not send', async () => {
    source.add('hsm-a');
    source.sessions = [
      (second) => {
        if (second === 4) source.add('hsm-a', event(clock.now(), 'left out'));
        return second === 5 ? arriving('hsm-a', 'sent') : { sent: [] };
      },
    ];

    assert.deepEqual(await tailed(60_000), ['sent', 'left out']);
  });

  for (const [what, end] of [
    ['the service ends the session', 'ends'],
    ['the network breaks', passing('No network.')],
    ['the session goes silent', 'silent'],
  ] as const) {
    it(`reconnects when ${what}, and fills the gap`, async () => {
      source.add('hsm-a');
      source.sessions = [
        (second) => {
          if (second === 2) return arriving('hsm-a', 'a');
          if (second < 4) return { sent: [] };
          source.add('hsm-a', event(clock.now(), 'in the gap'));
          return end;
        },
        (second) => (second === 3 ? arriving('hsm-a', 'b') : { sent: [] }),
      ];

      assert.deepEqual(await tailed(120_000), ['a', 'in the gap', 'b']);
      assert.equal(source.begun, 2);
      assert.deepEqual([states.at(-1)?.way, states.at(-1)?.trouble], ['live', undefined]);
      const troubles = states.flatMap(({ trouble }) => trouble?.message ?? []);
      assert.equal(troubles.length > 0, end !== 'ends');
    });
  }

  it('yields live events while it reads a stream whose pages never end', async () => {
    const busy = busyStream(source, clock);
    source.sessions = [(second) => arriving('quiet', `quiet ${second}`)];

    const texts = await tailed(20_500);

    const quiet = texts.filter((text) => text.startsWith('quiet'));
    assert.deepEqual(
      quiet,
      Array.from({ length: 20 }, (_, index) => `quiet ${index + 1}`),
    );
    assert.ok(busy.pages < 40, `${busy.pages} pages of the busy stream`);
  });

  it('yields the backlog first, then the events that arrived while it was read', async () => {
    const old = (_: unknown, index: number): StoredEvent =>
      event(now - 59_000 + index * 190, `${index}`);
    source.add('hsm-a', ...Array.from({ length: 300 }, old));
    source.pageMs = 800;
    source.sessions = [(second) => arriving('hsm-a', `live ${second}`)];

    const texts = await tailed(12_500);

    const before = Array.from({ length: 300 }, (_, index) => `${index}`);
    const live = Array.from({ length: 12 }, (_, index) => `live ${index + 1}`);
    assert.deepEqual(texts.slice(0, 300), before);
    // Events that arrived during the last request are fetched afterwards.
    assert.deepEqual(texts.slice(300).sort(), live.sort());
  });

  it('yields a whole backlog whose pages take longer to fetch than the time they span @slow', async () => {
    const old = (_: unknown, index: number): StoredEvent =>
      event(now - 590_000 + index, `${index}`);
    source.add('hsm-a', ...Array.from({ length: 1000 }, old));
    source.pageMs = 800;
    source.sessions = [() => ({ sent: [] })];

    const texts = await tailed(240_000, now - 600_000);

    assert.equal(texts.length, 1000);
  });

  it('yields a live event once, however late it is', async () => {
    source.add('hsm-a', event(now - 30_000, 'a'), event(now, 'b'));
    const since = now - 600_000;
    const late = event(now - 90_000, '90 s late');
    source.sessions = [
      (second) => {
        if (second === 2) source.add('hsm-a', late);
        return { sent: second === 2 || second === 70 ? [['hsm-a', late]] : [] };
      },
    ];

    assert.deepEqual(await tailed(90_000, since), ['a', 'b', '90 s late']);
  });

  it('yields events sent twenty minutes late, even from before its start or from a gap', async () => {
    source.add('hsm-a', event(now, 'a'));
    const minute = 60_000;
    source.sessions = [
      (second) => {
        if (second === 30) return arriving('hsm-a', 'sent', clock.now() - 20 * minute);
        if (second < 60) return { sent: [] };
        source.add('hsm-a', event(clock.now() - 30 * minute, 'in the gap'));
        return 'ends';
      },
    ];

    assert.deepEqual(await tailed(120_000), ['a', 'sent', 'in the gap']);
  });

  it('yields a late event that is sent while it reads the backlog', async () => {
    source.add('hsm-a', event(now - 10 * 60_000, 'old'), event(now, 'a'));
    source.pageMs = 800;
    const late = now - 20 * 60_000;
    source.sessions = [(second) => (second === 2 ? arriving('hsm-a', 'sent', late) : { sent: [] })];

    assert.deepEqual(await tailed(60_000), ['a', 'sent']);
  });

  it('polls without a gap while live tail is not allowed, and then starts a new session', async () => {
    source.add('hsm-a');
    source.sessions = [(second) => (second < 9 ? { sent: [] } : arriving('hsm-a', `${second}`))];
    const times = [12_000, 60_000].map((time) => now + time) as [number, number];
    whyNotLive = () => (clock.now() > times[0] && clock.now() < times[1] ? 'It costs.' : undefined);
    void clock.sleep(30_000).then(() => source.add('hsm-a', event(clock.now(), 'polled')));

    const texts = await tailed(90_000);
    assert.deepEqual(texts.slice(0, 6), ['9', '10', '11', '12', '13', 'polled']);
    assert.deepEqual(
      states.map(({ way, reason }) => `${way} ${reason}`),
      ['live undefined', 'polling It costs.', 'live undefined'],
    );
    assert.equal(source.begun, 2);
  });

  it('does not repeat an event from a page, however late the session sends it', async () => {
    const old = event(now - 90_000, 'old');
    source.add('hsm-a', old, event(now, 'b'));
    source.sessions = [(second) => ({ sent: second === 2 ? [['hsm-a', old]] : [] })];

    assert.deepEqual(await tailed(30_000, now - 600_000), ['old', 'b']);
  });

  it('reports when sampling starts and ends, and fetches the dropped events', async () => {
    source.add('hsm-a');
    source.sessions = [
      (second) => {
        if (second !== 3) return { sent: [] };
        const all = Array.from({ length: 5 }, (_, index) => event(clock.now() + index, `${index}`));
        source.add('hsm-a', ...all);
        return { sent: [['hsm-a', all[0]!]], sampled: true };
      },
    ];

    assert.deepEqual(await tailed(60_000), ['0', '1', '2', '3', '4']);
    assert.deepEqual(
      states.map(({ isSampled }) => isSampled).filter((one, index, all) => one !== all[index - 1]),
      [false, true, false],
    );
  });

  it('polls if live tail is unavailable, and says why', async () => {
    source.add('hsm-a', event(now, 'a'));
    source.sessionErrors = [new HumanError('Not here.', undefined, { nature: 'unavailable' })];

    assert.deepEqual(await tailed(10_000), ['a']);
    assert.deepEqual(
      [states.at(-1)?.way, states.at(-1)?.reason, source.begun],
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

    await assert.rejects(tailed(10_000), { message: 'There is no such log group.' });
    assert.deepEqual(states, []);
  });

  it('switches to polling for good after three hours if it cannot tell that anyone is watching @slow', async () => {
    source.add('hsm-a');
    whyNotLive = liveForOneSession(clock);
    void clock.sleep(3.5 * hour).then(() => source.add('hsm-a', event(clock.now(), 'polled')));

    assert.deepEqual(await tailed(4 * hour), ['polled']);
    assert.deepEqual(
      states.map(({ way }) => way),
      ['live', 'polling'],
    );
    assert.match(states.at(-1)?.reason ?? '', /after three hours\. AWS charges for each minute/);
    assert.equal(source.begun, 1);
  });

  it('polls if the service keeps refusing sessions but still returns pages', async () => {
    source.add('hsm-a', event(now, 'a'));
    source.sessionErrors = Array<Error>(9).fill(passing('Too many sessions.'));

    assert.deepEqual(await tailed(60_000), ['a']);
    assert.deepEqual([states.at(-1)?.reason, source.begun], ['Too many sessions.', 3]);
  });

  it('stays live through a long network outage', async () => {
    source.add('hsm-a');
    const lost = () => clock.now() > now + 3000 && clock.now() < now + 300_000;
    source.beforePage = () => {
      if (lost()) throw passing('No network.');
    };
    source.sessions = [(second) => (second < 4 ? { sent: [] } : passing('No network.'))];
    source.sessionErrors = [undefined, ...Array<Error>(4).fill(passing('No network.'))];

    await tailed(600_000);
    assert.deepEqual([states.at(-1)?.way, states.at(-1)?.trouble], ['live', undefined]);
  });

  it('waits for new credentials when they expire, and continues', async () => {
    const expired = new HumanError('Expired.', 'signIn', { nature: 'signIn' });
    source.add('hsm-a', event(now, 'a'));
    source.sessions = [(second) => (second < 3 ? { sent: [] } : expired)];
    source.sessionErrors = [undefined, expired, expired];
    const texts = tailed(300_000);
    source.beforePage = () => {
      if (source.begun === 2) source.add('hsm-a', event(now + 10, 'meanwhile'));
    };
    source.sessions[3] = () => ({ sent: [] });
    void clock.sleep(20_000).then(() => source.add('hsm-a', event(clock.now(), 'meanwhile')));

    assert.deepEqual(await texts, ['a', 'meanwhile']);
    assert.ok(states.some(({ trouble }) => trouble?.message === 'Expired.'));
    assert.deepEqual([states.at(-1)?.way, states.at(-1)?.trouble], ['live', undefined]);
  });

  it('ends at once when nobody is signed in', async () => {
    source.sessionErrors = [new HumanError('Signed out.', 'signIn', { nature: 'signIn' })];

    await assert.rejects(tailed(1000), { message: 'Signed out.' });
  });
});

describe('a tail with a wrong local clock', () => {
  it('starts at the service’s time if the local clock is ahead', async () => {
    const ahead = 1_200_000;
    const clock = new VirtualClock(now + ahead);
    const stopping = new AbortController();
    const source = Object.assign(new LiveSource(clock), { clockAhead: -ahead });
    source.add('hsm-a', event(now - 100_000, 'old'));
    source.sessions = [
      (second) => ({ sent: [['hsm-a', event(clock.now() - ahead, `live ${second}`)]] }),
    ];
    const texts: string[] = [];
    const { signal } = stopping;
    const watch = clock.sleep(10_500).then(() => stopping.abort());
    for await (const events of tailEvents({
      source,
      cluster,
      since: (time) => time - 5000,
      clock,
      signal,
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    await watch;
    assert.equal(texts.length, 10, texts.join());
  });

  it('yields a new stream’s live event once, even if the clock offset then changes slightly', async () => {
    const ahead = 7_200_000;
    const clock = new VirtualClock(now + ahead);
    const stopping = new AbortController();
    const source = Object.assign(new LiveSource(clock), { clockAhead: -ahead });
    source.sessions = [
      (second) => {
        if (second !== 3) return { sent: [] };
        const live = event(clock.now() - ahead, 'live');
        source.add('hsm-new', live);
        return { sent: [['hsm-new', live]] };
      },
    ];
    source.beforePage = () => (source.clockAhead = -ahead - 700);
    const texts: string[] = [];
    const watch = clock.sleep(60_000).then(() => stopping.abort());
    for await (const events of tailEvents({
      source,
      cluster,
      since: (time) => time - 5000,
      clock,
      signal: stopping.signal,
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    await watch;
    assert.deepEqual(texts, ['live']);
  });

  it('uses the clock offset of the first response to start a named stream, with one more request', async () => {
    const ahead = 7_200_000;
    const clock = new EagerClock(now + ahead);
    const stopping = new AbortController();
    const source: MemorySource & { clockAhead?: number } = new MemorySource(
      [event(now - 9000, 'old'), event(now - 1000, 'a')],
      10,
    );
    source.beforePage = (asked) => {
      source.clockAhead = -ahead;
      if (asked === 5) source.add([event(now + 8000, 'b')]);
      if (asked === 9) stopping.abort();
    };
    const texts: string[] = [];
    for await (const events of tailEvents({
      source,
      cluster,
      streams: ['hsm-a'],
      since: (time) => time - 5000,
      clock,
      signal: stopping.signal,
    })) {
      texts.push(...events.map(({ event: { message } }) => message));
    }
    assert.deepEqual(texts, ['a', 'b']);
  });
});

import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { hsmNames, recordLogs } from '../../../fixtures/cluster/clusterStory';
import type { KnownEvent } from '../../../fixtures/cluster/simulatedHsm';
import { clockText } from '../../../fixtures/sample/eventText';
import { seededRandom } from '../../../fixtures/sample/random';
import { aDay, alarms, anHour, play, times, verdictOn, visit } from './scenarios';

type Logs = readonly (readonly KnownEvent[])[];
const { first, second, third } = hsmNames;

/** Sixty logins, about half an hour apart, and the time before each. */
function work(pause = (random: () => number) => 600 + 2400 * random()) {
  const random = seededRandom(7);
  let before: readonly bigint[] = [];
  const { events } = play((cluster) => {
    before = times(60, (index) => {
      cluster.pass(pause(() => random.next()));
      const { now } = cluster;
      cluster.pass(100);
      visit(cluster, index % 3 === 0 ? 'signing_app' : 'payments_app', (client) => {
        if (index % 5 === 0) client.makeTokenKey();
      });
      return now;
    });
  });
  return { events, before };
}

/** The same events, with one HSM's clock ahead from one time until another. */
function shifted(logs: Logs, hsm: string, seconds: number, from = 0n, to = 2n ** 62n): Logs {
  const move = (whole: string, digits: string): string => {
    if (BigInt(digits) < from || BigInt(digits) >= to) return whole;
    const usecs = BigInt(digits) + BigInt(seconds * 1e6);
    return `${clockText(usecs)}, usecs:${usecs}`;
  };
  return logs.map((log) =>
    log.map((event) =>
      event.hsm === hsm
        ? { ...event, text: event.text.replace(/\S+ \S+, usecs:(\d+)/, move) }
        : event,
    ),
  );
}

/** What is told of the clocks, after making sure that nothing else is. */
function told(logs: Logs, rules?: object): readonly string[] {
  const verdict = verdictOn(logs, rules);
  assert.deepEqual(
    alarms(verdict).filter((alarm) => alarm !== 'medium clock-jumped'),
    [],
  );
  return verdict.findings.filter(({ level }) => level !== 'low').map(({ sentence }) => sentence);
}

describe('a clock that jumps', () => {
  const { events, before } = work();

  for (const [seconds, words] of [
    [180, 'jumped ahead by 3 minutes'],
    [-180, 'went back by 3 minutes'],
    [5 * anHour, 'jumped ahead by 5 hours'],
    [-5 * anHour, 'went back by 5 hours'],
    [3 * aDay, 'jumped ahead by 3 days'],
  ] as const) {
    it(`is the only incident if it ${words}, and all senders keep their names`, () => {
      for (const hsm of [first, third]) {
        const moved = shifted(events, hsm, seconds, before[20]);
        assert.deepEqual(told(moved), [`The clock of ${hsm} ${words}.`]);
        const logs = recordLogs(moved);
        const record = new ClusterRecord(logs);
        for (const [log, { events: own }] of logs.entries())
          for (const [row, { by }] of own.entries()) assert.equal(record.by(log, row).name, by);
      }
    });
  }

  it('is one incident with its correction', () => {
    const [sentence, ...others] = told(shifted(events, second, 7200, before[10], before[40]));
    assert.match(
      sentence ?? '',
      /jumped ahead by 2 hours\. The clocks agreed again \d+ hours later/,
    );
    assert.deepEqual(others, []);
  });

  it('names both HSMs if there is no third to tell which is wrong', () => {
    assert.deepEqual(told(shifted(events.slice(0, 2), second, 180, before[20])), [
      `The clock of ${second} jumped ahead by 3 minutes, or that of ${first} went back.`,
    ]);
  });

  it('is found in a schedule that repeats every half hour', () => {
    const regular = work(() => 1700);
    assert.deepEqual(told(shifted(regular.events, second, 180, regular.before[20])), [
      `The clock of ${second} jumped ahead by 3 minutes.`,
    ]);
  });

  it('is no finding below the threshold, and causes no other', () => {
    const moved = shifted(events, second, 20, before[20]);
    assert.deepEqual(told(moved), []);
    assert.equal(told(moved, { thresholds: { clockJump: '10s' } }).length, 1);
    assert.deepEqual(told(moved, { thresholds: { clockJump: '10s', clockLogins: 50 } }), []);
  });

  it('is not seen in clocks that have always been a little apart', () => {
    assert.deepEqual(told(shifted(events, second, 120)), []);
  });

  it('is not seen in an HSM that lacks some logins', () => {
    const [from = 0n, to = 0n] = [before[20], before[30]];
    const lacking = events.map((log) =>
      log.filter(({ hsm, usecs }) => hsm !== second || usecs < from || usecs > to),
    );
    assert.ok(!alarms(verdictOn(lacking)).includes('medium clock-jumped'));
  });

  it('leaves the printed times to whatever shows an event', () => {
    const logs = recordLogs(shifted(events, second, 180, before[20]));
    const record = new ClusterRecord(logs);
    const last = (logs[1]?.table.length ?? 0) - 1;
    const printed = record.printedLogs[1]?.table.time(last) ?? NaN;
    assert.equal(printed, logs[1]?.table.time(last));
    assert.equal(Math.round((printed - (record.logs[1]?.table.time(last) ?? NaN)) / 1e6), 180);
  });
});

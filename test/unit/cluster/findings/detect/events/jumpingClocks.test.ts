import assert from 'node:assert/strict';
import type { Verdict } from '../../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../../src/cluster/record/clusterRecord';
import { hsmNames, recordLogs } from '../../../../../fixtures/cluster/clusterStory';
import type { KnownEvent } from '../../../../../fixtures/cluster/simulatedHsm';
import { clockText } from '../../../../../../generators/sample/eventText';
import { seededRandom } from '../../../../../../generators/sample/random';
import {
  daySeconds,
  alarms,
  hourSeconds,
  play,
  times,
  auditEvents,
  asUser,
} from '../../scenarios/scenario';

type Logs = readonly (readonly KnownEvent[])[];
const { first, second, third } = hsmNames;

/** Sixty logins, about half an hour apart, and the time before each. */
function work() {
  const random = seededRandom(7);
  let before: readonly bigint[] = [];
  const { events } = play((cluster) => {
    before = times(60, (index) => {
      cluster.pass(600 + 2400 * random.next());
      const { now } = cluster;
      cluster.pass(100);
      asUser(cluster, index % 3 === 0 ? 'signing_app' : 'payments_app', (client) => {
        if (index % 5 === 0) client.makeTokenKey();
      });
      return now;
    });
  });
  return { events, before };
}

/** The same events, with one HSM's clock ahead from one time until another. */
function shiftClock(logs: Logs, hsm: string, seconds: number, from = 0n, to = 2n ** 62n): Logs {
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

function clockSentences({ findings }: Verdict): readonly string[] {
  return findings.filter(({ rule }) => rule.id === 'clock-jumped').map(({ sentence }) => sentence);
}

describe('a clock that jumps', () => {
  const { events, before } = work();

  it('is reported if the time goes back in the HSM’s own log', () => {
    const verdict = auditEvents(shiftClock(events, second, -5 * hourSeconds, before[20]));
    assert.match(clockSentences(verdict).join(), /^The clock of hsm-b+ went back by \d hours\.$/);
  });

  it('is not reported if it goes back by less than the threshold', () => {
    const moved = shiftClock(events, second, -5 * hourSeconds, before[20]);
    assert.deepEqual(clockSentences(auditEvents(moved, { thresholds: { clockJump: '6h' } })), []);
  });

  for (const seconds of [20, 180, -180, 5 * hourSeconds, 3 * daySeconds]) {
    it(`is not inferred from a shift of ${seconds} s, and keys and senders are still matched`, () => {
      for (const [hsm, logs] of [
        [first, events],
        [third, events],
        [second, events.slice(0, 2)],
      ] as const) {
        const moved = shiftClock(logs, hsm, seconds, before[20]);
        const verdict = auditEvents(moved);
        const others = alarms(verdict).filter((alarm) => !/hsms-differ|hsm-silent/.test(alarm));
        assert.deepEqual(others, []);
        for (const [log, hsmEvents] of moved.entries())
          for (const [row, { by }] of hsmEvents.entries())
            assert.equal(verdict.facts.record.senderAt(log, row).name, by);
      }
    });
  }

  it('does not cause a finding that the other HSMs lack its logins', () => {
    assert.deepEqual(alarms(auditEvents(shiftClock(events, second, 180, before[20]))), []);
  });

  it('is not reported for clocks that have always been a little apart', () => {
    assert.deepEqual(alarms(auditEvents(shiftClock(events, second, 120))), []);
  });

  it('is not reported for an HSM that lacks some logins', () => {
    const [from = 0n, to = 0n] = [before[20], before[30]];
    const lacking = events.map((log) =>
      log.filter(({ hsm, usecs }) => hsm !== second || usecs < from || usecs > to),
    );
    assert.deepEqual(clockSentences(auditEvents(lacking)), []);
  });

  it('does not change the time of the HSM’s last event', () => {
    const logs = recordLogs(shiftClock(events, second, 180, before[20]));
    const record = new ClusterRecord(logs);
    assert.equal(record.hsms[1]?.lastUsecs, logs[1]?.table.timeUsecs(logs[1].table.length - 1));
  });
});

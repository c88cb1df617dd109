import assert from 'node:assert/strict';
import { decideGate, type Verdict } from '../../../../../../src/cluster/findings/verdict';
import { daySeconds } from '../../../../../../src/log/time/units';
import { atDay, audit, type Days, logins, lost, withGap, withRestart } from '../lapsedLogs';
import { findingsOf, type Script, untestedReason } from '../scripts';

function exportOn(day: number, wrappingKey: number): string[] {
  return ['LOGIN batch', 'WRAP_KEY 262100', `NIST_AES_WRAP ${wrappingKey}`].map(
    (event, at) =>
      `${day * daySeconds + wrappingKey + at / 10} a ${day * 10 + wrappingKey}.1 ${event}`,
  );
}

function sentences(rule: string, verdict: Verdict): readonly string[] {
  return findingsOf(rule, verdict).map(({ sentence }) => sentence);
}

describe('events that expired before they were cached', () => {
  const lapse: Days = [10, 16];

  it('are one finding with their HSM, times and count, and are not called missing', () => {
    const verdict = audit(withGap('a', lapse), 'a', [lapse]);
    assert.deepEqual(
      verdict.incidents.flatMap(({ findings }) => findings.map(({ sentence }) => sentence)),
      [
        'The log of hsm-aaaaaaaaaaa could not be fully audited: events expired before they were cached. It lacks 72 events from 2026-03-12 07:00 to 2026-03-18 09:00 UTC.',
      ],
    );
    assert.equal(decideGate(verdict, 'high'), 'fail');
    assert.deepEqual(verdict.incidents[0]?.unreadEdges, { mayBeOlder: false, mayBeLonger: false });
  });

  it('are not counted across a restart', () => {
    const script = [
      logins('a', [0, 10]),
      `${12 * daySeconds} a RESTART`,
      lost('a', [12, 16]),
      logins('a', [16, 30]),
    ];
    const verdict = audit(script, 'a', [lapse]);
    assert.match(
      sentences('not-audited', verdict).join(),
      /cached\. It cannot show what happened from/,
    );
    assert.deepEqual(sentences('events-missing', verdict), []);
  });

  it('have a short sentence after fifteen lapses', () => {
    const lapses = Array.from({ length: 15 }, (_, at): Days => [2 * at + 1, 2 * at + 2]);
    const script = lapses.flatMap(([from, to]) => [
      logins('a', [from - 1, from]),
      lost('a', [from, to]),
    ]);
    assert.match(
      sentences('not-audited', audit([...script, logins('a', [30, 31])], 'a', lapses)).join(),
      /cached\. That happened 15 times, most recently from \S+ \S+ to \S+ \S+ UTC\. It lacks 180 events in all\.$/,
    );
  });

  it('do not count among the small gaps that someone may keep making', () => {
    const gaps = Array.from({ length: 12 }, (_, at): Days => [2 * at + 1.75, 2 * at + 2]);
    const script = gaps.flatMap((gap) => [logins('a', [gap[1] - 2, gap[0]]), lost('a', gap)]);
    const failures = (lapses: readonly Days[]): string =>
      sentences('assumption-fails', audit([...script, logins('a', [24, 25])], 'a', lapses)).join();
    assert.equal(failures(gaps), '');
    assert.match(failures(gaps.slice(0, 1)), /Gaps: 11\./);
  });

  it('are reported in a period that begins among them, and not in a later one', () => {
    const count = (day: number): number =>
      sentences('not-audited', audit(withGap('a', lapse), 'a', [lapse], { from: atDay(day) }))
        .length;
    assert.deepEqual([count(13), count(17)], [1, 0]);
  });

  it('are accepted only by an exception that lasts to their end', () => {
    const gate = (until: string) => {
      const exception = {
        rule: 'not-audited',
        where: { kind: 'expired-unseen' },
        reason: 'Paused',
        until,
      };
      return decideGate(
        audit(withGap('a', lapse), 'a', [lapse], { rules: { exceptions: [exception] } }),
        'high',
      );
    };
    assert.deepEqual([gate('2026-03-14'), gate('2026-03-18')], ['fail', 'pass']);
  });

  for (const [what, gap] of [
    ['outlasts them', [10, 18]],
    ['precedes them', [8, 16]],
  ] as const) {
    it(`leave a gap that ${what} to be reported as missing events`, () => {
      const verdict = audit(withGap('a', gap), 'a', [lapse]);
      assert.match(sentences('events-missing', verdict).join(), /^96 events are missing/);
      assert.doesNotMatch(sentences('not-audited', verdict).join(), /96/);
    });
  }

  it('do not explain a longer gap in a log of a few days, unless it lacks only their events', () => {
    const missing = (lostUntil: number) => {
      const script = [logins('a', [0, 2]), lost('a', [2, lostUntil]), logins('a', [10, 12])];
      return sentences('events-missing', audit(script, 'a', [[2, 8]])).join();
    };
    assert.match(missing(10), /^96 events are missing/);
    assert.equal(missing(8), '');
  });

  it('explain any gap of an HSM that is used too rarely to have a pace', () => {
    const script = [
      '0 a 1.1 LOGIN signer',
      `${daySeconds} a 2.1 LOGIN signer`,
      lost('a', [2, 8]),
      logins('a', [15, 16]),
    ];
    assert.deepEqual(sentences('events-missing', audit(script, 'a', [[2, 8]])), []);
  });

  it('do not explain a gap in which another HSM logged logins after them', () => {
    const script = [...withGap('a', [2, 9]), ...withGap('b', [2, 8])];
    assert.match(
      sentences('events-missing', audit(script, 'ab', [[2, 8]])).join(),
      /^84 events .* hsm-a+ /,
    );
  });

  it('are no evidence that a routine stopped, and do not lower its rate', () => {
    const verdict = audit(withRestart('a', lapse), 'a', [lapse]);
    assert.deepEqual(sentences('routine-stopped', verdict), []);
    assert.equal(verdict.routine[0]?.howOften, 'about 12 a day in the time that was read');
  });

  it('do not hide a routine that stays stopped, whose pause is measured without them', () => {
    const verdict = audit([...withGap('a', lapse), logins('a', [0, 10], 'app')], 'a', [lapse]);
    assert.match(
      sentences('routine-stopped', verdict).join(),
      /^app has stopped .* at least 14 days\.$/,
    );
  });

  it('do not hide a silence of one HSM that outlasts them', () => {
    const script = [...withGap('a', lapse), ...withRestart('b', [10, 20])];
    assert.match(
      sentences('hsm-silent', audit(script, 'ab', [lapse])).join(),
      /^hsm-b+ was silent for 4 days/,
    );
  });

  it('on one HSM do not excuse a pause in logins, which another HSM would have logged', () => {
    const paused = (hsm: string) => [logins(hsm, [0, 10], 'app'), logins(hsm, [16, 30], 'app')];
    const script = [
      logins('a', [0, 30]),
      ...withRestart('b', lapse),
      ...paused('a'),
      ...paused('b'),
    ];
    assert.match(sentences('routine-stopped', audit(script, 'b', [lapse])).join(), /^app stopped/);
  });

  it('may have created a key that looks old, whose export is still reported', () => {
    const work = (day: number, key: number, ...commands: readonly string[]) =>
      ['LOGIN batch', ...commands.map((one) => `${one} ${key}`)].map(
        (event, at) => `${day * daySeconds + at} a ${1000 + (key % 1000)}.1 ${event}`,
      );
    const routine = Array.from({ length: 20 }, (_, at) =>
      work(at / 2, 262_200 + at, 'GENERATE_KEY', 'WRAP_KEY'),
    );
    const script = [...withRestart('a', lapse), ...routine, work(17, 262_100, 'WRAP_KEY')];
    const found = findingsOf('key-exported', audit(script, 'a', [lapse])).find(({ sentence }) =>
      sentence.includes('262100'),
    );
    assert.equal(found?.level, 'high');
    assert.match(found.why, /old, unless its creation is among the expired or unread events\./);
  });

  it('may hold further exports, so that none is called the only one', () => {
    const script = [
      ...withRestart('a', lapse),
      `${20 * daySeconds} a 9000.1 LOGIN batch`,
      `${20 * daySeconds + 1} a 9000.1 WRAP_KEY 262100`,
    ];
    const [whole, lapsed] = ['', 'a'].map(
      (hsms) => findingsOf('key-exported', audit(script, hsms, [lapse]))[0],
    );
    assert.match(whole!.why, /the only time/);
    assert.doesNotMatch(lapsed!.why, /the only time/);
    assert.equal(lapsed!.level, whole!.level);
  });

  it('are no time in which a wrapping key lay unused', () => {
    /** Key 7 wraps on every day that is cached. Key 8 does so on the first twenty, and again on a last day. */
    const whyOn = (lastDay: number): string => {
      const days = Array.from({ length: lastDay + 1 }, (_, day) => day).filter(
        (day) => day < 20 || day >= 60,
      );
      const script = [
        ...days.map((day) => exportOn(day, 7)),
        ...days.slice(0, 20).map((day) => exportOn(day, 8)),
        `${60 * daySeconds} a RESTART`,
        exportOn(lastDay, 8),
      ];
      const found = findingsOf('key-exported', audit(script, 'a', [[19.5, 60]]));
      return found.map(({ why }) => why).join();
    };
    assert.doesNotMatch(whyOn(67), /had not been used/);
    assert.match(whyOn(100), /had not been used for 41 days in the time that was read/);
  });

  it('are no usual pause of a wrapping key, which would excuse its use after it was retired', () => {
    const days = Array.from({ length: 100 }, (_, day) => day).filter(
      (day) => day < 20 || day >= 40,
    );
    const script = [
      ...days.map((day) => exportOn(day, 7)),
      ...days.filter((day) => day < 50 || day === 99).map((day) => exportOn(day, 8)),
      `${40 * daySeconds} a RESTART`,
    ];
    const found = findingsOf('key-exported', audit(script, 'a', [[19.5, 40]]));
    assert.match(found.map(({ why }) => why).join(), /had not been used for 50 days/);
  });

  it('may have received a key that another HSM copied out, which leaves that rule tested in part', () => {
    const copyOut = (day: number, key: number) => [
      `${day * daySeconds + 60} b 9000.1 LOGIN batch`,
      `${day * daySeconds + 61} b 9000.1 EXTRACT_MASKED_OBJECT_USER ${key}`,
    ];
    const auditWith = (...copies: Script) =>
      audit([...withRestart('a', lapse), logins('b', [0, 30]), ...copies], 'a', [lapse]);
    assert.equal(untestedReason('masked-copy-out', auditWith(copyOut(20, 7))), '');
    const verdict = auditWith(copyOut(12, 8), copyOut(20, 7));
    assert.match(untestedReason('masked-copy-out', verdict), /^Some events expired/);
    assert.match(sentences('masked-copy-out', verdict).join(), /key 7\b/);
  });

  it('may have created a deleted user again', () => {
    const script = [
      ...withRestart('a', lapse),
      `${5 * daySeconds} a 9000.1 DELETE_USER app`,
      `${20 * daySeconds} a 9001.1 LOGIN app`,
    ];
    const count = (hsms: string) =>
      sentences('deleted-user-login', audit(script, hsms, [lapse])).length;
    assert.deepEqual([count(''), count('a')], [1, 0]);
  });
});

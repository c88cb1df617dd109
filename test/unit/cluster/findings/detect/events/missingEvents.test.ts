import assert from 'node:assert/strict';
import {
  buildAbsenceRow,
  gapsInLogs,
} from '../../../../../../src/cluster/findings/detect/events/missingEvents';
import { decideGate } from '../../../../../../src/cluster/findings/verdict';
import { times } from '../../scenarios/scenario';
import { contextOn, second, secondOf } from '../contexts';
import { outcomes, worded } from '../departures/departures';
import {
  cited,
  contextFor,
  findingsOf,
  logsOf,
  nameOf,
  onEach,
  untested,
  verdictFor,
  type Script,
  type ScriptScope,
} from '../scripts';

/** Some events of an HSM are missing from the minute after a second. */
const missing = (hsm: string, at: number, count = 1): string[] => [
  ...onEach(hsm, at),
  ...times(count, () => `${at + 1} ${hsm} 0.0 -`),
  ...onEach(hsm, at + 60),
];
const found = (script: Script, scope?: ScriptScope) =>
  worded(gapsInLogs, contextFor(script, scope));

describe('missing events', () => {
  outcomes(
    'are reported with their sequence numbers',
    (count: number) => found([missing('a', 100, count)])[0]?.sentence,
    [
      [1, '1 event is missing from the log of hsm-aaaaaaaaaaa (sequence 0x1), within 60 seconds.'],
      [
        3,
        '3 events are missing from the log of hsm-aaaaaaaaaaa (sequence 0x1–0x3), within 60 seconds.',
      ],
    ],
  );

  it('are added up over the gaps of one occasion', () => {
    const [one] = found([missing('a', 100, 2), missing('a', 640, 3)]);
    assert.equal(one?.headline, '5 events are missing from the log of hsm-aaaaaaaaaaa');
    assert.match(one.sentence, /\(2 gaps\), within 10 minutes\.$/);
    assert.deepEqual(
      [one.size, one.measure, one.rows.map(({ amounts }) => amounts?.missing)],
      [5, { unit: 'commands', measured: 5 }, [2, 3]],
    );
    assert.deepEqual(one.cause, { key: 'gap', until: second(700) });
  });

  it('give one finding for each HSM, with that HSM as its repeat key', () => {
    assert.deepEqual(
      found([missing('a', 100), missing('b', 110)]).map(({ repeatKey, joins }) => [
        repeatKey,
        joins,
      ]),
      [
        [nameOf('a'), 'hsm'],
        [nameOf('b'), 'hsm'],
      ],
    );
  });

  it('in several HSMs at the same time are one incident', () => {
    assert.deepEqual(
      verdictFor([missing('a', 100), missing('b', 100, 2)]).incidents.map(
        ({ headline }) => headline,
      ),
      ['3 events are missing from the logs of 2 HSMs'],
    );
  });

  it('are marked as recorded, and point to the event before the gap', () => {
    const verdict = verdictFor([missing('a', 100)]);
    const [one] = findingsOf('events-missing', verdict);
    assert.deepEqual(
      [one?.sure, cited(verdict, [one?.event]), cited(verdict, one?.events)],
      ['recorded', ['a 100'], ['a 100', 'a 160']],
    );
  });

  it('are dated by the event after the gap if the clock went back during it', () => {
    const edit = (text: string): string =>
      text.replace(`usecs:${second(160)}`, `usecs:${second(40)}`).replace('08:02:40', '08:00:40');
    assert.deepEqual(
      found([missing('a', 100)], { edit }).map(({ rows }) => secondOf(rows[0]?.time)),
      [40],
    );
  });

  outcomes(
    'are reported if the gap begins within the audited period, even if it ends later',
    (to: number) => found([missing('a', 100)], { to: second(to) }).length,
    [
      [100, 0],
      [101, 1],
    ],
  );

  it('do not include the beginning of a log, which may have expired', () => {
    const verdict = verdictFor(['0 a 0.0 -', onEach('ab', 100)]);
    assert.deepEqual(findingsOf('events-missing', verdict), []);
    assert.ok(
      verdict.notes.includes(
        'The beginning of the log has expired or was not read for hsm-aaaaaaaaaaa. Those events are not counted as missing.',
      ),
    );
  });

  outcomes(
    'do not include a gap whose events are known to have expired',
    ([hsm, at]: readonly [string, number]) => {
      const expired = [
        { hsm: nameOf('c'), from: 0, to: 1, inGap: 0 },
        { hsm: nameOf(hsm), from: 0, to: Infinity, inGap: second(at) },
      ];
      const logs = logsOf([missing('a', 100)]).map((log) => ({ ...log, expired }));
      return worded(gapsInLogs, contextOn(logs)).length;
    },
    [
      [['a', 99], 1],
      [['a', 100], 0],
      [['a', 160], 0],
      [['a', 161], 1],
      [['b', 130], 1],
    ],
  );

  it('are not checked in a log that mixes several HSMs', () => {
    const verdict = verdictFor([missing('a', 100), missing('b', 110)], { isMixed: true });
    assert.equal(
      untested('events-missing', verdict),
      'The logs do not say which HSM wrote each event.',
    );
  });
});

describe('gaps in a log whose HSMs are guessed from session handles', () => {
  const script = [missing('a', 100, 2), missing('b', 100), onEach('ab', 200), missing('a', 90_000)];
  const guessed = (rules = {}) => verdictFor(script, { isGuessed: true, rules });

  it('are one low finding that says the log may be an excerpt', () => {
    const { incidents, changes } = guessed();
    assert.deepEqual(incidents, []);
    assert.deepEqual(
      changes.map(({ level, sentence, why }) => [level, sentence, why]),
      [
        [
          'low',
          'The log skips 4 sequence numbers, and may be an excerpt. Its HSMs are guessed, so it cannot show whether events were lost.',
          'The log names no HSM. They are told apart by their session handles.',
        ],
      ],
    );
  });

  it('fail a gate at the level of their rule, unless an exception covers them', () => {
    assert.deepEqual(
      [decideGate(guessed(), 'high'), decideGate(guessed(), 'critical')],
      ['fail', 'pass'],
    );
    const exceptions = [{ rule: 'events-missing', reason: 'An excerpt', until: '2026-12-31' }];
    assert.equal(decideGate(guessed({ exceptions }), 'low'), 'pass');
  });

  it('stay one low finding if the rules file has reviews of other incidents', () => {
    const reviews = [
      { incident: '20260302-080000-0000', findings: 2, reason: 'Planned' },
      {
        incident: '20260304-080000-0000',
        findings: 1,
        covers: { missing: 1 },
        reason: 'In another log',
      },
    ];
    const { incidents, changes } = guessed({ reviews });
    assert.deepEqual([incidents.length, changes.length], [0, 1]);
  });

  it('are excused by an exception that names their HSMs as version 0.3.0 did', () => {
    const excepted = (...hsm: string[]) =>
      guessed({
        exceptions: [
          { rule: 'events-missing', where: { hsm }, reason: 'Known', until: '2026-12-31' },
        ],
      });
    assert.equal(decideGate(excepted('all 0xa', 'all 0xb'), 'high'), 'pass');
    assert.equal(decideGate(excepted('all 0xa', 'other 0xb'), 'high'), 'fail');
  });

  it('stay closed by the reviews that version 0.3.0 wrote, but only if each gap has one', () => {
    const reviews = [
      {
        incident: '20260302-080140-17e0',
        findings: 2,
        through: '2026-03-02T08:02:40Z',
        covers: { hsms: 2, missing: 3 },
        reason: 'Known',
      },
      {
        incident: '20260303-090000-23e3',
        findings: 1,
        through: '2026-03-03T09:01:00Z',
        covers: { hsms: 1, missing: 1 },
        reason: 'Known',
      },
    ];
    assert.equal(decideGate(guessed({ reviews }), 'high'), 'pass');
    assert.equal(decideGate(guessed({ reviews: reviews.slice(0, 1) }), 'high'), 'fail');
  });
});

describe('the row for a gap or a silence', () => {
  it('has the columns “hsm” and “by” for exceptions to match', () => {
    const row = buildAbsenceRow({ time: 1, last: 2, hsm: 'hsm-a', by: 'bob' }, []);
    assert.deepEqual(
      ['hsm', 'by', 'user'].map((column) => row.value(column)),
      ['hsm-a', 'bob', undefined],
    );
    assert.deepEqual(row.involved, { users: ['bob'], hsms: ['hsm-a'] });
  });
});

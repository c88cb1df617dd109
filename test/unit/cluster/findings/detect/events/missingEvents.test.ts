import assert from 'node:assert/strict';
import {
  buildAbsenceRow,
  gapsInLogs,
} from '../../../../../../src/cluster/findings/detect/events/missingEvents';
import { decideGate } from '../../../../../../src/cluster/findings/verdict';
import { times } from '../../scenarios/scenario';
import { contextOfLogs, atSecond, secondOf } from '../contexts';
import { tableTest, detectorFindings } from '../departures/departures';
import {
  eventLabels,
  contextOfScript,
  findingsOf,
  logsOf,
  hsmIdOf,
  onEach,
  untestedReason,
  auditScript,
  type Script,
  type ScriptScope,
} from '../scripts';

/** Some events of an HSM are missing from the minute after a second. */
const gapLines = (hsm: string, at: number, count = 1): string[] => [
  ...onEach(hsm, at),
  ...times(count, () => `${at + 1} ${hsm} 0.0 -`),
  ...onEach(hsm, at + 60),
];
const gapFindings = (script: Script, scope?: ScriptScope) =>
  detectorFindings(gapsInLogs, contextOfScript(script, scope));

describe('missing events', () => {
  tableTest(
    'are reported with their sequence numbers',
    (count: number) => gapFindings([gapLines('a', 100, count)])[0]?.sentence,
    [
      [1, '1 event is missing from the log of hsm-aaaaaaaaaaa (sequence 0x1), within 60 seconds.'],
      [
        3,
        '3 events are missing from the log of hsm-aaaaaaaaaaa (sequence 0x1–0x3), within 60 seconds.',
      ],
    ],
  );

  it('could have expired between two fetches only if their log was fetched', () => {
    const logs = logsOf([gapLines('a', 100), gapLines('b', 110)]).map((log) => ({
      ...log,
      isFetched: log.name === hsmIdOf('a'),
    }));
    assert.deepEqual(
      detectorFindings(gapsInLogs, contextOfLogs(logs)).map(({ innocent }) => innocent),
      [
        'Events that expired in CloudWatch between two fetches. An incomplete or filtered export.',
        undefined,
      ],
    );
  });

  it('are added up over the gaps of one occasion', () => {
    const [one] = gapFindings([gapLines('a', 100, 2), gapLines('a', 640, 3)]);
    assert.equal(one?.headline, '5 events are missing from the log of hsm-aaaaaaaaaaa');
    assert.match(one.sentence, /\(2 gaps\), within 10 minutes\.$/);
    assert.deepEqual(
      [one.size, one.measure, one.rows.map(({ amounts }) => amounts?.missing)],
      [5, { unit: 'commands', measured: 5 }, [2, 3]],
    );
    assert.deepEqual(one.cause, { key: 'gap', untilUsecs: atSecond(700) });
  });

  it('give one finding for each HSM, with that HSM as its repeat key', () => {
    assert.deepEqual(
      gapFindings([gapLines('a', 100), gapLines('b', 110)]).map(({ repeatKey, joins }) => [
        repeatKey,
        joins,
      ]),
      [
        [hsmIdOf('a'), 'hsm'],
        [hsmIdOf('b'), 'hsm'],
      ],
    );
  });

  it('in several HSMs at the same time are one incident', () => {
    assert.deepEqual(
      auditScript([gapLines('a', 100), gapLines('b', 100, 2)]).incidents.map(
        ({ headline }) => headline,
      ),
      ['3 events are missing from the logs of 2 HSMs'],
    );
  });

  it('are marked as recorded, and point to the event before the gap', () => {
    const verdict = auditScript([gapLines('a', 100)]);
    const [one] = findingsOf('events-missing', verdict);
    assert.deepEqual(
      [one?.sure, eventLabels(verdict, [one?.event]), eventLabels(verdict, one?.events)],
      ['recorded', ['a 100'], ['a 100', 'a 160']],
    );
  });

  it('are dated by the event after the gap if the clock went back during it', () => {
    const edit = (text: string): string =>
      text
        .replace(`usecs:${atSecond(160)}`, `usecs:${atSecond(40)}`)
        .replace('08:02:40', '08:00:40');
    assert.deepEqual(
      gapFindings([gapLines('a', 100)], { edit }).map(({ rows }) => secondOf(rows[0]?.timeUsecs)),
      [40],
    );
  });

  tableTest(
    'are reported if the gap begins within the audited period, even if it ends later',
    (to: number) => gapFindings([gapLines('a', 100)], { to: atSecond(to) }).length,
    [
      [100, 0],
      [101, 1],
    ],
  );

  it('do not include the beginning of a log, which may have expired', () => {
    const verdict = auditScript(['0 a 0.0 -', onEach('ab', 100)]);
    assert.deepEqual(findingsOf('events-missing', verdict), []);
    assert.ok(
      verdict.notes.includes(
        'The beginning of the log has expired or was not read for hsm-aaaaaaaaaaa. Those events are not counted as missing.',
      ),
    );
  });

  tableTest(
    'do not include a gap whose events are known not to have been fetched',
    ([hsm, at]: readonly [string, number]) => {
      const [from, to] = [atSecond(at), atSecond(at + 0.5)];
      const leftOut = [{ cause: 'unfetched', hsm: hsmIdOf(hsm), from, to } as const];
      const logs = logsOf([gapLines('a', 100)]).map((log) => ({ ...log, leftOut }));
      return detectorFindings(gapsInLogs, contextOfLogs(logs)).length;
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
    const verdict = auditScript([gapLines('a', 100), gapLines('b', 110)], { isMixed: true });
    assert.equal(
      untestedReason('events-missing', verdict),
      'The logs do not say which HSM wrote each event.',
    );
  });
});

describe('gaps in a log whose HSMs are guessed from session handles', () => {
  const script = [
    gapLines('a', 100, 2),
    gapLines('b', 100),
    onEach('ab', 200),
    gapLines('a', 90_000),
  ];
  const auditGuessedHsms = (rules = {}) => auditScript(script, { isGuessed: true, rules });

  it('are one low finding that says the log may be an excerpt', () => {
    const { incidents, changes } = auditGuessedHsms();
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
      [decideGate(auditGuessedHsms(), 'high'), decideGate(auditGuessedHsms(), 'critical')],
      ['fail', 'pass'],
    );
    const exceptions = [{ rule: 'events-missing', reason: 'An excerpt', until: '2026-12-31' }];
    assert.equal(decideGate(auditGuessedHsms({ exceptions }), 'low'), 'pass');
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
    const { incidents, changes } = auditGuessedHsms({ reviews });
    assert.deepEqual([incidents.length, changes.length], [0, 1]);
  });

  it('are excused by an exception that names their HSMs as version 0.3.0 did', () => {
    const auditWithException = (...hsm: string[]) =>
      auditGuessedHsms({
        exceptions: [
          { rule: 'events-missing', where: { hsm }, reason: 'Known', until: '2026-12-31' },
        ],
      });
    assert.equal(decideGate(auditWithException('all 0xa', 'all 0xb'), 'high'), 'pass');
    assert.equal(decideGate(auditWithException('all 0xa', 'other 0xb'), 'high'), 'fail');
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
    assert.equal(decideGate(auditGuessedHsms({ reviews }), 'high'), 'pass');
    assert.equal(decideGate(auditGuessedHsms({ reviews: reviews.slice(0, 1) }), 'high'), 'fail');
  });
});

describe('the row for a gap or a silence', () => {
  it('has the columns “hsm” and “by” for exceptions to match', () => {
    const row = buildAbsenceRow({ timeUsecs: 1, lastUsecs: 2, hsm: 'hsm-a', by: 'bob' }, []);
    assert.deepEqual(
      ['hsm', 'by', 'user'].map((column) => row.value(column)),
      ['hsm-a', 'bob', undefined],
    );
    assert.deepEqual(row.involved, { users: ['bob'], hsms: ['hsm-a'] });
  });
});

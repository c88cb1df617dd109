import assert from 'node:assert/strict';
import { aDay, anHour, times } from '../scenarios/scenario';
import { gap } from '../scriptedAudit';
import { second } from './contexts';
import { outcomes } from './departures/departures';
import {
  findingsOf,
  teamRule,
  newKey,
  onEach,
  untested,
  verdictFor,
  type Script,
  type ScriptScope,
} from './scripts';

function judged(table: string, where: object, script: Script, scope?: ScriptScope) {
  const verdict = verdictFor(script, { ...scope, rules: teamRule(table, where) });
  const { cause, reason = '' } = verdict.notTested.find(({ rule }) => rule.id === 'own') ?? {};
  return { cause, reason, found: findingsOf('own', verdict).length };
}

const tenDays: Script = [onEach('ab', 0, '1.1 LOGIN bob'), onEach('ab', 10 * aDay)];
const [mixed, part] = [
  'The logs do not say which HSM wrote each event.',
  'It needs the whole log, and only a part is loaded.',
];

describe('a team’s rule that the log cannot decide', () => {
  const columns = [
    ['users', { silence: { atLeast: '1d' } }, mixed, part],
    ['cluster', { officers: 1 }, mixed, part],
    ['cluster', { hsms: 1 }, mixed, part],
    ['users', { missingOn: 1 }, mixed, ''],
    ['actions', { takenIn: false }, mixed, part],
    ['actions', { approvals: 0 }, mixed, ''],
    ['logins', { user: 'bob' }, '', ''],
  ] as const;
  for (const [table, where, ...reasons] of columns)
    it(`says whether ${Object.keys(where).join()} needs separate HSMs and the whole log`, () => {
      assert.deepEqual(
        [{ isMixed: true }, { isPart: true }].map(
          (scope) => judged(table, where, tenDays, scope).reason,
        ),
        reasons,
      );
    });

  it('needs the names of the HSMs only to count or compare them', () => {
    const script = [...tenDays, onEach('ab', 100), onEach('ab', 200)];
    const open = columns.filter(
      ([table, where]) => judged(table, where, script, { isGuessed: true }).reason === mixed,
    );
    assert.deepEqual(
      open.flatMap(([, where]) => Object.keys(where)),
      ['hsms', 'missingOn', 'takenIn'],
    );
  });

  it('needs the log from the first day to count admins, and two HSMs to compare HSMs', () => {
    assert.deepEqual(
      [
        judged('cluster', { officers: 1 }, tenDays),
        judged('users', { missingOn: 1 }, [onEach('a', 0)]),
      ].map(({ cause, reason }) => `${cause}: ${reason}`),
      [
        'log: It needs the complete log from the cluster’s first day.',
        'log: It needs the logs of at least two HSMs.',
      ],
    );
  });

  outcomes(
    'needs as much log after the last gap as the silence that it asks for',
    ([atLeast, script]: readonly [string, Script]) =>
      judged('users', { silence: { atLeast } }, [...tenDays, ...script]).reason,
    [
      [['10d', []], ''],
      [['20d', []], 'It needs 20 days of log without a gap, and the log has 10 days.'],
      [
        ['10d', gap(4 * aDay, 4 * aDay + 2, 'ab')],
        'It needs 10 days of log without a gap, and the log has 6 days.',
      ],
    ],
  );

  outcomes(
    'needs a log as long as the minimum HSM age that it asks for',
    (hsmAge: object) => judged('actions', { hsmAge }, tenDays).reason !== '',
    [
      [{ atLeast: '10d' }, false],
      [{ atLeast: '11d' }, true],
      [{ lessThan: '11d' }, false],
    ],
  );

  outcomes(
    'is untested for “takenIn” if the only HSM in the log extracts its new keys',
    (script: Script) =>
      judged('actions', { takenIn: false }, script).reason.includes('only one HSM'),
    [
      [[newKey(100, 7).slice(0, 2)], true],
      [[newKey(100, 7).slice(0, 1)], false],
      [[onEach('b', 0), newKey(100, 7), '200 b 0.0 END_MARKER_OPCODE'], false],
    ],
  );

  outcomes(
    'on quorumAge is tested only if a quorum was set before the end of the audited period',
    (to: number) =>
      judged('actions', { quorumAge: { atLeast: '1h' } }, [...tenDays, '100 a 1.1 SET_M_VALUE'], {
        to: second(to),
      }).reason,
    [
      [100, 'The log does not show that a quorum was set.'],
      [101, ''],
    ],
  );

  it('still reports the rows that do match', () => {
    const { found, reason } = judged(
      'actions',
      { opcode: 'extract_masked_object_user', takenIn: true },
      [...tenDays, newKey(100, 7)],
      { isPart: true },
    );
    assert.deepEqual([found, reason], [1, part]);
  });

  it('is untested with the cause “rule” if it has a value that cannot occur', () => {
    const { cause, found } = judged('actions', { opcode: 'no_such_command' }, tenDays);
    assert.deepEqual([cause, found], ['rule', 0]);
  });
});

describe('a built-in rule', () => {
  const script = [...tenDays, onEach('ab', 100), onEach('ab', 200)];
  const ids = [
    'events-missing',
    'deleted-user-login',
    'hsm-restarted',
    'hsm-restored',
    'clock-jumped',
    'hsm-silent',
    'few-hsms',
    'key-inserted',
    'short-lived-user',
    'unknown-command',
  ];
  const untestedIn = (scope: ScriptScope): readonly string[] => {
    const verdict = verdictFor(script, scope);
    return ids.filter((id) => untested(id, verdict) !== '');
  };

  it('on HSMs or deleted users is not tested in a log that mixes several HSMs', () => {
    assert.deepEqual(untestedIn({ isMixed: true }), ids.slice(0, -2));
  });

  it('that compares HSMs is not tested if their names are guessed', () => {
    assert.deepEqual(untestedIn({ isGuessed: true }), ['hsm-silent', 'few-hsms', 'key-inserted']);
  });

  it('is tested in a part of the log unless it is about gaps, deleted users or several HSMs', () => {
    assert.deepEqual(untestedIn({ isPart: true }), [
      'events-missing',
      'deleted-user-login',
      'hsm-silent',
      'few-hsms',
      'key-inserted',
    ]);
  });

  it('on a shortage of HSMs is not tested in the log of a single HSM', () => {
    assert.equal(
      untested('few-hsms', verdictFor([onEach('a', 0)])),
      'It needs the logs of at least two HSMs.',
    );
  });

  it('counts the period’s undecided commands only if just a part of the log is loaded', () => {
    const exports = [
      ...script,
      newKey(300, 7),
      [400, 2 * aDay].map((at) => `${at} a 1.1 WRAP_KEY 7`),
    ];
    assert.deepEqual(
      [false, true].map((isPart) =>
        untested('key-exported', verdictFor(exports, { isPart, from: second(aDay) })),
      ),
      [
        '',
        'Only the whole log can show whether this is routine. Such commands in the loaded part: 1.',
      ],
    );
  });
});

describe('responses that cannot be read', () => {
  it('give a not-audited finding, and the other rules are still tested', () => {
    const verdict = verdictFor([times(5, (at) => `${at} a 1.1 GENERATE_KEY ${at + 1}`)], {
      edit: (text) => text.replace('0:HSM Return: SUCCESS', '?'),
    });
    assert.equal(untested('shared-account', verdict), '');
    assert.ok(verdict.findings.some(({ rule }) => rule.id === 'not-audited'));
  });
});

describe('the notes on a log group', () => {
  const notes = (script: Script, scope?: ScriptScope) =>
    verdictFor([...tenDays, ...script], scope).notes;

  it('say until when silences are measured, unless only a part is loaded', () => {
    const readAt = second(10 * aDay + 3 * anHour);
    assert.deepEqual(notes([], { readAt }), [
      'The log group has no later event, so silences are measured until 2026-03-12 11:00 UTC.',
    ]);
    assert.deepEqual(notes([], { readAt, isPart: true }), [
      'Only a part of the logs is loaded, so findings that the rest could explain are left out.',
    ]);
  });

  it('name the HSMs whose events have not arrived yet', () => {
    assert.deepEqual(notes([onEach('a', 10 * aDay + 600)], { readAt: second(10 * aDay + 660) }), [
      'From 2026-03-12 08:00:00 UTC on, the checks of key copies, session keys, approvals, silences and differences between HSMs are waiting for the events of hsm-bbbbbbbbbbb, for at most 1 hour.',
    ]);
  });

  it('count the commands of the audited period whose sender has no name', () => {
    const script = [
      newKey(100, 7, 'GENERATE_KEY', 5),
      newKey(2 * aDay, 8, 'GENERATE_KEY', 5),
      newKey(2 * aDay + 60, 9, 'GENERATE_KEY', 5),
      newKey(4 * aDay, 10),
    ];
    assert.deepEqual(notes(script, { from: second(aDay) }), [
      'The log does not show who sent 2 commands on keys and users.',
    ]);
  });

  it('do not call the beginning expired if only a part is loaded', () => {
    assert.equal(notes(['-1 a 0.0 -'], { isPart: true }).length, 1);
  });
});

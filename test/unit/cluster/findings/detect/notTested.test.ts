import assert from 'node:assert/strict';
import { daySeconds, hourSeconds, times } from '../scenarios/scenario';
import { gap } from '../scriptedAudit';
import { atSecond } from './contexts';
import { tableTest } from './departures/departures';
import {
  findingsOf,
  teamRule,
  newKey,
  onEach,
  untestedReason,
  auditScript,
  type Script,
  type ScriptScope,
} from './scripts';

function applyTeamRule(table: string, where: object, script: Script, scope?: ScriptScope) {
  const verdict = auditScript(script, { ...scope, rules: teamRule(table, where) });
  const { cause, reason = '' } = verdict.notTested.find(({ rule }) => rule.id === 'own') ?? {};
  return { cause, reason, findingCount: findingsOf('own', verdict).length };
}

const tenDays: Script = [onEach('ab', 0, '1.1 LOGIN bob'), onEach('ab', 10 * daySeconds)];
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
          (scope) => applyTeamRule(table, where, tenDays, scope).reason,
        ),
        reasons,
      );
    });

  it('needs the names of the HSMs only to count or compare them', () => {
    const script = [...tenDays, onEach('ab', 100), onEach('ab', 200)];
    const open = columns.filter(
      ([table, where]) => applyTeamRule(table, where, script, { isGuessed: true }).reason === mixed,
    );
    assert.deepEqual(
      open.flatMap(([, where]) => Object.keys(where)),
      ['hsms', 'missingOn', 'takenIn'],
    );
  });

  it('needs the log from the first day to count admins, and two HSMs to compare HSMs', () => {
    assert.deepEqual(
      [
        applyTeamRule('cluster', { officers: 1 }, tenDays),
        applyTeamRule('users', { missingOn: 1 }, [onEach('a', 0)]),
      ].map(({ cause, reason }) => `${cause}: ${reason}`),
      [
        'log: It needs the complete log from the cluster’s first day.',
        'log: It needs the logs of at least two HSMs.',
      ],
    );
  });

  tableTest(
    'needs as much log after the last gap as the silence that it asks for',
    ([atLeast, script]: readonly [string, Script]) =>
      applyTeamRule('users', { silence: { atLeast } }, [...tenDays, ...script]).reason,
    [
      [['10d', []], ''],
      [['20d', []], 'It needs 20 days of log without a gap, and the log has 10 days.'],
      [
        ['10d', gap(4 * daySeconds, 4 * daySeconds + 2, 'ab')],
        'It needs 10 days of log without a gap, and the log has 6 days.',
      ],
    ],
  );

  tableTest(
    'needs a log as long as the minimum HSM age that it asks for',
    (hsmAge: object) => applyTeamRule('actions', { hsmAge }, tenDays).reason !== '',
    [
      [{ atLeast: '10d' }, false],
      [{ atLeast: '11d' }, true],
      [{ lessThan: '11d' }, false],
    ],
  );

  tableTest(
    'is untested for “takenIn” if the only HSM in the log extracts its new keys',
    (script: Script) =>
      applyTeamRule('actions', { takenIn: false }, script).reason.includes('only one HSM'),
    [
      [[newKey(100, 7).slice(0, 2)], true],
      [[newKey(100, 7).slice(0, 1)], false],
      [[onEach('b', 0), newKey(100, 7), '200 b 0.0 END_MARKER_OPCODE'], false],
    ],
  );

  tableTest(
    'on quorumAge is tested only if a quorum was set before the end of the audited period',
    (to: number) =>
      applyTeamRule(
        'actions',
        { quorumAge: { atLeast: '1h' } },
        [...tenDays, '100 a 1.1 SET_M_VALUE'],
        {
          to: atSecond(to),
        },
      ).reason,
    [
      [100, 'The log does not show that a quorum was set.'],
      [101, ''],
    ],
  );

  it('still reports the rows that do match', () => {
    const { findingCount, reason } = applyTeamRule(
      'actions',
      { opcode: 'extract_masked_object_user', takenIn: true },
      [...tenDays, newKey(100, 7)],
      { isPart: true },
    );
    assert.deepEqual([findingCount, reason], [1, part]);
  });

  it('is untested with the cause “rule” if it has a value that cannot occur', () => {
    const { cause, findingCount } = applyTeamRule(
      'actions',
      { opcode: 'no_such_command' },
      tenDays,
    );
    assert.deepEqual([cause, findingCount], ['rule', 0]);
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
    const verdict = auditScript(script, scope);
    return ids.filter((id) => untestedReason(id, verdict) !== '');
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
      untestedReason('few-hsms', auditScript([onEach('a', 0)])),
      'It needs the logs of at least two HSMs.',
    );
  });

  it('counts the period’s undecided commands only if just a part of the log is loaded', () => {
    const exports = [
      ...script,
      newKey(300, 7),
      [400, 2 * daySeconds].map((at) => `${at} a 1.1 WRAP_KEY 7`),
    ];
    assert.deepEqual(
      [false, true].map((isPart) =>
        untestedReason(
          'key-exported',
          auditScript(exports, { isPart, from: atSecond(daySeconds) }),
        ),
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
    const verdict = auditScript([times(5, (at) => `${at} a 1.1 GENERATE_KEY ${at + 1}`)], {
      edit: (text) => text.replace('0:HSM Return: SUCCESS', '?'),
    });
    assert.equal(untestedReason('shared-account', verdict), '');
    assert.ok(verdict.findings.some(({ rule }) => rule.id === 'not-audited'));
  });
});

describe('the notes on a log group', () => {
  const notes = (script: Script, scope?: ScriptScope) =>
    auditScript([...tenDays, ...script], scope).notes;

  it('say until when silences are measured, unless only a part is loaded', () => {
    const readAtUsecs = atSecond(10 * daySeconds + 3 * hourSeconds);
    assert.deepEqual(notes([], { readAtUsecs }), [
      'The log group has no later event, so silences are measured until 2026-03-12 11:00 UTC.',
    ]);
    assert.deepEqual(notes([], { readAtUsecs, isPart: true }), [
      'Only a part of the logs is loaded. The rest could explain some of the findings, or reveal others.',
    ]);
  });

  it('name the HSMs whose events have not arrived yet', () => {
    assert.deepEqual(
      notes([onEach('a', 10 * daySeconds + 600)], { readAtUsecs: atSecond(10 * daySeconds + 660) }),
      [
        'From 2026-03-12 08:00:00 UTC on, the checks of key copies, session keys, approvals, silences and differences between HSMs are waiting for the events of hsm-bbbbbbbbbbb, for at most 1 hour.',
      ],
    );
  });

  it('count the commands of the audited period whose sender has no name', () => {
    const script = [
      newKey(100, 7, 'GENERATE_KEY', 5),
      newKey(2 * daySeconds, 8, 'GENERATE_KEY', 5),
      newKey(2 * daySeconds + 60, 9, 'GENERATE_KEY', 5),
      newKey(4 * daySeconds, 10),
    ];
    assert.deepEqual(notes(script, { from: atSecond(daySeconds) }), [
      'The log does not show who sent 2 commands on keys and users.',
    ]);
  });

  it('do not call the beginning expired if only a part is loaded', () => {
    assert.equal(notes(['-1 a 0.0 -'], { isPart: true }).length, 1);
  });
});

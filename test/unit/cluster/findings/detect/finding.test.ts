import assert from 'node:assert/strict';
import { runDetectors } from '../../../../../src/cluster/findings/detect/detection';
import {
  actsOf,
  evidenceOf,
  weighHarm,
  hasActs,
  listInvolved,
  isNotable,
  laterRowsOf,
  listReasons,
  findingStartUsecs,
  withRows,
} from '../../../../../src/cluster/findings/detect/finding';
import {
  groupOfOne,
  type Observation,
  type ObservationGroup,
} from '../../../../../src/cluster/findings/detect/observations';
import { toEventRef } from '../../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../../src/log/collections/slices';
import { activity, atHour, finding, hoursOf, row } from '../madeUpFindings';
import { daySeconds } from '../scenarios/scenario';
import { atSecond } from './contexts';
import { tableTest } from './departures/departures';
import { contextOfScript, findingsOf, newKey, onEach, auditScript, type Script } from './scripts';

describe('a finding that loses rows', () => {
  const whole = finding('refused-logins', [1, 2, 3], {
    beganUsecs: atHour(0),
    occasions: () => 4,
    isOngoing: true,
    level: 'high',
  });
  const afterSlicing = (from: number, to: number) => {
    const part = withRows(whole, whole.rows.slice(from, to));
    return [findingStartUsecs(part), part.occasions?.(), part.isOngoing, part.level];
  };

  it('starts at its next row, and no longer counts occasions, if its first row is removed', () => {
    assert.deepEqual(afterSlicing(1, 3), [atHour(2), undefined, true, 'high']);
  });

  it('is no longer ongoing, and returns to its normal level, if its last row is removed', () => {
    assert.deepEqual(afterSlicing(0, 2), [atHour(0), 4, false, 'medium']);
  });
});

describe('a finding', () => {
  it('cites the events of its first and last row', () => {
    assert.deepEqual(evidenceOf(finding('key-exported', [1, 2, 3])), [row(1).event, row(3).event]);
  });

  it('involves each user, key, HSM and login once', () => {
    const [one, other] = [1, 2].map((timeUsecs) => ({
      user: 'bob',
      timeUsecs,
      event: toEventRef(0, timeUsecs),
    }));
    const rows = [
      row(1, { users: ['bob', undefined], keys: ['7'], hsms: ['a'], login: one }),
      row(2, { users: ['bob', 'carol'], keys: ['7', '8'], hsms: ['a', 'b'], login: { ...one! } }),
      row(3, { login: other }),
      row(4),
    ];
    assert.deepEqual(listInvolved({ rows }), {
      users: ['bob', 'carol'],
      keys: ['7', '8'],
      hsms: ['a', 'b'],
      logins: [one, other],
    });
  });

  it('leaves out the reasons that do not apply', () => {
    assert.deepEqual(
      listReasons(
        finding('key-exported', [1], { why: () => ['One.', '', false, undefined, 'Two.'] }),
      ),
      ['One.', 'Two.'],
    );
  });

  it('is notable if it is serious, or is rated low only because it shares a login with another finding', () => {
    const all = [
      { level: 'medium' },
      { level: 'low', lowered: ['same-login'] },
      { level: 'low', lowered: ['repeat'] },
    ] as const;
    assert.deepEqual(
      all.map((more) => isNotable(finding('key-exported', [1], more))),
      [true, true, false],
    );
  });

  it('lists its later occasions only if it is above low, even after it is trimmed to the period', () => {
    const laterRows = () => [row(30)];
    const [serious, low] = (['high', 'low'] as const).map((level) =>
      finding('key-exported', [1], { level, laterRows }),
    );
    const all = [serious!, low!, finding('key-exported', [2], { whole: serious })];
    assert.deepEqual(
      all.map((one) => hoursOf(laterRowsOf(one))),
      [[30], [], [30]],
    );
  });

  it('is about commands unless it concerns logins, failures or HSMs that differ', () => {
    const verbs = (['export', 'login', 'fail'] as const).map((verb) => ({
      activity: activity('bob', verb, 'cluster'),
    }));
    assert.deepEqual([...verbs, { question: 'differing' as const }].map(hasActs), [
      true,
      false,
      false,
      false,
    ]);
  });
});

describe('the harm score of a finding', () => {
  const findingOfRule = (id: string, ...script: Script) =>
    atOnce(runDetectors(contextOfScript([onEach('ab', 0, '1.1 LOGIN bob'), ...script]))).find(
      ({ rule }) => rule.id === id,
    ) ?? assert.fail(id);

  tableTest(
    'is the weight of its rule, or 1 if a high rule has no weight',
    (id: Parameters<typeof finding>[0]) => weighHarm(finding(id, [1])),
    [
      ['key-exported', 2],
      ['surge', -1],
      ['events-missing', 1],
      ['clock-jumped', 0],
    ],
  );

  it('is at most 0 if it was harmless', () => {
    assert.deepEqual(
      (['burst', 'surge'] as const).map((id) =>
        weighHarm(finding(id, [1], { lowered: ['harmless'] })),
      ),
      [0, -1],
    );
  });

  tableTest(
    'is 0 for a deletion if each key was less than a day old',
    (created: number) => {
      const deletions = [7, 8].map((key) =>
        onEach('ab', 2 * daySeconds + key - 8, `1.1 TOMBSTONE_OBJECT ${key}`),
      );
      return weighHarm(
        findingOfRule('key-deleted', newKey(1.5 * daySeconds, 7), newKey(created, 8), ...deletions),
      );
    },
    [
      [daySeconds + 1, 0],
      [daySeconds, 2],
    ],
  );

  it('is not 0 for the deletion of a key of unknown age, or the export of a new key', () => {
    const exported = findingOfRule('key-exported', newKey(100, 7), '200 a 1.1 WRAP_KEY 7');
    assert.deepEqual(
      [
        weighHarm(findingOfRule('key-deleted', onEach('ab', 100, '1.1 TOMBSTONE_OBJECT 7'))),
        weighHarm(exported),
      ],
      [2, 2],
    );
    assert.deepEqual(
      [exported, { ...exported, question: 'differing' as const }].map((one) => actsOf(one).length),
      [1, 0],
    );
  });
});

describe('a finding from a source other than the audit log', () => {
  const rule = 'log-changed';
  const script = [onEach('a', 0), onEach('a', 100)];
  const observedFindings = (more: Partial<Observation>) => {
    const observations = [
      { rule, subject: 'a', headline: 'Changed', sentence: 'It changed.', ...more },
    ];
    return findingsOf(
      more.rule ?? rule,
      auditScript(script, {
        observed: [{ rules: [rule], groups: () => observations.map(groupOfOne) }],
      }),
    );
  };
  const groupFinding = (...subjects: readonly string[]) => {
    const members = subjects.map((subject) => ({ subject }));
    const group: ObservationGroup = {
      rule,
      members,
      sure: 'inferred',
      describe: () => ({ headline: '', sentence: '' }),
    };
    return findingsOf(
      rule,
      auditScript(script, {
        observed: [{ rules: [rule], groups: () => [group] }],
      }),
    )[0];
  };

  it('has the text, the level and the reason that its source gives', () => {
    const [one] = observedFindings({ level: 'low', why: 'Because.' });
    assert.deepEqual(
      [one?.headline, one?.sentence, one?.level, one?.why, one?.sure],
      ['Changed', 'It changed.', 'low', 'Because.', 'recorded'],
    );
  });

  it('involves its user, key and HSM, but is not linked to other findings by them', () => {
    const [one] = observedFindings({ user: 'bob', key: '7', hsm: 'hsm-a' });
    assert.deepEqual(
      [one?.involvement, one?.plain.joins],
      [{ users: ['bob'], keys: ['7'], hsms: ['hsm-a'], logins: [] }, 'none'],
    );
  });

  it('is dated only if it has a time, and is otherwise placed at the end of the log', () => {
    assert.deepEqual(
      [atSecond(50), undefined]
        .flatMap((timeUsecs) => observedFindings({ timeUsecs }))
        .map(({ timeUsecs, plain }) => [timeUsecs, plain.anchor]),
      [
        [atSecond(50), { subject: 'a', isDated: true, isGroup: false }],
        [atSecond(100), { subject: 'a', isDated: false, isGroup: false }],
      ],
    );
  });

  it('gets its incident id from all its subjects, whatever their order', () => {
    const [one, same, other] = [
      groupFinding('a', 'b'),
      groupFinding('b', 'a'),
      groupFinding('a', 'c'),
    ].map((found) => found?.incident);
    assert.deepEqual([one === same, one === other], [true, false]);
  });

  it('has its rule listed as not tested only if the source gives a reason', () => {
    const causes = ['', 'Not read.'].map((reason) => {
      const observed = [{ rules: [rule], notTested: [{ rule, reason }] }];
      return auditScript(script, { observed }).notTested.find((one) => one.rule.id === rule)?.cause;
    });
    assert.deepEqual(causes, [undefined, 'log']);
  });

  it('is dropped if it names a rule that applies to audit log events', () => {
    assert.deepEqual(observedFindings({ rule: 'key-exported' }), []);
  });
});

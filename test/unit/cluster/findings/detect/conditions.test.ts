import assert from 'node:assert/strict';
import { applyConditions } from '../../../../../src/cluster/findings/detect/conditions';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { atOnce } from '../../../../../src/log/collections/slices';
import { daySeconds, times } from '../scenarios/scenario';
import { secondOf } from './contexts';
import { tableTest } from './departures/departures';
import {
  contextOfScript,
  findingsOf,
  newKey,
  onEach,
  teamRule,
  auditScript,
  type Script,
} from './scripts';

/** What the condition of one rule finds, before any later stage. */
function conditionFindings(id: string, script: Script, rules: object = {}) {
  const selected = readRules(JSON.stringify(rules)).rules.filter((rule) => rule.id === id);
  const { findings } = atOnce(applyConditions(selected, contextOfScript(script, { rules })));
  return findings.map((one) => ({ ...one, ...one.describe(one.rows), why: one.why?.(one.rows) }));
}

const logins = [onEach('ab', 0, '1.1 LOGIN bob'), onEach('ab', 1, '2.1 LOGIN carol')];

describe('a team’s rule', () => {
  it('gives one finding for each matching row, with the rule’s title as the headline', () => {
    const all = conditionFindings(
      'own',
      [...logins, '60 a 3.1 LOGIN bob'],
      teamRule('logins', { user: 'bob' }),
    );
    assert.deepEqual(
      all.map(({ headline, sentence, isByCondition, anchor }) => [
        headline,
        sentence,
        isByCondition,
        anchor,
      ]),
      times(2, () => ['Seen', 'bob logged in to hsm-aaaaaaaaaaa.', true, undefined]),
    );
  });

  it('raises the level of rows that match its “raise” condition, also for a key in hexadecimal', () => {
    const raise = { level: 'critical', where: { key: '0x8' } };
    const script = [...logins, '50 a 1.1 WRAP_KEY 7', '60 a 1.1 WRAP_KEY 8'];
    assert.deepEqual(
      conditionFindings('own', script, teamRule('actions', { opcode: 'wrap_key' }, { raise })).map(
        ({ level }) => level,
      ),
      ['medium', 'critical'],
    );
  });

  it('is reported as untested if its “raise” condition has a value that cannot occur', () => {
    const rules = teamRule(
      'actions',
      { by: 'bob' },
      { raise: { level: 'high', where: { opcode: 'no_such_command' } } },
    );
    const verdict = auditScript([...logins, '50 a 1.1 WRAP_KEY 7'], { rules });
    assert.deepEqual(
      [findingsOf('own', verdict), verdict.notTested.find(({ rule }) => rule.id === 'own')?.cause],
      [[], 'rule'],
    );
  });
});

describe('the condition of a built-in rule', () => {
  const everyExport = { levels: { 'key-exported': 'high' } };
  const wrap = (at: number, key: number, where = 'a 1.1'): string =>
    `${at} ${where} WRAP_KEY ${key}`;
  const keys = [...logins, newKey(10, 7), newKey(20, 8)];
  const adminLogins = (...seconds: readonly number[]): Script => [
    '0 a 1.1 LOGIN admin2',
    seconds.map((at, index) => `${at} a ${index + 2}.1 LOGIN admin`),
  ];

  it('gives “The rules file asks for every such finding” as its reason only if the rule also has a detector', () => {
    assert.deepEqual(
      [
        conditionFindings('key-exported', [...keys, wrap(100, 7)], everyExport)[0]?.why,
        conditionFindings('shared-account', adminLogins(100)).map(({ why }) => why),
      ],
      ['The rules file asks for every such finding.', [undefined]],
    );
  });

  it('counts the work of one sender on several HSMs together', () => {
    assert.deepEqual(
      conditionFindings(
        'key-exported',
        [...keys, wrap(100, 7), wrap(110, 8, 'b 1.1')],
        everyExport,
      ).map(({ rows }) => rows.length),
      [2],
    );
  });

  it('gives each sender its own finding, which can be merged with the others but is no repeat of them', () => {
    const [one, other] = conditionFindings(
      'key-exported',
      [...keys, wrap(100, 7), wrap(110, 8, 'a 2.1')],
      everyExport,
    );
    assert.ok(one?.mergeKey !== undefined && one.mergeKey === other?.mergeKey);
    assert.notEqual(one.repeatKey, other.repeatKey);
  });

  it('does not merge exports of session keys with exports of persistent keys', () => {
    const script = [
      ...keys,
      wrap(100, 7),
      '105 a 1.1 GENERATE_KEY 9',
      wrap(110, 9),
      '115 a 1.1 DESTROY_OBJECT 9',
    ];
    assert.equal(
      new Set(
        conditionFindings('key-exported', script, everyExport).map(({ mergeKey }) => mergeKey),
      ).size,
      2,
    );
  });

  tableTest(
    'separates commands by HSM and opcode unless they act on keys or users',
    (other: string) =>
      conditionFindings('initialised-again', [
        ...logins,
        `${2 * daySeconds} a 0.0 ZEROIZE`,
        `${2 * daySeconds + 60} ${other}`,
      ]).length,
    [
      ['a 0.0 ZEROIZE', 1],
      ['b 0.0 ZEROIZE', 2],
      ['a 0.0 INIT_TOKEN', 2],
    ],
  );

  it('gives a finding for each dormant user, and does not merge them', () => {
    const all = conditionFindings('dormant-user', [
      ...logins,
      '5 a 1.1 LOGOUT bob',
      '5 a 2.1 LOGOUT carol',
      onEach('ab', 100 * daySeconds),
    ]);
    assert.deepEqual(
      all.map(({ repeatKey, mergeKey, isByCondition }) => [repeatKey, mergeKey, isByCondition]),
      [
        ['bob', undefined, true],
        ['carol', undefined, true],
      ],
    );
  });

  it('says who logged in and how often', () => {
    const whoAndSentence = (...seconds: readonly number[]) =>
      conditionFindings('shared-account', adminLogins(...seconds)).map(({ who, sentence }) => [
        who,
        sentence,
      ]);
    assert.deepEqual(whoAndSentence(100), [['admin', 'admin logged in to hsm-aaaaaaaaaaa.']]);
    assert.deepEqual(whoAndSentence(100, 400, 700), [
      ['admin', 'admin logged in to hsm-aaaaaaaaaaa. This happened 3 times in 10 minutes.'],
    ]);
  });

  it('does not treat a later match as a repeat of one during the set-up', () => {
    const all = conditionFindings('shared-account', [
      '-1 a 0.0 INIT_TOKEN',
      ...adminLogins(100, 2 * daySeconds),
    ]);
    assert.deepEqual(
      all.map(({ repeatKey }) => repeatKey),
      [undefined, 'admin'],
    );
  });

  it('dates the finding about a user that an HSM lacks from its creation, and names the user', () => {
    const [one] = conditionFindings('user-on-some-hsms', [
      onEach('ab', 0, '1.1 LOGIN admin'),
      '100 a 1.1 CREATE_USER bob',
      onEach('ab', 5000),
    ]);
    assert.deepEqual([secondOf(one?.beganUsecs), one?.who], [100, 'bob']);
    assert.match(one?.headline ?? '', /^bob /);
  });

  it('adds the missing approval to the headline of a change to a user', () => {
    const script = [
      '0 a 1.1 LOGIN admin',
      '10 a 1.1 SET_M_VALUE',
      '100 a 1.1 CREATE_USER bob',
      onEach('a', 5000),
    ];
    const [one] = conditionFindings('user-without-quorum', script);
    assert.deepEqual(
      [one?.headline, one?.action],
      ['admin created bob without quorum approval', 'created bob without quorum approval'],
    );
    assert.doesNotMatch(
      conditionFindings('key-exported', [...keys, wrap(100, 7)], everyExport)[0]?.headline ??
        'quorum',
      /quorum/,
    );
  });
});

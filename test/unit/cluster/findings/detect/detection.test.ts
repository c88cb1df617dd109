import assert from 'node:assert/strict';
import { runDetectors } from '../../../../../src/cluster/findings/detect/detection';
import { listReasons, type Finding } from '../../../../../src/cluster/findings/detect/finding';
import { guidanceOf, ruleText } from '../../../../../src/cluster/findings/rules/ruleWording';
import { atOnce } from '../../../../../src/log/collections/slices';
import { keyList, verboseKey } from '../../../../fixtures/listings';
import { daySeconds, hourSeconds, times } from '../scenarios/scenario';
import { tableTest } from './departures/departures';
import {
  contextOfScript,
  listing,
  newCluster,
  newKey,
  onEach,
  type Script,
  type ScriptScope,
} from './scripts';

const allFindings = (script: Script, scope?: ScriptScope) =>
  atOnce(runDetectors(contextOfScript(script, scope)));
function firstFinding(id: string, script: Script, scope?: ScriptScope) {
  return allFindings(script, scope).find(({ rule }) => rule.id === id) ?? assert.fail(`No ${id}`);
}

const login = onEach('ab', 0, '1.1 LOGIN bob');
const exportOf = (key: number): Script => [
  newKey(10 * key, key),
  `${9 * daySeconds + key} a 1.1 WRAP_KEY ${key}`,
];

describe('what a detector finds', () => {
  it('is dropped if its rule is off, although the other rules of the detector are on', () => {
    const script = [
      login,
      `${2 * hourSeconds} a RESTART`,
      `${2 * hourSeconds} a 0.0 RESTORE_BEGIN`,
    ];
    const ids = (rules: object) => allFindings(script, { rules }).map(({ rule }) => rule.id);
    assert.deepEqual(
      [ids({}), ids({ levels: { 'hsm-restarted': 'off' } })],
      [['hsm-restarted', 'hsm-restored'], ['hsm-restored']],
    );
  });

  it('is explained by the description of its rule if the detector gives no reason', () => {
    const one = firstFinding('events-missing', [login, '10 a 0.0 -', onEach('a', 20)]);
    assert.deepEqual(listReasons(one), [ruleText(one.rule.description)]);
  });

  it('gives the set-up as a reason only if it is work on keys or users', () => {
    const script = [...newCluster, newKey(100, 7), '200 a 1.1 MADE_UP'];
    assert.deepEqual(
      ['key-created', 'unknown-command'].map((id) =>
        listReasons(firstFinding(id, script)).includes('It is part of the cluster’s set-up.'),
      ),
      [true, false],
    );
  });

  it('keeps its level during the set-up if it is about the log and not about work', () => {
    assert.equal(
      firstFinding('events-missing', [...newCluster, '20 a 0.0 -', onEach('a', 30)]).level,
      'high',
    );
  });

  it('can be merged with the finding for another sender’s export of the same key', () => {
    const script = [
      login,
      onEach('ab', 1, '2.1 LOGIN carol'),
      ...exportOf(7),
      `${9 * daySeconds + 60} a 2.1 WRAP_KEY 7`,
    ];
    const keys = allFindings(script).flatMap(({ rule, mergeKey }) =>
      rule.id === 'key-exported' ? [mergeKey] : [],
    );
    assert.ok(keys[0] !== undefined);
    assert.deepEqual(keys, [keys[0], keys[0]]);
  });

  it('is never merged with other findings if it is about work that stopped', () => {
    const work = times(200, (at) => [
      `${at * hourSeconds + 10} a 1.1 GENERATE_KEY ${at + 1}`,
      `${at * hourSeconds + 11} a 1.1 DESTROY_OBJECT ${at + 1}`,
    ]);
    const { activity, mergeKey } = firstFinding('routine-stopped', [
      login,
      ...work,
      onEach('ab', 11 * daySeconds),
    ]);
    assert.deepEqual([activity?.object, mergeKey], ['session keys', undefined]);
  });
});

describe('a burst', () => {
  const exports = [login, ...times(10, (at) => exportOf(at + 1)).flat()];
  const ownGuidance = (one: Finding) => one.describe(one.rows).guidance;
  const adviceOf = (id: 'key-exported' | 'surge') => guidanceOf(contextOfScript([login]).rule(id)!);

  it('of exports is also covered by an exception for key-exported, and has that rule’s advice', () => {
    const one = firstFinding('burst', exports);
    assert.deepEqual(
      [one.alsoExcusedBy, ownGuidance(one)],
      ['key-exported', adviceOf('key-exported')],
    );
  });

  it('of new keys has the advice for a surge', () => {
    const script = [
      login,
      newKey(daySeconds, 500),
      ...times(120, (at) => newKey(9 * daySeconds + 5 * at, at + 1)),
    ];
    assert.deepEqual(ownGuidance(firstFinding('burst', script)), adviceOf('surge'));
  });

  it('has extra advice that the finding for a single new key does not get', () => {
    assert.equal(
      ownGuidance(firstFinding('key-created', [login, newKey(9 * daySeconds, 7)])),
      undefined,
    );
  });
});

describe('an exported key that a list shows', () => {
  const note = (id: string, attributes: object): string | undefined => {
    const listings = [
      listing(
        keyList([
          verboseKey(7, 'k7', 'bob', { ...attributes }),
          verboseKey(8, 'k8', 'bob', { 'wrap-with-trusted': true }),
        ]),
      ),
    ];
    return listReasons(
      firstFinding(id, [login, ...exportOf(7), ...exportOf(8)], { listings }),
    ).find((one) => one.includes('key list'));
  };

  tableTest(
    'gets a note that any key can wrap it, if it is extractable and lacks wrap-with-trusted',
    (attributes: object) => note('key-exported', attributes),
    [
      [
        {},
        'The key list shows that any wrapping key can export key k7 7: wrap-with-trusted is not set.',
      ],
      [{ extractable: false }, undefined],
      [{ 'wrap-with-trusted': true }, undefined],
      [{ 'wrap-with-trusted': undefined }, undefined],
    ],
  );

  it('gets no note on wrapping keys in the finding about its creation', () => {
    assert.equal(note('key-created', {}), undefined);
  });
});

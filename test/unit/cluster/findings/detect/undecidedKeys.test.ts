import assert from 'node:assert/strict';
import type { NamedListing } from '../../../../../src/log/listings/listing';
import { keyList, plainKey, verboseKey } from '../../../../fixtures/listings';
import { daySeconds } from '../scenarios/scenario';
import { gap } from '../scriptedAudit';
import { tableTest } from './departures/departures';
import {
  listing,
  newCluster,
  newKey,
  onEach,
  teamRule,
  auditScript,
  type Script,
  type ScriptScope,
} from './scripts';

const tenDays: Script = [onEach('ab', 0, '1.1 LOGIN bob'), onEach('ab', 10 * daySeconds)];

describe('a rule on the current keys that cannot be decided', () => {
  const fromStart: Script = [...newCluster, newKey(100, 7), onEach('ab', 10 * daySeconds)];
  const older: Script = [...tenDays, newKey(100, 7), '200 a 2.1 LOGIN admin'];
  const untestedCause = (
    where: object,
    script: Script,
    listings: readonly NamedListing[] = [],
    scope?: ScriptScope,
  ) => {
    const { notTested } = auditScript(script, {
      ...scope,
      listings,
      rules: teamRule('currentKeys', where),
    });
    const { cause = 'tested', reason = '' } = notTested.find(({ rule }) => rule.id === 'own') ?? {};
    return `${cause}: ${reason}`;
  };
  const list = (at?: number, total = 1) =>
    listing(keyList([verboseKey(7, 'k7', 'bob')], total), at);
  const warnsOfUnknownKeys = (...args: Parameters<typeof untestedCause>): boolean =>
    untestedCause(...args).includes('may have keys that no event in the log names');

  it('asks for a key list if it tests what only a list shows', () => {
    assert.match(
      untestedCause({ label: 'k*', age: { atLeast: '1d' } }, fromStart),
      /^input: It cannot be decided for key 7\. It needs the output of “.*key list.*” from each crypto user\.$/,
    );
  });

  it('asks for a key list even if only one of its undecided conditions needs it', () => {
    const script = [
      ...newCluster,
      onEach('ab', daySeconds),
      onEach('ab', 100, '1.1 INSERT_MASKED_OBJECT_USER 7'),
    ];
    assert.match(untestedCause({ label: 'k*', age: { atLeast: '20d' } }, script), /^input: /);
  });

  it('is untested with the cause “input” only if no list of keys matches the log', () => {
    const lists = [plainKey(7, 'k7'), plainKey(99, 'k99')].map((key) => listing(keyList([key])));
    assert.deepEqual(
      lists.map((one) => untestedCause({ type: 'AES*' }, fromStart, [one]).split(':')[0]),
      ['log', 'input'],
    );
  });

  tableTest(
    'blames missing input for keys older than the log if it tests a label, and the log if it tests an age',
    (where: object) => untestedCause(where, tenDays).replace(/ It needs the output .*/, ''),
    [
      [
        { key: 7, age: { atLeast: '1d' }, lastExport: { atLeast: '1d' } },
        'log: The cluster may have keys that no event in the log names.',
      ],
      [{ key: 7, label: 'k*' }, 'input: The cluster may have keys that no event in the log names.'],
    ],
  );

  it('asks for key lists if the cluster may have keys that the log does not name', () => {
    assert.match(untestedCause({ key: 7 }, tenDays), /names\. It needs the output of/);
  });

  it('does not ask for a list for a condition that the log decides', () => {
    const script = [...fromStart, ...gap(daySeconds)];
    assert.equal(
      untestedCause(
        { owner: 'bob', age: { atLeast: '9.5d' }, lastExport: { atLeast: '9.5d' } },
        script,
      ),
      'log: It cannot be decided for key 7. Events that are not in the log may include an export.',
    );
  });

  tableTest(
    'warns of unknown keys in a new cluster only if some of its log is missing or mixed',
    ([script, scope]: readonly [Script, ScriptScope]) =>
      warnsOfUnknownKeys({ key: 7 }, script, [], scope),
    [
      [[fromStart, {}], false],
      [[fromStart, { isPart: true }], true],
      [[newCluster, { isMixed: true }], true],
      [[[fromStart.flat().filter((line) => !line.includes(' b '))], {}], true],
    ],
  );

  tableTest(
    'assumes that an unknown key is no older than the first gap',
    (atLeast: string) =>
      warnsOfUnknownKeys({ age: { atLeast } }, [
        ...fromStart,
        ...gap(2 * daySeconds),
        ...gap(6 * daySeconds),
      ]),
    [
      ['8d', true],
      ['8.1d', false],
    ],
  );

  tableTest(
    'rules out unknown keys once each crypto user has a complete list that is not older than the log',
    ([at, total]: readonly [number, number]) =>
      warnsOfUnknownKeys(
        { key: 7 },
        [...older, '-50 a 1.1 WRAP_KEY 6'],
        [listing(keyList([verboseKey(6, 'k6', 'bob')], total), at)],
      ),
    [
      [[-50, 1], false],
      [[-51, 1], true],
      [[daySeconds, 2], true],
    ],
  );

  tableTest(
    'needs the lists only of the owners that it names',
    (owner: string) => warnsOfUnknownKeys({ owner }, [...older, '300 a 3.1 LOGIN carol'], [list()]),
    [
      ['bob', false],
      ['carol', true],
    ],
  );

  it('needs a list even if the log shows no crypto user', () => {
    assert.ok(warnsOfUnknownKeys({ key: 7 }, ['0 a 1.1 LOGIN admin']));
  });
});

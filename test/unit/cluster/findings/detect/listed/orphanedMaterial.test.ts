import assert from 'node:assert/strict';
import type { NamedListing } from '../../../../../../src/log/listings/listing';
import { keyList, kmsArn, kmsCall, plainKey } from '../../../../../fixtures/listings';
import { daySeconds } from '../../scenarios/scenario';
import { atSecond } from '../contexts';
import { tableTest } from '../departures/departures';
import {
  eventLabels,
  findingsOf,
  listing,
  newKey,
  onEach,
  untestedReason,
  auditScript,
  type ScriptScope,
} from '../scripts';

const rule = 'kms-material-left';
const script = [
  onEach('ab', 0, '1.1 LOGIN kmsuser'),
  newKey(100, 7),
  newKey(200, 8),
  onEach('ab', 5 * daySeconds),
];
const call = (
  name: 'CreateKey' | 'DeleteKey',
  id: number,
  at: number,
  material = {},
  cluster = 'cluster-detectors22',
) => kmsCall(name, id, atSecond(at) / 1000, cluster, material);
const failure = (id: number, at: number, more = {}) =>
  call('DeleteKey', id, at, { deletionStatus: 'FAILURE', ...more });
const trail = (...Records: readonly object[]) => listing(JSON.stringify({ Records }));
const audit = (listings: readonly NamedListing[], scope?: ScriptScope) =>
  auditScript(script, { ...scope, listings });
const findingsFor = (...listings: readonly NamedListing[]) => findingsOf(rule, audit(listings));

describe('key material that AWS KMS could not delete', () => {
  it('is not reported for a deletion that succeeded', () => {
    assert.deepEqual(findingsFor(trail(call('DeleteKey', 1, 1000))), []);
  });

  it('is reported with the id of its KMS key', () => {
    const [one] = findingsFor(trail(failure(1, 1000)));
    assert.match(
      one?.headline ?? '',
      /^AWS KMS could not delete the material of KMS key 00000001\S*$/,
    );
    assert.deepEqual(
      [one?.sentence, one?.sure, one?.timeUsecs],
      [`${one?.headline}.`, 'recorded', atSecond(1000)],
    );
  });

  it('is tied to the key that kmsuser created at the time of CreateKey', () => {
    const verdict = audit([trail(call('CreateKey', 1, 100), failure(1, 1000))]);
    const [one] = findingsOf(rule, verdict);
    assert.match(one?.headline ?? '', / \(inferred to be key 7\)$/);
    assert.deepEqual([one?.keys, eventLabels(verdict, one?.events)], [['7'], ['a 100']]);
  });

  it('is tied to the handle in the CloudTrail event, even if the log lacks that key', () => {
    assert.deepEqual(findingsFor(trail(failure(1, 1000, { keyHandle: '99' })))[0]?.keys, ['99']);
  });

  it('is tied to the listed key that has its ARN as a label, rather than to the event’s handle', () => {
    const list = listing(keyList([plainKey(8, kmsArn(1))]));
    assert.deepEqual(findingsFor(trail(failure(1, 1000, { keyHandle: '99' })), list)[0]?.keys, [
      '8',
    ]);
  });

  it('is not tied to a key in a list that does not match the log', () => {
    assert.deepEqual(
      findingsFor(trail(failure(1, 1000)), listing(keyList([plainKey(99, kmsArn(1))])))[0]?.keys,
      [],
    );
  });

  it('is one finding for each day', () => {
    const all = findingsFor(
      trail(failure(1, 1000), failure(2, 9000), failure(3, daySeconds)),
    ).toSorted((one, other) => one.timeUsecs - other.timeUsecs);
    assert.deepEqual(
      all.map(({ count }) => count),
      [2, 1],
    );
    assert.equal(all[0]?.headline, 'AWS KMS could not delete the material of 2 KMS keys');
    assert.match(all[0].sentence, /of 2 KMS keys: .*00000001.*00000002.*\.$/);
  });
});

describe('the calls of AWS KMS', () => {
  const lookUp = (from: number, unread?: string) => ({
    ...trail(failure(1, 1000)),
    lookUp: {
      covered: unread === undefined ? [{ from: atSecond(from), to: Infinity }] : [],
      unread,
      isCut: false,
      historyFromUsecs: atSecond(from),
    },
  });

  it('do not activate the rules on lists of keys and users', () => {
    const { rulesWithoutInput } = audit([trail(failure(1, 1000))]);
    assert.deepEqual(
      [rule, 'key-gone', 'user-locked'].map((id) => rulesWithoutInput.some((one) => one.id === id)),
      [false, true, true],
    );
  });

  it('are not used if they are about several clusters', () => {
    const verdict = audit([
      trail(failure(1, 1000), call('CreateKey', 2, 100, {}, 'cluster-another2222')),
    ]);
    assert.equal(
      untestedReason(rule, verdict),
      'The CloudTrail events are of several clusters, and the logs do not name theirs.',
    );
  });

  it('leave the rule untested if CloudTrail could not be read', () => {
    assert.equal(
      untestedReason(rule, audit([lookUp(0, 'Access was denied.')])),
      'Access was denied.',
    );
  });

  tableTest(
    'leave the rule untested unless they reach back to the start of the period, or else of the log',
    ([known, from]: readonly [number, number]) =>
      untestedReason(rule, audit([lookUp(known)], { from: atSecond(from) })).includes(
        'only the last 90 days',
      ),
    [
      [[0, -Infinity], false],
      [[1, -Infinity], true],
      [[-100, -100], false],
      [[0, -100], true],
      [[500, 500], false],
      [[501, 500], true],
    ],
  );

  it('get a note only if they were looked up in CloudTrail and some were found', () => {
    assert.deepEqual(
      [lookUp(0), { ...lookUp(0), keyStoreCalls: [] }, trail(failure(1, 1000))].map(
        (one) => audit([one]).notes.filter((note) => note.startsWith('CloudTrail: ')).length,
      ),
      [1, 0, 0],
    );
  });
});

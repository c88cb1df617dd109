import assert from 'node:assert/strict';
import { ClusterNames } from '../../../../../src/cluster/record/names/clusterNames';
import { scriptedRecord, scriptStartUsecs } from '../../../../fixtures/cluster/scriptedLog';
import {
  keyList,
  kmsArn,
  kmsCall,
  namedListings,
  plainKey,
  verboseKey,
} from '../../../../fixtures/listings';

const record = scriptedRecord(
  '1 a 1.1 LOGIN kmsuser',
  '2 a 2.1 LOGIN bob',
  '100.5 a 1.1 GENERATE_KEY 7',
  '101 a 2.1 GENERATE_KEY 20',
  '200 a 1.1 GENERATE_KEY 8',
  '202 a 1.1 GENERATE_KEY 9',
  '300 a 1.1 GENERATE_KEY 10',
  '301 a 3.1 GENERATE_KEY 21',
  '400 a 1.1 TOMBSTONE_OBJECT 8',
  '500 a 1.1 TOMBSTONE_OBJECT 7',
  '600 a 1.1 GENERATE_KEY 7',
);
const cluster = 'cluster-aaaaaaaaaaa';
const timeMs = (second: number): number => scriptStartUsecs / 1000 + second * 1000;
const createKeyCall = (id: number, second: number, material?: object) =>
  kmsCall('CreateKey', id, timeMs(second), cluster, material);
const deleteKeyCall = (id: number, second: number, material?: object) =>
  kmsCall('DeleteKey', id, timeMs(second), cluster, material);

function namesOf(calls: readonly object[], files = {}): ClusterNames {
  return new ClusterNames(
    record,
    namedListings({ trail: JSON.stringify({ Records: calls }), ...files }),
  );
}
/** The handle of each KMS key, by its id. */
function pairedHandles(...calls: readonly object[]): readonly (number | bigint | undefined)[] {
  const names = namesOf(calls);
  return [1, 2].map((id) => names.findByLabel(kmsArn(id))[0]?.handle);
}

describe('the CloudTrail calls of AWS KMS', () => {
  it('label no key by a sender that only the copy of its deletion shows', () => {
    const copied = scriptedRecord(
      '1 a 1.1 LOGIN kmsuser',
      '1 b 2.1 -',
      '400 b 2.1 DESTROY_OBJECT 8',
      '401 a 1.1 DESTROY_OBJECT 8',
    );
    const trail = JSON.stringify({ Records: [deleteKeyCall(1, 400)] });
    assert.deepEqual(new ClusterNames(copied, namedListings({ trail })).findByLabel(kmsArn(1)), []);
  });

  it('label the one key that kmsuser created or deleted at that time', () => {
    assert.deepEqual(
      pairedHandles(createKeyCall(1, 100), createKeyCall(1, 100), deleteKeyCall(2, 401)),
      [7, 8],
    );
    const names = namesOf([createKeyCall(1, 100)]);
    assert.deepEqual(
      [150, 600].map((second) => names.text(7, timeMs(second) * 1000)),
      ['KMS key 00000001… (inferred) 7', '7'],
    );
    assert.match(names.notes[0]!.sentence, /has 1 of the 1 KMS keys.*inferred/);
  });

  for (const [when, calls] of Object.entries({
    'no event is near': [createKeyCall(1, 110)],
    'two events are near': [createKeyCall(1, 201)],
    'two calls are near': [createKeyCall(1, 100), createKeyCall(2, 102)],
    'an unknown user created a key too': [createKeyCall(1, 300)],
    'the creation and the deletion name two KMS keys': [
      createKeyCall(1, 100),
      deleteKeyCall(2, 500),
    ],
    'the creation and the deletion name two handles': [
      createKeyCall(1, 100),
      deleteKeyCall(1, 400),
    ],
    'the deletion failed': [deleteKeyCall(1, 400, { deletionStatus: 'FAILURE' })],
    'the handle is that of another user’s key': [createKeyCall(1, 150, { keyHandle: '20' })],
    'they are of two clusters': [
      createKeyCall(1, 100),
      kmsCall('CreateKey', 2, timeMs(600), 'cluster-b'),
    ],
  })) {
    it(`label no key if ${when}`, () =>
      assert.deepEqual(pairedHandles(...calls), [undefined, undefined]));
  }

  it('are matched by handle if an older event has one', () => {
    assert.deepEqual(
      pairedHandles(
        createKeyCall(1, 201, { keyHandle: '9' }),
        createKeyCall(2, 201, { keyHandle: '08' }),
      ),
      [9, 8],
    );
  });

  it('do not override a label from a key list', () => {
    const names = namesOf([createKeyCall(1, 600)], { keys: keyList([plainKey(7, 'listed')]) });
    assert.equal(names.label(7, timeMs(600) * 1000), 'listed');
  });

  it('are still read if a record is damaged', () => {
    const damaged = { ...createKeyCall(1, 100), additionalEventData: { backingKey: '{"keyH' } };
    assert.deepEqual(pairedHandles(damaged, { ...createKeyCall(2, 600), eventTime: 'never' }), [
      7,
      undefined,
    ]);
  });

  it('never result in advice to list the keys as kmsuser', () => {
    const keys = keyList([verboseKey(20, 'own', 'bob')]);
    const { notes } = new ClusterNames(record, namedListings({ keys }));
    assert.doesNotMatch(notes.map(({ sentence }) => sentence).join(), /kmsuser/);
  });
});

import assert from 'node:assert/strict';
import { ClusterNames } from '../../../../../src/cluster/record/names/clusterNames';
import { restrictToCluster } from '../../../../../src/cluster/record/names/keyStore';
import { buildNamedState } from '../../../../../src/cluster/record/names/namedState';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import {
  scriptedLogs,
  scriptedRecord,
  scriptStartUsecs,
} from '../../../../fixtures/cluster/scriptedLog';
import {
  cliAnswer,
  keyList,
  namedListings,
  plainKey,
  userList,
  verboseKey,
} from '../../../../fixtures/listings';

const daySeconds = 86_400;
const at = (second: number): number => scriptStartUsecs + second * 1e6;

/** Handle 7 is one key on 2 March and another from 4 March. Key 6 is deleted on 2 March. */
const record = scriptedRecord(
  '1 a 1.1 LOGIN bob',
  '2 a 1.1 GENERATE_KEY 7',
  '3 a 1.1 GENERATE_KEY 8',
  '4 a 1.1 GENERATE_KEY 6',
  '5 a 2.1 LOGIN eve',
  '6 a 2.1 GENERATE_KEY 9',
  '7 a 1.1 TOMBSTONE_OBJECT 6',
  `${daySeconds} a 1.1 TOMBSTONE_OBJECT 7`,
  `${2 * daySeconds} a 1.1 GENERATE_KEY 7`,
);

function namesOf(files: Readonly<Record<string, string>>): ClusterNames {
  return new ClusterNames(record, namedListings(files));
}
const notesOf = ({ notes }: ClusterNames): string =>
  notes.map(({ sentence }) => sentence).join('\n');

describe('the labels and names from key and user lists', () => {
  it('give each key that reuses a handle its own label', () => {
    const old = { 'a-2026-03-02': keyList([plainKey(7, 'old')]) };
    const texts = (names: ClusterNames) =>
      [2, 2 * daySeconds].map((second) => names.text(7, at(second)));
    assert.deepEqual(texts(namesOf(old)), ['old 7', '7']);
    assert.deepEqual(texts(namesOf({ b: keyList([plainKey(7, 'new')]) })), ['7', 'new 7']);
    const names = namesOf({ ...old, b: keyList([plainKey(7, 'new')]) });
    assert.deepEqual(
      Array.from(record.keys.withHandle(7), (lifetime) => names.keyOf(lifetime)?.label),
      ['old', 'new'],
    );
  });

  it('follow a key that was renamed, and keep the facts of other listings', () => {
    const names = namesOf({
      'b-2026-03-04': 'handle,label\n8,after',
      'a-2026-03-02': keyList([verboseKey(8, 'before', 'bob')]),
    });
    assert.equal(names.label(8, at(3)), 'before');
    const key = names.key(8, at(2 * daySeconds));
    assert.deepEqual([key?.label, key?.type, key?.match], ['after', 'AES-256', 'owner']);
    assert.equal(names.findByLabel('before')[0]?.handle, 8);
  });

  it('distinguish current keys, deleted keys and keys that are not in the log', () => {
    const keys = [8, 6, 5].map((handle) => verboseKey(handle, 'same', 'bob'));
    const names = namesOf({ 'a-2026-03-04': keyList(keys) });
    assert.deepEqual(
      names
        .findByLabel('SAME')
        .flatMap(({ handle, to }) => names.key(handle, Math.min(to - 1, Number.MAX_VALUE)) ?? [])
        .map(({ inLog, match }) => `${inLog} ${match}`),
      ['living owner', 'deleted owner', 'unseen handle'],
    );
    assert.deepEqual(names.findByLabel('sam'), []);
    assert.match(
      notesOf(names),
      /matches 1 of 3 current keys in the log, and 1 that the log deleted/,
    );
  });

  it('are not applied if the list matches no current key', () => {
    const names = namesOf({ a: keyList([plainKey(5, 'x'), plainKey(6, 'y')]) });
    assert.deepEqual([names.keysAt(at(5)), names.listings[0]?.isApplied], [[], false]);
    assert.match(notesOf(names), /no label is applied[^]*assumed to be the end of the log/);
  });

  it('are not applied if the list’s owners differ from the creators in the log', () => {
    const ownKey = verboseKey(8, 'own', 'bob');
    const other = verboseKey(9, 'other', 'bob');
    const foreign = namesOf({ a: keyList([ownKey, other, verboseKey(7, 'x', 'billing')]) });
    assert.deepEqual(foreign.keysAt(at(9)), []);
    assert.match(notesOf(foreign), /no label is applied: the owners/);
    const names = namesOf({ a: keyList([ownKey, other]) });
    assert.deepEqual([names.label(8, at(9)), names.label(9, at(9))], ['own', undefined]);
    assert.match(notesOf(names), /did not create them in the log: 9\./);
  });

  it('are not taken from a transcript whose prompts name another cluster', () => {
    const a = `bob@cluster-aaaaaaaaaaa > key list\n${keyList([plainKey(8, 'x')])}${userList({ username: 'bob' })}`;
    const namesIn = (cluster: string) =>
      new ClusterNames(
        record,
        namedListings({ a }).map((one) => restrictToCluster(one, cluster)),
      );
    assert.equal(namesIn('cluster-aaaaaaaaaaa').label(8, at(9)), 'x');
    const other = namesIn('cluster-bbbbbbbbbbb');
    assert.deepEqual([other.keysAt(at(9)), other.usersAt(at(9))], [[], []]);
    assert.match(notesOf(other), /prompts name another cluster, cluster-aaaaaaaaaaa/);
  });

  it('are assigned to the cluster in --cluster-id, which overrides the prompt', () => {
    const prompt = 'bob@cluster-aaaaaaaaaaa >';
    const a = `${prompt} help\n${prompt} key list --cluster-id cluster-bbbbbbbbbbb\n${keyList([plainKey(8, 'x')])}${prompt}`;
    const labelIn = (cluster: string) =>
      new ClusterNames(
        record,
        namedListings({ a }).map((one) => restrictToCluster(one, cluster)),
      ).label(8, at(9));
    assert.deepEqual(['cluster-aaaaaaaaaaa', 'cluster-bbbbbbbbbbb'].map(labelIn), [undefined, 'x']);
  });

  it('do not label a deleted key from a list that is much newer than the log', () => {
    const names = namesOf({ 'a-2026-08-01': keyList([plainKey(8, 'kept'), plainKey(6, 'new')]) });
    assert.deepEqual([names.label(8, at(9)), names.label(6, at(4))], ['kept', undefined]);
  });

  it('use the owner to choose between two keys that had one handle on the list’s day', () => {
    const reused = scriptedRecord(
      '1 a 1.1 LOGIN bob',
      '2 a 1.1 GENERATE_KEY 7',
      '3 a 1.1 TOMBSTONE_OBJECT 7',
      '500 a 2.1 LOGIN eve',
      '600 a 2.1 GENERATE_KEY 7',
    );
    const labels = (owner: string) => {
      const files = { 'a-2026-03-02': keyList([verboseKey(7, 'x', owner)]) };
      const names = new ClusterNames(reused, namedListings(files));
      return [names.text(7, at(2)), names.text(7, at(600))];
    };
    assert.deepEqual(
      [labels('bob'), labels('eve')],
      [
        ['x 7', '7'],
        ['7', 'x 7'],
      ],
    );
  });

  it('leave out a handle to which a table gives two labels', () => {
    const names = namesOf({ a: 'handle,label\n7,old\n8,same\n7,new\n8,same' });
    assert.deepEqual(
      [names.label(7, at(2 * daySeconds)), names.label(8, at(9))],
      [undefined, 'same'],
    );
    assert.match(names.listings[0]!.problems.join(), /more than one label.*The first is 7\./);
  });

  it('name a deleted key from the transcript of its ceremony', () => {
    assert.equal(namesOf({ a: cliAnswer({ key: plainKey(6, 'gone') }) }).label(6, at(4)), 'gone');
  });

  it('combine pages from several files, with a note if a list is incomplete or filtered', () => {
    const first = keyList([verboseKey(7, 'a', 'bob'), verboseKey(8, 'b', 'bob')], 3);
    assert.match(notesOf(namesOf({ first })), /has 2 of the 3 keys.*--max-items/);
    const names = namesOf({ first, second: keyList([verboseKey(5, 'c', 'bob')], 3) });
    const [list] = names.listings[1]?.lists ?? [];
    assert.deepEqual([list?.isWhole, list?.owners, names.label(5, at(1))], [true, ['bob'], 'c']);
    assert.match(notesOf(names), /For the others, run “cloudhsm-cli key list .*” as eve/);
    const filtered = `aws-cloudhsm > key list --filter attr.label=b\n${keyList([plainKey(8, 'b')])}`;
    assert.match(notesOf(namesOf({ filtered })), /made with --filter/);
    const continued = filtered.replace('list ', 'list \\\n  ');
    assert.match(notesOf(namesOf({ continued })), /made with --filter/);
  });

  it('show and find a KMS key by its id', () => {
    const id = '7d1f0c52-0000-4000-8000-00000000000a';
    const arn = `arn:aws:kms:eu-central-1:111122223333:key/${id}`;
    const names = namesOf({ a: keyList([plainKey(8, arn), plainKey(9, 'a\n\u202eb')]) });
    assert.equal(names.text(8, at(9)), 'KMS key 7d1f0c52… 8');
    assert.equal(names.text(9, at(9)), 'a\\n\\u202eb 9');
    for (const query of [arn, id, '7d1f0c52']) assert.equal(names.findByLabel(query).length, 1);
  });

  it('find a user in any case', () => {
    const names = namesOf({ a: userList({ username: 'bob', locked: 'true' }) });
    assert.equal(names.user('BOB', at(1))?.isLocked, true);
  });

  it('do not scan the log’s users and logins more often for a longer list', () => {
    const countScans = (length: number): number => {
      const names = Array.from({ length }, (_, number) => `u${number}`);
      const logs = scriptedLogs(...names.map((name, one) => `${one} a ${one}.1 LOGIN ${name}`));
      const users = userList(...names.map((username) => ({ username, locked: 'true' })));
      const countedRecord = new ClusterRecord(logs, undefined, namedListings({ users }));
      let count = 0;
      for (const member of ['users', 'logins'] as const) {
        const value = countedRecord[member];
        Object.defineProperty(countedRecord, member, { get: () => (count++, value) });
      }
      assert.equal(
        buildNamedState(countedRecord, countedRecord.lastUsecs).users.filter((user) => user.locked)
          .length,
        length,
      );
      return count;
    };
    assert.equal(countScans(40), countScans(2));
  });
});

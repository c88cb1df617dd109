import assert from 'node:assert/strict';
import type { NamedListing } from '../../../../../../src/log/listings/listing';
import {
  cliAnswer,
  keyList,
  plainKey,
  userList,
  verboseKey,
} from '../../../../../fixtures/listings';
import { daySeconds, times } from '../../scenarios/scenario';
import { gap } from '../../scriptedAudit';
import { tableTest } from '../departures/departures';
import {
  eventLabels,
  findingsOf,
  listing,
  newKey,
  onEach,
  untestedReason,
  type Script,
} from '../scripts';
import { audit, deletion, endSeconds, key, keysOf, list } from '../threeKeys';

describe('a listed key that the log deleted', () => {
  it('is reported with the deletion as evidence', () => {
    const verdict = audit([list([1, 2, 3], daySeconds)], [deletion(500, 3)]);
    const [one] = findingsOf('deleted-key-listed', verdict);
    assert.deepEqual(
      [one?.headline, eventLabels(verdict, one?.events).join().slice(2)],
      ['The cluster still has key k3 3, which the log deleted', '500'],
    );
  });

  it('is not reported if it was deleted after the list was made', () => {
    assert.equal(
      keysOf(
        'deleted-key-listed',
        audit([list([1, 2, 3], daySeconds)], [deletion(2 * daySeconds, 3)]),
      ),
      '',
    );
  });

  it('is not reported if the deleted key was a session key with the same handle', () => {
    const plain = listing(
      keyList([1, 2, 3, 7].map((handle) => plainKey(handle, `k${handle}`))),
      daySeconds,
    );
    assert.equal(
      keysOf(
        'deleted-key-listed',
        audit([plain], ['500 a 1.1 GENERATE_KEY 7', '501 a 1.1 DESTROY_OBJECT 7']),
      ),
      '',
    );
  });

  tableTest(
    'is reported unless events are missing after the deletion',
    (at: number) =>
      keysOf(
        'deleted-key-listed',
        audit([list([1, 2, 3], daySeconds)], [deletion(500, 3), ...gap(at)]),
      ),
    [
      [400, 'high 3'],
      [600, ''],
    ],
  );

  it('is not checked in a log that mixes several HSMs', () => {
    const verdict = audit([list([1, 2, 3], daySeconds)], [deletion(500, 3)], { isMixed: true });
    assert.equal(
      untestedReason('deleted-key-listed', verdict),
      'The logs do not say which HSM wrote each event.',
    );
  });
});

describe('a key that its owner’s list lacks', () => {
  const goneKeys = (...args: Parameters<typeof audit>) => keysOf('key-gone', audit(...args));

  it('is reported with its creation as evidence', () => {
    const verdict = audit([list([1, 2], daySeconds)]);
    assert.deepEqual(eventLabels(verdict, findingsOf('key-gone', verdict)[0]?.events), ['a 300']);
  });

  tableTest(
    'is not reported as gone if the log copies, exports or deletes it afterwards',
    (script: Script) => goneKeys([list([1, 2], daySeconds)], script),
    [
      [[], 'medium 3'],
      [[`${2 * daySeconds} c 1.1 INSERT_MASKED_OBJECT_USER 3`], ''],
      [[deletion(2 * daySeconds, 3)], ''],
      [[`${2 * daySeconds} a 1.1 WRAP_KEY 3`], ''],
      [[`${daySeconds / 2} a 1.1 WRAP_KEY 3`], 'medium 3'],
    ],
  );

  tableTest(
    'is not reported as gone if a later list has it',
    (at: number) => goneKeys([list([1, 2], 2 * daySeconds), list([1, 2, 3], at)]),
    [
      [daySeconds, 'medium 3'],
      [2 * daySeconds, ''],
      [3 * daySeconds, ''],
    ],
  );

  it('is not reported as gone if another list shows it to be a session key', () => {
    const earlier = listing(
      keyList([key(1), key(2), key(3), key(7, { token: false })]),
      daySeconds,
    );
    const verdict = audit([earlier, list([1, 2, 3], 2 * daySeconds)], ['500 a 1.1 GENERATE_KEY 7']);
    assert.deepEqual([keysOf('key-gone', verdict), untestedReason('key-gone', verdict)], ['', '']);
  });

  it('is not reported because of a partial list, even if an earlier list was complete', () => {
    const page = listing(keyList([key(1)], 3), 2 * daySeconds);
    assert.equal(goneKeys([list([1, 2, 3], daySeconds), page]), '');
  });

  it('is reported in a list that has the keys of several owners', () => {
    const carol = [onEach('ab', 20, '2.1 LOGIN carol'), newKey(500, 7, 'GENERATE_KEY', 2)];
    assert.equal(
      goneKeys(
        [listing(keyList([key(1), key(2), verboseKey(7, 'k7', 'carol')]), daySeconds)],
        carol,
      ),
      'medium 3',
    );
  });

  tableTest(
    'is rated low if the list has only one key, or lacks more keys than it has',
    ([listed, more]: readonly [number[], number[]]) =>
      goneKeys(
        [list(listed, daySeconds)],
        [deletion(400, 3), ...more.map((handle) => newKey(100 * handle, handle))],
      ),
    [
      [[[1], []], 'low 2'],
      [
        [
          [1, 2],
          [7, 8],
        ],
        'medium 7,8',
      ],
      [
        [
          [1, 2],
          [7, 8, 9],
        ],
        'low 7,8,9',
      ],
    ],
  );

  tableTest(
    'is rated low if the list has no date and no newer key',
    ([listed, at]: readonly [number[], number | undefined]) => goneKeys([list(listed, at)]),
    [
      [[[1, 2], undefined], 'low 3'],
      [[[3, 1, 9], undefined], 'medium 2'],
      [[[1, 2], daySeconds], 'medium 3'],
    ],
  );
});

describe('a key on which the HSMs disagree', () => {
  const inconsistentList = listing(
    keyList([key(1), key(2, { sign: 'inconsistent' }), key(3, { wrap: 'inconsistent' })]),
    daySeconds,
  );

  it('is reported with only the attributes that differ for that key', () => {
    const [one] = findingsOf(
      'key-inconsistent',
      audit([inconsistentList], [deletion(2 * daySeconds, 3)]),
    );
    assert.deepEqual(
      [one?.headline, one?.sentence],
      [
        'The HSMs disagree about key k2 2 (sign)',
        'The HSMs disagree about key k2 2 (sign), according to the list of 2026-03-03.',
      ],
    );
  });

  it('is no longer reported once a later verbose list shows that they agree', () => {
    const plain = listing(
      keyList([1, 2, 3].map((handle) => plainKey(handle, `k${handle}`))),
      3 * daySeconds,
    );
    const verdict = audit([inconsistentList, list([1, 2], 2 * daySeconds), plain]);
    assert.deepEqual(
      [keysOf('key-inconsistent', verdict), untestedReason('key-inconsistent', verdict)],
      ['medium 3', 'It needs a list made with --verbose.'],
    );
  });
});

describe('the rules on key lists', () => {
  const users = userList({ username: 'bob' }, { username: 'admin', role: 'admin' });
  const incompleteReason = 'A list is incomplete, or was not read whole.';
  const reason = (...listings: readonly NamedListing[]) =>
    untestedReason('key-inconsistent', audit(listings));

  it('ask for a key list if there is only a list of users', () => {
    assert.equal(reason(listing(users)), 'It needs the output of “key list”.');
  });

  it('are tested although a list of users is cut off', () => {
    assert.equal(reason(list([1, 2, 3]), { ...listing(users), isCut: true }), '');
  });

  it('are not tested if a cut-off file has no entries, or has both keys and users', () => {
    const whole = list([1, 2, 3]);
    assert.equal(reason(whole, { ...whole, keys: [], pages: [], isCut: true }), incompleteReason);
    assert.equal(reason({ ...whole, users: listing(users).users, isCut: true }), incompleteReason);
  });

  it('are not tested if one of several lists in a file lacks a page', () => {
    const pages = [
      keyList([key(1), key(2), key(3)]),
      cliAnswer({ matched_keys: [key(1)], total_key_count: 5, returned_key_count: 1 }),
    ];
    assert.equal(reason(listing(pages.join('\n'))), incompleteReason);
  });

  it('give at most three reasons for not being tested', () => {
    const late = times(4, (day) => list([1, 2, 3], endSeconds + (2 + day) * daySeconds));
    assert.equal(
      untestedReason('key-not-logged', audit(late)),
      [14, 15, 16]
        .map(
          (day) =>
            `It needs the log up to the list of 2026-03-${day}, and the log ends on 2026-03-12.`,
        )
        .join(' '),
    );
  });
});

import assert from 'node:assert/strict';
import { readCurrentKeyRows } from '../../../../../../src/cluster/findings/activity/tables/currentKeyTable';
import type { DurationBounds, Where } from '../../../../../../src/cluster/findings/rules/values';
import { keyList, namedListings, plainKey, verboseKey } from '../../../../../fixtures/listings';
import { daySeconds, hourSeconds, times } from '../../scenarios/scenario';
import { heartbeat, gap, lateStart, rowsOf, contextOfLines, secondsOf } from '../../scriptedAudit';

/** The row of key 7 in a log that ends at a second, as a rule with these conditions shows it. */
function keyIn(lines: readonly string[], end: number, where: Where = {}, listedKey?: object) {
  const listings = listedKey ? namedListings({ list: keyList([listedKey]) }) : [];
  const { facts } = contextOfLines([lateStart, '0 a 1.1 LOGIN bob', ...lines, ...heartbeat(end)], {
    listings,
  });
  const row = rowsOf(readCurrentKeyRows(facts)).find((one) => one.value('key') === '7')!.adaptTo!(
    where,
  );
  return { row, cited: secondsOf(facts, row.events) };
}

describe('the row of a current key', () => {
  const creation = [
    '10 a 1.1 GENERATE_KEY 7',
    '10.01 a 1.1 EXTRACT_MASKED_OBJECT_USER 7',
    '10.1 b 1.1 INSERT_MASKED_OBJECT_USER 7',
  ];
  const exportLine = '100 a 1.1 WRAP_KEY 7';
  const exportCondition = { lastExport: { atLeast: '1s' } };

  it('rounds its age down', () => {
    const ages = [
      119,
      179,
      2 * hourSeconds - 1,
      3 * hourSeconds - 1,
      2 * daySeconds - 1,
      3 * daySeconds - 1,
    ];
    assert.deepEqual(
      ages.map((age) => keyIn(creation, 10 + age).row.sentence),
      ['119 seconds', '2 minutes', '119 minutes', '2 hours', '47 hours', '2 days'].map(
        (age) => `Key 7 is ${age} old.`,
      ),
    );
  });

  it('mentions and cites its last export only if the rule asks about that', () => {
    const [plain, withExport] = [{}, exportCondition].map((where) =>
      keyIn([...creation, exportLine], 400, where),
    );
    assert.deepEqual([plain!.row.sentence, plain!.cited], ['Key 7 is 6 minutes old.', [0, 10]]);
    assert.deepEqual(
      [withExport!.row.sentence, withExport!.cited],
      ['Key 7 is 6 minutes old. The log shows its last export 5 minutes ago.', [0, 10, 100]],
    );
  });

  it('says “never exported” only if no gap could hide an export', () => {
    assert.match(keyIn(creation, 400, exportCondition).row.sentence!, / It was never exported\.$/);
    assert.match(
      keyIn([...creation, ...gap(200, 300)], 400, exportCondition).row.sentence!,
      / The log shows no export of it\.$/,
    );
  });

  it('gives the time since its last export as a range if a later gap could hide another export', () => {
    const timeSinceExport = (lines: readonly string[]) =>
      keyIn([...creation, exportLine, ...lines], 400).row.value('lastExport');
    assert.deepEqual([gap(200, 300), gap(30, 40)].map(timeSinceExport), [
      { least: 100e6, most: 300e6 },
      { least: 300e6, most: 300e6 },
    ]);
  });

  it('says that it may be a session key if the log does not show its kind', () => {
    assert.equal(
      keyIn(creation.slice(0, 1), 40).row.sentence,
      'Key 7 is 30 seconds old. It may be a session key.',
    );
  });

  it('has an empty label if a key list shows none, and an unknown one without a list', () => {
    assert.deepEqual(
      [plainKey(7, ''), plainKey(7, 'root'), undefined].map((listedKey) =>
        keyIn(creation, 40, {}, listedKey).row.value('label'),
      ),
      ['', 'root', undefined],
    );
  });

  it('mentions each attribute that the rule asks about', () => {
    const where = { neverExtractable: false, extractable: true, owner: 'bob', type: '*' };
    assert.equal(
      keyIn(creation, 40, where, verboseKey(7, 'root', 'bob')).row.sentence,
      'Key root 7 is 30 seconds old. Type: AES-256. Owner: bob. Extractable: Yes. Never extractable: No.',
    );
  });

  it('has a different subject id from an earlier key with the same handle', () => {
    const again = [...creation, '20 a 1.1 TOMBSTONE_OBJECT 7', '60 a 1.1 GENERATE_KEY 7'];
    assert.notEqual(keyIn(creation, 400).row.subject?.id, keyIn(again, 400).row.subject?.id);
  });

  it('is not created for a session key', () => {
    const sessions = times(30, (index) => [
      `${20 + 2 * index} a 1.1 GENERATE_KEY 9`,
      `${21 + 2 * index} a 1.1 DESTROY_OBJECT 9`,
    ]).flat();
    const { facts } = contextOfLines([
      '0 a 1.1 LOGIN bob',
      ...creation,
      ...sessions,
      '99 a 1.1 GENERATE_KEY 9',
      ...heartbeat(900, 'ab'),
    ]);
    assert.deepEqual(
      rowsOf(readCurrentKeyRows(facts)).map((row) => row.value('key')),
      ['7'],
    );
  });
});

describe('a current key whose creation is not in the log', () => {
  const leastAge = (...lines: string[]) =>
    (keyIn(lines, 900).row.value('age') as DurationBounds).least / 1e6;
  const use = '500 a 1.1 WRAP_KEY 7';

  it('is at least as old as the end of the last gap before its first use, or else as the log', () => {
    assert.deepEqual(
      [leastAge(use), leastAge(use, ...gap(100, 200), ...gap(300, 400), ...gap(600, 700))],
      [900, 500],
    );
  });

  it('is dated only from its first use if another HSM’s log is absent', () => {
    assert.equal(leastAge(use, '50 a 1.1 INSERT_MASKED_OBJECT_USER 8'), 400);
  });

  it('is dated only from its first use if an earlier key had its handle', () => {
    assert.equal(leastAge(use, '50 a 1.1 TOMBSTONE_OBJECT 7'), 400);
  });

  it('has its age given as “at least”', () => {
    assert.match(keyIn([use], 900).row.sentence!, /^Key 7 is at least 15 minutes old\./);
  });

  it('is of unknown age if it first appears in the last event', () => {
    assert.match(
      keyIn(['900 a 1.1 INSERT_MASKED_OBJECT_USER 7'], 900).row.sentence!,
      /^Key 7 is of unknown age\./,
    );
  });
});

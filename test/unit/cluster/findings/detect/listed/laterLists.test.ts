import assert from 'node:assert/strict';
import type { Verdict } from '../../../../../../src/cluster/findings/verdict';
import { userList } from '../../../../../fixtures/listings';
import { daySeconds } from '../../scenarios/scenario';
import { atSecond } from '../contexts';
import { findingsOf, listing, onEach, withFirstAdmin, type Script } from '../scripts';
import { audit, deletion, endSeconds, list } from '../threeKeys';

const users = (names: readonly string[], at?: number) =>
  listing(userList(...names.map((username) => ({ username }))), at);
const history: Script = [
  onEach('ab', 2, '9.1 LOGIN admin'),
  onEach('ab', 3, '9.1 CREATE_USER bob'),
  onEach('ab', 4, '9.1 CREATE_USER carol'),
  onEach('ab', 600, '9.1 DELETE_USER carol'),
  deletion(700, 3),
];
const rules = ['key-not-logged', 'deleted-key-listed', 'key-gone', 'user-not-logged'];
const levelsOf = (verdict: Verdict): string =>
  rules.flatMap((id) => findingsOf(id, verdict).map(({ level }) => level)).join();
/** Lists that have a new key and user, lack key 2, and have the deleted key and user. */
const listsAt = (at?: number) => [list([1, 3, 7], at), users(['bob', 'carol', 'eve'], at)];
const certain = 'high,high,medium,high,high';

/** The log ends at 08:00. */
const sameDay = endSeconds + 15 * 3600;
const nextDay = endSeconds + 17 * 3600;

describe('a list from after the end of the log', () => {
  const levelsWith = (
    listings: Parameters<typeof audit>[0],
    readAt?: number,
    more: Script = [],
  ) => {
    const read = readAt === undefined ? {} : { readAtUsecs: atSecond(readAt) };
    return levelsOf(audit(listings, [...history, ...more], { edit: withFirstAdmin, ...read }));
  };

  it('is trusted on the same day', () => {
    assert.equal(levelsWith(listsAt(sameDay)), certain);
  });

  it('gives low findings on a later day, and says why', () => {
    assert.equal(levelsWith(listsAt(nextDay)), 'low,low,low,low,low');
    const verdict = audit(listsAt(nextDay), history, { edit: withFirstAdmin });
    for (const id of rules) assert.match(findingsOf(id, verdict)[0]?.why ?? '', /later day/, id);
  });

  it('is trusted if a log group was read on its day, however old the last event is', () => {
    assert.equal(levelsWith(listsAt(nextDay), nextDay - 60), certain);
    const later = endSeconds + 5 * daySeconds;
    assert.equal(levelsWith(listsAt(later), later + 60), certain);
    assert.equal(levelsWith(listsAt(nextDay), sameDay), 'low,low,low,low,low');
  });

  it('does not excuse what an earlier list has too, in either order', () => {
    const both = [...listsAt(nextDay), ...listsAt(sameDay)];
    assert.equal(levelsWith(both), certain);
    assert.equal(levelsWith(both.toReversed()), certain);
  });

  it('does not excuse a user or key that the log shows at work', () => {
    const used = [onEach('ab', 5000, '3.1 LOGIN eve'), '5001 a 3.1 WRAP_KEY 7'];
    assert.equal(levelsWith(listsAt(nextDay), undefined, used), 'high,low,low,high,low');
  });
});

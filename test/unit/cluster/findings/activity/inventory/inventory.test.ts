import assert from 'node:assert/strict';
import { RecordFacts } from '../../../../../../src/cluster/findings/activity/recordFacts';
import { buildInventory } from '../../../../../../src/cluster/findings/activity/inventory/inventory';
import { buildNamedState } from '../../../../../../src/cluster/record/names/namedState';
import { ClusterRecord } from '../../../../../../src/cluster/record/clusterRecord';
import { renderStateDocument } from '../../../../../../src/cluster/report/stateText';
import { atOnce } from '../../../../../../src/log/collections/slices';
import { scriptedLogs, scriptStartUsecs } from '../../../../../fixtures/cluster/scriptedLog';
import { namedListings, userList } from '../../../../../fixtures/listings';

const secondOf = (time: number | null | undefined): number | null =>
  typeof time === 'number' ? (time - scriptStartUsecs) / 1e6 : null;

function inventory(lines: readonly string[], second = 1000, files = {}) {
  const record = new ClusterRecord(scriptedLogs(...lines), undefined, namedListings(files));
  const facts = atOnce(RecordFacts.read(record, -Infinity, Infinity));
  return atOnce(buildInventory(facts, buildNamedState(record, scriptStartUsecs + second * 1e6)));
}

describe('the last export of a key', () => {
  const lines = [
    '0 a 1.1 LOGIN bob',
    '1 a 1.1 GENERATE_KEY 7',
    '2 a 1.1 WRAP_KEY 7',
    '3 a 1.1 WRAP_KEY 7',
    '4 a 1.1 WRAP_KEY 7 !163',
    '6 a 1.1 TOMBSTONE_OBJECT 7',
    '7 a 1.1 GENERATE_KEY 7',
  ];
  const lastExportAt = (second: number) => secondOf(inventory(lines, second).keys[0]?.lastExport);

  it('is the latest successful export up to the given time', () => {
    assert.deepEqual([1, 2, 5].map(lastExportAt), [null, 2, 3]);
  });

  it('ignores exports of an earlier key with the same handle', () => {
    assert.equal(lastExportAt(8), null);
  });
});

describe('a lockout', () => {
  const start = ['0 a 1.1 LOGIN bob', '0 b 1.1 LOGIN bob', '1 a 2.1 LOGIN admin'];
  const failedLogins = (hsm: string, ...seconds: readonly number[]) =>
    seconds.map((second) => `${second} ${hsm} 3.1 LOGIN bob !163`);
  const fiveFailures = failedLogins('a', 10, 20, 30, 40, 50);
  const lockout = (lines: readonly string[], second?: number, files?: object) =>
    secondOf(
      inventory([...start, ...lines], second, files).users.find(({ name }) => name === 'bob')
        ?.lockedOut,
    );

  it('dates from the fifth wrong password on one HSM', () => {
    assert.deepEqual(
      [lockout(fiveFailures, 49), lockout([...fiveFailures, ...failedLogins('a', 60)])],
      [null, 50],
    );
    assert.equal(lockout([...failedLogins('a', 10, 20, 30), ...failedLogins('b', 40, 50)]), null);
  });

  it('counts a login that failed on two HSMs as an attempt on each', () => {
    const both = [
      ...failedLogins('a', 10, 20, 30.01, 40.01, 50),
      ...failedLogins('b', 10.01, 20.01, 30, 40),
    ];
    assert.equal(lockout(both), 50);
  });

  it('ends with a password reset, and is ruled out by a successful login without a reset', () => {
    const reset = [...fiveFailures, '60 a 2.1 CHANGE_PSWD bob', '70 a 4.1 LOGIN bob'];
    assert.deepEqual([lockout(reset, 55), lockout(reset, 65)], [50, null]);
    assert.equal(lockout([...fiveFailures, '70 a 4.1 LOGIN bob'], 55), null);
  });

  it('is not inferred across a gap, which may hide a login', () => {
    assert.equal(lockout(fiveFailures.toSpliced(2, 0, '25 a 3.1 -')), null);
  });

  it('adds the Locked column to both sides of a comparison, so that other users do not differ', () => {
    const [before, after] = [
      inventory([...start, ...fiveFailures], 5),
      inventory([...start, ...fiveFailures]),
    ];
    const lines = (one: typeof before, other: typeof before) =>
      renderStateDocument(one, { firstUsecs: 0, lastUsecs: 0 }, other).match(
        /^ {2}(?:Name +Role|admin) .*/gm,
      );
    assert.match(lines(before, after)?.[0] ?? '', /Locked$/);
    assert.deepEqual(lines(before, after), lines(after, before));
  });

  it('is overridden by a later user list, but not by an earlier one', () => {
    const list = userList({ username: 'bob' });
    assert.equal(lockout(fiveFailures, 55, { 'users-2026-03-03': list }), null);
    assert.equal(lockout(fiveFailures, 55, { 'users-2026-03-01': list }), 50);
  });
});

import assert from 'node:assert/strict';
import type { FactRow } from '../../../../../src/cluster/findings/activity/tables/factRow';
import {
  DescribedFinding,
  formatFindingTotals,
} from '../../../../../src/cluster/findings/wording/describedFinding';
import { finding, row } from '../madeUpFindings';
import { times } from '../scenarios/scenario';
import { describedFinding } from '../madeUpStages';

describe('a finding as front ends show it', () => {
  const byUsers = (...names: string[]) =>
    describedFinding(
      'burst',
      names.map((name, index) => row(index, { users: [name] })),
    );

  it('proposes an exception for at most twenty users, with asterisks escaped', () => {
    const names = times(21, (index) => `user${index}`);
    assert.deepEqual(byUsers('a*', 'a*').subject, { by: 'a\\*' });
    assert.deepEqual(byUsers(...names.slice(1)).subject, { by: names.slice(1) });
    assert.deepEqual(byUsers(...names).subject, {});
  });

  it('proposes no exception for a user if the sender of one command is unknown', () => {
    assert.deepEqual(describedFinding('burst', [row(1, { users: ['alice'] }), 2]).subject, {});
  });

  it('keeps its identity when it grows, gains a sender’s name or is cut to a period', () => {
    const whole = finding('burst', [0, 1]);
    const others = [
      describedFinding('burst', [0]),
      byUsers('alice'),
      describedFinding('burst', [1], { whole }),
      describedFinding('burst', [1]),
      describedFinding('flood', [0]),
    ];
    const { identity } = new DescribedFinding(whole);
    assert.deepEqual(
      others.map((one) => one.identity === identity),
      [true, true, true, false, false],
    );
  });

  it('is identified by its subject and not by its time if it is a state', () => {
    const state = (hours: number, user: string) =>
      describedFinding('burst', [{ ...row(hours, { users: [user] }), event: undefined }]).identity;
    assert.equal(state(1, 'alice'), state(2, 'alice'));
    assert.notEqual(state(1, 'alice'), state(1, 'bob'));
  });

  it('is inferred if its first or last row is', () => {
    const inferred = { ...row(1), sure: 'inferred' } as const;
    assert.deepEqual(
      [
        [inferred, 2],
        [0, inferred],
        [0, 2],
      ].map((rows) => describedFinding('burst', rows).sure),
      ['inferred', 'inferred', 'recorded'],
    );
  });

  it('gives the reasons of the whole finding if a period cuts it, and says so', () => {
    const why = (rows: readonly FactRow[]): string => `${rows.length} keys.`;
    assert.equal(
      describedFinding('burst', [2], { why, whole: finding('burst', [1, 2], { why }) }).why,
      'This began at 2030-01-01 01:00:00 UTC, before the audited period. These reasons include that earlier part. 2 keys.',
    );
  });

  it('cites its first and last row, and can be found by every row and its evidence', () => {
    const { events, allEvents } = describedFinding('burst', [1, 2, 3], { evidence: [row(0)] });
    assert.deepEqual(events, [3600, 10_800]);
    assert.deepEqual(new Set(allEvents), new Set([0, 3600, 7200, 10_800]));
  });

  it('is counted by level only while it is open', () => {
    const open = [describedFinding('key-created', [1]), describedFinding('burst', [1])];
    const reviewed = describedFinding('flood', [1], { review: { incident: 'a', reason: 'Drill' } });
    const known = describedFinding('flood', [1], {
      exception: { rule: 'flood', where: {}, reason: 'Job', until: Infinity },
    });
    assert.deepEqual(formatFindingTotals(open), ['Findings: 1 high, 1 low.']);
    assert.deepEqual(formatFindingTotals([reviewed, known]), [
      'Findings: none.',
      'Reviewed findings: 1.',
      'Findings that are known exceptions: 1.',
    ]);
  });
});

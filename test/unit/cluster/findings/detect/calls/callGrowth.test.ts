import assert from 'node:assert/strict';
import type { FactRow } from '../../../../../../src/cluster/findings/activity/tables/factRow';
import {
  CallGrowth,
  joinSubjects,
} from '../../../../../../src/cluster/findings/detect/calls/callGrowth';
import { hashOf } from '../../../../../../src/cluster/series';
import { times } from '../../scenarios/scenario';

const rule = 'backup-deleted';

/** Calls whose subjects sort differently from their times, as CloudTrail's ids do. */
function buildCalls(count: number): readonly FactRow[] {
  return times(count, (number) => ({
    timeUsecs: number,
    value: () => hashOf(`${number} DeleteBackup`),
    involved: {},
    events: [],
    sure: 'recorded' as const,
  }));
}

function idOfCalls(calls: readonly FactRow[]): string {
  const subjects = calls.map((call) => call.value('subject') as string);
  return `${rule}-${hashOf(joinSubjects(subjects.sort()))}`;
}

function assertRecognised(count: number, isAdded: (position: number) => boolean): void {
  const calls = buildCalls(count);
  const id = idOfCalls(calls.filter((_, position) => !isAdded(position)));
  assert.deepEqual(
    new CallGrowth(rule, calls, true).findAdded(id),
    calls.filter((_, position) => isAdded(position)),
  );
}

describe('the earlier ids of an incident of calls', () => {
  it('are recognised for every subset of seven calls', () => {
    for (let bits = 1; bits < 127; bits++)
      assertRecognised(7, (position) => ((bits >> position) & 1) === 1);
  });

  it('are recognised among 50 calls, with calls added on both sides or in the middle', () => {
    assertRecognised(50, (position) => position < 24 || position >= 26);
    assertRecognised(50, (position) => position === 25);
  });

  it('are recognised among 1,500 calls, with calls added on one side @slow', () => {
    assertRecognised(1500, (position) => position >= 750);
  });

  it('are recognised among 20,000 calls, if few were added or few were there', () => {
    assertRecognised(20_000, (position) => position >= 19_998);
    assertRecognised(20_000, (position) => position >= 2);
  });

  it('do not include its own id, that of other calls, or that of another rule', () => {
    const calls = buildCalls(4);
    const growth = new CallGrowth(rule, calls.slice(0, 3), true);
    const ofOtherRule = idOfCalls(calls.slice(0, 1)).replace(rule, 'backup-copied');
    for (const id of [idOfCalls(calls.slice(0, 3)), idOfCalls(calls.slice(2)), ofOtherRule])
      assert.equal(growth.findAdded(id), undefined);
  });
});

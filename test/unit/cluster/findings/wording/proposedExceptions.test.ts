import assert from 'node:assert/strict';
import type { RuleId } from '../../../../../src/cluster/findings/rules/rule';
import { listExceptable } from '../../../../../src/cluster/findings/wording/proposedExceptions';
import { finding, row } from '../madeUpFindings';
import { verdictOfFindings } from '../madeUpStages';

describe('an exception for an incident', () => {
  const isOffered = (id: RuleId): boolean => {
    const { incidents } = verdictOfFindings([
      finding(id, [{ ...row(1), value: () => 'alice' }], { level: 'high' }),
    ]);
    return listExceptable(incidents[0]!).length > 0;
  };

  it('is not offered for a deleted or changed log', () => {
    const ids = ['log-deleted', 'log-changed', 'retention-changed'] as const;
    assert.deepEqual(ids.filter(isOffered), ['retention-changed']);
  });
});

import assert from 'node:assert/strict';
import { adviseOnOldestLoss } from '../../../../src/cluster/checkpoints/oldestLoss';
import { dayMs } from '../../../../src/log/time/units';

describe('the advice on files that lack their oldest days', () => {
  it('names no option of the command line by default, since the editor shows it', () => {
    const loss = { retentionDays: 30, exportDay: 40, sinceDay: 11 };
    const { nextStep = '' } = adviseOnOldestLoss(loss, 40 * dayMs) ?? {};
    assert.match(nextStep, /from 1970-01-12 on/);
    assert.doesNotMatch(nextStep, /--/);
  });
});

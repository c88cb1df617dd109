import assert from 'node:assert/strict';
import { countHsms, explainHsmLimit } from '../../../../src/answers/logSet/hsmLimits';
import { scriptedLogs } from '../../../fixtures/cluster/scriptedLog';

describe('the limits on the number of HSMs', () => {
  it('count a log as named only if it has an HSM’s id or was fetched as a stream', () => {
    const [log = assert.fail()] = scriptedLogs('1 a 1.1 LOGIN bob');
    const logs = [log, log, { ...log, name: 'old', isFetched: true }, { ...log, name: 'a.log' }];
    assert.deepEqual(countHsms(logs), { named: 2, guessed: 1 });
  });

  it('allow 10,000 named HSMs and 1,000 guessed ones, with advice for each', () => {
    assert.equal(explainHsmLimit({ named: 10_000, guessed: 1000 }), undefined);
    assert.match(explainHsmLimit({ named: 10_001, guessed: 0 })!, /10000 HSMs.*shorter period/);
    assert.match(explainHsmLimit({ named: 0, guessed: 1001 })!, /1000 HSMs.*name it after/);
  });
});

import assert from 'node:assert/strict';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { parseTypedPeriod } from '../../../../src/answers/explorerModel/typedPeriod';
import { daySeconds, hourUsecs } from '../../../../src/log/time/units';
import { scriptedLogs, scriptStartUsecs } from '../../../fixtures/cluster/scriptedLog';
import { exploredLogs } from '../../../fixtures/exploredCluster';

describe('an explorer with an event that is dated in the future', () => {
  it('counts back from the last credible time, but keeps its end', () => {
    const logs = scriptedLogs('0 a 1.1 LOGIN bob', `${700 * daySeconds} a 2.1 LOGIN eve`);
    const model = exploredLogs(logs.map(toExploredLog));
    const fromUsecs = scriptStartUsecs - 2 * hourUsecs;
    assert.equal(model.parse('since:2h').time.from, fromUsecs);
    assert.equal(parseTypedPeriod('2h', model.searchClock, model.facts.format)?.from, fromUsecs);
    assert.ok(model.parse('since:end').time.from > scriptStartUsecs);
  });
});

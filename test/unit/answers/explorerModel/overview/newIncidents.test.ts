import assert from 'node:assert/strict';
import { NewIncidents } from '../../../../../src/answers/explorerModel/overview/newIncidents';
import type { Overview } from '../../../../../src/answers/explorerModel/viewModel';
import { scriptedLogs, scriptStartUsecs } from '../../../../fixtures/cluster/scriptedLog';
import { exploredLogs } from '../../../../fixtures/exploredCluster';

describe('the incidents that Live announces', () => {
  const quiet = ['0 a 1.1 LOGIN alice', '0 b 1.1 LOGIN alice'];
  const arrivals = { sinceUsecs: scriptStartUsecs, fromUsecs: scriptStartUsecs };
  let news: NewIncidents;
  beforeEach(() => {
    news = new NewIncidents();
  });

  const refusals = (from: number, count: number, user = 'bob', hsm = 'a'): readonly string[] =>
    Array.from({ length: count }, (_, at) => `${from + at} ${hsm} 2.1 LOGIN ${user} !163`);

  function take(lines: readonly string[], live: Overview['live'] = 'on'): string {
    const { facts } = exploredLogs(scriptedLogs(...lines));
    return news.take({ ...facts, state: { ...facts.state, live, arrivals } }).join(' ');
  }

  it('are named once, although they grow or a slower HSM shows an earlier start', () => {
    assert.equal(take(quiet), '');
    assert.match(
      take([...quiet, ...refusals(60, 7)]),
      /^New incident, \w+: bob was refused 7 times/,
    );
    assert.equal(take([...quiet, ...refusals(60, 90)]), '');
    assert.equal(take([...quiet, ...refusals(50, 3, 'bob', 'b'), ...refusals(60, 90)]), '');
  });

  it('are named again if another user joins, or if they return after a pause', () => {
    const first = [...quiet, ...refusals(60, 7)];
    const second = [...first, ...refusals(90, 7, 'carol')];
    assert.match(take(first), /bob/);
    assert.match(take(second), /carol/);
    assert.match(take([...second, ...refusals(9000, 7)]), /bob/);
  });

  it('do not include what came while Live was off', () => {
    take(quiet, 'off');
    assert.equal(take([...quiet, ...refusals(60, 7)], 'off'), '');
    assert.equal(take([...quiet, ...refusals(60, 8)]), '');
  });

  it('do not include what a search has found in older events', () => {
    take(quiet);
    assert.equal(take([...refusals(-90_000, 7), '-89000 a 2.1 LOGIN bob', ...quiet]), '');
  });
});

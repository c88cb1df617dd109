import assert from 'node:assert/strict';
import { smallCluster } from '../../../../fixtures/cluster/clusterStory';
import type { KnownEvent } from '../../../../fixtures/cluster/simulatedHsm';
import { anHour, times, verdictOn, visit } from '../scenarios/scenario';

const isNoted = (logs: readonly (readonly KnownEvent[])[]): boolean =>
  verdictOn(logs).notes.some((note) => note.includes('two clusters'));

function working(pause: number) {
  const cluster = smallCluster(1, false);
  times(60, () => {
    cluster.pass(pause);
    visit(cluster, 'payments_app');
  });
  return cluster.events;
}

describe('HSMs that share no logins', () => {
  const [one, other] = [working(anHour), working(anHour + 137)];

  it('get a note, even if some logins coincide', () => {
    assert.ok(isNoted([one[0]!, other[1]!]));
  });

  it('are not those of one cluster', () => {
    assert.ok(!isNoted(one));
  });

  it('are not those that follow one another', () => {
    assert.ok(!isNoted([one[0]!.slice(0, 60), one[1]!.slice(-20)]));
  });
});

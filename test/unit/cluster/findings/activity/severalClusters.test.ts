import assert from 'node:assert/strict';
import { smallCluster } from '../../../../fixtures/cluster/clusterStory';
import type { KnownEvent } from '../../../../fixtures/cluster/simulatedHsm';
import { hourSeconds, times, auditEvents, asUser } from '../scenarios/scenario';

const hasTwoClustersNote = (logs: readonly (readonly KnownEvent[])[]): boolean =>
  auditEvents(logs).notes.some((note) => note.includes('two clusters'));

function hourlyLoginEvents(pauseSeconds: number) {
  const cluster = smallCluster(1, false);
  times(60, () => {
    cluster.pass(pauseSeconds);
    asUser(cluster, 'payments_app');
  });
  return cluster.events;
}

describe('the note that the logs may be from two clusters', () => {
  const [one, other] = [hourlyLoginEvents(hourSeconds), hourlyLoginEvents(hourSeconds + 137)];

  it('is given for HSMs that share no logins, even if some of their logins coincide in time', () => {
    assert.ok(hasTwoClustersNote([one[0]!, other[1]!]));
  });

  it('is not given for the HSMs of one cluster', () => {
    assert.ok(!hasTwoClustersNote(one));
  });

  it('is not given for HSMs whose logs do not overlap in time', () => {
    assert.ok(!hasTwoClustersNote([one[0]!.slice(0, 60), one[1]!.slice(-20)]));
  });
});

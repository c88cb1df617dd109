/** Scenarios for which version 0.3.0 wrote `fixtures/released/verdicts-0.3.0/`. Changing them invalidates those files. */
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { aDay, anHour, guess, makeKeys, times, visit } from './scenario';

/** A job with a wrong password runs every six hours, and gives up after six tries. */
export function failingJob(cluster: SimulatedCluster, runs = 3): void {
  times(runs, () => {
    guess(cluster, 'archive_app', 6);
    cluster.pass(6 * anHour);
    visit(cluster, 'archive_app');
    cluster.pass(6 * anHour);
  });
  cluster.pass(2 * aDay);
}

/** A new user, a deleted key and a restart, which share only their hour and an HSM. */
export function coincidence(cluster: SimulatedCluster): void {
  const [key = 0] = makeKeys(cluster, 1);
  cluster.pass(2 * aDay);
  visit(cluster, 'security_officer', (client) => client.createUser('ana'));
  cluster.restart(cluster.hsms[0]!);
  visit(cluster, 'payments_app', (client) => client.deleteKey(key));
  cluster.pass(aDay);
}

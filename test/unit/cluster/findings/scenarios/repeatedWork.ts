/** Scenarios for which version 0.3.0 wrote `fixtures/released/verdicts-0.3.0/`. Changing them invalidates those files. */
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { daySeconds, hourSeconds, guessPassword, makeKeys, times, asUser } from './scenario';

/** A job with a wrong password runs every six hours, and gives up after six tries. */
export function failingJob(cluster: SimulatedCluster, runs = 3): void {
  times(runs, () => {
    guessPassword(cluster, 'archive_app', 6);
    cluster.pass(6 * hourSeconds);
    asUser(cluster, 'archive_app');
    cluster.pass(6 * hourSeconds);
  });
  cluster.pass(2 * daySeconds);
}

/** A new user, a deleted key and a restart, which share only their hour and an HSM. */
export function coincidence(cluster: SimulatedCluster): void {
  const [key = 0] = makeKeys(cluster, 1);
  cluster.pass(2 * daySeconds);
  asUser(cluster, 'security_officer', (client) => client.createUser('ana'));
  cluster.restart(cluster.hsms[0]!);
  asUser(cluster, 'payments_app', (client) => client.deleteKey(key));
  cluster.pass(daySeconds);
}

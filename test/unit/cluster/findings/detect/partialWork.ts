/** Work that reaches only some HSMs. */
import { hsmNames } from '../../../../fixtures/cluster/clusterStory';
import type { SimulatedClient } from '../../../../fixtures/cluster/simulatedClient';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { newerForm } from '../../../../../generators/sample/eventText';
import { asUser } from '../scenarios/scenario';
import { user } from './detections';

/** Clients do not reach some HSMs during the work. Those log something else afterwards. */
export function withoutHsms(
  cluster: SimulatedCluster,
  indexes: readonly number[],
  work: () => unknown,
): void {
  const hsms = indexes.map((index) => cluster.hsms[index]!);
  for (const hsm of hsms) hsm.isEnded = true;
  work();
  for (const hsm of hsms) {
    hsm.isEnded = false;
    cluster.backUp(hsm);
  }
}

export function asAdmin(
  cluster: SimulatedCluster,
  work: (client: SimulatedClient) => unknown,
): void {
  asUser(cluster, 'security_officer', work);
}

export function resetPassword(cluster: SimulatedCluster): void {
  asAdmin(cluster, (client) => client.changePassword(user));
}

export function addHsm(cluster: SimulatedCluster): void {
  cluster.backUp(cluster.hsms[0]!);
  cluster.join(hsmNames.replacement, newerForm, 0x09);
}

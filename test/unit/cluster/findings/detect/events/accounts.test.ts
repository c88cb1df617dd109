import {
  deletedUserLogins,
  shortLivedUsers,
} from '../../../../../../src/cluster/findings/detect/events/accounts';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { hourSeconds, asUser } from '../../scenarios/scenario';
import { casesOf, user } from '../detections';

const admin = 'security_officer';
const longSetUp = { rules: { thresholds: { setUpPeriod: '3d' } } };

describe('a short-lived user', () => {
  const cases = casesOf(shortLivedUsers);
  const createAndDelete = (cluster: SimulatedCluster, hours: number): void =>
    asUser(cluster, admin, (client) => {
      client.createUser('temporary');
      cluster.pass(hours * hourSeconds);
      client.deleteUser('temporary');
    });
  cases('is reported if it is deleted within a day', createAndDelete, [
    [23.9, 'short-lived-user'],
    [24.1, ''],
  ]);
  cases(
    'is rated low if it is deleted during the set-up',
    (cluster, hours) => {
      cluster.pass(20 * hourSeconds);
      createAndDelete(cluster, hours);
    },
    [
      [3, 'short-lived-user set-up'],
      [5, 'short-lived-user'],
    ],
    longSetUp,
  );
});

describe('a login of a deleted user', () => {
  const cases = casesOf(deletedUserLogins);
  const logInAgain = (cluster: SimulatedCluster, isCreated: boolean): void => {
    const known = cluster.users.get(user)!;
    asUser(cluster, admin, (client) => client.deleteUser(user));
    cluster.pass(hourSeconds);
    if (isCreated) asUser(cluster, admin, (client) => client.createUser(user));
    cluster.users.set(user, known);
    for (const hsm of cluster.hsms) hsm.users.add(user);
    asUser(cluster, user);
  };
  cases('is reported unless the user was created again', logInAgain, [
    [true, ''],
    [false, 'deleted-user-login'],
  ]);
});

import {
  deletedUserLogins,
  shortLivedUsers,
} from '../../../../../../src/cluster/findings/detect/events/accounts';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { anHour, visit } from '../../scenarios/scenario';
import { casesOf, user } from '../detected';

const admin = 'security_officer';
const longSetUp = { rules: { thresholds: { setUpPeriod: '3d' } } };

describe('a short-lived user', () => {
  const cases = casesOf(shortLivedUsers);
  const live = (cluster: SimulatedCluster, hours: number): void =>
    visit(cluster, admin, (client) => {
      client.createUser('temporary');
      cluster.pass(hours * anHour);
      client.deleteUser('temporary');
    });
  cases('is reported if it is deleted within a day', live, [
    [23.9, 'short-lived-user'],
    [24.1, ''],
  ]);
  cases(
    'is rated low if it is deleted during the set-up',
    (cluster, hours) => {
      cluster.pass(20 * anHour);
      live(cluster, hours);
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
    visit(cluster, admin, (client) => client.deleteUser(user));
    cluster.pass(anHour);
    if (isCreated) visit(cluster, admin, (client) => client.createUser(user));
    cluster.users.set(user, known);
    for (const hsm of cluster.hsms) hsm.users.add(user);
    visit(cluster, user);
  };
  cases('is reported unless the user was created again', logInAgain, [
    [true, ''],
    [false, 'deleted-user-login'],
  ]);
});

import assert from 'node:assert/strict';
import { differingHsms } from '../../../../../../src/cluster/findings/detect/departures/differingHsms';
import { hsmNames } from '../../../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { daySeconds, hourSeconds, times, asUser } from '../../scenarios/scenario';
import { onlyFinding, tableTest, detectorFindings } from './departures';
import { casesOf, contextOfScenario, every, user } from '../detections';
import { resetPassword, withoutHsms } from '../partialWork';

const cases = casesOf(differingHsms);
const differ = 'hsms-differ';

function logIn(cluster: SimulatedCluster, count: number): void {
  times(count, () => asUser(cluster, user));
}

/** The third HSM refuses a login that the others accept. */
function refuse(cluster: SimulatedCluster): void {
  cluster.hsms[2]!.users.delete(user);
  asUser(cluster, user);
  cluster.hsms[2]!.users.add(user);
}

describe('logins that one HSM did not log', () => {
  cases(
    'are not reported as a difference between HSMs, unlike a login that it refused',
    (cluster, isRefused) => {
      logIn(cluster, 10);
      withoutHsms(cluster, [2], () => logIn(cluster, 6));
      cluster.pass(daySeconds);
      if (isRefused) refuse(cluster);
      cluster.pass(daySeconds);
    },
    [
      [false, ''],
      [true, differ],
    ],
  );
});

describe('logins that one HSM refuses and another accepts', () => {
  const findingForRefusals = (count: number) =>
    onlyFinding(differingHsms, (cluster) => every(cluster, 600, count, () => refuse(cluster)));

  tableTest(
    'are reported with their count, and with their time span if there were several',
    (count: number) => findingForRefusals(count).sentence,
    [
      [1, `payments_app was refused once by ${hsmNames.third} and let in by another HSM.`],
      [
        3,
        `payments_app was refused 3 times by ${hsmNames.third} and let in by another HSM, over 20 minutes.`,
      ],
    ],
  );

  it('are explained by a difference in the user or its password', () => {
    const { why, actionAfterChange, measure, repeatKey, rows } = findingForRefusals(3);
    assert.equal(why, 'The HSMs disagree on this user or its password.');
    assert.equal(actionAfterChange, `was refused 3 times by ${hsmNames.third}`);
    assert.deepEqual(measure, { unit: 'logins', measured: 3, usual: 0 });
    assert.equal(repeatKey, rows[0]?.activity);
  });

  it('are reported only for the HSM that refused, not for one that the client did not reach', () => {
    const { rows } = onlyFinding(differingHsms, (cluster) =>
      withoutHsms(cluster, [1], () => refuse(cluster)),
    );
    assert.deepEqual(rows[0]?.missing, [hsmNames.third]);
  });

  it('are reported even if the refusal is the last event of that HSM', () => {
    const { rows } = onlyFinding(differingHsms, (cluster) => {
      refuse(cluster);
      cluster.hsms[2]!.isEnded = true;
    });
    assert.deepEqual(rows[0]?.missing, [hsmNames.third]);
  });

  it('are reported even if another HSM has just restarted', () => {
    const { rows } = onlyFinding(differingHsms, (cluster) => {
      cluster.restart(cluster.hsms[0]!);
      withoutHsms(cluster, [1], () => refuse(cluster));
    });
    assert.deepEqual(rows[0]?.missing, [hsmNames.third]);
  });

  tableTest(
    'are one finding, even across pauses, until a login succeeds on all HSMs',
    ([hours, works]: readonly [number, boolean]) =>
      detectorFindings(differingHsms, (cluster) =>
        every(cluster, hours * hourSeconds, 2, () => {
          refuse(cluster);
          if (works) logIn(cluster, 1);
        }),
      ).map(({ rows }) => rows.length),
    [
      [[24, false], [2]],
      [
        [1.1, true],
        [1, 1],
      ],
      [[0.9, true], [2]],
    ],
  );
  cases(
    'are ongoing for ten minutes, unless a login has succeeded on all HSMs since',
    (cluster, [minutes, works]: readonly [number, boolean]) => {
      refuse(cluster);
      if (works) logIn(cluster, 1);
      cluster.pass(minutes * 60);
    },
    [
      [[5, false], 'hsms-differ ongoing'],
      [[11, false], differ],
      [[5, true], differ],
    ],
  );
  tableTest(
    'are attributed to the last change to the user, unless a login has succeeded since',
    (steps: readonly ('reset' | 'login')[]) => {
      const context = contextOfScenario((cluster) => {
        for (const step of steps)
          if (step === 'reset') resetPassword(cluster);
          else logIn(cluster, 1);
        refuse(cluster);
        cluster.pass(daySeconds);
        resetPassword(cluster);
      });
      const { causedBy, rows } = onlyFinding(differingHsms, context);
      const { created, passwords } = context.facts.userAt(user, rows[0]!.timeUsecs)!;
      return [created, ...passwords].findIndex((change) => change?.event === causedBy);
    },
    [
      [[], 0],
      [['reset', 'login', 'reset'], 2],
      [['reset', 'login'], -1],
    ],
  );
});

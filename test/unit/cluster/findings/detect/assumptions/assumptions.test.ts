import assert from 'node:assert/strict';
import {
  checkAssumptions,
  type AssumptionId,
} from '../../../../../../src/cluster/findings/detect/assumptions/assumptions';
import {
  isOnKeys,
  isSmallGap,
} from '../../../../../../src/cluster/findings/detect/assumptions/explained';
import { isNear } from '../../../../../../src/cluster/findings/detect/assumptions/measures';
import { atOnce } from '../../../../../../src/log/collections/slices';
import { finding, quietContext, row } from '../../madeUpFindings';
import {
  hourSeconds,
  daily,
  makeKeys,
  times,
  asUser,
  type Scenario,
} from '../../scenarios/scenario';
import { contextOfScenario, every, loseEvents, user, type Options } from '../detections';

function measureAssumption(id: AssumptionId, scenario: Scenario, options?: Options) {
  return (
    atOnce(checkAssumptions(contextOfScenario(scenario, options))).find((one) => one.id === id) ??
    assert.fail(id)
  );
}

describe('the check of an assumption', () => {
  const gaps =
    (days: number, size: number): Scenario =>
    (cluster) =>
      daily(cluster, days, () => {
        const write = (): void => cluster.backUp(cluster.hsms[0]!);
        write();
        loseEvents(cluster, () => times(size, () => cluster.tryPassword(user, cluster.hsms[0]!)));
        write();
      });

  it('treats a gap of up to five events as small', () => {
    assert.deepEqual(
      [5, 6].map((size) => measureAssumption('rare-gaps', gaps(1, size)).missedDays),
      [1, 0],
    );
  });

  it('fails the assumption rare-gaps at ten small gaps, but not at nine', () => {
    assert.deepEqual(
      [9, 10].map((days) => measureAssumption('rare-gaps', gaps(days, 1)).result === 'fails'),
      [false, true],
    );
  });

  it('counts no gaps if only a part of the log is loaded', () => {
    assert.equal(measureAssumption('rare-gaps', gaps(10, 1), { isPart: true }).occasions, 0);
  });

  it('counts each change to another user once, and only after a quorum was set', () => {
    const { occasions, held } = measureAssumption('approval-tokens', (cluster) =>
      asUser(cluster, 'security_officer', (client) => {
        client.setQuorum();
        client.changePassword('security_officer');
        client.createUser('first');
        client.askApproval(['admin']);
        client.createUser('second');
      }),
    );
    assert.deepEqual({ occasions, held }, { occasions: 2, held: 1 });
  });

  it('expects a copy only of a key that was just created', () => {
    const { occasions, held } = measureAssumption('logged-copies', (cluster) => {
      const [key = 0] = makeKeys(cluster, 1);
      cluster.pass(60);
      asUser(cluster, user, (client) => client.takeCopy(key));
    });
    assert.deepEqual({ occasions, held }, { occasions: 3, held: 3 });
  });

  it('expects the partition in a session handle to change only when the HSM restarts', () => {
    const misses = (restarts: boolean): number => {
      const { occasions, held } = measureAssumption('one-partition', (cluster) => {
        const hsm = cluster.hsms[0]!;
        if (restarts) cluster.restart(hsm);
        Object.assign(hsm, { partition: 0x09 });
        asUser(cluster, user);
      });
      return occasions - held;
    };
    assert.deepEqual([false, true].map(misses), [1, 0]);
  });

  it('counts an HSM that ends without a marker only if the whole log is loaded', () => {
    const scenario: Scenario = (cluster) => {
      cluster.hsms[2]!.isEnded = true;
      every(cluster, hourSeconds, 3, () => asUser(cluster, user));
    };
    assert.deepEqual(
      [false, true].map(
        (isPart) => measureAssumption('end-markers', scenario, { isPart }).occasions,
      ),
      [1, 0],
    );
  });

  it('pairs events that are up to ten seconds apart', () => {
    const isNearEvent = (time: number): boolean => isNear(Float64Array.of(20e6), time);
    assert.deepEqual([10e6 - 1, 10e6, 30e6, 30e6 + 1].map(isNearEvent), [false, true, true, false]);
  });
});

describe('a failed assumption', () => {
  it('explains gaps only if each has at most five events', () => {
    const explains = (sizes: readonly number[]): boolean =>
      isSmallGap(
        finding(
          'events-missing',
          sizes.map((missing) => ({ ...row(1), amounts: { missing } })),
        ),
        quietContext(),
      );
    assert.deepEqual(
      [
        [5, 1],
        [6, 1],
      ].map(explains),
      [true, false],
    );
  });

  it('about key handles explains HSMs that differ in keys, but not in users or logins', () => {
    const all = [
      finding('hsms-differ', [row(1, { users: [user], keys: ['7'] })]),
      finding('hsms-differ', [row(1, { users: [user] })]),
      finding('hsms-differ', [row(1, { users: ['admin', user] })]),
      finding('hsms-differ', [row(1, { users: [user] })], {
        measure: { unit: 'logins', measured: 5 },
      }),
    ];
    assert.deepEqual(
      all.map((one) => isOnKeys(one, quietContext())),
      [true, true, false, false],
    );
  });
});

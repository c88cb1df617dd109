import assert from 'node:assert/strict';
import { failingCommands } from '../../../../../src/cluster/findings/detect/departures/failingCommands';
import { refusedLogins } from '../../../../../src/cluster/findings/detect/events/refusedLogins';
import { slowRefusals } from '../../../../../src/cluster/findings/detect/events/slowRefusals';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../generators/sample/codes';
import type { Coded } from '../../../../../generators/sample/eventText';
import { daySeconds, hourSeconds, writeCommand, guessPassword, times, asUser } from './scenario';
import { casesOf, detections, every, user } from '../detect/detections';

describe('failed commands', () => {
  const cases = casesOf(failingCommands);
  const [failed, few, repeat] = [
    'failed-commands',
    'failed-commands few',
    'failed-commands repeat',
  ];
  const fail = (
    cluster: SimulatedCluster,
    count: number,
    opcode = opcodes.generateKey,
    code = 168,
  ): void => {
    times(count, () => writeCommand(cluster, opcode, 7, code));
    cluster.pass(2 * hourSeconds);
  };
  cases('are rated low if there are three to nine, and keep their level at ten', fail, [
    [2, ''],
    [3, few],
    [9, few],
    [10, failed],
  ]);
  cases(
    'keep their level at only three if they tried to export a key',
    (cluster, count) => fail(cluster, count, opcodes.wrapKey),
    [
      [2, ''],
      [3, failed],
    ],
  );
  cases(
    'are rated low for exports too if the HSM was only busy',
    (cluster, code) => fail(cluster, 3, opcodes.wrapKey, code),
    [
      [140, few],
      [187, few],
      [168, failed],
    ],
  );
  cases(
    'are ongoing for ten minutes after the last',
    (cluster, minutes) => {
      times(3, () => writeCommand(cluster, opcodes.generateKey, 7, 168));
      cluster.pass(minutes * 60);
    },
    [
      [8, 'failed-commands ongoing'],
      [10, few],
    ],
  );
  cases(
    'are ongoing for twice their usual pause, but for an hour at most',
    (cluster, [apart, since]: readonly [number, number]) => {
      every(cluster, apart * 60, 3, () => writeCommand(cluster, opcodes.generateKey, 7, 168));
      cluster.pass(since * 60);
    },
    [
      [[20, 38], 'failed-commands ongoing'],
      [[20, 40], few],
      [[50, 58], 'failed-commands ongoing'],
      [[50, 60], few],
    ],
  );
  const afterRoutine = (usual: number) => (cluster: SimulatedCluster, count: number) =>
    every(cluster, 4 * daySeconds, 3, (index) =>
      fail(cluster, index < 2 ? usual : count, opcodes.wrapKey),
    );
  cases('that are routine are reported at full level again once there are ten', afterRoutine(1), [
    [9, repeat],
    [10, failed],
  ]);
  cases(
    'that are routine are reported at full level again at three times their peak',
    afterRoutine(4),
    [
      [11, [repeat, repeat, repeat].join(', ')],
      [12, [repeat, repeat, failed].join(', ')],
    ],
  );
  cases(
    'that become routine keep their level the first time, unless they began in the first 14 days',
    (cluster, days) => {
      cluster.pass(days * daySeconds);
      every(cluster, 4 * daySeconds, 3, (index) =>
        fail(cluster, index === 0 ? 3 : 1, opcodes.wrapKey),
      );
    },
    [
      [11, repeat],
      [13, failed],
    ],
  );

  it('are attributed to the deletion of their key, unless they tried to export it', () => {
    const hasCause = (opcode: Coded): readonly boolean[] =>
      detections(failingCommands, (cluster) => {
        asUser(cluster, user, (client) => client.deleteKey(7));
        fail(cluster, 3, opcode);
      }).map(({ causedBy }) => causedBy !== undefined);
    assert.deepEqual([opcodes.extractMaskedObject, opcodes.wrapKey].map(hasCause), [
      [true],
      [false],
    ]);
  });
});

describe('a series of refused logins', () => {
  const cases = casesOf(refusedLogins);
  const reset = (cluster: SimulatedCluster): void =>
    asUser(cluster, 'security_officer', (client) => client.changePassword(user));
  const [over, few] = ['old-password over', 'old-password over few'];
  cases(
    'needs five refusals if no login follows',
    (cluster, count) => guessPassword(cluster, user, count),
    [
      [4, ''],
      [5, 'refused-logins ongoing'],
    ],
  );
  cases(
    'counts as ending in a login only if that follows within an hour',
    (cluster, minutes) => {
      guessPassword(cluster, user, 5);
      cluster.pass(minutes * 60);
      asUser(cluster, user);
    },
    [
      [59, 'login-after-failures'],
      [61, 'refused-logins'],
    ],
  );
  cases(
    'counts a login partway through if three refusals in a row precede it',
    (cluster, count) => {
      guessPassword(cluster, user, count);
      asUser(cluster, user);
      guessPassword(cluster, user, 1);
    },
    [
      [2, ''],
      [3, 'login-after-failures few'],
    ],
  );
  cases(
    'is attributed to a password change in the hour before',
    (cluster, minutes) => {
      reset(cluster);
      cluster.pass(minutes * 60);
      guessPassword(cluster, user, 5);
    },
    [
      [59, 'old-password ongoing'],
      [61, 'refused-logins ongoing'],
    ],
  );
  cases(
    'after a password change is reported at three refusals, and is an outage at ten',
    (cluster, count) => {
      reset(cluster);
      guessPassword(cluster, user, count);
      asUser(cluster, user);
    },
    [
      [2, ''],
      [3, few],
      [9, few],
      [10, over],
    ],
  );
  cases(
    'after a password change is an outage only at 20 refusals if other clients log in',
    (cluster, count) => {
      reset(cluster);
      guessPassword(cluster, user, 1);
      asUser(cluster, user);
      guessPassword(cluster, user, count - 1);
      asUser(cluster, user);
      cluster.pass(hourSeconds);
    },
    [
      [19, few],
      [20, over],
    ],
  );
  cases(
    'after a password change is an outage at five refusals if no login follows',
    (cluster, count) => {
      reset(cluster);
      guessPassword(cluster, user, count);
      cluster.pass(daySeconds);
    },
    [
      [4, few],
      [5, over],
    ],
  );
  cases(
    'after a password change is an outage if it lasts for over an hour',
    (cluster, minutes) => {
      reset(cluster);
      every(cluster, minutes * 60, 3, () => guessPassword(cluster, user, 1));
      asUser(cluster, user);
      cluster.pass(daySeconds);
    },
    [
      [29, few],
      [31, over],
    ],
  );
  cases(
    'after a password change continues across pauses until the user logs in',
    (cluster, logsIn) => {
      reset(cluster);
      every(cluster, 3 * hourSeconds, 3, () => {
        guessPassword(cluster, user, 1);
        if (logsIn) asUser(cluster, user);
      });
      cluster.pass(daySeconds);
    },
    [
      [true, ''],
      [false, over],
    ],
  );
  const spray = (cluster: SimulatedCluster, names: number, minutes = 1): void =>
    every(cluster, minutes * 60, names, (index) =>
      guessPassword(cluster, 'user' + String(index), 1),
    );
  cases('is a spray if it has at least five names', spray, [
    [4, ''],
    [5, 'password-spray ongoing'],
  ]);
  cases(
    'is not a spray if the names are over ten minutes apart',
    (cluster, minutes) => spray(cluster, 5, minutes),
    [
      [9.9, 'password-spray ongoing'],
      [10.1, ''],
    ],
  );
});

describe('slow guessing', () => {
  const cases = casesOf(slowRefusals);
  const repeatSlowly = (
    cluster: SimulatedCluster,
    count: number,
    hours: number,
    work: (index: number) => unknown,
  ): void => {
    every(cluster, hours * hourSeconds, count, work);
    cluster.pass(daySeconds);
  };
  cases(
    'at one name needs ten refusals in three days',
    (cluster, [count, hours]: readonly [number, number]) =>
      repeatSlowly(cluster, count, hours, () => guessPassword(cluster, user, 1)),
    [
      [[9, 2], ''],
      [[10, 7.9], 'refused-logins'],
      [[10, 8.1], ''],
    ],
  );
  cases(
    'is a spray if it tries at least five names',
    (cluster, count) =>
      repeatSlowly(cluster, count, 2, (index) => guessPassword(cluster, 'user' + String(index), 1)),
    [
      [4, ''],
      [5, 'password-spray several'],
    ],
  );
  cases(
    'is not a spray if each user then logs in',
    (cluster, logsIn) => {
      const names = [user, 'signing_app', 'archive_app', 'security_officer', 'backup_officer'];
      repeatSlowly(cluster, 5, 2, (index) => {
        guessPassword(cluster, names[index]!, 1);
        if (logsIn) asUser(cluster, names[index]!);
      });
    },
    [
      [true, ''],
      [false, 'password-spray several'],
    ],
  );
  cases(
    'is ongoing only if the user has not logged in since it began',
    (cluster, logsIn) =>
      every(cluster, 2 * hourSeconds, 10, (index) => {
        guessPassword(cluster, user, 1);
        if (logsIn && index === 4) asUser(cluster, user);
      }),
    [
      [true, 'refused-logins'],
      [false, 'refused-logins ongoing'],
    ],
  );
});

import { differingHsms } from '../../../../../src/cluster/findings/detect/departures/differingHsms';
import {
  fewHsms,
  hsmTransitions,
} from '../../../../../src/cluster/findings/detect/events/hsmChanges';
import { gapsInLogs } from '../../../../../src/cluster/findings/detect/events/missingEvents';
import {
  silentHsms,
  stillSilentHsms,
} from '../../../../../src/cluster/findings/detect/events/silentHsms';
import {
  insertedKeys,
  unknownCommands,
} from '../../../../../src/cluster/findings/detect/events/strangeCommands';
import { hsmNames } from '../../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../generators/sample/codes';
import { newerForm } from '../../../../../generators/sample/eventText';
import { daySeconds, hourSeconds, writeCommand, times, asUser } from './scenario';
import { casesOf, every, loseEvents, user } from '../detect/detections';

/** Clients do not reach the third HSM during the work. */
function withoutThird(cluster: SimulatedCluster, work: () => unknown): void {
  cluster.hsms[2]!.isEnded = true;
  work();
  cluster.hsms[2]!.isEnded = false;
  cluster.pass(60);
}

function addHsm(cluster: SimulatedCluster) {
  return cluster.join(hsmNames.replacement, newerForm, 0x09);
}

function logIn(cluster: SimulatedCluster, count: number, minutes: number): void {
  every(cluster, minutes * 60, count, () => asUser(cluster, user));
}

describe('a silent HSM', () => {
  const cases = casesOf(silentHsms);
  cases(
    'is reported only once it has missed three logins',
    (cluster, count) => withoutThird(cluster, () => logIn(cluster, count, 90)),
    [
      [2, ''],
      [3, 'hsm-silent'],
    ],
  );
  cases(
    'is reported only once it has missed logins for over an hour',
    (cluster, minutes) => withoutThird(cluster, () => logIn(cluster, 3, minutes)),
    [
      [29, ''],
      [31, 'hsm-silent'],
    ],
  );
  cases(
    'is not reported if a gap in its sequence numbers explains the silence',
    (cluster, count) => {
      loseEvents(cluster, () => logIn(cluster, count, 90));
      cluster.pass(60);
    },
    [[3, '']],
  );
  cases(
    'is reported even if events of another HSM are missing',
    (cluster, lost) =>
      withoutThird(cluster, () => {
        logIn(cluster, 3, 90);
        loseEvents(cluster, () => logIn(cluster, lost, 1));
        asUser(cluster, user);
      }),
    [[2, 'hsm-silent']],
  );
  cases(
    'is reported in a part of the log only if it did not restart',
    (cluster, restarts) => {
      withoutThird(cluster, () => logIn(cluster, 3, 90));
      if (restarts) cluster.restart(cluster.hsms[2]!);
    },
    [
      [true, ''],
      [false, 'hsm-silent'],
    ],
    { isPart: true },
  );
  casesOf(stillSilentHsms)(
    'is ongoing unless a new HSM joins within a day',
    (cluster, hours) => {
      asUser(cluster, user);
      cluster.hsms[2]!.isEnded = true;
      cluster.pass(hourSeconds);
      logIn(cluster, 3, 60);
      cluster.pass((hours - 3) * hourSeconds);
      addHsm(cluster);
    },
    [
      [23, 'hsm-silent'],
      [25, 'hsm-silent ongoing'],
    ],
  );
});

describe('HSMs that differ', () => {
  const cases = casesOf(differingHsms);
  const reset = (cluster: SimulatedCluster): void =>
    asUser(cluster, 'security_officer', (client) => client.changePassword(user));
  cases(
    'are not reported in the ten minutes after a restart',
    (cluster, minutes) => {
      cluster.restart(cluster.hsms[2]!);
      cluster.pass((minutes - 1) * 60);
      withoutThird(cluster, () => reset(cluster));
    },
    [
      [9, ''],
      [11, 'hsms-differ'],
    ],
  );
  cases(
    'are not reported in the ten minutes before an HSM is deleted',
    (cluster, minutes) => {
      withoutThird(cluster, () => reset(cluster));
      cluster.backUp(cluster.hsms[2]!);
      cluster.pass((minutes - 2) * 60);
      cluster.fail(cluster.hsms[2]!);
    },
    [
      [9, ''],
      [11, 'hsms-differ'],
    ],
  );
});

describe('a cluster with few HSMs', () => {
  const cases = casesOf(fewHsms);
  const remove = (cluster: SimulatedCluster, count: number, seconds: number): void => {
    times(count, () => cluster.fail(cluster.members.at(-1)!));
    cluster.pass(seconds);
  };
  cases(
    'is reported after an hour with only one HSM',
    (cluster, minutes) => remove(cluster, 2, minutes * 60),
    [
      [58, ''],
      [60, 'few-hsms some-left'],
    ],
  );
  cases(
    'is reported after a day with two of its three HSMs',
    (cluster, hours) => remove(cluster, 1, hours * hourSeconds),
    [
      [23.9, ''],
      [24.1, 'few-hsms some-left'],
    ],
  );
  cases('is reported at once if no HSM is left', (cluster, count) => remove(cluster, count, 0), [
    [2, ''],
    [3, 'few-hsms ongoing'],
  ]);
  cases(
    'is not reported after losing an HSM that it had for less than a week',
    (cluster, days) => {
      addHsm(cluster);
      cluster.pass(days * daySeconds);
      remove(cluster, 1, 2 * daySeconds);
    },
    [
      [6.9, ''],
      [7.1, 'few-hsms some-left'],
    ],
  );
});

describe('a restart or restore', () => {
  const cases = casesOf(hsmTransitions);
  const joined = 'hsm-restored new-hsm';
  cases(
    'is rated low for a restart in the first hour of an HSM',
    (cluster, minutes) => {
      const hsm = addHsm(cluster);
      cluster.pass((minutes - 2) * 60);
      cluster.restart(hsm);
    },
    [
      [59, 'hsm-restarted new-hsm, ' + joined],
      [61, 'hsm-restarted, ' + joined],
    ],
  );
  cases(
    'is rated low for a restore only on a new HSM',
    (cluster, isNew) => {
      if (isNew) addHsm(cluster);
      else
        for (const opcode of [opcodes.restoreBegin, opcodes.restoreEnd])
          cluster.runServiceCommand(cluster.hsms[0]!, opcode);
    },
    [
      [true, joined],
      [false, 'hsm-restored'],
    ],
  );
});

describe('gaps in a log', () => {
  casesOf(gapsInLogs)(
    'are one finding unless they are over an hour apart',
    (cluster, minutes) => {
      const backUp = (): void => cluster.backUp(cluster.hsms[0]!);
      every(cluster, minutes * 60, 2, () => {
        backUp();
        loseEvents(cluster, backUp);
        backUp();
      });
    },
    [
      [55, 'events-missing'],
      [65, 'events-missing, events-missing'],
    ],
  );
});

describe('an unknown command or a key insertion', () => {
  const unknown = { name: 'CN_MADE_UP', code: 0x7e77 };
  const cases = casesOf(unknownCommands);
  cases(
    'with an unknown opcode is a repeat on its second occasion',
    (cluster, minutes) => every(cluster, minutes * 60, 2, () => writeCommand(cluster, unknown, 7)),
    [
      [59, 'unknown-command'],
      [61, 'unknown-command, unknown-command repeat'],
    ],
  );
  cases(
    'that is routine is rated low only if it began in the first 14 days',
    (cluster, days) => {
      cluster.pass(days * daySeconds);
      every(cluster, 4 * daySeconds, 3, () => writeCommand(cluster, unknown, 7));
    },
    [
      [11, 'unknown-command from-the-start'],
      [13, 'unknown-command'],
    ],
  );
  const insertions = casesOf(insertedKeys);
  insertions(
    'that inserts a key keeps its level on each occasion',
    (cluster, count) =>
      every(cluster, 2 * hourSeconds, count, (index) =>
        writeCommand(cluster, opcodes.insertMaskedObject, 7 + index),
      ),
    [
      [1, 'key-inserted'],
      [2, 'key-inserted, key-inserted'],
    ],
  );
  insertions(
    'that inserts a key is not reported while an HSM that may have created the key is silent',
    (cluster, isSilent) => {
      writeCommand(cluster, opcodes.insertMaskedObject, 7);
      cluster.hsms[2]!.isEnded = isSilent;
    },
    [
      [true, ''],
      [false, 'key-inserted'],
    ],
  );
});

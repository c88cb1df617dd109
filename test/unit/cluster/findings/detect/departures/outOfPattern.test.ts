import assert from 'node:assert/strict';
import { outOfPattern } from '../../../../../../src/cluster/findings/detect/departures/outOfPattern';
import { dayUsecs } from '../../../../../../src/log/time/units';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import {
  daySeconds,
  writeCommand,
  daily,
  exportKeys,
  makeKeys,
  times,
  asUser,
} from '../../scenarios/scenario';
import { onlyFinding } from './departures';
import { casesOf, every, user } from '../detections';
import { expireEvents, sendAs } from '../pasts';

const cases = casesOf(outOfPattern);

describe('a key other than the one that a routine always uses', () => {
  const workOn = (
    cluster: SimulatedCluster,
    opcode: keyof typeof opcodes,
    keys: number[],
  ): void => {
    sendAs(cluster, user);
    daily(cluster, keys.length, (index) => writeCommand(cluster, opcodes[opcode], keys[index]!));
  };
  const usual = (days: number, key = 7): number[] => times(days, () => key);

  cases(
    'is reported for exports and shares, but not for copies',
    (cluster, opcode: keyof typeof opcodes) => workOn(cluster, opcode, [...usual(8), 8]),
    [
      ['wrapKey', 'key-exported'],
      ['shareObject', 'key-shared'],
      ['extractMaskedObject', ''],
    ],
  );
  cases(
    'is not reported for commands that create or delete a key',
    (cluster, opcode: keyof typeof opcodes) => {
      const keys = makeKeys(cluster, 1);
      sendAs(cluster, user);
      daily(cluster, 9, (index) =>
        writeCommand(cluster, opcodes[opcode], index < 8 ? 0 : keys[0]!),
      );
    },
    [
      ['generateKey', ''],
      ['unwrapKey', ''],
      ['tombstoneObject', ''],
    ],
  );
  cases(
    'is not reported if the routine used it before a pause',
    (cluster, last) => workOn(cluster, 'wrapKey', [7, ...usual(15, 8), last]),
    [
      [7, ''],
      [9, 'key-exported'],
    ],
  );
  cases(
    'is not reported for a command that names no key',
    (cluster, last) => workOn(cluster, 'shareObject', [...usual(8), last]),
    [[0, '']],
  );

  it('is described with the keys of the earlier commands', () => {
    const { why } = onlyFinding(outOfPattern, (cluster) =>
      daily(cluster, 9, (index) => exportKeys(cluster, index < 8 ? [7, 8] : [9], 77)),
    );
    assert.equal(
      why,
      'The earlier commands of this routine, 16 in all, were only on keys 7 and 8.',
    );
  });
});

describe('a key that is older than those of a routine', () => {
  const deleted = 'key-deleted';
  const remove = (cluster: SimulatedCluster, ...keys: readonly number[]): void =>
    asUser(cluster, user, (client) => keys.forEach((key) => client.deleteKey(key)));
  const removeNew = (cluster: SimulatedCluster, count = 1): void =>
    remove(cluster, ...makeKeys(cluster, count));
  /** Deletes keys that are two days old, and ends with new ones. */
  const removeTwoDaysOld = (cluster: SimulatedCluster, count: number): void => {
    const keys = makeKeys(cluster, count - 2);
    cluster.pass(2 * daySeconds);
    remove(cluster, ...keys);
    cluster.pass(4 * daySeconds);
    every(cluster, 4 * daySeconds, 2, () => removeNew(cluster));
  };
  const removeAfter = (cluster: SimulatedCluster, days: number): void => {
    const keys = makeKeys(cluster, 1);
    cluster.pass(days * daySeconds);
    remove(cluster, ...keys);
  };

  cases(
    'is reported only after 30 earlier keys if some of those were over a day old',
    (cluster, count) => {
      removeTwoDaysOld(cluster, count);
      removeAfter(cluster, 7);
    },
    [
      [29, ''],
      [30, deleted],
    ],
  );
  cases(
    'is reported only if it is three times as old as the oldest earlier key',
    (cluster, days) => {
      removeTwoDaysOld(cluster, 30);
      removeAfter(cluster, days);
    },
    [
      [5.9, ''],
      [6.1, deleted],
    ],
  );
  cases(
    'is reported only after three earlier days of work',
    (cluster, days) => {
      daily(cluster, days, () => removeNew(cluster, 5));
      removeAfter(cluster, 8);
    },
    [
      [2, ''],
      [3, deleted],
    ],
  );

  it('is called “the first key” in the reason if others were deleted with it', () => {
    const { why } = onlyFinding(outOfPattern, (cluster) => {
      removeTwoDaysOld(cluster, 30);
      const keys = makeKeys(cluster, 2);
      cluster.pass(7 * daySeconds);
      remove(cluster, ...keys);
    });
    assert.match(why, /^The first key was at least 7 days old\./);
  });

  it('is described with its age and that of the oldest before', () => {
    const { why, question, measure } = onlyFinding(outOfPattern, (cluster) => {
      removeTwoDaysOld(cluster, 30);
      removeAfter(cluster, 7);
    });
    assert.equal(
      why,
      'The key was at least 7 days old. The usual keys of this routine were at most 3 days old.',
    );
    assert.deepEqual(
      [question, measure?.unit, measure?.days, Math.round(measure!.limit! / dayUsecs)],
      ['new', 'µs', 3, 6],
    );
  });

  const removeOld = (cluster: SimulatedCluster, [after, count]: readonly [number, number]) => {
    const old = makeKeys(cluster, count);
    daily(cluster, after, () => removeNew(cluster, 2));
    every(cluster, 4 * daySeconds, count, (index) => remove(cluster, old[index]!));
  };
  cases('is reported each time until that is routine, and then only the first time', removeOld, [
    [[8, 2], `${deleted}, ${deleted}`],
    [[13, 3], deleted],
  ]);
  cases('is rated low if that became routine and began in the first 14 days', removeOld, [
    [[11, 3], 'key-deleted from-the-start'],
  ]);

  /** Exports a new key on each of some days, so many times each. */
  const exportNew = (cluster: SimulatedCluster, days: number, repeats = 1): number[] => {
    const keys: number[] = [];
    daily(cluster, days, () => {
      keys.push(...makeKeys(cluster, 1));
      times(repeats, () => exportKeys(cluster, keys.slice(-1), 77));
    });
    return keys;
  };
  cases(
    'is not reported if the routine has worked on it before',
    (cluster, isKnown) => {
      const other = makeKeys(cluster, 1);
      const keys = exportNew(cluster, 10);
      exportKeys(cluster, isKnown ? keys.slice(0, 1) : other, 77);
    },
    [
      [true, ''],
      [false, 'key-exported'],
    ],
  );
  cases(
    'is reported only after ten different keys, however often each was exported',
    (cluster, days) => {
      const other = makeKeys(cluster, 1);
      exportNew(cluster, days, 2);
      exportKeys(cluster, other, 77);
    },
    [
      [9, ''],
      [10, 'key-exported'],
    ],
  );
  cases(
    'is reported only after ten keys whose creation is in the log',
    (cluster, days) => {
      expireEvents(cluster);
      const other = makeKeys(cluster, 1);
      exportKeys(cluster, [7], 77);
      exportNew(cluster, days);
      exportKeys(cluster, other, 77);
    },
    [
      [9, ''],
      [10, 'key-exported'],
    ],
  );
  cases(
    'is not reported if it is a session key',
    (cluster, days) => {
      const client = cluster.connect(cluster.hsms[0]).logIn(user);
      const old = client.makeSessionKey();
      daily(cluster, days, () => client.deleteKey(client.makeSessionKey()));
      client.deleteKey(old);
    },
    [[10, '']],
  );
});

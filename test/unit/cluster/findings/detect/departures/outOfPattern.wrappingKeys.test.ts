import assert from 'node:assert/strict';
import { outOfPattern } from '../../../../../../src/cluster/findings/detect/departures/outOfPattern';
import type { SimulatedClient } from '../../../../../fixtures/cluster/simulatedClient';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import type { Coded } from '../../../../../../generators/sample/eventText';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  daily,
  exportKeys,
  times,
  asUser,
} from '../../scenarios/scenario';
import { onlyFinding, tableTest, detectorFindings } from './departures';
import { casesOf, every, loseEvents, user } from '../detections';
import { dailyJobs, sendAs } from '../pasts';

const cases = casesOf(outOfPattern);
const exported = 'key-exported';

/** An export whose wrapping key is not logged, and one whose next event is missing. */
type Wrapping = number | 'unnamed' | 'lost';

function wrap(cluster: SimulatedCluster, wrapping: Wrapping): void {
  if (typeof wrapping === 'number') exportKeys(cluster, [7], wrapping);
  else {
    sendAs(cluster, user);
    writeCommand(cluster, opcodes.wrapKey, 7);
  }
  if (wrapping === 'lost') loseEvents(cluster, () => cluster.backUp(cluster.hsms[0]!));
}

function wrapDaily(cluster: SimulatedCluster, keys: readonly Wrapping[]): void {
  daily(cluster, keys.length, (day) => wrap(cluster, keys[day]!));
}

/** Writes commands on a key with some session handle. Handle 0 belongs to no connection. */
function senderOn(cluster: SimulatedCluster, sessionHandle: number) {
  return (opcode: Coded, secret: number): void => {
    const details = { kind: 'keys', secret, public: 0 } as const;
    cluster.hsms[0]!.write({ usecs: (cluster.now += 3000n), opcode, sessionHandle, details });
  };
}

function usual(days: number, key: Wrapping = 77): Wrapping[] {
  return times(days, () => key);
}

function findingFor(keys: readonly Wrapping[]) {
  return onlyFinding(outOfPattern, (cluster) => wrapDaily(cluster, keys));
}

describe('the finding for another wrapping key', () => {
  tableTest(
    'says what the earlier exports were wrapped with',
    (keys: readonly Wrapping[]) => findingFor(keys).why,
    [
      [[...usual(8), 78], 'All 8 earlier exports were wrapped with key 77.'],
      [
        [...usual(8), ...usual(8, 78), 79],
        'All 16 earlier exports were wrapped with keys 77 and 78.',
      ],
      [
        ['unnamed', ...usual(8), 78],
        'The 8 earlier exports whose wrapping key the log shows were wrapped with key 77.',
      ],
      [
        ['lost', ...usual(9), 78],
        'The 9 earlier exports whose wrapping key the log shows were wrapped with key 77.',
      ],
      [
        [...usual(8, 'unnamed'), 78],
        'The log names no wrapping key for the earlier exports, 8 in all.',
      ],
    ],
  );

  it('says that the log does not show the wrapping key if no event names it', () => {
    assert.match(
      findingFor([...usual(8), 'unnamed']).why,
      /^The log does not show its wrapping key, .* used\. All 8 earlier exports were/,
    );
  });

  it('counts the exports and the earlier days', () => {
    const { question, measure, headline } = onlyFinding(outOfPattern, (cluster) => {
      daily(cluster, 8, () => exportKeys(cluster, [7, 7], 77));
      exportKeys(cluster, [7, 7, 7], 78);
    });
    assert.deepEqual(measure, { unit: 'commands', measured: 3, usual: 0, days: 8 });
    assert.equal(question, 'new');
    assert.match(headline, /^payments_app exported /);
  });

  it('says how long a returning key had been unused', () => {
    const { question, why } = findingFor([77, ...usual(15, 78), 77]);
    assert.deepEqual([question, why], ['back', 'This wrapping key had not been used for 16 days.']);
  });

  tableTest(
    'covers the first occasion with that key, for a day at most',
    (minutes: number) =>
      onlyFinding(outOfPattern, (cluster) => {
        wrapDaily(cluster, usual(15));
        every(cluster, minutes * 60, 30, () => wrap(cluster, 78));
      }).rows.length,
    [
      [59, 25],
      [61, 1],
    ],
  );

  it('covers all new keys of one occasion, in time order', () => {
    const { rows } = onlyFinding(outOfPattern, (cluster) => {
      wrapDaily(cluster, usual(8));
      for (const key of [78, 79, 78]) wrap(cluster, key);
    });
    assert.deepEqual(
      rows.map(({ wrappingKey }) => wrappingKey),
      [78, 79, 78],
    );
  });
});

describe('another wrapping key', () => {
  cases('is not reported until the exports are routine', wrapDaily, [
    [[...usual(6), 78], ''],
    [[...usual(7), 78], exported],
  ]);
  cases('is not reported if the event that names the key may be missing', wrapDaily, [
    [[...usual(8), 'lost'], ''],
    [[...usual(8), 'unnamed'], exported],
  ]);
  cases(
    'is not reported for an export in the last two seconds of the log',
    (cluster, seconds) => {
      wrapDaily(cluster, usual(8));
      sendAs(cluster, user);
      const { now } = cluster;
      writeCommand(cluster, opcodes.wrapKey, 7);
      cluster.now = now + BigInt(seconds * 1e6);
      cluster.runServiceCommand(cluster.hsms[0]!, opcodes.backupBegin);
      cluster.hsms[0]!.isEnded = true;
    },
    [
      [1.9, ''],
      [2.1, exported],
    ],
  );
  cases(
    'is not reported if events are missing within two seconds of the export',
    (cluster, seconds) => {
      wrapDaily(cluster, usual(8));
      sendAs(cluster, user);
      const { now } = cluster;
      writeCommand(cluster, opcodes.wrapKey, 7);
      cluster.now = now + BigInt(seconds * 1e6);
      cluster.runServiceCommand(cluster.hsms[0]!, opcodes.backupBegin);
      loseEvents(cluster, () => cluster.backUp(cluster.hsms[0]!));
    },
    [
      [1.9, ''],
      [2.1, exported],
    ],
  );
  const secondKeyOn = (cluster: SimulatedCluster, days: readonly number[]): void =>
    wrapDaily(
      cluster,
      times(12, (day) => (days.includes(day) ? 78 : 77)),
    );
  cases('is accepted in a new routine if it is used on three days across a week', secondKeyOn, [
    [[2, 3, 9], ''],
    [[2, 3, 8], exported],
    [[2, 9], exported],
  ]);
  cases('counts as returning only after three times its longest pause', wrapDaily, [
    [[77, ...usual(5, 78), 77, 77, ...usual(16, 78), 77], ''],
    [[77, ...usual(5, 78), 77, 77, ...usual(18, 78), 77], exported],
  ]);
  cases(
    'is reported when it is used again after eight days, if retiredAfter is six days',
    wrapDaily,
    [[[...usual(3), ...usual(8, 78), 77], exported]],
    { rules: { thresholds: { retiredAfter: '6d' } } },
  );
  cases(
    'counts as returning only if the routine ran for four days without it',
    (cluster, days) => {
      wrapDaily(cluster, [77]);
      cluster.pass(-4 * hourSeconds);
      wrapDaily(cluster, usual(days + 1, 78));
      cluster.pass(15 * daySeconds);
      wrap(cluster, 77);
    },
    [
      [3, exported],
      [4, `${exported}, ${exported}`],
    ],
  );
  cases(
    'is still reported after five days with one key, however many new keys follow',
    (cluster, days) => wrapDaily(cluster, [...usual(days), ...times(6, (index) => 80 + index)]),
    [
      [4, ''],
      [5, exported],
      [8, exported],
      [9, `${exported}, ${exported}`],
    ],
  );
  cases(
    'is reported for persistent keys even if every run uses a new one',
    (cluster, count) => every(cluster, 4 * daySeconds, count, (index) => wrap(cluster, 77 + index)),
    [[3, `${exported}, ${exported}`]],
  );
  cases(
    'is reported for persistent keys even if the log shows no sender',
    (cluster, last) => {
      const send = senderOn(cluster, 0);
      daily(cluster, 9, (day) => {
        send(opcodes.wrapKey, 7);
        send(opcodes.aesWrap, day < 8 ? 77 : last);
      });
    },
    [[78, exported]],
  );
  cases('is not a rotation if it is an old key that returns', wrapDaily, [
    [[...usual(15), ...usual(15, 78), ...usual(3)], `${exported}, ${exported}`],
  ]);

  it('is a rotation if one of the new keys of an occasion stays in use', () => {
    const found = detectorFindings(outOfPattern, (cluster) => {
      wrapDaily(cluster, [...usual(15), ...usual(3, 78)]);
      wrap(cluster, 79);
      wrapDaily(cluster, usual(3, 80));
    });
    assert.deepEqual(
      found.map(({ lowered }) => lowered?.includes('rotation')),
      [false, true],
    );
  });
});

describe('another wrapping key for session keys', () => {
  const [plain, few, rotation] = [
    'unusual-command',
    'unusual-command few',
    'unusual-command rotation',
  ];
  const exportNew = (client: SimulatedClient, wrapping: number): void => {
    const key = client.makeSessionKey();
    client.exportKey(key, wrapping);
    client.deleteKey(key);
  };
  const exportWith = (cluster: SimulatedCluster, keys: readonly number[]): void =>
    asUser(cluster, user, (client) => keys.forEach((key) => exportNew(client, key)));
  const routine = (cluster: SimulatedCluster): void =>
    daily(cluster, 8, () => exportWith(cluster, [77]));
  const makeKey = (cluster: SimulatedCluster, opcode = opcodes.generateKey): number =>
    asUser(cluster, 'signing_app', (client) => client.makeTokenKey(opcode));

  cases(
    'is rated low for fewer than ten exports',
    (cluster, count) => {
      routine(cluster);
      exportWith(
        cluster,
        times(count, () => 78),
      );
    },
    [
      [9, few],
      [10, plain],
    ],
  );
  cases(
    'is not rated low if one of the keys was imported',
    (cluster, isImported) => {
      routine(cluster);
      exportWith(cluster, [78, makeKey(cluster, isImported ? opcodes.unwrapKey : undefined)]);
    },
    [
      [true, plain],
      [false, few],
    ],
  );
  cases(
    'is a rotation if it was generated in the last week',
    (cluster, [opcode, days]: readonly [keyof typeof opcodes, number]) => {
      routine(cluster);
      const key = makeKey(cluster, opcodes[opcode]);
      cluster.pass(days * daySeconds);
      exportWith(cluster, [key]);
    },
    [
      [['generateKey', 0], rotation],
      [['generateKey', 6.9], rotation],
      [['generateKey', 7.1], few],
      [['unwrapKey', 1], plain],
    ],
  );
  cases(
    'is a rotation if the log does not name it',
    (cluster, key) => {
      routine(cluster);
      sendAs(cluster, user);
      for (const opcode of [opcodes.generateKey, opcodes.wrapKey, opcodes.destroyObject])
        writeCommand(cluster, opcode, key);
    },
    [[500, rotation]],
  );
  cases(
    'is not reported if the events have no session handle to identify their sender',
    (cluster, isKnown) => {
      if (isKnown) sendAs(cluster, user);
      const send = senderOn(cluster, isKnown ? cluster.hsms[0]!.handle(900, 3) : 0);
      daily(cluster, 9, (day) => {
        send(opcodes.generateKey, 500 + day);
        send(opcodes.wrapKey, 500 + day);
        send(opcodes.aesWrap, day < 8 ? 77 : 78);
        send(opcodes.destroyObject, 500 + day);
      });
    },
    [
      [true, few],
      [false, ''],
    ],
  );
  cases(
    'is reported only if the same wrapping key was used on at least two days',
    (cluster, keys: readonly number[]) =>
      every(cluster, 4 * daySeconds, keys.length, (index) => exportWith(cluster, [keys[index]!])),
    [
      [[77, 78, 79], ''],
      [[77, 77, 78], few],
    ],
  );

  it('is reported for a family of accounts that always generate their own wrapping key', () => {
    const { why } = onlyFinding(outOfPattern, (cluster) =>
      dailyJobs(cluster, 9, (client, day) =>
        exportNew(client, day < 8 ? client.makeTokenKey() : 77),
      ),
    );
    assert.equal(why, 'All 8 earlier exports were wrapped in another way.');
  });
});

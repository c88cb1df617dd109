import assert from 'node:assert/strict';
import type {
  Act,
  ActivitySubject,
} from '../../../../../../src/cluster/findings/activity/activity';
import {
  bursts,
  sprees,
} from '../../../../../../src/cluster/findings/detect/departures/highVolume';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import { writeCommand, daily, exportKeys, times, asUser } from '../../scenarios/scenario';
import { contextWithWork, onlyFinding, tableTest, detectorFindings } from './departures';
import { contextOfScenario, user } from '../detections';
import { batches, eachDay, sendAs } from '../pasts';

type Batches = readonly (readonly [days: number, count: number])[];

const onKeys = (verb: Act['verb']): Act => ({ verb, object: 'persistent keys' });
const minuteInDays = 1 / 1440;

function exportMany(cluster: SimulatedCluster, count: number): void {
  exportKeys(
    cluster,
    times(count, (index) => 100 + index),
    77,
  );
}

function burstsOf(all: Batches, act = onKeys('export')) {
  return detectorFindings(bursts, contextWithWork([batches(user, act, ...all)]));
}

/** The number of acts in each burst of exports. */
function lengthsOf(all: Batches): readonly number[] {
  return burstsOf(all).map(({ rows }) => rows.length);
}

describe('the finding for a burst', () => {
  it('gives its size, the earlier peak, the limit and the days of earlier work', () => {
    const { question, measure, size, headline } = onlyFinding(bursts, (cluster) =>
      daily(cluster, 3, (day) => exportMany(cluster, [4, 1, 13][day]!)),
    );
    assert.deepEqual(measure, { unit: 'keys', measured: 13, usual: 4, limit: 12, days: 3 });
    assert.deepEqual([question, size], ['more', 13]);
    assert.match(headline, /^payments_app exported 13 /);
  });

  it('gives a usual peak of 0 if steady work has only just begun', () => {
    const steady = times(12, (index) => [7 * index * minuteInDays, 1] as const);
    const [first] = burstsOf([...steady, [80 * minuteInDays, 1]]);
    assert.deepEqual([first?.measure?.measured, first?.measure?.usual], [10, 0]);
  });

  tableTest(
    'is compared with the usual peak, or says how rare such work is',
    (counts: readonly number[]) =>
      onlyFinding(bursts, (cluster) =>
        daily(cluster, 8, (day) => exportMany(cluster, counts[day] ?? 0)),
      ).why,
    [
      [[2, 10], 'That is 10 keys within 1 hour. Its usual peak is 2.'],
      [
        [10],
        'That is 10 keys within 1 hour. In 10 days of log, this is the only time that payments_app exported keys that may be persistent.',
      ],
    ],
  );

  it('does not call the work rare if it continues as a routine', () => {
    const { why } = onlyFinding(bursts, (cluster) =>
      daily(cluster, 8, (day) => exportMany(cluster, day === 0 ? 10 : 1)),
    );
    assert.equal(why, 'That is 10 keys within 1 hour.');
  });

  it('says on how many later days a similar burst occurred', () => {
    const [found] = burstsOf([
      [15, 1],
      [20, 11],
      [24, 6],
      [24.5, 6],
      [28, 6],
      [30, 5],
    ]);
    assert.match(found!.why, /peak is 1\. It reached 6 or more on 2 later days\.$/);
  });

  it('gives its peak if it lasts longer than an hour', () => {
    const [found] = burstsOf([
      [10, 1],
      [20, 10],
      [20 + 40 * minuteInDays, 15],
      [20 + 80 * minuteInDays, 5],
    ]);
    assert.match(found!.why, /^It peaked at 25 \w+ within 1 hour\./);
    assert.equal(found!.rows.length, 30);
  });

  it('counts users instead of keys for password resets', () => {
    const { why, measure } = onlyFinding(bursts, (cluster) =>
      asUser(cluster, 'security_officer', (client) => {
        for (const name of [user, 'signing_app', 'archive_app']) client.changePassword(name);
      }),
    );
    assert.match(why, /^That is 3 users within 1 hour\./);
    assert.equal(measure!.unit, 'users');
  });

  it('counts commands instead of keys if one of them names no key', () => {
    const { why } = onlyFinding(bursts, (cluster) => {
      sendAs(cluster, user);
      times(10, (index) => writeCommand(cluster, opcodes.shareObject, index));
    });
    assert.match(why, /^That is 10 commands within/);
  });

  it('counts a new key pair once', () => {
    const createPairs = (cluster: SimulatedCluster, day: number): void => {
      const hsm = cluster.hsms[0]!;
      sendAs(cluster, user);
      times(day === 0 ? 1 : 10, (index) => {
        const secret = 1000 * (day + 1) + 2 * index;
        for (const opcode of [opcodes.generateKeyPair, opcodes.extractMaskedObject]) {
          const details = { kind: 'keys', secret, public: secret + 1 } as const;
          hsm.write({ usecs: cluster.now, opcode, sessionHandle: hsm.handle(900, 3), details });
          cluster.pass(1);
        }
      });
    };
    const context = contextOfScenario(
      (cluster) => daily(cluster, 2, (day) => createPairs(cluster, day)),
      {
        rules: { thresholds: { creationFactor: 1 } },
      },
    );
    assert.match(onlyFinding(bursts, context).why, /^That is 10 key pairs within/);
  });
});

describe('a burst after earlier work', () => {
  const regular: Batches = [20, 24, 28].map((days) => [days, 10]);
  tableTest(
    'that becomes routine is reported only if it is harmful and followed smaller work',
    ([verb, before]: readonly [Act['verb'], number]) =>
      burstsOf([[1.5, before], ...regular], onKeys(verb)).length,
    [
      [['export', 1], 1],
      [['export', 0], 0],
      [['import', 1], 0],
    ],
  );
  tableTest(
    'is a repeat on the next day, unless it exports or deletes keys or changes users',
    (act: Act) =>
      burstsOf(
        [
          [10, 1],
          [20, 10],
          [21, 10],
        ],
        act,
      ).map(({ lowered }) => lowered?.includes('repeat')),
    [
      [onKeys('share'), [false, true]],
      [onKeys('delete'), [false, false]],
      [{ verb: 'deleteUser', object: 'users' }, [false, false]],
      [{ verb: 'export', object: 'session keys' }, []],
    ],
  );
  tableTest(
    'is compared with the ordinary work since an earlier burst, not with that burst',
    lengthsOf,
    [
      [
        [
          [20, 30],
          [21, 4],
          [22, 12],
        ],
        [30, 12],
      ],
      [
        [
          [20, 30],
          [21, 4],
          [22, 11],
        ],
        [30],
      ],
    ],
  );
  tableTest(
    'continues if another batch as large follows within an hour',
    (minutes: number) =>
      lengthsOf([
        [20, 10],
        [20 + minutes * minuteInDays, 10],
      ]),
    [
      [59, [20]],
      [61, [10, 10]],
    ],
  );
  tableTest(
    'ends after a week, and a new burst needs ten more commands',
    (further: number) => {
      const nextAct = (index: number) => [20 + (index * 351) / 86_400, 1] as const;
      return lengthsOf(times(1733 + further, nextAct));
    },
    [
      [9, [1733]],
      [10, [1733, 10]],
    ],
  );
  tableTest(
    'includes a smaller batch before it, unless that is negligible',
    ([first, second]: readonly [number, number]) =>
      lengthsOf([
        [20, first],
        [20 + 50 * minuteInDays, second],
      ]),
    [
      [[2, 10], [10]],
      [[3, 10], [13]],
      [[1, 9], [10]],
    ],
  );
  tableTest(
    'leaves out a last batch of up to twice the usual peak',
    (count: number) =>
      lengthsOf([
        [10, 3],
        [20, 20],
        [20 + 50 * minuteInDays, count],
      ]),
    [
      [6, [20]],
      [7, [27]],
    ],
  );
});

describe('a spree', () => {
  /** Ten occasions of two acts, two hours apart. */
  const spreeOn = (days: number): Batches => times(10, (index) => [days + index / 12, 2]);
  const spreesOf = (all: Batches, act = onKeys('export'), subject: ActivitySubject = user) =>
    detectorFindings(sprees, contextWithWork([batches(subject, act, ...all)]));

  it('lists all 20 commands, but compares its 10 occasions with the threshold', () => {
    const [found] = spreesOf(spreeOn(20));
    assert.equal(found?.rows.length, 20);
    assert.deepEqual(found.measure, {
      unit: 'occasions',
      measured: 10,
      usual: 0,
      limit: 10,
      days: 0,
    });
    assert.equal(
      found.why,
      'That is 10 occasions within 3 days. Nothing shows that this is routine: that takes 7 days, and the log covers 2 days.',
    );
  });

  tableTest(
    'is reported only for harmful work and for changes to persistent keys',
    (act: Act) => spreesOf(spreeOn(20), act).length,
    [
      [onKeys('delete'), 1],
      [onKeys('modify'), 1],
      [onKeys('import'), 0],
      [{ verb: 'modify', object: 'session keys' }, 0],
    ],
  );
  tableTest(
    'is rated high only if it consists of exports and those are rare',
    ([verb, before]: readonly [Act['verb'], Batches]) =>
      spreesOf([...before, ...spreeOn(20)], onKeys(verb)).map(({ level }) => level),
    [
      [['export', []], ['high']],
      [['export', eachDay(5, 8)], [undefined]],
      [['delete', []], [undefined]],
    ],
  );
  const histories = [
    [[20, 0], 0],
    [[13, 1], 0],
    [[15, 1], 1],
  ] as const;
  tableTest(
    'that becomes routine is reported only after smaller work and after the first two weeks',
    ([days, before]: readonly [number, number]) =>
      spreesOf([[2, before], ...[0, 5, 10].flatMap((later) => spreeOn(days + later))]).length,
    histories,
  );
  tableTest(
    'by a family of accounts is reported only after smaller work and after the first two weeks',
    ([days, before]: readonly [number, number]) =>
      spreesOf([[2, before], ...spreeOn(days)], undefined, { label: 'job_*', isShortLived: true })
        .length,
    histories,
  );
});

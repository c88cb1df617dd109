import assert from 'node:assert/strict';
import type { Act } from '../../../../../../src/cluster/findings/activity/activity';
import {
  firstOccasions,
  laterOccasions,
} from '../../../../../../src/cluster/findings/detect/departures/newActs';
import type { SimulatedClient } from '../../../../../fixtures/cluster/simulatedClient';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import {
  daySeconds,
  hourSeconds,
  daily,
  exportKeys,
  makeKeys,
  asUser,
  type Scenario,
} from '../../scenarios/scenario';
import { contextWithWork, tableTest, detectorFindings } from './departures';
import { casesOf, contextOfScenario, every, user, type Options } from '../detections';
import { batches, dailyJobs, eachDay, expireEvents } from '../pasts';

type Batches = readonly (readonly [days: number, count: number])[];

const onKeys = (verb: Act['verb']): Act => ({ verb, object: 'persistent keys' });

function exportKey(cluster: SimulatedCluster, name = user): void {
  asUser(cluster, name, (client) => client.exportKey(7, 77));
}

function firstExport(scenario: Scenario, options?: Options) {
  const all = detectorFindings(firstOccasions, contextOfScenario(scenario, options));
  return all.find(({ rule }) => rule === 'key-exported')!;
}

function firstOf(all: Batches, verb: Act['verb'] = 'export') {
  return detectorFindings(
    firstOccasions,
    contextWithWork([batches(user, onKeys(verb), ...all)]),
  )[0]!;
}

describe('the first occasion of work on keys', () => {
  const halfHourly = (from: number, days: number): Batches =>
    eachDay(0, 48 * days).map(([index]) => [from + index / 48, 1]);

  it('counts its commands and the earlier days of other work', () => {
    const { question, measure, laterRows, occasions } = firstExport((cluster) => {
      daily(cluster, 2, () => asUser(cluster, user));
      cluster.pass(hourSeconds);
      exportKeys(cluster, [7, 8, 9], 77);
    });
    assert.deepEqual(measure, { unit: 'commands', measured: 3, usual: 0, days: 3 });
    assert.deepEqual([question, laterRows, occasions], ['new', undefined, undefined]);
  });

  tableTest(
    'ends after a day only if the work becomes routine',
    (days: number) => firstOf(halfHourly(20, days)).rows.length,
    [
      [2, 96],
      [8, 48],
    ],
  );

  it('counts work that runs every half hour for eight days as eight occasions', () => {
    assert.equal(firstOf(halfHourly(20, 8)).occasions?.(), 8);
  });

  tableTest(
    'also covers the later occasions of a new routine, unless the routine creates keys',
    ([verb, days]: readonly [Act['verb'], number]) =>
      firstOf(eachDay(days, days + 8, 2), verb).laterRows?.().length,
    [
      [['export', 15], 14],
      [['export', 13], undefined],
      [['create', 15], undefined],
    ],
  );
});

describe('the description of a routine that begins', () => {
  const routine = (cluster: SimulatedCluster, name = user): void =>
    every(cluster, 4 * daySeconds, 3, () => exportKey(cluster, name));
  const beginnings = {
    'a whole log': routine,
    'an early start': (cluster: SimulatedCluster) => {
      expireEvents(cluster);
      routine(cluster);
    },
    'a late start': (cluster: SimulatedCluster) => {
      expireEvents(cluster);
      cluster.pass(15 * daySeconds);
      routine(cluster);
    },
    'a new account': (cluster: SimulatedCluster) => {
      expireEvents(cluster);
      asUser(cluster, 'security_officer', (client) => client.createUser('new_app'));
      routine(cluster, 'new_app');
    },
    'a family': (cluster: SimulatedCluster) => {
      expireEvents(cluster);
      dailyJobs(cluster, 4, (client, day) => client.exportKey(7 + day, 77));
    },
    'a family in a whole log': (cluster: SimulatedCluster) =>
      dailyJobs(cluster, 4, (client, day) => client.exportKey(7 + day, 77)),
  };
  const begins = 'A routine began';
  const mayBeOlder = 'This routine may be older than the log';

  tableTest(
    'says whether it may be older than the log',
    (beginning: keyof typeof beginnings) =>
      firstExport(beginnings[beginning]).why.split(/:| on /)[0],
    [
      ['a whole log', begins],
      ['an early start', mayBeOlder],
      ['a late start', begins],
      ['a new account', begins],
      ['a family', mayBeOlder],
      ['a family in a whole log', begins],
    ],
  );

  it('counts the later occasions, even those that are incidents themselves', () => {
    const context = contextOfScenario(routine);
    const activity = context.routines.find(({ verb }) => verb === 'export')!;
    context.markIncidentActs([{ activity, rows: activity.rows().slice(-1) }]);
    const found = detectorFindings(firstOccasions, context).find(
      (one) => one.activity?.verb === 'export',
    );
    assert.match(found?.sentence ?? '', /followed, on 2 occasions\.$/);
  });

  it('says how often it has happened since, and at what rate', () => {
    const { sentence, why } = firstExport(routine);
    assert.match(
      sentence,
      /^payments_app exported .*\. The exports went on: 2 more commands followed, on 2 occasions\.$/,
    );
    assert.equal(
      why,
      'A routine began on 2026-03-04: payments_app exports keys that may be persistent, 3 times in 9 days.',
    );
  });

  it('does not say “routine” for a single export, or in a sentence about only the later commands', () => {
    const context = contextOfScenario(routine);
    const found = detectorFindings(firstOccasions, context).find(
      ({ rule }) => rule === 'key-exported',
    )!;
    const later = found.describe(found.activity!.rows().slice(1));
    assert.doesNotMatch(later.sentence, /routine/);
    assert.doesNotMatch(firstExport(exportKey).sentence, /routine/);
  });
});

describe('the further occasions of rare work', () => {
  const laterOf = (all: Batches) =>
    detectorFindings(laterOccasions, contextWithWork([batches(user, onKeys('export'), ...all)]));

  tableTest(
    'are merged into one finding from the sixth on, and are not reported once they are routine',
    (days: number) => laterOf(eachDay(20, 20 + days)).map(({ rows }) => rows.length),
    [
      [5, [1, 1, 1, 1]],
      [7, [1, 1, 1, 1, 2]],
      [8, []],
    ],
  );
  casesOf(laterOccasions)(
    'are a repeat for deletions only if the account has just created those keys',
    (cluster, areNew) => {
      const keys = areNew ? [] : makeKeys(cluster, 2);
      every(cluster, 2 * daySeconds, 2, (index) =>
        asUser(cluster, user, (client) => client.deleteKey(keys[index] ?? client.makeTokenKey())),
      );
    },
    [
      [true, 'key-created, key-deleted repeat'],
      [false, 'key-deleted'],
    ],
  );

  it('are reported with what was done and on how few days', () => {
    const [later] = detectorFindings(laterOccasions, (cluster) => {
      every(cluster, 8 * daySeconds, 2, () => exportKey(cluster));
    });
    assert.match(later!.headline, /^payments_app exported /);
    assert.match(later!.why, / on only 2 days\.$/);
  });
});

describe('the reason why work is rare', () => {
  const exportOn =
    (...hours: readonly number[]): Scenario =>
    (cluster) =>
      daily(cluster, 1, () => {
        const start = cluster.now;
        for (const one of hours) {
          cluster.now = start + BigInt(one * hourSeconds * 1e6);
          exportKey(cluster);
        }
      });
  const afterAWeek =
    (scenario: Scenario): Scenario =>
    (cluster) => {
      cluster.pass(7 * daySeconds);
      scenario(cluster);
    };

  tableTest(
    'is that it happened once, on one day or on few days',
    (hours: readonly number[]) => firstExport(afterAWeek(exportOn(...hours))).why,
    [
      [
        [0],
        'In 10 days of log, this is the only time that payments_app exported keys that may be persistent.',
      ],
      [
        [0, 2],
        'In 10 days of log, this is the only day on which payments_app exported keys that may be persistent.',
      ],
      [
        [0, 20],
        'In 10 days of log, payments_app exported keys that may be persistent on only 2 days.',
      ],
    ],
  );

  it('is that the log is too short to show a routine', () => {
    assert.equal(
      firstExport(exportOn(0)).why,
      'Nothing shows that this is routine: that takes 7 days, and the log covers 3 days.',
    );
  });

  it('is not given for a part of the log', () => {
    assert.equal(firstExport(afterAWeek(exportKey), { isPart: true }).why, '');
  });

  /** What the reason calls the usual work, after an account has done other work for eight days. */
  const usualWorkIn = (
    usual: (client: SimulatedClient, day: number) => unknown,
    rare = (client: SimulatedClient): void => client.deleteKey(7),
    options?: Options,
  ): string | undefined => {
    const context = contextOfScenario((cluster) => {
      daily(cluster, 8, (day) => asUser(cluster, user, (client) => usual(client, day)));
      asUser(cluster, user, rare);
    }, options);
    const all = detectorFindings(firstOccasions, context);
    return /It normally (.*)\.$/.exec(
      all.findLast(({ activity }) => activity!.user === user)!.why,
    )?.[1];
  };
  const createKey = (client: SimulatedClient): number => client.makeSessionKey();

  it('also mentions the account’s routine that does the same to another kind of key', () => {
    const usual = usualWorkIn((client) => client.deleteKey(createKey(client)));
    assert.equal(usual, 'deletes session keys, about once a day');
  });

  it('names the account’s routine exports if it has no routine of the same kind as the rare work', () => {
    const usual = usualWorkIn(
      (client) => {
        const key = createKey(client);
        client.exportKey(key, 77);
        client.deleteKey(key);
      },
      (client) => void client.makeTokenKey(opcodes.unwrapKey),
    );
    assert.equal(usual, 'exports session keys, about once a day');
  });

  it('mentions neither logins nor work that is itself rare', () => {
    assert.equal(
      usualWorkIn((client, day) => day < 2 && client.deleteKey(createKey(client))),
      undefined,
    );
  });

  it('mentions no work on keys if the finding is about a change to a user', () => {
    assert.equal(
      usualWorkIn(
        (client) => client.deleteKey(createKey(client)),
        (client) => client.changePassword(user),
      ),
      undefined,
    );
  });
});

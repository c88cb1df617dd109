import assert from 'node:assert/strict';
import { applyConditions } from '../../../../../src/cluster/findings/detect/conditions';
import { runDetectors } from '../../../../../src/cluster/findings/detect/detection';
import { lastingLevelOf } from '../../../../../src/cluster/findings/detect/finding';
import { lengthReason, findUnmetNeed } from '../../../../../src/cluster/findings/detect/needs';
import { listVerdictNotes } from '../../../../../src/cluster/findings/detect/notTested';
import { bundledRules } from '../../../../../src/cluster/findings/rules/rule';
import { atOnce } from '../../../../../src/log/collections/slices';
import { dayUsecs, hourUsecs } from '../../../../../src/log/time/units';
import { opcodes } from '../../../../../generators/sample/codes';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  exportKeys,
  guessPassword,
  auditScenario,
  makeKeys,
  times,
  asUser,
  type Scenario,
} from '../scenarios/scenario';
import { contextOfScenario, every, user, type Options } from './detections';

const longSetUp = { rules: { thresholds: { setUpPeriod: '3d' } } };
const logOfDays =
  (days: number): Scenario =>
  (cluster) =>
    cluster.pass((days - 2) * daySeconds);

function findings(id: string, scenario: Scenario, options?: Options) {
  return atOnce(runDetectors(contextOfScenario(scenario, options))).filter(
    ({ rule }) => rule.id === id,
  );
}

function levels(id: string, scenario: Scenario, options?: Options): readonly string[] {
  return findings(id, scenario, options).map(({ level }) => level);
}

function applyCondition(id: string, scenario: Scenario, options?: Options) {
  const rules = bundledRules.filter((rule) => rule.id === id);
  return atOnce(applyConditions(rules, contextOfScenario(scenario, options)));
}

function reason(id: string, scenario: Scenario, options?: Options): string {
  return applyCondition(id, scenario, options).notTested[0]?.reason ?? '';
}

describe('the level of a detection', () => {
  it('is rated low during the set-up, but not for an export', () => {
    const scenario: Scenario = (cluster) =>
      asUser(cluster, user, (client) =>
        client.exportKey(client.makeTokenKey(opcodes.unwrapKey), 77),
      );
    assert.deepEqual(levels('key-imported', scenario), ['medium']);
    assert.deepEqual(levels('key-imported', scenario, longSetUp), ['low']);
    assert.deepEqual(levels('key-exported', scenario, longSetUp), ['high']);
  });

  it('is not lowered as a repeat during the set-up, however regular it is', () => {
    const repeats = (setUpPeriod: string): number =>
      auditScenario(
        (cluster) => every(cluster, 4 * daySeconds, 3, () => asUser(cluster, 'admin')),
        {
          thresholds: { setUpPeriod },
        },
      ).findings.filter(({ plain }) => plain.repeatOf !== undefined).length;
    assert.deepEqual(['1d', '30d'].map(repeats), [2, 0]);
  });

  it('is not lowered by the set-up while the failure goes on', () => {
    const after = (seconds: number) =>
      findings(
        'failed-commands',
        (cluster) => {
          times(10, () => writeCommand(cluster, opcodes.generateKey, 7, 168));
          cluster.pass(seconds);
        },
        longSetUp,
      ).map((one) => [one.level, lastingLevelOf(one)]);
    assert.deepEqual(after(0), [['high', 'medium']]);
    assert.deepEqual(after(hourSeconds), [['low', 'low']]);
  });

  it('is not raised for an ongoing failure if the rules file sets it', () => {
    const scenario: Scenario = (cluster) => guessPassword(cluster, user, 5);
    const rules = { levels: { 'refused-logins': 'low' } };
    assert.deepEqual(levels('refused-logins', scenario), ['high']);
    assert.deepEqual(levels('refused-logins', scenario, { rules }), ['low']);
  });
});

describe('the requirement of a detector', () => {
  it('keeps the detector from running if only a part of the log is loaded', () => {
    const scenario: Scenario = (cluster) => exportKeys(cluster, makeKeys(cluster, 10), 77);
    assert.deepEqual(levels('burst', scenario), ['high']);
    assert.deepEqual(levels('burst', scenario, { isPart: true }), []);
  });

  it('is met by a log of exactly the required length', () => {
    const context = contextOfScenario(logOfDays(2));
    assert.equal(findUnmetNeed([() => context.length], context), undefined);
    assert.notEqual(findUnmetNeed([() => context.length + 1], context), undefined);
  });

  it('says “1 hour short” if the required and the actual length of the log both round to 90 days', () => {
    const { facts } = contextOfScenario(logOfDays(2));
    assert.match(
      lengthReason(facts, 90 * dayUsecs, 90 * dayUsecs - hourUsecs) ?? '',
      /the log is 1 hour short\.$/,
    );
    assert.match(lengthReason(facts, 90 * dayUsecs, 10 * dayUsecs) ?? '', /the log has 10 days\.$/);
  });
});

describe('the list of untested rules', () => {
  for (const [id, days] of [
    ['flood', 5],
    ['unusual-command', 5],
    ['routine-stopped', 5],
    ['unusual-login', 14],
    ['dormant-user', 90],
  ] as const) {
    it(`includes ${id} until the log covers ${days} days`, () => {
      assert.match(reason(id, logOfDays(days - 0.1)), /of log without a gap/);
      assert.equal(reason(id, logOfDays(days + 0.1)), '');
    });
  }

  for (const id of [
    'dormant-user',
    'few-officers',
    'masked-copy-out',
    'events-missing',
    'deleted-user-login',
    'hsm-silent',
    'hsms-differ',
    'few-hsms',
    'key-inserted',
    'long-login',
    'spree',
  ]) {
    it(`includes ${id} if only a part is loaded`, () => {
      assert.match(reason(id, logOfDays(91), { isPart: true }), /^It needs the whole log/);
      assert.equal(reason(id, logOfDays(91)), '');
    });
  }

  it('includes user-without-quorum until a quorum is set', () => {
    assert.match(reason('user-without-quorum', logOfDays(2)), /not show that a quorum was set/);
    assert.equal(
      reason('user-without-quorum', (cluster) =>
        asUser(cluster, 'admin', (client) => client.setQuorum()),
      ),
      '',
    );
  });

  it('counts the commands on persistent keys that cannot be judged from a part of the log', () => {
    const scenario: Scenario = (cluster) => {
      exportKeys(cluster, makeKeys(cluster, 2), 77);
      asUser(cluster, user, (client) => {
        const key = client.makeSessionKey();
        client.exportKey(key, 77);
        client.deleteKey(key);
      });
    };
    assert.match(reason('key-exported', scenario, { isPart: true }), /in the loaded part: 2\.$/);
    assert.match(reason('key-deleted', scenario, { isPart: true }), /^It needs the whole log/);
  });
});

describe('a built-in condition', () => {
  const adminLogins = (minutes: number, options?: Options) =>
    applyCondition(
      'shared-account',
      (cluster) => every(cluster, minutes * 60, 2, () => asUser(cluster, 'admin')),
      options,
    ).findings.map(({ level, rows }) => [level, rows.length]);

  it('has one finding for each occasion', () => {
    assert.deepEqual(adminLogins(59), [['medium', 2]]);
    assert.deepEqual(adminLogins(61), [
      ['medium', 1],
      ['medium', 1],
    ]);
  });

  it('is rated low during the set-up if its rule expects it then', () => {
    assert.deepEqual(adminLogins(5, longSetUp), [['low', 2]]);
  });

  it('keeps its level during the set-up if its rule does not expect it, with one finding for each sender', () => {
    const { findings: found } = applyCondition(
      'masked-copy-out',
      (cluster) => {
        const [key = 0] = makeKeys(cluster, 1);
        cluster.pass(2 * hourSeconds);
        for (const name of [user, 'signing_app', user])
          asUser(cluster, name, (client) => client.takeCopy(key));
      },
      longSetUp,
    );
    assert.deepEqual(
      found.map(({ level, rows }) => [level, rows.length]),
      [
        ['high', 2],
        ['high', 1],
      ],
    );
  });
});

describe('the notes on a verdict', () => {
  const notes = (days: number, options?: Options): string =>
    listVerdictNotes(contextOfScenario(logOfDays(days), options)).notes.join(' ');

  it('say that a log of less than a week shows no routine, unless it is only a part', () => {
    assert.match(notes(6.9), /covers 6 days\. Learning what is routine needs 7 days/);
    assert.match(notes(4.9), /covers 5 days\./);
    assert.equal(notes(7.1), '');
    assert.match(notes(6.9, { isPart: true }), /^Only a part of the logs .* reveal others\.$/);
  });

  it('name only the retired thresholds that the rules file sets', () => {
    const rules = { thresholds: { habitDays: 4, burstKeys: 12 } };
    assert.equal(notes(8, { rules }), 'These thresholds no longer have an effect: habitDays.');
  });
});

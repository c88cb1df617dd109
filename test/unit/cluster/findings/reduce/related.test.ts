import assert from 'node:assert/strict';
import type { Act, Activity } from '../../../../../src/cluster/findings/activity/activity';
import type { AuditContext } from '../../../../../src/cluster/findings/activity/auditContext';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import {
  findBackgroundWork,
  findSameLoginWork,
} from '../../../../../src/cluster/findings/reduce/related';
import { dayOf, once } from '../../../../../src/cluster/series';
import { atOnce } from '../../../../../src/log/collections/slices';
import { dayUsecs, hourUsecs } from '../../../../../src/log/time/units';
import { opcodes } from '../../../../../generators/sample/codes';
import { finding, row } from '../madeUpFindings';
import {
  daySeconds,
  hourSeconds,
  auditScenario,
  makeKeys,
  asUser,
  type Scenario,
} from '../scenarios/scenario';

function actsOf(context: AuditContext, verb: Act['verb']): Activity {
  return context.activities.findLast((one) => one.verb === verb)!;
}

/** A medium finding about some acts, by their indexes. */
function findingAbout(
  acts: Activity,
  indexes: readonly number[],
  more: Partial<Finding> = {},
): Finding {
  return finding(
    'spree',
    indexes.map((at) => acts.rowAt(at)),
    { activity: acts, ...more },
  );
}

/** For each finding, the indexes of its acts. */
function indexesIn(acts: Activity, findings: readonly Finding[]): readonly (readonly number[])[] {
  return findings.map(({ rows }) => rows.map(({ timeUsecs }) => acts.indexAt(timeUsecs)));
}

describe('the other work in the login of a finding', () => {
  /** One login creates two keys and deletes three, and a later login deletes a fourth. */
  const deletionScenario: Scenario = (cluster) => {
    const [last, ...keys] = makeKeys(cluster, 4);
    asUser(cluster, 'payments_app', (client) => keys.forEach((key) => client.deleteKey(key)));
    asUser(cluster, 'payments_app', (client) => client.deleteKey(last!));
    asUser(cluster, 'security_officer', (client) =>
      ['signing_app', 'archive_app'].forEach((name) => client.deleteUser(name)),
    );
  };
  const context = once(() => auditScenario(deletionScenario).context);
  const deletions = () => actsOf(context(), 'delete');
  const addedIndexes = (...findings: Finding[]) =>
    indexesIn(deletions(), findSameLoginWork(findings, context()));

  it('includes the commands before and after it, but not those of the next login', () =>
    assert.deepEqual(addedIndexes(findingAbout(deletions(), [1])), [[0, 2]]));

  it('is marked as circumstantial, and is merged with the finding', () => {
    const [work] = findSameLoginWork([findingAbout(deletions(), [1])], context());
    assert.deepEqual(
      [work!.lowered, work!.isContext, work!.isCircumstantial, work!.mergeKey],
      [['same-login'], true, true, deletions().kind],
    );
  });

  it('includes each command once, and none that is already in a finding', () => {
    assert.deepEqual(addedIndexes(findingAbout(deletions(), [0]), findingAbout(deletions(), [1])), [
      [2],
    ]);
    assert.deepEqual(
      addedIndexes(
        findingAbout(deletions(), [0]),
        findingAbout(deletions(), [1], { level: 'low' }),
      ),
      [[2]],
    );
  });

  it('is not added for a low finding or a silence', () => {
    for (const more of [{ level: 'low' }, { question: 'stopped' }] as const)
      assert.deepEqual(addedIndexes(findingAbout(deletions(), [1], more)), []);
  });

  it('is not added for new keys or deleted users', () => {
    for (const verb of ['create', 'deleteUser'] as const) {
      const acts = actsOf(context(), verb);
      assert.ok(acts.count > 1);
      assert.deepEqual(addedIndexes(findingAbout(acts, [0])), []);
    }
  });

  it('is not added if the rules file already reports every such command', () => {
    const strictContext = auditScenario(deletionScenario, {
      levels: { 'key-deleted': 'high' },
    }).context;
    assert.deepEqual(
      findSameLoginWork([findingAbout(actsOf(strictContext, 'delete'), [1])], strictContext),
      [],
    );
  });

  it('is added after a serious password reset, but not after a low one or the creation of a user', () => {
    const { context: resetContext } = auditScenario((cluster) => {
      asUser(cluster, 'security_officer', (client) => {
        client.createUser('report_app');
        client.changePassword('report_app');
      });
      asUser(cluster, 'report_app', (client) => client.deleteKey(7));
    });
    const after = (verb: Act['verb'], level: Finding['level']) => {
      const acts = resetContext.activitiesOf('security_officer').find((one) => one.verb === verb)!;
      return findSameLoginWork([findingAbout(acts, [0], { level })], resetContext).length;
    };
    assert.deepEqual(
      [
        after('resetPassword', 'medium'),
        after('resetPassword', 'low'),
        after('createUser', 'medium'),
      ],
      [1, 0, 0],
    );
  });

  describe('if that login is hours old', () => {
    /** Five deletions and six exports, of which only the fourth names its wrapping key. */
    const oldLoginContext = once(
      () =>
        auditScenario((cluster) => {
          const [wrapping, ...keys] = makeKeys(cluster, 7);
          asUser(cluster, 'payments_app', (client) => {
            const sessionHandle = Number(
              /Session Handle\s*:\s*(\w+)/.exec(cluster.events[0]!.at(-1)!.text)![1],
            );
            cluster.pass(2 * hourSeconds);
            for (const [at, key] of keys.entries()) {
              if (at === 3) client.exportKey(key, wrapping);
              else
                cluster.hsms[0]!.write({
                  usecs: cluster.now,
                  opcode: opcodes.wrapKey,
                  sessionHandle,
                  details: { kind: 'keys', secret: key, public: 0 },
                });
              cluster.pass(60);
              client.deleteKey(key);
            }
          });
        }).context,
    );
    const addedIndexesOf = (verb: Act['verb']) => {
      const acts = actsOf(oldLoginContext(), verb);
      return indexesIn(acts, findSameLoginWork([findingAbout(acts, [1, 4])], oldLoginContext()));
    };

    it('is limited to exports that happen during the finding and have no known wrapping key', () =>
      assert.deepEqual([addedIndexesOf('export'), addedIndexesOf('delete')], [[[2]], []]));
  });
});

describe('the routine changes to users around a finding', () => {
  /** Two password resets, ten minutes before and after a midnight, and a deletion of a key. */
  const context = once(
    () =>
      auditScenario((cluster) => {
        cluster.now = BigInt((dayOf(Number(cluster.now)) + 9) * dayUsecs - hourUsecs / 6);
        for (const name of ['archive_app', 'signing_app']) {
          asUser(cluster, 'security_officer', (client) => client.changePassword(name));
          cluster.pass(1200);
        }
        asUser(cluster, 'payments_app', (client) => client.deleteKey(7));
        cluster.pass(daySeconds);
      }).context,
  );
  const resets = () => actsOf(context(), 'resetPassword');
  const work = (...findings: Finding[]) => atOnce(findBackgroundWork(findings, context()));
  const addedIndexes = (...findings: Finding[]) => indexesIn(resets(), work(...findings));
  /** A row so many days after that midnight. */
  const rowAfterDays = (days: number) => ({
    ...row(0),
    timeUsecs: (dayOf(resets().lastUsecs) + days) * dayUsecs,
  });
  const findingOnDays = (days: readonly number[], more: Partial<Finding> = {}) =>
    finding('flood', days.map(rowAfterDays), more);

  it('are all added if any falls on its day, the day before or the day after', () => {
    assert.deepEqual(
      [-2.5, -1.5, 1.5, 2.5].map((days) => addedIndexes(findingOnDays([days]))),
      [[], [[0, 1]], [[0, 1]], []],
    );
  });

  it('are added as one low finding that only gives context', () => {
    const [step, ...others] = work(findingOnDays([0]));
    assert.deepEqual(
      [step!.rule.id, step!.level, step!.isContext, others],
      ['user-changed', 'low', true, []],
    );
    assert.match(step!.mergeKey ?? '', /resetPassword.*security_officer/);
  });

  it('are not added for a low finding, or one that is never linked to others', () => {
    for (const more of [{ level: 'low' }, { joins: 'none' }] as const)
      assert.deepEqual(addedIndexes(findingOnDays([0], more)), []);
  });

  it('are added throughout a long finding, but only at the start of a silence or a state', () => {
    const state = findingOnDays([], {
      rows: [{ ...rowAfterDays(3), event: undefined }],
      beganUsecs: rowAfterDays(-3).timeUsecs,
    });
    assert.deepEqual(
      [findingOnDays([-3, 3]), findingOnDays([-3, 3], { joins: 'start' }), state].map((one) =>
        addedIndexes(one),
      ),
      [[[0, 1]], [], []],
    );
  });

  it('leave out the commands that a finding already reports, unless it is about the silence after them', () => {
    assert.deepEqual(
      [
        findingAbout(resets(), [0]),
        findingAbout(resets(), [0, 1]),
        findingAbout(resets(), [1], { joins: 'start' }),
      ].map((one) => addedIndexes(one)),
      [[[1]], [], [[0, 1]]],
    );
  });
});

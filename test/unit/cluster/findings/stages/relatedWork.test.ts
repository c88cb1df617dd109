import assert from 'node:assert/strict';
import type { Act, Activity } from '../../../../../src/cluster/findings/activity/activity';
import type { AuditContext } from '../../../../../src/cluster/findings/activity/auditContext';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import {
  backgroundWork,
  workAfterResets,
} from '../../../../../src/cluster/findings/reduce/related';
import { day, dayOf, hour, once } from '../../../../../src/cluster/findings/series';
import { atOnce } from '../../../../../src/log/slices';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { finding, row } from '../madeUpFindings';
import { aDay, anHour, judge, makeKeys, times, visit, type Scenario } from '../scenarios';

function actsOf(context: AuditContext, verb: Act['verb']): Activity {
  return context.activities.findLast((one) => one.verb === verb)!;
}

/** A medium finding about some acts, by their indexes. */
function about(acts: Activity, indexes: readonly number[], more: Partial<Finding> = {}): Finding {
  return finding(
    'spree',
    indexes.map((at) => acts.rowAt(at)),
    { activity: acts, ...more },
  );
}

/** For each finding, the indexes of its acts. */
function indexesIn(acts: Activity, findings: readonly Finding[]): readonly (readonly number[])[] {
  return findings.map(({ rows }) => rows.map(({ time }) => acts.indexAt(time)));
}

describe('the routine work after a password reset', () => {
  const reset = (cluster: SimulatedCluster): void =>
    visit(cluster, 'security_officer', (client) => client.changePassword('payments_app'));
  /** Five deletions: before two resets, in a login that was already open, twice in a new one, and an hour later. */
  const deleting: Scenario = (cluster) => {
    const keys = [...makeKeys(cluster, 5)];
    const deleteKeys = (count: number): unknown =>
      visit(cluster, 'payments_app', (client) => times(count, () => client.deleteKey(keys.pop()!)));
    visit(cluster, 'payments_app', (client) => {
      client.deleteKey(keys.pop()!);
      times(2, () => reset(cluster));
      client.deleteKey(keys.pop()!);
    });
    deleteKeys(2);
    makeKeys(cluster, 1);
    cluster.pass(anHour);
    deleteKeys(1);
  };
  const context = once(() => judge(deleting).context);
  const deletions = () => actsOf(context(), 'delete');
  const resets = (more?: Partial<Finding>, own = context()) =>
    about(actsOf(own, 'resetPassword'), [0, 1], more);
  const added = (...findings: Finding[]) =>
    indexesIn(deletions(), workAfterResets(findings, context()));

  it('is each deletion in a new login within an hour, once, and no new key', () =>
    assert.deepEqual(added(resets()), [[2, 3]]));

  it('is circumstantial, and is described together with other deletions', () => {
    const [work] = workAfterResets([resets()], context());
    assert.deepEqual(
      [work!.lowered, work!.isContext, work!.isCircumstantial, work!.mergeKey],
      [['same-login'], true, true, deletions().kind],
    );
  });

  it('leaves out the acts that a finding already reports, unless it is about the silence after them', () =>
    assert.deepEqual(
      [{}, { question: 'stopped' } as const].map((more) =>
        added(resets(), about(deletions(), [2], more)),
      ),
      [[[3]], [[2, 3]]],
    ));

  it('is not added after a low reset, or after a finding about anything else', () => {
    assert.deepEqual(added(resets({ level: 'low' })), []);
    assert.deepEqual(added(about(deletions(), [2])), []);
  });

  it('is not added after the creation of a user', () => {
    const { context: own } = judge((cluster) => {
      visit(cluster, 'security_officer', (client) => client.createUser('report_app'));
      visit(cluster, 'report_app', (client) => client.deleteKey(7));
    });
    const acts = own.activitiesOf('security_officer').find(({ verb }) => verb === 'createUser')!;
    assert.deepEqual(workAfterResets([about(acts, [0])], own), []);
  });

  it('is not added if the rules file asks for every such act anyway', () => {
    const asking = judge(deleting, { levels: { 'key-deleted': 'high' } }).context;
    assert.deepEqual(workAfterResets([resets({}, asking)], asking), []);
  });
});

describe('the routine changes to users around a finding', () => {
  /** Two password resets, ten minutes before and after a midnight, and a deletion of a key. */
  const context = once(
    () =>
      judge((cluster) => {
        cluster.now = BigInt((dayOf(Number(cluster.now)) + 9) * day - hour / 6);
        for (const name of ['archive_app', 'signing_app']) {
          visit(cluster, 'security_officer', (client) => client.changePassword(name));
          cluster.pass(1200);
        }
        visit(cluster, 'payments_app', (client) => client.deleteKey(7));
        cluster.pass(aDay);
      }).context,
  );
  const resets = () => actsOf(context(), 'resetPassword');
  const work = (...findings: Finding[]) => atOnce(backgroundWork(findings, context()));
  const added = (...findings: Finding[]) => indexesIn(resets(), work(...findings));
  /** A row so many days after that midnight. */
  const after = (days: number) => ({ ...row(0), time: (dayOf(resets().last) + days) * day });
  const at = (days: readonly number[], more: Partial<Finding> = {}) =>
    finding('flood', days.map(after), more);

  it('are all added if any falls on its day, the day before or the day after', () => {
    assert.deepEqual(
      [-2.5, -1.5, 1.5, 2.5].map((days) => added(at([days]))),
      [[], [[0, 1]], [[0, 1]], []],
    );
  });

  it('are only steps of an incident, described together', () => {
    const [step, ...others] = work(at([0]));
    assert.deepEqual(
      [step!.rule.id, step!.level, step!.isContext, others],
      ['user-changed', 'low', true, []],
    );
    assert.match(step!.mergeKey ?? '', /resetPassword.*security_officer/);
  });

  it('are not added for a low finding, or one that joins no others', () => {
    for (const more of [{ level: 'low' }, { joins: 'none' }] as const)
      assert.deepEqual(added(at([0], more)), []);
  });

  it('are added throughout a long finding, but only at the start of a silence or a state', () => {
    const state = at([], { rows: [{ ...after(3), event: undefined }], began: after(-3).time });
    assert.deepEqual(
      [at([-3, 3]), at([-3, 3], { joins: 'start' }), state].map((one) => added(one)),
      [[[0, 1]], [], []],
    );
  });

  it('leave out the acts that a finding already reports, unless it is about the silence after them', () => {
    assert.deepEqual(
      [about(resets(), [0]), about(resets(), [0, 1]), about(resets(), [1], { joins: 'start' })].map(
        (one) => added(one),
      ),
      [[[1]], [], [[0, 1]]],
    );
  });
});

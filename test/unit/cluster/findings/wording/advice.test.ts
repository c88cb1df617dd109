import assert from 'node:assert/strict';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import { idFromTime } from '../../../../../src/cluster/findings/incidents/incidentIds';
import type { RuleId } from '../../../../../src/cluster/findings/rules/rule';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { buildAdvice } from '../../../../../src/cluster/findings/wording/advice';
import { noteFormerIncidents } from '../../../../../src/cluster/findings/wording/formerIncidents';
import { describeNewWrappingKeys } from '../../../../../src/cluster/findings/wording/newWrappingKeys';
import { groupTopics } from '../../../../../src/cluster/findings/wording/topics';
import { finding, quietContext, row } from '../madeUpFindings';
import { exportKeys, auditScenario, makeKeys, asUser, type Scenario } from '../scenarios/scenario';
import { describedFinding, verdictOfFindings } from '../madeUpStages';

/** The advice if each act of a scenario, apart from the set-up, were a finding of this rule. */
function adviceFor(id: RuleId, scenario: Scenario, more: Partial<Finding> = {}): string {
  const { history, facts } = auditScenario(scenario);
  const acts = history.activities.flatMap((one) => one.rows()).filter((act) => act.by !== 'admin');
  return buildAdvice(groupTopics(acts.map((act) => describedFinding(id, [act], more))), facts);
}

function exportOf(...keys: number[]): Scenario {
  return (cluster) => exportKeys(cluster, keys, 77);
}

function resetOf(...users: string[]): Scenario {
  return (cluster) =>
    asUser(cluster, 'security_officer', (client) =>
      users.map((user) => client.changePassword(user)),
    );
}

describe('the steps in the advice', () => {
  const ruleAdvice = (id: RuleId): string => describedFinding(id, [0]).advice;

  it('name up to two keys, and give a count for three', () => {
    assert.match(adviceFor('key-exported', exportOf(7, 8)), /replace keys 7 and 8\.$/);
    assert.match(adviceFor('key-exported', exportOf(7, 8, 9)), /replace the 3 keys\.$/);
  });

  it('name up to four users, and give a count for five', () => {
    const users = ['payments_app', 'signing_app', 'archive_app'];
    assert.match(
      adviceFor('burst', resetOf(...users)),
      /passwords of security_officer(, \w+){2} and \w+\.$/,
    );
    assert.match(
      adviceFor('burst', resetOf(...users, 'backup_officer')),
      /passwords of the 5 users\.$/,
    );
  });

  it('are left out for a low finding', () => {
    assert.equal(
      adviceFor('key-exported', exportOf(7), { level: 'low' }),
      ruleAdvice('key-exported'),
    );
  });

  it('are left out for a custom rule', () => {
    const rule = { ...finding('key-exported', [0]).rule, method: undefined, advice: 'Call us.' };
    assert.equal(adviceFor('key-exported', exportOf(7), { rule }), 'Call us.');
  });

  it('restore the keys of a deleted user only after a burst or a spree', () => {
    const deletion: Scenario = (cluster) =>
      asUser(cluster, 'security_officer', (client) => client.deleteUser('archive_app'));
    for (const id of ['burst', 'spree'] as const)
      assert.match(adviceFor(id, deletion), /restore the keys of archive_app from a backup/);
    assert.equal(adviceFor('short-lived-user', deletion), ruleAdvice('short-lived-user'));
  });

  it('say to reconnect the key store instead of changing the password of kmsuser', () => {
    const advice = adviceFor('burst', (cluster) => {
      asUser(cluster, 'admin', (client) => client.createUser('kmsuser'));
      resetOf('kmsuser')(cluster);
      cluster.connect().logIn('kmsuser');
    });
    assert.match(
      advice,
      /not, change the password of security_officer and reconnect the key store/,
    );
  });

  it('include the keys that were exported when the activity recurred later', () => {
    const { history, facts } = auditScenario(exportOf(7, 8));
    const acts = history.activities.find(({ verb }) => verb === 'export')!.rows();
    const habit = describedFinding('key-exported', acts.slice(0, 1), {
      laterRows: () => acts.slice(1),
    });
    assert.match(buildAdvice(groupTopics([habit]), facts), /replace keys 7 and 8\.$/);
  });
});

describe('the reasons for an export', () => {
  it('name at most two new wrapping keys', () => {
    const { history, context } = auditScenario((cluster) => {
      for (const wrapping of makeKeys(cluster, 3)) exportKeys(cluster, [900], wrapping);
    });
    const acts = history.activities.find(({ verb }) => verb === 'export')!.rows();
    const reasons = describeNewWrappingKeys(describedFinding('key-exported', acts), context);
    assert.deepEqual(
      reasons.map((one) => /^Key \d+ had been created/.test(one)),
      [true, true],
    );
  });
});

describe('the note on an earlier incident', () => {
  const notes = (id: string, incidents: Verdict['incidents'] = []) =>
    noteFormerIncidents({ incidents, context: quietContext(), notTested: [] }, [
      { id, timeUsecs: NaN },
    ]);

  it('is given only if the log covers its time', () => {
    const { firstUsecs, endUsecs } = quietContext().facts;
    assert.deepEqual(
      [firstUsecs - 1e6, firstUsecs, endUsecs, endUsecs + 1e6].map(
        (time) => notes(idFromTime(time)).length,
      ),
      [0, 1, 1, 0],
    );
  });

  it('is not given if the incident still exists, under that id or another', () => {
    const { endUsecs } = quietContext().facts;
    const rows = [endUsecs - 1e6, endUsecs].map((timeUsecs) => ({
      ...row(0, { users: ['alice'] }),
      timeUsecs,
    }));
    const { incidents } = verdictOfFindings(rows.map((one) => finding('burst', [one])));
    assert.deepEqual(
      [endUsecs - 2e6, endUsecs - 1e6, endUsecs].map(
        (time) => notes(idFromTime(time), incidents).length,
      ),
      [1, 0, 0],
    );
  });
});

import assert from 'node:assert/strict';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import {
  groupOfOne,
  type Observation,
} from '../../../../../src/cluster/findings/detect/observations';
import { defaultRules } from '../../../../../src/cluster/findings/rules/rule';
import { buildIncidentFooter } from '../../../../../src/cluster/findings/wording/incidentFooter';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { atDay, logins } from '../detect/lapsedLogs';
import { logsOf } from '../detect/scripts';

/** The edges and remarks of an observation, in a log whose fetch has failed after ten days. */
function auditAfterFailedFetch(rule: string, { timeUsecs }: Pick<Observation, 'timeUsecs'>) {
  const leftOut = [{ cause: 'unfetched', from: atDay(9.96), to: atDay(12) }] as const;
  const logs = logsOf([logins('a', [0, 10])]).map((log) => ({ ...log, leftOut }));
  const observation = { rule, timeUsecs, subject: 'one', headline: 'It', sentence: 'It.' };
  const observed = [{ rules: [rule], groups: () => [groupOfOne(observation)] }];
  const verdict = atOnce(buildVerdict(new ClusterRecord(logs), defaultRules.rules, { observed }));
  const incident = verdict.incidents.find(({ lead }) => lead?.rule.id === rule)!;
  return { ...incident.unreadEdges, remarks: buildIncidentFooter(incident).remarks };
}

describe('an incident near a time that was not read', () => {
  for (const [place, day] of [
    ['just before', 9.95],
    ['within', 11],
    ['just after', 12.01],
  ] as const)
    it(`has a known time if it is a call ${place} that time`, () => {
      assert.deepEqual(auditAfterFailedFetch('log-deleted', { timeUsecs: atDay(day) }), {
        mayBeOlder: false,
        mayBeLonger: false,
        remarks: [],
      });
    });

  it('may reach into that time if it is a state', () => {
    const { mayBeLonger, remarks } = auditAfterFailedFetch('log-changed', {});
    assert.equal(mayBeLonger, true);
    assert.match(remarks.join(), /time that was not read/);
  });
});

import assert from 'node:assert/strict';
import { buildAlerts, describeAuditScope } from '../../../../../src/cli/audit/alerts';
import { daySeconds, daily, auditScenario, asUser } from './scenario';

describe('a silence that the baseline has under another fingerprint and id', () => {
  function noveltyAfter(laterDays: number) {
    const verdict = auditScenario((cluster) => {
      daily(cluster, 21, () => asUser(cluster, 'payments_app'));
      cluster.pass(4 * daySeconds);
      daily(cluster, laterDays, () => asUser(cluster, 'payments_app'));
    });
    const { reported } = buildAlerts(verdict, undefined)[0] ?? assert.fail();
    assert.equal(reported.rule, 'routine-stopped');
    const results = new Map([['another fingerprint', { ...reported, incident: 'another id' }]]);
    const baseline = { ...describeAuditScope(verdict, []), results, converted: new Map() };
    return buildAlerts(verdict, baseline)[0]?.novelty;
  }

  it('is matched as unchanged by the event that ended it', () => {
    assert.equal(noveltyAfter(2), 'unchanged');
  });

  it('is new if it lasts until the end of the log, since no event identifies it', () => {
    assert.equal(noveltyAfter(0), 'new');
  });
});

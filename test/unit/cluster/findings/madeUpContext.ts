import type { AuditContext } from '../../../../src/cluster/findings/activity/auditContext';
import type { RecordFacts } from '../../../../src/cluster/findings/activity/recordFacts';
import type { Finding } from '../../../../src/cluster/findings/detect/finding';
import type { RuleId } from '../../../../src/cluster/findings/rules/rule';
import { finding, quietContext } from './madeUpFindings';

type Limits = Partial<
  Pick<RecordFacts, 'fromUsecs' | 'firstUsecs' | 'caughtUpUsecs' | 'expiredUntilUsecs'>
>;

/** A context whose log has other limits in time. */
export function contextWithLimits(limits: Limits, context = quietContext()): AuditContext {
  const facts = Object.assign(Object.create(context.facts) as RecordFacts, limits);
  return Object.assign(Object.create(context) as AuditContext, { facts });
}

/** A built-in rule whose level the rules file sets. */
export function ruleWithLevelSet(id: RuleId): Finding['rule'] {
  return { ...finding(id, []).rule, isLevelSet: true };
}

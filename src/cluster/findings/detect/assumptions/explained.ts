/** Which findings of its rules the failure of an assumption would explain. */
import type { AuditContext } from '../../activity/auditContext';
import { keyRules } from '../../activity/actRules';
import { isRule } from '../../rules/rule';
import { distinct } from '../../../series';
import { listInvolved, type Finding } from '../finding';

/** If only this many users send an unknown command, it is no trait of the HSMs, and stays a finding. */
const fewSenders = 3;

export type FindingTest = (finding: Finding, context: AuditContext) => boolean;

export const isSmallGap: FindingTest = ({ rows }, { thresholds }) =>
  rows.every(({ amounts }) => (amounts?.missing ?? 0) <= thresholds.smallGap);

export const isWidelySent: FindingTest = ({ activity }, context) =>
  activity !== undefined && context.activitiesLike(activity).length > fewSenders;

/** HSMs can also differ in their users and logins, which key handles do not explain. */
export const isOnKeys: FindingTest = ({ rule, rows, measure }) => {
  const isOnUsers = rows.some(({ involved }) => distinct(involved.users ?? []).length > 1);
  const isOnLogins = measure?.unit === 'logins';
  return (
    !isRule(rule, 'hsms-differ') ||
    listInvolved({ rows }).keys.length > 0 ||
    !(isOnUsers || isOnLogins)
  );
};

/** Without handles, work on session keys passes for work on persistent keys. */
export const mayBeOnSessionKeys: FindingTest = (finding, context) => {
  if (!isRule(finding.rule, ...Object.values(keyRules))) return isOnKeys(finding, context);
  const { activity } = finding;
  const own = context.activitiesOf(activity?.subject);
  return own.some((one) => one.verb === activity?.verb && context.isRoutine(one));
};

/** Which findings of its rules the failure of an assumption would explain. */
import type { AuditContext } from '../../activity/auditContext';
import { keyRules } from '../../activity/stakes';
import { isRule } from '../../rules/rule';
import { distinct } from '../../series';
import { involvedIn, type Finding } from '../finding';

/** If only this many users send an unknown command, it is no trait of the HSMs, and stays a finding. */
const fewSenders = 3;

export type Test = (finding: Finding, context: AuditContext) => boolean;

export const isSmallGap: Test = ({ rows }, { thresholds }) =>
  rows.every(({ amounts }) => (amounts?.missing ?? 0) <= thresholds.smallGap);

export const isWidelySent: Test = ({ activity }, context) =>
  activity !== undefined && context.alike(activity).length > fewSenders;

/** HSMs can also differ in their users and logins, which key handles do not explain. */
export const isOnKeys: Test = ({ rule, rows, measure }) => {
  const isOnUsers = rows.some(({ involved }) => distinct(involved.users ?? []).length > 1);
  const isOnLogins = measure?.unit === 'logins';
  return (
    !isRule(rule, 'hsms-differ') ||
    involvedIn({ rows }).keys.length > 0 ||
    !(isOnUsers || isOnLogins)
  );
};

/** Without handles, work on session keys passes for work on persistent keys. */
export const mayBeOnSessionKeys: Test = (finding, context) => {
  if (!isRule(finding.rule, ...Object.values(keyRules))) return isOnKeys(finding, context);
  const { activity } = finding;
  const own = context.activitiesOf(activity?.subject);
  return own.some((one) => one.verb === activity?.verb && context.isRoutine(one));
};

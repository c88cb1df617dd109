/** The id of an incident. It stays the same as the log grows, and whatever the audited period. */
import { formatUtc } from '../../../log/time/moments';
import type { AuditContext } from '../activity/auditContext';
import {
  evidenceOf,
  listInvolved,
  isState,
  findingStartUsecs,
  type Finding,
} from '../detect/finding';
import { isSerious } from '../rules/rule';
import { hashOf, startUsecsOf } from '../../series';

/**
 * Names an incident after its first event, or the login just before it. Rules and users are left
 * out, because later events can turn an export into a burst, or reveal who was logged in. So are the
 * low findings that vanish if their activity becomes routine.
 * @param members in time order
 */
export function buildIncidentId(members: readonly Finding[], context: AuditContext): string {
  const steady = members.filter(
    ({ level, rule }) => isSerious(level) || rule.isBackground === true,
  );
  const first = steady.find((one) => !isState(one)) ?? steady[0];
  return first === undefined ? '' : idFromFinding(first, context);
}

/** The id of an incident that begins with this finding. */
export function idFromFinding(finding: Finding, context: AuditContext): string {
  const { anchor, content = '', joins, rule, rows } = finding;
  if (anchor !== undefined) return `${rule.id}-${hashOf(anchor.subject + content)}`;
  if (isState(finding))
    return idFromTime(
      latestStartUsecs(finding, context),
      `${rule.id} ${listInvolved(finding).users.join()}`,
    );
  // A silence is named after the last act before it.
  if (joins === 'start') return idFromTime(startUsecsOf(rows), rule.id);
  const time = findingStartUsecs(finding);
  const login = rows.find(({ involved }) => involved.login)?.involved.login?.timeUsecs ?? Infinity;
  const isFresh = time - login <= context.thresholds.occasionPause;
  return idFromTime(Math.min(time, isFresh ? login : Infinity), joins === 'hsm');
}

/** @param kind keeps apart incidents that begin in the same microsecond */
export function idFromTime(timeUsecs: number, kind: string | boolean = false): string {
  const stamp = formatUtc(timeUsecs).replace(/[-:]/g, '').replace(' ', '-');
  return `${stamp}-${hashOf(`${timeUsecs} ${kind}`).slice(0, 4)}`;
}

/** When the latest occasion of a finding began. A finding about state dates from its evidence. */
export function latestStartUsecs(finding: Finding, context: AuditContext): number {
  if (finding.anchor !== undefined) return findingStartUsecs(finding);
  if (!isState(finding)) return startUsecsOf(context.splitOccasions(finding.rows).at(-1) ?? []);
  if (finding.beganUsecs !== undefined) return finding.beganUsecs;
  const event = evidenceOf(finding).at(-1);
  return event === undefined ? context.facts.firstUsecs : context.facts.record.usecsOf(event);
}

/** The id of an incident. It stays the same as the log grows, and whatever the audited period. */
import { formatUtc } from '../../../log/time/moments';
import type { AuditContext } from '../activity/auditContext';
import { evidenceOf, listInvolved, isState, findingTime, type Finding } from '../detect/finding';
import { isSerious } from '../rules/rule';
import { hashOf, startOf } from '../../series';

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
      latestStart(finding, context),
      `${rule.id} ${listInvolved(finding).users.join()}`,
    );
  // A silence is named after the last act before it.
  if (joins === 'start') return idFromTime(startOf(rows), rule.id);
  const time = findingTime(finding);
  const login = rows.find(({ involved }) => involved.login)?.involved.login?.time ?? Infinity;
  const isFresh = time - login <= context.thresholds.occasionPause;
  return idFromTime(Math.min(time, isFresh ? login : Infinity), joins === 'hsm');
}

/** @param kind keeps apart incidents that begin in the same microsecond */
export function idFromTime(time: number, kind: string | boolean = false): string {
  const stamp = formatUtc(time).replace(/[-:]/g, '').replace(' ', '-');
  return `${stamp}-${hashOf(`${time} ${kind}`).slice(0, 4)}`;
}

/** When the latest occasion of a finding began. A finding about state dates from its evidence. */
export function latestStart(finding: Finding, context: AuditContext): number {
  if (finding.anchor !== undefined) return findingTime(finding);
  if (!isState(finding)) return startOf(context.splitOccasions(finding.rows).at(-1) ?? []);
  if (finding.began !== undefined) return finding.began;
  const event = evidenceOf(finding).at(-1);
  return event === undefined ? context.facts.first : context.facts.record.timeOf(event);
}

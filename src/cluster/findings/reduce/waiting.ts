import type { AuditContext } from '../activity/auditContext';
import { ActionRow } from '../activity/tables/actionTable';
import type { FactRow } from '../activity/tables/factRow';
import { findingStartUsecs, withRows, type Finding } from '../detect/finding';

/** Drops findings that the undelivered events of an HSM may explain. A later audit reports those that remain. */
export function dropWaiting(
  findings: readonly Finding[],
  context: AuditContext,
): readonly Finding[] {
  const { caughtUpUsecs } = context.facts;
  if (caughtUpUsecs === Infinity) return findings;
  return findings.flatMap((finding) => {
    if (finding.question === 'stopped')
      return findingStartUsecs(finding) < caughtUpUsecs ? finding : [];
    const rows = finding.rows.filter(
      (row) => !(row.timeUsecs > caughtUpUsecs && needsOthers(finding, row, context)),
    );
    if (rows.length === finding.rows.length) return finding;
    return rows.length === 0 ? [] : withRows(finding, rows);
  });
}

function needsOthers({ rule, activity }: Finding, row: FactRow, context: AuditContext): boolean {
  if (rule.waitsForHsms === true || 'approvals' in rule.where) return true;
  if (activity === undefined || !(row instanceof ActionRow)) return false;
  const { caughtUpUsecs } = context.facts;
  const { key, wrappingEntry } = row;
  // Routine work on a key that has only just arrived looks unusual until its creation arrives too.
  const hasNewKey = [key, wrappingEntry].some(
    (one) => (one?.appeared?.timeUsecs ?? 0) > caughtUpUsecs,
  );
  if (hasNewKey && context.isRoutine(activity)) return true;
  // Unless its own connection deleted it, a key may yet turn up on another HSM.
  return activity.object === 'session keys' && (key?.ended === undefined || key.endedUnlogged);
}

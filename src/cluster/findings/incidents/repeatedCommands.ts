/** Finds the commands that were sent again since a review or a baseline, on the keys and users that it has seen. */
import { dayUsecs, msToUsecs } from '../../../log/time/units';
import { dayOf, endUsecsOf, itemTimesUsecs } from '../../series';
import type { AuditContext } from '../activity/auditContext';
import type { ActionRow } from '../activity/tables/actionTable';
import { actsOf, type Finding } from '../detect/finding';

/** An older baseline is that of a daily job, which is told of every repeated command. */
const frequentAuditUsecs = dayUsecs / 2;

/** The commands of a finding that do harm each time. Another HSM's copy of a command is no row. */
export function listRepeatable(finding: Finding): readonly ActionRow[] {
  const { rule, question, isContext, repeatOf } = finding;
  if (question === 'stopped' || isContext || repeatOf !== undefined) return [];
  return actsOf(finding).filter((row) => {
    const verb = rule.amountsTo ?? row.verb;
    // One deletion can take two commands.
    if (verb === 'delete' && row.keyDeletion !== undefined) return false;
    return rule.isLevelSet === true || (verb !== 'create' && row.keyKind !== 'session');
  });
}

/**
 * @param throughUsecs the end of the time that was seen, exclusive
 * @param lastUsecs for a baseline: the last command that it has of the finding
 */
export function listRepeatedCommands(
  finding: Finding,
  throughUsecs: number,
  lastUsecs: number | undefined,
  context: AuditContext,
): readonly ActionRow[] {
  const rows = listRepeatable(finding.whole ?? finding);
  // A stream that lags can deliver a command from before the end of a baseline's period. The baseline may have had
  // its last command from a query, in whole milliseconds.
  const endUsecs = Math.min(throughUsecs, (lastUsecs ?? Infinity) + msToUsecs(1));
  const seen = rows.filter(({ timeUsecs }) => timeUsecs < endUsecs);
  if (seen.length === 0 || context.isRegular(itemTimesUsecs(seen))) return [];
  // The last event of an idle cluster may be much older than the audit.
  const ageUsecs = Math.min(context.facts.knownUntilUsecs, context.facts.toUsecs) - throughUsecs;
  const isFrequent = lastUsecs !== undefined && ageUsecs < frequentAuditUsecs;
  return isFrequent && !isWorthRetelling(seen, rows) ? [] : rows.slice(seen.length);
}

/**
 * A baseline may be renewed every five minutes, and does not record when it last failed. So work that
 * goes on is reported on each new day, and whenever its count reaches a power of two.
 */
function isWorthRetelling(seen: readonly ActionRow[], all: readonly ActionRow[]): boolean {
  const doublings = ({ length }: readonly ActionRow[]): number => Math.floor(Math.log2(length));
  return dayOf(endUsecsOf(all)) > dayOf(endUsecsOf(seen)) || doublings(all) > doublings(seen);
}

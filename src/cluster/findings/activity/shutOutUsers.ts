/** The users who cannot log in at the end of the period, whether or not a finding reports them. */
import * as l10n from '@vscode/l10n';
import { atOnce, type Steps } from '../../../log/collections/slices';
import { weekUsecs } from '../../../log/time/units';
import { inventoryAtEnd, type InventoryUser } from './inventory/inventory';
import { lockoutThreshold } from '../../record/lockouts';
import { joinNames } from '../../phrases';
import { distinct, endUsecsOf, longestPause, itemTimesUsecs } from '../../series';
import type { AuditContext } from './auditContext';
import type { RecordFacts } from './recordFacts';

/** Lists the users who are locked, or probably locked, at the end of the period. */
export function listLockedAtEnd(facts: RecordFacts): readonly InventoryUser[] {
  return atOnce(facts.shared(readLocked, facts));
}

function* readLocked(facts: RecordFacts): Steps<readonly InventoryUser[]> {
  const { record, refusedLogins, endUsecs } = facts;
  // The state of a large cluster takes long to work out, and a lock is rare.
  const isPossible =
    record.names.usersAt(endUsecs).some(({ isLocked }) => isLocked) ||
    record.users.some(
      ({ name }) => refusedLogins.unresolved(name, endUsecs).length >= lockoutThreshold,
    );
  const users = isPossible ? (yield* inventoryAtEnd(facts)).users : [];
  return users.filter(({ locked, lockedOut }) => locked === true || lockedOut !== null);
}

/** `nginx is probably locked` */
export function formatLocked(users: readonly InventoryUser[]): string {
  const how = users.every(({ locked }) => locked) ? l10n.t('locked') : l10n.t('probably locked');
  const names = distinct(users.map(({ name }) => name));
  return l10n.t(names.length === 1 ? '{0} is {1}' : '{0} are {1}', joinNames(names), how);
}

/** The names whose latest logins were refused, and whose next attempt is not yet overdue. */
export function listRefusedAtEnd({ facts, history, thresholds }: AuditContext): readonly string[] {
  const { refusedLogins, endUsecs } = facts;
  return [...refusedLogins.byUser.keys()].filter((name) => {
    const refusals = refusedLogins.unresolved(name, endUsecs);
    if (refusals.length === 0) return false;
    if (facts.isLost(name)) return true;
    const last = endUsecsOf(refusals);
    const isMistyped = refusals.length === 1 && facts.usersNamed(name).length === 0;
    if (isMistyped && last < (history.loginTimes.at(-1) ?? last)) return false;
    const due = Math.min(
      weekUsecs,
      thresholds.alikeFactor * longestPause(itemTimesUsecs(refusals)),
    );
    return endUsecs - last <= Math.max(thresholds.occasionPause, due);
  });
}

import type { Steps } from '../../../../log/collections/slices';
import type { ActivitySubject } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { eachInSteps } from '../../../series';

/** What is known of logins that began before the log or in a gap, and whose end is in the log. */
export interface OlderLogins {
  /** A lower bound for the longest, in µs. */
  readonly longest: number;
  /** When the last of them ended, Unix µs. */
  readonly leftUsecs: number;
}

export function* findOlderLogins(
  context: AuditContext,
): Steps<ReadonlyMap<ActivitySubject, OlderLogins>> {
  const { record, toUsecs } = context.facts;
  const all = new Map<ActivitySubject, OlderLogins>();
  yield* eachInSteps(record.logins.length, (at) => {
    const { user, sinceUsecs, knownUsecs, leftUsecs = Infinity } = record.logins.at(at);
    if (sinceUsecs !== undefined || leftUsecs >= toUsecs) return;
    const subject = context.subjectOf(user);
    const own = all.get(subject) ?? { longest: 0, leftUsecs };
    all.set(subject, {
      longest: Math.max(own.longest, leftUsecs - knownUsecs),
      leftUsecs: Math.max(own.leftUsecs, leftUsecs),
    });
  });
  return all;
}

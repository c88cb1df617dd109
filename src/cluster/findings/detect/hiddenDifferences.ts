/** Which differences between HSMs a hole in the log can hide. The rules that compare HSMs still decide all others. */
import * as l10n from '@vscode/l10n';
import { formatNames, joinSentences } from '../../phrases';
import { wouldShow } from '../../record/lostUsers';
import { copyDelayUsecs } from '../../record/tables/copies';
import type { Hsm } from '../../record/tables/hsms';
import { isOnHsm, lastMomentWithHsmUsecs } from '../../record/tables/presence';
import type { UserEntry } from '../../record/tables/users';
import { distinct } from '../../series';
import type { RecordFacts } from '../activity/recordFacts';
import { isUserMissing } from '../activity/tables/userTable';
import { isRule, type Rule } from '../rules/rule';
import { explainBlindTime, type NotTested } from './needs';

export function comparesHsms(rule: Rule): boolean {
  return isRule(rule, 'hsms-differ') || 'missingOn' in rule.where;
}

/** Whether the log has a hole after a time, and so may lack the other HSMs' copies of a command of that time. */
export function mayHideCopies(facts: RecordFacts, timeUsecs: number): boolean {
  const from = timeUsecs - copyDelayUsecs;
  return hasHoleSince(facts, from) && !facts.isComplete(from, timeUsecs + copyDelayUsecs);
}

/** The users whose creation or deletion some HSM has not logged, although it may have done so in a hole. */
export function findUndecidedUsers(facts: RecordFacts): readonly UserEntry[] {
  const time = lastMomentWithHsmUsecs(facts.record.hsms, facts.endUsecs);
  const hsms = facts.hsmsAt(time);
  return facts.record.users.filter((user) => {
    if (!hasHoleSince(facts, lastChangeUsecs(user, time))) return false;
    const isHeld = hsms.some((hsm) => isOnHsm(user, hsm, time));
    const isLacking = hsms.some((hsm) => !isOnHsm(user, hsm, time) && wouldShow(hsm, user, time));
    const isUnknown = (hsm: Hsm): boolean =>
      user.assumedOn.has(hsm) || mayHideRestore(facts, user, hsm, time);
    const mayDiffer = (isHeld && isLacking) || hsms.some(isUnknown);
    return mayDiffer && !isUserMissing(facts, user, time);
  });
}

/** Whether an HSM may have joined in a hole, so that nothing shows if its backup had a user. */
function mayHideRestore(facts: RecordFacts, user: UserEntry, hsm: Hsm, time: number): boolean {
  if (wouldShow(hsm, user, time) || isOnHsm(user, hsm, time)) return false;
  const changed = lastChangeUsecs(user, time);
  if (!facts.blind.hasHole(changed, hsm.firstUsecs)) return false;
  // The backup may be that of an HSM which has ended since.
  return facts.record.hsms.some((source) => {
    const last = lastMomentWithHsmUsecs([source], time);
    return last >= changed && isOnHsm(user, source, last);
  });
}

/** Names the users for whom a rule cannot be decided, if it compares the users of the HSMs. */
export function explainUndecidedUsers(
  rule: Rule,
  facts: RecordFacts,
): Omit<NotTested, 'rule'> | undefined {
  const users = rule.table === 'users' && comparesHsms(rule) ? findUndecidedUsers(facts) : [];
  const [first] = users;
  if (first === undefined) return undefined;
  const { endUsecs, record } = facts;
  const names = distinct(users.map(({ name }) => record.hiddenNames.show(name)));
  const reason = joinSentences(
    explainBlindTime(facts, lastChangeUsecs(first, endUsecs), endUsecs),
    l10n.t(
      'The log cannot show whether the HSMs now agree on {0}. Run “user list” in CloudHSM CLI and look for “inconsistent”.',
      formatNames(names),
    ),
  );
  return { cause: 'log', reason, isPartial: true };
}

/** When a user was last created or deleted, as of a time; Infinity if the log shows neither. */
function lastChangeUsecs({ created, ended }: UserEntry, timeUsecs: number): number {
  const last = [ended, created].find((change) => change && change.timeUsecs <= timeUsecs);
  return last?.timeUsecs ?? Infinity;
}

export function hasHoleSince({ blind, record, endUsecs }: RecordFacts, timeUsecs: number): boolean {
  return timeUsecs <= endUsecs && blind.hasHole(timeUsecs, endUsecs, record.hsms);
}

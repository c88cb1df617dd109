import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../../log/collections/maps';
import { userKey } from '../../../../log/table/sender';
import type { ListedUser } from '../../../../log/listings/listing';
import type { ComparedListing } from '../../../record/names/comparedListings';
import { findLockedAt } from '../../../record/names/listedLocks';
import { formatUsers } from '../../activity/actionWording';
import type { RecordFacts } from '../../activity/recordFacts';
import { formatNames } from '../../../phrases';
import { isSerious } from '../../rules/rule';
import { distinct, endUsecsOf } from '../../../series';
import { listInvolved, findingStartUsecs, type Finding } from '../finding';
import { explainLack } from '../needs';
import type { ObservedItem, ObservationGroup, SourceCheck } from '../observations';
import { explainEarlyEnd, explainLaterList } from './laterLists';
import { explainCutLists, describeListed, unmatchedReason } from './listingWording';

const rules = ['admin-without-mfa', 'user-locked', 'user-inconsistent', 'user-not-logged'];
const refusalRules = new Set(['old-password', 'refused-logins', 'password-spray']);

interface UserMember extends ObservedItem, ListedUser {
  readonly listing: ComparedListing;
  readonly user: string;
  /** What is likely to explain a difference from the log, if anything is. */
  readonly doubt?: string | undefined;
}

/** What the newest list of users shows. */
export function observeUsers(
  facts: RecordFacts,
  listings: readonly ComparedListing[],
): SourceCheck {
  const given = listings.filter(({ users }) => users.length > 0);
  const usable = given.filter(({ keys, isApplied }) => isApplied || keys.length === 0);
  if (usable.length === 0) {
    const reason = listings.some(
      (one) => one.hasForeignUsers === true || one.otherCluster !== undefined,
    )
      ? l10n.t('A list seems to be of another cluster, so it is not used.')
      : given.length > 0
        ? unmatchedReason()
        : l10n.t('It needs the output of “user list”.');
    return { rules, notTested: rules.map((rule) => ({ rule, reason })) };
  }
  const users = listNewestUsers(facts, usable);
  const comparable = usable.filter((listing) => explainBlindSpot(facts, listing) === undefined);
  const groups = (found: readonly Finding[]): readonly ObservationGroup<UserMember>[] => [
    {
      rule: 'admin-without-mfa',
      members: users.filter(({ role, hasMfa }) => role === 'admin' && hasMfa === false),
      sure: 'recorded',
      describe: describer((who, own) =>
        own.length === 1
          ? l10n.t('{0} is an admin without MFA', who)
          : l10n.t('{0} are admins without MFA', who),
      ),
    },
    ...findLockedUsers(facts, users, found),
    {
      rule: 'user-inconsistent',
      members: users.filter(({ inconsistent }) => inconsistent.length > 0),
      sure: 'recorded',
      describe: describer((who, own) => {
        const what = formatNames(distinct(own.flatMap(({ inconsistent }) => inconsistent)));
        return l10n.t('The HSMs disagree about {0} ({1})', who, what);
      }),
    },
    ...findUnloggedUsers(facts, comparable),
  ];
  // A cut-off list of keys does not matter here. Only a cut-off list of users may hide a user.
  const cut = explainCutLists(
    listings.flatMap((one) =>
      one.users.length > 0 || one.lists.length === 0 ? { ...one, lists: [] } : [],
    ),
  );
  const notTested = rules.map((rule) => {
    const blind =
      rule === 'user-not-logged' ? usable.map((one) => explainBlindSpot(facts, one)) : [];
    return { rule, reason: distinct([...cut, ...blind]).join(' ') };
  });
  return { rules, groups, notTested };
}

/** Why the creation of a listed user may be missing from the log; undefined if it must be there. */
function explainBlindSpot(facts: RecordFacts, listing: ComparedListing): string | undefined {
  return (
    explainLack(facts, 'whole log', 'separate HSMs', 'first day') ?? explainEarlyEnd(facts, listing)
  );
}

/** The listed users whom the log never created, and those whom it had deleted. */
function findUnloggedUsers(
  facts: RecordFacts,
  listings: readonly ComparedListing[],
): readonly ObservationGroup<UserMember>[] {
  const [uncreated, deleted] = [new Map<string, UserMember>(), new Map<string, UserMember>()];
  // A later list does not take back what an earlier one has proved.
  const add = (members: typeof deleted, member: UserMember): void => {
    if (member.doubt === undefined || !members.has(member.subject))
      members.set(member.subject, member);
  };
  for (const listing of listings) {
    // AWS's own user comes with the HSM.
    for (const listed of listing.users.filter(({ name }) => userKey(name) !== 'app_user')) {
      const [subject, user] = [userKey(listed.name), facts.record.userName(listed.name)];
      const entries = facts.usersNamed(user).filter(({ created }) => created !== undefined);
      const { ended } = entries.at(-1) ?? {};
      // A user who is still there when the log ends is not newer than the log.
      const last = facts.usersNamed(user).at(-1);
      const doubt = last && !last.ended ? undefined : explainLaterList(facts, listing);
      const events = ended ? [ended.event] : [];
      const member = { ...listed, listing, subject, user, doubt, events };
      if (entries.length === 0) add(uncreated, member);
      else if (
        listing.time.source !== 'assumed' &&
        ended !== undefined &&
        ended.timeUsecs < listing.time.from
      )
        add(deleted, member);
    }
  }
  const group = (all: typeof deleted, clause: (who: string) => string) =>
    Array.from(
      groupBy(all.values(), ({ doubt }) => doubt),
      ([why, members]): ObservationGroup<UserMember> => {
        const level = why === undefined ? undefined : 'low';
        return {
          rule: 'user-not-logged',
          members,
          sure: 'inferred',
          level,
          why,
          describe: describer(clause),
        };
      },
    );
  return [
    ...group(uncreated, (who) => l10n.t('The cluster has {0}, whom the log never created', who)),
    ...group(deleted, (who) => l10n.t('The cluster still has {0}, whom the log deleted', who)),
  ];
}

/** A locked user is only a low finding if an incident already reports the refused logins that led to it. */
function findLockedUsers(
  facts: RecordFacts,
  users: readonly UserMember[],
  found: readonly Finding[],
): readonly ObservationGroup<UserMember>[] {
  const refusals = found
    .filter(
      ({ rule, level, exception, rows }) =>
        refusalRules.has(rule.id) &&
        isSerious(level) &&
        exception === undefined &&
        endUsecsOf(rows) >= facts.fromUsecs,
    )
    .map((one) => ({
      users: listInvolved(one).users,
      time: findingStartUsecs(one),
      last: endUsecsOf(one.rows),
    }));
  const isExplained = ({ user, listing }: UserMember): boolean => {
    const login = lastLogin(facts, user);
    return refusals.some(
      (one) => one.users.includes(user) && one.last > login && one.time <= listing.time.at,
    );
  };
  const lockedAtEnd = findLockedAt(facts.record, users, facts.endUsecs);
  const locked = users
    .filter(({ name }) => lockedAtEnd.has(userKey(name)))
    .map((one) => ({ ...one, sinceUsecs: lastUnlocked(facts, one), amounts: { lockouts: 1 } }));
  const describe = describer((who, own) =>
    own.length === 1 ? l10n.t('{0} is locked', who) : l10n.t('{0} are locked', who),
  );
  const group = { rule: 'user-locked', sure: 'recorded', describe } as const;
  return [
    { ...group, members: locked.filter((one) => !isExplained(one)) },
    {
      ...group,
      members: locked.filter(isExplained),
      level: 'low',
      why: l10n.t('The refused logins that led to this are an incident of their own.'),
    },
  ];
}

/** When a user last logged in, or was given a new password, which ends a lockout. Unix µs. */
function lastUnlocked(facts: RecordFacts, { user, listing, events = [] }: UserMember): number {
  const { passwords = [] } = facts.userAt(user, listing.time.at) ?? {};
  const reset =
    passwords.findLast(({ timeUsecs }) => timeUsecs < listing.time.from)?.timeUsecs ?? -Infinity;
  return Math.max(reset, ...events.map((event) => facts.record.usecsOf(event)));
}

function describer(clause: (who: string, members: readonly UserMember[]) => string) {
  return (members: readonly UserMember[]) => {
    const names = members.map(({ user }) => user);
    return describeListed((isShort) => clause(formatUsers(names, isShort), members), members);
  };
}

/** The users of the newest list, without those who were deleted after it was saved. */
function listNewestUsers(
  facts: RecordFacts,
  listings: readonly ComparedListing[],
): readonly UserMember[] {
  const newest = listings.reduce((most, { time }) => Math.max(most, time.at), -Infinity);
  const members = new Map<string, UserMember>();
  for (const listing of listings.filter(({ time }) => time.at === newest)) {
    for (const listed of listing.users) {
      const [subject, user] = [userKey(listed.name), facts.record.userName(listed.name)];
      const { created, ended } = facts.userAt(user, newest) ?? {};
      if (ended !== undefined && ended.timeUsecs > listing.time.from) continue;
      // Cite the last login, because any lockout came after it.
      const event = facts.lastLoginOf(user)?.event ?? created?.event;
      const events = event === undefined ? [] : [event];
      members.set(subject, { ...listed, listing, subject, user, events });
    }
  }
  return [...members.values()];
}

function lastLogin(facts: RecordFacts, user: string): number {
  const { event } = facts.lastLoginOf(user) ?? {};
  return event === undefined ? -Infinity : facts.record.usecsOf(event);
}

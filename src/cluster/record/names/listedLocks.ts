/** A list shows that a user is locked, but not since when. The log can show that it was not so at another time. */
import { addTo } from '../../../log/collections/maps';
import { userKey } from '../../../log/table/sender';
import type { ClusterRecord } from '../clusterRecord';
import { lockoutThreshold, wrongPasswordCode } from '../lockouts';
import { logOf, rowOf } from '../recordLog';
import { Unsuccessful } from '../tables/eventLists';
import type { UserWithListing } from './clusterNames';

type ListedLock = Pick<UserWithListing, 'name' | 'listing' | 'isLocked'>;

/** Picks the users whose listed lock holds at a time (Unix µs), and returns the `userKey` of each. */
export function findLockedAt(
  record: ClusterRecord,
  users: readonly ListedLock[],
  atUsecs: number,
): ReadonlySet<string> {
  const locked = users.filter(({ isLocked }) => isLocked === true);
  if (locked.length === 0) return new Set();
  const logins = record.logins.timesOf(locked.map(({ name }) => record.userName(name)));
  const attempts = atUsecs < record.lastUsecs ? listWrongPasswords(record) : undefined;
  const holds = ({ name, listing: { time } }: ListedLock): boolean => {
    const login = logins
      .get(record.userName(name))
      ?.values()
      .findLast((one) => one <= Math.max(atUsecs, time.at));
    if (login !== undefined && login > Math.min(atUsecs, time.at)) return false;
    if (attempts === undefined || atUsecs >= time.at) return true;
    const since = Math.max(login ?? -Infinity, findLastReset(record, name, time.from));
    const own = attempts.get(userKey(name))?.filter((one) => one > since && one <= time.at);
    const lockout = own?.[lockoutThreshold - 1];
    return lockout === undefined ? mayHideLockout(record, since, atUsecs) : lockout <= atUsecs;
  };
  return new Set(locked.filter(holds).map(({ name }) => userKey(name)));
}

/** The times of the wrong passwords by `userKey`, ascending. Each counts once, however many HSMs logged it. */
function listWrongPasswords(record: ClusterRecord): ReadonlyMap<string, readonly number[]> {
  const times = new Map<string, number[]>();
  for (const ref of record.events.lists.get(Unsuccessful.refusedLogin)?.values() ?? []) {
    const [table, row] = [record.tableOf(ref), rowOf(ref)];
    if (
      table.responseCode(row) === wrongPasswordCode &&
      record.originalOf(logOf(ref), row) === undefined
    )
      addTo(times, userKey(table.user(row) ?? ''), record.usecsOf(ref));
  }
  for (const own of times.values()) own.sort((one, other) => one - other);
  return times;
}

/** When a user was last created or given a new password before a time, which ends a lockout. Unix µs. */
function findLastReset(record: ClusterRecord, name: string, beforeUsecs: number): number {
  return record.names
    .usersNamed(name)
    .flatMap(({ created, passwords }) => [created ?? [], passwords].flat())
    .reduce(
      (last, { timeUsecs }) => (timeUsecs < beforeUsecs ? Math.max(last, timeUsecs) : last),
      -Infinity,
    );
}

/** Whether the wrong passwords that the log lacks can have come in a time, rather than after the log's end. */
function mayHideLockout({ blind, gaps, hsms }: ClusterRecord, from: number, to: number): boolean {
  if (from > to) return false;
  if (from === -Infinity || blind.whyUnproven(from, to, hsms) !== undefined) return true;
  return gaps.some((gap) => gap.from <= to && gap.to >= from);
}

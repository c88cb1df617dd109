/** Recognises a list of another cluster's users, which names no cluster itself. */
import * as l10n from '@vscode/l10n';
import { userKey } from '../../../log/table/sender';
import type { ListedUser, ListingTime } from '../../../log/listings/listing';
import type { LoggedCluster } from './loggedCluster';

/** Most clusters have these users, so they do not identify one. */
const usualNames: ReadonlySet<string> = new Set(['admin', 'app_user', 'kmsuser']);

/** Whether the list and the log each have users of their own, and none in common. */
export function areForeignUsers(
  record: LoggedCluster,
  listed: readonly ListedUser[],
  { from, at }: ListingTime,
): boolean {
  const names = new Set(
    listed.map(({ name }) => userKey(name)).filter((name) => !usualNames.has(name)),
  );
  // A single user is an extract of a list.
  if (names.size === 0 || listed.length < 2) return false;
  const logged = record.users.filter(({ name }) => !usualNames.has(userKey(name)));
  return (
    logged.some(
      ({ created, ended }) =>
        (created?.timeUsecs ?? -Infinity) < from && (ended?.timeUsecs ?? Infinity) > at,
    ) && !logged.some(({ name }) => names.has(userKey(name)))
  );
}

export function foreignUsersMessage(): string {
  return l10n.t(
    'its users are not used: none of them is in the log, whose own users it lacks. It may be from another cluster.',
  );
}

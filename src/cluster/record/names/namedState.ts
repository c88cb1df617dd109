import { userKey } from '../../../log/table/sender';
import type { ListingTime } from '../../../log/listings/listing';
import { roleOfCliName } from '../../../log/reference/userTypes';
import type { ClusterRecord } from '../clusterRecord';
import {
  type ClusterState,
  type KeyState,
  buildClusterState,
  type UserState,
} from '../clusterState';
import { describeCreation } from '../senders';
import type { NamedKey, UserWithListing } from './clusterNames';
import type { ComparedListing } from './comparedListings';
import { findLockedAt } from './listedLocks';

/* The state of a cluster with what its listings add. Unknown values are null. */

export interface NamedKeyState extends KeyState {
  /** As it is listed. See `formatKeyLabel`. */
  readonly label: string | null;
  /** Whether the label comes from CloudTrail. */
  readonly labelInferred: boolean;
  readonly owner: string | null;
  readonly sharedWith: readonly string[] | null;
  readonly type: string | null;
  readonly extractable: boolean | null;
  readonly neverExtractable: boolean | null;
}

export interface NamedUserState extends UserState {
  readonly mfa: boolean | null;
  readonly locked: boolean | null;
}

export interface ListingState {
  readonly file: string;
  /** Unix µs. */
  readonly at: number;
  readonly timeFrom: ListingTime['source'];
  readonly keys: number;
  readonly users: number;
  readonly matched: number;
  readonly living: number;
  readonly applied: boolean;
  readonly partial: boolean;
}

export interface NamedState extends ClusterState {
  readonly keys: readonly NamedKeyState[];
  readonly users: readonly NamedUserState[];
  readonly listings: readonly ListingState[];
}

/** Like `buildClusterState`, and with the keys and users that only a listing has. @param atUsecs Unix µs, inclusive */
export function buildNamedState(record: ClusterRecord, atUsecs: number): NamedState {
  const { names } = record;
  const state = buildClusterState(record, atUsecs);
  const partial = new Set(
    names.notes.flatMap(({ kind, file }) => (kind === 'partial' ? file : [])),
  );
  const listings = names.listings.map((one) => listingState(one, partial.has(one.file)));
  if (!(record.firstUsecs <= atUsecs)) return { ...state, keys: [], users: [], listings };
  const listedKeys = new Map(names.keysAt(atUsecs).map((key) => [String(key.handle), key]));
  const handles = new Set(state.keys.map(({ handle }) => handle));
  const users = new Set(state.users.map(({ name }) => userKey(name)));
  const otherKeys = [...listedKeys].filter(
    ([handle, key]) => !handles.has(handle) && existsByListing(record, key, atUsecs),
  );
  const listedUsers = names.usersAt(atUsecs);
  const otherUsers = listedUsers.filter(
    (user) => !users.has(userKey(user.name)) && isUnseen(record, user, atUsecs),
  );
  const locked = findLockedAt(record, listedUsers, atUsecs);
  return {
    ...state,
    keys: [
      ...otherKeys.map(([, key]) => toNamedKeyState(listedKeyState(record, key), key)),
      ...state.keys.map((key) => toNamedKeyState(key, listedKeys.get(key.handle))),
    ],
    users: [...otherUsers.map(listedUserState), ...state.users].map((user) => {
      const listed = names.user(user.name, atUsecs);
      const role = user.role ?? listedRole(listed);
      // A spread with further members is several times slower.
      return Object.assign({}, user, {
        role,
        mfa: listed?.hasMfa ?? null,
        locked: listed?.isLocked === false ? false : locked.has(userKey(user.name)) || null,
      });
    }),
    listings,
  };
}

/** Whether a listing shows that a key exists at a time, although the log does not. */
function existsByListing(record: ClusterRecord, key: NamedKey, at: number): boolean {
  if (key.source !== 'list' || key.inLog === 'deleted') return false;
  if (key.entry !== undefined) return key.entry.endedUnlogged && key.isToken !== false;
  return mayBeOlder(record, key.listing, at);
}

/** Whether no event names a listed user, at least until the listing. */
function isUnseen(record: ClusterRecord, { name, listing }: UserWithListing, at: number): boolean {
  const isKnown = record.names
    .usersNamed(name)
    .some(({ created }) => (created?.timeUsecs ?? -Infinity) <= listing.time.at);
  return !isKnown && mayBeOlder(record, listing, at);
}

/** A listed user or key without events is taken to predate the log, unless the log begins with the cluster. */
function mayBeOlder(record: ClusterRecord, { time }: ComparedListing, at: number): boolean {
  return !record.isFromStart || at >= Math.min(time.from, record.lastUsecs);
}

function listedKeyState(record: ClusterRecord, { handle, entry }: NamedKey): KeyState {
  const { made, madeBy, sure } = describeCreation(record, entry?.created);
  const origin = entry?.origin ?? null;
  const event = entry?.created?.event;
  return { handle: String(handle), kind: null, origin, made, madeBy, on: [], sure, event };
}

/** Names each member, because spreading takes ten times as long. */
function toNamedKeyState(key: KeyState, listed: NamedKey | undefined): NamedKeyState {
  const { handle, origin, made, madeBy, on, sure, event } = key;
  const isToken = listed?.isToken;
  return {
    handle,
    kind: isToken === undefined || key.kind === 'token' ? key.kind : isToken ? 'token' : 'session',
    origin,
    made,
    madeBy,
    on,
    sure,
    event,
    label: listed?.label ?? null,
    labelInferred: listed?.isLabelInferred === true,
    owner: listed?.owner ?? null,
    sharedWith: listed?.sharedWith ?? null,
    type: listed?.type ?? null,
    extractable: listed?.isExtractable ?? null,
    neverExtractable: listed?.isNeverExtractable ?? null,
  };
}

function listedUserState(user: UserWithListing): UserState {
  return {
    name: user.name,
    role: listedRole(user),
    made: null,
    madeBy: null,
    approvedBy: [],
    lastLogin: null,
    on: [],
    sure: 'unknown',
    event: undefined,
  };
}

function listedRole(user: UserWithListing | undefined): string | null {
  return user?.role === undefined ? null : (roleOfCliName(user.role) ?? user.role);
}

function listingState(listing: ComparedListing, partial: boolean): ListingState {
  const { file, time, matched, living } = listing;
  return {
    file,
    at: time.at,
    timeFrom: time.source,
    keys: new Set(listing.keys.map(({ handle }) => handle)).size,
    users: new Set(listing.users.map(({ name }) => name)).size,
    matched,
    living,
    applied:
      listing.isApplied ||
      (listing.keys.length === 0 &&
        listing.otherCluster === undefined &&
        listing.hasForeignUsers !== true),
    partial,
  };
}

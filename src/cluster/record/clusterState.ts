import { userTypeByName } from '../../log/reference/userTypes';
import type { Certainty } from '../../log/table/sender';
import type { ClusterRecord } from './clusterRecord';
import type { HsmGap, Hsm } from './tables/hsms';
import type { KeyEntry, KeyOrigin } from './tables/keys';
import { findHoldingHsms, lastMomentWithHsmUsecs } from './tables/presence';
import type { EventRef } from './recordLog';
import type { UserEntry } from './tables/users';
import { describeCreation } from './senders';
import { findUserLoss } from './lostUsers';

/*
 * The state of a cluster at one moment. Unknown values are null, times are Unix µs, names are
 * untrusted text.
 */

export interface UserState {
  readonly name: string;
  /** Such as `crypto officer`. An unknown user type is kept as printed. */
  readonly role: string | null;
  readonly made: number | null;
  readonly madeBy: string | null;
  /** Always empty: approvers sign outside the HSM, so the log names none. */
  readonly approvedBy: readonly string[];
  readonly lastLogin: number | null;
  /** The HSMs that are known to have it. */
  readonly on: readonly string[];
  /** Applies to `made` and `madeBy`. */
  readonly sure: Certainty;
  /** The event that created it, or else its first appearance. */
  readonly event: EventRef | undefined;
}

export interface KeyState {
  readonly handle: string;
  readonly kind: 'token' | 'session' | null;
  readonly origin: KeyOrigin | null;
  readonly made: number | null;
  readonly madeBy: string | null;
  readonly on: readonly string[];
  readonly sure: Certainty;
  /** The event that created it, or else its first appearance. */
  readonly event: EventRef | undefined;
}

export interface LoginState {
  readonly user: string;
  readonly role: string | null;
  readonly since: number | null;
  /** The HSM that executes the commands. */
  readonly hsm: string;
}

export interface HsmState {
  readonly name: string;
  readonly first: number | null;
  readonly last: number | null;
  readonly restarts: number;
  readonly ended: number | null;
  readonly replaces: string | null;
}

export interface QuorumState {
  readonly set: number;
  readonly by: string | null;
  readonly approvedBy: readonly string[];
}

export interface GapState extends Pick<HsmGap, 'isGuessed'> {
  readonly hsm: string;
  readonly rebootCounter: bigint | null;
  readonly first: bigint;
  readonly last: bigint;
  readonly count: bigint;
  /** The times of the events on either side. `after` is null if they precede the HSM's log. */
  readonly after: number | null;
  readonly before: number | null;
}

export interface ClusterState {
  readonly at: number;
  readonly users: readonly UserState[];
  /** The names of the users that no HSM has any more, although the log shows no deletion. */
  readonly lostUsers: readonly string[];
  readonly keys: readonly KeyState[];
  readonly logins: readonly LoginState[];
  readonly hsms: readonly HsmState[];
  readonly quorum: readonly QuorumState[];
  readonly gaps: readonly GapState[];
}

/** @param atUsecs Unix µs, inclusive */
export function buildClusterState(record: ClusterRecord, atUsecs: number): ClusterState {
  if (!(record.firstUsecs <= atUsecs)) {
    return {
      at: atUsecs,
      users: [],
      lostUsers: [],
      keys: [],
      logins: [],
      hsms: [],
      quorum: [],
      gaps: [],
    };
  }
  const { open, lastUsecs: lastLogins } = record.logins.stateAt(atUsecs);
  return {
    at: atUsecs,
    users: record.users.flatMap((user) => buildUserState(record, user, atUsecs, lastLogins)),
    lostUsers: record.users
      .filter((user) => findUserLoss(record, user, atUsecs))
      .map(({ name }) => name),
    keys: record.keys.candidatesAt(atUsecs).flatMap((key) => buildKeyState(record, key, atUsecs)),
    logins: open.map(({ user, userType, sinceUsecs = null, hsm }) => ({
      user,
      role: roleOfUserType(userType),
      since: sinceUsecs,
      hsm,
    })),
    hsms: record.hsms
      .filter(({ firstUsecs }) => firstUsecs <= atUsecs)
      .map((hsm) => buildHsmState(record, hsm, atUsecs)),
    quorum: record.quorums
      .filter(({ timeUsecs }) => timeUsecs <= atUsecs)
      .map(({ timeUsecs, event }) => ({
        set: timeUsecs,
        by: record.senderOf(event).name ?? null,
        approvedBy: [],
      })),
    gaps: record.gaps.filter(({ from }) => from <= atUsecs).map(toGapState),
  };
}

export function roleOfUserType(type: string | undefined): string | null {
  return type === undefined ? null : (userTypeByName(type)?.role ?? type);
}

function buildUserState(
  record: ClusterRecord,
  user: UserEntry,
  at: number,
  lastLogins: ReadonlyMap<string, number>,
): readonly UserState[] {
  const lastHsmTime = lastMomentWithHsmUsecs(record.hsms, at);
  const on = findHoldingHsms(user, record.hsms, lastHsmTime);
  if (on === undefined || findUserLoss(record, user, at) !== undefined) return [];
  const isActive = user.activated === undefined || user.activated.timeUsecs <= at;
  const { made, madeBy, sure } = describeCreation(record, user.created, user.isFirst);
  const lastLogin = lastLogins.get(user.name) ?? null;
  return [
    {
      name: user.name,
      role: roleOfUserType(isActive ? user.type : 'CN_CRYPTO_PRE_OFFICER'),
      made,
      madeBy,
      approvedBy: [],
      // An earlier user may have had the same name.
      lastLogin: lastLogin !== null && lastLogin >= (made ?? -Infinity) ? lastLogin : null,
      on: lastHsmTime < at ? [] : namesOf(on),
      sure,
      event: (user.created ?? user.appeared)?.event,
    },
  ];
}

function buildKeyState(record: ClusterRecord, key: KeyEntry, at: number): readonly KeyState[] {
  const on = findHoldingHsms(key, record.hsms, at);
  if (on === undefined) return [];
  const { handle, kind = null, origin = null } = key;
  const { made, madeBy, sure } = describeCreation(record, key.created);
  const event = (key.created ?? key.appeared)?.event;
  return [{ handle: String(handle), kind, origin, made, madeBy, sure, on: namesOf(on), event }];
}

function namesOf(hsms: readonly Hsm[]): readonly string[] {
  return hsms.map(({ name }) => name);
}

function buildHsmState(record: ClusterRecord, hsm: Hsm, at: number): HsmState {
  const { name, firstUsecs, endedUsecs, replaces } = hsm;
  return {
    name,
    first: firstUsecs,
    last: hsm.lastUsecs <= at ? hsm.lastUsecs : record.lastEventUsecsOf(hsm, at),
    restarts: hsm.restartsUsecs.filter((time) => time <= at).length,
    ended: endedUsecs !== undefined && endedUsecs <= at ? endedUsecs : null,
    replaces: replaces ?? null,
  };
}

export function toGapState({
  hsm,
  rebootCounter,
  first,
  last,
  from,
  to,
  isGuessed,
}: HsmGap): GapState {
  const count = last - first + 1n;
  const after = Number.isFinite(from) ? from : null;
  return {
    hsm,
    rebootCounter: rebootCounter ?? null,
    first,
    last,
    count,
    after,
    before: to,
    ...(isGuessed && { isGuessed }),
  };
}

import { userTypeByName } from '../../log/reference/userTypes';
import type { Certainty } from '../../log/event/who';
import type { ClusterRecord } from './clusterRecord';
import type { Gap, Hsm } from './tables/hsms';
import type { KeyLife, KeyOrigin } from './tables/keys';
import { hsmsHolding, lastMomentWithHsm } from './tables/presence';
import type { Place } from './recordLog';
import type { UserLife } from './tables/users';
import { creationOf } from './actors';
import { lossOf } from './lostUsers';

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
  readonly event: Place | undefined;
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
  readonly event: Place | undefined;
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

export interface GapState extends Pick<Gap, 'isGuessed'> {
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

/** @param at Unix µs, inclusive */
export function stateAt(record: ClusterRecord, at: number): ClusterState {
  if (!(record.first <= at)) {
    return { at, users: [], lostUsers: [], keys: [], logins: [], hsms: [], quorum: [], gaps: [] };
  }
  const { open, last: lastLogins } = record.logins.stateAt(at);
  return {
    at,
    users: record.users.flatMap((user) => userState(record, user, at, lastLogins)),
    lostUsers: record.users.filter((user) => lossOf(record, user, at)).map(({ name }) => name),
    keys: record.keys.candidatesAt(at).flatMap((key) => keyState(record, key, at)),
    logins: open.map(({ user, userType, since = null, hsm }) => ({
      user,
      role: roleOf(userType),
      since,
      hsm,
    })),
    hsms: record.hsms.filter(({ first }) => first <= at).map((hsm) => hsmState(record, hsm, at)),
    quorum: record.quorums
      .filter(({ time }) => time <= at)
      .map(({ time, event }) => ({
        set: time,
        by: record.actor(event).name ?? null,
        approvedBy: [],
      })),
    gaps: record.gaps.filter(({ from }) => from <= at).map(gapState),
  };
}

export function roleOf(type: string | undefined): string | null {
  return type === undefined ? null : (userTypeByName(type)?.role ?? type);
}

function userState(
  record: ClusterRecord,
  user: UserLife,
  at: number,
  lastLogins: ReadonlyMap<string, number>,
): readonly UserState[] {
  const held = lastMomentWithHsm(record.hsms, at);
  const on = hsmsHolding(user, record.hsms, held);
  if (on === undefined || lossOf(record, user, at) !== undefined) return [];
  const isActive = user.activated === undefined || user.activated.time <= at;
  const { made, madeBy, sure } = creationOf(record, user.made, user.isFirst);
  const lastLogin = lastLogins.get(user.name) ?? null;
  return [
    {
      name: user.name,
      role: roleOf(isActive ? user.type : 'CN_CRYPTO_PRE_OFFICER'),
      made,
      madeBy,
      approvedBy: [],
      // An earlier user may have had the same name.
      lastLogin: lastLogin !== null && lastLogin >= (made ?? -Infinity) ? lastLogin : null,
      on: held < at ? [] : namesOf(on),
      sure,
      event: (user.made ?? user.appeared)?.event,
    },
  ];
}

function keyState(record: ClusterRecord, key: KeyLife, at: number): readonly KeyState[] {
  const on = hsmsHolding(key, record.hsms, at);
  if (on === undefined) return [];
  const { handle, kind = null, origin = null } = key;
  const { made, madeBy, sure } = creationOf(record, key.made);
  const event = (key.made ?? key.appeared)?.event;
  return [{ handle: String(handle), kind, origin, made, madeBy, sure, on: namesOf(on), event }];
}

function namesOf(hsms: readonly Hsm[]): readonly string[] {
  return hsms.map(({ name }) => name);
}

function hsmState(record: ClusterRecord, hsm: Hsm, at: number): HsmState {
  const { name, first, ended, replaces } = hsm;
  return {
    name,
    first,
    last: hsm.last <= at ? hsm.last : record.lastEventOf(hsm, at),
    restarts: hsm.restarts.filter((time) => time <= at).length,
    ended: ended !== undefined && ended <= at ? ended : null,
    replaces: replaces ?? null,
  };
}

export function gapState({ hsm, rebootCounter, first, last, from, to, isGuessed }: Gap): GapState {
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

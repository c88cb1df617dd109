import { userTypeByName } from '../reference/userTypes';
import type { Sure } from './actors';
import type { ClusterRecord } from './clusterRecord';
import type { Gap, Hsm } from './hsms';
import type { KeyLife } from './keys';
import { placesAt, type Change } from './presence';
import { logOf, rowOf, type Place } from './recordLog';
import type { UserLife } from './users';

/*
 * What there was at a moment. What is not known is null. Times are Unix µs, names are hostile text.
 */

export interface UserState {
  readonly name: string;
  /** In plain words: `crypto officer`; as printed where the type is not known. */
  readonly role: string | null;
  readonly made: number | null;
  readonly madeBy: string | null;
  readonly approvedBy: readonly string[];
  readonly lastLogin: number | null;
  /** The HSMs that are known to have it. */
  readonly on: readonly string[];
  /** How sure `made` and `madeBy` are, as far as they are known. */
  readonly sure: Sure;
  /** The event that made it, or in which it appeared. */
  readonly event: Place | undefined;
}

export interface KeyState {
  readonly handle: string;
  readonly kind: 'token' | 'session' | null;
  readonly origin: 'generated' | 'imported' | 'derived' | null;
  readonly made: number | null;
  readonly madeBy: string | null;
  readonly on: readonly string[];
  readonly sure: Sure;
  /** The event that made it, or in which it appeared. */
  readonly event: Place | undefined;
}

export interface LoginState {
  readonly user: string;
  readonly role: string | null;
  readonly since: number | null;
  /** The one that executes the commands. */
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

export interface GapState {
  readonly hsm: string;
  readonly rebootCounter: bigint | null;
  readonly first: bigint;
  readonly last: bigint;
  readonly count: bigint;
  /** When the events beside it came. */
  readonly after: number | null;
  readonly before: number | null;
}

export interface ClusterState {
  readonly at: number;
  readonly users: readonly UserState[];
  readonly keys: readonly KeyState[];
  readonly logins: readonly LoginState[];
  readonly hsms: readonly HsmState[];
  readonly quorum: readonly QuorumState[];
  readonly gaps: readonly GapState[];
}

/** @param at Unix µs; what happened in that very moment is included */
export function stateAt(record: ClusterRecord, at: number): ClusterState {
  if (!(record.first <= at)) {
    return { at, users: [], keys: [], logins: [], hsms: [], quorum: [], gaps: [] };
  }
  const { open, last: lastLogins } = record.logins.stateAt(at);
  return {
    at,
    users: record.users.flatMap((user) => userState(record, user, at, lastLogins)),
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
        approvedBy: record.approvedBy(event),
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
  const on = placesAt(user, record.hsms, at);
  // Nobody but its maker copies a user: it went with the last HSM that had it.
  if (on === undefined || (on.length === 0 && user.made !== undefined)) return [];
  const isActive = user.activated === undefined || user.activated.time <= at;
  const { made, madeBy, sure } = makingOf(record, user.made, user.isFirst);
  const lastLogin = lastLogins.get(user.name) ?? null;
  return [
    {
      name: user.name,
      role: roleOf(isActive ? user.type : 'CN_CRYPTO_PRE_OFFICER'),
      made,
      madeBy,
      approvedBy: user.made === undefined ? [] : record.approvedBy(user.made.event),
      // Another one may have had the name before.
      lastLogin: lastLogin !== null && lastLogin >= (made ?? -Infinity) ? lastLogin : null,
      on: namesOf(on),
      sure,
      event: (user.made ?? user.appeared)?.event,
    },
  ];
}

function keyState(record: ClusterRecord, key: KeyLife, at: number): readonly KeyState[] {
  const on = placesAt(key, record.hsms, at);
  if (on === undefined) return [];
  const { handle, kind = null, origin = null } = key;
  const { made, madeBy, sure } = makingOf(record, key.made);
  const event = (key.made ?? key.appeared)?.event;
  return [{ handle: String(handle), kind, origin, made, madeBy, sure, on: namesOf(on), event }];
}

function namesOf(hsms: readonly Hsm[]): readonly string[] {
  return hsms.map(({ name }) => name);
}

/** @param isFirst whether it came with the initialisation: nobody made it */
export function makingOf(
  record: ClusterRecord,
  made: Change | undefined,
  isFirst = false,
): { readonly made: number | null; readonly madeBy: string | null; readonly sure: Sure } {
  if (made === undefined) return { made: null, madeBy: null, sure: 'unknown' };
  if (isFirst) return { made: made.time, madeBy: null, sure: 'inferred' };
  const by = record.by(logOf(made.event), rowOf(made.event), false);
  const sure = made.isCopy === true || by.sure === 'inferred' ? 'inferred' : 'recorded';
  return { made: made.time, madeBy: by.name ?? null, sure };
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

export function gapState({ hsm, rebootCounter, first, last, from, to }: Gap): GapState {
  const count = last - first + 1n;
  const after = Number.isFinite(from) ? from : null;
  return { hsm, rebootCounter: rebootCounter ?? null, first, last, count, after, before: to };
}

import type { Certainty } from '../../log/table/sender';
import type { ClusterRecord } from './clusterRecord';
import { toGapState, roleOfUserType, type GapState } from './clusterState';
import type { Change } from './tables/presence';
import type { EventRef } from './recordLog';
import { findUserLoss } from './lostUsers';

/*
 * The changes between two moments, including those later undone. Unknown values are null, times are
 * Unix µs, names are untrusted text.
 */

interface AttributedChange {
  readonly time: number;
  readonly by: string | null;
  readonly sure: Certainty;
  readonly event: EventRef;
}

export interface UserChange extends AttributedChange {
  /** `appeared`: its creation is not in the log. */
  readonly change: 'made' | 'appeared' | 'activated' | 'password' | 'deleted';
  /** Set for a user who went without a deletion. The public formats have only `deleted` for that. */
  readonly isLost?: true;
  readonly name: string;
  readonly role: string | null;
  readonly approvedBy: readonly string[];
}

export interface KeyChange extends AttributedChange {
  /** `gone`: a session key that ended with its connection. */
  readonly change: 'made' | 'appeared' | 'deleted' | 'gone';
  readonly handle: string;
  readonly kind: 'token' | 'session' | null;
}

export interface LoginChange {
  readonly change: 'opened' | 'ended';
  readonly time: number | null;
  readonly user: string;
  readonly role: string | null;
  readonly hsm: string;
}

export interface HsmChange {
  readonly change: 'joined' | 'restarted' | 'ended';
  readonly time: number;
  readonly name: string;
  readonly replaces: string | null;
}

export interface QuorumChange extends AttributedChange {
  readonly approvedBy: readonly string[];
}

/** Each list is in time order. */
export interface StateChanges {
  readonly users: readonly UserChange[];
  readonly keys: readonly KeyChange[];
  /** Only logins that are open at one of the two moments. */
  readonly logins: readonly LoginChange[];
  readonly hsms: readonly HsmChange[];
  readonly quorum: readonly QuorumChange[];
  readonly gaps: readonly GapState[];
}

/**
 * @param fromUsecs Unix µs, exclusive
 * @param toUsecs Unix µs, inclusive
 */
export function listStateChanges(
  record: ClusterRecord,
  fromUsecs: number,
  toUsecs: number,
): StateChanges {
  // The log's first event counts even if it is exactly at `fromUsecs`.
  const isBetween = (time: number): boolean =>
    (time > fromUsecs || (time === fromUsecs && time === record.firstUsecs)) && time <= toUsecs;
  const attribute = ({ timeUsecs, event, isCopy }: Change): AttributedChange => {
    const { name = null, sure } = record.senderOf(event);
    return { time: timeUsecs, by: name, sure: isCopy === true ? 'inferred' : sure, event };
  };
  const between = (change: Change | undefined): readonly Change[] =>
    change !== undefined && isBetween(change.timeUsecs) ? [change] : [];
  const inOrder = <One extends { readonly time: number | null }>(
    all: readonly One[],
  ): readonly One[] =>
    all.toSorted((one, other) => (one.time ?? fromUsecs) - (other.time ?? fromUsecs));

  const timed = ({ timeUsecs, ...rest }: Change) => ({ time: timeUsecs, ...rest });
  const byUnknown = { by: null, sure: 'unknown' } as const;
  const lost = { by: null, sure: 'inferred', isLost: true } as const;
  const users = record.users.flatMap((user) => {
    const { name, type, created, appeared, activated, passwords, ended } = user;
    const row = (what: UserChange['change'], change: Change): UserChange => ({
      change: what,
      name,
      role: roleOfUserType(type),
      ...attribute(change),
      approvedBy: [],
    });
    return [
      ...between(created).map((one) => row('made', one)),
      ...between(appeared).map((one) => ({ ...row('appeared', one), ...byUnknown })),
      ...between(activated).map((one) => row('activated', one)),
      ...passwords
        .filter((one) => one !== activated && isBetween(one.timeUsecs))
        .map((one) => row('password', one)),
      ...between(ended).map((one) => row('deleted', one)),
      ...between(findUserLoss(record, user, toUsecs)).map((one) => ({
        ...row('deleted', one),
        ...lost,
      })),
    ];
  });
  const keys = record.keys.flatMap(
    ({ handle, kind = null, created, appeared, ended, endedUnlogged }) => {
      const key = { handle: String(handle), kind };
      const row = (change: KeyChange['change'], how: AttributedChange): KeyChange => ({
        change,
        ...key,
        ...how,
      });
      return [
        ...between(created).map((one) => row('made', attribute(one))),
        ...between(appeared).map((one) => row('appeared', { ...timed(one), ...byUnknown })),
        ...between(ended).map((one) =>
          endedUnlogged
            ? row('gone', { ...timed(one), by: null, sure: 'inferred' })
            : row('deleted', attribute(one)),
        ),
      ];
    },
  );
  const logins = record.logins.flatMap(
    ({
      user,
      userType,
      sinceUsecs = null,
      knownUsecs,
      untilUsecs = Infinity,
      hsm,
    }): readonly LoginChange[] => {
      const wasOpen = knownUsecs <= fromUsecs && untilUsecs > fromUsecs;
      if (wasOpen === (knownUsecs <= toUsecs && untilUsecs > toUsecs)) return [];
      const login = { user, role: roleOfUserType(userType), hsm };
      return [
        { change: wasOpen ? 'ended' : 'opened', time: wasOpen ? untilUsecs : sinceUsecs, ...login },
      ];
    },
  );
  const hsms = record.hsms.flatMap(
    ({ name, firstUsecs, restartsUsecs, endedUsecs, replaces = null }) => {
      const row = (change: HsmChange['change'], time: number): HsmChange => ({
        change,
        time,
        name,
        replaces: change === 'joined' ? replaces : null,
      });
      return [
        ...[firstUsecs].filter(isBetween).map((time) => row('joined', time)),
        ...restartsUsecs.filter(isBetween).map((time) => row('restarted', time)),
        ...(endedUsecs !== undefined && isBetween(endedUsecs) ? [row('ended', endedUsecs)] : []),
      ];
    },
  );
  return {
    users: inOrder(users),
    keys: inOrder(keys),
    logins: inOrder(logins),
    hsms: inOrder(hsms),
    quorum: record.quorums
      .filter(({ timeUsecs }) => isBetween(timeUsecs))
      .map((change) => ({ ...attribute(change), approvedBy: [] })),
    gaps: record.gaps.filter((gap) => gap.from <= toUsecs && gap.to > fromUsecs).map(toGapState),
  };
}

import { firstAtLeast } from '../../../log/collections/binarySearch';
import type { ExactNumber } from '../../../log/text/exactNumber';
import type { HsmLoginColumns } from './loginColumns';
import { none, StepFunction } from './columns';

/** Bounds the sessions that are remembered for a connection. */
const maxSessions = 64;

/** A client connection within one boot of an HSM. */
export class Connection {
  /** Its HSM logins, by first sequence number. */
  readonly hsmLogins = new StepFunction<number>();
  /** The latest HSM login. */
  last = none;
  /** The last sequence number that cannot belong to the next login. */
  lastClosedSequence = -1;
  /** Who last logged in on it, until it logs out here or is reused. */
  user: string | undefined;
  /** The sequence number of its last login or logout. */
  lastChangeSequence = -1;
  /** The latest HSM login that has run a command which no other HSM records. */
  workingLogin = none;
  /** The latest HSM login that was ended because it may be the copy of a twin that logged out. */
  doubtedLogin = none;
  /** The sessions that have written an event since the last login or logout, and are not closed. */
  private readonly sessions: number[] = [];
  private sessionCount = 0;

  /** @param index among all connections of the cluster */
  constructor(
    readonly boot: BootConnections,
    readonly index: number,
  ) {}

  /** Records that a session is open. */
  addSession(session: number): void {
    if (this.sessionCount < maxSessions && this.indexOfSession(session) === none)
      this.sessions[this.sessionCount++] = session;
  }

  /** @returns whether no other session is known to be open */
  closeSession(session: number): boolean {
    const index = this.indexOfSession(session);
    if (index !== none) this.sessions[index] = this.sessions[--this.sessionCount] ?? 0;
    return this.sessionCount === 0;
  }

  closeSessions(): void {
    this.sessionCount = 0;
  }

  private indexOfSession(session: number): number {
    let index = this.sessionCount - 1;
    while (index >= 0 && this.sessions[index] !== session) index--;
    return index;
  }

  /** The open HSM login, or `none`. */
  get open(): number {
    return this.last !== none && this.boot.hsmLogins.isOpen(this.last) ? this.last : none;
  }

  /** The sequence number up to which the login state is known. */
  get settledSequence(): number {
    const { last, lastClosedSequence } = this;
    if (last === none) return lastClosedSequence;
    const { from, to } = this.boot.hsmLogins;
    return Math.max(lastClosedSequence, to.at(last) === Infinity ? from.at(last) : to.at(last));
  }
}

/** Events on a connection that belong together. */
export interface ConnectionSession {
  readonly boot: BootConnections;
  readonly connection: ExactNumber;
  /** Unique within the connection. */
  readonly number: number;
  /** Whether no future event can belong to it. */
  readonly isOver: boolean;
}

/** The connections and gaps of one boot of an HSM. */
export class BootConnections {
  readonly connections = new Map<ExactNumber, Connection>();
  /**
   * How far its clock is ahead, in µs. Times are reported as printed, and compared between HSMs by
   * the cluster's clock: as printed, minus this.
   */
  aheadUsecs = 0;
  /** Its first login or gap, by sequence number. Before that, nobody can have been logged in. */
  firstPossibleLogin = Infinity;
  /** The last sequence number so far. */
  sequence = -1;
  /** The first sequence number after the last gap, or -1, and its time. */
  gapEnd = -1;
  gapEndUsecs = NaN;
  /** The time of the last event before that gap. */
  gapStartUsecs = -Infinity;
  /** By the end of each gap: its own index while it could hide a login, and then that of an earlier gap, or `none`. */
  private readonly gaps = new StepFunction<number>();
  /** The time of the first event after each gap. */
  private readonly gapEndsUsecs: number[] = [];
  /** The sequence numbers of the creations of keys whose handles are not printed. */
  readonly unknownKeySequences: number[] = [];
  readonly hsmNumber: number;

  /** @param hsmLogins shared by the whole cluster */
  constructor(
    readonly hsm: string,
    readonly hsmLogins: HsmLoginColumns,
  ) {
    this.hsmNumber = hsmLogins.logins.hsmNumber(hsm);
  }

  /**
   * Adds a gap, which could hide a login until it is cleared.
   * @returns its index
   */
  addGap(end: number, from: number, timeUsecs: number): number {
    this.firstPossibleLogin = Math.min(this.firstPossibleLogin, end);
    this.gapEnd = end;
    this.gapStartUsecs = from;
    this.gapEndUsecs = timeUsecs;
    const index = this.gaps.values.length;
    this.gaps.add(end, index);
    this.gapEndsUsecs[index] = timeUsecs;
    return index;
  }

  /** Records that a gap hides no login. */
  clearGap(index: number): void {
    this.gaps.values[index] = this.lastDoubtfulGap(index - 1);
  }

  /** The index of the last gap that could hide a login, up to a given one, or `none`. */
  private lastDoubtfulGap(last: number): number {
    const { values } = this.gaps;
    let index = last;
    while (index !== none && values[index] !== index) index = values[index] ?? none;
    return index;
  }

  /**
   * The HSM login that is active on a connection at an event, or `none`.
   * @param timeUsecs Unix µs; needed if the login ended on another HSM, where sequence numbers do not
   * apply
   */
  hsmLoginAt(connection: ExactNumber, sequence: number, timeUsecs: number): number {
    const hsmLogin = this.lastLoginAt(connection, sequence);
    if (hsmLogin === none) return none;
    const { hsmLogins } = this;
    const to = hsmLogins.to.at(hsmLogin);
    const isOver =
      to === Infinity
        ? timeUsecs - this.aheadUsecs >
          hsmLogins.logins.clusterUntil.at(hsmLogins.login.at(hsmLogin))
        : sequence > to;
    return isOver ? none : hsmLogin;
  }

  /** The latest HSM login on a connection at an event, even if it is over, or `none`. */
  lastLoginAt(connection: ExactNumber, sequence: number): number {
    const known = this.connections.get(connection)?.hsmLogins;
    if (known === undefined) return none;
    const index = known.indexAt(sequence);
    return index === none ? none : (known.values[index] ?? none);
  }

  /** An event's session: a login, or the stretch before, between or after logins. */
  sessionAt(connection: ExactNumber, sequence: number, timeUsecs: number): ConnectionSession {
    // An event without a sequence number cannot be placed among the logins.
    if (Number.isNaN(sequence)) return { boot: this, connection, number: -2, isOver: false };
    const known = this.connections.get(connection)?.hsmLogins;
    const at = known?.indexAt(sequence) ?? none;
    const hsmLogin = this.hsmLoginAt(connection, sequence, timeUsecs);
    const isOver =
      at + 1 < (known?.values.length ?? 0) ||
      (hsmLogin !== none && !this.hsmLogins.isOpen(hsmLogin));
    return { boot: this, connection, number: 2 * at + (hsmLogin === none ? 1 : 0), isOver };
  }

  /** When the last gap up to a sequence number ended, in Unix µs; -Infinity if there is none, Infinity after an unknown key. */
  findGapEndUsecs(sequence: number): number {
    if ((this.unknownKeySequences[0] ?? Infinity) < sequence) return Infinity;
    return this.gapEndsUsecs[this.gaps.indexAt(sequence)] ?? -Infinity;
  }

  /**
   * Whether the log is complete from a login up to a sequence number. It must have the login itself and every event
   * after it, and it must show the handle of every key that was created in that time.
   */
  isUnbrokenSince(hsmLogin: number, sequence: number): boolean {
    const { gaps, hsmLogins } = this;
    if (hsmLogin === none || Number.isNaN(hsmLogins.event.at(hsmLogin))) return false;
    const from = hsmLogins.from.at(hsmLogin);
    const unknown = this.unknownKeySequences;
    if (firstAtLeast(unknown, from) < firstAtLeast(unknown, sequence)) return false;
    return gaps.indexAt(sequence) === gaps.indexAt(from);
  }

  /**
   * Whether a gap between the login and an event could hide another login. A logout that names the
   * user rules that out, but only back to the last gap before it.
   */
  isDoubtful(hsmLogin: number, sequence: number): boolean {
    const { gaps, hsmLogins } = this;
    const gap = this.lastDoubtfulGap(gaps.indexAt(sequence));
    if (gap === none || gap <= gaps.indexAt(hsmLogins.from.at(hsmLogin))) return false;
    return this.lastDoubtfulGap(gaps.indexAt(hsmLogins.named.at(hsmLogin))) !== gap;
  }
}

import type { ExactNumber } from '../text/exactNumber';
import type { Change } from './presence';
import type { Place } from './recordLog';
import { lastNotAbove } from './numberList';

/** A client's login, once for all HSMs. */
export interface Login {
  readonly user: string;
  /** As printed: `CN_CRYPTO_OFFICER`. */
  readonly userType: string | undefined;
  /** The HSM that recorded it first: it executes the commands. */
  readonly hsm: string;
  /** Unix µs. Undefined where the log lacks the login and has its end only. */
  readonly since: number | undefined;
  /** From when on it is known to be open: `since`, or else the first event behind what is missing. */
  readonly known: number;
  /** The event that recorded it first. */
  readonly event: Place | undefined;
  /** Unix µs; undefined while it is open. */
  readonly until: number | undefined;
}

/** Told of a connection that ended in a gap: its end is not in the log. */
export type WhenLost = (connection: Connection, change: Change) => void;

class OpenLogin implements Login {
  until: number | undefined = undefined;
  /** On the HSM that recorded it first; the others follow it by `next`. */
  firstStay: OpenStay | undefined = undefined;

  constructor(
    readonly user: string,
    readonly userType: string | undefined,
    public hsm: string,
    readonly known: number,
    readonly event: Place | undefined,
  ) {}

  get since(): number | undefined {
    return this.event === undefined ? undefined : this.known;
  }
}

/** A login on one HSM: who is logged in on a connection from one event to another. */
export interface Stay {
  readonly login: Login;
  /** The CN_LOGIN on this HSM. */
  readonly event: Place | undefined;
  readonly on: LoginStart;
  /** Sequence numbers, both included. */
  readonly from: number;
  /** Infinity where it goes on, or ended with the login on another HSM. */
  readonly to: number;
  /** The last event on the connection that names the user. */
  readonly named: number;
  /** The logout that names the user, where the CN_LOGIN is missing. */
  readonly logout?: Place;
}

interface OpenStay extends Stay {
  readonly login: OpenLogin;
  readonly connection: Connection;
  to: number;
  named: number;
  next: OpenStay | undefined;
}

/** A client connection of one start of an HSM. */
export class Connection {
  readonly stays: OpenStay[] = [];
  /** The last of them. */
  last: OpenStay | undefined;
  /** The last event that has nothing to do with whoever comes next. */
  private free = -1;

  /** The login that is open on it. */
  get open(): OpenStay | undefined {
    const { last } = this;
    return last?.to === Infinity && last.login.until === undefined ? last : undefined;
  }

  /** Up to where it is known who was there, or that nobody was. */
  get settled(): number {
    const { last } = this;
    return Math.max(this.free, (last?.to === Infinity ? last.from : last?.to) ?? -1);
  }

  settle(sequence: number): void {
    this.free = sequence;
  }
}

/** Events on a connection that belong together. */
export interface ConnectionSession {
  readonly start: LoginStart;
  readonly connection: ExactNumber;
  /** Another one for each session on the connection. */
  readonly number: number;
  /** Whether no event that is still to come can belong to it. */
  readonly isOver: boolean;
}

/** The last one that began up to a sequence number; -1 where none did. */
function lastStay(stays: readonly Stay[], sequence: number): number {
  let low = 0;
  let high = stays.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((stays[middle]?.from ?? 0) <= sequence) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** What is known of the connections of one start of an HSM. */
export class LoginStart {
  readonly connections = new Map<ExactNumber, Connection>();
  /** The last sequence number so far. */
  sequence = -1;
  /** The first number behind the last gap, and its time; -1 where no gap is. */
  gapEnd = -1;
  gapEndTime = NaN;
  /** The time of the last event before that gap. */
  gapStartTime = -Infinity;
  /** The same of each gap in which somebody may have come whom no other HSM has recorded. */
  private readonly doubts: number[] = [];

  constructor(readonly hsm: string) {}

  connection(number: ExactNumber): Connection {
    let connection = this.connections.get(number);
    if (connection === undefined) this.connections.set(number, (connection = new Connection()));
    return connection;
  }

  /** @param isDoubtful whether somebody may have come in it unseen */
  addGap(end: number, from: number, time: number, isDoubtful: boolean): void {
    this.gapEnd = end;
    this.gapStartTime = from;
    this.gapEndTime = time;
    if (isDoubtful) this.doubts.push(end);
  }

  /**
   * Who is logged in on a connection when an event comes; undefined where nobody is known to be.
   *
   * @param time of the event, Unix µs: where the login ended on another HSM, no number tells it
   */
  stayAt(connection: ExactNumber, sequence: number, time: number): Stay | undefined {
    const known = this.connections.get(connection);
    if (known === undefined) return undefined;
    const { stays } = known;
    let stay = known.last;
    if (stay !== undefined && stay.from > sequence) stay = stays[lastStay(stays, sequence)];
    if (stay === undefined || sequence > stay.to) return undefined;
    const { until = Infinity } = stay.login;
    return stay.to === Infinity && time > until ? undefined : stay;
  }

  /** The session on a connection that an event belongs to: a login, or what is before, between or behind them. */
  sessionAt(connection: ExactNumber, sequence: number, time: number): ConnectionSession {
    const stays = this.connections.get(connection)?.stays ?? [];
    const at = lastStay(stays, sequence);
    const stay = this.stayAt(connection, sequence, time);
    const isOver =
      at + 1 < stays.length ||
      (stay !== undefined && (stay.to < Infinity || stay.login.until !== undefined));
    return { start: this, connection, number: 2 * at + (stay === undefined ? 1 : 0), isOver };
  }

  /** Whether another one may have come on the connection between the login and an event, in a gap. */
  isDoubtful({ from, named }: Stay, sequence: number): boolean {
    if (sequence <= named) return false;
    const { doubts } = this;
    if (doubts.length === 0) return false;
    const last = doubts[lastNotAbove(doubts.length, (index) => doubts[index] ?? 0, sequence)];
    return last !== undefined && last > Math.max(from, named);
  }
}

/** How much later another HSM may record the same login, in µs. */
const longestDelay = 1_000_000;
/** No more than twice as many logins of one user are looked through, however fast they come. */
const mostAtOnce = 64;

/** All logins of a cluster, as its events tell them one behind the other. */
export class Logins {
  readonly all: OpenLogin[] = [];
  /** How many were found by their ends only: events before those are theirs. */
  foundLate = 0;
  /** The latest ones of each user, whose copies may still come. */
  private readonly recent = new Map<string, OpenLogin[]>();

  constructor(private readonly whenLost: WhenLost) {}

  /**
   * A successful login.
   *
   * @returns the login of which it is a copy; undefined for the first event of one
   */
  login(
    start: LoginStart,
    known: Connection,
    user: string,
    userType: string | undefined,
    change: Change,
  ): Login | undefined {
    const { time, event } = change;
    const { sequence, hsm } = start;
    this.replace(known.open, sequence - 1, change);
    let recent = this.recent.get(user);
    if (recent === undefined) this.recent.set(user, (recent = []));
    const original = lastNotOn(recent, time - longestDelay, userType, hsm);
    const login = original ?? new OpenLogin(user, userType, hsm, time, event);
    if (original === undefined) {
      if (recent.length === 2 * mostAtOnce) recent.splice(0, mostAtOnce);
      recent.push(login);
      this.all.push(login);
    }
    const to = login.until === undefined ? Infinity : sequence;
    stayOn({
      login,
      event,
      connection: known,
      on: start,
      from: sequence,
      to,
      named: sequence,
      next: undefined,
    });
    return original;
  }

  /**
   * A logout, or the end of a connection. It names who was logged in: also where the login itself is missing.
   *
   * @param isLogout it ends the login on all HSMs, whichever one recorded it
   */
  end(
    start: LoginStart,
    known: Connection,
    user: string | undefined,
    userType: string | undefined,
    { time, event: logout }: Change,
    isLogout: boolean,
  ): void {
    const { sequence, gapEnd, gapEndTime, hsm } = start;
    const { open } = known;
    if (open !== undefined && (user === undefined || user === open.login.user)) {
      open.named = sequence;
      if (isLogout) open.login.until = time;
      leave(open, sequence, time);
    } else {
      // Another one came, at the latest in the last gap. Without a gap the log contradicts itself, and nobody is named.
      leave(open, gapEnd > (open?.from ?? 0) ? gapEnd - 1 : (open?.from ?? 0), time);
      if (user !== undefined && gapEnd > known.settled) {
        let login = this.recordedElsewhere(start, user);
        if (login === undefined) {
          login = new OpenLogin(user, userType, hsm, gapEndTime, undefined);
          this.all.push(login);
        }
        this.foundLate++;
        login.hsm = hsm;
        login.until = time;
        const [event, to, named] = [undefined, sequence, sequence];
        stayOn({
          login,
          event,
          connection: known,
          on: start,
          from: gapEnd,
          to,
          named,
          next: undefined,
          logout,
        });
      }
    }
    known.settle(sequence);
  }

  /** The open login of a user that an HSM lacks because of its last gap: others have recorded it. */
  private recordedElsewhere(
    { hsm, gapStartTime, gapEndTime }: LoginStart,
    user: string,
  ): OpenLogin | undefined {
    for (let index = this.all.length - 1; index >= 0; index--) {
      const login = this.all[index];
      if (login === undefined || login.known < gapStartTime - longestDelay) return undefined;
      const isOpen = login.user === user && login.until === undefined && login.known <= gapEndTime;
      if (isOpen && !isRecordedOn(login, hsm)) return login;
    }
    return undefined;
  }

  /** A connection begins, under a number that another one may have had: nobody is logged in on it. */
  connect(start: LoginStart, known: Connection, change: Change): void {
    this.replace(known.open, start.sequence - 1, change);
    known.settle(start.sequence);
  }

  /**
   * Another one comes on a connection. Where that was a copy, the client is gone: from the HSM that executed its commands
   * too, if the log of that one has a gap in which it may have left.
   */
  private replace(stay: OpenStay | undefined, last: number, change: Change): void {
    leave(stay, last, change.time);
    const first = stay?.login.firstStay;
    if (first?.to !== Infinity || !(first.on.gapEnd > first.from)) return;
    const end = { time: first.on.gapEndTime, event: change.event };
    leave(first, first.on.gapEnd - 1, end.time);
    this.whenLost(first.connection, end);
  }

  /** The HSM restarts, or ends: with it the logins that it executes, and the copies of others on it. */
  stop(start: LoginStart, time: number): void {
    for (const { open } of start.connections.values()) leave(open, start.sequence, time);
  }

  /** Whether an HSM lacks a login that others have recorded since a time. */
  isMissingOn(hsm: string, since: number): boolean {
    for (let index = this.all.length - 1; index >= 0; index--) {
      const login = this.all[index];
      if (login === undefined || login.known < since) return false;
      if (login.since !== undefined && !isRecordedOn(login, hsm)) return true;
    }
    return false;
  }
}

function isRecordedOn({ firstStay }: OpenLogin, hsm: string): boolean {
  for (let stay = firstStay; stay !== undefined; stay = stay.next) {
    if (stay.on.hsm === hsm) return true;
  }
  return false;
}

/** The latest login since a time, with a user type, that an HSM has not recorded yet. */
function lastNotOn(
  logins: readonly OpenLogin[],
  since: number,
  userType: string | undefined,
  hsm: string,
): OpenLogin | undefined {
  for (let index = logins.length - 1; index >= 0; index--) {
    const login = logins[index];
    if (login === undefined || login.known < since) break;
    if (login.userType === userType && !isRecordedOn(login, hsm)) return login;
  }
  return undefined;
}

function stayOn(stay: OpenStay): void {
  const first = (stay.login.firstStay ??= stay);
  if (first !== stay) {
    stay.next = first.next;
    first.next = stay;
  }
  stay.connection.stays.push(stay);
  stay.connection.last = stay;
}

/** A login ends on one HSM; on all where that one executes its commands. */
function leave(stay: OpenStay | undefined, last: number, time: number): void {
  if (stay === undefined) return;
  stay.to = Math.max(stay.from, last);
  if (stay.login.firstStay === stay) stay.login.until ??= time;
}

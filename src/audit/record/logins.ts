import type { ExactNumber } from '../text/exactNumber';
import { Connection, type LoginStart } from './connections';
import { LoginColumns, StayColumns } from './loginColumns';
import { IntegerList, none } from './numberList';
import type { Place, TimedEvent } from './recordLog';

/** Told of a connection that ended in a gap: its end is not in the log. */
export type WhenLost = (connection: Connection, end: TimedEvent) => void;

/** How much later another HSM may record the same login, in µs. */
const longestDelay = 1_000_000;
/** No more logins of one user are looked through, however fast they come. */
const mostAtOnce = 128;

/** All logins of a cluster, as its events tell them one behind the other. */
export class Logins {
  readonly all = new LoginColumns();
  readonly stays = new StayColumns(this.all);
  /** How many were found by their ends only: events before those are theirs. */
  foundLate = 0;
  private readonly connections: Connection[] = [];
  /** By user type and name. */
  private readonly accounts = new Map<string | undefined, Map<string, number>>();
  /** The latest login of each account, and of each login the one before it: their copies may still come. */
  private readonly latest = new IntegerList();
  private readonly before = new IntegerList();

  constructor(private readonly whenLost: WhenLost) {}

  connection(start: LoginStart, number: ExactNumber): Connection {
    let connection = start.connections.get(number);
    if (connection === undefined) {
      connection = new Connection(start, this.connections.length);
      this.connections.push(connection);
      start.connections.set(number, connection);
    }
    return connection;
  }

  private account(user: string, userType: string | undefined): number {
    let ofType = this.accounts.get(userType);
    if (ofType === undefined) this.accounts.set(userType, (ofType = new Map<string, number>()));
    let account = ofType.get(user);
    if (account === undefined) {
      account = this.all.accounts.push({ user, userType }) - 1;
      ofType.set(user, account);
    }
    return account;
  }

  /**
   * A successful login.
   *
   * @returns the event of which it is a copy; undefined for the first event of a login
   */
  login(
    connection: Connection,
    user: string,
    userType: string | undefined,
    event: TimedEvent,
  ): Place | undefined {
    const { all } = this;
    const { sequence, hsmNumber } = connection.start;
    this.replace(connection, event);
    const account = this.account(user, userType);
    const original = this.lastNotOn(account, hsmNumber, event);
    const login =
      original === none ? all.add(account, hsmNumber, event.time, event.place) : original;
    const stay = this.addStay(login, connection, event.place, sequence);
    if (!all.isOpen(login)) this.stays.to.set(stay, sequence);
    if (original !== none) return all.event.at(original);
    this.before.set(login, this.latest.at(account));
    this.latest.set(account, login);
    return undefined;
  }

  /** The latest login of an account shortly before an event that an HSM has not recorded yet, or `none`. */
  private lastNotOn(account: number, hsm: number, { time }: TimedEvent): number {
    if (this.all.hsms.length === 1) return none;
    let login = this.latest.at(account);
    for (let left = mostAtOnce; left > 0 && login !== none; left--) {
      if (this.all.known.at(login) < time - longestDelay) break;
      if (!this.isRecordedOn(login, hsm)) return login;
      login = this.before.at(login);
    }
    return none;
  }

  /**
   * A logout, or the end of a connection. It names who was logged in: also where the login itself is missing.
   *
   * @param isLogout it ends the login on all HSMs, whichever one recorded it
   */
  end(
    connection: Connection,
    user: string | undefined,
    userType: string | undefined,
    event: TimedEvent,
    isLogout: boolean,
  ): void {
    const { stays } = this;
    const { sequence, gapEnd } = connection.start;
    const { open } = connection;
    if (open !== none && (user === undefined || user === stays.user(open))) {
      stays.named.set(open, sequence);
      if (isLogout) this.all.until.set(stays.login.at(open), event.time);
      this.leave(open, sequence, event);
    } else {
      // Another one came, at the latest in the last gap. Without a gap the log contradicts itself, and nobody is named.
      this.leave(open, gapEnd - 1, event);
      if (user !== undefined && gapEnd > connection.settled)
        this.addFromGap(connection, user, userType, event);
    }
    connection.free = sequence;
  }

  /** A login that began in the last gap, and is known by its end. */
  private addFromGap(
    connection: Connection,
    user: string,
    userType: string | undefined,
    end: TimedEvent,
  ): void {
    const { all, stays } = this;
    const { sequence, gapEnd, gapEndTime, hsmNumber } = connection.start;
    let login = this.recordedElsewhere(connection.start, user);
    if (login === none) login = all.add(this.account(user, userType), hsmNumber, gapEndTime, NaN);
    this.foundLate++;
    all.hsm.set(login, hsmNumber);
    all.until.set(login, end.time);
    const stay = this.addStay(login, connection, NaN, gapEnd);
    stays.to.set(stay, sequence);
    stays.named.set(stay, sequence);
    stays.logout.set(stay, end.place);
  }

  /** The open login of a user that an HSM lacks because of its last gap, but others have recorded; or `none`. */
  private recordedElsewhere(
    { hsmNumber, gapStartTime, gapEndTime }: LoginStart,
    user: string,
  ): number {
    const { all } = this;
    for (let login = all.length - 1; login >= 0; login--) {
      const known = all.known.at(login);
      if (known < gapStartTime - longestDelay) break;
      const isOpen = known <= gapEndTime && all.isOpen(login) && all.user(login) === user;
      if (isOpen && !this.isRecordedOn(login, hsmNumber)) return login;
    }
    return none;
  }

  /** A connection begins, under a number that another one may have had: nobody is logged in on it. */
  connect(connection: Connection, event: TimedEvent): void {
    this.replace(connection, event);
    connection.free = connection.start.sequence;
  }

  /**
   * Another one comes on a connection. Where that was a copy, the client is gone: from the HSM that executed its commands
   * too, if the log of that one has a gap in which it may have left.
   */
  private replace({ open, start }: Connection, event: TimedEvent): void {
    if (open === none) return;
    const { stays } = this;
    this.leave(open, start.sequence - 1, event);
    const first = this.all.firstStay.at(stays.login.at(open));
    const executing = this.connections[stays.connection.at(first)];
    if (executing === undefined || stays.to.at(first) !== Infinity) return;
    const { gapEnd, gapEndTime } = executing.start;
    if (gapEnd <= stays.from.at(first)) return;
    const end = { place: event.place, time: gapEndTime };
    this.leave(first, gapEnd - 1, end);
    this.whenLost(executing, end);
  }

  /** The HSM restarts, or ends: with it the logins that it executes, and the copies of others on it. */
  stop(start: LoginStart, event: TimedEvent): void {
    for (const { open } of start.connections.values()) this.leave(open, start.sequence, event);
  }

  /** Whether an HSM lacks a login that others have recorded since a time. */
  isMissingOn({ hsmNumber }: LoginStart, since: number): boolean {
    const { all } = this;
    for (let login = all.length - 1; login >= 0 && all.known.at(login) >= since; login--) {
      if (!Number.isNaN(all.event.at(login)) && !this.isRecordedOn(login, hsmNumber)) return true;
    }
    return false;
  }

  private isRecordedOn(login: number, hsm: number): boolean {
    const { next, connection } = this.stays;
    for (let stay = this.all.firstStay.at(login); stay !== none; stay = next.at(stay)) {
      if (this.connections[connection.at(stay)]?.start.hsmNumber === hsm) return true;
    }
    return false;
  }

  private addStay(login: number, connection: Connection, event: Place, from: number): number {
    connection.last = this.stays.add(login, connection.index, event, from);
    connection.stays.add(from, connection.last);
    return connection.last;
  }

  /** A login ends on one HSM; on all where that one executes its commands. */
  private leave(stay: number, last: number, { time }: TimedEvent): void {
    if (stay === none) return;
    const { all, stays } = this;
    stays.to.set(stay, Math.max(stays.from.at(stay), last));
    const login = stays.login.at(stay);
    if (all.firstStay.at(login) === stay && all.isOpen(login)) all.until.set(login, time);
  }
}

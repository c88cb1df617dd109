import type { ExactNumber } from '../../../log/text/exactNumber';
import { Connection, type BootConnections } from './connections';
import { copyDelayUsecs } from './copies';
import { LoginColumns, HsmLoginColumns } from './loginColumns';
import { IntegerList, none } from './columns';
import { maxLateUsecs, noEvent, type EventRef, type TimedEvent } from '../recordLog';
import { TwinLogins } from './twinLogins';

/** Called for a connection that ended during a gap. */
export type OnConnectionLost = (connection: Connection, end: TimedEvent) => void;

/** The maximum delay before another HSM records the same login, in µs. */
const maxDelayUsecs = 1_000_000;
/** Two logins of one user are twins if they begin within this many µs. */
const twinDelayUsecs = 250_000;
/** Limits the search through a burst of logins by one user, and through those beyond a clock's jump. */
const maxAtOnce = 128;

/** Tracks a cluster's logins during the replay. */
export class LoginTracker {
  readonly all = new LoginColumns();
  readonly hsmLogins = new HsmLoginColumns(this.all);
  /** Counts logins that only their end reveals or confirms. Each changes the sender of earlier events. */
  foundLate = 0;
  /** See `HsmClocks.areLoginsSlow`. */
  areSlow = false;
  /** See `ClusterRecord.isOutOfOrder`. */
  isOutOfOrder = false;
  private readonly connections: Connection[] = [];
  private readonly twins = new TwinLogins(this.hsmLogins, this.connections);
  /** Whether a logout, or a close, has ever been recorded by two HSMs. As a rule only one records it. */
  private readonly copiedEnds = { logout: false, close: false };
  /** By user type and name. */
  private readonly accounts = new Map<string | undefined, Map<string, number>>();
  /** A linked list of logins per account, for matching copies: its head, and each login's predecessor. */
  private readonly latest = new IntegerList();
  private readonly before = new IntegerList();

  constructor(private readonly onConnectionLost: OnConnectionLost) {}

  /** The maximum delay between the copies of a login. */
  get delayUsecs(): number {
    return this.areSlow ? copyDelayUsecs : maxDelayUsecs;
  }

  connection(boot: BootConnections, number: ExactNumber): Connection {
    let connection = boot.connections.get(number);
    if (connection === undefined) {
      connection = new Connection(boot, this.connections.length);
      this.connections.push(connection);
      boot.connections.set(number, connection);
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
   * Records a successful login.
   * @returns the original event if this one is a copy
   */
  login(
    connection: Connection,
    user: string,
    userType: string | undefined,
    event: TimedEvent,
  ): EventRef | undefined {
    const { all } = this;
    const { boot } = connection;
    boot.firstPossibleLogin = Math.min(boot.firstPossibleLogin, boot.sequence);
    this.endOnReuse(connection, event);
    const account = this.account(user, userType);
    const latest = this.latest.at(account);
    const now = event.timeUsecs - boot.aheadUsecs;
    const original = this.findOriginal(latest, boot.hsmNumber, now);
    const login = original === none ? all.add(account, boot, event.timeUsecs, event.ref) : original;
    const hsmLogin = this.addHsmLogin(login, connection, event.ref, boot.sequence);
    if (!all.isOpen(login)) this.hsmLogins.to.set(hsmLogin, boot.sequence);
    if (original !== none) {
      const before = this.before.at(original);
      const isRecent = this.ageOf(before, now) <= this.delayUsecs;
      if (isRecent && !this.isRecordedOn(before, boot.hsmNumber)) this.twins.add(before, original);
      return all.event.at(original);
    }
    this.before.set(login, latest);
    this.latest.set(account, login);
    if (all.hsms.length > 1 && all.isOpen(latest) && this.ageOf(latest, now) <= twinDelayUsecs)
      this.twins.add(latest, login);
    return undefined;
  }

  /** How long before a time a login began, or after it, if that may be the order of arrival. By the cluster's clock, µs. */
  private ageOf(login: number, now: number): number {
    const age = now - this.all.clusterKnown.at(login);
    return this.isOutOfOrder ? Math.abs(age) : age;
  }

  /**
   * The latest recent login of an account that an HSM has not recorded yet, or `none`.
   * @param latest where to start in the account's list
   * @param now by the cluster's clock
   */
  private findOriginal(latest: number, hsm: number, now: number): number {
    if (this.all.hsms.length === 1) return none;
    if (this.isOutOfOrder) return this.findOriginalByTime(latest, hsm, now);
    let login = latest;
    for (let left = maxAtOnce; left > 0 && login !== none; left--) {
      if (this.all.clusterKnown.at(login) < now - this.delayUsecs) break;
      if (!this.isRecordedOn(login, hsm)) return login;
      login = this.before.at(login);
    }
    return none;
  }

  /** Like `findOriginal`, if the list is not in time order. Without an earlier login, it takes the nearest later one. */
  private findOriginalByTime(latest: number, hsm: number, now: number): number {
    const { delayUsecs } = this;
    let found = none;
    let least = Infinity;
    for (let login = latest; login !== none; login = this.before.at(login)) {
      const age = now - this.all.clusterKnown.at(login);
      if (!(age <= delayUsecs + maxLateUsecs)) break;
      const rank = age >= 0 ? age : delayUsecs - age;
      if (Math.abs(age) > delayUsecs || rank >= least || this.isRecordedOn(login, hsm)) continue;
      found = login;
      least = rank;
    }
    return found;
  }

  /**
   * Records a logout or a closed connection. The event names the user even if the login is missing.
   * @param isLogout a logout ends the login on all HSMs
   */
  end(
    connection: Connection,
    user: string | undefined,
    userType: string | undefined,
    event: TimedEvent,
    isLogout: boolean,
  ): void {
    const { hsmLogins } = this;
    const { boot, open, last } = connection;
    const { sequence, gapEnd } = boot;
    const isLast = last !== none && (user === undefined || user === hsmLogins.user(last));
    const isUnclosed = isLast && connection.lastClosedSequence < hsmLogins.from.at(last);
    const kind = isLogout ? 'logout' : 'close';
    if (isLast && open !== none) {
      const login = hsmLogins.login.at(open);
      const isExecuting = !this.copiedEnds[kind] || this.all.firstHsmLogin.at(login) === open;
      const endsTwin = isExecuting && this.twins.has(login);
      this.markLeft(open, boot, user);
      this.all.left.set(login, event.timeUsecs);
      if (endsTwin) this.twins.separate(open);
      if (isLogout || endsTwin) this.all.end(login, boot, event.timeUsecs);
      this.endHsmLogin(open, sequence, event);
    } else if (isUnclosed && connection.doubtedLogin === last) {
      this.confirmLate(last, boot, user);
      const login = hsmLogins.login.at(last);
      const isCopy =
        this.copiedEnds[kind] &&
        [login, ...this.twins.twinsOf(login)].some((one) => this.hasJustEnded(one, boot, event));
      if (!isCopy) this.endTwin(login, boot, event);
    } else {
      const endedElsewhere = isLast && hsmLogins.to.at(last) === Infinity;
      const isCopy = endedElsewhere && this.hasJustEnded(hsmLogins.login.at(last), boot, event);
      if (isCopy) this.copiedEnds[kind] = true;
      // Another user logged in, at the latest during the last gap. Without a gap the log is
      // inconsistent, so no login is added.
      this.endHsmLogin(open, gapEnd - 1, event);
      if (user !== undefined && gapEnd > connection.settledSequence) {
        // A copy confirms its login as the original does, whichever of them is replayed first.
        if (isCopy && isUnclosed) this.confirmLate(last, boot, user);
        else this.addFromGap(connection, user, userType, event);
      }
    }
    connection.lastClosedSequence = sequence;
  }

  /** Records that a login which seemed to be over on an HSM has lasted until the present event. */
  private confirmLate(hsmLogin: number, boot: BootConnections, user: string | undefined): void {
    this.hsmLogins.to.set(hsmLogin, boot.sequence);
    this.markLeft(hsmLogin, boot, user);
    this.foundLate++;
  }

  /** Records that a login's client left. Only an event with a name confirms who that was. */
  private markLeft(hsmLogin: number, boot: BootConnections, user: string | undefined): void {
    this.hsmLogins.hasLeft.set(hsmLogin, 1);
    if (user === undefined) return;
    if (boot.isDoubtful(hsmLogin, boot.sequence)) this.foundLate++;
    this.hsmLogins.named.set(hsmLogin, boot.sequence);
  }

  private hasJustEnded(
    login: number,
    { aheadUsecs }: BootConnections,
    { timeUsecs }: TimedEvent,
  ): boolean {
    return Math.abs(timeUsecs - aheadUsecs - this.all.clusterUntil.at(login)) <= maxDelayUsecs;
  }

  /** Handles the logout of a connection whose pairing was in doubt: ends its login, or else an idle twin. */
  private endTwin(own: number, boot: BootConnections, { timeUsecs }: TimedEvent): void {
    const login = this.all.isOpen(own) ? own : this.twins.findIdleTwin(own);
    if (login === none) return;
    this.all.hsm.set(login, boot.hsmNumber);
    this.all.end(login, boot, timeUsecs);
  }

  /** Adds a login that began in the last gap and is known only from its end. */
  private addFromGap(
    connection: Connection,
    user: string,
    userType: string | undefined,
    end: TimedEvent,
  ): void {
    const { all, hsmLogins } = this;
    const { boot } = connection;
    const { sequence, gapEnd, gapEndUsecs, hsmNumber } = boot;
    let login = this.findRecordedElsewhere(boot, user, end.timeUsecs);
    if (login === none) login = all.add(this.account(user, userType), boot, gapEndUsecs, noEvent);
    this.foundLate++;
    all.hsm.set(login, hsmNumber);
    all.end(login, boot, end.timeUsecs);
    all.left.set(login, end.timeUsecs);
    const hsmLogin = this.addHsmLogin(login, connection, noEvent, gapEnd);
    hsmLogins.to.set(hsmLogin, sequence);
    this.markLeft(hsmLogin, boot, user);
    hsmLogins.logout.set(hsmLogin, end.ref);
  }

  /** A user's open login that other HSMs recorded during this one's last gap, or `none`. */
  private findRecordedElsewhere(boot: BootConnections, user: string, nowUsecs: number): number {
    const { all } = this;
    const { hsmNumber, gapEndUsecs, aheadUsecs } = boot;
    return this.findSinceGap(boot, maxDelayUsecs, nowUsecs, (login) => {
      const known = all.clusterKnown.at(login) + aheadUsecs;
      const isOpen = known <= gapEndUsecs && all.isOpen(login) && all.user(login) === user;
      return isOpen && !this.isRecordedOn(login, hsmNumber);
    });
  }

  /**
   * The last login that passes a test and began at most `delayUsecs` before an HSM's last gap, or `none`. If many are
   * dated long after the present, a clock was set back, and the rest are older than the gap whatever their dates.
   * @param nowUsecs by the clock of that HSM
   */
  private findSinceGap(
    { gapStartUsecs, aheadUsecs }: BootConnections,
    delayUsecs: number,
    nowUsecs: number,
    test: (login: number) => boolean,
  ): number {
    const { all } = this;
    const from = gapStartUsecs - aheadUsecs - delayUsecs;
    const future = Math.max(gapStartUsecs, nowUsecs) - aheadUsecs + maxLateUsecs;
    let login = all.length;
    for (let left = maxAtOnce; left > 0;) {
      login = all.findLastSince(from, login - 1);
      if (login === none || test(login)) return login;
      if (all.clusterKnown.at(login) > future) left--;
    }
    return none;
  }

  /** Starts a connection. Its number may be reused, so any login on it ends. */
  connect(connection: Connection, event: TimedEvent): void {
    this.endOnReuse(connection, event);
    connection.lastClosedSequence = connection.boot.sequence;
  }

  /**
   * Ends the open login on a reused connection. If that login was a copy, it also ends on the
   * executing HSM, provided a gap there could hide the logout.
   */
  private endOnReuse({ open, boot }: Connection, event: TimedEvent): void {
    if (open === none) return;
    const { hsmLogins } = this;
    this.endHsmLogin(open, boot.sequence - 1, event);
    const first = this.all.firstHsmLogin.at(hsmLogins.login.at(open));
    const executing = this.connections[hsmLogins.connection.at(first)];
    if (executing === undefined || hsmLogins.to.at(first) !== Infinity) return;
    const { gapEnd, gapEndUsecs } = executing.boot;
    if (gapEnd <= hsmLogins.from.at(first)) return;
    const end = { ref: event.ref, timeUsecs: gapEndUsecs };
    this.endHsmLogin(first, gapEnd - 1, end);
    this.onConnectionLost(executing, end);
  }

  /** Ends all logins on an HSM that restarts or shuts down. */
  stop(boot: BootConnections, event: TimedEvent): void {
    for (const { open } of boot.connections.values()) {
      if (open !== none) this.twins.handOver(open);
      this.endHsmLogin(open, boot.sequence, event);
    }
  }

  /** Whether an HSM lacks a login that others have recorded since the gap began that has just ended. */
  isMissingOn(boot: BootConnections): boolean {
    if (this.all.hsms.length === 1) return false;
    const isLacking = (login: number): boolean => this.lacksLogin(boot.hsmNumber, login);
    // The copy of an earlier login may still have been on its way.
    return this.findSinceGap(boot, this.delayUsecs, boot.gapEndUsecs, isLacking) !== none;
  }

  /**
   * Whether an HSM lacks a login that others recorded just after its gap had ended.
   * @param first the first login after the gap
   * @param gapEndUsecs by the cluster's clock
   */
  isLateCopyMissingOn({ hsmNumber }: BootConnections, first: number, gapEndUsecs: number): boolean {
    const { all } = this;
    const to = gapEndUsecs + this.delayUsecs;
    // In a growing log, it may have arrived after later ones.
    for (let login = first, left = maxAtOnce; login < all.length && left > 0; login++) {
      const known = all.clusterKnown.at(login);
      if (known > to + maxLateUsecs) break;
      if (known <= to && this.lacksLogin(hsmNumber, login)) return true;
      // If many are dated long before, a clock was set back after the gap.
      if (known < gapEndUsecs - maxLateUsecs) left--;
    }
    return false;
  }

  private lacksLogin(hsm: number, login: number): boolean {
    return !Number.isNaN(this.all.event.at(login)) && !this.isRecordedOn(login, hsm);
  }

  private isRecordedOn(login: number, hsm: number): boolean {
    const { next, connection } = this.hsmLogins;
    for (let one = this.all.firstHsmLogin.at(login); one !== none; one = next.at(one)) {
      if (this.connections[connection.at(one)]?.boot.hsmNumber === hsm) return true;
    }
    return false;
  }

  private addHsmLogin(
    login: number,
    connection: Connection,
    event: EventRef,
    from: number,
  ): number {
    connection.last = this.hsmLogins.add(login, connection.index, event, from);
    connection.hsmLogins.add(from, connection.last);
    return connection.last;
  }

  /** Ends a login on one HSM, or on all if that HSM executes its commands. */
  private endHsmLogin(hsmLogin: number, last: number, { timeUsecs }: TimedEvent): void {
    if (hsmLogin === none) return;
    const { all, hsmLogins } = this;
    hsmLogins.to.set(hsmLogin, Math.max(hsmLogins.from.at(hsmLogin), last));
    const login = hsmLogins.login.at(hsmLogin);
    if (all.firstHsmLogin.at(login) !== hsmLogin || !all.isOpen(login)) return;
    const boot = this.connections[hsmLogins.connection.at(hsmLogin)]?.boot;
    if (boot !== undefined) all.end(login, boot, timeUsecs);
  }
}

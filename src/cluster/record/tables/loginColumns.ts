import { IntegerList, none, NumberList, unlessNaN } from './columns';
import type { EventRef } from '../recordLog';

/** A client's login, counted once across all HSMs. */
export interface Login {
  readonly user: string;
  /** As printed: `CN_CRYPTO_OFFICER`. */
  readonly userType: string | undefined;
  /** The HSM that recorded it first, which executes the commands. */
  readonly hsm: string;
  /** Unix µs. Undefined if the log has only the logout. */
  readonly sinceUsecs: number | undefined;
  /** The earliest time it is known to be open: `sinceUsecs`, or else the end of the gap. */
  readonly knownUsecs: number;
  /** The event that recorded it first. */
  readonly event: EventRef | undefined;
  /** Unix µs; undefined while it is open. */
  readonly untilUsecs: number | undefined;
  /**
   * When an HSM recorded that its client left, Unix µs. Without that, `untilUsecs` is only the latest
   * time at which it can have ended.
   */
  readonly leftUsecs: number | undefined;
}

/** A login as one HSM sees it: a range of events on one connection. */
export interface HsmLogin {
  readonly login: Login;
  /** The CN_LOGIN on this HSM. */
  readonly event: EventRef | undefined;
  /** Whether this HSM recorded that the client left. */
  readonly hasLeft: boolean;
  /** The logout that names the user, if the CN_LOGIN is missing. */
  readonly logout: EventRef | undefined;
}

/** The part of a `BootConnections` that places its events among those of other HSMs. */
export interface HsmClock {
  readonly hsmNumber: number;
  readonly aheadUsecs: number;
}

/** `Login` in typed arrays, which the garbage collector skips. NaN means undefined. A login is its index. */
export class LoginColumns {
  /** Indexes of `accounts`. */
  readonly account = new IntegerList();
  readonly accounts: Pick<Login, 'user' | 'userType'>[] = [];
  /** Indexes of `hsms`. */
  readonly hsm = new IntegerList();
  readonly hsms: string[] = [];
  private readonly hsmNumbers = new Map<string, number>();
  readonly known = new NumberList();
  readonly event = new NumberList<EventRef>();
  /** Infinity while it is open. */
  readonly until = new NumberList();
  readonly left = new NumberList();
  /** `known` and `until` by the cluster's clock: see `BootConnections.aheadUsecs`. */
  readonly clusterKnown = new NumberList();
  readonly clusterUntil = new NumberList();
  /**
   * The nearest earlier login with a later `clusterKnown`, or `none`. Logins are added out of order if they arrive late,
   * if only their end reveals them, or if a clock is wrong.
   */
  private readonly outOfOrder = new IntegerList();
  /** The head of its list of HSM logins: the one recorded first. */
  readonly firstHsmLogin = new IntegerList();

  get length(): number {
    return this.known.length;
  }

  add(
    account: number,
    { hsmNumber: hsm, aheadUsecs }: HsmClock,
    known: number,
    event: EventRef,
  ): number {
    // One without a time is earlier than all.
    const later = Number.isNaN(known) ? -Infinity : known - aheadUsecs + 1;
    this.outOfOrder.add(this.findLastSince(later, this.length - 1));
    this.account.add(account);
    this.hsm.add(hsm);
    this.known.add(known);
    this.event.add(event);
    this.until.add(Infinity);
    this.left.add(NaN);
    this.clusterKnown.add(known - aheadUsecs);
    this.clusterUntil.add(Infinity);
    return this.length - 1;
  }

  /** The last login up to a given one that began at or after a time, by the cluster's clock, or `none`. */
  findLastSince(fromUsecs: number, last: number): number {
    let login = last;
    while (login !== none && !(this.clusterKnown.at(login) >= fromUsecs))
      login = this.outOfOrder.at(login);
    return login;
  }

  /** @param timeUsecs by the clock of the given HSM */
  end(login: number, { aheadUsecs }: HsmClock, timeUsecs: number): void {
    this.until.set(login, Math.max(timeUsecs, this.known.at(login)));
    this.clusterUntil.set(login, timeUsecs - aheadUsecs);
  }

  hsmNumber(name: string): number {
    const number = this.hsmNumbers.get(name) ?? this.hsms.push(name) - 1;
    this.hsmNumbers.set(name, number);
    return number;
  }

  user(login: number): string {
    return this.accounts[this.account.at(login)]?.user ?? '';
  }

  isOpen(login: number): boolean {
    return this.until.at(login) === Infinity;
  }

  view(login: number): Login {
    const knownUsecs = this.known.at(login);
    const event = unlessNaN(this.event.at(login));
    return {
      user: this.user(login),
      userType: this.accounts[this.account.at(login)]?.userType,
      hsm: this.hsms[this.hsm.at(login)] ?? '',
      sinceUsecs: event === undefined ? undefined : knownUsecs,
      knownUsecs,
      event,
      untilUsecs: this.isOpen(login) ? undefined : this.until.at(login),
      leftUsecs: unlessNaN(this.left.at(login)),
    };
  }
}

/** The members of `HsmLogin` as columns, with NaN for undefined. An HSM login is its index. */
export class HsmLoginColumns {
  readonly login = new IntegerList();
  /** `Connection.index`. */
  readonly connection = new IntegerList();
  readonly event = new NumberList<EventRef>();
  /** The sequence number of its first event. */
  readonly from = new NumberList();
  /** The last sequence number; Infinity if it is still open or ended on another HSM. */
  readonly to = new NumberList();
  /** The sequence number of the last event on the connection that names the user. */
  readonly named = new NumberList();
  /** 1 for true. */
  readonly hasLeft = new IntegerList();
  /** The same login on the next HSM. */
  readonly next = new IntegerList();
  /** A map, because few HSM logins have one. */
  readonly logout = new Map<number, EventRef>();

  constructor(readonly logins: LoginColumns) {}

  add(login: number, connection: number, event: EventRef, from: number): number {
    const hsmLogin = this.login.length;
    this.login.add(login);
    this.connection.add(connection);
    this.event.add(event);
    this.from.add(from);
    this.to.add(Infinity);
    this.named.add(from);
    this.hasLeft.add(0);
    const first = this.logins.firstHsmLogin.at(login);
    if (first === none) this.logins.firstHsmLogin.set(login, hsmLogin);
    else {
      this.next.set(hsmLogin, this.next.at(first));
      this.next.set(first, hsmLogin);
    }
    return hsmLogin;
  }

  /** A login's HSM logins, the one that executes its commands first. */
  listForLogin(login: number): readonly number[] {
    const all: number[] = [];
    for (let one = this.logins.firstHsmLogin.at(login); one !== none; one = this.next.at(one))
      all.push(one);
    return all;
  }

  user(hsmLogin: number): string {
    return this.logins.user(this.login.at(hsmLogin));
  }

  isOpen(hsmLogin: number): boolean {
    return this.to.at(hsmLogin) === Infinity && this.logins.isOpen(this.login.at(hsmLogin));
  }

  view(hsmLogin: number): HsmLogin {
    return {
      login: this.logins.view(this.login.at(hsmLogin)),
      event: unlessNaN(this.event.at(hsmLogin)),
      hasLeft: this.hasLeft.at(hsmLogin) === 1,
      logout: this.logout.get(hsmLogin),
    };
  }
}

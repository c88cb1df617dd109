import { IntegerList, none, NumberList, unlessNaN } from './numberList';
import type { Place } from './recordLog';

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

/** A login on one HSM: who is logged in on a connection from one event to another. */
export interface Stay {
  readonly login: Login;
  /** The CN_LOGIN on this HSM. */
  readonly event: Place | undefined;
  /** The sequence number of its first event. */
  readonly from: number;
  /** That of the last event on the connection that names the user. */
  readonly named: number;
  /** The logout that names the user, where the CN_LOGIN is missing. */
  readonly logout: Place | undefined;
}

/** The members of `Login` as columns, with NaN for undefined. A login is its index. */
export class LoginColumns {
  /** Indexes of `accounts`. */
  readonly account = new IntegerList();
  readonly accounts: Pick<Login, 'user' | 'userType'>[] = [];
  /** Indexes of `hsms`. */
  readonly hsm = new IntegerList();
  readonly hsms: string[] = [];
  readonly known = new NumberList();
  readonly event = new NumberList();
  /** Infinity while it is open. */
  readonly until = new NumberList();
  /** On the HSM that recorded it first; the others follow it by `StayColumns.next`. */
  readonly firstStay = new IntegerList();

  get length(): number {
    return this.known.length;
  }

  add(account: number, hsm: number, known: number, event: Place): number {
    this.account.add(account);
    this.hsm.add(hsm);
    this.known.add(known);
    this.event.add(event);
    this.until.add(Infinity);
    return this.length - 1;
  }

  hsmNumber(name: string): number {
    const known = this.hsms.indexOf(name);
    return known === none ? this.hsms.push(name) - 1 : known;
  }

  user(login: number): string {
    return this.accounts[this.account.at(login)]?.user ?? '';
  }

  isOpen(login: number): boolean {
    return this.until.at(login) === Infinity;
  }

  view(login: number): Login {
    const known = this.known.at(login);
    const event = unlessNaN(this.event.at(login));
    return {
      user: this.user(login),
      userType: this.accounts[this.account.at(login)]?.userType,
      hsm: this.hsms[this.hsm.at(login)] ?? '',
      since: event === undefined ? undefined : known,
      known,
      event,
      until: this.isOpen(login) ? undefined : this.until.at(login),
    };
  }
}

/** The members of `Stay` as columns, with NaN for undefined. A stay is its index. */
export class StayColumns {
  readonly login = new IntegerList();
  /** `Connection.index`. */
  readonly connection = new IntegerList();
  readonly event = new NumberList();
  readonly from = new NumberList();
  /** The last sequence number; Infinity where it goes on, or ended with the login on another HSM. */
  readonly to = new NumberList();
  readonly named = new NumberList();
  /** The stay of the same login on another HSM. */
  readonly next = new IntegerList();
  /** Few have one. */
  readonly logout = new Map<number, Place>();

  constructor(readonly logins: LoginColumns) {}

  add(login: number, connection: number, event: Place, from: number): number {
    const stay = this.login.length;
    this.login.add(login);
    this.connection.add(connection);
    this.event.add(event);
    this.from.add(from);
    this.to.add(Infinity);
    this.named.add(from);
    const first = this.logins.firstStay.at(login);
    if (first === none) this.logins.firstStay.set(login, stay);
    else {
      this.next.set(stay, this.next.at(first));
      this.next.set(first, stay);
    }
    return stay;
  }

  user(stay: number): string {
    return this.logins.user(this.login.at(stay));
  }

  isOpen(stay: number): boolean {
    return this.to.at(stay) === Infinity && this.logins.isOpen(this.login.at(stay));
  }

  view(stay: number): Stay {
    return {
      login: this.logins.view(this.login.at(stay)),
      event: unlessNaN(this.event.at(stay)),
      from: this.from.at(stay),
      named: this.named.at(stay),
      logout: this.logout.get(stay),
    };
  }
}

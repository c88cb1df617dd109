import { IntegerList, none } from './columns';
import type { Connection } from './connections';
import type { HsmLoginColumns } from './loginColumns';

/** In a burst of logins, only this many on either side count as twins. */
const maxTwins = 8;

/**
 * Logins of one user that are so close together that their copies on other HSMs may be paired with
 * the wrong one. The name is the same either way, so it matters only once one of them ends.
 */
export class TwinLogins {
  /** By login, its neighbours in a burst. */
  private readonly earlier = new IntegerList();
  private readonly later = new IntegerList();

  /** @param connections by `Connection.index` */
  constructor(
    private readonly hsmLogins: HsmLoginColumns,
    private readonly connections: readonly Connection[],
  ) {}

  add(earlier: number, later: number): void {
    this.earlier.set(later, earlier);
    this.later.set(earlier, later);
  }

  has(login: number): boolean {
    return this.earlier.at(login) !== none || this.later.at(login) !== none;
  }

  /** A login's twins, the later ones first. */
  twinsOf(login: number): readonly number[] {
    const found: number[] = [];
    for (const side of [this.later, this.earlier]) {
      let twin = side.at(login);
      for (let left = maxTwins; left > 0 && twin !== none; left--, twin = side.at(twin))
        found.push(twin);
    }
    return found;
  }

  private openTwinsOf(login: number): readonly number[] {
    return this.twinsOf(login).filter((twin) => this.hsmLogins.logins.isOpen(twin));
  }

  /** A login's open twin whose own commands have not been seen, or `none`. */
  findIdleTwin(login: number): number {
    const { firstHsmLogin } = this.hsmLogins.logins;
    return this.openTwinsOf(login).find((twin) => !this.hasWorked(firstHsmLogin.at(twin))) ?? none;
  }

  /**
   * Call just before a login ends on one of its connections. Corrects the pairing where the log
   * shows it to be wrong, and ends the copies that could belong to either twin.
   */
  separate(ending: number): void {
    const { hsmLogins } = this;
    const login = hsmLogins.login.at(ending);
    const [first] = hsmLogins.listForLogin(login);
    // A client runs its commands and logs out on one HSM, so another such connection is a twin's.
    const other = hsmLogins
      .listForLogin(login)
      .find(
        (one) => one !== ending && hsmLogins.isOpen(one) && (one === first || this.hasWorked(one)),
      );
    const idle = other === undefined ? none : this.findIdleTwin(login);
    if (other !== undefined && idle !== none) this.move(other, idle, ending);
    for (const twin of [login, ...this.openTwinsOf(login)]) {
      for (const copy of hsmLogins.listForLogin(twin).slice(1)) {
        if (copy !== ending && !this.hasWorked(copy)) this.doubt(copy);
      }
    }
  }

  /**
   * Call just before an HSM stops. A login goes on if it has run commands on another HSM: its client
   * balances the load, or that connection is a twin's.
   */
  handOver(stopping: number): void {
    const { hsmLogins } = this;
    const login = hsmLogins.login.at(stopping);
    const all = hsmLogins.listForLogin(login);
    const next = all.find(
      (one) => one !== stopping && hsmLogins.isOpen(one) && this.hasWorked(one),
    );
    if (all[0] !== stopping || next === undefined) return;
    this.assign(login, next, all);
  }

  /** Makes `moved` the executing connection of `twin`, and `ending` that of its own login. */
  private move(moved: number, twin: number, ending: number): void {
    const login = this.hsmLogins.login.at(moved);
    const hsm = this.hsmOf(moved);
    const [own, its] = [this.hsmLogins.listForLogin(login), this.hsmLogins.listForLogin(twin)];
    this.assign(
      twin,
      moved,
      its.filter((one) => this.hsmOf(one) !== hsm),
    );
    this.assign(login, ending, [
      ...own.filter((one) => one !== moved),
      ...its.filter((one) => this.hsmOf(one) === hsm),
    ]);
  }

  private assign(login: number, executing: number, copies: readonly number[]): void {
    const { hsmLogins } = this;
    hsmLogins.logins.hsm.set(login, this.hsmOf(executing));
    hsmLogins.logins.firstHsmLogin.set(login, executing);
    const all = [executing, ...copies.filter((one) => one !== executing)];
    for (const [index, one] of all.entries()) {
      hsmLogins.login.set(one, login);
      hsmLogins.next.set(one, all[index + 1] ?? none);
    }
  }

  /** Ends a copy that may belong to either twin. Its later commands have no sender, unless its own logout follows. */
  private doubt(copy: number): void {
    const connection = this.connectionOf(copy);
    if (connection?.open !== copy) return;
    this.hsmLogins.to.set(copy, connection.boot.sequence);
    connection.doubtedLogin = copy;
  }

  private hasWorked(hsmLogin: number): boolean {
    return this.connectionOf(hsmLogin)?.workingLogin === hsmLogin;
  }

  private hsmOf(hsmLogin: number): number {
    return this.connectionOf(hsmLogin)?.boot.hsmNumber ?? none;
  }

  private connectionOf(hsmLogin: number): Connection | undefined {
    return this.connections[this.hsmLogins.connection.at(hsmLogin)];
  }
}

import type { Login, LoginColumns } from './loginColumns';
import { none, NumberList, RowViews } from './columns';

/** The logins of a record. Queries scan the columns without allocating an object per login. */
export class LoginList extends RowViews<Login> {
  constructor(private readonly columns: LoginColumns) {
    super(columns.length, (login) => columns.view(login));
  }

  /** The login times of the given users, Unix µs, in order. */
  timesOf(users: Iterable<string>): ReadonlyMap<string, NumberList> {
    const { columns } = this;
    const times = new Map(Array.from(users, (user) => [user, new NumberList()]));
    const ofAccount = columns.accounts.map(({ user }) => times.get(user));
    for (let login = 0; login < this.length; login++) {
      if (!Number.isNaN(columns.event.at(login)))
        ofAccount[columns.account.at(login)]?.add(columns.known.at(login));
    }
    return times;
  }

  /** Each user's most recently open login as of a time, Unix µs. */
  findLastOpen(timeUsecs: number): ReadonlyMap<string, Login> {
    const { columns } = this;
    const endOf = (login: number): number => Math.min(columns.until.at(login), timeUsecs);
    const ofAccount = new Int32Array(columns.accounts.length).fill(none);
    for (let login = 0; login < this.length; login++) {
      if (columns.known.at(login) > timeUsecs) continue;
      const account = columns.account.at(login);
      const last = ofAccount[account] ?? none;
      if (last === none || endOf(login) >= endOf(last)) ofAccount[account] = login;
    }
    const found = ofAccount.filter((login) => login !== none);
    found.sort((one, other) => endOf(one) - endOf(other) || one - other);
    return new Map(Array.from(found, (login) => [columns.user(login), columns.view(login)]));
  }

  /** The open logins at a time, and each user's last login time. Unix µs. */
  stateAt(timeUsecs: number): {
    readonly open: readonly Login[];
    readonly lastUsecs: ReadonlyMap<string, number>;
  } {
    const { columns } = this;
    const open: Login[] = [];
    const lastOfAccount = new Int32Array(columns.accounts.length).fill(none);
    for (let login = 0; login < this.length; login++) {
      if (columns.known.at(login) > timeUsecs) continue;
      if (!Number.isNaN(columns.event.at(login))) lastOfAccount[columns.account.at(login)] = login;
      if (columns.until.at(login) > timeUsecs) open.push(columns.view(login));
    }
    const lastUsecs = new Map<string, number>();
    for (const login of lastOfAccount.sort()) {
      if (login !== none) lastUsecs.set(columns.user(login), columns.known.at(login));
    }
    return { open, lastUsecs };
  }
}

import * as l10n from '@vscode/l10n';
import { memoize } from '../../../../log/collections/maps';
import { formatInteger } from '../../../../log/text/quantities';
import { roleOfUserType } from '../../../record/clusterState';
import type { EventRef } from '../../../record/recordLog';
import type { Login } from '../../../record/tables/loginColumns';
import { formatLength, formatName, formatHsm } from '../../../phrases';
import type { ColumnOf } from '../../rules/tableSchemas';
import { compileCondition, type FactValue, type Where } from '../../rules/values';
import type { RecordFacts } from '../recordFacts';
import type { WrongPasswords } from '../refusedLogins';
import type { FactRow, Involved, TableRows } from './factRow';
import { isHsmName } from '../../../../log/syntax/hsmId';

type Columns = ColumnOf<'logins'>;

export function* readLoginRows(facts: RecordFacts, { user = '*' }: Where): TableRows {
  const isWanted = memoize(compileCondition(user));
  let seen = 0;
  for (const login of facts.record.logins) {
    if (isWanted(login.user)) yield toLoginRow(facts, login);
    else if (++seen % 16 === 0) yield undefined;
  }
}

/** Undefined if the log has only the logout, or if the login is after the audited period. */
export function toLoginRow(facts: RecordFacts, login: Login): LoginRow | undefined {
  const { sinceUsecs, event } = login;
  if (sinceUsecs === undefined || event === undefined || !(sinceUsecs < facts.toUsecs))
    return undefined;
  return new LoginRow(facts, login, sinceUsecs, event);
}

export class LoginRow implements FactRow<Columns> {
  readonly sure = 'recorded';

  constructor(
    private readonly facts: RecordFacts,
    private readonly login: Login,
    readonly timeUsecs: number,
    readonly event: EventRef,
  ) {}

  get user(): string {
    return this.login.user;
  }

  get hsm(): string {
    return this.login.hsm;
  }

  get involved(): Involved {
    const { user, hsm, timeUsecs, event } = this;
    return { users: [user], hsms: [hsm], login: { user, timeUsecs, event } };
  }

  get failures(): WrongPasswords {
    return this.facts.failuresBefore(this);
  }

  value(column: Columns): FactValue {
    const { facts, login, timeUsecs } = this;
    switch (column) {
      case 'user':
      case 'hsm':
        return login[column];
      case 'role':
        return roleOfUserType(login.userType) ?? undefined;
      case 'failuresBefore':
        return this.failures.count;
      case 'otherOfficers':
        return facts.countOfficers(timeUsecs, login.user);
    }
  }

  get events(): readonly EventRef[] {
    return [...this.failures.events, this.event];
  }

  get sentence(): string {
    const user = formatName(this.user);
    const login =
      isHsmName(this.hsm) || this.facts.record.hsms.length > 1
        ? l10n.t('{0} logged in to {1}', user, formatHsm(this.hsm))
        : l10n.t('{0} logged in', user);
    const { firstUsecs, count } = this.failures;
    if (firstUsecs === undefined) return `${login}.`;
    if (count() === 1) return l10n.t('{0} after a wrong password.', login);
    return l10n.t(
      this.facts.unread.overlaps(firstUsecs, this.timeUsecs)
        ? '{0} after {1} wrong passwords in {2}. Other logins may be in the time that was not read.'
        : '{0} after {1} wrong passwords in {2}.',
      login,
      formatInteger(count()),
      formatLength(this.timeUsecs - firstUsecs),
    );
  }
}

import * as l10n from '@vscode/l10n';
import { formatDuration } from '../../../../log/time/moments';
import { roleOf } from '../../../record/clusterState';
import type { Place } from '../../../record/recordLog';
import type { Gap, Hsm } from '../../../record/tables/hsms';
import {
  hsmsHolding,
  isOn,
  lastMark,
  lastRestore,
  type Change,
} from '../../../record/tables/presence';
import type { UserLife } from '../../../record/tables/users';
import { formatName, formatNames } from '../../phrases';
import type { Where } from '../../rules/rule';
import type { Value } from '../../rules/values';
import { settled, type RecordFacts } from '../recordFacts';
import type { FactRow, FactTable, Involved } from './factTable';

const columns = {
  user: ['user', 'The name of the user.'],
  role: ['role', '`crypto officer` (or `admin`), or `crypto user`.'],
  missingOn: ['number', 'How many HSMs surely lack the user.'],
  silence: ['length', 'How long the user has not been logged in.'],
} as const;

type Columns = keyof typeof columns;

export const userTable: FactTable<Columns> = {
  row: 'a user who exists at the end of the period',
  columns,
  subject: ['user'],
  *rows(facts) {
    const { record, end } = facts;
    for (const user of record.users) {
      const on = hsmsHolding(user, record.hsms, end);
      if (on === undefined || on.length === 0) continue;
      yield new UserRow(facts, user, on);
    }
  },
};

class UserRow implements FactRow<Columns> {
  readonly sure = 'inferred';
  readonly time: number;

  constructor(
    private readonly facts: RecordFacts,
    private readonly user: UserLife,
    private readonly on: readonly Hsm[],
    private readonly isAboutHsms = true,
  ) {
    this.time = facts.end;
  }

  get since(): number | undefined {
    return this.missingOn.length > 0 ? (this.deletion ?? this.user.made)?.time : undefined;
  }

  get involved(): Involved {
    return { users: [this.user.name], hsms: this.missingOn.map(({ name }) => name) };
  }

  shownFor(where: Where): UserRow {
    return new UserRow(this.facts, this.user, this.on, where.missingOn !== undefined);
  }

  /** Ignores a deletion after the audited period. */
  private get deletion(): Change | undefined {
    const { ended } = this.user;
    return ended !== undefined && ended.time <= this.time ? ended : undefined;
  }

  private get missingOn(): readonly Hsm[] {
    const { facts, time, on } = this;
    if (!this.isAboutHsms || !facts.canCompareHsms) return [];
    // A restore brought the deleted user back only if no newer backup was used.
    if (this.deletion !== undefined && !on.every((hsm) => this.isContentKnown(hsm))) return [];
    return facts.membersAt(time).filter((hsm) => this.isMissingOn(hsm, time));
  }

  /** Whether no gap could hide a newer backup than the one the HSM seems to be restored from. */
  private isContentKnown(hsm: Hsm): boolean {
    const { facts, time } = this;
    const { at, backup } = lastRestore(hsm, time) ?? {};
    if (at === undefined || typeof backup !== 'object') return true;
    return facts.gapsBetween(backup.at, at).length === 0;
  }

  /**
   * Whether an HSM certainly lacks the user, judging by its log or by the log of its backup's
   * source.
   */
  private isMissingOn(hsm: Hsm, time: number): boolean {
    const { facts, user } = this;
    const changedAt = Math.max(user.made?.time ?? -Infinity, this.deletion?.time ?? -Infinity);
    if (isOn(user, hsm, time) || time <= changedAt + settled) return false;
    const restore = lastRestore(hsm, time);
    const mark = lastMark(user.marks, hsm, time);
    if (mark?.isThere === false && mark.time >= (restore?.at ?? -Infinity)) return true;
    if (changedAt === -Infinity || facts.gapsBetween(changedAt, time, hsm.name).length > 0)
      return false;
    if (restore === undefined || restore.at <= changedAt) {
      return hsm.first <= changedAt && facts.wroteAfter(hsm, changedAt);
    }
    if (!this.isContentKnown(hsm)) return false;
    const { backup } = restore;
    if (typeof backup === 'string') return backup === 'nothing';
    return backup.at <= changedAt || this.isMissingOn(backup.hsm, backup.at);
  }

  /** When the user was last logged in, or else created. */
  private get lastSeen(): { readonly time: number; readonly event: Place | undefined } {
    const { facts, user } = this;
    const login = facts.lastLoginOf(user.name);
    const first = user.made ?? user.appeared;
    const since = first?.time ?? facts.record.first;
    return login !== undefined && login.until >= since
      ? { time: login.until, event: login.event }
      : { time: since, event: first?.event };
  }

  /** How long the user has certainly been inactive, in µs. */
  private get silence(): number {
    return this.time - Math.max(this.lastSeen.time, this.facts.wholeSince);
  }

  value(column: Columns): Value {
    switch (column) {
      case 'user':
        return this.user.name;
      case 'role':
        return roleOf(this.user.type) ?? undefined;
      case 'missingOn':
        return this.missingOn.length;
      case 'silence':
        return this.facts.isPart ? undefined : this.silence;
    }
  }

  get events(): readonly Place[] {
    const { made, passwords } = this.user;
    const password = passwords.findLast(({ time }) => time <= this.time);
    const changes = [made, password, this.deletion].flatMap((one) => one?.event ?? []);
    const { event } = this.lastSeen;
    const isShownAtChange = this.missingOn.length > 0 && changes.length > 0;
    return event === undefined || isShownAtChange ? changes : [...changes, event];
  }

  get gaps(): readonly Gap[] {
    const since =
      this.missingOn.length > 0
        ? (this.user.made?.time ?? this.facts.record.first)
        : this.lastSeen.time;
    return this.facts.gapsBetween(since, this.time);
  }

  get sentence(): string {
    const { user, on, missingOn } = this;
    const name = formatName(user.name);
    if (missingOn.length > 0) {
      const [there, missing] = [on, missingOn].map((hsms) =>
        formatNames(hsms.map((hsm) => hsm.name)),
      );
      return this.deletion === undefined
        ? l10n.t('{0} exists on {1}, but not on {2}.', name, there ?? '', missing ?? '')
        : l10n.t('{0} was deleted, but still exists on {1}.', name, there ?? '');
    }
    const silence = formatDuration(BigInt(Math.round(this.silence)));
    return l10n.t('{0} has not logged in for {1}.', name, silence);
  }
}

import * as l10n from '@vscode/l10n';
import { hourUsecs } from '../../../../log/time/units';
import { roleOfUserType } from '../../../record/clusterState';
import { findUserLoss } from '../../../record/lostUsers';
import type { EventRef } from '../../../record/recordLog';
import { copyDelayUsecs } from '../../../record/tables/copies';
import type { HsmGap, Hsm } from '../../../record/tables/hsms';
import {
  findHoldingHsms,
  isOnHsm,
  lastMark,
  lastMomentWithHsmUsecs,
  lastRestore,
  type Change,
} from '../../../record/tables/presence';
import type { UserEntry } from '../../../record/tables/users';
import { formatLength, formatName, formatHsmNames } from '../../../phrases';
import type { Guidance } from '../../rules/ruleWording';
import type { ColumnOf } from '../../rules/tableSchemas';
import type { FactValue, Where } from '../../rules/values';
import type { RecordFacts } from '../recordFacts';
import { describeClause } from '../wording';
import type { FactRow, Involved, TableRows } from './factRow';

type Columns = ColumnOf<'users'>;

export function* readUserRows(facts: RecordFacts, where: Where = {}): TableRows {
  const { record, endUsecs } = facts;
  const lastHsmTime = lastMomentWithHsmUsecs(record.hsms, endUsecs);
  const ends = record.hsms.flatMap(({ endedUsecs = Infinity }) =>
    endedUsecs <= endUsecs ? endedUsecs - 1 : [],
  );
  ends.sort((one, other) => other - one);
  // If all HSMs were deleted, compare them just before each of the last deletions, so that findings do not vanish.
  const moments =
    lastHsmTime < endUsecs ? ends.filter((time) => lastHsmTime - time < hourUsecs) : [endUsecs];
  for (const user of record.users) {
    const rowAt = (time: number): UserRow => new UserRow(facts, user, time);
    const last = rowAt(lastHsmTime);
    const { loss } = last;
    const times = loss ? [ends.find((time) => rowAt(time).on.length > 0) ?? []].flat() : moments;
    const partial = times.map(rowAt).find((row) => row.on.length > 0 && row.missingOn.length > 0);
    const isListed = last.on.length > 0 || (loss !== undefined && where.missingOn !== undefined);
    if (partial !== undefined || isListed) yield partial ?? last;
  }
}

/** Whether some HSM certainly lacks a user at a time. */
export function isUserMissing(facts: RecordFacts, user: UserEntry, timeUsecs: number): boolean {
  const row = new UserRow(facts, user, timeUsecs);
  return row.on.length > 0 && row.missingOn.length > 0;
}

export function lossGuidance(): Guidance {
  const advice = l10n.t(
    'Check CloudTrail for replaced HSMs, and keep a backup from when the user was last seen. If it was legitimate and is still needed, create it again and check its keys.',
  );
  return { advice, innocent: l10n.t('A planned return to an older backup.') };
}

class UserRow implements FactRow<Columns> {
  readonly sure = 'inferred';
  readonly timeUsecs: number;
  readonly on: readonly Hsm[];
  readonly loss: Change | undefined;

  /** @param at when the HSMs are compared: at the end of the period, unless they were gone by then */
  constructor(
    private readonly facts: RecordFacts,
    private readonly user: UserEntry,
    private readonly at: number,
    private readonly isAboutHsms = true,
  ) {
    this.timeUsecs = facts.endUsecs;
    this.on = findHoldingHsms(user, facts.record.hsms, at) ?? [];
    this.loss = findUserLoss(facts.record, user, facts.endUsecs);
  }

  get sinceUsecs(): number | undefined {
    if (this.on.length === 0) return this.loss?.timeUsecs;
    return this.missingOn.length > 0 ? (this.deletion ?? this.user.created)?.timeUsecs : undefined;
  }

  get involved(): Involved {
    return { users: [this.user.name], hsms: this.missingOn.map(({ name }) => name) };
  }

  adaptTo(where: Where): UserRow {
    return new UserRow(this.facts, this.user, this.at, where.missingOn !== undefined);
  }

  /** The user's deletion, unless it came after the HSMs are compared. */
  get deletion(): Change | undefined {
    const { ended } = this.user;
    return ended !== undefined && ended.timeUsecs <= this.at ? ended : undefined;
  }

  get missingOn(): readonly Hsm[] {
    const { facts, at: time, on } = this;
    if (!this.isAboutHsms) return [];
    if (on.length === 0) return facts.hsmsAt(time);
    if (!facts.canCompareHsms) return [];
    // A deleted user is reported as restored only if the log shows which backup each HSM was restored from.
    if (this.deletion !== undefined && !on.every((hsm) => this.isContentKnown(hsm))) return [];
    if (on.every((hsm) => this.mayHideDeletion(hsm))) return [];
    return facts.hsmsAt(time).filter((hsm) => this.isMissingOn(hsm, time));
  }

  /** Whether an HSM may have deleted the user too, in a time in which its log is blind. */
  private mayHideDeletion(hsm: Hsm): boolean {
    const { deletion, facts, at } = this;
    return (
      deletion !== undefined && facts.blind.whyUnproven(deletion.timeUsecs, at, [hsm]) !== undefined
    );
  }

  /** Whether no gap could hide a newer backup than the one the HSM seems to be restored from. */
  private isContentKnown(hsm: Hsm): boolean {
    const { facts } = this;
    const { atUsecs, backup } = lastRestore(hsm, this.at) ?? {};
    if (atUsecs === undefined || typeof backup !== 'object') return true;
    return facts.isUnbroken(backup.atUsecs, atUsecs);
  }

  /**
   * Whether an HSM certainly lacks the user, judging by its log or by the log of its backup's
   * source.
   */
  private isMissingOn(hsm: Hsm, time: number): boolean {
    const { facts, user } = this;
    const changedAt = Math.max(
      user.created?.timeUsecs ?? -Infinity,
      this.deletion?.timeUsecs ?? -Infinity,
    );
    if (isOnHsm(user, hsm, time) || time <= changedAt + copyDelayUsecs) return false;
    const restore = lastRestore(hsm, time);
    const mark = lastMark(user.marks, hsm, time);
    if (mark?.isThere === false && mark.timeUsecs >= (restore?.atUsecs ?? -Infinity)) return true;
    if (changedAt === -Infinity || !facts.isUnbroken(changedAt, time, hsm)) return false;
    if (restore === undefined || restore.atUsecs <= changedAt) {
      return hsm.firstUsecs <= changedAt && facts.wroteAfter(hsm, changedAt);
    }
    if (!this.isContentKnown(hsm)) return false;
    const { backup } = restore;
    if (typeof backup === 'string') return backup === 'nothing';
    return backup.atUsecs <= changedAt || this.isMissingOn(backup.hsm, backup.atUsecs);
  }

  /** Whether the last HSM lacked the user. */
  private get isGone(): boolean {
    const { hsms } = this.facts.record;
    return !findHoldingHsms(this.user, hsms, lastMomentWithHsmUsecs(hsms, this.timeUsecs))?.length;
  }

  /** When the user was last logged in, or else created. */
  private get lastSeen(): { time: number; event: EventRef | undefined; isLogin: boolean } {
    const { facts, user } = this;
    const login = facts.lastLoginOf(user.name);
    const first = user.created ?? user.appeared;
    const since = first?.timeUsecs ?? facts.record.firstUsecs;
    return login !== undefined && login.until >= since
      ? { time: login.until, event: login.event, isLogin: true }
      : { time: since, event: first?.event, isLogin: false };
  }

  /** How long the user has certainly been inactive, in µs. */
  private get silence(): number {
    const end = this.facts.readUntilUsecs;
    return Math.max(0, end - Math.max(this.lastSeen.time, this.facts.completeSinceUsecsAt(end)));
  }

  value(column: Columns): FactValue {
    switch (column) {
      case 'user':
        return this.user.name;
      case 'role':
        return roleOfUserType(this.user.type) ?? undefined;
      case 'missingOn':
        return this.missingOn.length;
      case 'silence':
        return this.facts.isPart || this.isGone ? undefined : this.silence;
    }
  }

  get events(): readonly EventRef[] {
    const { created, passwords } = this.user;
    const password = passwords.findLast(({ timeUsecs }) => timeUsecs <= this.timeUsecs);
    const end = this.on.length === 0 ? this.loss : this.deletion;
    const changes = [created, password, end].flatMap((one) => one?.event ?? []);
    const { event } = this.lastSeen;
    const isShownAtChange = this.missingOn.length > 0 && changes.length > 0;
    return event === undefined || isShownAtChange ? changes : [...changes, event];
  }

  get gaps(): readonly HsmGap[] {
    const since =
      this.missingOn.length > 0
        ? (this.user.created?.timeUsecs ?? this.facts.record.firstUsecs)
        : this.lastSeen.time;
    return this.facts.gapsBetween(since, this.timeUsecs);
  }

  get clause(): { readonly who: string; readonly action: string } {
    const who = formatName(this.user.name);
    const lost = 'is unknown on every HSM, although {0} shows no deletion';
    if (this.on.length === 0) return { who, action: l10n.t(lost, this.facts.unread.logName) };
    const [there = '', missing = ''] = [this.on, this.missingOn].map((hsms) =>
      formatHsmNames(hsms.map(({ name }) => name)),
    );
    if (missing === '') return { who, action: this.formatSilence() };
    const [differs, outlives] =
      this.at === this.timeUsecs
        ? ['exists on {0}, but not on {1}', 'was deleted, but still exists on {0}']
        : [
            this.isGone
              ? 'was lost with {0}, because it was not on {1}'
              : 'existed on {0}, but not on {1}',
            'was deleted, but still existed on {0}',
          ];
    return {
      who,
      action: l10n.t(this.deletion === undefined ? differs : outlives, there, missing),
    };
  }

  private formatSilence(): string {
    const { facts, user, lastSeen, silence } = this;
    const isWhole = Math.max(facts.provenSinceUsecs(), facts.completeSinceUsecs) <= lastSeen.time;
    if (isWhole && lastSeen.isLogin)
      return l10n.t('has not logged in for {0}', formatLength(silence));
    return isWhole && user.created !== undefined
      ? l10n.t('was created {0} ago and has never logged in', formatLength(silence))
      : l10n.t('has no login in the last {0} of the log', formatLength(silence, 'down'));
  }

  get guidance(): Guidance | undefined {
    return this.loss && lossGuidance();
  }

  get sentence(): string {
    const { who, action } = this.clause;
    return describeClause(who, action).sentence;
  }
}

import * as l10n from '@vscode/l10n';
import type { Verb } from '../../../../log/reference/opcode';
import type { ExactNumber } from '../../../../log/text/exactNumber';
import { isMasked } from '../../../../log/text/masking';
import { formatInteger } from '../../../../log/text/quantities';
import type { CommandSender } from '../../../record/senders';
import { documentedName, verbOf } from '../../../record/commands';
import { rowOf, type EventRef } from '../../../record/recordLog';
import { type Sharing, readSharing } from '../../../record/sharing';
import type { KeyEntry } from '../../../record/tables/keys';
import { findWrappingEvent } from '../../../record/wrappingKeys';
import type { ColumnOf } from '../../rules/tableSchemas';
import { compileCondition, type FactValue, type Where } from '../../rules/values';
import { distinct } from '../../../series';
import { formatActions } from '../actionWording';
import type { MentionedKey } from '../keyWording';
import type { RecordFacts } from '../recordFacts';
import type { Sender } from '../senders';
import { noWrongPasswords, type WrongPasswords } from '../refusedLogins';
import type { FactRow, Involved, LoginEvent, TableRows } from './factRow';

type Columns = ColumnOf<'actions'>;

export function* readActionRows(facts: RecordFacts, { opcode = '*' }: Where): TableRows {
  const { refs, times } = yield* facts.events.readCommands(compileCondition(opcode));
  for (const [at, event] of refs.entries()) yield new ActionRow(facts, event, times[at] ?? NaN);
}

export class ActionRow implements FactRow<Columns> {
  private knownSender: Sender | null = null;
  private knownKey: KeyEntry | undefined | null = null;
  private wrapping: ExactNumber | undefined | null = null;

  constructor(
    private readonly facts: RecordFacts,
    readonly event: EventRef,
    readonly timeUsecs: number,
  ) {}

  /** The documented name. */
  get opcode(): string {
    return documentedName(this.facts.record.tableOf(this.event).opcode(rowOf(this.event)) ?? '');
  }

  get verb(): Verb | undefined {
    return verbOf(this.opcode);
  }

  get createsAdmin(): boolean {
    return this.facts.record.fieldsOf(this.event).createdType === 'CN_CRYPTO_OFFICER';
  }

  /** Whether its target is a crypto user created in the same login. Such an account has access to no older key. */
  get isOnOwnNewUser(): boolean {
    const { created } = this.facts.userAt(this.user ?? '', this.timeUsecs) ?? {};
    const creation = created && new ActionRow(this.facts, created.event, created.timeUsecs);
    return creation?.createsAdmin === false && creation.login?.event === this.login?.event;
  }

  get isActivation(): boolean {
    return this.facts.userAt(this.user ?? '', this.timeUsecs)?.activated?.event === this.event;
  }

  get sharing(): Sharing {
    return readSharing(this.facts.record, this.event);
  }

  private get actor(): CommandSender {
    return this.facts.record.senderOf(this.event);
  }

  get sender(): Sender {
    if (this.knownSender === null) this.knownSender = this.facts.senders.of(this.event);
    return this.knownSender;
  }

  get by(): string | undefined {
    return typeof this.sender === 'string' ? this.sender : undefined;
  }

  /** Like `by`, or else the name that only a copy shows. It is for display, never for counting or linking. */
  get shownBy(): string | undefined {
    return this.by ?? this.facts.record.senderOf(this.event, false).name;
  }

  get hsm(): string {
    return this.facts.hsmOf(this.event);
  }

  get sure(): 'recorded' | 'inferred' {
    return this.actor.sure === 'inferred' ? 'inferred' : 'recorded';
  }

  /** The command's target user. */
  get user(): string | undefined {
    const { record } = this.facts;
    const table = record.tableOf(this.event);
    const row = rowOf(this.event);
    const name = table.targetUser(row) ?? table.user(row);
    return name === undefined || isMasked(name) ? undefined : record.userName(name);
  }

  get handles(): readonly string[] {
    return this.facts.keysOf(this.event).map(String);
  }

  get labelledKeys(): readonly MentionedKey[] {
    const { facts, event, timeUsecs } = this;
    const other = facts.otherKeyOf(event);
    const or = other !== undefined && { or: facts.mentionKey(other, timeUsecs) };
    return facts.keysOf(event).map((handle) => ({ ...facts.mentionKey(handle, timeUsecs), ...or }));
  }

  /** Its handles, plus the second candidate if the event does not show which key is meant. */
  get possibleHandles(): readonly string[] {
    return distinct([...this.handles, this.facts.otherKeyOf(this.event)?.toString()]);
  }

  get labelledWrappingKey(): MentionedKey | undefined {
    const { wrappingKey } = this;
    return wrappingKey === undefined
      ? undefined
      : this.facts.mentionKey(wrappingKey, this.timeUsecs);
  }

  get keyKind(): KeyEntry['kind'] {
    const { key } = this;
    return key && this.facts.record.names.kindOf(key);
  }

  get key(): KeyEntry | undefined {
    if (this.knownKey === null) this.knownKey = this.facts.findKey(this.event);
    return this.knownKey;
  }

  /** The command that had deleted its persistent key, if the handle named no key at that time. */
  get keyDeletion(): EventRef | undefined {
    const { facts, event, timeUsecs } = this;
    const { kind, ended } =
      facts.record.keys.withHandleAt(facts.keysOf(event)[0] ?? 0, timeUsecs - 1) ?? {};
    return kind !== 'session' && ended !== undefined && ended.timeUsecs < timeUsecs
      ? ended.event
      : undefined;
  }

  /** In µs; a lower bound if the key is older than the log. */
  get keyAge(): number | undefined {
    const { key } = this;
    return key && this.facts.ageOf(key, this.timeUsecs);
  }

  /** The key that wrapped an exported key, if the log names it. */
  get wrappingKey(): ExactNumber | undefined {
    if (this.wrapping !== null) return this.wrapping;
    const step = this.wrappingEvent;
    return (this.wrapping = step === undefined ? undefined : this.facts.keysOf(step)[0]);
  }

  get wrappingEntry(): KeyEntry | undefined {
    return this.facts.record.keys.withHandleAt(this.wrappingKey ?? 0, this.timeUsecs);
  }

  /** The event that names the wrapping key. */
  get wrappingEvent(): EventRef | undefined {
    const { event, facts, verb } = this;
    return verb === 'export' ? findWrappingEvent(facts.record, event) : undefined;
  }

  /** Only a password change can target the sender's own account. */
  get isOwnAccount(): boolean | undefined {
    if (this.verb !== 'resetPassword') return false;
    return this.by === undefined ? undefined : this.by === this.user;
  }

  private get approvals(): number | undefined {
    const { facts, event, timeUsecs, actor } = this;
    const { record } = facts;
    const { length } = record.approvalsOf(event);
    if (length > 0) return length;
    // The token is submitted between the login and the command.
    if (actor.name === undefined || actor.login === undefined) return undefined;
    const hadToken = record.hadToken(event);
    if (facts.isPart || facts.lacksOtherHsms(timeUsecs)) {
      // Only the logout shows that this HSM executed the commands, and so would have seen the token.
      if (hadToken || record.hsmLoginOf(event)?.hasLeft !== true) return undefined;
    }
    const mayBeLost = facts.lacksEvents(
      record.usecsOf(actor.login),
      timeUsecs,
      hadToken ? undefined : this.hsm,
    );
    return mayBeLost ? undefined : 0;
  }

  get login(): LoginEvent | undefined {
    const { actor, facts } = this;
    if (actor.name === undefined || actor.login === undefined) return undefined;
    const event = facts.originalOf(actor.login);
    return { user: actor.name, timeUsecs: facts.record.usecsOf(event), event };
  }

  /** Whether its key was created or imported in the same login, or else by the same unnamed sender. */
  get isOnKeyOfLogin(): boolean {
    const { created } = this.key ?? {};
    const creation = created && new ActionRow(this.facts, created.event, created.timeUsecs);
    if (this.sender === undefined || creation?.sender !== this.sender) return false;
    return creation.login?.event === this.login?.event;
  }

  /** The wrong passwords before the command's login. */
  get failures(): WrongPasswords {
    const { login } = this;
    return login === undefined ? noWrongPasswords : this.facts.failuresBefore(login);
  }

  get involved(): Involved {
    const keys = [...this.possibleHandles, this.wrappingKey?.toString()];
    return { users: [this.by, this.user], keys, hsms: [this.hsm], login: this.login };
  }

  value(column: Columns): FactValue {
    const { facts, event, timeUsecs } = this;
    switch (column) {
      case 'opcode':
      case 'by':
      case 'hsm':
      case 'user':
      case 'approvals':
      case 'keyKind':
      case 'keyAge':
        return this[column];
      case 'hsmAge': {
        const { hsm: own } = this;
        const hsm = facts.record.hsms.find(({ name }) => name === own);
        return hsm === undefined ? undefined : timeUsecs - hsm.firstUsecs;
      }
      case 'ownAccount':
        return this.isOwnAccount;
      case 'quorumAge':
        return facts.quorumAge(timeUsecs);
      case 'key':
        return this.handles[0];
      case 'wrappingKey':
        return this.wrappingKey?.toString();
      case 'takenIn':
        return facts.wasReceived(event);
      case 'failuresBeforeLogin':
        return this.failures.count;
    }
  }

  get events(): readonly EventRef[] {
    return distinct([
      ...this.failures.events,
      ...this.facts.evidenceOf(this.event),
      this.wrappingEvent,
    ]);
  }

  get sentence(): string {
    const count = this.failures.count();
    const summary = formatActions([this]);
    if (count < 2) return summary;
    return `${summary} ${l10n.t('That login came after {0} wrong passwords.', formatInteger(count))}`;
  }
}

export function actionsIn(rows: readonly FactRow[]): readonly ActionRow[] {
  return rows.filter((row) => row instanceof ActionRow);
}

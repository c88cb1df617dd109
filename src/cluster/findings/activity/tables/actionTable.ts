import * as l10n from '@vscode/l10n';
import type { Verb } from '../../../../log/reference/opcode';
import type { ExactNumber } from '../../../../log/text/exactNumber';
import { isMasked } from '../../../../log/text/masking';
import { formatInteger } from '../../../../log/text/quantities';
import type { Actor } from '../../../record/actors';
import { documentedName, verbOf } from '../../../record/commands';
import { logOf, placeOf, rowOf, type Place } from '../../../record/recordLog';
import { type Sharing, sharingOf } from '../../../record/sharing';
import type { KeyLife } from '../../../record/tables/keys';
import { moveToWrappingStep } from '../../../record/wrappingKeys';
import type { ColumnOf } from '../../rules/tableSchemas';
import { testOf, type Value, type Where } from '../../rules/values';
import { distinct } from '../../series';
import { actionSentence } from '../actionWords';
import type { MentionedKey } from '../keyWords';
import type { RecordFacts } from '../recordFacts';
import type { Sender } from '../senders';
import { noFailures, type Failures } from '../refusedLogins';
import type { FactRow, Involved, LoginEvent, TableRows } from './factRow';

type Columns = ColumnOf<'actions'>;

export function* actionRows(facts: RecordFacts, { opcode = '*' }: Where): TableRows {
  const { places, times } = yield* facts.events.commands(testOf(opcode));
  for (const [at, event] of places.entries()) yield new ActionRow(facts, event, times[at] ?? NaN);
}

export class ActionRow implements FactRow<Columns> {
  private knownSender: Sender | null = null;
  private life: KeyLife | undefined | null = null;
  private wrapping: ExactNumber | undefined | null = null;

  constructor(
    private readonly facts: RecordFacts,
    readonly event: Place,
    readonly time: number,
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
  get isOnUserOfLogin(): boolean {
    const { made } = this.facts.userAt(this.user ?? '', this.time) ?? {};
    const making = made && new ActionRow(this.facts, made.event, made.time);
    return making?.createsAdmin === false && making.login?.event === this.login?.event;
  }

  get isActivation(): boolean {
    return this.facts.userAt(this.user ?? '', this.time)?.activated?.event === this.event;
  }

  get sharing(): Sharing {
    return sharingOf(this.facts.record, this.event);
  }

  private get actor(): Actor {
    return this.facts.record.actor(this.event);
  }

  get sender(): Sender {
    if (this.knownSender === null) this.knownSender = this.facts.senders.of(this.event);
    return this.knownSender;
  }

  get by(): string | undefined {
    return typeof this.sender === 'string' ? this.sender : undefined;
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
    const { facts, event, time } = this;
    const other = facts.otherKeyOf(event);
    const or = other !== undefined && { or: facts.labelled(other, time) };
    return facts.keysOf(event).map((handle) => ({ ...facts.labelled(handle, time), ...or }));
  }

  /** Its handles, plus the second candidate if the event does not show which key is meant. */
  get possibleHandles(): readonly string[] {
    return distinct([...this.handles, this.facts.otherKeyOf(this.event)?.toString()]);
  }

  get labelledWrappingKey(): MentionedKey | undefined {
    const { wrappingKey } = this;
    return wrappingKey === undefined ? undefined : this.facts.labelled(wrappingKey, this.time);
  }

  get keyKind(): KeyLife['kind'] {
    const { key } = this;
    return key && this.facts.record.names.kindOf(key);
  }

  get key(): KeyLife | undefined {
    if (this.life === null) this.life = this.facts.keyOf(this.event);
    return this.life;
  }

  /** The command that had deleted its persistent key, if the handle named no key at that time. */
  get keyDeletion(): Place | undefined {
    const { facts, event, time } = this;
    const { kind, ended } =
      facts.record.keys.withHandleAt(facts.keysOf(event)[0] ?? 0, time - 1) ?? {};
    return kind !== 'session' && ended !== undefined && ended.time < time ? ended.event : undefined;
  }

  /** In µs; a lower bound if the key is older than the log. */
  get keyAge(): number | undefined {
    const { key } = this;
    return key && this.facts.ageOf(key, this.time);
  }

  /** The key that wrapped an exported key, if the log names it. */
  get wrappingKey(): ExactNumber | undefined {
    if (this.wrapping !== null) return this.wrapping;
    const step = this.wrappingEvent;
    return (this.wrapping = step === undefined ? undefined : this.facts.keysOf(step)[0]);
  }

  get wrappingLife(): KeyLife | undefined {
    return this.facts.record.keys.withHandleAt(this.wrappingKey ?? 0, this.time);
  }

  /** The event that names the wrapping key. */
  get wrappingEvent(): Place | undefined {
    const { event, facts, verb } = this;
    const step = verb === 'export' ? moveToWrappingStep(facts.record.fieldsOf(event)) : undefined;
    return step && placeOf(logOf(event), step.row);
  }

  /** Only a password change can target the sender's own account. */
  get isOwnAccount(): boolean | undefined {
    if (this.verb !== 'resetPassword') return false;
    return this.by === undefined ? undefined : this.by === this.user;
  }

  private get approvals(): number | undefined {
    const { facts, event, time, actor } = this;
    const { record } = facts;
    const { length } = record.approvalsOf(event);
    if (length > 0) return length;
    // The token is submitted between the login and the command.
    if (actor.name === undefined || actor.login === undefined) return undefined;
    const hadToken = record.hadToken(event);
    if (facts.isPart || facts.lacksOtherHsms(time)) {
      // Only the logout shows that this HSM executed the commands, and so would have seen the token.
      const hsmLogin = record.hsmLoginOf(event);
      if (hadToken || hsmLogin === undefined || hsmLogin.named === hsmLogin.from) return undefined;
    }
    const gaps = facts.gapsBetween(
      record.timeOf(actor.login),
      time,
      hadToken ? undefined : this.hsm,
    );
    return gaps.length > 0 ? undefined : 0;
  }

  get login(): LoginEvent | undefined {
    const { actor, facts } = this;
    if (actor.name === undefined || actor.login === undefined) return undefined;
    const event = facts.originalOf(actor.login);
    return { user: actor.name, time: facts.record.timeOf(event), event };
  }

  /** Whether its key was created or imported in the same login, or else by the same unnamed sender. */
  get isOnKeyOfLogin(): boolean {
    const { made } = this.key ?? {};
    const making = made && new ActionRow(this.facts, made.event, made.time);
    if (this.sender === undefined || making?.sender !== this.sender) return false;
    return making.login?.event === this.login?.event;
  }

  /** The wrong passwords before the command's login. */
  get failures(): Failures {
    const { login } = this;
    return login === undefined ? noFailures : this.facts.failuresBefore(login);
  }

  get involved(): Involved {
    const keys = [...this.possibleHandles, this.wrappingKey?.toString()];
    return { users: [this.by, this.user], keys, hsms: [this.hsm], login: this.login };
  }

  value(column: Columns): Value {
    const { facts, event, time } = this;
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
        return hsm === undefined ? undefined : time - hsm.first;
      }
      case 'ownAccount':
        return this.isOwnAccount;
      case 'quorumAge':
        return facts.quorumAge(time);
      case 'key':
        return this.handles[0];
      case 'wrappingKey':
        return this.wrappingKey?.toString();
      case 'takenIn':
        return facts.isTakenIn(event);
      case 'failuresBeforeLogin':
        return this.failures.count;
    }
  }

  get events(): readonly Place[] {
    return distinct([
      ...this.failures.events,
      ...this.facts.evidenceOf(this.event),
      this.wrappingEvent,
    ]);
  }

  get sentence(): string {
    const count = this.failures.count();
    const summary = actionSentence([this]);
    if (count < 2) return summary;
    return `${summary} ${l10n.t('That login came after {0} wrong passwords.', formatInteger(count))}`;
  }
}

export function actionsIn(rows: readonly FactRow[]): readonly ActionRow[] {
  return rows.filter((row) => row instanceof ActionRow);
}

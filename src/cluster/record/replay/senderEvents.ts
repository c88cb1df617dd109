import { OutcomeCode } from '../../../log/event/outcome';
import { sessionInConnection } from '../../../log/event/sessionHandle';
import type { ExactNumber } from '../../../log/text/exactNumber';
import type { CommandFacts } from '../commands';
import { findSender, printedUserId } from '../senders';
import type { ReplayCommand } from '../../../log/reference/opcode';
import type { Connection } from '../tables/connections';
import type { RecordTables } from '../tables/recordTables';
import type { ReplayEvent } from './replayEvent';

/** Commands that a client sends to every HSM. */
const sentToAll: ReadonlySet<ReplayCommand> = new Set([
  'login',
  'create-user',
  'delete-user',
  'change-password',
  'set-quorum',
  'get-token',
  'approve-token',
  'delete-token',
  'destroy-key',
  'tombstone-key',
  'change-key',
]);

/** Whether a command begins or ends the login of its connection. */
export function changesLogin({ command, ended }: CommandFacts): boolean {
  return (
    ended === OutcomeCode.success &&
    (command === 'login' || command === 'logout' || command === 'finalize' || command === 'connect')
  );
}

/** Tracks what identifies senders: user ids, logins, and copies of a command on other HSMs. */
export class SenderEvents {
  /** Following sessions takes time, and only a CN_CLOSE_SESSION needs it. */
  followsSessions = false;
  /** The opcodes that have deleted keys so far, as printed. */
  private readonly deletions = new Set<string>();

  constructor(private readonly tables: RecordTables) {}

  read(event: ReplayEvent): void {
    const { facts } = event.fields;
    const { command } = facts;
    if (facts.ended !== OutcomeCode.success || facts.isSentByService) return;
    if (facts.namesId) this.learnId(event);
    if (command === 'create-user' || command === 'delete-user') this.onUser(event);
    const isChange = changesLogin(facts);
    if (!isChange && !facts.isExecutedOnce && !this.followsSessions) return;
    const connection = this.tables.connectionOf(event);
    if (connection === undefined) return;
    const user = isChange ? event.fields.user : undefined;
    const isNumbered = !Number.isNaN(event.fields.sequence);
    this.tables.layout.read(command, user, connection, event.timeUsecs, isNumbered);
    if (isChange) this.onConnection(event, connection);
    else if (facts.isExecutedOnce) connection.workingLogin = connection.last;
    if (this.followsSessions) this.onSession(event, connection);
  }

  private onUser({ fields, boot, timeUsecs }: ReplayEvent): void {
    const { userIds } = this.tables;
    const { user = '', targetUser = user } = fields;
    const isCreated = fields.facts.command === 'create-user';
    if (isCreated) userIds.create(targetUser, timeUsecs);
    const id = fields.table.detail(fields.row, 'targetUserId') ?? '';
    if (/^[1-9]\d*$/.test(id)) userIds.learn(boot.hsmNumber, id, targetUser, timeUsecs);
    if (!isCreated) userIds.delete(targetUser, timeUsecs);
  }

  private onSession(event: ReplayEvent, connection: Connection): void {
    const { command } = event.fields.facts;
    const session = sessionInConnection(event.fields.session ?? 0);
    if (command === 'close-session') {
      // It is written instead of a logout, but a login lasts as long as any of its sessions.
      if (connection.closeSession(session)) this.onConnection(event, connection);
    } else if (command !== 'logout' && command !== 'finalize' && command !== 'connect') {
      connection.addSession(session);
    }
  }

  private learnId({ fields, boot, timeUsecs }: ReplayEvent): void {
    const id = printedUserId(fields);
    const name = fields.user;
    if (id !== undefined && name !== undefined) {
      this.tables.userIds.learn(boot.hsmNumber, id, name, timeUsecs);
    }
  }

  private onConnection(event: ReplayEvent, connection: Connection): void {
    const { user, facts, table, row } = event.fields;
    const { command, userType: type } = facts;
    const { logins, copies } = this.tables;
    // The type follows the name. If the log ends without it, the name may have lost letters.
    const mayBeCut = type === undefined && row === table.length - 1 && user !== connection.user;
    connection.closeSessions();
    connection.user = command === 'login' ? user : undefined;
    // A login without a name still ends the previous one.
    if (command === 'connect' || (command === 'login' && user === undefined))
      logins.connect(connection, event);
    else if (command !== 'login')
      logins.end(connection, mayBeCut ? undefined : user, type, event, command === 'logout');
    else if (user !== undefined) {
      const original = logins.login(connection, user, type, event);
      if (original !== undefined) copies.add(event.ref, original);
    }
  }

  /**
   * Pairs an event with its original on another HSM. `read` does this for successful logins.
   * @returns whether it repeats a successful command that was sent to every HSM
   */
  pairWithOriginal(event: ReplayEvent): boolean {
    const { fields } = event;
    const { command, ended } = event.fields.facts;
    if (ended !== OutcomeCode.success) {
      if (ended === OutcomeCode.failure && sentToAll.has(command)) this.pairFailure(event);
      return false;
    }
    switch (command) {
      case 'create-user':
      case 'delete-user':
      case 'change-password': {
        const name = fields.targetUser ?? fields.user;
        // The copies of a command on a masked name are paired by their time alone.
        return (
          (name !== undefined || fields.facts.shape.user >= 0) && this.pairCommand(event, name)
        );
      }
      case 'set-quorum':
      case 'get-token':
      case 'approve-token':
      case 'delete-token':
        return this.pairCommand(event, fields.user);
      case 'destroy-key':
      case 'tombstone-key':
        return fields.key !== 0 && this.pairDeletion(event, fields.key);
      case 'change-key':
        // Older firmware does not print which key was shared.
        return this.pairCommand(event, fields.key || undefined);
      case 'generate-key':
      case 'import-key':
        this.addCreation(event, fields.key);
        this.addCreation(event, fields.secondKey);
        return false;
      case 'extract-key':
      case 'insert-key':
        this.pairKeyCopy(event, fields.key);
        this.pairKeyCopy(event, fields.secondKey);
        return false;
      default:
        return false;
    }
  }

  private addCreation(event: ReplayEvent, handle: ExactNumber): void {
    if (handle === 0) return;
    this.tables.copies.addCreation(handle, event, this.deletions);
    this.tables.copiedKeys.addCreation(handle);
  }

  private pairDeletion(event: ReplayEvent, handle: ExactNumber): boolean {
    const { opcode } = event.fields.facts;
    this.deletions.add(opcode);
    const isCopied = this.tables.copiedKeys.addDeletion(handle, event);
    return this.pairCommand(event, handle, opcode, isCopied);
  }

  private pairKeyCopy(event: ReplayEvent, handle: ExactNumber): void {
    if (handle === 0) return;
    this.tables.copiedKeys.addHolder(handle, event);
    if (event.fields.facts.command === 'extract-key')
      this.tables.copies.addExtraction(handle, event);
    else this.tables.copies.addInsertion(handle, event);
  }

  /** A command that several HSMs refuse for the same reason is one attempt. */
  private pairFailure(event: ReplayEvent): void {
    const { fields } = event;
    const subject = fields.key || (fields.targetUser ?? fields.user);
    this.pairCommand(event, subject, `${fields.facts.opcode} ${fields.facts.responseCode}`);
  }

  /**
   * Whether another HSM already recorded this command.
   * @param isCopiedKey whether its subject is a key that was copied between HSMs
   */
  private pairCommand(
    event: ReplayEvent,
    subject: string | ExactNumber | undefined,
    command = event.fields.facts.opcode,
    isCopiedKey = false,
  ): boolean {
    const { fields, boot, ref } = event;
    const { copies, userIds, witnesses } = this.tables;
    const { name } = findSender(fields, boot.isOneHsm ? boot : undefined, userIds, false);
    const hasFailed = fields.facts.ended === OutcomeCode.failure;
    const original = copies.pair(command, subject, event, name, hasFailed);
    if (original === undefined) return false;
    // Session keys on two HSMs can have one handle, so the two deletions may have two senders.
    const mayBeSessionKey = fields.facts.command === 'destroy-key' && !isCopiedKey;
    if (subject !== undefined && !mayBeSessionKey && name !== original.by) {
      if (name === undefined) witnesses.set(ref, original.event);
      else witnesses.set(original.event, ref);
    }
    return true;
  }
}

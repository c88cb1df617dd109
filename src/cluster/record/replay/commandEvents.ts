import { OutcomeCode } from '../../../log/event/outcome';
import { knownResponse } from '../../../log/search/searchableTexts';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { findHsmLogin, printedUserId } from '../senders';
import { isRefusalOfUser, looksUpUser } from '../knownUsers';
import { documentedName, opcodesWithVerbs } from '../commands';
import type { EventRef } from '../recordLog';
import type { TokenHolder } from '../tables/approvals';
import { none } from '../tables/columns';
import { KeyIs } from '../tables/keyColumns';
import type { Change } from '../tables/presence';
import type { RecordTables } from '../tables/recordTables';
import type { ReplayEvent } from './replayEvent';

const creations: ReadonlySet<string | undefined> = new Set([
  'generate-key',
  'import-key',
  'derive-key',
  'insert-key',
]);

/** The key commands that can require a quorum of crypto users. Signing can too, but is not logged. */
const keyQuorumOpcodes: ReadonlySet<string> = new Set([
  ...opcodesWithVerbs(['export', 'share', 'modify']),
  'CN_UNWRAP_KEY',
]);

/** Applies client commands to the user, quorum and key tables. */
export class CommandEvents {
  constructor(private readonly tables: RecordTables) {}

  /** @param isCopy whether another HSM already recorded this command */
  read(event: ReplayEvent, isCopy: boolean): void {
    const { facts, timeUsecs } = event.fields;
    const { command, ended, opcode } = facts;
    if (!Number.isNaN(timeUsecs)) this.tables.events.add(event.ref, facts);
    if (ended !== OutcomeCode.success) {
      if (looksUpUser(command)) this.onRefusal(event);
      return;
    }
    switch (command) {
      case 'login':
      case 'logout':
      case 'finalize':
      case 'close-session':
      case 'connect':
        this.onConnection(event);
        return;
      case 'create-user':
      case 'delete-user':
      case 'change-password':
        this.onUser(event, isCopy);
        return;
      case 'set-quorum':
        this.useToken(event);
        if (!isCopy) this.tables.quorums.push({ timeUsecs: event.timeUsecs, event: event.ref });
        return;
      case 'approve-token':
      case 'get-token':
      case 'delete-token':
        this.onToken(event);
        return;
      case 'generate-key':
      case 'import-key':
      case 'derive-key':
      case 'extract-key':
      case 'insert-key':
      case 'destroy-key':
      case 'tombstone-key':
      case 'change-key':
      case 'use-key':
        if (!this.tables.approvals.isEmpty && keyQuorumOpcodes.has(documentedName(opcode)))
          this.useToken(event);
        if (event.fields.key === 0 && creations.has(facts.command))
          event.boot.unknownKeySequences.push(event.fields.sequence);
        this.onKey(event, event.fields.key, isCopy);
        this.onKey(event, event.fields.secondKey, isCopy);
        if (facts.verb === 'export') this.onKey(event, event.fields.otherKey, isCopy);
        return;
      default:
        return;
    }
  }

  /** A refusal shows whether the HSM has the user. */
  private onRefusal({ fields, boot, timeUsecs, ref }: ReplayEvent): void {
    const user = fields.targetUser ?? fields.user;
    if (user === undefined) return;
    const type = fields.targetType;
    if (isRefusalOfUser(fields.facts.shape.facts))
      this.tables.users.markSeen(user, type, boot.hsmEntry, { timeUsecs, event: ref });
    else if (knownResponse(fields.facts.shape.facts)?.login === 'no such user')
      this.tables.users.markMissing(user, type, boot.hsmEntry, { timeUsecs, event: ref });
  }

  private onConnection(event: ReplayEvent): void {
    const { fields, boot } = event;
    const { command, userType } = fields.facts;
    const { keys, approvals, users } = this.tables;
    const user = command === 'login' ? fields.user : undefined;
    if (user !== undefined)
      users.markSeen(user, userType, boot.hsmEntry, {
        timeUsecs: event.timeUsecs,
        event: event.ref,
      });
    const connection = this.tables.connectionOf(event);
    if (connection === undefined) return;
    if (command === 'close-session') {
      keys.closeSession(connection, event, fields.session ?? 0);
      if (!approvals.isEmpty) approvals.dropSession(this.holderOf(event), fields.session);
      return;
    }
    keys.disconnect(connection, event);
    if (!approvals.isEmpty) approvals.drop(connection);
  }

  private onUser(event: ReplayEvent, isCopy: boolean): void {
    const { fields, boot, timeUsecs, ref } = event;
    const { command } = event.fields.facts;
    const { users } = this.tables;
    const name = fields.targetUser ?? fields.user;
    const change: Change = { timeUsecs, event: ref };
    // Changing one's own password needs no quorum.
    if (command !== 'change-password' || name !== this.userOf(event)) this.useToken(event);
    if (name === undefined) return;
    const printed = fields.targetType;
    if (command === 'create-user') {
      users.create(name, fields.createdType ?? printed, boot.hsmEntry, change, isCopy);
    } else if (command === 'delete-user') {
      users.delete(name, printed, boot.hsmEntry, change);
    } else {
      users.changePassword(name, printed, boot.hsmEntry, change, isCopy);
    }
  }

  /** The user who is logged in on an event's connection. */
  private userOf(event: ReplayEvent): string | undefined {
    return this.tables.connectionOf(event)?.user;
  }

  private holderOf(event: ReplayEvent): TokenHolder {
    const { fields, boot, sequence } = event;
    // An event without a number has its place among the logins if a number has come before it.
    const hsmLogin = findHsmLogin(fields, boot, sequence < 0 ? NaN : sequence);
    if (hsmLogin !== none) return boot.hsmLogins.login.at(hsmLogin);
    // Where connections cannot be followed, any token may be the sender's.
    return this.tables.connectionOf(event) ?? boot;
  }

  private originalOf({ ref }: ReplayEvent): EventRef {
    return this.tables.copies.originalOf(ref) ?? ref;
  }

  private useToken(event: ReplayEvent): void {
    const { approvals } = this.tables;
    if (!approvals.isEmpty) approvals.use(this.holderOf(event), this.originalOf(event));
  }

  private onToken(event: ReplayEvent): void {
    const { approvals } = this.tables;
    const { fields, timeUsecs } = event;
    const { command } = fields.facts;
    const holder = this.holderOf(event);
    if (command === 'get-token') approvals.request(holder);
    else if (command === 'delete-token') approvals.drop(holder);
    else approvals.approve(holder, { timeUsecs, event: this.originalOf(event) }, fields.session);
  }

  private onKey(event: ReplayEvent, handle: ExactNumber, isCopy: boolean): void {
    if (handle === 0) return;
    const { command } = event.fields.facts;
    const { keys } = this.tables;
    switch (command) {
      case 'generate-key':
        this.createKey(event, handle, KeyIs.generated);
        return;
      case 'import-key':
        this.createKey(event, handle, KeyIs.imported);
        return;
      case 'derive-key':
        this.createKey(event, handle, KeyIs.derived);
        return;
      case 'extract-key':
      case 'insert-key':
        keys.markCopied(handle, event, command === 'insert-key');
        return;
      case 'destroy-key':
      case 'tombstone-key':
        if (isCopy || (command === 'destroy-key' && keys.isDisplaced(handle, event))) return;
        handle = keys.chooseHandle(handle, event.fields.otherKey);
        keys.delete(handle, event, command === 'tombstone-key');
        return;
      default:
        if (!keys.isDisplaced(handle, event)) keys.markSeen(handle, event);
    }
  }

  private createKey(event: ReplayEvent, handle: ExactNumber, origin: number): void {
    const connection = this.tables.connectionOf(event);
    const creator = this.userOf(event) ?? printedUserId(event.fields);
    this.tables.keys.create(handle, origin, event, connection, creator);
  }
}

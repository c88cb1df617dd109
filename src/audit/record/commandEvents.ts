import { Ended } from '../event/ended';
import { connectionOf } from '../event/sessionHandle';
import type { ExactNumber } from '../text/exactNumber';
import { actorOf, printedId } from './actors';
import { keysOf, type Command } from './commands';
import type { Connection } from './logins';
import type { Change } from './presence';
import type { ReadEvent, RecordTables } from './tables';

const unknownUser: ReadonlySet<number | undefined> = new Set([157, 206]);
const wrongPassword = 163;

/** The type of user that each command makes. */
const madeTypes: Readonly<Record<string, string>> = {
  CN_CREATE_USER: 'CN_CRYPTO_USER',
  CN_CREATE_CO: 'CN_CRYPTO_OFFICER',
  CN_CREATE_APPLIANCE_USER: 'CN_APPLIANCE_USER',
};

const origins = {
  'generate-key': 'generated',
  'import-key': 'imported',
  'derive-key': 'derived',
} as const;

/** Commands that a client sends to every HSM. */
const sentToAll: ReadonlySet<Command> = new Set([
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

/** What the commands of clients say of logins, users, the quorum and keys. */
export class CommandEvents {
  constructor(private readonly tables: RecordTables) {}

  read(event: ReadEvent): void {
    const { command, ended, namesId } = event.facts;
    if (ended !== Ended.success) {
      if (command === 'login') this.refused(event);
      if (ended === Ended.failure && sentToAll.has(command)) this.foldFailure(event);
      return;
    }
    if (namesId) this.learnId(event);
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
        this.onUser(event);
        return;
      case 'set-quorum':
      case 'get-token':
      case 'approve-token':
      case 'delete-token':
        this.onQuorum(event);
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
        this.onKeys(event);
        return;
      default:
        return;
    }
  }

  /** A refused login shows whether the HSM has the user. */
  private refused({ table, row, start, time, place }: ReadEvent): void {
    const user = table.user(row);
    if (user === undefined) return;
    const code = table.responseCode(row);
    const type = table.userType(row);
    if (code === wrongPassword)
      this.tables.users.seen(user, type, start.life, { time, event: place });
    else if (unknownUser.has(code)) this.tables.users.missing(user, type, start.life, time);
  }

  /** A command that several HSMs refuse for the same reason is one attempt. */
  private foldFailure(event: ReadEvent): void {
    const { table, row } = event;
    const subject = keysOf(table, row)[0] ?? table.targetUser(row) ?? table.user(row);
    this.isCopy(event, subject, `${table.opcode(row)} ${table.responseCode(row)}`);
  }

  private learnId({ table, row, start, time }: ReadEvent): void {
    const id = printedId(table, row);
    const name = table.user(row);
    if (id !== undefined && name !== undefined) {
      this.tables.userIds.learn(start.hsm, id, name, time);
    }
  }

  /** The connection that an event came on; undefined where the HSM is not known. */
  private connection({ table, row, start }: ReadEvent): Connection | undefined {
    const session = table.exactSession(row);
    return session === undefined || !start.isOneHsm
      ? undefined
      : start.connection(connectionOf(session));
  }

  private onConnection(event: ReadEvent): void {
    const { table, row, start, time, place, command } = event;
    const { logins, keys, approvals, copies, users } = this.tables;
    const connection = this.connection(event);
    const user = table.user(row);
    const type = event.facts.userType;
    const change = { time, event: place };
    if (command === 'login' && user !== undefined) users.seen(user, type, start.life, change);
    if (connection === undefined) return;
    if (command === 'close-session') {
      keys.disconnect(connection, change, table.exactSession(row));
      return;
    }
    keys.disconnect(connection, change);
    approvals.drop(connection);
    if (command === 'connect') logins.connect(start, connection, change);
    else if (command !== 'login') {
      logins.end(start, connection, user, type, change, command === 'logout');
    } else if (user !== undefined) {
      const original = logins.login(start, connection, user, type, change);
      if (original?.event !== undefined) copies.add(place, original.event);
    }
  }

  /** Whether another HSM has recorded the same command before. */
  private isCopy(
    event: ReadEvent,
    subject: string | ExactNumber | undefined,
    command = event.facts.opcode,
  ): boolean {
    const { table, row, start, place } = event;
    const { copies, userIds, witnesses } = this.tables;
    const { name } = actorOf(table, row, start.isOneHsm ? start : undefined, userIds);
    const original = copies.fold(command, subject, event, name);
    if (original === undefined) return false;
    if (subject !== undefined && name !== original.by) {
      if (name === undefined) witnesses.set(place, original.event);
      else witnesses.set(original.event, place);
    }
    return true;
  }

  private onUser(event: ReadEvent): void {
    const { table, row, start, time, place, command } = event;
    const { users } = this.tables;
    const target = table.targetUser(row);
    const name = target ?? table.user(row);
    if (name === undefined) return;
    const change: Change = { time, event: place };
    const isCopy = this.isCopy(event, name);
    if (!isCopy) this.useToken(event, change);
    // Where a target is printed, the type is that of the one who acted.
    const isOwn = target === undefined || target === table.user(row);
    const printed = isOwn ? event.facts.userType : undefined;
    if (command === 'create-user') {
      const type = madeTypes[event.facts.opcode] ?? printed;
      users.create(name, type, start.life, change, isCopy);
    } else if (command === 'delete-user') {
      users.delete(name, printed, start.life, change);
    } else {
      users.changePassword(name, printed, start.life, change, isCopy);
    }
  }

  private useToken(event: ReadEvent, change: Change): void {
    const connection = this.connection(event);
    if (connection !== undefined) this.tables.approvals.use(connection, change);
  }

  private onQuorum(event: ReadEvent): void {
    const { table, row, time, place, command } = event;
    const { approvals, quorums } = this.tables;
    const change: Change = { time, event: place };
    const connection = this.connection(event);
    const isCopy = this.isCopy(event, table.user(row));
    if (command === 'set-quorum') {
      if (isCopy) return;
      this.useToken(event, change);
      quorums.push(change);
    } else if (command === 'approve-token') {
      if (!isCopy) approvals.approve(change);
    } else if (connection !== undefined) {
      if (command === 'get-token') approvals.ask(connection, change, isCopy);
      else approvals.drop(connection);
    }
  }

  private onKeys(event: ReadEvent): void {
    const { table, row } = event;
    const handles = keysOf(table, row);
    for (const handle of handles) this.onKey(event, handle);
    // Older firmware does not print which key was shared.
    if (handles.length === 0 && event.command === 'change-key') this.isCopy(event, undefined);
  }

  private onKey(event: ReadEvent, handle: ExactNumber): void {
    const { table, row, start, time, place, command } = event;
    const { life } = start;
    const { keys, copies } = this.tables;
    const change = { time, event: place };
    switch (command) {
      case 'generate-key':
      case 'import-key':
      case 'derive-key': {
        const session = table.exactSession(row) ?? 0;
        keys.make(handle, origins[command], life, change, this.connection(event), session);
        return;
      }
      case 'extract-key':
        copies.keyOut(handle, event);
        keys.copied(handle, life, change, false);
        return;
      case 'insert-key':
        copies.keyIn(handle, event);
        keys.copied(handle, life, change, true);
        return;
      case 'destroy-key':
      case 'tombstone-key':
        if (this.isCopy(event, handle)) return;
        keys.delete(handle, life, change, command === 'tombstone-key');
        return;
      case 'change-key':
        this.isCopy(event, handle);
        keys.seen(handle, life, change);
        return;
      default:
        keys.seen(handle, life, change);
    }
  }
}

import { Ended } from '../event/ended';
import type { ExactNumber } from '../text/exactNumber';
import { keysOf } from './commands';
import { KeyIs } from './keyColumns';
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

/** What the commands of clients say of users, the quorum and keys. */
export class CommandEvents {
  constructor(private readonly tables: RecordTables) {}

  /** @param isCopy whether another HSM has recorded the same command before */
  read(event: ReadEvent, isCopy: boolean): void {
    const { command, ended } = event.facts;
    if (ended !== Ended.success) {
      if (command === 'login') this.refused(event);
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
      case 'get-token':
      case 'approve-token':
      case 'delete-token':
        this.onQuorum(event, isCopy);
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
        for (const handle of keysOf(event.table, event.row)) this.onKey(event, handle, isCopy);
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

  private onConnection(event: ReadEvent): void {
    const { table, row, start, command, facts } = event;
    const { keys, approvals, users } = this.tables;
    const user = command === 'login' ? table.user(row) : undefined;
    if (user !== undefined)
      users.seen(user, facts.userType, start.life, { time: event.time, event: event.place });
    const connection = this.tables.connectionOf(event);
    if (connection === undefined) return;
    if (command === 'close-session') {
      keys.disconnect(connection, event, table.exactSession(row));
      return;
    }
    keys.disconnect(connection, event);
    approvals.drop(connection);
  }

  private onUser(event: ReadEvent, isCopy: boolean): void {
    const { table, row, start, time, place, command } = event;
    const { users } = this.tables;
    const target = table.targetUser(row);
    const name = target ?? table.user(row);
    if (name === undefined) return;
    const change: Change = { time, event: place };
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
    const connection = this.tables.connectionOf(event);
    if (connection !== undefined) this.tables.approvals.use(connection, change);
  }

  private onQuorum(event: ReadEvent, isCopy: boolean): void {
    const { time, place, command } = event;
    const { approvals, quorums } = this.tables;
    const change: Change = { time, event: place };
    const connection = this.tables.connectionOf(event);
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

  private onKey(event: ReadEvent, handle: ExactNumber, isCopy: boolean): void {
    const { command } = event;
    const { life } = event.start;
    const { keys } = this.tables;
    switch (command) {
      case 'generate-key':
        this.makeKey(event, handle, KeyIs.generated);
        return;
      case 'import-key':
        this.makeKey(event, handle, KeyIs.imported);
        return;
      case 'derive-key':
        this.makeKey(event, handle, KeyIs.derived);
        return;
      case 'extract-key':
      case 'insert-key':
        keys.copied(handle, life, event, command === 'insert-key');
        return;
      case 'destroy-key':
      case 'tombstone-key':
        if (!isCopy) keys.delete(handle, life, event, command === 'tombstone-key');
        return;
      default:
        keys.seen(handle, life, event);
    }
  }

  private makeKey(event: ReadEvent, handle: ExactNumber, origin: number): void {
    const connection = this.tables.connectionOf(event);
    const session = event.table.exactSession(event.row) ?? 0;
    this.tables.keys.make(handle, origin, event.start.life, event, connection, session);
  }
}

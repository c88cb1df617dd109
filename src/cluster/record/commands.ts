import { namesSender } from '../../log/event/who';
import { opcodeByName } from '../../log/reference/opcodes';
import { userTypeByName } from '../../log/reference/userTypes';
import { Has, type Shape, type ShapeFacts } from '../../log/scan/shape';
import type { EventTable } from '../../log/table/eventTable';
import type { ExactNumber } from '../../log/text/exactNumber';

/** The commands that affect the record. For `other`, only the sender matters. */
export type Command =
  | 'login'
  | 'logout'
  | 'finalize'
  | 'close-session'
  | 'connect'
  | 'create-user'
  | 'delete-user'
  | 'change-password'
  | 'set-quorum'
  | 'get-token'
  | 'approve-token'
  | 'delete-token'
  | 'generate-key'
  | 'import-key'
  | 'derive-key'
  | 'extract-key'
  | 'insert-key'
  | 'destroy-key'
  | 'tombstone-key'
  | 'change-key'
  | 'use-key'
  | 'backup-begin'
  | 'backup-end'
  | 'restore-begin'
  | 'restore-end'
  | 'initialise'
  | 'zeroize'
  | 'end'
  | 'other';

const commands: ReadonlyMap<string, Command> = new Map<string, Command>([
  ['CN_LOGIN', 'login'],
  ['CN_LOGOUT', 'logout'],
  ['CN_APP_FINALIZE', 'finalize'],
  ['CN_CLOSE_SESSION', 'close-session'],
  // The user guide has this spelling too.
  ['CN_SESSION_CLOSE', 'close-session'],
  ['CN_ENCRYPT_SESSION', 'connect'],
  ['CN_CREATE_USER', 'create-user'],
  ['CN_CREATE_CO', 'create-user'],
  ['CN_CREATE_APPLIANCE_USER', 'create-user'],
  ['CN_DELETE_USER', 'delete-user'],
  ['CN_CHANGE_PSWD', 'change-password'],
  ['CN_SET_M_VALUE', 'set-quorum'],
  ['CN_GET_TOKEN', 'get-token'],
  ['CN_APPROVE_TOKEN', 'approve-token'],
  ['CN_DELETE_TOKEN', 'delete-token'],
  ['CN_GENERATE_KEY', 'generate-key'],
  ['CN_GENERATE_KEY_PAIR', 'generate-key'],
  ['CN_UNWRAP_KEY', 'import-key'],
  ['CN_CREATE_OBJECT', 'import-key'],
  ['CN_DERIVE_KEY', 'derive-key'],
  ['CN_EXTRACT_MASKED_OBJECT_USER', 'extract-key'],
  ['CN_INSERT_MASKED_OBJECT_USER', 'insert-key'],
  ['CN_DESTROY_OBJECT', 'destroy-key'],
  ['CN_TOMBSTONE_OBJECT', 'tombstone-key'],
  ['CN_WRAP_KEY', 'use-key'],
  ['CN_NIST_AES_WRAP', 'use-key'],
  ['CN_NIST_AES_WRAP_UNWRAP', 'use-key'],
  ['CN_MODIFY_OBJECT', 'change-key'],
  ['CN_SHARE_OBJECT', 'change-key'],
  ['CN_BACKUP_BEGIN', 'backup-begin'],
  ['CN_BACKUP_END', 'backup-end'],
  ['CN_RESTORE_BEGIN', 'restore-begin'],
  ['CN_RESTORE_END', 'restore-end'],
  ['CN_INIT_TOKEN', 'initialise'],
  ['CN_ZEROIZE', 'zeroize'],
  ['END_MARKER_OPCODE', 'end'],
]);

/**
 * Newer firmware adds a version suffix to some opcodes: `CN_WRAP_KEY2`, `CN_ENCRYPT_SESSION_V2`.
 */
const variant = /(?:_V)?\d+$/;

/** The name that AWS documents: `CN_WRAP_KEY` for `CN_WRAP_KEY2`. */
export function documentedName(opcode: string): string {
  const endsInLetter = opcode.charCodeAt(opcode.length - 1) > 0x39;
  return endsInLetter || opcode.startsWith('0x') ? opcode : opcode.replace(variant, '');
}

export function commandOf({ opcode = '' }: Pick<ShapeFacts, 'opcode'>): Command {
  return commands.get(opcode) ?? commands.get(documentedName(opcode)) ?? 'other';
}

/** The service sends these, whatever connection number they have. */
const ofService: ReadonlySet<Command> = new Set([
  'backup-begin',
  'backup-end',
  'restore-begin',
  'restore-end',
  'end',
]);

/** Only the HSM that executes a client's commands records these. */
const executedOnce: ReadonlySet<Command> = new Set([
  'generate-key',
  'import-key',
  'derive-key',
  'extract-key',
  'use-key',
]);

/** What the replay needs to know about a shape, computed once per shape. */
export interface CommandFacts {
  readonly shape: Shape;
  /** Bits of `Has`. */
  readonly has: number;
  readonly isCertificate: boolean;
  readonly command: Command;
  readonly opcode: string;
  /** Whether no user sends this command. */
  readonly isOfService: boolean;
  /** Whether other HSMs record no copy of it. */
  readonly isExecutedOnce: boolean;
  /** A value of `OutcomeCode`. */
  readonly ended: number;
  readonly responseCode: number | undefined;
  readonly userType: string | undefined;
  /** Whether `User Name` is the sender, and whether its meaning is undocumented. */
  readonly namesSender: boolean;
  readonly isUserUnstated: boolean;
  /** Whether such events print both the id and the name of the sender. */
  readonly namesId: boolean;
}

export function commandFacts(shape: Shape): CommandFacts {
  const { opcode = '', ended, responseCode, userType, has, isCertificate } = shape.facts;
  const known = opcodeByName(opcode);
  const command = commandOf({ opcode });
  // Strings from the reference tables are shared by all logs, so they compare by identity.
  return {
    shape,
    has,
    isCertificate,
    command,
    isOfService: ofService.has(command),
    isExecutedOnce: executedOnce.has(command),
    opcode: known?.name ?? opcode,
    ended,
    responseCode,
    userType: userTypeByName(userType ?? '')?.name ?? userType,
    namesSender: namesSender(shape.facts),
    isUserUnstated: known?.users === 'unstated',
    namesId: namesSender(shape.facts) && (has & Has.userId) !== 0,
  };
}

/** The keys that a command was run on. */
export function keysOf(table: EventTable, row: number): readonly ExactNumber[] {
  const secret = table.exactHandle(row, 'privateKey');
  const publicKey = table.exactHandle(row, 'publicKey');
  if (secret !== 0 && publicKey !== 0) return [secret, publicKey];
  // Some logs print a different `Key Handle` next to the other two.
  const handle = secret || publicKey || table.exactHandle(row, 'key');
  return handle === 0 ? [] : [handle];
}

import type { ShapeFacts } from '../scan/shape';
import type { EventTable } from '../table/eventTable';
import type { ExactNumber } from '../text/exactNumber';

/** What a command means for the record; all others mean no more than that somebody sent them. */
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

/** New firmware prints some commands under their old name with a number: `CN_WRAP_KEY2`, `CN_ENCRYPT_SESSION_V2`. */
const variant = /(?:_V)?\d+$/;

/** An opcode under the name that AWS documents: `CN_WRAP_KEY`, also for `CN_WRAP_KEY2`. */
export function documentedName(opcode: string): string {
  return opcode.replace(variant, '');
}

/** What the command of an event is; the same for all events that share their facts. */
export function commandOf({ opcode = '' }: Pick<ShapeFacts, 'opcode'>): Command {
  return commands.get(opcode) ?? commands.get(documentedName(opcode)) ?? 'other';
}

/** The keys that a command was run on. */
export function keysOf(table: EventTable, row: number): readonly ExactNumber[] {
  const handles: ExactNumber[] = [];
  table.visitKeys(row, (handle, isOther) => {
    // `Key Handle` stands beside the two others in some logs, with a number of its own.
    if (handle !== 0 && !(isOther && handles.length > 0)) handles.push(handle);
  });
  return handles;
}

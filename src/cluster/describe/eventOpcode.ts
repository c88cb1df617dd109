import type { Opcode } from '../../log/reference/opcode';
import { opcodeByName } from '../../log/reference/opcodes';
import { fieldOf, type AuditEvent } from '../../log/syntax/auditEvent';
import type { ClusterRecord } from '../record/clusterRecord';
import { commandOf, readCommandKeys } from '../record/commands';
import { parseShareOperation } from '../record/sharing';
import type { KeyEntry } from '../record/tables/keys';

const shareWording = {
  share: {
    short: 'Share key',
    done: 'Shared key {0}',
    meaning: 'Shares a key with other crypto users.',
    key: 'the shared key',
    note: '',
  },
  unshare: {
    short: 'Unshare key',
    done: 'Stopped sharing key {0}',
    meaning: 'Stops sharing a key with other crypto users.',
    key: 'the unshared key',
    note: '',
  },
};

const deletionWording = {
  short: 'Delete key',
  meaning: 'Deletes a key.',
  note: 'AWS lists this opcode for session keys, but older logs use it for persistent keys too.',
};

/** An opcode by its name, with words that hold for any key unless that is known to be a session key. */
export function opcodeOfName(name: string, keyKind?: KeyEntry['kind']): Opcode | undefined {
  const opcode = opcodeByName(name);
  return opcode?.command === 'destroy-key' && keyKind !== 'session'
    ? { ...opcode, ...deletionWording }
    : opcode;
}

/**
 * An event's opcode, reworded where the reference says too little or too much for this event.
 * @param keyKind see `findDestroyedKind`
 */
export function opcodeOfEvent(event: AuditEvent, keyKind?: KeyEntry['kind']): Opcode | undefined {
  const opcode = opcodeOfName(fieldOf(event, 'opcode')?.name ?? '', keyKind);
  const operation = parseShareOperation(fieldOf(event, 'operation')?.value);
  return opcode?.verb === 'share' && operation ? { ...opcode, ...shareWording[operation] } : opcode;
}

/** The kind of key that a CN_DESTROY_OBJECT names; undefined if it is unknown, and for other events. */
export function findDestroyedKind(
  record: ClusterRecord | undefined,
  logNumber: number,
  row: number,
): KeyEntry['kind'] {
  const log = record?.logs[logNumber];
  if (record === undefined || log === undefined) return undefined;
  if (commandOf({ opcode: log.table.opcode(row) }) !== 'destroy-key') return undefined;
  const [handle = 0] = readCommandKeys(log.table, row);
  const key = record.keys.withHandleAt(handle, log.table.timeUsecs(row));
  return key && record.names.kindOf(key);
}

import type { Opcode } from './opcode';
import { freezeRows } from './table';

/** The category and the source of an opcode that Azure records for these commands of its tools. */
function readBy(commands: string) {
  return {
    category: 'read',
    provenance: `Azure records it for ${commands}; AWS does not list it among the opcodes of its audit log.`,
    source: 'azure-operation-logging',
    confidence: 'vendor',
    link: 'https://learn.microsoft.com/en-us/azure/cloud-hsm/tutorial-operation-event-logging',
  } as const;
}

const signing = readBy('sign and verify');

/**
 * Read-only commands. Azure's service log records them for the same firmware family. They are not
 * expected in an AWS audit log.
 */
export const readOpcodes: readonly Opcode[] = freezeRows<Opcode>([
  {
    name: 'CN_LIST_TOKENS',
    short: 'List quorum tokens',
    done: 'Listed the quorum tokens',
    meaning: 'Lists the quorum tokens.',
    ...readBy('listTokens'),
  },
  {
    name: 'CN_LIST_USERS',
    short: 'List users',
    done: 'Listed the users',
    meaning: 'Lists the users of the HSM.',
    ...readBy('listUsers'),
  },
  {
    name: 'CN_FIND_OBJECTS_FROM_INDEX',
    short: 'Find one key',
    done: 'Looked for a key',
    meaning: 'Searches for a single key.',
    ...readBy('findSingleKey'),
  },
  {
    name: 'CN_FIND_OBJECTS_USING_COUNT',
    short: 'Find keys',
    done: 'Looked for keys',
    meaning: 'Searches for keys.',
    ...readBy('findKey'),
  },
  {
    name: 'CN_GET_OBJECT_INFO',
    short: 'Read key info',
    done: 'Read who may use key {0}',
    meaning: 'Reads who may use a key.',
    ...readBy('getKeyInfo'),
  },
  {
    name: 'CN_GET_ATTRIBUTE_VALUE',
    short: 'Read key attribute',
    done: 'Read an attribute of key {0}',
    meaning: 'Probably reads one attribute of a key.',
    happened: 'Probably read one attribute of key {0}.',
    ...readBy('getAttribute'),
  },
  {
    name: 'CN_GET_ALL_ATTRIBUTE_VALUE',
    short: 'Read all key attributes',
    done: 'Read the attributes of key {0}',
    meaning: 'Probably reads all attributes of a key.',
    happened: 'Probably read all attributes of key {0}.',
    ...readBy('getAttribute'),
  },
  {
    name: 'CN_GET_ATTRIBUTE_SIZE',
    short: 'Read attribute size',
    done: 'Read the size of an attribute of key {0}',
    meaning: 'Probably reads the size of one attribute of a key.',
    happened: 'Probably read the size of one attribute of key {0}.',
    ...readBy('getAttribute'),
  },
  {
    name: 'CN_GET_ALL_ATTRIBUTE_SIZE',
    short: 'Read all attribute sizes',
    done: 'Read the sizes of the attributes of key {0}',
    meaning: 'Probably reads the sizes of all attributes of a key.',
    happened: 'Probably read the sizes of all attributes of key {0}.',
    ...readBy('getAttribute'),
  },
  {
    name: 'CN_TOKEN_INFO',
    short: 'Read HSM info',
    done: 'Read information about the HSM',
    meaning: 'Reads information about the HSM.',
    ...readBy('getHSMInfo'),
  },
  {
    name: 'CN_PARTITION_INFO',
    short: 'Read partition info',
    done: 'Read information about the partition',
    meaning: 'Reads information about the HSM’s partition.',
    ...readBy('getPartitionInfo'),
  },
  {
    ...signing,
    name: 'HASH_SINGLE_CALL',
    category: 'crypto',
    short: 'Sign or verify',
    done: 'Created or verified a signature',
    meaning: 'Creates or verifies a signature.',
    provenance: `${signing.provenance} A measured hsm2m.medium cluster recorded no signing at all.`,
  },
]);

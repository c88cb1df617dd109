import type { Opcode } from './opcode';
import { table } from './table';

const azure = {
  source: 'azure-operation-logging',
  confidence: 'vendor',
  link: 'https://learn.microsoft.com/en-us/azure/cloud-hsm/tutorial-operation-event-logging',
} as const;

const elsewhere = (commands: string): string =>
  `Azure records it for ${commands}; AWS does not list it among the opcodes of its audit log.`;

/**
 * Read-only commands. Azure's service log records them for the same firmware family. They are not
 * expected in an AWS audit log.
 */
export const readOpcodes: readonly Opcode[] = table<Opcode>([
  {
    name: 'CN_LIST_TOKENS',
    category: 'read',
    short: 'List quorum tokens',
    done: 'Listed the quorum tokens',
    meaning: 'Lists the quorum tokens.',
    provenance: elsewhere('listTokens'),
    ...azure,
  },
  {
    name: 'CN_LIST_USERS',
    category: 'read',
    short: 'List users',
    done: 'Listed the users',
    meaning: 'Lists the users of the HSM.',
    provenance: elsewhere('listUsers'),
    ...azure,
  },
  {
    name: 'CN_FIND_OBJECTS_FROM_INDEX',
    category: 'read',
    short: 'Find one key',
    done: 'Looked for a key',
    meaning: 'Searches for a single key.',
    provenance: elsewhere('findSingleKey'),
    ...azure,
  },
  {
    name: 'CN_FIND_OBJECTS_USING_COUNT',
    category: 'read',
    short: 'Find keys',
    done: 'Looked for keys',
    meaning: 'Searches for keys.',
    provenance: elsewhere('findKey'),
    ...azure,
  },
  {
    name: 'CN_GET_OBJECT_INFO',
    category: 'read',
    short: 'Read key info',
    done: 'Read who may use key {0}',
    meaning: 'Reads who may use a key.',
    provenance: elsewhere('getKeyInfo'),
    ...azure,
  },
  {
    name: 'CN_GET_ATTRIBUTE_VALUE',
    category: 'read',
    short: 'Read key attribute',
    done: 'Read an attribute of key {0}',
    meaning: 'Probably reads one attribute of a key.',
    happened: 'Probably read one attribute of key {0}.',
    provenance: elsewhere('getAttribute'),
    ...azure,
  },
  {
    name: 'CN_GET_ALL_ATTRIBUTE_VALUE',
    category: 'read',
    short: 'Read all key attributes',
    done: 'Read the attributes of key {0}',
    meaning: 'Probably reads all attributes of a key.',
    happened: 'Probably read all attributes of key {0}.',
    provenance: elsewhere('getAttribute'),
    ...azure,
  },
  {
    name: 'CN_GET_ATTRIBUTE_SIZE',
    category: 'read',
    short: 'Read attribute size',
    done: 'Read the size of an attribute of key {0}',
    meaning: 'Probably reads the size of one attribute of a key.',
    happened: 'Probably read the size of one attribute of key {0}.',
    provenance: elsewhere('getAttribute'),
    ...azure,
  },
  {
    name: 'CN_GET_ALL_ATTRIBUTE_SIZE',
    category: 'read',
    short: 'Read all attribute sizes',
    done: 'Read the sizes of the attributes of key {0}',
    meaning: 'Probably reads the sizes of all attributes of a key.',
    happened: 'Probably read the sizes of all attributes of key {0}.',
    provenance: elsewhere('getAttribute'),
    ...azure,
  },
  {
    name: 'CN_TOKEN_INFO',
    category: 'read',
    short: 'Read HSM info',
    done: 'Read information about the HSM',
    meaning: 'Reads information about the HSM.',
    provenance: elsewhere('getHSMInfo'),
    ...azure,
  },
  {
    name: 'CN_PARTITION_INFO',
    category: 'read',
    short: 'Read partition info',
    done: 'Read information about the partition',
    meaning: 'Reads information about the HSM’s partition.',
    provenance: elsewhere('getPartitionInfo'),
    ...azure,
  },
  {
    name: 'HASH_SINGLE_CALL',
    category: 'crypto',
    short: 'Sign or verify',
    done: 'Created or verified a signature',
    meaning: 'Creates or verifies a signature.',
    provenance: `${elsewhere('sign and verify')} A measured hsm2m.medium cluster recorded no signing at all.`,
    ...azure,
  },
]);

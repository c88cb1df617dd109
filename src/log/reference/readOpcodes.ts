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
    meaning: 'Looks for a single key.',
    provenance: elsewhere('findSingleKey'),
    ...azure,
  },
  {
    name: 'CN_FIND_OBJECTS_USING_COUNT',
    category: 'read',
    short: 'Find keys',
    done: 'Looked for keys',
    meaning: 'Looks for keys.',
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
    meaning: 'Reads from a key, probably the value of one attribute.',
    provenance: elsewhere('getAttribute'),
    ...azure,
  },
  {
    name: 'CN_GET_ALL_ATTRIBUTE_VALUE',
    category: 'read',
    short: 'Read all key attributes',
    done: 'Read the attributes of key {0}',
    meaning: 'Reads from a key, probably the values of all attributes.',
    provenance: elsewhere('getAttribute'),
    ...azure,
  },
  {
    name: 'CN_GET_ATTRIBUTE_SIZE',
    category: 'read',
    short: 'Read attribute size',
    done: 'Read the size of an attribute of key {0}',
    meaning: 'Reads from a key, probably the size of one attribute.',
    provenance: elsewhere('getAttribute'),
    ...azure,
  },
  {
    name: 'CN_GET_ALL_ATTRIBUTE_SIZE',
    category: 'read',
    short: 'Read all attribute sizes',
    done: 'Read the sizes of the attributes of key {0}',
    meaning: 'Reads from a key, probably the sizes of all attributes.',
    provenance: elsewhere('getAttribute'),
    ...azure,
  },
  {
    name: 'CN_TOKEN_INFO',
    category: 'read',
    short: 'Read HSM info',
    done: 'Read about the HSM',
    meaning: 'Reads information about the HSM.',
    provenance: elsewhere('getHSMInfo'),
    ...azure,
  },
  {
    name: 'CN_PARTITION_INFO',
    category: 'read',
    short: 'Read partition info',
    done: 'Read about the partition of the HSM',
    meaning: 'Reads information about the partition of the HSM.',
    provenance: elsewhere('getPartitionInfo'),
    ...azure,
  },
  {
    name: 'HASH_SINGLE_CALL',
    category: 'crypto',
    short: 'Sign or verify',
    done: 'Made or checked a signature',
    meaning: 'Makes or checks a signature.',
    provenance: `${elsewhere('sign and verify')} A measured hsm2m.medium cluster recorded no signing at all.`,
    ...azure,
  },
]);

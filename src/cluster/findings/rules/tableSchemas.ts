/** The tables that a rules file can query, and their columns. All these names are public API. */
import type { ColumnKind } from './values';

export interface TableSchema {
  /** What one row is. It goes into the JSON schema, as do the descriptions of the columns. */
  readonly row: string;
  readonly columns: Readonly<Record<string, readonly [kind: ColumnKind, description: string]>>;
  /** The columns that a proposed exception uses to say whom or what it is about. */
  readonly subject: readonly string[];
}

const schemas = {
  logins: {
    row: 'a successful login, once for all HSMs',
    columns: {
      user: ['user', 'Who logged in.'],
      role: ['role', '`crypto officer` (or `admin`), or `crypto user`.'],
      hsm: ['hsm', 'The HSM that executed it, by its log stream.'],
      failuresBefore: ['times', 'Refused passwords of the same user since the login before.'],
      otherOfficers: ['number', 'How many other admins there were.'],
    },
    subject: ['user'],
  },
  actions: {
    row: 'a successful command of a client, once for all HSMs',
    columns: {
      opcode: [
        'opcode',
        'The command, by name or number: `CN_DELETE_USER`, `delete_user`, `"0x1a"`.',
      ],
      by: ['user', 'Who sent the command.'],
      hsm: ['hsm', 'The HSM that executed it, by its log stream.'],
      hsmAge: ['length', 'How long the log of the HSM had gone on.'],
      user: ['user', 'Whom the command names.'],
      ownAccount: ['flag', 'Whether the command is about the user who sent it.'],
      approvals: ['number', '1 if the command had an approved quorum token, and 0 if it had none.'],
      quorumAge: ['length', 'How long before a quorum was first set.'],
      key: ['key', 'The key handle: `262152` or `"0x40008"`.'],
      keyKind: ['keyKind', '`persistent` (or `token`), or `session`.'],
      keyAge: ['length', 'How old the key was.'],
      wrappingKey: ['key', 'The handle of the key that wrapped an exported key.'],
      takenIn: ['flag', 'Whether another HSM received the masked copy of a key.'],
      failuresBeforeLogin: [
        'times',
        'Refused passwords before the login in which the command was sent.',
      ],
    },
    subject: ['by', 'user', 'key'],
  },
  users: {
    row: 'a user who exists at the end of the period',
    columns: {
      user: ['user', 'The name of the user.'],
      role: ['role', '`crypto officer` (or `admin`), or `crypto user`.'],
      missingOn: ['number', 'How many HSMs surely lack the user.'],
      silence: ['length', 'How long the user has not been logged in.'],
    },
    subject: ['user'],
  },
  keys: {
    row: 'a key that was created in the period',
    columns: {
      key: ['key', 'The key handle: `262152` or `"0x40008"`.'],
      kind: ['keyKind', '`persistent` (or `token`), or `session`.'],
      origin: ['origin', '`generated`, `imported` or `derived`.'],
      by: ['user', 'Who made the key.'],
      missingOn: ['number', 'On how many HSMs the key was not seen.'],
    },
    subject: ['key'],
  },
  cluster: {
    row: 'the cluster at the end of the period',
    columns: {
      officers: ['number', 'How many admins there are.'],
      hsms: ['number', 'How many HSMs there are.'],
    },
    subject: [],
  },
  currentKeys: {
    row: 'a persistent key that exists at the end of the period',
    columns: {
      key: ['key', 'The key handle: `262152` or `"0x40008"`.'],
      label: ['text', 'Its label, from a key list.'],
      age: [
        'age',
        'How old it is. Of a key that is older than the log, only the least age is known.',
      ],
      type: ['text', 'From a verbose key list: `AES-256`, `RSA-2048 private`, `EC public`.'],
      owner: ['user', 'Its owner in a verbose key list, or else its creator.'],
      extractable: ['flag', 'From a verbose key list, or else true if the key was exported.'],
      neverExtractable: ['flag', 'From a verbose key list, or else false if the key was exported.'],
      lastExport: ['age', 'How long ago it was last exported. Never is longer than any duration.'],
    },
    subject: ['key'],
  },
  observations: {
    row: 'something that was seen outside the events. Only exceptions can use these columns',
    columns: {
      subject: ['text', 'What the finding is about.'],
      user: ['user', 'The user that it concerns.'],
      key: ['key', 'The key that it concerns.'],
      hsm: ['hsm', 'The HSM that it concerns.'],
    },
    subject: ['subject', 'user', 'key'],
  },
  faults: {
    row: 'a part of the input that could not be audited. Only exceptions can use these columns',
    columns: {
      kind: ['text', 'What is wrong with it, such as no-result.'],
      opcode: ['opcode', 'The opcode of the events.'],
      label: ['text', 'The line that the events lack or that cannot be read, such as Response.'],
      hsm: ['hsm', 'The HSM that it concerns.'],
      file: ['text', 'The name of the file, without its folder.'],
    },
    subject: ['kind', 'opcode', 'label', 'file'],
  },
} as const satisfies Record<string, TableSchema>;

/** The tables on which a team can write rules. */
export const queriedTables = Object.keys(schemas).filter(
  (name) => name !== 'observations' && name !== 'faults',
);

export const tableSchemas: Readonly<Record<string, TableSchema>> = schemas;

export type ColumnOf<Table extends keyof typeof schemas> = keyof (typeof schemas)[Table]['columns'];

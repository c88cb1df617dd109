import type { Fact } from './fact';
import { opcodePage } from './userGuide';

/** The source of an opcode that is in AWS's list. */
export const fromOpcodeList = {
  link: opcodePage,
  source: 'aws-reference',
  confidence: 'documented',
} as const;

/** Views group, colour and filter opcodes by category. */
export type OpcodeCategory =
  | 'login'
  | 'session'
  | 'user'
  | 'quorum'
  | 'key'
  | 'key deletion'
  | 'key export'
  | 'key import'
  | 'key sync'
  | 'clone'
  | 'backup'
  | 'restore'
  | 'certificate'
  | 'initialisation'
  | 'hsm'
  | 'crypto'
  | 'marker'
  | 'read';

/**
 * What the replay of a cluster does with an opcode. Choose by what a success does to users, keys and logins, not by the
 * opcode's name. If it does nothing to them, choose `other`, for which only the sender matters. For the keys in an event:
 * - `generate-key`, `import-key` or `derive-key` if they are new;
 * - `destroy-key` if they are deleted, or `tombstone-key` if that also shows that they were persistent;
 * - `change-key` if their attributes or sharing change, which other HSMs log too;
 * - `use-key` if they stay as they are, as in an export;
 * - `extract-key` and `insert-key` only for the two halves of a copy from one HSM to another.
 */
export type ReplayCommand =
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

/** What a successful command does to keys or users. Findings go by this, never by the opcode's name. */
export type Verb =
  | 'create'
  | 'import'
  | 'export'
  | 'share'
  | 'modify'
  | 'delete'
  | 'createUser'
  | 'deleteUser'
  | 'resetPassword'
  | 'changeQuorum';

export type HsmTool = 'CloudHSM CLI' | 'key_mgmt_util' | 'cloudhsm_mgmt_util';

/** The tool commands documented to cause an operation. A command may log other events too. */
export type ToolCommands = Readonly<Partial<Record<HsmTool, readonly string[]>>>;

/**
 * Whether `User Name` and `User Type` identify the actor or the target; `unstated` if no source
 * says. Omitted for opcodes without these lines. If `Target User Name` is printed as well, they
 * identify the actor.
 */
export type UserNameMeaning = 'actor' | 'target' | 'unstated';

/** An opcode. Its text names the command, never its outcome: the response says whether it worked. */
export interface Opcode extends Fact {
  /** Printed in hexadecimal. Undefined if no source gives the number. */
  readonly code?: bigint;
  readonly category: OpcodeCategory;
  /** An unknown opcode whose name begins with this is taken for another form of this one. */
  readonly stem?: string;
  /** By default `other`. */
  readonly command?: ReplayCommand;
  /** Required for a client's command that creates, moves, changes or deletes a key or a user. */
  readonly verb?: Verb;
  /** For an opcode that creates a user: the type of that user. */
  readonly creates?: 'CN_CRYPTO_USER' | 'CN_CRYPTO_OFFICER' | 'CN_APPLIANCE_USER';
  /** Two to five words for a one-line view. */
  readonly short: string;
  /** Its `short` in released versions. Saved searches still find it by these words. */
  readonly formerly?: string;
  /** Past-tense text for success. `{0}` is the event's user or key. */
  readonly done: string;
  /** Replaces `done` in a hover. Both follow the sender's name, unless the opcode is the service's. */
  readonly happened?: string;
  /** Text for failure, if `short` would read badly. */
  readonly failed?: string;
  readonly users?: UserNameMeaning;
  /** Which key the event names after a success: `the new private key`. */
  readonly key?: string;
  /** Likewise for `Public Key Handle`, if the event names two keys. */
  readonly publicKey?: string;
  readonly causedBy?: ToolCommands;
}

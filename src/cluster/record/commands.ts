import { namesSender } from '../../log/table/sender';
import type { ReplayCommand, Opcode, Verb } from '../../log/reference/opcode';
import { opcodeByName, opcodes, opcodeByStem } from '../../log/reference/opcodes';
import { createLookup } from '../../log/reference/table';
import { userTypeByName } from '../../log/reference/userTypes';
import { Has, type Shape, type ShapeFacts } from '../../log/scan/shape';
import type { EventTable } from '../../log/table/eventTable';
import type { ExactNumber } from '../../log/text/exactNumber';

/** Newer firmware adds a version suffix to some opcodes: `CN_WRAP_KEY2`, `CN_ENCRYPT_SESSION_V2`. */
const versionSuffix = /(?:_V)?\d+$/;

/** The name that AWS documents: `CN_WRAP_KEY` for `CN_WRAP_KEY2`. */
export function documentedName(opcode: string): string {
  const relative = opcodeByStem(opcode);
  if (relative !== undefined) return relative.name;
  const endsInLetter = opcode.charCodeAt(opcode.length - 1) > 0x39;
  return endsInLetter || opcode.startsWith('0x') ? opcode : opcode.replace(versionSuffix, '');
}

const byDocumentedName = createLookup(opcodes, ({ name }) => documentedName(name));

function entryOf(opcode: string): Opcode | undefined {
  return byDocumentedName(documentedName(opcode));
}

export function commandOf({ opcode = '' }: Pick<ShapeFacts, 'opcode'>): ReplayCommand {
  return entryOf(opcode)?.command ?? 'other';
}

/** Whether the reference has no row for this name, with or without a version suffix. */
export function isUnknownOpcode(opcode: string): boolean {
  return opcode !== '' && entryOf(opcode) === undefined;
}

export function verbOf(opcode: string): Verb | undefined {
  return entryOf(opcode)?.verb;
}

/** The type of user that an opcode creates. */
export function createdTypeOf(opcode: string): string | undefined {
  return entryOf(opcode)?.creates;
}

/** The documented names of the opcodes that have one of these verbs. */
export function opcodesWithVerbs(verbs: readonly Verb[]): readonly string[] {
  const names = new Set(opcodes.map(({ name }) => documentedName(name)));
  return [...names].filter((name) => verbs.some((verb) => verb === verbOf(name)));
}

/** Whether an opcode records the wrapping key of an export or import. */
export function isWrappingStep(opcode: string): boolean {
  return opcode.startsWith('CN_NIST_AES_WRAP');
}

/** The service sends these, whatever connection number they have. */
const serviceCommands: ReadonlySet<ReplayCommand> = new Set([
  'backup-begin',
  'backup-end',
  'restore-begin',
  'restore-end',
  'end',
]);

/** Only the HSM that executes a client's commands records these. */
const executedOnce: ReadonlySet<ReplayCommand> = new Set([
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
  readonly command: ReplayCommand;
  readonly verb: Verb | undefined;
  readonly opcode: string;
  /** Whether no user sends this command. */
  readonly isSentByService: boolean;
  /** Whether other HSMs record no copy of it. */
  readonly isExecutedOnce: boolean;
  readonly isWrappingStep: boolean;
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

export function buildCommandFacts(shape: Shape): CommandFacts {
  const { opcode = '', ended, responseCode, userType, has, isCertificate } = shape.facts;
  const known = opcodeByName(opcode);
  const command = commandOf({ opcode });
  // Strings from the reference tables are shared by all logs, so they compare by identity.
  return {
    shape,
    has,
    isCertificate,
    command,
    verb: verbOf(opcode),
    isSentByService: serviceCommands.has(command),
    isExecutedOnce: executedOnce.has(command),
    isWrappingStep: isWrappingStep(opcode),
    opcode: known?.name ?? opcode,
    ended,
    responseCode,
    userType: userTypeByName(userType ?? '')?.name ?? userType,
    namesSender: namesSender(shape.facts),
    isUserUnstated: known?.users === 'unstated',
    namesId: namesSender(shape.facts) && (has & Has.userId) !== 0,
  };
}

/** For these verbs, `Key Handle` wins over the other key lines, as in the dashboard of AWS's SIEM sample. */
const byKeyHandle: ReadonlySet<Verb | undefined> = new Set(['delete', 'share']);

/** The keys that a command most likely ran on. `readOtherKey` gives the alternative, if there is one. */
export function readCommandKeys(table: EventTable, row: number): readonly ExactNumber[] {
  const secret = table.exactHandle(row, 'privateKey');
  const publicKey = table.exactHandle(row, 'publicKey');
  const key = table.exactHandle(row, 'key');
  const older = secret || publicKey;
  const differs = key !== 0 && key !== secret && key !== publicKey;
  if (differs && (older === 0 || byKeyHandle.has(verbOf(table.opcode(row) ?? '')))) return [key];
  if (secret !== 0 && publicKey !== 0) return [secret, publicKey];
  return older === 0 ? [] : [older];
}

/** The less likely key, if `Key Handle` differs from the older key lines. No source says which is meant. */
export function readOtherKey(table: EventTable, row: number): ExactNumber | undefined {
  if (table.exactHandle(row, 'key') === 0) return undefined;
  const keys = readCommandKeys(table, row);
  return readPrintedKeys(table, row).find((handle) => !keys.includes(handle));
}

/** Every key handle that an event prints. */
export function readPrintedKeys(table: EventTable, row: number): readonly ExactNumber[] {
  const keys: ExactNumber[] = [];
  table.visitKeys(row, (handle) => {
    if (handle !== 0) keys.push(handle);
  });
  return keys;
}

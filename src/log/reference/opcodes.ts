import { hsmOpcodes } from './hsmOpcodes';
import { keyOpcodes } from './keyOpcodes';
import type { Opcode, OpcodeCategory } from './opcode';
import { readOpcodes } from './readOpcodes';
import { createLookup, freezeRows } from './table';
import { userOpcodes } from './userOpcodes';

/** Every opcode that a public source names. */
export const opcodes: readonly Opcode[] = freezeRows([
  ...userOpcodes,
  ...keyOpcodes,
  ...hsmOpcodes,
  ...readOpcodes,
]);

/** Exact match. Names that occur only as misprints in the documentation are not included. */
export const opcodeByName = createLookup(opcodes, ({ name }) => name);

const withStem = opcodes.filter(({ stem }) => stem !== undefined);

/** The opcode that has the stem of a name. Real logs have more forms of some than AWS documents. */
export function opcodeByStem(name: string): Opcode | undefined {
  return withStem.find(({ stem = '' }) => name.startsWith(stem));
}

/** Most opcode numbers are not public, so a miss does not mean that the opcode is unknown. */
export const opcodeByCode = createLookup(opcodes, ({ code }) => code);

/** A category guessed from an unknown opcode's name. Must be labelled as a guess. */
export interface OpcodeGuess {
  readonly guess: true;
  readonly category: OpcodeCategory;
  /** The part of the name that suggests it: `BACKUP`. */
  readonly token: string;
}

/**
 * Order matters because names combine tokens: CN_INIT_TOKEN is not about quorum tokens, and
 * CN_INSERT_MASKED_OBJECT_USER is about a key, not a user.
 */
const categoryOfToken: readonly (readonly [token: string, category: OpcodeCategory])[] = [
  ['BACKUP', 'backup'],
  ['RESTORE', 'restore'],
  ['CLONE', 'clone'],
  ['CERT', 'certificate'],
  ['CERTS', 'certificate'],
  ['INIT', 'initialisation'],
  ['LOGIN', 'login'],
  ['LOGOUT', 'login'],
  ['SESSION', 'session'],
  ['SESSIONS', 'session'],
  ['MASKED', 'key sync'],
  ['KEY', 'key'],
  ['OBJECT', 'key'],
  ['OBJECTS', 'key'],
  ['TOKEN', 'quorum'],
  ['TOKENS', 'quorum'],
  ['USER', 'user'],
  ['USERS', 'user'],
  ['PSWD', 'user'],
];

/**
 * Guesses a category from the words in a name: firmware adds opcodes such as `CN_LOGIN_V2` or
 * `CN_WRAP_KEY3`. Returns undefined if no word is recognised.
 */
export function classifyUnknownOpcode(name: string): OpcodeGuess | undefined {
  const tokens = new Set(name.split(/[_\d]+/));
  const found = categoryOfToken.find(([token]) => tokens.has(token));
  return found && { guess: true, token: found[0], category: found[1] };
}

/** Whether an opcode's name and number contradict the published ones. */
export function opcodeDisagrees({
  name,
  code,
}: {
  readonly name: string;
  readonly code: bigint | undefined;
}): boolean {
  if (code === undefined) return false;
  const byName = opcodeByName(name);
  if (byName?.code !== undefined) return byName.code !== code;
  // A known name without a published number may have any number.
  return byName === undefined && opcodeByCode(code) !== undefined;
}

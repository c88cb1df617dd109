/** The extension's entry tests other people's documents with these, so this file imports no code. */
import known from './knownNames.json';

/** Words that hardly any text but an event has, however it is escaped. A sentence may name a command type. */
export const eventClue =
  /usecs:\s?\d{16}|Opcode[^:]{0,24}:\s{0,8}CN_|CN_MGMT_CMD(?<!(?:[a-z] |`)CN_MGMT_CMD)|HSM\s(?:Return|Error):|object_handle\W[^{]{0,400}op_code/;

/** The characters to read on each side of a position: the longest known event, with a long prefix on each line. */
export const eventReach = 4096;

const maxNameLength = 64;

/** The whole `CN_…` or `RET_…` identifier at an offset, if the reference explains it. */
export function knownNameAt(text: string, at: number): string | undefined {
  const before = text.slice(Math.max(0, at - maxNameLength), at).split(/\\[nrt]|\W/);
  const after = text.slice(at, at + maxNameLength).split(/\W/);
  const word = `${before.at(-1)}${after[0]}`;
  return known.names.includes(word) ? word : undefined;
}

/**
 * Words that hardly any text but an event has, however it is escaped. The extension's entry tests
 * other people's documents with this, so this file imports nothing.
 */
export const eventClue =
  /usecs: ?\d{16}|Opcode[^:]{0,24}:\s{0,8}CN_|CN_MGMT_CMD|HSM (?:Return|Error):|object_handle\W[^{]{0,80}op_code/;

/** The characters to read on each side of a position. Twice the longest known event, with its escapes. */
export const eventReach = 2048;

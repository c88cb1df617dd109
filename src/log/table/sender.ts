import { opcodeByName } from '../reference/opcodes';
import { Has, type ShapeFacts } from '../scan/shape';
import type { EventTable } from './eventTable';

/** Whether a fact is printed in an event, inferred from several, or not in the log. */
export type Certainty = 'recorded' | 'inferred' | 'unknown';

/** Identifies an event. Parts missing from the log are undefined. */
export interface EventName {
  readonly stream: string | undefined;
  /** In lower-case hexadecimal, `0xe8`. */
  readonly rebootCounter: string | undefined;
  readonly sequence: string | undefined;
}

/** The sender of a command, as shown in the output. */
export interface SenderView {
  /** Untrusted text; undefined if the sender is unknown. */
  readonly name: string | undefined;
  readonly sure: Certainty;
  /** The supporting login. */
  readonly login: EventName | undefined;
  /** The original on another HSM, if this event is a copy. */
  readonly copyOf: EventName | undefined;
}

/** An unknown sender. */
export const noSender: SenderView = {
  name: undefined,
  sure: 'unknown',
  login: undefined,
  copyOf: undefined,
};

const capital = /[A-Z]/;

/**
 * Equal for all spellings of a user name, which is not case sensitive. A valid name is ASCII, so a
 * look-alike such as the Kelvin sign stays different.
 */
export function userKey(name: string): string {
  return capital.test(name) ? name.replace(/[A-Z]+/g, (letters) => letters.toLowerCase()) : name;
}

export function isSameUser(one: string | undefined, other: string | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  return one === other || (one.length === other.length && userKey(one) === userKey(other));
}

/** Whether `User Name` is the sender rather than the target. */
export function namesSender({ opcode = '', has }: ShapeFacts): boolean {
  return (has & Has.target) !== 0 || opcodeByName(opcode)?.users === 'actor';
}

/** The sender's name, if the event prints it. `User Name` can also be the command's target. */
export function printedSenderName(table: EventTable, row: number): string | undefined {
  const user = table.user(row);
  const facts = user === undefined ? undefined : table.facts(row);
  return facts !== undefined && namesSender(facts) ? user : undefined;
}

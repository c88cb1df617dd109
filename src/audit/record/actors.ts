import { Ended } from '../event/ended';
import { connectionOf } from '../event/sessionHandle';
import { opcodeByName } from '../reference/opcodes';
import type { EventTable } from '../table/eventTable';
import type { LoginStart } from './connections';
import { none, unlessNaN } from './numberList';
import type { Place } from './recordLog';
import type { UserIds } from './userIds';

/** How sure a statement is: an event prints it, it follows from several, or the log does not say. */
export type Sure = 'recorded' | 'inferred' | 'unknown';

/** Why nobody can be named: the log shows no login, it lacks events since, or it mixes those of several HSMs. */
export type WhyUnknown = 'no-login' | 'gap' | 'several-hsms';

/** Who sent a command. */
export type Actor =
  | {
      readonly name: string;
      readonly sure: 'recorded' | 'inferred';
      /** The CN_LOGIN on the same HSM that it rests on; undefined where the log lacks it. */
      readonly login: Place | undefined;
    }
  | { readonly name: undefined; readonly sure: 'unknown'; readonly why: WhyUnknown };

/** Ids that name nobody. */
const noId = /^(?:\?*|-+|unknown|none|null)$/i;

/** The id of the user who acted; undefined where the event prints none. */
export function printedId(table: EventTable, row: number): string | undefined {
  const id = table.userId(row);
  if (id === undefined) return undefined;
  const first = id.charCodeAt(0);
  const isNumber = first >= 0x30 && first <= 0x39;
  return isNumber || !noId.test(id) ? id : undefined;
}

/** The name that an event prints of the one who acted; undefined where it names nobody, or another one. */
export function printedActor(table: EventTable, row: number): string | undefined {
  const user = table.user(row);
  if (user === undefined || table.targetUser(row) !== undefined) return user;
  return opcodeByName(table.opcode(row) ?? '')?.users === 'actor' ? user : undefined;
}

/** The sender that an event prints, by name or by an id whose name is known. */
function recordedActor(
  table: EventTable,
  row: number,
  start: LoginStart | undefined,
  userIds: UserIds,
): string | undefined {
  const printed = printedActor(table, row);
  if (printed !== undefined || start === undefined) return printed;
  const id = printedId(table, row);
  return id === undefined ? undefined : userIds.nameOf(start.hsm, id, table.time(row));
}

/**
 * Says who sent the command of an event.
 *
 * @param needsLogin false saves looking for the login of a sender that the event prints
 */
export function actorOf(
  table: EventTable,
  row: number,
  start: LoginStart | undefined,
  userIds: UserIds,
  needsLogin: boolean,
): Actor {
  const name = recordedActor(table, row, start, userIds);
  if (name !== undefined && !needsLogin) return { name, sure: 'recorded', login: undefined };
  const stay = start === undefined ? none : stayOf(table, row, start);
  const stays = stay === none ? undefined : start?.stays;
  const user = stays?.user(stay);
  const login = stays && unlessNaN(stays.event.at(stay));
  if (name !== undefined)
    return { name, sure: 'recorded', login: user === name ? login : undefined };
  // Of commands on the quorum no source says whom the event names. It is the one who is logged in, as far as is known.
  const named = table.user(row);
  const likely = named !== undefined && isUnstated(table, row) ? named : undefined;
  const isKnown =
    user !== undefined && start?.isDoubtful(stay, Number(table.exactSequence(row))) === false;
  if (isKnown) {
    return { name: user, sure: user === likely ? 'recorded' : 'inferred', login };
  }
  if (likely !== undefined) return { name: likely, sure: 'inferred', login: undefined };
  const why = start === undefined ? 'several-hsms' : stay === none ? 'no-login' : 'gap';
  return { name: undefined, sure: 'unknown', why };
}

function isUnstated(table: EventTable, row: number): boolean {
  return opcodeByName(table.opcode(row) ?? '')?.users === 'unstated';
}

/** The stay on whose connection an event came, in the same start of its HSM; or `none`. */
export function stayOf(table: EventTable, row: number, start: LoginStart): number {
  const session = table.exactSession(row);
  const sequence = Number(table.exactSequence(row));
  if (session === undefined || Number.isNaN(sequence)) return none;
  const isFailedLogin = table.ended(row) !== Ended.success && table.opcode(row) === 'CN_LOGIN';
  return isFailedLogin ? none : start.stayAt(connectionOf(session), sequence, table.time(row));
}

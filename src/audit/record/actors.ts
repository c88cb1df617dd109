import { Ended } from '../event/ended';
import { connectionOf } from '../event/sessionHandle';
import { opcodeByName } from '../reference/opcodes';
import type { EventTable } from '../table/eventTable';
import type { LoginStart, Stay } from './logins';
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
  return id === undefined || noId.test(id) ? undefined : id;
}

/** The name that an event prints of the one who acted; undefined where it names nobody, or another one. */
export function printedActor(table: EventTable, row: number): string | undefined {
  const user = table.user(row);
  if (user === undefined || table.targetUser(row) !== undefined) return user;
  return opcodeByName(table.opcode(row) ?? '')?.users === 'actor' ? user : undefined;
}

/** Says who sent the command of an event. */
export function actorOf(
  table: EventTable,
  row: number,
  start: LoginStart | undefined,
  userIds: UserIds,
): Actor {
  const stay = start === undefined ? undefined : stayOf(table, row, start);
  const printed = printedActor(table, row);
  const id = printed === undefined ? printedId(table, row) : undefined;
  const name =
    printed ??
    (id === undefined || start === undefined
      ? undefined
      : userIds.nameOf(start.hsm, id, table.time(row)));
  if (name !== undefined) {
    const login = stay?.login.user === name ? stay.event : undefined;
    return { name, sure: 'recorded', login };
  }
  // Of commands on the quorum no source says whom the event names. It is the one who is logged in, as far as is known.
  const named = table.user(row);
  const likely = named !== undefined && isUnstated(table, row) ? named : undefined;
  const isKnown =
    stay !== undefined && start?.isDoubtful(stay, Number(table.exactSequence(row))) === false;
  if (isKnown) {
    const { user } = stay.login;
    return { name: user, sure: user === likely ? 'recorded' : 'inferred', login: stay.event };
  }
  if (likely !== undefined) return { name: likely, sure: 'inferred', login: undefined };
  const why = start === undefined ? 'several-hsms' : stay === undefined ? 'no-login' : 'gap';
  return { name: undefined, sure: 'unknown', why };
}

function isUnstated(table: EventTable, row: number): boolean {
  return opcodeByName(table.opcode(row) ?? '')?.users === 'unstated';
}

/** The login on whose connection an event came, in the same start of its HSM. */
export function stayOf(table: EventTable, row: number, start: LoginStart): Stay | undefined {
  const session = table.exactSession(row);
  const sequence = Number(table.exactSequence(row));
  if (session === undefined || Number.isNaN(sequence)) return undefined;
  const isFailedLogin = table.ended(row) !== Ended.success && table.opcode(row) === 'CN_LOGIN';
  return isFailedLogin ? undefined : start.stayAt(connectionOf(session), sequence, table.time(row));
}

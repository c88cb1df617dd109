import { Ended } from '../event/ended';
import { connectionOf } from '../event/sessionHandle';
import type { EventTable } from '../table/eventTable';
import { namesSender } from './commands';
import type { LoginStart } from './connections';
import type { EventReader } from './eventReader';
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
export function printedId({ userId: id }: EventReader): string | undefined {
  if (id === undefined) return undefined;
  const first = id.charCodeAt(0);
  const isNumber = first >= 0x30 && first <= 0x39;
  return isNumber || !noId.test(id) ? id : undefined;
}

/** The name that an event prints of the one who acted; undefined where it names nobody, or another one. */
export function printedActor(table: EventTable, row: number): string | undefined {
  const user = table.user(row);
  const facts = user === undefined ? undefined : table.facts(row);
  return facts !== undefined && namesSender(facts) ? user : undefined;
}

/** The sender that an event prints, by name or by an id whose name is known. */
function recordedActor(
  event: EventReader,
  start: LoginStart | undefined,
  userIds: UserIds,
): string | undefined {
  const printed = event.facts.namesSender ? event.user : undefined;
  if (printed !== undefined || start === undefined) return printed;
  const id = printedId(event);
  return id === undefined ? undefined : userIds.nameOf(start.hsmNumber, id, event.time);
}

/**
 * Says who sent the command of an event.
 *
 * @param needsLogin false saves looking for the login of a sender that the event prints
 */
export function actorOf(
  event: EventReader,
  start: LoginStart | undefined,
  userIds: UserIds,
  needsLogin: boolean,
): Actor {
  const name = recordedActor(event, start, userIds);
  if (name !== undefined && !needsLogin) return { name, sure: 'recorded', login: undefined };
  const stay = start === undefined ? none : stayOf(event, start);
  const stays = stay === none ? undefined : start?.stays;
  const user = stays?.user(stay);
  const login = stays && unlessNaN(stays.event.at(stay));
  if (name !== undefined)
    return { name, sure: 'recorded', login: user === name ? login : undefined };
  // Of commands on the quorum no source says whom the event names. It is the one who is logged in, as far as is known.
  const likely = event.facts.isUserUnstated ? event.user : undefined;
  const isKnown = user !== undefined && start?.isDoubtful(stay, event.sequence) === false;
  if (isKnown) {
    return { name: user, sure: user === likely ? 'recorded' : 'inferred', login };
  }
  if (likely !== undefined) return { name: likely, sure: 'inferred', login: undefined };
  const why = start === undefined ? 'several-hsms' : stay === none ? 'no-login' : 'gap';
  return { name: undefined, sure: 'unknown', why };
}

/** The stay on whose connection an event came, in the same start of its HSM; or `none`. */
export function stayOf(event: EventReader, start: LoginStart): number {
  const { session, sequence, facts } = event;
  if (session === undefined || Number.isNaN(sequence)) return none;
  const isFailedLogin = facts.ended !== Ended.success && facts.opcode === 'CN_LOGIN';
  return isFailedLogin ? none : start.stayAt(connectionOf(session), sequence, event.time);
}

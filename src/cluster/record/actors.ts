import { OutcomeCode } from '../../log/event/outcome';
import { connectionOf } from '../../log/event/sessionHandle';
import { getOrAdd } from '../../log/maps';
import type { ConnectionSession, LoginStart } from './tables/connections';
import type { EventReader } from './replay/eventReader';
import { none, unlessNaN, Timeline } from './tables/columns';
import { type Place, logOf, rowOf } from './recordLog';
import type { Certainty } from '../../log/event/who';
import type { Change } from './tables/presence';

/**
 * Why the sender is unknown: the service sent the command, there is no login, a gap follows the
 * login, the log mixes several HSMs, or its session handles are not laid out as assumed.
 */
export type WhyUnknown = 'service' | 'no-login' | 'gap' | 'several-hsms' | 'layout';

/** Who sent a command. */
export type Actor =
  | {
      readonly name: string;
      readonly sure: 'recorded' | 'inferred';
      /** The supporting CN_LOGIN on the same HSM, if the log has it. */
      readonly login: Place | undefined;
    }
  | { readonly name: undefined; readonly sure: 'unknown'; readonly why: WhyUnknown };

/** Tells who sent the command of an event. */
export interface ActorSource {
  by(log: number, row: number, needsLogin?: boolean): Actor;
}

/** Placeholders printed instead of a user id. */
const noId = /^(?:\?*|-+|unknown|none|null)$/i;

/** The sender's user id, if the event prints one. */
export function printedId({ userId: id }: EventReader): string | undefined {
  if (id === undefined) return undefined;
  const first = id.charCodeAt(0);
  const isNumber = first >= 0x30 && first <= 0x39;
  return isNumber || !noId.test(id) ? id : undefined;
}

/** The service's own commands carry a user id too, such as those of an HSM that is starting up. */
function isOfService({ facts, sequence }: EventReader, start: LoginStart | undefined): boolean {
  return facts.isOfService || (start !== undefined && sequence < start.firstPossibleLogin);
}

/**
 * Identifies a sender whose name is unknown, by its user id or else its connection. The service copies keys too, so
 * only successful work on keys and users shows that someone is logged in on a connection.
 */
export function traceOf(
  event: EventReader,
  start: LoginStart | undefined,
): string | ConnectionSession | undefined {
  const { facts, session, sequence, time } = event;
  const isWork = facts.verb !== undefined;
  if (isOfService(event, start) || !(isWork || facts.command === 'other')) return undefined;
  const id = printedId(event);
  if (id !== undefined && id !== '0') return id;
  if (!isWork || session === undefined || facts.ended !== OutcomeCode.success) return undefined;
  return start?.sessionAt(connectionOf(session), sequence, time);
}

/** The sender that an event prints, by name or by an id whose name is known. */
function recordedActor(
  event: EventReader,
  start: LoginStart | undefined,
  userIds: UserIds,
): string | undefined {
  const printed = event.facts.namesSender ? event.user : undefined;
  if (printed !== undefined || start === undefined) return printed;
  const id = isOfService(event, start) ? undefined : printedId(event);
  return id === undefined ? undefined : userIds.nameOf(start.hsmNumber, id, event.time);
}

/**
 * Finds the sender of a command. Newer firmware prints it; otherwise it is the user logged in on
 * the same connection. If a gap could hide another login, the sender is unknown: a wrong name is
 * worse than none.
 * @param needsLogin false skips the login lookup if the event prints the sender
 */
export function actorOf(
  event: EventReader,
  start: LoginStart | undefined,
  userIds: UserIds,
  needsLogin: boolean,
): Actor {
  if (event.facts.isOfService) return { name: undefined, sure: 'unknown', why: 'service' };
  const name = recordedActor(event, start, userIds);
  if (name !== undefined && !needsLogin) return { name, sure: 'recorded', login: undefined };
  const hsmLogin = start === undefined ? none : hsmLoginOf(event, start);
  const hsmLogins = hsmLogin === none ? undefined : start?.hsmLogins;
  const user = hsmLogins?.user(hsmLogin);
  const login = hsmLogins && unlessNaN(hsmLogins.event.at(hsmLogin));
  if (name !== undefined)
    return { name, sure: 'recorded', login: user === name ? login : undefined };
  // No source says which user a quorum command prints. As far as is known, it is the logged-in user.
  const likely = event.facts.isUserUnstated ? event.user : undefined;
  const isKnown = user !== undefined && start?.isDoubtful(hsmLogin, event.sequence) === false;
  if (isKnown) {
    return { name: user, sure: user === likely ? 'recorded' : 'inferred', login };
  }
  if (likely !== undefined) return { name: likely, sure: 'inferred', login: undefined };
  const why = start === undefined ? 'several-hsms' : hsmLogin === none ? 'no-login' : 'gap';
  return { name: undefined, sure: 'unknown', why };
}

/** The HSM login that was active on an event's connection, or `none`. */
export function hsmLoginOf(event: EventReader, start: LoginStart): number {
  const { session, sequence, facts } = event;
  if (session === undefined || Number.isNaN(sequence) || facts.isOfService) return none;
  const isFailedLogin = facts.ended !== OutcomeCode.success && facts.opcode === 'CN_LOGIN';
  return isFailedLogin ? none : start.hsmLoginAt(connectionOf(session), sequence, event.time);
}

/** When a user was created, and when it was deleted for good. Its id and its name are then given out again. */
interface NameLife {
  readonly name: string;
  from: number;
  to: number;
}

/** Maps the `User id` of newer firmware to names, learned from events that print both. */
export class UserIds {
  /** By `BootConnections.hsmNumber`. */
  private readonly hsms: (Map<string, Timeline<NameLife>> | undefined)[] = [];
  /** The users that have had each id on any HSM. */
  private readonly everywhere = new Map<string, Set<NameLife>>();
  /** The latest user with each name. */
  private readonly lives = new Map<string, NameLife>();
  /** Counts learned names. Each also applies to earlier events. */
  learned = 0;

  learn(hsm: number, id: string, name: string, time: number): void {
    const ids = (this.hsms[hsm] ??= new Map<string, Timeline<NameLife>>());
    let lives = ids.get(id);
    if (lives === undefined) ids.set(id, (lives = new Timeline()));
    const last = lives.values.at(-1);
    const life = last?.name === name && last.to === Infinity ? last : this.lifeOf(name, -Infinity);
    // The user exists, even if it was deleted on another HSM.
    life.to = Infinity;
    if (life === last) return;
    lives.add(time, life);
    this.learned++;
    getOrAdd(this.everywhere, id, () => new Set()).add(life);
  }

  create(name: string, time: number): void {
    if (this.lifeOf(name, time).to < Infinity)
      this.lives.set(name, { name, from: time, to: Infinity });
  }

  delete(name: string, time: number): void {
    this.lifeOf(name, -Infinity).to = time;
  }

  private lifeOf(name: string, from: number): NameLife {
    return getOrAdd(this.lives, name, () => ({ name, from, to: Infinity }));
  }

  /** The name that an id had at a time, if known. */
  nameOf(hsm: number, id: string, time: number): string | undefined {
    const lives = this.hsms[hsm]?.get(id);
    const at = lives?.indexAt(time) ?? none;
    const own = lives?.values[Math.max(0, at)];
    if (own !== undefined && (at !== none || own.from <= time))
      return time <= own.to ? own.name : undefined;
    const then = [...(this.everywhere.get(id) ?? [])].filter(
      ({ from, to }) => from <= time && time <= to,
    );
    return then.length === 1 ? then[0]?.name : undefined;
  }
}

/** @param isFirst true for the user that initialisation creates, which has no creator */
export function creationOf(
  record: ActorSource,
  made: Change | undefined,
  isFirst = false,
): { readonly made: number | null; readonly madeBy: string | null; readonly sure: Certainty } {
  if (made === undefined) return { made: null, madeBy: null, sure: 'unknown' };
  if (isFirst) return { made: made.time, madeBy: null, sure: 'inferred' };
  const by = record.by(logOf(made.event), rowOf(made.event), false);
  const sure = made.isCopy === true || by.sure === 'inferred' ? 'inferred' : 'recorded';
  return { made: made.time, madeBy: by.name ?? null, sure };
}

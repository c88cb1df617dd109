import { OutcomeCode } from '../../log/event/outcome';
import { connectionOfSession } from '../../log/event/sessionHandle';
import { getOrAdd } from '../../log/collections/maps';
import type { ConnectionSession, BootConnections } from './tables/connections';
import type { EventReader } from './replay/eventReader';
import { none, unlessNaN, StepFunction } from './tables/columns';
import { type EventRef, logOf, rowOf } from './recordLog';
import type { Certainty } from '../../log/table/sender';
import type { Change } from './tables/presence';

/**
 * Why the sender is unknown: the service sent the command, there is no login, a gap follows the
 * login, the log mixes several HSMs, or its session handles are not laid out as assumed.
 */
export type UnknownSenderReason = 'service' | 'no-login' | 'gap' | 'several-hsms' | 'layout';

/** Who sent a command. */
export type CommandSender =
  | {
      readonly name: string;
      readonly sure: 'recorded' | 'inferred';
      /** The supporting CN_LOGIN on the same HSM, if the log has it. */
      readonly login: EventRef | undefined;
    }
  | { readonly name: undefined; readonly sure: 'unknown'; readonly why: UnknownSenderReason };

/** Tells who sent the command of an event. */
export interface SenderSource {
  senderAt(log: number, row: number, needsLogin?: boolean): CommandSender;
}

/** Placeholders printed instead of a user id. */
const noId = /^(?:\?*|-+|unknown|none|null)$/i;

/** The sender's user id, if the event prints one. */
export function printedUserId({ userId: id }: EventReader): string | undefined {
  if (id === undefined) return undefined;
  const first = id.charCodeAt(0);
  const isNumber = first >= 0x30 && first <= 0x39;
  return isNumber || !noId.test(id) ? id : undefined;
}

/** The service's own commands carry a user id too, such as those of an HSM that is starting up. */
function isSentByService(
  { facts, sequence }: EventReader,
  boot: BootConnections | undefined,
): boolean {
  return facts.isSentByService || (boot !== undefined && sequence < boot.firstPossibleLogin);
}

/**
 * Identifies a sender whose name is unknown, by its user id or else its connection. The service copies keys too, so
 * only successful work on keys and users shows that someone is logged in on a connection.
 */
export function findSenderTrace(
  event: EventReader,
  boot: BootConnections | undefined,
): string | ConnectionSession | undefined {
  const { facts, session, sequence, timeUsecs } = event;
  const isWork = facts.verb !== undefined;
  if (isSentByService(event, boot) || !(isWork || facts.command === 'other')) return undefined;
  const id = printedUserId(event);
  if (id !== undefined && id !== '0') return id;
  if (!isWork || session === undefined || facts.ended !== OutcomeCode.success) return undefined;
  return boot?.sessionAt(connectionOfSession(session), sequence, timeUsecs);
}

/** The sender that an event prints, by name or by an id whose name is known. */
function findRecordedSender(
  event: EventReader,
  boot: BootConnections | undefined,
  userIds: UserIds,
): string | undefined {
  const printed = event.facts.namesSender ? event.user : undefined;
  if (printed !== undefined || boot === undefined) return printed;
  const id = isSentByService(event, boot) ? undefined : printedUserId(event);
  return id === undefined ? undefined : userIds.nameOf(boot.hsmNumber, id, event.timeUsecs);
}

/**
 * Finds the sender of a command. Newer firmware prints it; otherwise it is the user logged in on
 * the same connection. If a gap could hide another login, the sender is unknown: a wrong name is
 * worse than none.
 * @param needsLogin false skips the login lookup if the event prints the sender
 */
export function findSender(
  event: EventReader,
  boot: BootConnections | undefined,
  userIds: UserIds,
  needsLogin: boolean,
): CommandSender {
  if (event.facts.isSentByService) return { name: undefined, sure: 'unknown', why: 'service' };
  const name = findRecordedSender(event, boot, userIds);
  if (name !== undefined && !needsLogin) return { name, sure: 'recorded', login: undefined };
  const hsmLogin = boot === undefined ? none : findHsmLogin(event, boot);
  const hsmLogins = hsmLogin === none ? undefined : boot?.hsmLogins;
  const user = hsmLogins?.user(hsmLogin);
  const login = hsmLogins && unlessNaN(hsmLogins.event.at(hsmLogin));
  if (name !== undefined)
    return { name, sure: 'recorded', login: user === name ? login : undefined };
  // No source says which user a quorum command prints. As far as is known, it is the logged-in user.
  const likely = event.facts.isUserUnstated ? event.user : undefined;
  const isKnown = user !== undefined && boot?.isDoubtful(hsmLogin, event.sequence) === false;
  if (isKnown) {
    return { name: user, sure: user === likely ? 'recorded' : 'inferred', login };
  }
  if (likely !== undefined) return { name: likely, sure: 'inferred', login: undefined };
  const why = boot === undefined ? 'several-hsms' : hsmLogin === none ? 'no-login' : 'gap';
  return { name: undefined, sure: 'unknown', why };
}

/** The HSM login that was active on an event's connection, or `none`. */
export function findHsmLogin(
  event: EventReader,
  boot: BootConnections,
  sequence = event.sequence,
): number {
  const { session, facts } = event;
  if (session === undefined || Number.isNaN(sequence) || facts.isSentByService) return none;
  const isFailedLogin = facts.ended !== OutcomeCode.success && facts.opcode === 'CN_LOGIN';
  return isFailedLogin
    ? none
    : boot.hsmLoginAt(connectionOfSession(session), sequence, event.timeUsecs);
}

/** When a user was created, and when it was deleted for good. Its id and its name are then given out again. */
interface NameLifetime {
  readonly name: string;
  from: number;
  to: number;
}

/** Maps the `User id` of newer firmware to names, learned from events that print both. */
export class UserIds {
  /** By `BootConnections.hsmNumber`. */
  private readonly hsms: (Map<string, StepFunction<NameLifetime>> | undefined)[] = [];
  /** The users that have had each id on any HSM. */
  private readonly everywhere = new Map<string, Set<NameLifetime>>();
  /** The latest user with each name. */
  private readonly lifetimes = new Map<string, NameLifetime>();
  /** Counts learned names. Each also applies to earlier events. */
  learnedCount = 0;

  learn(hsm: number, id: string, name: string, timeUsecs: number): void {
    const ids = (this.hsms[hsm] ??= new Map<string, StepFunction<NameLifetime>>());
    let lifetimes = ids.get(id);
    if (lifetimes === undefined) ids.set(id, (lifetimes = new StepFunction()));
    const last = lifetimes.values.at(-1);
    const lifetime =
      last?.name === name && last.to === Infinity ? last : this.lifetimeOf(name, -Infinity);
    // The user exists, even if it was deleted on another HSM.
    lifetime.to = Infinity;
    if (lifetime === last) return;
    lifetimes.add(timeUsecs, lifetime);
    this.learnedCount++;
    getOrAdd(this.everywhere, id, () => new Set()).add(lifetime);
  }

  create(name: string, timeUsecs: number): void {
    if (this.lifetimeOf(name, timeUsecs).to < Infinity)
      this.lifetimes.set(name, { name, from: timeUsecs, to: Infinity });
  }

  delete(name: string, timeUsecs: number): void {
    this.lifetimeOf(name, -Infinity).to = timeUsecs;
  }

  private lifetimeOf(name: string, from: number): NameLifetime {
    return getOrAdd(this.lifetimes, name, () => ({ name, from, to: Infinity }));
  }

  /** The name that an id had at a time, if known. */
  nameOf(hsm: number, id: string, timeUsecs: number): string | undefined {
    const lifetimes = this.hsms[hsm]?.get(id);
    const at = lifetimes?.indexAt(timeUsecs) ?? none;
    const own = lifetimes?.values[Math.max(0, at)];
    if (own !== undefined && (at !== none || own.from <= timeUsecs))
      return timeUsecs <= own.to ? own.name : undefined;
    const holders = [...(this.everywhere.get(id) ?? [])].filter(
      ({ from, to }) => from <= timeUsecs && timeUsecs <= to,
    );
    return holders.length === 1 ? holders[0]?.name : undefined;
  }
}

/** @param isFirst true for the user that initialisation creates, which has no creator */
export function describeCreation(
  record: SenderSource,
  created: Change | undefined,
  isFirst = false,
): { readonly made: number | null; readonly madeBy: string | null; readonly sure: Certainty } {
  if (created === undefined) return { made: null, madeBy: null, sure: 'unknown' };
  if (isFirst) return { made: created.timeUsecs, madeBy: null, sure: 'inferred' };
  const by = record.senderAt(logOf(created.event), rowOf(created.event), false);
  const sure = created.isCopy === true || by.sure === 'inferred' ? 'inferred' : 'recorded';
  return { made: created.timeUsecs, madeBy: by.name ?? null, sure };
}

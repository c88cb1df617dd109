import { connectionOfSession, sessionInConnection } from '../../../log/event/sessionHandle';
import { addTo } from '../../../log/collections/maps';
import type { ExactNumber } from '../../../log/text/exactNumber';
import type { Connection } from './connections';
import type { Hsm, HsmEntry } from './hsms';
import { copyDelayUsecs } from './copies';
import { KeyColumns, KeyIs } from './keyColumns';
import { IntegerList, none, NumberList } from './columns';
import type { Lifetime } from './presence';
import type { TimedEvent } from '../recordLog';
import type { ReplayEvent } from '../replay/replayEvent';

export type KeyOrigin = 'generated' | 'imported' | 'derived';

/** A key from creation to deletion. HSMs reuse handles, so a handle alone does not identify a key. */
export interface KeyEntry extends Lifetime {
  readonly handle: ExactNumber;
  /**
   * Token keys persist and are copied to all HSMs. Session keys end with their connection.
   * Undefined if the log does not show which; such a key stays until it is deleted.
   */
  readonly kind: 'token' | 'session' | undefined;
  readonly origin: KeyOrigin | undefined;
  /** Whether no event records its end: its connection closed, or its handle was given out again. */
  readonly endedUnlogged: boolean;
}

/** NaN if the event has no session handle. */
function connectionNumber({ fields: { session } }: ReplayEvent): number {
  return session === undefined ? NaN : Number(connectionOfSession(session));
}

/** Tracks a cluster's keys during the replay. */
export class KeyTracker {
  readonly all: KeyColumns;
  /** Whether the log starts at the cluster's initialisation, so that no key predates it. */
  isFromStart = false;
  /** The latest key, by handle number. */
  private readonly latest = new IntegerList();
  /** Possible session keys, as a linked list per connection: its head, and each key's predecessor. */
  private readonly lastCandidate = new IntegerList();
  private readonly candidateBefore = new IntegerList();
  /** The session that created each key, within its connection. */
  private readonly sessions = new IntegerList();
  /** Such keys by connection and session, once the connection has closed any session. */
  private readonly bySession = new Map<Connection, Map<number, number[]>>();
  /** The number of the connection that created each key, or NaN. */
  private readonly connections = new NumberList();
  /** Numbers the creators of keys: a user, or a connection whose user is unknown. */
  private readonly creators = new Map<string | Connection | number, number>();
  /** By handle number, the key that had it when another HSM gave it out. Session keys are local to an HSM. */
  private readonly displaced = new Map<number, number>();
  /** Keys first seen when they were inserted into an HSM, in time order. */
  private readonly arrived: number[] = [];

  constructor(hsms: readonly Hsm[]) {
    this.all = new KeyColumns(hsms);
  }

  private add(number: number, bits: number, hsm: HsmEntry, event: TimedEvent): number {
    const key = this.all.add(number, bits, hsm, event);
    this.latest.set(number, key);
    this.connections.add(NaN);
    return key;
  }

  /**
   * @param origin a bit of `KeyIs`
   * @param user the name or else the id of its sender, if either is known
   */
  create(
    handle: ExactNumber,
    origin: number,
    event: ReplayEvent,
    connection: Connection | undefined,
    user: string | undefined,
  ): void {
    const hsm = event.boot.hsmEntry;
    const { all } = this;
    const number = all.handles.numberOf(handle);
    const known = this.latest.at(number);
    if (known !== none && !this.isDeleted(known)) {
      // If the receiving HSM's clock is behind, a copy seems to arrive before its key is created.
      const isEarlyCopy = all.is(known, KeyIs.token) && !all.isFirstOn(known, hsm);
      const isRecent = event.timeUsecs - all.beginTime.at(known) < copyDelayUsecs;
      if (all.is(known, KeyIs.appeared) && (isEarlyCopy || isRecent)) {
        all.begin.set(known, event.ref);
        all.beginTime.set(known, event.timeUsecs);
        this.markCreated(known, hsm, origin);
        return;
      }
      // The event may name the base key instead of the derived one.
      if (origin === KeyIs.derived && !all.hasEnded(known)) {
        all.addMark(known, hsm, event.timeUsecs);
        return;
      }
      if (all.is(known, KeyIs.disconnected)) all.setBits(known, KeyIs.replaced);
      else all.setEnd(known, event, KeyIs.replaced);
      if (!all.isFirstOn(known, hsm)) this.displaced.set(number, known);
    }
    const key = this.add(number, KeyIs.created | origin, hsm, event);
    const { session } = event.fields;
    if (session === undefined) return;
    this.connections.set(key, connectionNumber(event));
    all.setCreator(key, this.creatorNumber(user ?? connection ?? connectionNumber(event)));
    if (connection === undefined) return;
    this.sessions.set(key, sessionInConnection(session));
    this.candidateBefore.set(key, this.lastCandidate.at(connection.index));
    this.lastCandidate.set(connection.index, key);
  }

  private creatorNumber(creator: string | Connection | number): number {
    let number = this.creators.get(creator);
    if (number === undefined) this.creators.set(creator, (number = this.creators.size));
    return number;
  }

  /** Marks a key as created after its copy was already read. */
  private markCreated(key: number, hsm: HsmEntry, bits: number): void {
    this.all.setBits(key, KeyIs.created | bits, KeyIs.appeared);
    this.all.addMark(key, hsm, this.all.beginTime.at(key));
  }

  /** Whether an event is about an older key on its own HSM, whose handle another HSM has reused for a local key. */
  isDisplaced(handle: ExactNumber, event: ReplayEvent): boolean {
    const { all, displaced } = this;
    if (displaced.size === 0) return false;
    const number = all.handles.numberOf(handle);
    const key = displaced.get(number);
    const latest = this.latest.at(number);
    if (key === undefined || all.is(latest, KeyIs.token)) return false;
    return this.isOwn(key, event) && !all.isFirstOn(latest, event.boot.hsmEntry);
  }

  /** Records that an HSM has a key. */
  markSeen(handle: ExactNumber, event: ReplayEvent, isInsertion = false): number {
    const hsm = event.boot.hsmEntry;
    const { all } = this;
    const number = all.handles.numberOf(handle);
    const known = this.latest.at(number);
    if (known === none || this.isDeleted(known)) {
      const key = this.add(
        number,
        isInsertion || this.isFromStart ? KeyIs.appeared : 0,
        hsm,
        event,
      );
      if (isInsertion) this.arrived.push(key);
      return key;
    }
    // It outlived its connection, so it is a token key.
    if (all.is(known, KeyIs.disconnected))
      all.setBits(known, KeyIs.token, KeyIs.disconnected | KeyIs.ended);
    if (!all.is(known, KeyIs.token) && !this.isOwn(known, event))
      all.setBits(known, KeyIs.usedElsewhere);
    all.addMark(known, hsm, event.timeUsecs);
    return known;
  }

  /** Whether an event is on the connection that created a key. */
  private isOwn(key: number, event: ReplayEvent): boolean {
    const { connections, all } = this;
    return (
      connections.at(key) === connectionNumber(event) && all.isFirstOn(key, event.boot.hsmEntry)
    );
  }

  private isDeleted(key: number): boolean {
    return this.all.is(key, KeyIs.ended) && !this.all.is(key, KeyIs.disconnected);
  }

  /** Chooses between two handles of an event: the first, unless only the other belongs to an existing key. */
  chooseHandle(handle: ExactNumber, other: ExactNumber): ExactNumber {
    const isThere = (one: ExactNumber): boolean => {
      const key = this.latest.at(this.all.handles.find(one));
      return key !== none && !this.isDeleted(key);
    };
    return other !== 0 && isThere(other) && !isThere(handle) ? other : handle;
  }

  /** Records an extraction or insertion. Only token keys are copied. */
  markCopied(handle: ExactNumber, event: ReplayEvent, isInsertion: boolean): void {
    this.all.setBits(this.markSeen(handle, event, isInsertion), KeyIs.token);
  }

  /** New keys that reached other HSMs during an HSM's gap are assumed to have been created on it. */
  addGap(hsm: HsmEntry, fromUsecs: number): void {
    if (!this.isFromStart || !Number.isFinite(fromUsecs)) return;
    const before = this.arrived.findLastIndex((key) => this.all.since.at(key) <= fromUsecs);
    for (const key of this.arrived.splice(before + 1)) {
      if (this.all.is(key, KeyIs.appeared)) this.markCreated(key, hsm, KeyIs.createdInGap);
    }
  }

  /** @param isToken whether the command is the one for token keys */
  delete(handle: ExactNumber, event: ReplayEvent, isToken: boolean): void {
    const known = this.latest.at(this.all.handles.numberOf(handle));
    // Another HSM already recorded the deletion.
    if (known !== none && this.isDeleted(known)) return;
    const { all } = this;
    const key = this.markSeen(handle, event);
    all.setEnd(key, event, isToken ? KeyIs.token : 0);
    if (!all.is(key, KeyIs.token) && this.isOwn(key, event)) all.setDestroyed(key);
  }

  /** Marks the keys of a closed connection as `disconnected`, unless they were copied or deleted. */
  disconnect(connection: Connection, event: TimedEvent): void {
    for (
      let key = this.takeCandidates(connection);
      key !== none;
      key = this.candidateBefore.at(key)
    )
      this.release(key, event);
    if (this.bySession.size === 0) return;
    for (const keys of this.bySession.get(connection)?.values() ?? []) {
      for (const key of keys) this.release(key, event);
    }
    this.bySession.delete(connection);
  }

  /** Like `disconnect`, for the keys of one session. */
  closeSession(connection: Connection, event: TimedEvent, session: ExactNumber): void {
    const sessions = this.bySession.get(connection) ?? new Map<number, number[]>();
    for (
      let key = this.takeCandidates(connection);
      key !== none;
      key = this.candidateBefore.at(key)
    ) {
      addTo(sessions, this.sessions.at(key), key);
    }
    for (const key of sessions.get(sessionInConnection(session)) ?? []) this.release(key, event);
    sessions.delete(sessionInConnection(session));
    if (sessions.size > 0) this.bySession.set(connection, sessions);
  }

  /** Empties a connection's list and returns its head. */
  private takeCandidates({ index }: Connection): number {
    const head = this.lastCandidate.at(index);
    this.lastCandidate.set(index, none);
    return head;
  }

  private release(key: number, event: TimedEvent): void {
    if (!this.all.is(key, KeyIs.token | KeyIs.ended))
      this.all.setEnd(key, event, KeyIs.disconnected);
  }
}

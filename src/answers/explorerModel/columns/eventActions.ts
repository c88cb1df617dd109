import type { Steps } from '../../../log/collections/slices';
import { connectionOfSession } from '../../../log/event/sessionHandle';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { Lockouts } from '../../../cluster/record/lockouts';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import type { ReplayCommand } from '../../../log/reference/opcode';
import {
  logOf,
  toEventRef,
  rowOf,
  type EventRef,
  type RecordLog,
} from '../../../cluster/record/recordLog';
import { hsmOfRow } from '../../../cluster/record/replay/bootEvents';
import { findExportOfStep, findWrappingStep } from '../../../cluster/record/wrappingKeys';
import type { EventColumns } from './eventColumns';
import { inBatches } from '../../../log/collections/batches';
import { growArray } from '../../../log/collections/typedArrays';
import { addTo } from '../../../log/collections/maps';

/** About a millisecond of work. */
const eventsPerStep = 1024;
/** The longest that an HSM takes to copy a command, in µs. */
const maxDelayUsecs = 6_000_000;
/** The maximum distance between two events of an action: `rootDistance` has 16 bits. */
const maxRootDistance = 0xffff;
/** A client logs in within this many µs of connecting. */
const loginWindowUsecs = 2_000_000;

/** Maps an end command to its begin command. */
const beginnings: Readonly<Partial<Record<ReplayCommand, ReplayCommand>>> = {
  'backup-end': 'backup-begin',
  'restore-end': 'restore-begin',
};

/** Whether an event copied a key out, and no HSM received it. The search does not matter. */
export function isUnreceivedCopy(
  { columns, kinds, length }: EventColumns,
  position: number,
): boolean {
  const { rootDistance, times, keys } = columns;
  const commandAt = (at: number) => kinds.all[columns.kinds[at] ?? 0]?.command;
  if (commandAt(position) !== 'extract-key') return false;
  const root = position - (rootDistance[position] ?? 0);
  const end = Math.min(length, root + maxRootDistance);
  for (
    let at = root;
    at < end && (times[at] ?? 0) <= (times[position] ?? 0) + maxDelayUsecs;
    at++
  ) {
    const isOfCopy = keys[at] === keys[position] && at - (rootDistance[at] ?? 0) === root;
    if (isOfCopy && commandAt(at) === 'insert-key') return false;
  }
  return true;
}

/**
 * Annotates events from the record: who sent each command, and which events form one _action_. An
 * action is a command with its copies on other HSMs, a login with its connection, a client's
 * disconnection from all HSMs, a new key with its transfer to the other HSMs, an export or import
 * with its wrapping step, or the start and end of a backup.
 */
export class EventActions {
  /** The number of events annotated so far. */
  private length = 0;
  readonly lockouts = new Lockouts();
  /** Backups and restores in progress, with the position of their first event. */
  private readonly begun = new Map<string, number>();
  /** By key: the position of the event that created it, plus 1. Cleared when the key is copied out. */
  private keyCreations = new Uint32Array(0);
  /** By original command: the positions of its copies that sort before it, because their HSM's clock is slow. */
  private readonly earlyCopies = new Map<EventRef, number[]>();
  /** Connections without a login yet, oldest first. */
  private connections = new Map<string, number>();
  /** By login, the position of its first disconnection, oldest first. Only recent ones. */
  private readonly disconnections = new Map<EventRef, number>();

  /** By log: how many rows have their senders. */
  private readonly attributed: number[] = [];

  /** @param attributedBefore the rows whose senders are still right */
  constructor(
    private readonly events: EventColumns,
    private readonly attributedBefore: readonly number[] = [],
  ) {}

  /** Starts again for events that have moved. They keep their senders, which take most of the time. */
  afterMove(): EventActions {
    return new EventActions(this.events, this.attributed);
  }

  /** Annotates the events added since the last call. */
  *annotate(record: ClusterRecord): Steps<void> {
    const { events } = this;
    yield* events.keyHandles.loadEntries(record.keys);
    this.keyCreations = growArray(this.keyCreations, events.keyHandles.length);
    const afterGaps = new Set(record.gaps.map(({ before }) => before));
    yield* inBatches(
      this.length,
      events.length,
      (_from, to) => this.annotateUpTo(record, afterGaps, to),
      eventsPerStep,
    );
    this.joinConnections(events.length - 1, Infinity);
  }

  private annotateUpTo(record: ClusterRecord, afterGaps: ReadonlySet<number>, end: number): void {
    const { events, lockouts } = this;
    for (; this.length < end; this.length++) {
      const position = this.length;
      const { columns, kinds } = events;
      const number = columns.kinds[position] ?? 0;
      const kind = kinds.all[number];
      const logIndex = columns.logs[position] ?? 0;
      const log = record.logs[logIndex];
      if (kind === undefined || log === undefined || kind.facts.isCertificate) continue;
      const row = columns.rows[position] ?? 0;
      const hsm = hsmOfRow(log, row);
      if (row >= (this.attributedBefore[logIndex] ?? 0))
        columns.kinds[position] = kinds.withSender(number, record.senderAt(logIndex, row), hsm);
      if (row >= (this.attributed[logIndex] ?? 0)) this.attributed[logIndex] = row + 1;
      if (afterGaps.size > 0 && afterGaps.has(toEventRef(logIndex, row)))
        lockouts.resetAfterGap(hsm);
      const { command } = kind;
      if (command === 'other') continue;
      lockouts.add(position, command, kind);
      if (command === 'login' && this.connections.size > 0)
        this.joinConnections(position, (columns.times[position] ?? 0) - loginWindowUsecs);
      this.joinToOriginal(record, position, logIndex, log, row);
      this.joinToAction(record, position, command, logIndex, log, row, hsm);
    }
  }

  /**
   * A client connects to all HSMs, but logs in on the rest only after one has accepted it. So a
   * connection without a login is joined to the login right after it.
   * @param now the position of the last event processed
   * @param before connections up to this time no longer expect a login
   */
  private joinConnections(now: number, before: number): void {
    const { columns, kinds } = this.events;
    const { times } = columns;
    for (const [connection, position] of this.connections) {
      const time = times[position] ?? 0;
      if (time > before) return;
      this.connections.delete(connection);
      for (
        let next = position + 1;
        next <= now && (times[next] ?? 0) - time < loginWindowUsecs;
        next++
      ) {
        if (kinds.all[columns.kinds[next] ?? 0]?.command !== 'login') continue;
        this.join(position, next, now);
        break;
      }
    }
  }

  /** Joins a command to its copies on other HSMs, whichever of them comes first. */
  private joinToOriginal(
    record: ClusterRecord,
    position: number,
    logIndex: number,
    log: RecordLog,
    row: number,
  ): void {
    const original = record.originalOf(logIndex, row);
    if (original !== undefined) {
      const first = this.findPosition(logOf(original), rowOf(original), position);
      if (first !== undefined) this.join(first, position, position);
      else if (record.tableOf(original).timeUsecs(rowOf(original)) >= log.table.timeUsecs(row))
        addTo(this.earlyCopies, original, position);
    } else if (this.earlyCopies.size > 0) {
      const own = toEventRef(logIndex, row);
      for (const copy of this.earlyCopies.get(own) ?? []) this.join(copy, position, position);
      this.earlyCopies.delete(own);
    }
  }

  private joinToAction(
    record: ClusterRecord,
    position: number,
    command: ReplayCommand,
    logIndex: number,
    log: RecordLog,
    row: number,
    hsm: string,
  ): void {
    switch (command) {
      case 'connect':
      case 'login':
        if (command === 'connect' || this.connections.size > 0)
          this.joinLoginToConnection(command, position, hsm, log.table.exactSession(row));
        return;
      case 'finalize': {
        const login = record.lastLoginOf(toEventRef(logIndex, row))?.event;
        if (login !== undefined) this.addDisconnection(login, position);
        return;
      }
      case 'destroy-key':
        this.nameDeletion(record, position);
        return;
      case 'use-key':
        this.joinRow(logIndex, findExportOfStep(log.table, row), position);
        return;
      case 'generate-key':
      case 'import-key':
        if (command === 'import-key')
          this.joinRow(logIndex, findWrappingStep(log.table, row), position);
        this.addKeyCreation(position);
        return;
      case 'extract-key':
        this.addKeyExtraction(position);
        return;
      case 'backup-begin':
      case 'restore-begin':
        this.begun.set(`${command} ${hsm}`, position);
        return;
      case 'backup-end':
      case 'restore-end':
        this.joinToBegin(`${beginnings[command] ?? ''} ${hsm}`, position);
        return;
      default:
        return;
    }
  }

  /** Asks again at each event of the action, because a further copy can name another user. */
  private nameDeletion(record: ClusterRecord, position: number): void {
    const { events } = this;
    const root = position - (events.columns.rootDistance[position] ?? 0);
    if (events.kindAt(root)?.who !== undefined) return;
    const deletion = events.refAt(root);
    const copy = record.findNamingCopy(deletion);
    if (copy === undefined) events.namingCopies.delete(deletion);
    else events.namingCopies.set(deletion, copy);
  }

  private joinLoginToConnection(
    command: 'connect' | 'login',
    position: number,
    hsm: string,
    session: ExactNumber | undefined,
  ): void {
    if (session === undefined) return;
    const connection = `${hsm} ${connectionOfSession(session)}`;
    const connected = this.connections.get(connection);
    // The map must stay in the order of time.
    this.connections.delete(connection);
    if (command === 'connect') this.connections.set(connection, position);
    else if (connected !== undefined) this.join(connected, position, position);
  }

  /** Joins an event to an earlier row of its log. */
  private joinRow(log: number, row: number | undefined, position: number): void {
    const first = row === undefined ? undefined : this.findPosition(log, row, position);
    if (first !== undefined) this.join(first, position, position);
  }

  private addDisconnection(login: EventRef, position: number): void {
    const { times } = this.events.columns;
    for (const [other, first] of this.disconnections) {
      if ((times[position] ?? 0) - (times[first] ?? 0) < maxDelayUsecs) break;
      this.disconnections.delete(other);
    }
    const first = this.disconnections.get(login);
    if (first === undefined) this.disconnections.set(login, position);
    else this.join(first, position, position);
  }

  private addKeyCreation(position: number): void {
    const { columns, keyHandles } = this.events;
    const keys = columns.keys[position] ?? 0;
    this.keyCreations[keys] = position + 1;
    // The halves of a pair are copied one by one.
    const handles = keyHandles.handles(keys);
    if (handles.length > 1)
      for (const one of handles) this.keyCreations[keyHandles.intern(one)] = position + 1;
  }

  private addKeyExtraction(position: number): void {
    const { times, keys } = this.events.columns;
    const key = keys[position] ?? 0;
    const first = (this.keyCreations[key] ?? 0) - 1;
    if (first < 0) return;
    this.keyCreations[key] = 0;
    if ((times[position] ?? 0) - (times[first] ?? 0) < maxDelayUsecs)
      this.join(first, position, position);
  }

  private joinToBegin(what: string, position: number): void {
    const first = this.begun.get(what);
    if (first === undefined) return;
    this.begun.delete(what);
    this.join(first, position, position);
  }

  /** Finds a row's position by scanning back from the position `before`. */
  private findPosition(log: number, row: number, before: number): number | undefined {
    const { times, logs, rows } = this.events.columns;
    const earliest = (times[before] ?? 0) - maxDelayUsecs;
    for (
      let position = before - 1;
      position >= 0 && before - position <= maxRootDistance;
      position--
    ) {
      if (rows[position] === row && logs[position] === log) return position;
      if ((times[position] ?? 0) < earliest) return undefined;
    }
    return undefined;
  }

  /**
   * Merges the actions of two events. The earliest event becomes the root.
   * @param now the position of the last event processed
   */
  private join(one: number, other: number, now: number): void {
    const { rootDistance } = this.events.columns;
    const root = one - (rootDistance[one] ?? 0);
    const otherRoot = other - (rootDistance[other] ?? 0);
    const first = Math.min(root, otherRoot);
    const last = Math.max(root, otherRoot);
    if (first === last || now - first > maxRootDistance) return;
    for (let position = last; position <= now; position++) {
      if (position - (rootDistance[position] ?? 0) === last)
        this.events.columns.join(position, first);
    }
  }
}

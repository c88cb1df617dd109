import type { Steps } from '../../../log/slices';
import { connectionOf } from '../../../log/event/sessionHandle';
import { Lockouts } from '../../../cluster/record/lockouts';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import type { Command } from '../../../log/reference/opcode';
import {
  logOf,
  placeOf,
  rowOf,
  type Place,
  type RecordLog,
} from '../../../cluster/record/recordLog';
import { hsmOf } from '../../../cluster/record/replay/startEvents';
import { exportOfStep, wrappingStepOf } from '../../../cluster/record/wrappingKeys';
import type { EventColumns } from './eventColumns';
import { inBatches } from '../../../log/batches';
import { widened } from '../../../log/typedArrays';
import { addTo } from '../../../log/maps';

/** About a millisecond of work. */
const eventsPerStep = 1024;
/** The longest that an HSM takes to copy a command, in µs. */
const maxDelay = 6_000_000;
/** The maximum distance between two events of an action: `rootDistance` has 16 bits. */
const maxRootDistance = 0xffff;
/** A client logs in within this many µs of connecting. */
const loginWindow = 2_000_000;

/** Maps an end command to its begin command. */
const beginnings: Readonly<Partial<Record<Command, Command>>> = {
  'backup-end': 'backup-begin',
  'restore-end': 'restore-begin',
};

/** Whether an event copied a key out, and no HSM received it. The search does not matter. */
export function isUnreceived({ columns, kinds, length }: EventColumns, place: number): boolean {
  const { rootDistance, times, keys } = columns;
  const commandAt = (at: number) => kinds.all[columns.kinds[at] ?? 0]?.command;
  if (commandAt(place) !== 'extract-key') return false;
  const root = place - (rootDistance[place] ?? 0);
  const end = Math.min(length, root + maxRootDistance);
  for (let at = root; at < end && (times[at] ?? 0) <= (times[place] ?? 0) + maxDelay; at++) {
    const isOfCopy = keys[at] === keys[place] && at - (rootDistance[at] ?? 0) === root;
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
  private made = new Uint32Array(0);
  /** By original command: the positions of its copies that sort before it, because their HSM's clock is slow. */
  private readonly earlyCopies = new Map<Place, number[]>();
  /** Connections without a login yet, oldest first. */
  private connections = new Map<string, number>();
  /** By login, the position of its first disconnection, oldest first. Only recent ones. */
  private readonly disconnections = new Map<Place, number>();

  constructor(private readonly events: EventColumns) {}

  /** Annotates the events added since the last call. */
  *explain(record: ClusterRecord): Steps<void> {
    const { events } = this;
    yield* events.named.loadLives(record.keys);
    this.made = widened(this.made, events.named.length);
    const afterGaps = new Set(record.gaps.map(({ before }) => before));
    yield* inBatches(
      this.length,
      events.length,
      (_from, to) => this.explainUpTo(record, afterGaps, to),
      eventsPerStep,
    );
    this.joinConnections(events.length - 1, Infinity);
  }

  private explainUpTo(record: ClusterRecord, afterGaps: ReadonlySet<number>, end: number): void {
    const { events, lockouts } = this;
    for (; this.length < end; this.length++) {
      const place = this.length;
      const { columns, kinds } = events;
      const number = columns.kinds[place] ?? 0;
      const kind = kinds.all[number];
      const logIndex = columns.logs[place] ?? 0;
      const log = record.logs[logIndex];
      if (kind === undefined || log === undefined || kind.facts.isCertificate) continue;
      const row = columns.rows[place] ?? 0;
      const hsm = hsmOf(log, row);
      columns.kinds[place] = kinds.explained(number, record.by(logIndex, row), hsm);
      if (afterGaps.size > 0 && afterGaps.has(placeOf(logIndex, row))) lockouts.afterGap(hsm);
      const { command } = kind;
      if (command === 'other') continue;
      lockouts.next(place, command, kind);
      if (command === 'login' && this.connections.size > 0)
        this.joinConnections(place, (columns.times[place] ?? 0) - loginWindow);
      this.follow(record, place, command, logIndex, log, row, hsm);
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
    for (const [connection, place] of this.connections) {
      const time = times[place] ?? 0;
      if (time > before) return;
      this.connections.delete(connection);
      for (let next = place + 1; next <= now && (times[next] ?? 0) - time < loginWindow; next++) {
        if (kinds.all[columns.kinds[next] ?? 0]?.command !== 'login') continue;
        this.join(place, next, now);
        break;
      }
    }
  }

  private follow(
    record: ClusterRecord,
    place: number,
    command: Command,
    number: number,
    log: RecordLog,
    row: number,
    hsm: string,
  ): void {
    const original = record.copyOf(number, row);
    if (original !== undefined) {
      const first = this.placeOf(logOf(original), rowOf(original), place);
      if (first !== undefined) this.join(first, place, place);
      else if (record.tableOf(original).time(rowOf(original)) >= log.table.time(row))
        addTo(this.earlyCopies, original, place);
    } else if (this.earlyCopies.size > 0) {
      const own = placeOf(number, row);
      for (const copy of this.earlyCopies.get(own) ?? []) this.join(copy, place, place);
      this.earlyCopies.delete(own);
    }
    switch (command) {
      case 'connect':
      case 'login': {
        if (command === 'login' && this.connections.size === 0) return;
        const session = log.table.exactSession(row);
        if (session === undefined) return;
        const connection = `${hsm} ${connectionOf(session)}`;
        if (command === 'connect') {
          this.connections.delete(connection);
          this.connections.set(connection, place);
          return;
        }
        const connected = this.connections.get(connection);
        if (connected === undefined) return;
        this.connections.delete(connection);
        this.join(connected, place, place);
        return;
      }
      case 'finalize': {
        const login = record.lastLoginOf(placeOf(number, row))?.event;
        if (login !== undefined) this.disconnected(login, place);
        return;
      }
      case 'use-key':
        this.joinRow(number, exportOfStep(log.table, row), place);
        return;
      case 'generate-key':
      case 'import-key':
        if (command === 'import-key') this.joinRow(number, wrappingStepOf(log.table, row), place);
        this.created(place);
        return;
      case 'extract-key':
        this.copiedOut(place);
        return;
      case 'backup-begin':
      case 'restore-begin':
        this.begun.set(`${command} ${hsm}`, place);
        return;
      case 'backup-end':
      case 'restore-end':
        this.end(`${beginnings[command] ?? ''} ${hsm}`, place);
        return;
      default:
        return;
    }
  }

  /** Joins an event to an earlier row of its log. */
  private joinRow(log: number, row: number | undefined, place: number): void {
    const first = row === undefined ? undefined : this.placeOf(log, row, place);
    if (first !== undefined) this.join(first, place, place);
  }

  private disconnected(login: Place, place: number): void {
    const { times } = this.events.columns;
    for (const [other, first] of this.disconnections) {
      if ((times[place] ?? 0) - (times[first] ?? 0) < maxDelay) break;
      this.disconnections.delete(other);
    }
    const first = this.disconnections.get(login);
    if (first === undefined) this.disconnections.set(login, place);
    else this.join(first, place, place);
  }

  private created(place: number): void {
    const { columns, named } = this.events;
    const keys = columns.keys[place] ?? 0;
    this.made[keys] = place + 1;
    // The halves of a pair are copied one by one.
    const handles = named.handles(keys);
    if (handles.length > 1) for (const one of handles) this.made[named.numberOf(one)] = place + 1;
  }

  private copiedOut(place: number): void {
    const { times, keys } = this.events.columns;
    const key = keys[place] ?? 0;
    const first = (this.made[key] ?? 0) - 1;
    if (first < 0) return;
    this.made[key] = 0;
    if ((times[place] ?? 0) - (times[first] ?? 0) < maxDelay) this.join(first, place, place);
  }

  private end(what: string, place: number): void {
    const first = this.begun.get(what);
    if (first === undefined) return;
    this.begun.delete(what);
    this.join(first, place, place);
  }

  /** Finds a row's position by scanning back from the position `before`. */
  private placeOf(log: number, row: number, before: number): number | undefined {
    const { times, logs, rows } = this.events.columns;
    const earliest = (times[before] ?? 0) - maxDelay;
    for (let place = before - 1; place >= 0 && before - place <= maxRootDistance; place--) {
      if (rows[place] === row && logs[place] === log) return place;
      if ((times[place] ?? 0) < earliest) return undefined;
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
    for (let place = last; place <= now; place++) {
      if (place - (rootDistance[place] ?? 0) === last) this.events.columns.join(place, first);
    }
  }
}

import { partitionPoint } from '../../../log/collections/binarySearch';
import { countRepeatsBefore, type EventRef, toEventRef } from '../../../cluster/record/recordLog';
import type { LogRow } from '../../input/namedLog';
import type { Shape } from '../../../log/scan/shape';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { type EventKind, EventKinds, type LogPiece } from './eventKinds';
import type { ExploredLog } from '../exploredLog';
import { inBatches } from '../../../log/collections/batches';
import { orderByTime, compareTies, tieKeyOf } from '../../../log/ordering/orderByTime';
import { KeyHandles } from './keyHandles';
import {
  DistinctEvents,
  joinRepeats,
  rowsWithout,
  logIdentityOf,
} from '../../../log/ordering/distinctEvents';
import type { Steps } from '../../../log/collections/slices';

/** About a millisecond of work. */
const eventsPerStep = 8192;

/** Loops that look for joined events skip blocks of 2 ** `blockBits` events. */
const blockBits = 12;

/** The rows [from, to) of a log, and where they begin among all rows that are read together. */
interface NewRows {
  readonly explored: ExploredLog;
  readonly log: number;
  readonly from: number;
  readonly to: number;
  readonly start: number;
}

/** Events as columns, 26 bytes each. */
class Columns {
  /** Unix µs. An event without a time inherits the previous one's. */
  readonly times: Float64Array;
  /** The index of each event's log, and its row there. */
  readonly logs: Uint32Array;
  readonly rows: Uint32Array;
  /** Indexes into `EventKinds`. */
  readonly kinds: Uint32Array;
  /** Indexes into `KeyHandles`. */
  readonly keys: Uint32Array;
  /** The distance back to the first event (the root) of its action; 0 for the root itself. */
  readonly rootDistance: Uint16Array;
  /** No `rootDistance` is larger. */
  longestAction = 0;
  /** By block: 0 if all its events are roots. */
  private readonly joinedBlocks: Uint8Array;

  constructor(readonly capacity: number) {
    this.times = new Float64Array(capacity);
    this.logs = new Uint32Array(capacity);
    this.rows = new Uint32Array(capacity);
    this.kinds = new Uint32Array(capacity);
    this.keys = new Uint32Array(capacity);
    this.rootDistance = new Uint16Array(capacity);
    this.joinedBlocks = new Uint8Array((capacity >> blockBits) + 1);
  }

  /** Joins an event to the action of an earlier one. */
  join(position: number, root: number): void {
    this.rootDistance[position] = position - root;
    this.longestAction = Math.max(this.longestAction, position - root);
    this.joinedBlocks[position >> blockBits] = 1;
  }

  /** False only if all events in [first, last] are roots. */
  mayHaveJoined(first: number, last: number): boolean {
    return this.joinedBlocks.subarray(first >> blockBits, (last >> blockBits) + 1).includes(1);
  }

  /** Copies the first `count` events of other columns. Unless `to` is 0, none may be joined to an action. */
  copy(from: Columns, to: number, count: number): void {
    this.times.set(from.times.subarray(0, count), to);
    this.logs.set(from.logs.subarray(0, count), to);
    this.rows.set(from.rows.subarray(0, count), to);
    this.kinds.set(from.kinds.subarray(0, count), to);
    this.keys.set(from.keys.subarray(0, count), to);
    this.rootDistance.set(from.rootDistance.subarray(0, count), to);
    this.longestAction = Math.max(this.longestAction, from.longestAction);
    if (to === 0) this.joinedBlocks.set(from.joinedBlocks);
  }

  copyOne(from: Columns, at: number, to: number): void {
    this.times[to] = from.times[at] ?? 0;
    this.logs[to] = from.logs[at] ?? 0;
    this.rows[to] = from.rows[at] ?? 0;
    this.kinds[to] = from.kinds[at] ?? 0;
    this.keys[to] = from.keys[at] ?? 0;
  }
}

/**
 * The events of several logs, merged by time into columns. A _position_ is an index into them. Ties are ordered as in
 * every merge, and an event without a time follows its predecessor. Across HSMs the order is only as accurate as their
 * clocks. It has its own merge so that a live tail's events are added in place: only new rows are read, and the old
 * columns stay valid meanwhile. Loops over events are plain functions run by `inBatches`, because V8 runs loops in
 * generators many times slower.
 */
export class EventColumns {
  readonly kinds = new EventKinds();
  readonly keyHandles = new KeyHandles();
  /** `ClusterRecord.findNamingCopy` of the deletions that begin an action. */
  readonly namingCopies = new Map<EventRef, EventRef>();
  length = 0;
  columns = new Columns(0);
  /** Incremented when events are inserted between others, which invalidates later positions. */
  moves = 0;
  private readonly distinct = new DistinctEvents({ leavesUnnumbered: true });
  /** By log: the number of rows read, the time of the last one, and how many were among its `repeats`. */
  private readonly readByLog: {
    readonly rows: number;
    readonly last: number;
    readonly repeats: number;
  }[] = [];

  /** The number of duplicates dropped, as logs may overlap. */
  get repeats(): number {
    return this.readByLog.reduce((sum, { repeats }) => sum + repeats, this.distinct.repeats);
  }

  /** Whether the logs still contain the rows already read. A file may have been replaced. */
  isPrefixOf(logs: readonly ExploredLog[]): boolean {
    return this.readByLog.every(({ rows, last, repeats }, number) => {
      const log = logs[number];
      if (log === undefined || countRepeatsBefore(log, rows) !== repeats) return false;
      return log.table.length >= rows && Object.is(log.table.timeUsecs(rows - 1), last);
    });
  }

  eventAt(position: number): LogRow {
    return { log: this.columns.logs[position] ?? 0, row: this.columns.rows[position] ?? 0 };
  }

  refAt(position: number): EventRef {
    return toEventRef(this.columns.logs[position] ?? 0, this.columns.rows[position] ?? 0);
  }

  kindAt(position: number): EventKind | undefined {
    return this.kinds.all[this.columns.kinds[position] ?? 0];
  }

  /** The time to show for an event, Unix µs; NaN if it has none of its own. */
  usecsAt(position: number): number {
    return this.kindAt(position)?.isTimed === true ? (this.columns.times[position] ?? NaN) : NaN;
  }

  /** The first position at or after a time, Unix µs. */
  positionAt(timeUsecs: number): number {
    const { times } = this.columns;
    return partitionPoint(this.length, (position) => (times[position] ?? 0) < timeUsecs);
  }

  /** The positions of events of the wanted kinds from a time on, Unix µs. */
  *findByKind(
    isWanted: (kind: EventKind) => boolean,
    fromUsecs = -Infinity,
  ): Generator<number, undefined, undefined> {
    const wanted = Uint8Array.from(this.kinds.all, (kind) => Number(isWanted(kind)));
    if (!wanted.includes(1)) return;
    const { kinds } = this.columns;
    const end = this.length;
    let position = nextWanted(kinds, wanted, this.positionAt(fromUsecs), end);
    for (; position < end; position = nextWanted(kinds, wanted, position + 1, end)) yield position;
  }

  /** Adds the rows that have not been read yet. The logs must have their `repeats`. */
  *read(logs: readonly ExploredLog[]): Steps<void> {
    let waiting: NewRows[] = [];
    let rows = 0;
    for (const [log, explored] of logs.entries()) {
      const { table } = explored;
      const from = this.readByLog[log]?.rows ?? 0;
      const to = table.length;
      this.readByLog[log] = {
        rows: to,
        last: table.timeUsecs(to - 1),
        repeats: explored.repeats?.size ?? 0,
      };
      if (to > from) waiting.push({ explored, log, from, to, start: rows });
      rows += to - from;
      // A merge may move every event, so small logs are merged together.
      if (rows === 0 || (8 * rows < this.length && log < logs.length - 1)) continue;
      const added = yield* this.readRows(logs, waiting, rows);
      if (added.capacity > 0) yield* this.merge(logs, added);
      [waiting, rows] = [[], 0];
    }
  }

  private *readRows(
    logs: readonly ExploredLog[],
    all: readonly NewRows[],
    count: number,
  ): Steps<Columns> {
    const added = new Columns(count);
    const sorted = [all.length === 1];
    for (const { explored, log, from, to, start } of all) {
      added.logs.fill(log, start, start + to - from);
      for (const { piece, rows, first } of explored.table.parts()) {
        const part = { explored, log, piece, first };
        const read = (row: number, end: number): void => {
          const at = row - first;
          const last = end - first;
          const position = start + row - from;
          sorted.push(readTimes(part, at, last, added, position, row === from));
          this.kinds.read(part, at, last, added.kinds, position);
          this.readKeys(part, at, last, added.keys, position);
        };
        yield* inBatches(Math.max(first, from), Math.min(first + rows, to), read, eventsPerStep);
      }
    }
    const fresh = yield* this.dropDuplicates(all, added);
    if (!sorted.includes(false)) return fresh;
    const breakTie = (one: number, other: number): number =>
      this.compareTies(logs, [fresh, one], [fresh, other]);
    return yield* pickEvents(fresh, yield* orderByTime(fresh.times, breakTie));
  }

  /** Writes the keys of a piece's rows [from, to) to `column`, starting at `start`. */
  private readKeys(
    { explored, piece, first }: LogPiece,
    from: number,
    to: number,
    column: Uint32Array,
    start: number,
  ): void {
    const { vocabulary, shapes, extras, extrasAt } = piece;
    // Consecutive events often name the same key.
    let lastHandle = 0;
    let number = 0;
    for (let at = from, position = start; at < to; at++, position++) {
      const shape = vocabulary.shape(shapes[at] ?? 0);
      if (!hasKeys(shape)) continue;
      const handle = onlyKey(shape, extras, extrasAt[at] ?? 0);
      if (handle === 0) number = this.keysOf(explored, first + at);
      else if (handle !== lastHandle) number = this.keyHandles.intern(handle);
      lastHandle = handle;
      column[position] = number;
    }
  }

  private keysOf({ table }: ExploredLog, row: number): number {
    let first: ExactNumber = 0;
    let others: ExactNumber[] | undefined;
    table.visitKeys(row, (handle, isOther) => {
      // Some logs print `Key Handle` next to the other two labels, with a different number.
      if (handle === 0 || handle === first) return;
      if (first === 0) first = handle;
      else if (isOther) this.keyHandles.hasUnlisted = true;
      else (others ??= [first]).push(handle);
    });
    if (others !== undefined) return this.keyHandles.internAll(others);
    return first === 0 ? 0 : this.keyHandles.intern(first);
  }

  /** Removes the rows that were read before, as logs may overlap. */
  private *dropDuplicates(all: readonly NewRows[], added: Columns): Steps<Columns> {
    const repeated: number[] = [];
    const unnumbered: number[] = [];
    for (const { explored, from, to, start } of all) {
      const writer = logIdentityOf(explored.name, explored.isFetched);
      yield* inBatches(from, to, (first, end) => {
        for (const row of this.distinct.add(explored.log, writer, first, end))
          repeated.push(start + row - from);
      });
      for (const row of explored.repeats ?? [])
        if (row >= from) unnumbered.push(start + row - from);
    }
    const dropped = joinRepeats(repeated, unnumbered);
    return dropped.length === 0
      ? added
      : yield* pickEvents(added, rowsWithout(added.capacity, dropped));
  }

  /** Orders two events of the same time: negative if the first comes first. */
  private compareTies(
    logs: readonly ExploredLog[],
    ...events: readonly (readonly [Columns, number])[]
  ): number {
    const [one, other] = events.map(([columns, position]) => {
      const explored = logs[columns.logs[position] ?? 0];
      return explored && tieKeyOf(explored.table, columns.rows[position] ?? 0, explored.stream);
    });
    return one && other ? compareTies(one, other) : 0;
  }

  /** Merges sorted events into the columns. */
  private *merge(logs: readonly ExploredLog[], added: Columns): Steps<void> {
    const count = added.capacity;
    const { columns: old, length } = this;
    if (length === 0) {
      [this.columns, this.length] = [added, count];
      return;
    }
    const isOldFirst = (one: number, other: number): boolean =>
      old.times[one] === added.times[other]
        ? this.compareTies(logs, [old, one], [added, other]) <= 0
        : (old.times[one] ?? 0) < (added.times[other] ?? 0);
    const same = partitionPoint(length, (position) => isOldFirst(position, 0));
    const isAppended = same === length;
    // Appending moves no existing event, so it can be done in place.
    const hasRoom = isAppended && old.capacity >= length + count;
    const capacity = Math.max(old.capacity, Math.ceil((length + count) * 1.25));
    const merged = hasRoom ? old : new Columns(capacity);
    if (!hasRoom) merged.copy(old, 0, same);
    if (isAppended) {
      merged.copy(added, same, count);
    } else {
      this.moves++;
      let nextOld = same;
      let nextNew = 0;
      /** The new positions of the old events from `same` on, to keep their actions linked. */
      const positions = new Uint32Array(length - same);
      for (let to = same; to < length + count; to++) {
        if (to % (eventsPerStep * 8) === 0) yield;
        const isOld = nextNew >= count || (nextOld < length && isOldFirst(nextOld, nextNew));
        if (isOld) {
          const distance = old.rootDistance[nextOld] ?? 0;
          const root = nextOld - distance;
          merged.copyOne(old, nextOld, to);
          positions[nextOld - same] = to;
          const moved = root < same ? root : (positions[root - same] ?? to);
          if (distance !== 0 && to - moved <= 0xffff) merged.join(to, moved);
          nextOld++;
        } else merged.copyOne(added, nextNew++, to);
      }
    }
    this.columns = merged;
    this.length = length + count;
  }
}

/**
 * Writes the times and row numbers of a piece's rows [from, to), starting at `start`.
 * @param isFirst whether there is no earlier time of this log to inherit
 * @returns whether they are sorted by time
 */
function readTimes(
  { piece, first }: LogPiece,
  from: number,
  to: number,
  { times, rows }: Columns,
  start: number,
  isFirst: boolean,
): boolean {
  const printed = piece.times;
  let time = isFirst ? -Infinity : (times[start - 1] ?? 0);
  let isSorted = true;
  for (let at = from, position = start; at < to; at++, position++) {
    const own = printed[at] ?? NaN;
    if (own < time) isSorted = false;
    if (!Number.isNaN(own)) time = own;
    times[position] = time;
    rows[position] = first + at;
  }
  return isSorted;
}

function hasKeys(shape: Shape): boolean {
  return shape.privateKey >= 0 || shape.publicKey >= 0 || shape.key >= 0;
}

/** Fast path: the handle if the event names just one 32-bit secret or private key, otherwise 0. */
function onlyKey(
  { privateKey, publicKey, key, wideKeys }: Shape,
  extras: Uint32Array,
  at: number,
): number {
  if (wideKeys || key >= 0 || privateKey < 0 || (publicKey >= 0 && extras[at + publicKey] !== 0))
    return 0;
  return extras[at + privateKey] ?? 0;
}

function nextWanted(kinds: Uint32Array, wanted: Uint8Array, from: number, end: number): number {
  let position = from;
  while (position < end && wanted[kinds[position] ?? 0] === 0) position++;
  return position;
}

function* pickEvents(columns: Columns, order: Uint32Array): Steps<Columns> {
  const sorted = new Columns(order.length);
  yield* inBatches(0, order.length, (from, to) => {
    for (let position = from; position < to; position++)
      sorted.copyOne(columns, order[position] ?? 0, position);
  });
  return sorted;
}

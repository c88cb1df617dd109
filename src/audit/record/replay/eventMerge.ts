import { EventReader } from './eventReader';
import { placeOf, type RecordLog } from '../recordLog';
import type { RowRuns } from './rowRuns';
import { sequenceAfter } from './startEvents';
import type { ReplayEvent, ReplayStart } from '../tables/recordTables';

/** About a millisecond of work. */
const eventsPerStep = 2048;

/** Points at the next event of one start. */
class Cursor implements ReplayEvent {
  readonly fields = new EventReader();
  place = NaN;
  time = NaN;
  sequence = -1;
  /** The time by which the merge orders the event. */
  due = -Infinity;
  isDone = false;
  private run = -1;
  /** The row after the last one of the run. */
  private end = 0;

  constructor(
    readonly start: ReplayStart,
    private readonly rows: RowRuns,
    private readonly logs: readonly RecordLog[],
  ) {
    this.next();
    this.lookAhead();
  }

  next(): void {
    const { fields } = this;
    if (fields.row + 1 < this.end) {
      fields.moveTo(fields.table, fields.row + 1);
      this.place++;
    } else {
      this.nextRun();
    }
    this.sequence = sequenceAfter(this.sequence, fields.sequence);
    this.time = fields.time;
    if (!Number.isNaN(this.time)) this.due = this.time;
  }

  private nextRun(): void {
    const { logs, firsts, ends } = this.rows;
    const run = ++this.run;
    const table = this.logs[logs.at(run)]?.table;
    this.isDone = table === undefined;
    if (table === undefined) return;
    this.fields.moveTo(table, firsts.at(run));
    this.place = placeOf(logs.at(run), firsts.at(run));
    this.end = ends.at(run);
  }

  /** Keeps one timestamp that is too late from delaying all following events. */
  lookAhead(): void {
    const { fields, rows, run } = this;
    const following =
      fields.row + 1 < this.end
        ? fields.table.time(fields.row + 1)
        : (this.logs[rows.logs.at(run + 1)]?.table.time(rows.firsts.at(run + 1)) ?? NaN);
    if (following < this.time) this.due = following;
  }
}

export interface EventVisitor {
  visit(event: ReplayEvent): void;
}

/**
 * Merges the events of all starts by time, in steps. Within a start, sequence numbers decide the
 * order; across HSMs it is only as accurate as their clocks.
 * @param before the time of the last event already visited, Unix µs
 * @returns the time of the last event
 */
export function* visitInOrder(
  starts: readonly { readonly start: ReplayStart; readonly rows: RowRuns }[],
  logs: readonly RecordLog[],
  before: number,
  visitor: EventVisitor,
): Generator<undefined, number, undefined> {
  const heap = starts.map(({ start, rows }) => new Cursor(start, rows, logs));
  heap.sort((one, other) => one.due - other.due);
  const last = { usecs: before };
  while (heap.length > 0) {
    visitSome(heap, last, visitor);
    yield;
  }
  return last.usecs;
}

/** A separate function, because loops run much slower inside generators. */
function visitSome(heap: Cursor[], last: { usecs: number }, visitor: EventVisitor): void {
  for (let visited = 0; visited < eventsPerStep; visited++) {
    const cursor = heap[0];
    if (cursor === undefined) break;
    if (Number.isNaN(cursor.time)) cursor.time = last.usecs;
    last.usecs = cursor.time;
    visitor.visit(cursor);
    cursor.next();
    if (!cursor.isDone && isFirst(cursor, heap)) continue;
    cursor.lookAhead();
    settle(heap);
  }
}

/** Whether the heap's root is due no later than its children. */
function isFirst({ due }: Cursor, heap: readonly Cursor[]): boolean {
  for (let child = 1; child <= 2 && child < heap.length; child++) {
    if ((heap[child]?.due ?? due) < due) return false;
  }
  return true;
}

/** Restores the heap after its root has advanced. */
function settle(heap: Cursor[]): void {
  const first = heap[0];
  const moved = first?.isDone === true ? heap.pop() : first;
  if (moved === undefined || heap.length === 0) return;
  let at = 0;
  for (;;) {
    const left = 2 * at + 1;
    if (left >= heap.length) break;
    const right = left + 1 < heap.length ? heap[left + 1] : undefined;
    let child = heap[left];
    let place = left;
    if (child !== undefined && right !== undefined && right.due < child.due) {
      child = right;
      place = left + 1;
    }
    if (child === undefined || child.due >= moved.due) break;
    heap[at] = child;
    at = place;
  }
  heap[at] = moved;
}

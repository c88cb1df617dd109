import { MergeHeap } from '../../../log/ordering/mergeHeap';
import { EventReader } from './eventReader';
import { noEvent, placeOf, type RecordLog } from '../recordLog';
import type { RowRuns } from './rowRuns';
import { sequenceAfter } from './startEvents';
import type { ReplayEvent, ReplayStart } from './replayEvent';
import type { UserNames } from '../tables/userNames';

/** About a millisecond of work. */
const eventsPerStep = 2048;
/** Only a longer jump ahead is redated. A shorter one may be a real pause, read on a host whose clock is behind. */
const maxAhead = 30 * 86_400e6;

/** Points at the next event of one boot. */
class Cursor implements ReplayEvent {
  place = noEvent;
  time = NaN;
  sequence = -1;
  /** Its printed time, and the present. Unix µs. */
  printed = NaN;
  readonly now: number;
  /** The time by which the merge orders the event. */
  private due = -Infinity;
  isDone = false;
  private run = -1;
  /** The row after the last one of the run. */
  private end = 0;

  constructor(
    readonly start: ReplayStart,
    private readonly rows: RowRuns,
    private readonly logs: readonly RecordLog[],
    readonly fields: EventReader,
  ) {
    this.now = logs[rows.logs.at(0)]?.now ?? Infinity;
    this.time = start.time;
    this.next();
    // A log may be cut within its first event, and then there is no earlier time to use instead.
    const { table, row } = this.fields;
    for (let next = row + 1; Number.isNaN(this.time) && next < this.end; next++)
      this.time = table.time(next);
    if (!Number.isNaN(this.time)) this.due = this.time - start.ahead;
    this.lookAhead();
  }

  isBefore(other: Cursor): boolean {
    return this.due < other.due;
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
    const { time: before, printed } = this;
    this.time = this.printed = fields.time;
    if (this.time > before + maxAhead && before <= this.now)
      this.redate(before, this.time - printed);
    if (!Number.isNaN(this.time)) this.due = this.time - this.start.ahead;
  }

  /**
   * Moves an event that is dated far ahead to just after the previous one, or it would become the end of the log. This
   * applies if its time is in the future, or if the next event goes back. A run of such events keeps its intervals. It
   * is the only case in which the record replaces a printed time: see `ClusterRecord.timeOf`.
   */
  private redate(before: number, step: number): void {
    const { following, time } = this;
    const isAlone = this.start.isOneHsm && following >= before && following < time - maxAhead;
    if (isAlone || time > this.now) this.time = before + (step > 0 && step < maxAhead ? step : 1);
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

  /** The printed time of the next event. */
  private get following(): number {
    const { fields, rows, run } = this;
    return fields.row + 1 < this.end
      ? fields.table.time(fields.row + 1)
      : (this.logs[rows.logs.at(run + 1)]?.table.time(rows.firsts.at(run + 1)) ?? NaN);
  }

  /** Keeps one timestamp that is too late from delaying all following events. */
  lookAhead(): void {
    const { following } = this;
    if (following < this.time) this.due = following - this.start.ahead;
  }
}

export interface EventVisitor {
  readonly names: UserNames;
  visit(event: ReplayEvent): void;
}

/**
 * Merges the events of all boots by time, in steps. Within a boot, sequence numbers decide the
 * order; across HSMs it is only as accurate as the estimate of their clocks.
 * @param before the time of the last event already visited, Unix µs
 * @returns the time of the last event
 */
export function* visitInOrder(
  starts: readonly { readonly start: ReplayStart; readonly rows: RowRuns }[],
  logs: readonly RecordLog[],
  before: number,
  visitor: EventVisitor,
): Generator<undefined, number, undefined> {
  const cursors = starts.map(
    ({ start, rows }) => new Cursor(start, rows, logs, new EventReader(visitor.names)),
  );
  const heap = new MergeHeap(cursors);
  if (before === -Infinity) lendFirstTimes(cursors);
  const last = { usecs: before };
  while (heap.least !== undefined) {
    visitSome(heap, last, visitor);
    yield;
  }
  return last.usecs;
}

/** An event that was cut before its reboot counter is a boot of its own. It takes the first time of its HSM. */
function lendFirstTimes(cursors: readonly Cursor[]): void {
  const firsts = new Map<ReplayStart['life'], number>();
  for (const { start, time } of cursors) {
    if (time < (firsts.get(start.life) ?? Infinity)) firsts.set(start.life, time);
  }
  for (const cursor of cursors) {
    if (Number.isNaN(cursor.time)) cursor.time = firsts.get(cursor.start.life) ?? NaN;
  }
}

/** A separate function, because loops run much slower inside generators. */
function visitSome(heap: MergeHeap<Cursor>, last: { usecs: number }, visitor: EventVisitor): void {
  let { least: cursor, second } = heap;
  for (let visited = 0; visited < eventsPerStep && cursor !== undefined; visited++) {
    // The first event of a boot has none before it.
    const isAhead =
      cursor.time > cursor.now && last.usecs > 0 && cursor.time > last.usecs + maxAhead;
    if (Number.isNaN(cursor.time) || isAhead) cursor.time = last.usecs;
    last.usecs = cursor.time;
    visitor.visit(cursor);
    cursor.next();
    if (!cursor.isDone && second?.isBefore(cursor) !== true) continue;
    cursor.lookAhead();
    heap.settle();
    ({ least: cursor, second } = heap);
  }
}

import { MergeHeap } from '../../../log/collections/mergeHeap';
import { dayUsecs } from '../../../log/time/units';
import { EventReader } from './eventReader';
import { noEvent, toEventRef, type RecordLog } from '../recordLog';
import type { RowRuns } from './rowRuns';
import { sequenceAfter } from './bootEvents';
import type { ReplayEvent, ReplayBoot } from './replayEvent';
import type { UserNames } from '../tables/userNames';

/** About a millisecond of work. */
const eventsPerStep = 2048;
/** Only a longer jump ahead is redated. A shorter one may be a real pause, read on a host whose clock is behind. */
const maxAheadUsecs = 30 * dayUsecs;

/** Points at the next event of one boot. */
class Cursor implements ReplayEvent {
  ref = noEvent;
  timeUsecs = NaN;
  sequence = -1;
  /** Its printed time, and the present. Unix µs. */
  printedUsecs = NaN;
  readonly now: number;
  /** The time by which the merge orders the event. */
  private sortTime = -Infinity;
  isDone = false;
  private run = -1;
  /** The row after the last one of the run. */
  private end = 0;

  constructor(
    readonly boot: ReplayBoot,
    private readonly rows: RowRuns,
    private readonly logs: readonly RecordLog[],
    readonly fields: EventReader,
  ) {
    this.now = logs[rows.logs.at(0)]?.nowUsecs ?? Infinity;
    this.timeUsecs = boot.timeUsecs;
    this.next();
    // A log may be cut within its first event, and then there is no earlier time to use instead.
    if (Number.isNaN(this.timeUsecs)) this.timeUsecs = this.findFirstTime();
    if (!Number.isNaN(this.timeUsecs)) this.sortTime = this.timeUsecs - boot.aheadUsecs;
    this.lookAhead();
  }

  /** NaN if none of the boot's events has a time. */
  private findFirstTime(): number {
    const { logs, firsts, ends } = this.rows;
    for (let run = 0; run < logs.length; run++) {
      for (let row = firsts.at(run); row < ends.at(run); row++) {
        const timeUsecs = this.logs[logs.at(run)]?.table.timeUsecs(row) ?? NaN;
        if (!Number.isNaN(timeUsecs)) return timeUsecs;
      }
    }
    return NaN;
  }

  isBefore(other: Cursor): boolean {
    return this.sortTime < other.sortTime;
  }

  next(): void {
    const { fields } = this;
    if (fields.row + 1 < this.end) {
      fields.moveTo(fields.table, fields.row + 1);
      this.ref++;
    } else {
      this.nextRun();
    }
    this.sequence = sequenceAfter(this.sequence, fields.sequence);
    const { timeUsecs: before, printedUsecs } = this;
    this.timeUsecs = this.printedUsecs = fields.timeUsecs;
    if (this.timeUsecs > before + maxAheadUsecs && before <= this.now)
      this.redate(before, this.timeUsecs - printedUsecs);
    if (!Number.isNaN(this.timeUsecs)) this.sortTime = this.timeUsecs - this.boot.aheadUsecs;
  }

  /**
   * Moves an event that is dated far ahead to just after the previous one, or it would become the end of the log. This
   * applies if its time is in the future, or if the next event goes back. A run of such events keeps its intervals. It
   * is the only case in which the record replaces a printed time: see `ClusterRecord.usecsOf`.
   */
  private redate(before: number, step: number): void {
    const { nextTime, timeUsecs } = this;
    const isAlone =
      this.boot.isOneHsm && nextTime >= before && nextTime < timeUsecs - maxAheadUsecs;
    if (isAlone || timeUsecs > this.now)
      this.timeUsecs = before + (step > 0 && step < maxAheadUsecs ? step : 1);
  }

  private nextRun(): void {
    const { logs, firsts, ends } = this.rows;
    const run = ++this.run;
    const table = this.logs[logs.at(run)]?.table;
    this.isDone = table === undefined;
    if (table === undefined) return;
    this.fields.moveTo(table, firsts.at(run));
    this.ref = toEventRef(logs.at(run), firsts.at(run));
    this.end = ends.at(run);
  }

  /** The printed time of the next event. */
  private get nextTime(): number {
    const { fields, rows, run } = this;
    return fields.row + 1 < this.end
      ? fields.table.timeUsecs(fields.row + 1)
      : (this.logs[rows.logs.at(run + 1)]?.table.timeUsecs(rows.firsts.at(run + 1)) ?? NaN);
  }

  /** Keeps one timestamp that is too late from delaying all following events. */
  lookAhead(): void {
    const { nextTime } = this;
    if (nextTime < this.timeUsecs) this.sortTime = nextTime - this.boot.aheadUsecs;
  }
}

export interface EventVisitor {
  readonly names: UserNames;
  visit(event: ReplayEvent): void;
}

/**
 * Merges the events of all boots by time, in steps. Within a boot, sequence numbers decide the
 * order; across HSMs it is only as accurate as the estimate of their clocks.
 * @param beforeUsecs the time of the last event already visited, Unix µs
 * @returns the time of the last event
 */
export function* visitInOrder(
  boots: readonly { readonly boot: ReplayBoot; readonly rows: RowRuns }[],
  logs: readonly RecordLog[],
  beforeUsecs: number,
  visitor: EventVisitor,
): Generator<undefined, number, undefined> {
  const cursors = boots.map(
    ({ boot, rows }) => new Cursor(boot, rows, logs, new EventReader(visitor.names)),
  );
  const heap = new MergeHeap(cursors);
  if (beforeUsecs === -Infinity) fillFirstTimes(cursors);
  const last = { usecs: beforeUsecs };
  while (heap.least !== undefined) {
    visitBatch(heap, last, visitor);
    yield;
  }
  return last.usecs;
}

/**
 * An event that was cut before its reboot counter is a boot of its own. It takes the first time of its HSM, or else
 * that of the cluster.
 */
function fillFirstTimes(cursors: readonly Cursor[]): void {
  const firsts = new Map<ReplayBoot['hsmEntry'], number>();
  for (const { boot, timeUsecs } of cursors) {
    if (timeUsecs < (firsts.get(boot.hsmEntry) ?? Infinity)) firsts.set(boot.hsmEntry, timeUsecs);
  }
  const earliest = firsts.size === 0 ? NaN : Math.min(...firsts.values());
  for (const cursor of cursors) {
    if (Number.isNaN(cursor.timeUsecs))
      cursor.timeUsecs = firsts.get(cursor.boot.hsmEntry) ?? earliest;
  }
}

/** A separate function, because loops run much slower inside generators. */
function visitBatch(heap: MergeHeap<Cursor>, last: { usecs: number }, visitor: EventVisitor): void {
  let { least: cursor, second } = heap;
  for (let visited = 0; visited < eventsPerStep && cursor !== undefined; visited++) {
    // The first event of a boot has none before it.
    const isAhead =
      cursor.timeUsecs > cursor.now &&
      last.usecs > 0 &&
      cursor.timeUsecs > last.usecs + maxAheadUsecs;
    if (Number.isNaN(cursor.timeUsecs) || isAhead) cursor.timeUsecs = last.usecs;
    last.usecs = cursor.timeUsecs;
    visitor.visit(cursor);
    cursor.next();
    if (!cursor.isDone && second?.isBefore(cursor) !== true) continue;
    cursor.lookAhead();
    heap.settle();
    ({ least: cursor, second } = heap);
  }
}

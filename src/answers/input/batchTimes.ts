import { tallyOf } from '../../log/table/pieceTally';
import { credibleUntilUsecs, type LogTimes } from '../../log/time/timeInput';
import type { Batch } from './eventBatch';
import type { EventTable } from '../../log/table/eventTable';

/** The earliest and latest time in the batches so far, Unix µs. Infinite while none had a time. */
export class BatchTimes implements LogTimes {
  firstUsecs = Infinity;
  lastUsecs = -Infinity;
  lastCredibleUsecs: number | undefined;
  private readonly credibleUntilUsecs: number;

  constructor(nowMs = Date.now()) {
    this.credibleUntilUsecs = credibleUntilUsecs(nowMs);
  }

  add(batch: Batch): void {
    if (batch.client === undefined) this.addTable(batch.table);
    else for (let row = 0; row < batch.length; row++) this.include(batch.timeUsecs(row));
  }

  addTable(table: EventTable): void {
    for (const { piece, rows } of table.parts()) {
      const { first, last } = tallyOf(piece, rows).times;
      this.include(first);
      this.include(last);
      if (first <= this.credibleUntilUsecs && last > this.credibleUntilUsecs)
        piece.times.subarray(0, rows).forEach((time) => this.include(time));
    }
  }

  private include(time: number): void {
    if (time < this.firstUsecs) this.firstUsecs = time;
    if (time > this.lastUsecs) this.lastUsecs = time;
    if (time <= this.credibleUntilUsecs && time > (this.lastCredibleUsecs ?? -Infinity))
      this.lastCredibleUsecs = time;
  }
}

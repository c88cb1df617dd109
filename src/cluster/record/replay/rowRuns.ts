import { IntegerList } from '../tables/columns';
import { type EventRefs, logOf, type EventRef, toEventRef, rowOf } from '../recordLog';

/** A list of events, stored as runs of consecutive rows: the log of one HSM is a single run. */
export class RowRuns {
  /** For each run: its log, first row and exclusive end. */
  readonly logs = new IntegerList();
  readonly firsts = new IntegerList();
  readonly ends = new IntegerList();
  /** The number of events. */
  length = 0;

  static of(refs: Iterable<EventRef>): RowRuns {
    const runs = new RowRuns();
    for (const ref of refs) runs.add(logOf(ref), rowOf(ref), rowOf(ref) + 1);
    return runs;
  }

  /** Adds the rows [first, end) of a log. */
  add(log: number, first: number, end: number): void {
    const last = this.logs.length - 1;
    this.length += end - first;
    if (last >= 0 && this.logs.at(last) === log && this.ends.at(last) === first) {
      this.ends.set(last, end);
      return;
    }
    this.logs.add(log);
    this.firsts.add(first);
    this.ends.add(end);
  }

  toRefs(): EventRefs {
    const refs = new Float64Array(this.length);
    for (let run = 0, at = 0; run < this.logs.length; run++) {
      const [log, end] = [this.logs.at(run), this.ends.at(run)];
      for (let row = this.firsts.at(run); row < end; row++) refs[at++] = toEventRef(log, row);
    }
    return refs as EventRefs;
  }

  /** Maps each event to the next wherever the log changes. `before` precedes the first event. */
  addContinuations(before: EventRef, continuations: Map<EventRef, EventRef>): void {
    for (let run = 0, last = before; run < this.logs.length; run++) {
      const log = this.logs.at(run);
      if (logOf(last) !== log) continuations.set(last, toEventRef(log, this.firsts.at(run)));
      last = toEventRef(log, this.ends.at(run) - 1);
    }
  }

  /** The rows, split wherever the log changes. */
  splitByLog(): readonly { readonly log: number; readonly rows: Uint32Array }[] {
    const rows = new Uint32Array(this.length);
    const parts = [];
    for (let run = 0, at = 0, from = 0; run < this.logs.length; run++) {
      const [log, end] = [this.logs.at(run), this.ends.at(run)];
      for (let row = this.firsts.at(run); row < end; row++) rows[at++] = row;
      if (this.logs.at(run + 1) === log) continue;
      parts.push({ log, rows: rows.subarray(from, at) });
      from = at;
    }
    return parts;
  }
}

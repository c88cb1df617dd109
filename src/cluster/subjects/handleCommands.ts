import { lastNotAbove } from '../../log/collections/binarySearch';
import { DistinctEvents, logIdentityOf, rowsWithout } from '../../log/ordering/distinctEvents';
import type { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import { toExactNumber } from '../../log/text/exactNumber';
import type { ClusterRecord } from '../record/clusterRecord';
import { logOf, rowOf, toEventRef, type EventRef } from '../record/recordLog';

/** An archive may have 100,000 short logs, where an index for each would cost more than it saves. */
const minIndexedRows = 64;

/**
 * The commands that name a handle, in time order. Each counts once, however many HSMs or overlapping
 * logs have it. They are stored in columns, as a key may have 100,000. A command is its index.
 */
export class HandleCommands {
  length = 0;
  logNumbers: Uint32Array;
  rows: Uint32Array;
  /** Unix µs. An event without a time has that of the one before it. */
  times: Float64Array;

  /**
   * @param kind a value of `RowKind`, because keys and certificates are numbered separately
   * @param logs by their numbers in the record
   */
  constructor(
    handle: bigint,
    kind: number,
    private readonly logs: ReadonlyMap<number, AuditLog>,
    private readonly record: ClusterRecord | undefined,
  ) {
    const found = Array.from(logs, ([number, log]) => ({ number, rows: findRows(log, handle) }));
    const capacity = found.reduce((sum, { rows }) => sum + rows.length, 0);
    this.logNumbers = new Uint32Array(capacity);
    this.rows = new Uint32Array(capacity);
    this.times = new Float64Array(capacity);
    for (const { number, rows } of found) this.addRows(number, rows, kind);
    if (this.isAscending() && (record?.hsms.length ?? 1) === 1) return;
    const order = this.dropRepeats(this.sortByTime());
    this.length = order.length;
    this.logNumbers = gather(this.logNumbers, order, new Uint32Array(this.length));
    this.rows = gather(this.rows, order, new Uint32Array(this.length));
    this.times = gather(this.times, order, new Float64Array(this.length));
  }

  logAt(logNumber = 0): AuditLog {
    const log = this.logs.get(logNumber);
    if (log === undefined) throw new RangeError(`no log ${logNumber}`);
    return log;
  }

  /** The command that an event records. For a duplicate, that is the last one up to its time. */
  find(event: EventRef): number {
    const { length, logNumbers, rows, times } = this;
    const original = this.record?.originalOf(logOf(event), rowOf(event)) ?? event;
    const [logNumber, row] = [logOf(original), rowOf(original)];
    const time =
      this.record?.redated.get(original) ?? orderUsecsOf(this.logAt(logNumber).table, row);
    const last = lastNotAbove(length, (at) => times[at] ?? 0, time);
    for (let at = last; times[at] === time; at--) {
      if (logNumbers[at] === logNumber && rows[at] === row) return at;
    }
    return Math.max(0, last);
  }

  private addRows(logNumber: number, rows: Uint32Array, kind: number): void {
    const { table } = this.logAt(logNumber);
    // The logs may have grown since the replay.
    const end = this.record ? (this.record.logs[logNumber]?.table.length ?? 0) : table.length;
    const redated = this.record?.redated.size ? this.record.redated : undefined;
    const repeats = this.record?.logs[logNumber]?.repeats;
    rows.forEach((row) => {
      if (row >= end || table.kind(row) !== kind || repeats?.has(row)) return;
      this.logNumbers[this.length] = logNumber;
      this.rows[this.length] = row;
      this.times[this.length++] =
        redated?.get(toEventRef(logNumber, row)) ?? orderUsecsOf(table, row);
    });
  }

  /** Strictly so, which also rules out duplicates. */
  private isAscending(): boolean {
    const { times, length } = this;
    for (let at = 1; at < length; at++) if ((times[at] ?? 0) <= (times[at - 1] ?? 0)) return false;
    return true;
  }

  /** A plain array, because its sort merges the runs that are already in order. */
  private sortByTime(): readonly number[] {
    const { times, length } = this;
    const order = new Array<number>(length);
    for (let at = 0; at < length; at++) order[at] = at;
    return order.sort((one, other) => Math.sign((times[one] ?? 0) - (times[other] ?? 0)) | 0);
  }

  private dropRepeats(order: readonly number[]): readonly number[] {
    const { record, logNumbers, rows, times } = this;
    // A record has found the duplicates without sequence numbers.
    const distinct = new DistinctEvents({ leavesUnnumbered: record !== undefined });
    const tiesWithNext = (at: number): boolean =>
      at >= 0 && at + 1 < order.length && times[order[at] ?? 0] === times[order[at + 1] ?? 0];
    return order.filter((index, at) => {
      const logNumber = logNumbers[index] ?? 0;
      const row = rows[index] ?? 0;
      if (tiesWithNext(at - 1) || tiesWithNext(at)) {
        const { name = '', isFetched } = record?.logs[logNumber] ?? {};
        const writer = logIdentityOf(name, isFetched);
        if (distinct.add(this.logAt(logNumber), writer, row, row + 1).length > 0) return false;
      }
      return record?.originalOf(logNumber, row) === undefined;
    });
  }
}

function findRows(log: AuditLog, handle: bigint): Uint32Array {
  if (log.length >= minIndexedRows) return log.lookups.onKey(handle);
  const exact = toExactNumber(handle);
  return rowsWithout(log.length, []).filter((row) => log.table.hasKey(row, (key) => key === exact));
}

function orderUsecsOf(table: EventTable, row: number): number {
  const time = table.timeUsecs(row);
  if (!Number.isNaN(time)) return time;
  const timed = table.timedRow(row);
  return timed < 0 ? -Infinity : table.timeUsecs(timed);
}

function gather<Column extends Uint32Array | Float64Array>(
  from: Column,
  order: readonly number[],
  to: Column,
): Column {
  for (let at = 0; at < order.length; at++) to[at] = from[order[at] ?? 0] ?? 0;
  return to;
}

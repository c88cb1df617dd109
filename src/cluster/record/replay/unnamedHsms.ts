import { guessedHsm, hsmIdIn } from '../../../log/syntax/hsmId';
import { partitionOf } from '../../../log/event/sessionHandle';
import { hasOtherPartition, sampleEvents } from './hsmSamples';
import { areOfOneHsm } from './singleHsm';
import { RowKind, type EventTable } from '../../../log/table/eventTable';
import { tallyOf } from '../../../log/table/pieceTally';
import type { RecordLog } from '../recordLog';
import { formatHex } from '../../../log/text/exactNumber';
import { growArray } from '../../../log/collections/typedArrays';

/** The events of one boot whose session handles share their first byte. */
interface PartitionRows {
  readonly partition: number;
  readonly rows: number[];
  /** The last sequence number. */
  last: number;
}

/**
 * Finds the HSMs of events that name none.
 *
 * If all other events of the log name the same stream, it is that one, unless the log is named
 * after an HSM itself.
 *
 * A log without any names may mix HSMs, as does text fetched from a whole cluster. In the known
 * samples, all session handles of an HSM share their first byte (the partition). Partitions count
 * as HSMs if each one's sequence numbers fit a single HSM and their union does not. Such a guessed
 * HSM is named after its partition: `hsm-0x7`.
 */
export class UnnamedHsms {
  /** By row. */
  private partitions = new Uint8Array(0);
  private rows = 0;
  private readonly streams = new Set<string>();
  private hasUnnamed = false;
  private known = 0;
  private switches = 0;
  /** The first row of each partition. */
  private readonly seen = new Map<number, number>();
  /** The names that were made up for the partitions of this log. */
  names: ReadonlySet<string | undefined> = new Set();
  /** The row count, partition count and result of the last check. */
  private lastCheck = { rows: 0, bytes: 0, areHsms: false };

  /**
   * Scans the new rows, in steps.
   * @param isAlone false if another log may have the same partitions; the names then include the log's
   * @returns the log with these HSM names, or unchanged if it needs none or cannot be separated
   */
  *assignNames(log: RecordLog, isAlone = true): Generator<undefined, RecordLog, undefined> {
    const { table, name, streamOf } = log;
    if (streamOf !== undefined) return log;
    let hasUnknown = false;
    while (this.rows < table.length) {
      if (this.read(table)) hasUnknown = true;
      yield;
    }
    const [stream] = this.streams;
    if (stream !== undefined) {
      const isOnly = this.hasUnnamed && this.streams.size === 1 && hsmIdIn(name) !== name;
      return isOnly ? { ...log, streamOf: () => stream } : log;
    }
    // A single HSM may change its partition at a restart, but does not switch back.
    if (this.seen.size < 2 || (!this.isInterleaved && !this.hasOverlap(table))) return log;
    const { rows, bytes } = this.lastCheck;
    if (hasUnknown || bytes !== this.seen.size || this.rows >= 2 * rows) {
      const keepsName = hsmIdIn(name) === name && !hasOtherPartition([...sampleEvents(table)]);
      const areAll = !keepsName && areHsms(table, this.partitions);
      this.lastCheck = { rows: this.rows, bytes: this.seen.size, areHsms: areAll };
    }
    if (!this.lastCheck.areHsms) return log;
    const names = Array.from({ length: 256 }, (_, byte) =>
      guessedHsm(formatHex(byte), isAlone ? undefined : name),
    );
    this.names = new Set(Array.from(this.seen.keys(), (byte) => names[byte]));
    return { ...log, streamOf: (row) => names[this.partitions[row] ?? 0] };
  }

  get isInterleaved(): boolean {
    return this.switches >= this.seen.size;
  }

  /** Whether two partitions go over the same time, or the same numbers of a boot, as in concatenated logs. */
  private hasOverlap(table: EventTable): boolean {
    const spans = [...this.seen.values()].map((first, at, firsts) => {
      const ends = [first, (firsts[at + 1] ?? table.length) - 1];
      const times = ends.map((row) => table.timeUsecs(row));
      const numbers = ends.map((row) => Number(table.exactSequence(row)));
      const [lowest, highest] = [Math.min(...numbers), Math.max(...numbers)];
      const boot = table.bootKey(first);
      return { boot, from: Math.min(...times), to: Math.max(...times), lowest, highest };
    });
    return spans.some((one) => {
      const middle = (one.from + one.to) / 2;
      return spans.some((other) => {
        if (other === one) return false;
        if (other.from < middle && middle < other.to) return true;
        return other.boot === one.boot && other.lowest <= one.lowest && one.lowest <= other.highest;
      });
    });
  }

  /**
   * Scans the new rows of one piece.
   * @returns whether any had no partition
   */
  private read(table: EventTable): boolean {
    let hasUnknown = false;
    const from = this.rows;
    const { piece, first, end } = table.partAt(from);
    if (piece === undefined) throw new RangeError(`no event ${from} of ${table.length}`);
    this.rows = end;
    const tally = tallyOf(piece, end - first);
    for (const stream of tally.streams) {
      if (stream === undefined) this.hasUnnamed = true;
      else this.streams.add(stream);
    }
    if (this.streams.size > 0) return false;
    if (table.length > this.partitions.length) {
      const length = Math.max(table.length, 2 * this.partitions.length);
      this.partitions = growArray(this.partitions, length);
    }
    const hasWide = tally.kinds.some(({ shape }) => shape.sessionHigh >= 0);
    for (let row = from; row < end; row++) {
      const own = partitionOf(
        (hasWide ? table.exactSession(row) : piece.sessions[row - first]) ?? 0,
      );
      this.partitions[row] = own;
      if (own === 0) hasUnknown = true;
      if (own === 0 || own === this.known) continue;
      if (this.known !== 0) this.switches++;
      this.known = own;
      if (!this.seen.has(own)) this.seen.set(own, row);
    }
    return hasUnknown;
  }
}

/**
 * Whether each partition is a separate HSM.
 * @param partitions by row; a missing one is filled in from the HSM whose sequence the row
 * continues
 */
function areHsms(table: EventTable, partitions: Uint8Array): boolean {
  const boots = new Map<string, PartitionRows[]>();
  for (let row = 0; row < table.length; row++) {
    if (table.kind(row) === RowKind.certificate) continue;
    const key = table.bootKey(row);
    let parts = boots.get(key);
    if (parts === undefined) boots.set(key, (parts = []));
    const sequence = Number(table.exactSequence(row));
    const own = partitions[row] ?? 0;
    let part = parts.find(
      ({ partition, last }) => partition === own || (own === 0 && sequence === last + 1),
    );
    if (part === undefined) {
      if (own === 0) return false;
      parts.push((part = { partition: own, rows: [], last: -1 }));
    }
    partitions[row] = part.partition;
    part.rows.push(row);
    part.last = sequence;
  }
  const areOne = (rows: readonly number[]): boolean =>
    areOfOneHsm(table, sortBySequence(table, rows));
  for (const parts of boots.values()) {
    if (parts.length > 1 && areOne(parts.flatMap(({ rows }) => rows))) return false;
    if (!parts.every(({ rows }) => areOne(rows))) return false;
  }
  return true;
}

function sortBySequence(table: EventTable, rows: readonly number[]): Uint32Array {
  const number = (row: number): number => Number(table.exactSequence(row));
  return Uint32Array.from(rows).sort((one, other) => number(one) - number(other) || one - other);
}

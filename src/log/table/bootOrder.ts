import { getOrAdd } from '../collections/maps';
import { partitionPoint } from '../collections/binarySearch';
import type { EventTable } from './eventTable';
import { toExactNumber, type ExactNumber } from '../text/exactNumber';
import { Postings } from './postings';

/** The events of each boot (stream and reboot counter), stably sorted by sequence number. */
export class BootOrder {
  private readonly boots: Postings<string>;
  private readonly sorted = new Map<string, Uint32Array>();

  constructor(private readonly table: EventTable) {
    this.boots = Postings.of(table.length, (row, add) => {
      if (table.exactSequence(row) !== undefined) add(table.bootKey(row));
    });
  }

  /** The rows of the boot that a row belongs to, by sequence number. */
  rowsOf(row: number): Uint32Array {
    const boot = this.table.bootKey(row);
    return getOrAdd(this.sorted, boot, () => this.sortBySequence(this.boots.of(boot)));
  }

  private sequence(row: number): ExactNumber {
    return this.table.exactSequence(row) ?? 0;
  }

  private sortBySequence(rows: Uint32Array): Uint32Array {
    let last: ExactNumber = 0;
    let isSorted = true;
    for (const row of rows) {
      const sequence = this.sequence(row);
      if (sequence < last) isSorted = false;
      last = sequence;
    }
    if (isSorted) return rows;
    const numbers = Array.from(rows, (row) => this.sequence(row));
    const order = Uint32Array.from(rows, (_, at) => at);
    order.sort((a, b) => {
      const first = numbers[a] ?? 0;
      const second = numbers[b] ?? 0;
      return first < second ? -1 : first > second ? 1 : a - b;
    });
    return order.map((at) => rows[at] ?? 0);
  }

  /** The first row with the next lower sequence number. */
  below(rows: Uint32Array, sequence: bigint): number | undefined {
    const before = rows[this.firstFrom(rows, toExactNumber(sequence)) - 1];
    return before === undefined ? undefined : rows[this.firstFrom(rows, this.sequence(before))];
  }

  private firstFrom(rows: Uint32Array, value: ExactNumber): number {
    return partitionPoint(rows.length, (index) => this.sequence(rows[index] ?? 0) < value);
  }
}

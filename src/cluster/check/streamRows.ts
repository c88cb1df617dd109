import { getOrAdd } from '../../log/collections/maps';
import { lastAtOrBefore } from '../../log/collections/binarySearch';
import { Has } from '../../log/scan/shape';
import type { TablePiece } from '../../log/scan/tablePiece';
import type { EventTable } from '../../log/table/eventTable';
import type { ExactNumber } from '../../log/text/exactNumber';
import { type CheckedKinds, EventPart } from './eventKinds';

/** Rows checked between yields: a fraction of a millisecond. */
export const checkedRowsPerStep = 2048;

/** Collects the rows at which time goes backwards, each with the row before it. */
export class TimeReversals {
  readonly rows: number[] = [];
  readonly before: number[] = [];
  private last = -Infinity;
  private lastRow = -1;

  /** @param timeUsecs NaN if the event has none, in which case it is skipped */
  add(row: number, timeUsecs: number): void {
    if (timeUsecs < this.last) {
      this.rows.push(row);
      this.before.push(this.lastRow);
    } else if (Number.isNaN(timeUsecs)) {
      return;
    }
    this.last = timeUsecs;
    this.lastRow = row;
  }
}

/** The events of one HSM boot: one reboot counter in one stream. */
export class BootRows {
  /** Run-length encoding: the first index, row and number of each consecutive run. Most boots are a single run. */
  private readonly firsts: number[] = [];
  private readonly rows: number[] = [];
  private readonly numbers: number[] = [];
  private nextRow = -1;
  length = 0;
  /** How often the sequence number rises or falls, in text order. */
  rises = 0;
  falls = 0;
  /** Indexes at which the sequence number does not increase by exactly one. */
  readonly jumps: number[] = [];
  readonly reversals = new TimeReversals();
  private next = NaN;

  constructor(
    readonly reboot: bigint | undefined,
    private readonly table: EventTable,
  ) {}

  add(row: number, sequence: ExactNumber, timeUsecs: number): void {
    const number = typeof sequence === 'number' ? sequence : Number(sequence);
    const index = this.length++;
    const isNext = number === this.next && number <= Number.MAX_SAFE_INTEGER;
    if (!isNext || row !== this.nextRow) {
      this.firsts.push(index);
      this.rows.push(row);
      this.numbers.push(number);
    }
    this.nextRow = row + 1;
    if (isNext) {
      this.rises++;
    } else {
      this.jumps.push(index);
      const step = index === 0 ? 0 : this.compare(index, index - 1);
      if (step > 0) this.rises++;
      else if (step < 0) this.falls++;
    }
    this.next = number + 1;
    this.reversals.add(row, timeUsecs);
  }

  /** The sequence number at `index` in text order; exact below 2^53. */
  number(index: number): number {
    return this.valueAt(this.numbers, index);
  }

  private valueAt(ofRuns: readonly number[], index: number): number {
    const run = lastAtOrBefore(this.firsts, index);
    return (ofRuns[run] ?? 0) + (index - (this.firsts[run] ?? 0));
  }

  /** Compares the sequence numbers at two indexes. */
  compare(one: number, other: number): number {
    const first = this.number(one);
    const second = this.number(other);
    if (first !== second || first <= Number.MAX_SAFE_INTEGER) return first - second;
    const a = this.sequence(one);
    const b = this.sequence(other);
    return a < b ? -1 : a > b ? 1 : 0;
  }

  row(index: number): number {
    return this.valueAt(this.rows, index);
  }

  sequence(index: number): bigint {
    return this.table.sequence(this.row(index)) ?? 0n;
  }

  /** The index of the event with the highest number. */
  get last(): number {
    if (this.isAscending) return this.length - 1;
    let last = 0;
    for (let index = 1; index < this.length; index++)
      if (this.compare(index, last) > 0) last = index;
    return last;
  }

  /** Whether every number is higher than the one before it in the text. */
  get isAscending(): boolean {
    return this.rises === this.length - 1;
  }

  /** Indexes, stably sorted by sequence number. */
  sortBySequence(): Uint32Array {
    const order = new Uint32Array(this.length);
    for (let index = 0; index < order.length; index++) order[index] = index;
    if (this.falls === 0) return order;
    if (this.falls === this.length - 1) return order.reverse();
    const numbers = new Float64Array(order).map((index) => this.number(index));
    return order.sort(
      (a, b) => (numbers[a] ?? 0) - (numbers[b] ?? 0) || this.compare(a, b) || a - b,
    );
  }
}

/** The audit events of one log stream, as far as the log names streams. */
export interface StreamRows {
  readonly stream: string | undefined;
  /** Sorted by reboot counter; a boot without one comes first. */
  readonly boots: readonly BootRows[];
  /** Rows without a reliable sequence number, ascending. */
  readonly unnumbered: readonly number[];
}

class StreamBuilder {
  readonly boots = new Map<bigint | undefined, BootRows>();
  readonly unnumbered: number[] = [];

  boot(reboot: bigint | undefined, table: EventTable): BootRows {
    return getOrAdd(this.boots, reboot, () => new BootRows(reboot, table));
  }

  build(stream: string | undefined): StreamRows {
    const boots = [...this.boots.values()].sort((a, b) =>
      Number((a.reboot ?? -1n) - (b.reboot ?? -1n)),
    );
    return { stream, boots, unnumbered: this.unnumbered };
  }
}

/**
 * Groups audit events by stream and boot. Certificate events have no sequence number and are left
 * out.
 * @param isOneStream whether to ignore the streams named in prefixes
 */
export function* groupRowsByStream(
  table: EventTable,
  kinds: CheckedKinds,
  isOneStream: boolean,
): Generator<undefined, readonly StreamRows[], undefined> {
  const streams = new Map<string | undefined, StreamBuilder>();
  const counters = countersOfKinds(kinds, table.length);
  const streamNamed = (name: string | undefined): StreamBuilder =>
    getOrAdd(streams, name, () => new StreamBuilder());
  const add = (
    { reboots, sequences, times, vocabulary }: TablePiece,
    rows: number,
    row: number,
  ): void => {
    let number = -1;
    let stream: StreamBuilder | undefined;
    let boot: BootRows | undefined;
    for (let at = 0; at < rows; at++, row++) {
      const counter = counters[kinds.number(row)] ?? Counter.none;
      if (counter === Counter.none) continue;
      if (stream === undefined || reboots[at] !== number) {
        number = reboots[at] ?? 0;
        stream = streamNamed(isOneStream ? undefined : vocabulary.boot(number)?.stream);
        boot = undefined;
      }
      if (counter === Counter.unreliable) {
        stream.unnumbered.push(row);
        continue;
      }
      boot ??= stream.boot(vocabulary.boot(number)?.counter, table);
      const sequence = counter === Counter.wide ? table.exactSequence(row) : sequences[at];
      boot.add(row, sequence ?? 0, times[at] ?? NaN);
    }
  };
  for (const { piece, rows, first } of table.parts()) {
    yield;
    add(piece, rows, first);
  }
  return Array.from(streams, ([name, gathered]) => gathered.build(name));
}

/** The type of a kind's sequence numbers; certificate events have none. */
const Counter = { none: 0, unreliable: 1, small: 2, wide: 3 } as const;

/** The parts printed after the counters. */
const afterCounters = EventPart.opcode | EventPart.commandType | EventPart.response;

/**
 * The `Counter` of each kind. If most events have lines after their counters, one without was
 * truncated and its counter may be missing digits.
 */
function countersOfKinds(kinds: CheckedKinds, events: number): readonly number[] {
  const isWhole = (parts: number): boolean =>
    (parts & EventPart.reboot) !== 0 && (parts & afterCounters) !== 0;
  let whole = 0;
  for (const { parts, count } of kinds.all.values()) if (isWhole(parts)) whole += count;
  const areUsuallyWhole = whole * 2 > events;
  const counters: number[] = [];
  for (const [number, { facts, parts }] of kinds.all) {
    const isReliable = (parts & EventPart.sequence) !== 0 && (!areUsuallyWhole || isWhole(parts));
    if (facts.isCertificate) counters[number] = Counter.none;
    else if (!isReliable) counters[number] = Counter.unreliable;
    else counters[number] = (facts.has & Has.wideSequence) === 0 ? Counter.small : Counter.wide;
  }
  return counters;
}

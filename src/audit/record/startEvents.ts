import { hsmIdIn } from '../event/hsmId';
import { areAsNamed, areOfOneHsm, fewestInRow } from '../subjects/hsmStarts';
import { Kind, type EventTable } from '../table/eventTable';
import { NumberList } from './numberList';
import { logOf, placeOf, rowOf, type Place, type RecordLog } from './recordLog';

/** The events of one start of an HSM, in the order in which it wrote them. */
export interface StartEvents {
  readonly hsm: string;
  readonly rebootCounter: bigint | undefined;
  /**
   * Whether one HSM wrote them all. Where several did, and the log does not say which, nothing of it follows from two
   * events together: neither a connection nor a gap.
   */
  readonly isOneHsm: boolean;
  /** Whether the events say their stream themselves. */
  readonly isNamed: boolean;
  readonly places: Float64Array;
  /** Of each event its sequence number, rounded above 2^53; one without a number is a little above the one before it. */
  readonly sequences: Float64Array;
}

/** By how much the place of an event without a number is above that of the one before it. */
const noNumber = 2 ** -20;

/** So many rows are sorted between two steps. */
const rowsOfStep = 8192;

class Start {
  readonly places = new NumberList();
  readonly sequences = new NumberList();
  isAscending = true;
  /** Whether each event has the number after that of the one before. */
  isWhole = true;
  private last = -1;

  constructor(
    readonly hsm: string,
    readonly rebootCounter: bigint | undefined,
    readonly isNamed: boolean,
  ) {}

  add(place: Place, sequence: number): void {
    if (sequence <= this.last) this.isAscending = false;
    if (sequence !== this.last + 1 && this.places.length > 0) this.isWhole = false;
    this.last = Number.isNaN(sequence) ? this.last + noNumber : sequence;
    this.places.add(place);
    this.sequences.add(this.last);
  }
}

/** What tells the starts of HSMs apart. */
export function startId(hsm: string, rebootCounter: bigint | undefined): string {
  return `${rebootCounter ?? ''} ${hsm}`;
}

/** What the HSM of an event is called. */
export function hsmOf({ table, name, streamOf }: RecordLog, row: number): string {
  return streamOf?.(row) ?? table.stream(row) ?? name;
}

/**
 * Sorts the events of logs by the start of the HSM that wrote them. Logs may overlap: an event that two of them hold
 * counts once. Events of certificate storage are left out, no HSM writes them. Goes on in steps.
 *
 * @param from of each log the first row to take
 */
export function* startEvents(
  logs: readonly RecordLog[],
  from: readonly number[],
): Generator<undefined, readonly StartEvents[], undefined> {
  const starts = new Map<string, Start>();
  for (const [log, recordLog] of logs.entries()) {
    for (let row = from[log] ?? 0; row < recordLog.table.length; row += rowsOfStep) {
      addRows(log, recordLog, row, starts);
      yield;
    }
  }
  return [...starts.values()].map((start) => inOrder(start, logs));
}

/** One step. */
function addRows(
  log: number,
  { table, name, streamOf }: RecordLog,
  from: number,
  starts: Map<string, Start>,
): void {
  let start: Start | undefined;
  let lastKey: string | undefined;
  let lastStream: string | undefined;
  const to = Math.min(table.length, from + rowsOfStep);
  for (let row = from; row < to; row++) {
    if (table.kind(row) === Kind.certificate) continue;
    const key = table.startKey(row);
    const stream = streamOf?.(row);
    if (start === undefined || key !== lastKey || stream !== lastStream) {
      lastKey = key;
      lastStream = stream;
      const named = stream ?? table.stream(row);
      const hsm = named ?? name;
      const rebootCounter = table.rebootCounter(row);
      const id = startId(hsm, rebootCounter);
      start = starts.get(id);
      if (start === undefined) {
        // An event that was cut before its opcode may have lost digits, and proves no restart.
        if (row > 0 && table.opcode(row) === undefined) continue;
        start = new Start(hsm, rebootCounter, named !== undefined);
        starts.set(id, start);
      }
    }
    start.add(placeOf(log, row), Number(table.exactSequence(row)));
  }
}

function inOrder(start: Start, logs: readonly RecordLog[]): StartEvents {
  const { hsm, rebootCounter, isNamed } = start;
  const places = start.places.values();
  const sequences = start.sequences.values();
  if (start.isAscending) {
    const isOneHsm = isOfOneHsm(start, places, logs);
    return { hsm, rebootCounter, places, sequences, isOneHsm, isNamed };
  }
  const tableOf = (index: number): EventTable | undefined => logs[logOf(places[index] ?? 0)]?.table;
  const time = (index: number): number => tableOf(index)?.time(rowOf(places[index] ?? 0)) ?? NaN;
  const opcode = (index: number): string | undefined =>
    tableOf(index)?.opcode(rowOf(places[index] ?? 0));
  const order = Uint32Array.from(places, (_, index) => index);
  order.sort(
    (one, other) =>
      (sequences[one] ?? 0) - (sequences[other] ?? 0) || time(one) - time(other) || one - other,
  );
  const all = Float64Array.from(order, (index) => places[index] ?? 0);
  const isOneHsm = isOfOneHsm(start, all, logs);
  if (!isOneHsm) order.sort((one, other) => time(one) - time(other) || one - other);
  // The same number at the same time is the same event, of logs that overlap or of one that holds it twice.
  const kept = order.filter((index, at) => {
    const before = order[at - 1];
    return (
      before === undefined ||
      sequences[index] !== sequences[before] ||
      time(index) !== time(before) ||
      opcode(index) !== opcode(before)
    );
  });
  return {
    hsm,
    rebootCounter,
    isOneHsm,
    isNamed,
    places: Float64Array.from(kept, (index) => places[index] ?? 0),
    sequences: Float64Array.from(kept, (index) => sequences[index] ?? 0),
  };
}

/**
 * Whether one HSM wrote the events of a start: surely where they say their stream. A log that is named for an HSM is
 * taken for its log as long as nothing speaks against it.
 */
function isOfOneHsm(start: Start, places: Float64Array, logs: readonly RecordLog[]): boolean {
  if (start.isNamed || (start.isWhole && places.length >= fewestInRow)) return true;
  const areOne = hsmIdIn(start.hsm) === start.hsm ? areAsNamed : areOfOneHsm;
  let from = 0;
  while (from < places.length) {
    const log = logOf(places[from] ?? 0);
    let to = from + 1;
    while (to < places.length && logOf(places[to] ?? 0) === log) to++;
    const table = logs[log]?.table;
    const rows = new Uint32Array(places.subarray(from, to).map(rowOf));
    if (table !== undefined && !areOne(table, rows)) return false;
    from = to;
  }
  return true;
}

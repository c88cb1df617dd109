import { getOrAdd } from '../../../log/maps';
import { hsmIdIn } from '../../../log/event/hsmId';
import type { Steps } from '../../../log/slices';
import { areAsNamed, areOfOneHsmInSteps, minConsecutive } from '../../subjects/hsmStarts';
import type { EventTable } from '../../../log/table/eventTable';
import { type EventRefs, logOf, noEvent, type RecordLog, rowOf } from '../recordLog';
import { RowRuns } from './rowRuns';
import { StartReader } from './startReader';

/** The events of one boot of an HSM, in the order written. */
export interface StartEvents {
  readonly hsm: string;
  readonly rebootCounter: bigint | undefined;
  /** Whether one HSM wrote them all. If not, neither connections nor gaps can be inferred. */
  readonly isOneHsm: boolean;
  /** Whether the events carry their log stream. */
  readonly isNamed: boolean;
  /** The number of its first log that is not a copy. */
  readonly originalLog: number | undefined;
  /** Whether any event is a CN_CLOSE_SESSION. */
  readonly closesSessions: boolean;
  readonly rows: RowRuns;
  /** If the sequence numbers restart here although the HSM has not: the time of the first event, Unix µs. */
  readonly since?: number | undefined;
}

/** The increment for an event without a sequence number. */
const noNumber = 2 ** -20;

/** An event's sort position: its sequence number, or just after the previous event if that is NaN. */
export function sequenceAfter(before: number, own: number): number {
  return Number.isNaN(own) ? before + noNumber : own;
}

const rowsPerStep = 8192;

/** An event is compared with at most this many others that have its number and time. */
const maxTies = 32;

class Start {
  readonly rows = new RowRuns();
  originalLog: number | undefined;
  /** As in that log. */
  isNamed = false;
  isAscending = true;
  /** Whether the sequence numbers are consecutive. */
  isWhole = true;
  closesSessions = false;
  readonly renumbered = undefined;
  private last = -1;

  constructor(
    readonly hsm: string,
    readonly rebootCounter: bigint | undefined,
  ) {}

  addSequence(sequence: number): void {
    if (sequence <= this.last) this.isAscending = false;
    if (sequence !== this.last + 1 && this.last !== -1) this.isWhole = false;
    this.last = sequenceAfter(this.last, sequence);
  }
}

export function startId(hsm: string, rebootCounter: bigint | undefined): string {
  return `${rebootCounter ?? ''} ${hsm}`;
}

/** The name of an event's HSM. */
export function hsmOf({ table, name, streamOf }: RecordLog, row: number): string {
  return streamOf?.(row) ?? table.stream(row) ?? name;
}

/**
 * Groups events by HSM boot, in steps. Drops duplicates from overlapping logs, and certificate
 * storage events, which no HSM writes.
 * @param from the first row to read in each log
 */
export function* startEvents(
  logs: readonly RecordLog[],
  from: readonly number[],
): Steps<readonly StartEvents[]> {
  const starts = new Map<string, Start>();
  for (const [log, recordLog] of logs.entries()) {
    const reader = new StartReader(recordLog, (row) => startOf(recordLog, log, row, starts));
    for (let row = from[log] ?? 0; row < recordLog.table.length; row += rowsPerStep) {
      addRows(log, reader, row, Math.min(recordLog.table.length, row + rowsPerStep));
      yield;
    }
  }
  const all: StartEvents[] = [];
  for (const start of starts.values()) {
    if (start.rows.length > 0) all.push(...(yield* inOrder(start, logs)));
  }
  return all;
}

function addRows(log: number, reader: StartReader<Start>, from: number, to: number): void {
  const { fields } = reader;
  let current: Start | undefined;
  let first = from;
  for (let row = from; row < to; row++) {
    reader.moveTo(row);
    let start = fields.facts.isCertificate ? undefined : reader.start;
    if (start !== current) {
      current?.rows.add(log, first, row);
      // An event truncated before its opcode may have lost digits, so it does not prove a restart.
      if (start?.rows.length === 0 && row > 0 && fields.table.opcode(row) === undefined)
        start = undefined;
      current = start;
      first = row;
    }
    if (start === undefined) continue;
    start.addSequence(fields.sequence);
    if (fields.facts.command === 'close-session') start.closesSessions = true;
  }
  current?.rows.add(log, first, to);
}

function startOf(
  { table, name, streamOf, isCopy }: RecordLog,
  log: number,
  row: number,
  starts: Map<string, Start>,
): Start {
  const named = streamOf?.(row) ?? table.stream(row);
  const rebootCounter = table.rebootCounter(row);
  const id = startId(named ?? name, rebootCounter);
  const start = getOrAdd(starts, id, () => new Start(named ?? name, rebootCounter));
  if (!isCopy && start.originalLog === undefined) {
    start.originalLog = log;
    start.isNamed = named !== undefined;
  }
  return start;
}

function* inOrder(start: Start, logs: readonly RecordLog[]): Steps<readonly StartEvents[]> {
  const { hsm, rebootCounter, isNamed, originalLog, closesSessions, rows } = start;
  if (start.isAscending) {
    const isOneHsm = yield* isOfOneHsm(start, rows, logs);
    return [{ hsm, rebootCounter, isOneHsm, isNamed, originalLog, closesSessions, rows }];
  }
  const places = rows.places();
  let last = -1;
  const sequences = places.map((place) => {
    const own = logs[logOf(place)]?.table.exactSequence(rowOf(place));
    return (last = sequenceAfter(last, Number(own)));
  });
  const rowsOf = (indexes: Uint32Array): RowRuns =>
    RowRuns.of(new Float64Array(indexes).map((index) => places[index] ?? 0) as EventRefs);
  const tableOf = (index: number): EventTable | undefined =>
    logs[logOf(places[index] ?? noEvent)]?.table;
  const time = (index: number): number =>
    tableOf(index)?.time(rowOf(places[index] ?? noEvent)) ?? NaN;
  const opcode = (index: number): string | undefined =>
    tableOf(index)?.opcode(rowOf(places[index] ?? noEvent));
  const byTime = (one: number, other: number): number => time(one) - time(other) || one - other;
  const byNumber = (one: number, other: number): number =>
    (sequences[one] ?? 0) - (sequences[other] ?? 0) || byTime(one, other);
  const sorted = new Uint32Array(places.length).map((_, index) => index).sort(byNumber);
  // Drop duplicates: same sequence number, time and opcode.
  const all = sorted.filter((index, at) => {
    for (let earlier = at - 1; earlier >= Math.max(0, at - maxTies); earlier--) {
      const other = sorted[earlier] ?? 0;
      if (sequences[index] !== sequences[other] || time(index) !== time(other)) break;
      if (opcode(index) === opcode(other)) return false;
    }
    return true;
  });
  start.isWhole = all.every((index, at) => sequences[index] === (sequences[all[0] ?? 0] ?? 0) + at);
  // Each file may fit one HSM, while two of them give one number to different events.
  const areReused = all.some(
    (index, at) =>
      at > 0 &&
      sequences[index] === sequences[all[at - 1] ?? 0] &&
      time(index) > time(all[at - 1] ?? 0),
  );
  const isKnown = isNamed || hsmIdIn(hsm) === hsm;
  const runs = isKnown && areReused ? numberingRuns(all.toSorted(byTime), sequences) : [all];
  const sinces = runs.map(([first = 0], at) => (at === 0 ? undefined : time(first)));
  let isOneHsm = isKnown || !areReused;
  for (const run of runs)
    isOneHsm &&= yield* isOfOneHsm(start, rowsOf(run === all ? run : run.sort(byNumber)), logs);
  return (isOneHsm ? runs : [all.sort(byTime)]).map((order, number) => {
    const since = sinces[number];
    return {
      hsm,
      rebootCounter,
      isOneHsm,
      isNamed,
      originalLog,
      closesSessions,
      rows: rowsOf(order),
      since,
    };
  });
}

/** More restarts of the numbering than this suggest several HSMs. */
const maxRuns = 8;

/**
 * Cuts events where their sequence numbers restart: they fall, and stay lower for a while.
 * @param order indexes of `sequences`, in time order
 */
function numberingRuns(order: Uint32Array, sequences: Float64Array): readonly Uint32Array[] {
  const firsts = [0];
  let highest = -1;
  const isLower = (index: number): boolean => (sequences[index] ?? 0) < highest;
  for (const [at, index] of order.entries()) {
    const restarts = isLower(index) && order.subarray(at, at + minConsecutive).every(isLower);
    if (restarts) firsts.push(at);
    highest = Math.max(restarts ? -1 : highest, sequences[index] ?? 0);
  }
  if (firsts.length > maxRuns) return [order];
  return firsts.map((first, run) => order.subarray(first, firsts[run + 1]));
}

/**
 * Whether one HSM wrote all events of a boot. This is certain if they carry their stream. A log
 * named after an HSM is trusted unless its events contradict that.
 */
function* isOfOneHsm(start: Start, all: RowRuns, logs: readonly RecordLog[]): Steps<boolean> {
  if (start.isNamed || (start.isWhole && all.length >= minConsecutive)) return true;
  const areOne = hsmIdIn(start.hsm) === start.hsm ? areAsNamed : areOfOneHsmInSteps;
  for (const { log, rows } of all.byLog()) {
    const table = logs[log]?.table;
    if (table !== undefined && !(yield* areOne(table, rows))) return false;
  }
  return true;
}

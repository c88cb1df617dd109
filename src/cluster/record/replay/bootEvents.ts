import { getOrAdd } from '../../../log/collections/maps';
import { hsmIdIn } from '../../../log/syntax/hsmId';
import type { Steps } from '../../../log/collections/slices';
import { fitNamedHsm, areOfOneHsmInSteps, minConsecutive } from './singleHsm';
import type { EventTable } from '../../../log/table/eventTable';
import { type EventRefs, logOf, noEvent, type RecordLog, rowOf } from '../recordLog';
import { RowRuns } from './rowRuns';
import { mergeByTime, sortRowsByTime, printedUsecsOf, splitOffLoose } from './unnumberedOrder';
import { BootReader } from './bootReader';

/** The events of one boot of an HSM, in the order written. */
export interface BootEvents {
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
  readonly sinceUsecs?: number | undefined;
}

/** The increment for an event without a sequence number. */
const unnumberedStep = 2 ** -20;

/** An event's sort position: its sequence number, or just after the previous event if that is NaN. */
export function sequenceAfter(before: number, own: number): number {
  return Number.isNaN(own) ? before + unnumberedStep : own;
}

const rowsPerStep = 8192;

/** An event is compared with at most this many others that have its number and time. */
const maxTies = 32;

class BootBuilder {
  rows = new RowRuns();
  originalLog: number | undefined;
  /** As in that log. */
  isNamed = false;
  isAscending = true;
  /** Whether the sequence numbers are consecutive. */
  isWhole = true;
  closesSessions = false;
  hasNumber = false;
  lacksNumber = false;
  readonly renumbered = undefined;
  private last = -1;

  constructor(
    readonly hsm: string,
    readonly rebootCounter: bigint | undefined,
  ) {}

  addSequence(sequence: number): void {
    if (Number.isNaN(sequence)) this.lacksNumber = true;
    else this.hasNumber = true;
    if (sequence <= this.last) this.isAscending = false;
    if (sequence !== this.last + 1 && this.last !== -1) this.isWhole = false;
    this.last = sequenceAfter(this.last, sequence);
  }

  replaceRows(rows: RowRuns, logs: readonly RecordLog[]): void {
    this.rows = rows;
    this.isAscending = this.isWhole = true;
    this.last = -1;
    for (const ref of rows.toRefs())
      this.addSequence(Number(logs[logOf(ref)]?.table.exactSequence(rowOf(ref))));
  }
}

export function bootId(hsm: string, rebootCounter: bigint | undefined): string {
  return `${rebootCounter ?? ''} ${hsm}`;
}

/** The name of an event's HSM. */
export function hsmOfRow({ table, name, streamOf }: RecordLog, row: number): string {
  return streamOf?.(row) ?? table.stream(row) ?? name;
}

/**
 * Groups events by HSM boot, in steps. Drops duplicates from overlapping logs, and certificate
 * storage events, which no HSM writes.
 * @param from the first row to read in each log
 */
export function* groupEventsByBoot(
  logs: readonly RecordLog[],
  from: readonly number[],
): Steps<readonly BootEvents[]> {
  const boots = new Map<string, BootBuilder>();
  for (const [log, recordLog] of logs.entries()) {
    const reader = new BootReader(recordLog, (row) => getOrAddBoot(recordLog, log, row, boots));
    for (let row = from[log] ?? 0; row < recordLog.table.length; row += rowsPerStep) {
      const to = Math.min(recordLog.table.length, row + rowsPerStep);
      addRows(log, reader, row, to, recordLog.repeats);
      yield;
    }
  }
  const all: BootEvents[] = [];
  for (const boot of boots.values()) {
    const sort = boot.hasNumber && boot.lacksNumber ? sortPartlyNumbered : sortBootEvents;
    if (boot.rows.length > 0) all.push(...(yield* sort(boot, logs)));
  }
  return all;
}

function addRows(
  log: number,
  reader: BootReader<BootBuilder>,
  from: number,
  to: number,
  repeats: RecordLog['repeats'],
): void {
  const { fields } = reader;
  let current: BootBuilder | undefined;
  let first = from;
  for (let row = from; row < to; row++) {
    reader.moveTo(row);
    let boot = fields.facts.isCertificate || repeats?.has(row) ? undefined : reader.boot;
    if (boot !== current) {
      current?.rows.add(log, first, row);
      // An event truncated before its opcode may have lost digits, so it does not prove a restart.
      if (boot?.rows.length === 0 && row > 0 && fields.table.opcode(row) === undefined)
        boot = undefined;
      current = boot;
      first = row;
    }
    if (boot === undefined) continue;
    boot.addSequence(fields.sequence);
    if (fields.facts.command === 'close-session') boot.closesSessions = true;
  }
  current?.rows.add(log, first, to);
}

function getOrAddBoot(
  { table, name, streamOf, isCopy }: RecordLog,
  log: number,
  row: number,
  boots: Map<string, BootBuilder>,
): BootBuilder {
  const named = streamOf?.(row) ?? table.stream(row);
  const rebootCounter = table.rebootCounter(row);
  const id = bootId(named ?? name, rebootCounter);
  const boot = getOrAdd(boots, id, () => new BootBuilder(named ?? name, rebootCounter));
  if (!isCopy && boot.originalLog === undefined) {
    boot.originalLog = log;
    boot.isNamed = named !== undefined;
  }
  return boot;
}

/** Sorts the events that have numbers, and fits in the others by their times. */
function* sortPartlyNumbered(
  boot: BootBuilder,
  logs: readonly RecordLog[],
): Steps<readonly BootEvents[]> {
  const { placed, loose } = splitOffLoose(boot.rows, logs);
  if (loose.length === 0) return yield* sortBootEvents(boot, logs);
  boot.replaceRows(placed, logs);
  yield;
  const runs = yield* sortBootEvents(boot, logs);
  const refs = [...sortRowsByTime(loose, logs).toRefs()];
  return runs.map((run, at) => {
    const from = run.sinceUsecs ?? -Infinity;
    const to = runs[at + 1]?.sinceUsecs ?? Infinity;
    const own = refs.filter(
      (ref) => printedUsecsOf(ref, logs) >= from && printedUsecsOf(ref, logs) < to,
    );
    return { ...run, rows: mergeByTime(run.rows, own, logs) };
  });
}

function* sortBootEvents(
  boot: BootBuilder,
  logs: readonly RecordLog[],
): Steps<readonly BootEvents[]> {
  const { hsm, rebootCounter, isNamed, originalLog, closesSessions } = boot;
  const rows = boot.hasNumber ? boot.rows : sortRowsByTime(boot.rows, logs);
  if (boot.isAscending) {
    const isOneHsm = yield* isOfOneHsm(boot, rows, logs);
    return [{ hsm, rebootCounter, isOneHsm, isNamed, originalLog, closesSessions, rows }];
  }
  const refs = rows.toRefs();
  let last = -1;
  const sequences = refs.map((ref) => {
    const own = logs[logOf(ref)]?.table.exactSequence(rowOf(ref));
    return (last = sequenceAfter(last, Number(own)));
  });
  const rowsOf = (indexes: Uint32Array): RowRuns =>
    RowRuns.of(new Float64Array(indexes).map((index) => refs[index] ?? 0) as EventRefs);
  const tableOf = (index: number): EventTable | undefined =>
    logs[logOf(refs[index] ?? noEvent)]?.table;
  const time = (index: number): number =>
    tableOf(index)?.timeUsecs(rowOf(refs[index] ?? noEvent)) ?? NaN;
  const opcode = (index: number): string | undefined =>
    tableOf(index)?.opcode(rowOf(refs[index] ?? noEvent));
  const byTime = (one: number, other: number): number => time(one) - time(other) || one - other;
  const byNumber = (one: number, other: number): number =>
    (sequences[one] ?? 0) - (sequences[other] ?? 0) || byTime(one, other);
  const sorted = new Uint32Array(refs.length).map((_, index) => index).sort(byNumber);
  // Drop duplicates: same sequence number, time and opcode.
  const all = sorted.filter((index, at) => {
    for (let earlier = at - 1; earlier >= Math.max(0, at - maxTies); earlier--) {
      const other = sorted[earlier] ?? 0;
      if (sequences[index] !== sequences[other] || time(index) !== time(other)) break;
      if (opcode(index) === opcode(other)) return false;
    }
    return true;
  });
  boot.isWhole = all.every((index, at) => sequences[index] === (sequences[all[0] ?? 0] ?? 0) + at);
  // Each file may fit one HSM, while two of them give one number to different events.
  const areReused = all.some(
    (index, at) =>
      at > 0 &&
      sequences[index] === sequences[all[at - 1] ?? 0] &&
      time(index) > time(all[at - 1] ?? 0),
  );
  const isKnown = isNamed || hsmIdIn(hsm) === hsm;
  const runs = isKnown && areReused ? splitAtRenumbering(all.toSorted(byTime), sequences) : [all];
  const sinces = runs.map(([first = 0], at) => (at === 0 ? undefined : time(first)));
  let isOneHsm = isKnown || !areReused;
  for (const run of runs)
    isOneHsm &&= yield* isOfOneHsm(boot, rowsOf(run === all ? run : run.sort(byNumber)), logs);
  return (isOneHsm ? runs : [all.sort(byTime)]).map((order, number) => {
    const sinceUsecs = sinces[number];
    return {
      hsm,
      rebootCounter,
      isOneHsm,
      isNamed,
      originalLog,
      closesSessions,
      rows: rowsOf(order),
      sinceUsecs,
    };
  });
}

/** More restarts of the numbering than this suggest several HSMs. */
const maxRuns = 8;

/**
 * Cuts events where their sequence numbers restart: they fall, and stay lower for a while.
 * @param order indexes of `sequences`, in time order
 */
function splitAtRenumbering(order: Uint32Array, sequences: Float64Array): readonly Uint32Array[] {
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
function* isOfOneHsm(boot: BootBuilder, all: RowRuns, logs: readonly RecordLog[]): Steps<boolean> {
  if (boot.isNamed || (boot.isWhole && all.length >= minConsecutive)) return true;
  const areOne = hsmIdIn(boot.hsm) === boot.hsm ? fitNamedHsm : areOfOneHsmInSteps;
  for (const { log, rows } of all.splitByLog()) {
    const table = logs[log]?.table;
    if (table !== undefined && !(yield* areOne(table, rows))) return false;
  }
  return true;
}

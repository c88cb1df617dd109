import { addTo, getOrAdd } from '../collections/maps';
import type { Steps } from '../collections/slices';
import type { TablePiece } from '../scan/tablePiece';
import type { AuditLog } from '../table/auditLog';
import type { EventTable } from '../table/eventTable';
import { tallyOf } from '../table/pieceTally';
import { msToUsecs, usecsToMs } from '../time/units';
import { isUnnumbered, isUnnumberedRow, logIdentityOf } from './distinctEvents';
import { readEventValues, readImpliedValues, type Values } from './eventValues';

/** A log, or a batch of one. */
export interface ComparedPart {
  readonly table: EventTable;
  /** See `readEventValues`. */
  readonly log?: AuditLog | undefined;
  /** The same for all batches of a file. */
  readonly file: number;
  /** The stream of its events that name none, if that is known. */
  readonly stream: string | undefined;
}

/** An event without a sequence number. */
interface Row {
  readonly part: ComparedPart;
  readonly row: number;
  /** Shared by consecutive rows of one file and millisecond. They are different events, however alike. */
  readonly run: number;
}

/** When and where an event was logged. */
interface Origin {
  readonly timeUsecs: number;
  readonly stream: string | undefined;
}

/** An event that may stand for rows. It is a copy of what it says, so that its batch need not be kept. */
interface Original extends Origin {
  readonly implied: readonly Values[];
}

interface NumberedEvent extends Original {
  readonly file: number;
  readonly identity: string;
}

/** About a millisecond of work. */
const rowsPerStep = 512;

/**
 * Finds the events without sequence numbers that are duplicates, as when a query's result is read beside the log. A row
 * is one if a numbered event of another file, or a row of another run, says all that it says. An event stands for only
 * one row of each run, so two commands in the same millisecond stay two.
 *
 * Call `addRows` for every part, then `addNumbered` for every part, and then `find`.
 */
export class UnnumberedRepeats {
  /** The files that have such rows. */
  readonly files = new Set<number>();
  /** By Unix ms, because CloudWatch gives no finer times. */
  private readonly rows = new Map<number, Row[]>();
  /** The numbered events of those milliseconds. */
  private readonly numbered = new Map<number, NumberedEvent[]>();
  private firstMs = Infinity;
  private lastMs = -Infinity;
  private latest = { file: -1, ms: NaN, run: 0 };

  *addRows(part: ComparedPart): Steps<void> {
    const { table } = part;
    for (const { piece, rows, first } of table.parts()) {
      if (!hasUnnumbered(piece, rows)) continue;
      for (let row = first; row < first + rows; row++) this.addRow(part, row);
      yield;
    }
  }

  private addRow(part: ComparedPart, row: number): void {
    const { file, table } = part;
    if (!isUnnumberedRow(table, row)) return;
    const ms = msOf(table.timeUsecs(row));
    const { latest } = this;
    if (file !== latest.file || ms !== latest.ms) this.latest = { file, ms, run: latest.run + 1 };
    addTo(this.rows, ms, { part, row, run: this.latest.run });
    this.files.add(file);
    this.firstMs = Math.min(this.firstMs, ms);
    this.lastMs = Math.max(this.lastMs, ms);
  }

  /** Whether the numbered events of a file can stand for any row. */
  needs(file: number): boolean {
    return this.files.size > (this.files.has(file) ? 1 : 0);
  }

  *addNumbered(part: ComparedPart): Steps<void> {
    if (!this.needs(part.file)) return;
    const { table } = part;
    for (const { piece, rows, first } of table.parts()) {
      const { times } = tallyOf(piece, rows);
      if (msOf(times.first) > this.lastMs || msOf(times.last) < this.firstMs) continue;
      for (let row = first; row < first + rows; row++)
        if (this.rows.has(msOf(table.timeUsecs(row)))) this.addEvent(part, row);
      yield;
    }
  }

  private addEvent(part: ComparedPart, row: number): void {
    const { table, log, file } = part;
    const sequence = table.exactSequence(row);
    if (sequence === undefined) return;
    const { timeUsecs, stream } = readOrigin(part, row);
    const identity = [sequence, table.exactSession(row), table.opcode(row)].join();
    const implied = readImpliedValues(table, row, log);
    addTo(this.numbered, msOf(timeUsecs), { timeUsecs, stream, implied, file, identity });
  }

  /** The duplicates in each part that has any. */
  *find(): Steps<ReadonlyMap<ComparedPart, ReadonlySet<number>>> {
    const repeats = new Map<ComparedPart, Set<number>>();
    let work = 0;
    for (const [ms, rows] of this.rows) {
      const events = this.numbered.get(ms) ?? [];
      if (events.length > 0 || rows[0]?.run !== rows.at(-1)?.run) {
        for (const { part, row } of findRepeatsAmong(rows, events))
          getOrAdd(repeats, part, () => new Set()).add(row);
      }
      if (++work % rowsPerStep === 0) yield;
    }
    return repeats;
  }
}

interface WholeLog extends Pick<ComparedPart, 'table' | 'log'> {
  readonly name: string;
  readonly isFetched?: boolean;
}

type Repeats = readonly (ReadonlySet<number> | undefined)[];

/** The latest result, by the first table of its logs. One answer asks for it several times. */
const results = new WeakMap<
  EventTable,
  { readonly inputs: readonly unknown[]; readonly repeats: Repeats }
>();

/** The duplicates without sequence numbers in each of some logs. */
export function* findUnnumberedRepeats(logs: readonly WholeLog[]): Steps<Repeats> {
  const parts = logs.map(({ table, log, name, isFetched }, file) => {
    return { table, log, file, stream: logIdentityOf(name, isFetched).isStream ? name : undefined };
  });
  if (parts[0] === undefined) return [];
  const inputs = parts.flatMap(({ table, log, stream }) => [table, table.length, log, stream]);
  const known = results.get(parts[0].table);
  if (known?.inputs.length === inputs.length && known.inputs.every((one, at) => one === inputs[at]))
    return known.repeats;
  const finder = new UnnumberedRepeats();
  for (const part of parts) yield* finder.addRows(part);
  for (const part of parts) yield* finder.addNumbered(part);
  const found = yield* finder.find();
  const repeats = parts.map((part) => found.get(part));
  if (finder.files.size > 0) results.set(parts[0].table, { inputs, repeats });
  return repeats;
}

/** The logs, each with its `repeats` if it has any. */
export function* withRepeats<
  Log extends WholeLog & { readonly repeats?: ReadonlySet<number> | undefined },
>(logs: readonly Log[]): Steps<readonly Log[]> {
  const all = yield* findUnnumberedRepeats(logs);
  return logs.map((log, at) => (all[at] === log.repeats ? log : { ...log, repeats: all[at] }));
}

export function hasUnnumbered(piece: TablePiece, rows: number): boolean {
  return tallyOf(piece, rows).kinds.some(({ shape }) => isUnnumbered(shape.facts));
}

interface StatedRow extends Row, Origin {
  readonly printed: Values;
  /** Its values as one text. */
  readonly said: string;
}

/** Finds the duplicates among the rows of one millisecond. The rows that say most go first, so they are the ones kept. */
function findRepeatsAmong(all: readonly Row[], events: readonly NumberedEvent[]): ReadonlySet<Row> {
  const rows = all.map(readRow).sort((one, other) => countFacts(other) - countFacts(one));
  /** For each set of fields that some row has: one such row. */
  const forms = new Map(rows.map(({ printed }) => [toFieldBits(printed), printed]));
  /** The rows that are still undecided: by their values, then by their run. The first of each is last. */
  const open = new Map<string, Map<number, StatedRow[]>>();
  for (const row of rows.toReversed()) {
    const byRun = getOrAdd(open, row.said, () => new Map());
    addTo(byRun, row.run, row);
  }
  const repeats = new Set<StatedRow>();
  const takeRepeats = (event: Original, isOwn: (row: Row) => boolean): void => {
    const served = new Set<number>();
    for (const said of restate(event, forms)) {
      const byRun = open.get(said);
      for (const [run, own] of byRun ?? []) {
        if (served.has(run) || own.slice(0, 1).some(isOwn)) continue;
        const at = own.findLastIndex((row) => maybeSame(event, row));
        for (const row of at < 0 ? [] : own.splice(at, 1)) repeats.add(row);
        if (at >= 0) served.add(run);
        if (own.length === 0) byRun?.delete(run);
      }
    }
  };
  // Of an event that several logs have, only the first copy counts, as in every answer.
  const firsts = new Map<string, Origin[]>();
  for (const event of events) {
    if (firsts.get(event.identity)?.some(({ stream }) => agree(stream, event.stream))) continue;
    addTo(firsts, event.identity, event);
    takeRepeats(event, ({ part }) => part.file === event.file);
  }
  for (const row of rows) {
    if (repeats.has(row)) continue;
    // It is the first undecided row, and so the last of its list.
    open.get(row.said)?.get(row.run)?.pop();
    const { part, timeUsecs, stream } = row;
    const implied = readImpliedValues(part.table, row.row, part.log);
    takeRepeats({ timeUsecs, stream, implied }, ({ run }) => run === row.run);
  }
  return repeats;
}

/** What a row of each form would say of an event. There is none if the event lacks a value that the form has. */
function restate({ implied }: Original, forms: ReadonlyMap<number, Values>): readonly string[] {
  const said: string[] = [];
  for (const [bits, form] of forms)
    for (const values of implied)
      if ((toFieldBits(values) & bits) === bits) said.push(spell(values, form));
  return said;
}

/** Those values that a form has, as one text. */
function spell(values: Values, form: Values): string {
  return JSON.stringify(form.map((own, at) => (isGiven(own) ? String(values[at]) : 0)));
}

/** One bit for each value that is given. */
function toFieldBits(values: Values): number {
  return values.reduce<number>((bits, value) => (bits << 1) | Number(isGiven(value)), 0);
}

function readOrigin({ table, stream }: ComparedPart, row: number): Origin {
  return { timeUsecs: table.timeUsecs(row), stream: table.stream(row) ?? stream };
}

function readRow({ part, row, run }: Row): StatedRow {
  const { timeUsecs, stream } = readOrigin(part, row);
  const printed = readEventValues(part.table, row, part.log);
  return { part, row, run, timeUsecs, stream, printed, said: spell(printed, printed) };
}

function countFacts({ timeUsecs, stream, printed }: StatedRow): number {
  // A value outweighs the stream and the microseconds together.
  return (
    3 * printed.filter(isGiven).length + [stream, microsecondsOf(timeUsecs)].filter(isGiven).length
  );
}

/** Whether two events of one millisecond differ neither in their microseconds nor in their streams. */
function maybeSame(one: Origin, other: Origin): boolean {
  return (
    agree(one.stream, other.stream) &&
    agree(microsecondsOf(one.timeUsecs), microsecondsOf(other.timeUsecs))
  );
}

function agree<Value>(one: Value | undefined, other: Value | undefined): boolean {
  return one === undefined || other === undefined || one === other;
}

function isGiven(value: unknown): boolean {
  return value !== undefined;
}

function msOf(usecs: number): number {
  return Math.floor(usecsToMs(usecs));
}

/** Undefined for a time that may have been cut to milliseconds. */
function microsecondsOf(usecs: number): number | undefined {
  return usecs % msToUsecs(1) || undefined;
}

import { OutcomeCode } from '../../log/event/outcome';
import type { ClusterRecords } from '../../cluster/record/clusterRecords';
import type { DecodedColumn } from '../../log/export/decodedColumns';
import type { EventOrder } from '../input/timeline';
import type { NamedLog, LogRow } from '../input/namedLog';
import type { LogSet } from '../logSet/logSet';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';

/** What a decoded view lists. An _entry_ is an index into `order`. */
export interface DecodedContent {
  readonly logs: readonly NamedLog[];
  /** Kept so that the next view of these logs can continue the replay. */
  readonly set: LogSet;
  readonly search: string;
  readonly columns: readonly DecodedColumn[];
  /** The matching events, in display order. */
  readonly order: EventOrder;
  /** The `copies` cells, by entry. */
  readonly copies: ReadonlyMap<number, string>;
  /** Who did what. Undefined unless a column or the search needs it. */
  readonly records: ClusterRecords | undefined;
  /** Notes on events that could not be parsed, and on the labels of the search. */
  readonly headerNotes: readonly string[];
  /** Undefined without listings. */
  readonly names: ClusterNames | undefined;
  /** Changes whenever a label does. */
  readonly labels: string;
}

export interface DecodedParts extends DecodedContent {
  readonly text: string;
  readonly widths: readonly number[];
  /** The start offset of each line. */
  readonly lineStarts: Uint32Array;
  /** Each line's index into `order`; -1 for the header and notes. */
  readonly entryOfLine: Int32Array;
  /** The line of each displayed entry. */
  readonly lineOfEntry: Int32Array;
}

/** The decoded view of one or more logs: a header, one line per event, and notes. */
export class DecodedView {
  private readonly entries = new Map<number, Int32Array>();

  constructor(readonly parts: DecodedParts) {}

  get text(): string {
    return this.parts.text;
  }

  get columns(): readonly DecodedColumn[] {
    return this.parts.columns;
  }

  get logs(): readonly NamedLog[] {
    return this.parts.logs;
  }

  /** Excludes the empty line after the final newline. */
  get lineCount(): number {
    return this.parts.lineStarts.length;
  }

  get eventCount(): number {
    return this.parts.lineOfEntry.length;
  }

  /** The number of matching events that did not fit. */
  get omittedCount(): number {
    return this.parts.order.length - this.eventCount;
  }

  /** The event on a zero-based line; undefined for the header and notes. */
  eventAt(line: number): LogRow | undefined {
    const entry = this.parts.entryOfLine[line] ?? -1;
    if (entry < 0) return undefined;
    return { log: this.parts.order.logs[entry] ?? 0, row: this.parts.order.rows[entry] ?? 0 };
  }

  /** Returns -1 before the first entry. */
  entryAtOrBefore(line: number): number {
    for (let at = Math.min(line, this.lineCount - 1); at >= 0; at--) {
      const entry = this.parts.entryOfLine[at] ?? -1;
      if (entry >= 0) return entry;
    }
    return -1;
  }

  /** Falls back to the first event. */
  eventAtOrBefore(line: number): LogRow | undefined {
    return this.eventAt(this.parts.lineOfEntry[Math.max(0, this.entryAtOrBefore(line))] ?? -1);
  }

  /** The line of an event or, if it is hidden, of the previous visible event in its log. */
  lineOf({ log, row }: LogRow): number | undefined {
    const entries = this.entriesOf(log);
    for (let at = Math.min(row, entries.length - 1); at >= 0; at--) {
      const line = this.parts.lineOfEntry[entries[at] ?? -1];
      if (line !== undefined) return line;
    }
    return undefined;
  }

  /** The events on a range of lines, inclusive. */
  *events(from = 0, to = this.lineCount - 1): Generator<LogRow, void, undefined> {
    for (let line = Math.max(0, from); line <= Math.min(to, this.lineCount - 1); line++) {
      const event = this.eventAt(line);
      if (event !== undefined) yield event;
    }
  }

  failedLines(): readonly number[] {
    const { order, lineOfEntry, logs } = this.parts;
    const lines: number[] = [];
    lineOfEntry.forEach((line, entry) => {
      const table = logs[order.logs[entry] ?? 0]?.log.table;
      if (table?.outcome(order.rows[entry] ?? 0) === OutcomeCode.failure) lines.push(line);
    });
    return lines;
  }

  /** Maps each row of a log to its entry, or -1. Built lazily. */
  private entriesOf(log: number): Int32Array {
    const known = this.entries.get(log);
    if (known !== undefined) return known;
    const { order, logs } = this.parts;
    const entries = new Int32Array(logs[log]?.log.length ?? 0).fill(-1);
    for (let entry = 0; entry < order.length; entry++) {
      if (order.logs[entry] === log) entries[order.rows[entry] ?? 0] = entry;
    }
    this.entries.set(log, entries);
    return entries;
  }
}

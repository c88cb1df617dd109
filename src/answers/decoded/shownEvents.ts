import { OutcomeCode } from '../../log/event/outcome';
import { rowsOf, originOf, originKinds } from '../../cluster/subjects/subjectRows';
import { type EventSubject, subjectOfKind } from '../../cluster/subjects/eventSubject';
import type { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import { exactOf } from '../../log/text/exactNumber';
import type { DecodedView } from './decodedView';
import type { ShownEvent } from '../namedLog';
import type { EventOrder } from '../timeline';

type RowPredicate = (table: EventTable, row: number, log: number) => boolean;

/** A sequence number with an optional reboot counter. */
export interface AskedSequence {
  readonly sequence: bigint;
  readonly reboot: bigint | undefined;
}

/** What a view knows of its events beyond their order. */
interface ViewFacts {
  /** Who sent a command. */
  readonly by?: (log: number, row: number) => string | undefined;
  /** The line of an entry, for views that fold several entries into one line. */
  readonly lineOf?: (entry: number) => number | undefined;
}

/**
 * The events visible in a document or the explorer, numbered from 0, top to bottom. Navigation
 * commands follow this order.
 */
export class ShownEvents {
  readonly length: number;

  /** @param order defaults to all rows of the only log */
  constructor(
    private readonly logs: readonly AuditLog[],
    private readonly order?: EventOrder,
    private readonly facts: ViewFacts = {},
  ) {
    this.length = (order ?? logs[0])?.length ?? 0;
  }

  static ofView({ eventCount, logs, parts }: DecodedView): ShownEvents {
    return new ShownEvents(
      logs.map(({ log }) => log),
      { ...parts.order, length: eventCount },
      { by: (log, row) => parts.records?.by(log, row).name },
    );
  }

  /** The key, user or session in an event. If it prints no user, falls back to the sender. */
  subject({ log, row }: ShownEvent, kind: EventSubject['kind']): EventSubject | undefined {
    const of = this.logs[log];
    const printed = of && subjectOfKind(of, row, kind);
    if (printed !== undefined || kind !== 'user') return printed;
    const name = this.facts.by?.(log, row);
    return name === undefined ? undefined : { kind, name };
  }

  /** The event that created a subject, even if it is hidden. */
  origin(subject: EventSubject, { log: own, row }: ShownEvent): ShownEvent | undefined {
    const asOf = this.logs[own]?.table.time(row);
    const origins = this.logs.flatMap((one, log) => {
      const origin =
        subject.kind === 'session' && log !== own ? undefined : originOf(one, subject, asOf);
      return origin === undefined ? [] : { ...origin, log };
    });
    return originKinds.flatMap((kind) => origins.filter((origin) => origin.kind === kind))[0];
  }

  at(entry: number): (ShownEvent & { readonly of: AuditLog }) | undefined {
    const log = this.logOf(entry);
    const of = this.logs[log];
    if (of === undefined || entry < 0 || entry >= this.length) return undefined;
    return { log, row: this.rowOf(entry), of };
  }

  /** The next or previous matching entry that is on another line. */
  neighbour(
    entry: number,
    direction: 'next' | 'previous',
    wanted: RowPredicate,
  ): number | undefined {
    const step = direction === 'next' ? 1 : -1;
    const { lineOf } = this.facts;
    const line = lineOf?.(entry);
    for (let at = entry + step; at >= 0 && at < this.length; at += step) {
      const log = this.logOf(at);
      const table = this.logs[log]?.table;
      if (table === undefined || !wanted(table, this.rowOf(at), log)) continue;
      if (line === undefined || lineOf?.(at) !== line) return at;
    }
    return undefined;
  }

  /** A predicate for events about a subject. A session matches only within the given log. */
  about(subject: EventSubject, log: number): RowPredicate {
    const rows = this.logs.map((one, index) =>
      subject.kind === 'session' && index !== log ? undefined : new Set(rowsOf(one, subject)),
    );
    return (_, row, of) =>
      rows[of]?.has(row) === true ||
      (subject.kind === 'user' && this.facts.by?.(of, row) === subject.name);
  }

  /** The earliest and latest entries that have a time. */
  ends(): readonly [number, number] | undefined {
    let first: number | undefined;
    let last: number | undefined;
    for (let entry = 0; entry < this.length; entry++) {
      const time = this.timeOf(entry);
      if (isNaN(time)) continue;
      if (first === undefined || time < this.timeOf(first)) first = entry;
      if (last === undefined || time >= this.timeOf(last)) last = entry;
    }
    return first === undefined || last === undefined ? undefined : [first, last];
  }

  /** The earliest entry at or after a time (Unix µs), if any. */
  atTime(usecs: number): number | undefined {
    let found: number | undefined;
    let earliest = Infinity;
    for (let entry = 0; entry < this.length; entry++) {
      const time = this.timeOf(entry);
      if (time < usecs || !(time < earliest)) continue;
      found = entry;
      earliest = time;
    }
    return found;
  }

  /**
   * Finds an event by sequence number. Numbers are per HSM and restart at each boot, so a match
   * from the same HSM and boot as `near` is preferred.
   */
  ofSequence({ sequence, reboot }: AskedSequence, near: number): number | undefined {
    const here = this.at(near);
    const wanted = exactOf(sequence);
    let found: number | undefined;
    let best = -1;
    for (let entry = 0; entry < this.length; entry++) {
      const log = this.logOf(entry);
      const row = this.rowOf(entry);
      const table = this.logs[log]?.table;
      if (table?.exactSequence(row) !== wanted) continue;
      const start = table.rebootCounter(row);
      if (reboot !== undefined && start !== reboot) continue;
      const isHere = here?.log === log && here.of.table.stream(here.row) === table.stream(row);
      const fits = (isHere ? 2 : 0) + (start === here?.of.table.rebootCounter(here.row) ? 1 : 0);
      if (fits > best) [found, best] = [entry, fits];
    }
    return found;
  }

  /** Unix µs, or NaN. */
  timeOf(entry: number): number {
    return this.logs[this.logOf(entry)]?.table.time(this.rowOf(entry)) ?? NaN;
  }

  private logOf(entry: number): number {
    return this.order === undefined ? 0 : (this.order.logs[entry] ?? 0);
  }

  private rowOf(entry: number): number {
    return this.order === undefined ? entry : (this.order.rows[entry] ?? 0);
  }
}

export const hasFailed: RowPredicate = (table, row) => table.ended(row) === OutcomeCode.failure;

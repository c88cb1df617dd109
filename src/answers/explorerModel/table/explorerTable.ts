import { ShownEvents } from '../../decoded/shownEvents';
import { clientLine, clientDetails } from '../client/clientLines';
import type { ClientRow } from '../client/clientTimeline';
import { eventDetails } from './eventDetails';
import { placeWith } from '../columns/eventIds';
import type { Explored } from '../explored';
import { failureMarks } from './failureMarks';
import { keyNotes } from '../overview/lanes';
import { foldLine, innerLine, type LineContext, repetition } from './eventLines';
import { type SideFold, MergedFolds, byLastEvent } from './mergedFolds';
import { gapId, gapLine, missingWithin } from '../missingEvents';
import type { Selection } from '../selection';
import type { Details, Line, Overview } from '../shown';
import { TableLines, type LineOf, type InsertedLine } from './tableLines';

/** With more gaps than this, they are only counted and get no lines. */
const maxGaps = 200;

/** A fold, or one event of an open fold. */
interface Row extends SideFold {
  readonly inner: number | undefined;
}

/** The table for a selection, a sort order and a set of open folds. Lines are built on demand. */
export class ExplorerTable {
  readonly marks: readonly number[];
  private readonly index: TableLines;
  private readonly context: LineContext;
  private readonly merged: MergedFolds;
  /** By open client fold, the positions of its rows. */
  private readonly openClientFolds = new Map<number, readonly number[]>();

  /**
   * @param open the open lines, by the keys that `foldKeyAt` gives
   * @param locked the positions of the events that most likely locked a user
   */
  constructor(
    private readonly explored: Explored,
    readonly selection: Selection,
    readonly order: Overview['order'],
    readonly open: ReadonlySet<number>,
    locked: ReadonlySet<number>,
  ) {
    const { clock, state } = explored;
    const { folds, clientFolds, search } = selection;
    const isByLast = order === 'newest' && clientFolds.length > 0;
    this.merged = new MergedFolds(isByLast ? byLastEvent(folds) : folds, clientFolds);
    const missing = missingWithin(explored.missing, search);
    const { columns = [] } = state;
    this.context = { ...explored, folds, order, locked, missing, columns };
    const edges: InsertedLine[] =
      missing.length > maxGaps || this.merged.length === 0
        ? []
        : missing.flatMap((one) => [
            { time: one.from, line: () => gapLine(one, false, clock, state.canFetch) },
            { time: one.to, id: gapId(one), line: () => gapLine(one, true, clock, state.canFetch) },
          ]);
    if (folds.length > 0) edges.push(...keyNotes(explored, search));
    const sizes = new Map<number, number>();
    for (const key of open) {
      const fold = key < 0 ? clientFolds.foldOf(~key) : undefined;
      const event = key < 0 ? undefined : folds.indexOf(key);
      if (fold !== undefined) {
        this.openClientFolds.set(fold, clientFolds.placesOf(fold));
        sizes.set(this.merged.positionOf({ side: 'client', fold }), clientFolds.at(fold).count);
      } else if (event !== undefined) {
        const [from, to] = folds.eventsOf(folds.foldOf(event));
        sizes.set(this.merged.positionOf({ side: 'audit', fold: folds.foldOf(event) }), to - from);
      }
    }
    this.index = new TableLines(this.merged, order, clock, edges, sizes);
    this.marks =
      selection.topLines !== undefined
        ? []
        : failureMarks(explored, selection, this.length, (line) => this.rowAt(line));
  }

  get length(): number {
    return this.selection.topLines ?? this.index.length;
  }

  /** Up to `count` lines, starting at the zero-based `first`. */
  lines(first: number, count: number): readonly Line[] {
    const lines: Line[] = [];
    const { explored, index } = this;
    const { clock } = explored;
    for (let line = first; line < Math.min(first + count, index.length); line++) {
      const at = index.at(line);
      if (at === undefined) continue;
      if (at.kind === 'day') lines.push({ kind: 'day', words: clock.heading(at.time) });
      else lines.push(at.kind === 'inserted' ? at.line() : this.eventLine(this.rowOf(at)));
    }
    return lines;
  }

  private rowOf(at: Extract<LineOf, { fold: number }>): Row {
    return { ...this.merged.at(at.fold), inner: at.kind === 'inner' ? at.event : undefined };
  }

  private rowAt(line: number): Row | undefined {
    const at = this.index.at(line);
    return at?.kind === 'fold' || at?.kind === 'inner' ? this.rowOf(at) : undefined;
  }

  private eventLine(row: Row): Line {
    const { context, explored, order, selection } = this;
    const { side, fold, inner } = row;
    if (side === 'audit') {
      return inner === undefined
        ? foldLine(context, fold, this.open.has(context.folds.firstPlace(fold)))
        : innerLine(context, context.folds.eventsOf(fold)[0] + inner);
    }
    const { count, end } = selection.clientFolds.at(fold);
    const place = this.clientPlace(row);
    if (inner !== undefined) return clientLine(explored, place, 'inner');
    if (count === 1) return clientLine(explored, place, 'none');
    const time = explored.clients.rows.times[end] ?? NaN;
    const repeated = repetition(
      { rounds: count, from: time, to: time },
      undefined,
      order,
      explored.clock,
    );
    const state = this.openClientFolds.has(fold) ? 'open' : 'closed';
    return clientLine(explored, place, state, repeated);
  }

  private clientPlace({ fold, inner = -1 }: Row): number {
    return this.openClientFolds.get(fold)?.[inner] ?? this.selection.clientFolds.at(fold).face;
  }

  /** The key of a line's fold in `open`: the position of its first event, or `~position` of its first client row. */
  openedBy(line: number): number | undefined {
    const row = this.rowAt(line);
    if (row?.side !== 'client') return row && this.context.folds.firstPlace(row.fold);
    const { face, end } = this.selection.clientFolds.at(row.fold);
    return ~Math.min(face, end);
  }

  details(line: number): Details | undefined {
    const row = this.rowAt(line);
    if (row?.side === 'client') return clientDetails(this.explored, this.clientPlace(row));
    const event = this.eventOf(line);
    return event === undefined ? undefined : eventDetails(this.context, this.explored, event);
  }

  /** Undefined for any line that is not from a client log. */
  clientRow(line: number): ClientRow | undefined {
    const row = this.rowAt(line);
    return row?.side === 'client'
      ? this.explored.clients.rows.at(this.clientPlace(row))
      : undefined;
  }

  /** The audit event of a line, as an index into `positions`. */
  private eventOf(line: number): number | undefined {
    const row = this.rowAt(line);
    if (row?.side !== 'audit') return undefined;
    const { folds } = this.context;
    return row.inner === undefined
      ? folds.indexOf(folds.summaryOf(row.fold).face)
      : folds.eventsOf(row.fold)[0] + row.inner;
  }

  /** The line of an event, a client row or a gap by its `id`; undefined if the search does not show it. */
  lineOf(id: string): number | undefined {
    const { logs, events, clients } = this.explored;
    const clientPlace = clients.rows.placeWith(id);
    if (clientPlace !== undefined) return this.lineOfClientRow(clientPlace);
    const place = placeWith(id, logs, events);
    if (place === undefined) return this.index.lineWith(id);
    const event = this.context.folds.indexOf(place);
    return event === undefined ? undefined : this.lineOfEvent(event);
  }

  /** Whether the search leaves out the event or client line with this `id`. */
  excludes(id: string): boolean {
    const clientPlace = this.explored.clients.rows.placeWith(id);
    if (clientPlace !== undefined)
      return this.selection.clientFolds.foldOf(clientPlace) === undefined;
    const place = placeWith(id, this.explored.logs, this.explored.events);
    return place !== undefined && !this.selection.found.has(place);
  }

  private lineOfEvent(event: number): number {
    const { folds } = this.context;
    const fold = folds.foldOf(event);
    return this.index.lineOf(
      this.merged.positionOf({ side: 'audit', fold }),
      event - folds.eventsOf(fold)[0],
    );
  }

  private lineOfClientRow(place: number): number | undefined {
    const fold = this.selection.clientFolds.foldOf(place);
    if (fold === undefined) return undefined;
    const lead = this.explored.clients.rows.leads[place] ?? 0;
    const inner = this.openClientFolds.get(fold)?.indexOf(lead) ?? 0;
    return this.index.lineOf(this.merged.positionOf({ side: 'client', fold }), inner);
  }

  /** All shown events from top to bottom, and the index of the given line's event, or -1. */
  events(line: number | undefined): { readonly events: ShownEvents; readonly at: number } {
    const { logs, record } = this.explored;
    const { events, shown } = this.context.folds;
    const { length } = shown;
    const turned = (entry: number): number =>
      this.order === 'newest' ? length - 1 - entry : entry;
    const order = { length, logs: new Uint32Array(length), rows: new Int32Array(length) };
    for (let entry = 0; entry < length; entry++) {
      const { log, row } = events.eventAt(shown[turned(entry)] ?? 0);
      order.logs[entry] = log;
      order.rows[entry] = row;
    }
    const event = line === undefined ? undefined : this.eventOf(line);
    return {
      events: new ShownEvents(
        logs.map(({ log }) => log),
        order,
        {
          by: (log, row) => record?.by(log, row).name,
          lineOf: (entry) => (entry < 0 ? undefined : this.lineOfEvent(turned(entry))),
        },
      ),
      at: event === undefined ? -1 : turned(event),
    };
  }
}

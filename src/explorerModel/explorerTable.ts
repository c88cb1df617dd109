import { ShownEvents } from '../audit/decoded/shownEvents';
import { eventDetails } from './eventDetails';
import { placeWith } from './eventIds';
import type { Explored } from './explored';
import { foldLine, innerLine, type LineContext } from './lineWords';
import { gapLine, missingWithin } from './missingEvents';
import type { Selection } from './selection';
import type { Details, Line, Overview } from './shown';
import { TableLines, type GapEdge } from './tableLines';

/** More gaps than this are counted, and do not stand between the lines. */
const mostGaps = 200;

/** The lines of the events that a search shows, in an order, with some of them open. */
export class ExplorerTable {
  private readonly index: TableLines;
  private readonly context: LineContext;

  /**
   * @param open the lines that are open, by the place of their first event
   * @param locked the places of the events that most likely locked a user
   */
  constructor(
    private readonly explored: Explored,
    readonly selection: Selection,
    readonly order: Overview['order'],
    readonly open: ReadonlySet<number>,
    locked: ReadonlySet<number>,
  ) {
    const { logs, clock, state } = explored;
    const { folds, search } = selection;
    const missing = missingWithin(explored.missing, search);
    this.context = { logs, folds, clock, order, locked, missing, columns: state.columns ?? [] };
    const edges: GapEdge[] =
      missing.length > mostGaps || folds.length === 0
        ? []
        : missing.flatMap((one) => [
            { missing: one, isEnd: false, time: one.from },
            { missing: one, isEnd: true, time: one.to },
          ]);
    const opened = [...open].flatMap((place) => {
      const event = folds.indexOf(place);
      return event === undefined ? [] : folds.foldOf(event);
    });
    this.index = new TableLines(folds, order, clock, edges, opened);
  }

  get length(): number {
    return this.index.length;
  }

  /** Lines from 0 on; fewer at the end. */
  lines(first: number, count: number): readonly Line[] {
    const lines: Line[] = [];
    const { context, explored, index, open } = this;
    const { clock, state } = explored;
    for (let line = first; line < Math.min(first + count, index.length); line++) {
      const at = index.at(line);
      if (at === undefined) continue;
      switch (at.kind) {
        case 'day':
          lines.push({ kind: 'day', words: clock.heading(at.time) });
          break;
        case 'gap':
          lines.push(gapLine(at.missing, at.isEnd, clock, state.canFetch));
          break;
        case 'fold':
          lines.push(foldLine(context, at.fold, open.has(context.folds.firstPlace(at.fold))));
          break;
        case 'inner':
          lines.push(innerLine(context, at.event));
      }
    }
    return lines;
  }

  /** What a line is opened by; undefined where it cannot be. */
  openedBy(line: number): number | undefined {
    const at = this.index.at(line);
    return at?.kind === 'fold' || at?.kind === 'inner'
      ? this.context.folds.firstPlace(at.fold)
      : undefined;
  }

  details(line: number): Details | undefined {
    const event = this.eventOf(line);
    return event === undefined
      ? undefined
      : eventDetails(this.context, this.explored.record, event);
  }

  /** The event that a line shows, by its number among those that are shown: of several the one that speaks for it. */
  private eventOf(line: number): number | undefined {
    const at = this.index.at(line);
    if (at?.kind === 'inner') return at.event;
    if (at?.kind !== 'fold') return undefined;
    const { folds } = this.context;
    return folds.indexOf(folds.summaryOf(at.fold).face);
  }

  /** The line of an event by its `id`; undefined where the search does not show it. */
  lineOf(id: string): number | undefined {
    const { logs, events } = this.explored;
    const place = placeWith(id, logs, events);
    const event = place === undefined ? undefined : this.context.folds.indexOf(place);
    return event === undefined ? undefined : this.index.lineOf(event);
  }

  /** The events of all lines from top to bottom, and the number among them of one line's event; -1 for none. */
  events(line: number | undefined): { readonly events: ShownEvents; readonly at: number } {
    const { logs, record } = this.explored;
    const { events, shown } = this.context.folds;
    const { length } = shown;
    const turned = (entry: number): number =>
      this.order === 'newest' ? length - 1 - entry : entry;
    const order = { length, logs: new Uint16Array(length), rows: new Int32Array(length) };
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
          lineOf: (entry) => (entry < 0 ? undefined : this.index.lineOf(turned(entry))),
        },
      ),
      at: event === undefined ? -1 : turned(event),
    };
  }
}

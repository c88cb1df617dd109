import type { EventOrigin } from '../export/exportedEvent';
import type { SenderView } from '../table/sender';
import type { LogBytes } from '../scan/logBytes';
import type { TablePiece } from '../scan/tablePiece';
import { RowKind, type EventTable } from '../table/eventTable';
import { padToWidth } from '../text/textWidth';
import { formatEventCells, deriveEventTemplate, type EventFormat } from './eventTemplate';
import { PrintMemory } from './printMemory';
import { PrinterTexts } from './printerTexts';
import { TemplateGroups } from './templateGroups';
import type { PrintedCell } from './textTemplate';

export interface WritableEvents {
  readonly table: EventTable;
  /** The bytes that the table's offsets refer to. */
  readonly bytes: Pick<LogBytes, 'fill'>;
  eventText(row: number): string;
  origin(row: number): EventOrigin;
  /** Whether `bytes` come straight from the file and are of one stream, so that one origin implies the next. */
  readonly isInPlace?: boolean;
  /** The sender, which `origin` leaves out. */
  readonly who?: ((row: number) => SenderView) | undefined;
}

/**
 * The budget for learning templates. One attempt costs as much as formatting 100 events, so every
 * 100 rows printed by template earn another.
 */
const firstTries = 500;
const rowsPerTry = 100;
/** Maximum attempts for events with the same command and response. */
const maxTriesPerGroup = 64;
/** HSMs write no longer events than this. */
const maxTextLength = 4096;
/** Shorter ranges of rows are batched with others. */
export const fewRows = 64;
/**
 * Above this many bytes per row, a range is sparse (filtered) and its events are copied one by one.
 */
const sparseBytesPerRow = 1024;
/** The largest value of the `lengths` column. */
const maxUint16 = 0xffff;

const lineFeed = 0x0a;

/** Free output space that printing by template requires. Must match assembly/print.ts. */
const reserve = 1 << 17;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function originWithSender(events: WritableEvents, row: number): EventOrigin {
  return { ...events.origin(row), ...(events.who && { who: events.who(row) }) };
}

/** Pads and joins the cells of an event. */
export function joinPrintedCells(cells: readonly PrintedCell[]): string {
  let text = '';
  for (const cell of cells) text += cell.width > 0 ? padToWidth(cell.text, cell.width) : cell.text;
  return text;
}

/**
 * Prints events in bulk. Most differ from an earlier event in only a few values and are printed in
 * WebAssembly, from a template derived from the formatter's output. The rest go through the
 * formatter. Tests check that both give the same bytes.
 */
export class EventWriter {
  private readonly memory = new PrintMemory();
  private readonly tries = new Uint8Array(this.memory.exports.groupRoom.value);
  private readonly groups = new TemplateGroups(this.memory.exports.groupRoom.value);
  private triesLeft = firstTries;
  /** Bytes used in the output buffer. */
  private at = 0;
  /** Earlier output that overflowed the buffer. */
  private before: Uint8Array[] = [];
  /** Rows queued by `gather`, and the bytes that they use in the source buffer. */
  private readonly gathered: { readonly events: WritableEvents; readonly row: number }[] = [];
  private gatheredBytes = 0;
  private readonly texts: PrinterTexts;

  constructor(private readonly format: EventFormat) {
    this.texts = new PrinterTexts(this.memory, format);
  }

  add(text: string): void {
    this.writeGathered();
    this.put(text);
  }

  /** Writes a copy of bytes. */
  addBytes(bytes: Uint8Array): void {
    this.writeGathered();
    const { output } = this.memory;
    if (this.at + bytes.length > output.length) {
      this.before.push(output.slice(0, this.at), bytes.slice());
      this.at = 0;
      return;
    }
    output.set(bytes, this.at);
    this.at += bytes.length;
  }

  /** Whether it is time to call `take`. */
  get isFull(): boolean {
    return 2 * this.at > this.memory.output.length || this.before.length > 0;
  }

  /** Returns the output since the last call. It is valid only until the next write. */
  take(): readonly Uint8Array[] {
    this.writeGathered();
    const parts = this.before;
    if (this.at > 0) parts.push(this.memory.output.subarray(0, this.at));
    this.before = [];
    this.at = 0;
    return parts;
  }

  /** Writes the rows [from, to). Yields the next row whenever the output should be taken. */
  *write(events: WritableEvents, from: number, to: number): Generator<number, void, undefined> {
    const { table } = events;
    const stretch = to > from ? table.end(to - 1) - table.start(from) : 0;
    if (to - from < fewRows || stretch > (to - from) * sparseBytesPerRow) {
      for (let row = from; row < to; row++) {
        this.gather(events, row);
        if (this.isFull) yield row + 1;
      }
      return;
    }
    this.writeGathered();
    for (let row = from; row < to;) {
      const begin = row;
      row = this.loadRows(events, row, to);
      this.writeRows(row - begin, (at) => ({ events, row: begin + at }));
      if (this.isFull) yield row;
    }
  }

  /** Queues one event to be written in a batch. */
  gather(events: WritableEvents, row: number): void {
    const { memory, gathered } = this;
    const start = events.table.start(row);
    const length = events.table.end(row) - start;
    const isRoom = this.gatheredBytes + length < memory.source.length;
    if (!isRoom || gathered.length === memory.starts.length) this.writeGathered();
    if (length <= maxUint16) {
      const sourceAt = this.gatheredBytes;
      events.bytes.fill(memory.source.subarray(sourceAt, sourceAt + length), start);
      // Keeps a trailing name from running into the next event.
      memory.source[sourceAt + length] = lineFeed;
    }
    this.setRows(gathered.length, events, row, 1, this.gatheredBytes);
    gathered.push({ events, row });
    this.gatheredBytes += Math.min(length, maxUint16) + 1;
  }

  /** Writes the queued rows. */
  private writeGathered(): void {
    const { gathered } = this;
    if (gathered.length === 0) return;
    const rows = gathered.splice(0);
    this.gatheredBytes = 0;
    this.writeRows(rows.length, (at) => rows[at]);
  }

  /**
   * Loads as many consecutive rows of one piece as fit.
   * @returns the first row not loaded
   */
  private loadRows(events: WritableEvents, from: number, to: number): number {
    const { source, starts } = this.memory;
    const { table } = events;
    const start = table.start(from);
    let end = Math.min(to, from + starts.length, table.partAt(from).end);
    if (table.end(end - 1) - start > source.length) {
      end = Math.max(from + 1, Math.min(end - 1, table.rowAtOrBefore(start + source.length)));
    }
    this.setRows(0, events, from, end - from, 0);
    const length = Math.min(source.length, table.end(end - 1) - start);
    events.bytes.fill(source.subarray(0, length), start);
    return end;
  }

  /**
   * Fills the printer's columns, from index `at`, with consecutive rows of one piece.
   * @param sourceAt where the text of row `from` is in the source buffer
   */
  private setRows(
    at: number,
    events: WritableEvents,
    from: number,
    count: number,
    sourceAt: number,
  ): void {
    if (at === 0) this.texts.makeRoom();
    const { piece, first } = events.table.partAt(from);
    if (piece === undefined) throw new RangeError(`no event ${from} of ${events.table.length}`);
    const shift = sourceAt - (piece.starts[from - first] ?? 0);
    const step = events.isInPlace === true ? count : 1;
    for (let done = 0; done < count; done += step) {
      const row = from + done;
      this.setColumns(at + done, piece, row - first, step, shift, events.origin(row));
    }
    if (this.format.printTime !== undefined) this.setTimes(at, events.table, from, count);
    if (events.who !== undefined) this.setSenders(at, events.who, from, count);
    const { isUnique } = this.format;
    for (let index = 0; isUnique !== undefined && index < count; index++) {
      if (isUnique(events.table, from + index)) this.memory.groups[at + index] = 0;
    }
  }

  /** @param origin of row `from` of the piece; the other rows follow it in the same file and stream */
  private setColumns(
    at: number,
    piece: TablePiece,
    from: number,
    count: number,
    shift: number,
    origin: EventOrigin,
  ): void {
    const { starts, lengths, groups, lines, offsets, sizes } = this.memory;
    const { source } = origin;
    const hasNames = this.texts.setNames(at, at + count, origin);
    const groupOf = this.groups.of(origin, piece.vocabulary);
    const line = (source?.line ?? 0) - (piece.lines[from] ?? 0);
    const offset = (source?.offset ?? 0) - (piece.starts[from] ?? 0);
    for (let to = at, row = from; to < at + count; to++, row++) {
      const start = piece.starts[row] ?? 0;
      starts[to] = start + shift;
      lengths[to] = piece.lengths[row] ?? 0;
      sizes[to] = (row === from ? source?.length : piece.lengths[row]) ?? 0;
      groups[to] = hasNames ? groupOf(piece.shapes[row] ?? 0) : 0;
      lines[to] = source?.record ?? line + (piece.lines[row] ?? 0);
      offsets[to] = offset + start;
    }
  }

  private setTimes(at: number, table: EventTable, from: number, count: number): void {
    for (let index = 0; index < count; index++) {
      if (!this.texts.setTime(at + index, table.timeUsecs(from + index)))
        this.memory.groups[at + index] = 0;
    }
  }

  private setSenders(
    at: number,
    who: (row: number) => SenderView,
    from: number,
    count: number,
  ): void {
    for (let index = 0; index < count; index++) {
      if (!this.texts.setSender(at + index, who(from + index))) this.memory.groups[at + index] = 0;
    }
  }

  /** Writes the loaded rows. */
  private writeRows(
    count: number,
    rowAt: (at: number) => { readonly events: WritableEvents; readonly row: number } | undefined,
  ): void {
    const { exports, groups, output } = this.memory;
    /**
     * Prints by template until a row has none.
     * @returns the first row not printed
     */
    const run = (from: number, to: number): number => {
      exports.row.value = from;
      this.at = exports.print(to, this.at);
      return exports.row.value;
    };
    for (let at = 0; at < count; at++) {
      const next = run(at, count);
      this.triesLeft += (next - at) / rowsPerTry;
      at = next;
      if (this.at > output.length - reserve) {
        this.before.push(output.slice(0, this.at));
        this.at = 0;
        at--;
        continue;
      }
      const loaded = at < count ? rowAt(at) : undefined;
      if (loaded === undefined) return;
      const { events, row } = loaded;
      const text = events.eventText(row);
      const origin = originWithSender(events, row);
      const isCertificate = events.table.kind(row) === RowKind.certificate;
      const printed = joinPrintedCells(
        formatEventCells(text, origin, this.format, isCertificate ? 'certificate' : 'audit'),
      );
      if (this.learn(text, origin, groups[at] ?? 0)) {
        // Verify the new template against the formatter, using the real values.
        const from = this.at;
        const isWritten = run(at, at + 1) > at;
        const written = decoder.decode(output.subarray(from, this.at));
        if (!isWritten || written !== printed) this.memory.dropTemplate();
        this.at = from;
      }
      this.put(printed);
    }
  }

  /** Derives a template from an event, if the budget allows. */
  private learn(text: string, origin: EventOrigin, group: number): boolean {
    const { memory, tries } = this;
    const tried = tries[group] ?? 0;
    if (group === 0 || this.triesLeft < 1 || tried >= maxTriesPerGroup) return false;
    this.triesLeft--;
    tries[group] = tried + 1;
    if (text.length > maxTextLength) return false;
    const template = deriveEventTemplate(text, origin, this.format);
    return template !== undefined && memory.addTemplate(group, template) !== undefined;
  }

  private put(text: string): void {
    const room = this.memory.output.subarray(this.at);
    // A code unit takes at most three bytes in UTF-8.
    if (3 * text.length <= room.length) {
      this.at += encoder.encodeInto(text, room).written;
      return;
    }
    this.before.push(this.memory.output.slice(0, this.at), encoder.encode(text));
    this.at = 0;
  }
}

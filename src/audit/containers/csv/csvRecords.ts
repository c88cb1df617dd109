import type { ContainerSink, UnwrapOptions } from '../container';
import type { Origin } from '../fields/recordOrigin';
import { RecordTemplates } from '../records/recordTemplates';
import type { ByteText } from '../records/byteText';
import { WindowedRecords, type WindowText } from '../records/windowedRecords';
import { SplitEvents } from '../records/splitEvents';
import { eventOfCells, hasMoreNames, isHeader, messageColumn, OriginColumns } from './columns';
import { csvRecord, type CsvCell, type CsvRecord, type Separator } from './csvRecord';
import { eventCell, isEvent, isLineOfEvent, isEventTail } from './eventCell';

/** In bytes. A record holds one event of at most 1 MiB. */
const maxRecordLength = 4 << 20;

/** Streams events out of CSV, one record at a time. */
export class CsvRecords extends WindowedRecords {
  private columns: readonly string[] | undefined;
  /** Index of the message column; -1 if each column holds one field. */
  private messages = -1;
  private origins: OriginColumns | undefined;
  /** True if the text starts mid-event, in which case no line is taken for a header. */
  private isCut = false;
  /** The best header candidate so far: the record before the events with the most names. */
  private above: { readonly names: readonly string[]; readonly report: () => void } | undefined;
  private readonly events = new SplitEvents(this.output);
  private templates: RecordTemplates | undefined;

  constructor(
    sink: ContainerSink,
    private readonly options: UnwrapOptions,
    private readonly separator: Separator,
  ) {
    super(sink, options, maxRecordLength);
  }

  override end(): void {
    super.end();
    this.events.end();
    this.above?.report();
  }

  protected override read(ended: boolean): void {
    if (this.templates && this.events.isIdle) this.window.dropMatching(this.templates);
    const seen = this.window.peek();
    const { text, placeOf } = seen;
    let at = 0;
    while (at < text.length) {
      const record = csvRecord(text, at, ended, this.separator);
      if (record === undefined) break;
      this.emit(seen, record);
      if (record.lost !== undefined) {
        this.sink.note({ kind: 'damaged', place: placeOf(at, record.next), damage: record.lost });
      } else if (this.events.isIdle) this.templates?.learn(seen.bytes.decode(at, record.next));
      at = record.next;
      if (this.templates && this.events.isIdle) at = this.window.skipMatching(this.templates, at);
    }
    const isTooLong = !ended && text.length - at >= maxRecordLength;
    if (isTooLong) {
      // A closing quote is missing. Resume on the next line.
      this.sink.note({ kind: 'damaged', place: placeOf(at, text.length), damage: 'long' });
      const lineEnd = text.indexOf('\n', at);
      at = lineEnd < 0 ? text.length : lineEnd + 1;
    }
    this.window.drop(at);
    if (isTooLong) this.read(false);
  }

  private emit(seen: WindowText, record: CsvRecord): void {
    const values = record.cells.map((cell) => cellText(seen.bytes, cell));
    if (values.every((cell) => cell.trim() === '')) return;
    const isNoEvent = eventCell(seen.text, record) < 0;
    if (isNoEvent && this.isAbove(seen, record, values)) return;
    if (this.columns === undefined) {
      const isHeader = this.above?.names.length === values.length;
      if (!isHeader) this.above?.report();
      this.begin((isHeader ? this.above?.names : undefined) ?? values.map(() => ''));
    }
    if (this.messages < 0 && isNoEvent) this.emitFields(seen, record, values);
    else this.emitCells(seen, record, values);
  }

  /**
   * Consumes a title, a header or the tail of a truncated event. Returns false for any other
   * record.
   */
  private isAbove(seen: WindowText, record: CsvRecord, values: readonly string[]): boolean {
    const names = values.map((name) => name.trim());
    const isLine = isLineOfEvent(seen.text, record.cells[0]?.start ?? 0);
    const { names: header } = this.above ?? {};
    // A user name containing a newline looks like the tail of an event.
    if (!isLine && !this.isCut && header && eventOfCells(header, values)) return false;
    const isRest = isLine || values.some(isEventTail);
    if (!isRest && isHeader(names)) {
      this.above?.report();
      this.begin(names);
      return true;
    }
    if (this.columns !== undefined) return names.join() === this.columns.join();
    this.isCut ||= isRest;
    const report = this.other(seen, record.cells);
    if (!this.isCut && header && !hasMoreNames(names, header)) {
      report();
      return true;
    }
    this.above?.report();
    this.above = this.isCut || /^sep=$/i.test(names[0] ?? '') ? undefined : { names, report };
    if (this.isCut) report();
    return true;
  }

  /** Starts a table with these column names. */
  private begin(names: readonly string[]): void {
    this.columns = names;
    this.messages = messageColumn(names);
    this.origins = undefined;
    this.above = undefined;
    this.resetTemplates();
  }

  /** Resets the templates, which are valid for one column layout only. */
  private resetTemplates(): void {
    const { columns, messages, options, separator } = this;
    this.templates = new RecordTemplates((sink) => {
      const records = new CsvRecords(sink, { ...options, offset: 0 }, separator);
      records.columns = columns;
      records.messages = messages;
      return records;
    }, this.output);
  }

  /** Emits a record with one column per field. */
  private emitFields(seen: WindowText, { cells }: CsvRecord, values: readonly string[]): void {
    const event = eventOfCells(this.columns ?? [], values);
    const place = seen.placeOf(cells[0]?.start ?? 0, cells.at(-1)?.end ?? 0);
    if (event === undefined) this.other(seen, cells)();
    else this.output.event(event.kind, event.text, place, event.origin);
  }

  private emitCells(seen: WindowText, record: CsvRecord, values: readonly string[]): void {
    const { text } = seen;
    const { cells } = record;
    if (this.messages < 0) {
      this.messages = eventCell(text, record);
      this.resetTemplates();
    }
    const { columns = [], messages: index } = this;
    const hasMessage = cells.length === columns.length && values[index]?.trim() !== '';
    if (cells[index] === undefined || !(hasMessage || eventCell(text, record) >= 0)) {
      this.other(seen, cells)();
      return;
    }
    this.origins ??= new OriginColumns(columns, index);
    const origin = this.origins.originOf(values);
    cells.forEach((cell, at) => {
      // Kibana has the message in `event.original` too.
      if (at !== index && hasMessage && values[at] === values[index]) return;
      // After a missing newline or quote, a record includes cells of the next one.
      if (at === index || isEvent(text, cell)) {
        this.emitMessage(seen, cell, values[at] ?? '', at === index ? origin : {});
      } else if (cell.end > cell.start && (at >= columns.length || isEventTail(values[at] ?? ''))) {
        this.other(seen, [cell])();
      }
    });
  }

  private emitMessage(
    { text, placeOf }: WindowText,
    { start, end, quoted }: CsvCell,
    message: string,
    origin: Origin,
  ): void {
    const place = placeOf(quoted ? start - 1 : start, quoted && text[end] === '"' ? end + 1 : end);
    this.events.message(message, place, origin);
  }

  /**
   * Returns a callback that reports cells as foreign text, ignoring a spreadsheet's empty trailing
   * cells.
   */
  private other({ bytes, placeOf }: WindowText, cells: readonly CsvCell[]): () => void {
    const start = cells[0]?.start ?? 0;
    const end = cells.findLast((cell) => cell.end > cell.start)?.end ?? start;
    const text = bytes.decode(start, end);
    const place = placeOf(start, end);
    return () => this.output.foreign(text, end - start, place);
  }
}

function cellText(bytes: ByteText, { start, end, quoted }: CsvCell): string {
  const text = bytes.decode(start, end);
  return quoted ? text.replaceAll('""', '"') : text;
}
